import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { makeCliWheel } from '../../../scripts/release/cli-wheel.ts';
import { root, type Ended } from '../../scenarios/cli/process.ts';
import { celeryPython, exampleRequirements, withPytest } from '../../support/celery/celery.ts';
import { packagesOf } from '../../support/python/venv.ts';
import { documentedInstalls, ways } from './documented-installs.ts';
import { emptyVenv } from './empty-venv.ts';
import { copySources, typed, version } from './users-shell.ts';

const run = promisify(execFile);
const folder = mkdtempSync(join(tmpdir(), 'arpeggio-wheel-'));
const venv = join(folder, 'venv');
const dist = join(folder, 'dist');
const temporary = join(folder, 'tmp');
const bin = join(venv, 'bin');
/** Nothing but the virtualenv: no Node, and no Redis. */
const env = { PATH: bin, TMPDIR: temporary, NO_COLOR: '1' };

async function shell(line: string, cwd = '.', more: object = {}): Promise<Ended> {
  const [program = '', ...words] = line.split(' ');
  const ended = await run(program, words, { cwd: join(folder, cwd), env: { ...env, ...more } }).catch(
    (error: unknown) => error as { code: number; stdout: string; stderr: string },
  );
  return { code: 'code' in ended ? ended.code : 0, out: ended.stdout, err: ended.stderr };
}

beforeAll(async () => {
  copySources(folder, (path) => !path.startsWith(join(root, 'test/')));
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  cpSync(join(root, 'test/integration/install/wheel'), join(folder, 'tests'), { recursive: true });
  mkdirSync(temporary);
  const withTests = await celeryPython({ requirements: withPytest });
  await emptyVenv(withTests, venv);
  const commandOf = (way: RegExp): string => documentedInstalls(way)[0]?.command ?? 'false';
  await typed(commandOf(ways.wheel), { cwd: folder });
  await makeCliWheel({ target: dist, npmFolder: join(dist, 'npm'), platform: 'any' });
  await typed(commandOf(ways.pipWheel), { cwd: folder, bin });
  // What the user has installed: Celery, Django and pytest.
  const others = [await celeryPython({ requirements: exampleRequirements() }), withTests].map(packagesOf);
  writeFileSync(join(packagesOf(join(bin, 'python')), 'others.pth'), others.join('\n'));
}, 900_000);

afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe.concurrent("Arpeggio's Python wheel, installed in a new virtualenv,", { timeout: 600_000 }, () => {
  test.for([
    ['image-thumbnail', { to: 'user-42', message: 'your thumbnail of 16 x 12 is ready' }],
    ['ml-pipeline', { r2: 0.9991, rmse: 2.6556, rows: 47, trainedBy: 'local', beatsBaseline: true }],
  ] as const)(
    "runs the README's `arpeggio` and `pytest` commands successfully for the Python version of the example %s",
    async ([name, result], { expect }) => {
      const page = readFileSync(join(root, 'examples', name, 'README.md'), 'utf8');
      const lines = [...page.slice(page.indexOf('## In Python')).matchAll(/^\$ ((?:arpeggio|pytest).*)/gm)];
      const [checked, ran, tested] = await Promise.all(
        lines.map(([, line = '']) => shell(line.replace(/^pytest/, 'python -m pytest'), `examples/${name}`)),
      );
      expect(checked).toMatchObject({ code: 0, err: expect.stringMatching(/^0 errors, 0 warnings/) as string });
      expect(ran).toMatchObject({ code: 0 });
      expect(JSON.parse(ran?.out ?? '')).toEqual(result);
      expect(page).toContain(ran?.out);
      expect(tested).toMatchObject({ code: 0, out: expect.stringMatching(/ [23] passed in/) as string });
    },
  );

  test('runs the TypeScript version of an example, whose tasks import the arpeggio package, with the same result as the Python version', async ({
    expect,
  }) => {
    const ran = await shell('arpeggio run workflow.yaml --tasks tasks.ts --quiet', 'examples/image-thumbnail');
    expect(ran).toEqual({ code: 0, err: '', out: '{"to":"user-42","message":"your thumbnail of 16 x 12 is ready"}\n' });
  });

  test("forwards a signal to the bundled `arpeggio` program, and returns that program's exit code", async ({
    expect,
  }) => {
    const words = ['run', 'examples/scheduled/workflow.yaml', '--tasks', 'examples/scheduled'];
    const file = join(folder, words[1] ?? '');
    writeFileSync(file, readFileSync(file, 'utf8').replace('countdown: 5s', 'countdown: 9m'));
    const child = spawn('arpeggio', words, { cwd: folder, env });
    await once(child.stderr, 'data');
    child.kill('SIGTERM');
    expect(await once(child, 'close')).toEqual([143, null]);
  });

  test('includes the kubectl plugin', async ({ expect }) => {
    expect(await shell('kubectl-arpeggio --version')).toEqual({ code: 0, out: `${version}\n`, err: '' });
  });

  test.for(['5.7.0', '5.2.7'] as const)(
    'has a pytest fixture that works with Celery %s',
    async (release, { expect }) => {
      const python = await celeryPython({ release });
      const withTests = await celeryPython({ requirements: withPytest, release });
      const PYTHONPATH = [withTests, join(bin, 'python')].map(packagesOf).join(':');
      const files = 'test_fixture.py test_batches.py';
      const line = `${python} -m pytest -q -p no:django -p no:cacheprovider -W error::ResourceWarning ${files}`;
      const { code, out } = await shell(line, 'tests', { PYTHONPATH });
      expect([code, out]).toEqual([0, expect.stringMatching(/^\.+ +\[100%\]\n/)]);
    },
  );

  test('has a pytest fixture whose tasks share the test database of pytest-django', async ({ expect }) => {
    const { out } = await shell('python -m pytest -q --ds site_of_django.settings test_django.py', 'tests');
    expect(out).toMatch(/\n2 passed/);
  });

  test('adds no overhead to tests that do not use its pytest fixture', async ({ expect }) => {
    expect((await shell('python -m pytest -q test_unused.py', 'tests')).out).toMatch(/\n1 passed/);
  });

  test('has one package, the licences, and a correct RECORD of its files', async ({ expect }) => {
    const stdout = await typed('python tests/read_wheels.py dist/*.whl', { cwd: folder, bin });
    const top = ['arpeggio_cli', `arpeggio_cli-${version}.dist-info`];
    expect(JSON.parse(stdout)).toEqual([
      { top, licenses: ['LICENSE'], untrue: [] },
      { top, licenses: ['LICENSE', 'node.txt', 'packages.txt'], untrue: [] },
    ]);
  });

  test("has metadata that passes PyPI's validation", async ({ expect }) => {
    const validate = `import sys, zipfile, packaging.metadata
for wheel in map(zipfile.ZipFile, sys.argv[1:]):
    print(packaging.metadata.Metadata.from_email(wheel.read("arpeggio_cli-${version}.dist-info/METADATA")).name)`;
    expect(await typed(`python -c '${validate}' dist/*.whl`, { cwd: folder, bin })).toBe('arpeggio-cli\n'.repeat(2));
  });

  test('has no bundled program on Windows, where the `arpeggio` command advises using WSL', async ({ expect }) => {
    const target = join(folder, 'windows');
    const asOnWindows = `--platform win_amd64 --only-binary :all: --target ${target}`;
    await typed(`${documentedInstalls(ways.pipWheel)[0]?.command} ${asOnWindows}`, { cwd: folder, bin });
    writeFileSync(join(target, 'as_on_windows.py'), 'import sys\nsys.platform = "win32"\nimport arpeggio_cli.__main__');
    const said = expect.stringMatching(/^arpeggio: .* On Windows, install it inside WSL/) as string;
    expect(await shell('python as_on_windows.py', 'windows')).toEqual({ code: 2, out: '', err: said });
  });
});

test("Arpeggio's pytest fixture leaves no temporary folder behind", () => {
  expect(readdirSync(temporary).filter((name) => name.startsWith('arpeggio-'))).toEqual([]);
});
