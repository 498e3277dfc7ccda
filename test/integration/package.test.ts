import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { snippets, writeClientPage } from '../support/client-page.ts';
import { redisFixture } from '../support/redis/fixture.ts';
import { npmArchive } from './install/npm-archive.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const run = promisify(execFile);
const folder = mkdtempSync(join(tmpdir(), 'arpeggio-package-'));
const user = join(folder, 'user');
const redis = redisFixture();
const env = {
  ...process.env,
  PATH: `${dirname(process.execPath)}:${process.env['PATH'] ?? ''}`,
  // Whether there is a newer npm is asked of the network, and not what is tested.
  npm_config_update_notifier: 'false',
  npm_config_offline: 'true',
};

const workflow = {
  apiVersion: 'arpeggio.dev/v1alpha1',
  kind: 'Workflow',
  metadata: { name: 'try' },
  spec: { chain: [{ task: 'load' }, { map: { task: 'square' } }] },
};

const tasks = `import { current, task } from 'arpeggio';
export function load(): number[] { current().log.info('loading'); return [1, 2, 3]; }
export const apart = task({ ownProcess: true }, (list: number[]): number[] => list);
export const square = task({ inline: true }, (x: number): number => x * x);
`;

const tests = `import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runWorkflow, sleep, type TestedRun } from 'arpeggio/testing';
import * as tasks from './tasks.ts';
test('squares', async () => {
  const slow = async (x: number): Promise<number> => { await sleep('3h'); return x; };
  const run: TestedRun = await runWorkflow(new URL('./workflow.json', import.meta.url), { tasks: { ...tasks, square: slow } });
  assert.deepEqual(run.result, [1, 2, 3]);
  assert.equal(run.clock.elapsedMs, 3 * 3_600_000);
});
`;

const tsconfig = {
  compilerOptions: {
    strict: true,
    module: 'nodenext',
    target: 'es2022',
    types: [],
    noEmit: true,
    skipLibCheck: false,
    allowImportingTsExtensions: true,
    lib: ['es2022', 'dom'],
    skipDefaultLibCheck: true,
    exactOptionalPropertyTypes: true,
  },
  files: ['tasks.ts', 'user.ts', 'user.cts', 'options.ts', ...snippets.map(({ file }) => `page/${file}`)],
};

/** What a user's compiler has to understand. */
const typed = `import { runWorkflow, type TestedCall } from 'arpeggio/testing';
import { load } from './tasks.ts';
export const calls: Promise<readonly TestedCall[]> = runWorkflow({ task: 'load' }, { tasks: { load } }).then((run) => run.callsOf('load'));
`;

const typedCommonJs = `import client = require('arpeggio/client');
const add = new client.Client().task<(x: number, y: number) => number>('add');
export const sum: Promise<client.AsyncResult<number>> = client.chain(add.s(1, 2), add.s(3)).delay();
// @ts-expect-error one argument too many
client.chain(add.s(1, 2), add.s(3, 4));
`;

const commonJsTasks = `import arpeggio = require('arpeggio');
const load = arpeggio.task({}, (): number[] => [arpeggio.current().request.retries + 2]);
export = { load };
`;

/** What a CommonJS project imports, which its compiler turns into calls of `require`. */
const commonJsUser = `import { TaskFailed } from 'arpeggio/client';
import { runWorkflow } from 'arpeggio/testing';
import tasks = require('./tasks.cjs');
// @ts-expect-error the types are not any
export const wrong: number = TaskFailed;
void runWorkflow({ task: 'load' }, { tasks }).then(({ result }) => console.log(result));
`;

/** Compiles only if every optional field of every exported type of options takes `undefined`. */
function optionsTakingUndefined(): string {
  const entries = {
    '': 'worker-image/tasks/task-api.ts',
    '/client': 'sdk/client-api.ts',
    '/testing': 'cli/testing/testing-api.ts',
  };
  const types = Object.entries(entries).flatMap(([entry, source]) =>
    (readFileSync(join(root, source), 'utf8').match(/\w+Options/g) ?? []).map(
      (name) => `import('arpeggio${entry}').${name}`,
    ),
  );
  const inner = [
    "import('arpeggio/client').KubernetesOptions['kubernetes']",
    "NonNullable<import('arpeggio/client').CallOptions['cache']>",
  ];
  return `type Refusing<T> = keyof { [K in keyof T as {} extends Pick<T, K> ? (Record<K, undefined> extends Pick<T, K> ? never : K) : never]: 0 };
type None<T extends never> = T;
export type All = [${[...types, ...inner].map((each) => `None<Refusing<${each}>>`).join(',\n')}];`;
}

/** Names the classes whose objects `instanceof` does not know in the other copy, or takes for those of a subclass. */
const twoCopies = `(async () => {
  const [required, imported] = [require('arpeggio/client'), await import('arpeggio/client')];
  const classes = Object.keys(imported).filter((name) => /^[A-Z]/.test(name));
  const made = (copy, name) => Object.create(copy[name].prototype);
  const isKnown = (name) => made(required, name) instanceof imported[name] && made(imported, name) instanceof required[name];
  const isMixedUp = (name) => made(required, name) instanceof class extends imported[name] {} ||
    classes.some((other) => other !== name && made(required, other) instanceof imported[name]);
  console.log(classes.length, classes.filter((name) => !isKnown(name) || isMixedUp(name)));
})()`;

/** Sends a task, and says after each way of sending whether a file with the Kubernetes client was loaded. */
const sending = (load: string): string => `(async () => {
  const { readFileSync } = process.getBuiltinModule('fs');
  let hasKubernetes = false;
  process.getBuiltinModule('module').registerHooks({ load(url, context, next) {
    if (url.startsWith('file:')) hasKubernetes ||= readFileSync(new URL(url), 'utf8').includes('io/kube/');
    return next(url, context);
  } });
  const { Client } = ${load}('arpeggio/client');
  const app = new Client({ broker: process.argv[1], results: process.argv[1] });
  const result = await app.task('add', { queue: 'sums' }).delay(1, 2);
  console.log(await result.state, app.task('add').s(1).toYaml().includes('task: add'), hasKubernetes);
  await app.close();
  console.log(await new Client({ kubernetes: { kubeconfig: 'absent.yaml' } }).connect().catch(({ name }) => name), hasKubernetes);
})()`;

describe('the npm package that `npm run package` builds', () => {
  beforeAll(async () => {
    const packed = await npmArchive();
    await run('npm', ['install', '--no-audit', '--no-fund', '--offline', '--prefix', user, packed], {
      env,
    });
    for (const [name, text] of [
      ['package.json', JSON.stringify({ type: 'module', dependencies: { arpeggio: '*' } })],
      ['workflow.json', JSON.stringify(workflow)],
      ['tasks.ts', tasks],
      ['user.ts', typed],
      ['user.cts', typedCommonJs],
      ['options.ts', optionsTakingUndefined()],
      ['tasks.cts', commonJsTasks],
      ['common.cts', commonJsUser],
      ['workflow.test.ts', tests],
      ['tsconfig.json', JSON.stringify(tsconfig)],
    ] as const)
      writeFileSync(join(user, name), text);
    writeClientPage(join(user, 'page'), { broker: '', results: '' });
  });

  afterAll(() => rmSync(folder, { recursive: true }));

  test('installs no dependencies', () => {
    expect(readdirSync(join(user, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['arpeggio']);
  });

  test('runs a workflow by npx, with tasks in TypeScript that use the API', async () => {
    const ended = await run('npx', ['arpeggio', 'run', 'workflow.json', '--tasks', 'tasks.ts'], { cwd: user, env });
    expect(ended.stdout).toBe('[1, 4, 9]\n');
    expect(ended.stderr).toContain('[load chain[0]] loading');
  });

  test('runs a task in a child process', async () => {
    writeFileSync(join(user, 'apart.json'), JSON.stringify({ ...workflow, spec: { task: 'apart', args: [[7]] } }));
    const args = ['node_modules/arpeggio/cli/arpeggio.mjs', 'run', 'apart.json', '--tasks', 'tasks.ts'];
    expect((await run(process.execPath, args, { cwd: user, env })).stdout).toBe('[7]\n');
    // A quick task may be done before the process misses it.
    expect(readdirSync(join(user, 'node_modules/arpeggio/cli'))).toContain('lifeline-thread.mjs');
  });

  test('compiles tasks that Node cannot load by itself', async () => {
    writeFileSync(join(user, 'enum.ts'), 'enum Size { Small = 21 }\nexport const size = () => Size.Small;');
    const workflow = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'Workflow', metadata: { name: 'size' } };
    writeFileSync(join(user, 'size.json'), JSON.stringify({ ...workflow, spec: { task: 'size' } }));
    const args = ['node_modules/arpeggio/cli/arpeggio.mjs', 'run', 'size.json', '--tasks', 'enum.ts'];
    expect((await run(process.execPath, args, { cwd: user, env })).stdout).toBe('21\n');
  });

  test('lets a project test its workflows with node:test', async () => {
    const ended = await run(process.execPath, ['--test'], { cwd: user, env });
    expect(ended.stdout).toContain('pass 1');
  });

  test.each([
    { load: 'await import', flags: [], db: 0 },
    { load: 'require', flags: ['--no-experimental-require-module'], db: 1 },
  ])(
    'sends a task when loaded with $load, and loads the Kubernetes client only when it connects through Kubernetes',
    async ({ load, flags, db }) => {
      const ended = await run(process.execPath, [...flags, '-e', sending(load), redis.url(db)], { cwd: user, env });
      expect(ended.stdout).toBe('PENDING true false\nConfigError true\n');
      expect(await redis.client({ db }).llen('sums')).toBe(1);
    },
  );

  test('has self-contained types that work for CommonJS and for every client snippet in the manual', async () => {
    await run(process.execPath, [join(root, 'node_modules/typescript/bin/tsc'), '-p', user], { cwd: user, env });
  });

  test.each([
    { compiler: 'typescript', module: 'node16', moduleResolution: 'node16' },
    // What TypeScript before 6 takes for this kind of module. TypeScript 7 no longer has it.
    { compiler: 'typescript-6', module: 'commonjs', moduleResolution: 'node10', ignoreDeprecations: '6.0' },
  ])('compiles and runs in a CommonJS project with module $module', async ({ compiler, ...options }) => {
    const project = join(user, `${options.module}.json`);
    const outDir = options.module;
    const compilerOptions = {
      ...tsconfig.compilerOptions,
      ...options,
      outDir,
      noEmit: false,
      allowImportingTsExtensions: false,
    };
    writeFileSync(project, JSON.stringify({ compilerOptions, files: ['common.cts', 'user.cts'] }));
    await run(process.execPath, [join(root, 'node_modules', compiler, 'bin/tsc'), '-p', project], { cwd: user, env });
    expect((await run(process.execPath, [`${outDir}/common.cjs`], { cwd: user, env })).stdout).toBe('[ 2 ]\n');
  });

  test('runs tasks that `require` the API beside tasks that `import` it', async () => {
    mkdirSync(join(user, 'mixed'));
    for (const [name, text] of Object.entries({
      'package.json': '{ "type": "commonjs" }',
      'a-tasks.mjs': "import { task } from 'arpeggio'; export const square = task({}, (x) => x * x);",
      'b-tasks.js': "module.exports = require('./load.cts');",
      'load.cts':
        "const { current } = require('arpeggio'); exports.load = (): number[] => [current().request.retries + 2];",
    }))
      writeFileSync(join(user, 'mixed', name), text);
    const args = ['node_modules/arpeggio/cli/arpeggio.mjs', 'run', 'workflow.json', '--tasks', 'mixed'];
    expect((await run(process.execPath, args, { cwd: user, env })).stdout).toBe('[4]\n');
  });

  test('gives its API and its package.json to a loader that cannot require an ES module', async () => {
    const code = "`${typeof require('arpeggio').task} ${require('arpeggio/package.json').name}`";
    const ended = await run(process.execPath, ['--no-experimental-require-module', '-p', code], { cwd: user, env });
    expect(ended.stdout).toBe('function arpeggio\n');
  });

  test('has classes that work with instanceof, whether require or import loaded them', async () => {
    expect((await run(process.execPath, ['-e', twoCopies], { cwd: user, env })).stdout).toBe('6 []\n');
  });

  test('names the required version when Node is too old', async () => {
    const launcher = join(user, 'node_modules/arpeggio/cli/arpeggio.mjs');
    const pretend = `Object.defineProperty(process, 'versions', { value: { node: '24.21.0' } }); await import(${JSON.stringify(launcher)});`;
    const ended = run(process.execPath, ['--input-type=module', '-e', pretend], { env });
    await expect(ended).rejects.toMatchObject({
      code: 2,
      stderr: expect.stringContaining('needs Node 26 or newer') as string,
    });
  });
});
