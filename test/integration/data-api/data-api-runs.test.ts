import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { startPostgres, type RunningPostgres } from '../../support/servers/postgres.ts';
import { startTestOperator } from '../../support/operator.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

let lab: WorkflowLab;
let postgres: RunningPostgres;
let operator: RunningOperator;
let dataApi: RunningDataApi;

beforeAll(async () => {
  [lab, postgres] = await Promise.all([openWorkflowLab('runs'), startPostgres()]);
  operator = await startTestOperator(lab.chart, { environment: { ARPEGGIO_HISTORY_POSTGRES: postgres.url } });
  dataApi = await startTestDataApi(lab.cluster, '127.7.1.5', { historyUrl: postgres.url });
});
afterAll(async () => {
  await dataApi.stop();
  await operator.stop();
  await Promise.all([lab.stop(), postgres.stop()]);
});

const kubectl = (...args: string[]): Promise<string> => kubectlOf(lab.cluster)(['-n', 'runs', ...args]);
const refused = (...args: string[]): Promise<string> => kubectlOf(lab.cluster).refused(['-n', 'runs', ...args]);
const itemsOf = async (...args: string[]): Promise<Record<string, unknown>[]> =>
  (JSON.parse(await kubectl('get', ...args, '-o', 'json')) as { items: Record<string, unknown>[] }).items;

/** Two tasks of a map fail, and the chain goes on to a gate. */
const nightly = (gate: string): object => ({
  chain: [
    { map: { task: 'fickle', over: [['a'], ['b']], unpack: true }, onFailure: 'Continue' },
    { task: 'gate', args: [gate], immutable: true },
    { task: 'add', args: [1], immutable: true },
  ],
});

describe('kubectl get workflowtasks', () => {
  test('shows the state, times, queue, worker and error of each task of a live run', async () => {
    await lab.space.create('Workflow', 'nightly', nightly('closed'));
    await lab.untilCalled('closed');
    await expect.poll(() => kubectl('get', 'workflowtasks', '-l', 'workflow=nightly')).toMatch(/chain-1 +Running/);
    const lines = (await kubectl('get', 'workflowtasks', '-l', 'workflow=nightly')).trim().split('\n');
    // The fourth cell is the duration.
    expect(lines.map((line) => line.trim().split(/\s{2,}/)).map((cells) => cells.filter((_, at) => at !== 3))).toEqual([
      ['NAME', 'STATE', 'TASK', 'ERROR'],
      ['nightly:chain-0.map.0', 'Failed', 'fickle', 'RangeError: a is not open'],
      ['nightly:chain-0.map.1', 'Failed', 'fickle', 'RangeError: b is not open'],
      ['nightly:chain-1', 'Running', 'gate'],
      ['nightly:chain-2', 'Waiting', 'add'],
    ]);
    const running = JSON.parse(await kubectl('get', 'workflowtask', 'nightly:chain-1', '-o', 'json')) as object;
    expect(Object.keys(running)).toEqual(expect.arrayContaining(['worker', 'startedAt', 'dueAt', 'taskId']));
    expect(running).toMatchObject({ queue: 'default', state: 'Running' });
    const here = await itemsOf('workflowtasks', '--field-selector', 'state=Running');
    expect(here.map(({ metadata }) => (metadata as { readonly name: string }).name)).toContain('nightly:chain-1');
  });

  test('shows the result and the traceback of a single task', async () => {
    lab.open('open');
    await lab.space.run('ended', nightly('open'));
    const [failed, gate] = await Promise.all(
      ['ended:chain-0.map.1', 'ended:chain-1'].map(
        async (name) =>
          JSON.parse(await kubectl('get', 'workflowtask', name, '-o', 'json')) as { readonly traceback?: string },
      ),
    );
    expect(failed).toMatchObject({ errorType: 'RangeError' });
    expect(failed?.traceback).toContain('at fickle');
    expect(gate).toMatchObject({ result: '"open"', state: 'Succeeded' });
    expect(await refused('get', 'workflowtask', 'ended:chain-9')).toContain('not found');
    const all = await itemsOf('workflowtasks', '-l', 'workflow=ended', '--field-selector', 'order=FailedFirst');
    expect(all.map(({ state }) => state)).toEqual(['Failed', 'Failed', 'Succeeded', 'Succeeded']);
  });

  test('pages through a `map` step with thousands of tasks', async () => {
    await lab.space.create('Workflow', 'wide', { map: { task: 'add', range: 1_200 }, suspend: true });
    await lab.untilState('wide', 'Suspended');
    const tasks = await itemsOf('workflowtasks', '-l', 'workflow=wide', '--chunk-size=500');
    expect(tasks.map(({ member }) => member)).toEqual(Array.from({ length: 1_200 }, (_, at) => at));
    const only = await itemsOf('workflowtasks', '--field-selector', 'workflow=wide,state=Held,member=7');
    expect(only).toMatchObject([{ workflow: 'wide', member: 7, state: 'Held' }]);
  });

  test('explains why the list is empty when the Workflow does not exist or its task data has expired', async () => {
    const list = (name: string): Promise<string> =>
      refused('get', 'workflowtasks', '-l', `workflow=${name}`, '--warnings-as-errors');
    expect(await list('nobody')).toContain('there is no Workflow nobody');
    await lab.space.run('expired', { task: 'add', args: [1] });
    const uid = await lab.uidOf('expired');
    await lab.resultKeys.del(`arp:r:${uid}:h`, `arp:r:${uid}:s`);
    expect(await list('expired')).toContain('Redis keeps the tasks of a run for seven days');
  });
});

describe('kubectl get pastworkflows', () => {
  const spec = {
    chain: [
      { task: 'add', args: [1] },
      { task: 'gate', args: ['report'], immutable: true },
    ],
  };

  test('finds runs whose Workflow was deleted, and shows their details', async () => {
    lab.open('report');
    await lab.space.run('report', spec);
    await lab.space.run('broken', {
      chain: [
        { task: 'fickle', args: ['shut'] },
        { task: 'add', args: [1] },
      ],
    });
    const tasks = await itemsOf('workflowtasks', '-l', 'workflow=broken');
    expect(tasks).toMatchObject([{ state: 'Failed', errorMessage: 'shut is not open' }, { state: 'Skipped' }]);
    await Promise.all([lab.delete('report'), lab.delete('broken')]);
    const failed = await itemsOf(
      'pastworkflows',
      '--field-selector',
      'state=Failed,task=fickle,queue=default,since=1h',
    );
    expect(failed).toMatchObject([{ workflow: 'broken', failed: 1, total: 2, tasks: ['fickle', 'add'] }]);
    expect(failed[0]).not.toHaveProperty('spec');
    const broken = JSON.parse(await kubectl('get', 'pastworkflow', 'broken', '-o', 'json')) as object;
    expect(broken).toMatchObject({
      failures: [{ path: 'spec.chain[0]', type: 'RangeError' }],
      spec: { chain: [{ task: 'fickle', args: ['shut'] }, { task: 'add' }] },
    });
    const report = JSON.parse(await kubectl('get', 'pastworkflow', 'report', '-o', 'json')) as object;
    expect(report).toMatchObject({ state: 'Succeeded', steps: [{ task: 'add' }, { task: 'gate' }] });
    const [titles, ...rows] = (await kubectl('get', 'pastworkflows', '--chunk-size=1')).trim().split('\n');
    expect(titles?.split(/\s+/)).toEqual(['NAME', 'STATE', 'PROGRESS', 'FAILED', 'DURATION', 'ENDED']);
    expect(rows.map((row) => row.split(':')[0])).toEqual(expect.arrayContaining(['broken', 'report']));
    expect(await refused('get', 'pastworkflow', 'none')).toContain('not found');
    expect(await refused('get', 'pastworkflows', '--field-selector', 'since=noon')).toContain('since=24h');
  });

  test('finds runs in the PostgreSQL archive that Redis no longer has', async () => {
    await lab.space.run('archived', { task: 'add', args: [1] });
    await expect.poll(() => lab.resultKeys.keys('arp:past:*:uncopied')).toEqual([]);
    await lab.resultKeys.del(...(await lab.resultKeys.keys('arp:past:*')));
    const found = JSON.parse(await kubectl('get', 'pastworkflow', 'archived', '-o', 'json')) as object;
    expect(found).toMatchObject({ state: 'Succeeded', spec: { task: 'add', args: [1] }, steps: [{ task: 'add' }] });
    const listed = await itemsOf('pastworkflows', '-l', 'workflow=archived');
    expect(listed).toMatchObject([{ workflow: 'archived', state: 'Succeeded' }]);
  });

  test("keeps a run's duration, from which a later Workflow with the same steps gets an expected end time", async () => {
    lab.open('first');
    await lab.space.run('first', { task: 'gate', args: ['first'] });
    const [times = ''] = await lab.resultKeys.keys('arp:past:*:times');
    // As if that run had taken an hour: the second one then waits at its gate for as long as this test needs.
    for (const [shape, text] of Object.entries(await lab.resultKeys.hgetall(times)))
      await lab.resultKeys.hset(times, shape, text.replace(/"seconds":[\d.]+/g, '"seconds":3600'));
    await lab.space.create('Workflow', 'second', { task: 'gate', args: ['second'] });
    const { startedAt = '', expectedEnd = '' } = await lab.untilStatus('second', (status) => status.home !== undefined);
    expect(Date.parse(expectedEnd) - Date.parse(startedAt)).toBe(3_600_000);
    expect(await kubectl('get', 'workflow', 'second', '-o', 'wide')).toContain(expectedEnd);
    lab.open('second');
    expect(await lab.untilState('second', 'Succeeded')).not.toHaveProperty('expectedEnd');
  });
});
