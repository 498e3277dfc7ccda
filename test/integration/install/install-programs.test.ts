import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { tryCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { celeryPython } from '../../support/celery/celery.ts';
import { documentedInstalls, ways } from './documented-installs.ts';
import { emptyVenv } from './empty-venv.ts';
import { npmArchive } from './npm-archive.ts';
import { addTarballUrls } from './tarball-urls.ts';
import { commitAll, copySources, typed, version } from './users-shell.ts';

/** The manual's commands for npm and pip, as they are written. Only the path of the clone is filled in. */

const top = mkdtempSync(join(tmpdir(), 'arpeggio-install-'));
const clone = join(top, 'clone');
const scratch = (): string => mkdtempSync(join(top, 'scratch-'));
const withClone = (command: string): string => command.replaceAll(/\/path\/to\/(a|this)\/clone/g, clone);
/** Each installs all that development needs. */
const patience = { timeout: 900_000 };

beforeAll(async () => {
  copySources(clone);
  addTarballUrls(clone);
  await commitAll(clone);
  symlinkSync(join(REPOSITORY, 'node_modules'), join(clone, 'node_modules'));
});
afterAll(() => rmSync(top, { recursive: true }));

const manifestIn = (folder: string): Record<string, unknown> =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Record<string, unknown>;

/** Whether npm has built the package from Git or unpacked the archive, it is the one that `npm run package` makes. */
async function expectPackage(installed: string): Promise<void> {
  const manifest = manifestIn(installed);
  const packed = await typed(`tar -xzOf ${await npmArchive()} package/package.json`, { cwd: top });
  expect(manifest).toEqual(JSON.parse(packed));
  expect(await typed('node cli/arpeggio.mjs --version', { cwd: installed })).toBe(`${version}\n`);
  // From Git, npm reads these fields before the package is built.
  const { bin, dependencies, optionalDependencies } = manifestIn(clone);
  expect([bin, dependencies, optionalDependencies]).toEqual([manifest['bin'], undefined, undefined]);
}

/** Both programs are installed: one runs a workflow, and the other starts. */
async function expectPrograms(prefix: string, cwd: string): Promise<void> {
  const shell = { cwd };
  const example = join(clone, 'examples/sum-of-squares');
  expect(await typed(`${prefix}arpeggio run ${example}/workflow.yaml --tasks ${example}`, shell)).toBe('385\n');
  expect(await typed(`${prefix}kubectl-arpeggio --version`, shell)).toBe(`${version}\n`);
}

test.each(documentedInstalls(ways.package))(
  'the command documented in $page builds the npm package: $command',
  patience,
  async ({ command }) => {
    // `npmArchive` runs this command.
    expect(command).toBe('npm run package');
    cpSync(await npmArchive(), join(clone, `dist/arpeggio-${version}.tgz`));
  },
);

// One of these installs the archive that the test above has made.
test.each(documentedInstalls(ways.npm))(
  'the command documented in $page installs the npm package in a project: $command',
  patience,
  async ({ command }) => {
    const project = scratch();
    writeFileSync(join(project, 'package.json'), '{}');
    await typed(withClone(command), { cwd: project });
    expect(readdirSync(join(project, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['arpeggio']);
    await expectPackage(join(project, 'node_modules/arpeggio'));
    await expectPrograms('npx --no -- ', project);
  },
);

test.each(documentedInstalls(ways.npmGlobal))(
  'the command documented in $page installs the npm package globally: $command',
  patience,
  async ({ command }) => {
    const prefix = scratch();
    await typed(withClone(command), { cwd: scratch(), env: { npm_config_prefix: prefix } });
    await expectPrograms(`${prefix}/bin/`, scratch());
  },
);

test.each(documentedInstalls(ways.singleFile))(
  'the command documented in $page builds the kubectl plugin as a single file: $command',
  patience,
  async ({ command }) => {
    await typed(command, { cwd: clone });
    const file = join(clone, 'dist/kubectl-arpeggio');
    // It runs where no Node is.
    const env = { PATH: '/nowhere', KUBECONFIG: join(top, 'none'), KUBERNETES_SERVICE_HOST: '', KUBERNETES_MASTER: '' };
    expect(await tryCommand(file, ['--version'], { env })).toMatchObject({ code: 0, stdout: `${version}\n` });
    // This loads the code of a command, and the client for Kubernetes.
    const { code, stderr } = await tryCommand(file, ['get'], { env });
    expect([code, stderr]).toEqual([2, expect.stringContaining('error: no cluster is configured') as string]);
  },
);

test.each(documentedInstalls(ways.pip))(
  'the command documented in $page installs Python packages that can be imported: $command',
  patience,
  async ({ command }) => {
    const cwd = scratch();
    const bin = await emptyVenv(await celeryPython({}), join(cwd, 'venv'));
    const shell = { cwd, bin, env: { PIP_COMPILE: 'false' } };
    await typed(command, shell);
    // pip only warns of an extra that does not exist, so each package and each extra is imported.
    const modules = command.replace('pip install', '').match(/(?<![\w-])[a-z]\w+/g) ?? [];
    expect(await typed(`python -c 'import ${modules.join(', ')}; print("imported")'`, shell)).toBe('imported\n');
  },
);

const ofPackage = [ways.pipFromClone, ways.pipFromGit].flatMap((way) => documentedInstalls(way));

test.each(ofPackage)(
  'the command documented in $page installs the Python package: $command',
  patience,
  async ({ command }) => {
    const target = scratch();
    // The environment has the oldest Celery that the package takes, and stays as it is.
    const bin = dirname(await celeryPython({ release: '5.2.7' }));
    await typed(`${withClone(command)} --no-deps --target ${target}`, { cwd: scratch(), bin });
    expect(readdirSync(target).toSorted()).toEqual(['arpeggio_celery', `arpeggio_celery-${version}.dist-info`]);
    expect(readdirSync(join(target, 'arpeggio_celery'))).toContain('py.typed');
    const source = [
      'import arpeggio_celery, celery, importlib.metadata',
      'arpeggio_celery.install(celery.Celery())',
      'print(importlib.metadata.requires("arpeggio-celery"))',
    ].join('; ');
    expect(await typed(`python -c '${source}'`, { cwd: target, bin })).toBe("['celery>=5.2']\n");
  },
);
