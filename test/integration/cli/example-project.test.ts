// The example with its own package.json, without containers. `test/cluster/typescript-project.test.ts` runs it in pods.
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import pg from 'pg';
import { expect, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { startCli } from '../../scenarios/cli/bundled-cli.ts';
import { startPostgres } from '../../support/servers/postgres.ts';
import { bundledWorker } from '../../support/worker-process.ts';
import { writeFiles } from '../../support/write-files.ts';
import { addTarballUrls } from '../install/tarball-urls.ts';
import { typed } from '../install/users-shell.ts';

async function eventsIn(url: string): Promise<string[]> {
  const database = new pg.Client(url);
  await database.connect();
  const sql = 'SELECT name FROM events ORDER BY name';
  const { rows } = await database.query<{ name: string }>(sql).finally(() => database.end());
  return rows.map(({ name }) => name);
}

/** A shutdown hook that terminates the pool's connection just before the flush, which then gets a dead client. */
const dropConnection = `import { onShutdown } from 'arpeggio';
import '@/analytics';
import { database } from '@/database';

onShutdown(async () => {
  const { rows } = await database.query("INSERT INTO events VALUES (gen_random_uuid(), 'dropped') RETURNING pg_backend_pid()");
  process.kill(rows[0].pg_backend_pid);
});
export const unused = () => null;
`;

test("the image-pipeline example runs with only the packages that `arpeggio init`'s Dockerfile installs, and writes its events to PostgreSQL", async ({
  onTestFinished,
}) => {
  const cwd = mkdtempSync(join(tmpdir(), 'arpeggio-example-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const postgres = await startPostgres();
  onTestFinished(() => postgres.stop());
  cpSync(join(REPOSITORY, 'examples/image-pipeline'), cwd, { recursive: true });
  addTarballUrls(cwd);
  const arpeggio = (...argv: string[]) =>
    startCli(argv, { cwd, env: { ...process.env, DATABASE_URL: postgres.url } }).ended;

  expect(await arpeggio('init')).toMatchObject({ code: 0 });
  // The steps of the build that concern the project's folder. The others need a container, as in `init-builds.test.ts`.
  const [install] = /npm ci .*/.exec(readFileSync(join(cwd, 'Dockerfile'), 'utf8')) ?? [];
  expect(install).toBe('npm ci --omit=dev');
  const prepare = join(dirname(await bundledWorker()), 'prepare-image.mjs');
  await typed(`${install} && ARPEGGIO_TASKS=${join(cwd, 'src')} ${process.execPath} ${prepare}`, { cwd });
  const { out, err } = await arpeggio('run', 'workflow.yaml', '--tasks', 'src');
  expect(out, err).toBe('"user-42 has a thumbnail of 128 x 96"\n');
  expect(await eventsIn(postgres.url)).toEqual(['notified']);

  writeFiles(cwd, { 'src/drop-tasks.ts': dropConnection });
  const dropped = await arpeggio('run', 'workflow.yaml', '--tasks', 'src');
  expect(await eventsIn(postgres.url), dropped.err).toEqual(['dropped', 'notified', 'notified']);
  rmSync(join(cwd, 'src/drop-tasks.ts'));

  // `npm run check` lacks the example's dependencies, so its lint and types are checked here.
  rmSync(join(cwd, 'node_modules/@types'), { recursive: true, force: true });
  symlinkSync(join(REPOSITORY, 'node_modules/@types'), join(cwd, 'node_modules/@types'));
  symlinkSync(REPOSITORY, join(cwd, 'node_modules/arpeggio'));
  const lint = `oxlint --deny-warnings --config ${REPOSITORY}/.oxlintrc.jsonc src test`;
  await typed(`PATH=$PATH:${REPOSITORY}/node_modules/.bin ${lint}`, { cwd });
});
