/** Random values enter through each command and form, pass a task that returns them, and are printed unchanged. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { arpeggio } from '../../scenarios/cli/bundled-cli.ts';
import { runPython, startCeleryWorker, type CeleryWorker } from '../../support/celery/celery.ts';
import { buildPlugin, pluginOf, type Plugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { listOf, pythonValueOf, randomValues } from '../../support/random-values.ts';
import { startPageLab, type PageLab } from './page-lab.ts';

const app = join(REPOSITORY, 'test', 'integration', 'celery', 'values.py');
const folder = mkdtempSync(join(tmpdir(), 'arpeggio-exact-'));
const kinds = { malformedText: false, reservedKeys: false };

/** Too long for a Workflow's status, so `result` reads it from the result backend. */
const many = listOf(await randomValues(200, kinds)).text;
/** Short enough for a status and for a past run. */
const few = listOf(await randomValues(0, kinds)).text;
/** YAML and signals have no NaN. */
const finite = listOf(await randomValues(200, { ...kinds, nonFinite: false })).text;
const score = '{"checksum": 18446744073709551615, "loss": NaN, "scale": 2.0}';

let lab: PageLab;
let plugin: Plugin;
let worker: CeleryWorker;

beforeAll(async () => {
  lab = await startPageLab('127.7.1.111');
  [plugin, worker] = await Promise.all([
    buildPlugin().then((built) => pluginOf(lab.cluster, built)),
    startCeleryWorker({ app, connection: lab.connection, queues: ['python'], logLevel: 'WARNING' }),
  ]);
  await lab.space.create('TaskQueue', 'python', {});
  await lab.space.create('TaskQueue', 'workflows', { canvases: {} });
  for (const [name, type] of Object.entries({ echo: 'array', score: 'object' })) {
    const parameters = [
      { name: 'value', type },
      { name: 'queue', type: 'string', default: 'python' },
    ];
    const step = { task: 'same', name: 'same', args: [{ $parameter: 'value' }], queue: { $parameter: 'queue' } };
    await lab.space.create('WorkflowTemplate', name, { parameters, chain: [step] });
  }
});
afterAll(async () => {
  await worker.stop();
  await lab.stop();
  rmSync(folder, { recursive: true });
});

const kubectl = (...words: string[]) => lab.admin(['-n', 'shop', ...words]);

async function cli(command: string, ...words: string[]): Promise<string> {
  const { stdout, stderr, code } = await plugin(command, '-n', 'shop', ...words);
  expect({ code, stderr }).toMatchObject({ code: 0, stderr: expect.not.stringContaining('would change') as unknown });
  return stdout;
}

async function resultOf(name: string, ...words: string[]): Promise<unknown> {
  return pythonValueOf(await cli('result', name, ...words));
}

const untilEnded = (name: string) =>
  kubectl('wait', '--for=jsonpath={.status.finishedAt}', `awf/${name}`, '--timeout=90s');

function fileOf(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const manifestOf = (kind: string, name: string, spec: string): string =>
  `{"apiVersion": "arpeggio.dev/v1alpha1", "kind": "${kind}", "metadata": {"name": "${name}"}, "spec": ${spec}}\n`;

/** In TypeScript `1.0` equals `1`, so a safe integer is compared as a float. */
function asInTypeScript(value: unknown): unknown {
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : value;
  if (typeof value !== 'object' || value === null) return value === 0 ? 0 : value;
  if (Array.isArray(value)) return value.map(asInTypeScript);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, asInTypeScript(item)]));
}

describe.each([
  { runtime: 'Python', queue: 'python', seen: (value: unknown) => value },
  { runtime: 'TypeScript', queue: 'default', seen: asInTypeScript },
])('a $runtime task gets random values unchanged', ({ queue, seen }) => {
  test('from `submit -p`, and again from `resubmit`', async () => {
    await cli('submit', 'echo', '--name', `p-${queue}`, '-p', `value=${many}`, '-p', `queue=${queue}`, '--wait');
    await cli('resubmit', `p-${queue}`, '--name', `again-${queue}`, '--wait');
    for (const name of [`p-${queue}`, `again-${queue}`])
      expect(seen(await resultOf(name))).toEqual(seen(pythonValueOf(many)));
  });

  test('from a submitted file: its arguments, items, defaults and the parameters of a template step', async () => {
    const same = `"task": "same", "queue": "${queue}"`;
    const steps = [
      `{${same}, "args": [${finite}]}`,
      `{${same}, "args": [{"$parameter": "value"}]}`,
      `{"map": {${same}, "over": [${finite}]}}`,
      `{"template": {"name": "echo", "parameters": {"value": ${finite}, "queue": "${queue}"}}}`,
      `{${same}, "args": [{"$parameter": "rows"}]}`,
    ];
    const parameters = `[{"name": "value", "type": "array", "default": ${finite}}, {"name": "rows", "type": "integer", "default": 3.0}]`;
    const spec = `{"parameters": ${parameters}, "chord": {"header": [${steps.join(', ')}], "body": {${same}}}}`;
    const file = fileOf(`${queue}.json`, manifestOf('WorkflowTemplate', `file-${queue}`, spec));
    const [name = ''] = (await cli('submit', file, '--wait')).split(' ');
    const expected = `[${finite}, ${finite}, [${finite}], ${finite}, 3]`;
    expect(seen(await resultOf(name))).toEqual(seen(pythonValueOf(expected)));
  });

  test('from the output of `from-celery`', async () => {
    const canvas = fileOf('canvas.json', `{"task": "same", "args": [${many}], "options": {"queue": "${queue}"}}`);
    const { out } = await arpeggio('from-celery', canvas, '--name', `converted-${queue}`);
    await kubectl('create', '-f', fileOf('converted.yaml', out));
    await untilEnded(`converted-${queue}`);
    expect(seen(await resultOf(`converted-${queue}`))).toEqual(seen(pythonValueOf(many)));
  });

  test('from a Celery client that calls a template', async () => {
    const call = `app.send_task('arpeggio.run', ['echo'], {'parameters': {'value': json.load(sys.stdin), 'queue': '${queue}'}}, queue='workflows')`;
    const options = { app, connection: lab.connection, input: many };
    const printed = await runPython(options, `import json, sys\nprint(json.dumps(${call}.get(timeout=60)))`);
    expect(seen(pythonValueOf(printed))).toEqual(seen(pythonValueOf(many)));
  });

  test('from `signal`', async () => {
    await lab.space.create('Workflow', `signal-${queue}`, { chain: [{ wait: 'go' }, { task: 'same', queue }] });
    await kubectl('wait', '--for=jsonpath={.status.state}=WaitingForSignal', `awf/signal-${queue}`);
    await cli('signal', `signal-${queue}`, 'go', finite, '--wait');
    expect(seen(await resultOf(`signal-${queue}`))).toEqual(seen(pythonValueOf(finite)));
  });
});

test('`call` passes random values to a task, and prints them unchanged', async () => {
  await kubectl('patch', 'tq', 'python', '--type=merge', '-p', '{"spec": {"routes": ["pair"]}}');
  const printed = await cli('call', 'pair', '--args', `[${many}]`, '--kwargs', `{"other": ${many}}`);
  expect(pythonValueOf(printed)).toEqual(pythonValueOf(`[${many}, ${many}]`));
});

test('the runs of a CronWorkflow from `from-celery --beat` get random values unchanged, in a backfill and when started by hand', async () => {
  const entry = `{"task": "same", "args": [${many}], "schedule": 86400, "options": {"queue": "python"}}`;
  const { out } = await arpeggio(
    'from-celery',
    '--beat',
    fileOf('beat.json', `{"beat_schedule": {"daily": ${entry}}}`),
  );
  await kubectl('create', '-f', fileOf('beat.yaml', out));
  const backfill = { from: '2026-01-01T00:00:00Z', to: '2026-01-01T23:59:59Z' };
  await kubectl('patch', 'acwf', 'daily', '--type=merge', '-p', JSON.stringify({ spec: { backfill } }));
  const runs = () =>
    kubectl('get', 'awf', '-l', 'arpeggio.dev/cron-workflow=daily', '-o', 'jsonpath={.items[*].metadata.name}');
  await expect.poll(runs).not.toBe('');
  await cli('submit', 'schedule/daily');
  for (const name of (await runs()).split(' ')) {
    await untilEnded(name);
    expect(await resultOf(name)).toEqual(pythonValueOf(many));
  }
});

test('`arpeggio run` passes the values of `-p`, and those of a run that `pull` saved', async () => {
  const tasks = fileOf(
    'tasks.mjs',
    'export const same = (v) => v;\nexport const check = (a, b) => [a, b].map((v) => inspect(v, { depth: 9, sorted: true, maxArrayLength: null }));\nimport { inspect } from "node:util";\n',
  );
  const check = { task: 'check', args: [{ $parameter: 'value' }] };
  const spec = {
    parameters: [{ name: 'value', type: 'array' }],
    chain: [{ task: 'same', queue: 'python', args: check.args }, check],
  };
  await lab.space.create('WorkflowTemplate', 'broken', spec);
  await plugin('submit', 'broken', '-n', 'shop', '--name', 'broken', '-p', `value=${many}`, '--wait');
  await cli('pull', 'broken', '-f', join(folder, 'pulled.json'));
  const file = fileOf('broken.json', manifestOf('WorkflowTemplate', 'broken', JSON.stringify(spec)));
  const expected = inspect(listOf(await randomValues(200, kinds)).value, {
    depth: 9,
    sorted: true,
    maxArrayLength: null,
  });
  for (const words of [
    ['--from', join(folder, 'pulled.json')],
    [file, '-p', `value=${many}`],
  ]) {
    const { out, err } = await arpeggio('run', ...words, '--tasks', tasks);
    expect(JSON.parse(out), err).toEqual([expected, expected]);
  }
});

test('`arpeggio run` prints NaN as the task returned it', async () => {
  const file = fileOf('nan.json', manifestOf('Workflow', 'nan', '{"task": "same", "args": [[{"$float": "NaN"}]]}'));
  const tasks = fileOf('same.mjs', 'export const same = (value) => value;');
  expect((await arpeggio('run', file, '--tasks', tasks)).out).toBe('[NaN]\n');
});

test("the dashboard's form passes random values, and the run's page shows its result unchanged", async () => {
  const page = await lab.open('#/templates/shop/echo');
  onTestFinished(() => page.context().close());
  await page.getByLabel('value', { exact: true }).fill(few);
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await page.getByRole('link', { name: 'Spec' }).click();
  const shown = await page.locator('h2:text-is("Result") + pre').textContent();
  expect(pythonValueOf(shown ?? '')).toEqual(pythonValueOf(few));
});

test('`result` prints random values unchanged from the status, from a step and from a past run, which `resubmit` repeats', async () => {
  await cli('submit', 'echo', '--name', 'few', '-p', `value=${few}`, '--wait');
  expect(await resultOf('few', 'same')).toEqual(pythonValueOf(few));
  await lab.resultKeys.del(
    `celery-task-meta-${await kubectl('get', 'awf', 'few', '-o', 'jsonpath={.status.resultTaskId}')}`,
  );
  expect(await resultOf('few')).toEqual(pythonValueOf(few));
  await kubectl('delete', 'awf', 'few');
  expect(await resultOf('few')).toEqual(pythonValueOf(few));
  await cli('resubmit', 'few', '--name', 'few-again', '--wait');
  expect(await resultOf('few-again')).toEqual(pythonValueOf(few));
});

test('`compare`, `get` and the page of a past run show 2.0, NaN and a large integer as the task returned them', async () => {
  await cli('submit', 'score', '--name', 'scored', '-p', `value=${score}`, '--wait');
  expect(await kubectl('get', 'awf', 'scored', '-o', 'jsonpath={.status.result}')).toBe(
    '{"checksum":"18446744073709551615","loss":"NaN","scale":2}',
  );
  expect(await cli('result', 'scored', '-o', 'yaml')).toBe('checksum: 18446744073709551615\nloss: .nan\nscale: 2.0\n');
  await kubectl('delete', 'awf', 'scored');
  const row = '18446744073709551615 NaN 2.0';
  expect((await cli('compare', 'template/score')).replaceAll(/ +/g, ' ')).toContain(`${row} python ${row}`);
  const compact = score.replaceAll(' ', '');
  const shown = (await cli('get', 'scored')).replaceAll(' ', '');
  expect(shown).toContain(`Parameters:value=${compact}`);
  expect(shown).toContain(`Result:${compact}`);

  const page = await lab.open('#/templates/shop/score');
  onTestFinished(() => page.context().close());
  await page.getByRole('link', { name: 'Compare its runs' }).click();
  const cells = page.getByRole('table', { name: 'Runs' }).getByRole('cell');
  await expect
    .poll(async () => (await cells.allInnerTexts()).join(' '))
    .toMatch(new RegExp(`${row} \\S+Z ${row} python`));
  await cells.getByRole('link').first().click();
  await expect
    .poll(async () => (await page.locator('code').allInnerTexts()).map((text) => text.replaceAll(' ', '')))
    .toContain(compact);
});
