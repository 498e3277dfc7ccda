import { cpSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, matchesGlob, relative, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { documentedInstalls, ways } from './documented-installs.ts';
import { addTarballUrls } from './tarball-urls.ts';
import { copySources, typed } from './users-shell.ts';

/**
 * The manual's `docker build` and `docker push` do not all run as written, because tests have no Docker engine and no
 * public registry. Here a shell reads each line, and its arguments are held against the Dockerfile. The cluster suite builds
 * these Dockerfiles with buildah, but replaces their build stage. So that stage runs here, in a folder and not in a container.
 */

const top = mkdtempSync(join(tmpdir(), 'arpeggio-images-'));
afterAll(() => rmSync(top, { recursive: true }));

const options = {
  file: { type: 'string', short: 'f' },
  tag: { type: 'string', short: 't' },
  platform: { type: 'string' },
  'build-arg': { type: 'string', multiple: true },
  'build-context': { type: 'string', multiple: true },
} as const;

const lines = await Promise.all(
  // `test/cluster/typescript-project.test.ts` generates the Dockerfile of that page, and builds it.
  documentedInstalls(ways.docker)
    .filter(({ page }) => page !== 'docs/start/typescript.md')
    .map(async ({ command }) => {
      const said = await typed(`docker() { echo "$@"; }\n${command}`, { cwd: REPOSITORY });
      return said.trim().split('\n');
    }),
);
const calls = lines.flat().map((line) => {
  const { values, positionals } = parseArgs({ args: line.split(' '), options, allowPositionals: true });
  return { line, verb: positionals[0], operands: positionals.slice(1), ...values };
});
const builds = calls.filter(({ verb }) => verb === 'build');

function instructions(text: string, name: string): string[][] {
  return [...text.matchAll(new RegExp(`^(?:${name}) .*`, 'gm'))].map(([line]) => line.split(' '));
}

const stages = new Map<string, Promise<string>>();

/** Resolves to the folder that stands for `/src`. Dockerfiles with the same build stage share it. */
function builtStage(stage: string): Promise<string> {
  const built = stages.get(stage) ?? runStage(stage);
  stages.set(stage, built);
  return built;
}

async function runStage(stage: string): Promise<string> {
  const cwd = mkdtempSync(join(top, 'src-'));
  const ignored = readFileSync(join(REPOSITORY, '.dockerignore'), 'utf8').trim().split('\n');
  const isSent = (path: string): boolean => !ignored.some((rule) => matchesGlob(relative(REPOSITORY, path), rule));
  for (const [name, ...words] of instructions(stage, 'COPY|RUN')) {
    if (name === 'RUN' && words[0] === 'npm') addTarballUrls(cwd);
    if (name === 'RUN') await typed(words.join(' '), { cwd });
    else if (words.join(' ') === '. .') copySources(cwd, isSent);
    else
      for (const file of words.slice(0, -1))
        cpSync(join(REPOSITORY, file), join(cwd, words.at(-1) ?? '', basename(file)));
  }
  return cwd;
}

async function expectSources(dockerfile: string, context: string, named: readonly string[]): Promise<void> {
  const [, stage = ''] = /^FROM .* AS build\n([\s\S]*?)^FROM /m.exec(dockerfile) ?? [];
  for (const [, ...words] of instructions(dockerfile, 'COPY')) {
    const isBuilt = words[0] === '--from=build';
    if (!isBuilt && words[0]?.startsWith('--from=') === true) {
      const folders = named.filter((each) => `--from=${each}`.startsWith(`${words[0]}=`));
      const found = folders.flatMap((each) => globSync(each.replace(/.*=/, ''), { cwd: REPOSITORY }));
      expect(found, words.join(' ')).toHaveLength(1);
      continue;
    }
    // Outside `/src`, the build stage has only the files of its base image.
    const sources = words.slice(0, -1).filter((word) => (isBuilt ? word.startsWith('/src/') : word !== '.'));
    const cwd = isBuilt ? await builtStage(stage) : context;
    for (const source of sources) expect(globSync(source.replace(/^\/src\//, ''), { cwd }), source).not.toEqual([]);
  }
}

test.each(builds)(
  'the documented command `docker $line` finds all the files that it needs',
  { timeout: 900_000 },
  async (build) => {
    expect([build.operands.length, build.tag]).toEqual([1, expect.any(String)]);
    const context = resolve(REPOSITORY, build.operands[0] ?? '');
    const text = readFileSync(resolve(REPOSITORY, build.file ?? join(context, 'Dockerfile')), 'utf8');
    for (const argument of build['build-arg'] ?? [])
      expect(text).toMatch(new RegExp(`^ARG ${argument.split('=')[0] ?? ''}(=|$)`, 'm'));
    await expectSources(text, context, build['build-context'] ?? []);
  },
);

test.each(calls.filter(({ verb }) => verb === 'push'))(
  'the documented command `docker $line` names an image that was built',
  ({ operands }) => {
    expect(builds.map(({ tag }) => [tag])).toContainEqual(operands);
  },
);
