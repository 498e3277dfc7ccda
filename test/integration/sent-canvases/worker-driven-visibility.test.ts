import { afterAll, beforeAll, describe, test } from 'vitest';
import type { CanvasRun } from '#core/queues/contents/show-canvas-run.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import {
  call,
  chain,
  nameOf,
  runKinds,
  canvasClientIn,
  type CanvasTestClient,
} from '../../support/runs/canvas-client.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { readUnsealed } from '../../support/runs/unseal.ts';
import { startTestOperator } from '../../support/operator.ts';
import { buildPlugin, pluginOf, type Plugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { openLabOnRedis, type LabOnRedis } from '../../support/workflow-lab.ts';

/** What the data API and `kubectl arpeggio` show of worker-driven runs, which have neither a status nor keys in the run store. */

const redis = redisFixture();
let lab: LabOnRedis;
let operator: RunningOperator;
let dataApi: RunningDataApi;
let site: CanvasTestClient;
let arpeggio: Plugin;

beforeAll(async () => {
  lab = await openLabOnRedis('shown', redis.connection());
  await lab.space.create('TaskQueue', 'patient', { canvases: { workflowAfter: '1h' } });
  await lab.space.create('TaskQueue', 'resting', { paused: true });
  for (const queue of ['stuck', 'mute', 'meshed', 'crowded']) await lab.space.create('TaskQueue', queue, {});
  for (const queue of ['resting', 'crowded'])
    await lab.space.create('WorkerPool', queue, { queues: [queue], replicas: 0 });
  await lab.space.create('WorkerPool', 'stuck', { queues: ['stuck', 'missing'], replicas: 1 });
  await lab.space.create('WorkerPool', 'mute', { queues: ['mute'], replicas: 1 });
  await lab.space.create('WorkerPool', 'meshed', { queues: ['meshed'], replicas: 1 });
  site = await canvasClientIn(lab, 'shown', lab.connection);
  operator = await startTestOperator(lab.chart, { environment: { ARPEGGIO_LOG_LEVEL: 'error' } });
  await site.letWorkersDrive('default', 'resting', 'crowded', 'stuck', 'mute', 'meshed');
  dataApi = await startTestDataApi(lab.cluster, '127.7.1.38');
  const plugin = pluginOf(lab.cluster, await buildPlugin());
  arpeggio = (...args) => plugin(...args, '-n', 'shown');
  lab.open('open');
});

afterAll(async () => {
  await dataApi.stop();
  await operator.stop();
  await lab.stop();
});

type Fields = Readonly<Record<string, unknown>>;

const read = async <T = Fields>(path: string): Promise<T> =>
  (await lab.cluster.api.expect('GET', `/apis/data.arpeggio.dev/v1alpha1/namespaces/shown/${path}`)) as T;
const list = async <T = Fields>(plural: string, fields: string): Promise<readonly T[]> =>
  (await read<{ items: T[] }>(`${plural}?fieldSelector=${encodeURIComponent(fields)}`)).items;
const runOf = (id: string): Promise<CanvasRun> => read(`canvasruns/${id}`);

/** Without what tells two runs of the same canvas apart. */
function alike(shown: unknown): unknown {
  const differing =
    /^(metadata|taskId|resultTaskId|run|uid|rev|home|cost|spec|workflow|duration|.*(At|Time|[sS]econds|Ms))$/;
  return JSON.parse(
    JSON.stringify(shown, (key, value: unknown) => (differing.test(key) ? typeof value : value)),
  ) as unknown;
}

async function sendSmall(canvas: object): Promise<string> {
  const id = await site.send(canvas);
  await until(`${id} is a worker-driven run`, 90_000, async () => (await site.kindOf(id)) === 'small');
  return id;
}

describe.concurrent('a canvas whose workers send each next step themselves', () => {
  test('is shown with the same tasks, progress and history as a canvas whose steps the operator sends', async ({
    expect,
  }) => {
    const secret = { task: 'gate', args: ['sesame', 'shown'], options: { argsrepr: '(***)' } };
    const canvas = chain(call('gate', 'open'), secret, call('gate', 'open'));
    const ids = await Promise.all(runKinds.map((kind) => site.send(canvas, { kind })));
    for (const id of ids) await expect.poll(() => site.tasksOf(id)).toEqual(['Succeeded', 'Running']);
    const tasksOf = async (id: string) => [
      await list('workflowtasks', `workflow=${nameOf(id)}`),
      await read(`workflowprogresses/${nameOf(id)}`),
      await read(`workflowtasks/${nameOf(id)}:chain-0`),
    ];
    const [small = '', usual = ''] = ids;
    // The record of attempts comes a moment after a task's end.
    const untilRecorded = async (count: number): Promise<void> => {
      const recorded = async (id: string) =>
        (await list('workflowtasks', `workflow=${nameOf(id)}`)).filter((task) => 'runSeconds' in task);
      for (const id of ids) await expect.poll(() => recorded(id), { interval: 200 }).toHaveLength(count);
    };
    await untilRecorded(1);
    const live = await tasksOf(small);
    const { taskId } = await read(`workflowtasks/${nameOf(small)}:chain-0`);
    expect(await read(`taskattempts/${String(taskId)}`)).toMatchObject({ workflow: nameOf(small), state: 'Succeeded' });
    expect(live).toMatchObject([
      [{ state: 'Succeeded' }, { state: 'Running', queue: 'default' }, {}],
      { done: 1 },
      { result: '"open"' },
    ]);
    expect(alike(live)).toEqual(alike(await tasksOf(usual)));
    // A success does not name its worker, and only the engine has heard that the first task began.
    const stepsOf = async (id: string) =>
      alike(
        (await runOf(id)).status?.steps?.map((step) => ({ ...step, worker: step.state === 'Running' && step.worker })),
      );
    await expect.poll(() => stepsOf(usual)).toEqual(await stepsOf(small));
    const { stdout: tree } = await arpeggio('get', small);
    expect(tree).toMatch(/gate +Succeeded.*\n.*gate +Running/);
    expect(JSON.stringify([live, tree, await runOf(small), await list('canvasruns', '')])).not.toContain('sesame');
    expect(await Promise.all(ids.map(site.kindOf))).toEqual(runKinds);

    const watched = arpeggio('watch', small);
    lab.open('shown');
    expect(await watched).toMatchObject({ code: 0 });
    for (const id of ids) await expect.poll(async () => (await runOf(id)).status?.state).toBe('Succeeded');
    await expect.poll(() => site.hasEndedSmall(small)).toBe(true);
    await untilRecorded(3);
    const pastOf = async (id: string) => [...(await tasksOf(id)), await read(`pastworkflows/${nameOf(id)}`)];
    const past = await pastOf(small);
    expect(JSON.stringify(past)).not.toContain('sesame');
    expect(alike(past)).toEqual(alike(await pastOf(usual)));
    expect(await arpeggio('promote', small)).toMatchObject({ code: 0 });
    await lab.untilState(nameOf(small), 'Succeeded');
    const { status } = await readUnsealed(lab.cluster.api, 'shown', nameOf(small));
    expect(status).toMatchObject({ result: 'open', done: 3 });
  });

  test('keeps showing its progress while it is being cancelled, and can be retried afterwards', async ({ expect }) => {
    const id = await sendSmall(chain(call('gate', 'open'), call('gate', 'steered')));
    await lab.untilCalled('steered');
    const cancelled = arpeggio('cancel', id);
    const seen = new Set<unknown>();
    // A poll would overlook a read that fails.
    do seen.add((await read(`workflowprogresses/${nameOf(id)}`))['total']);
    while ((await site.kindOf(id)) === 'small');
    expect([await cancelled, [...seen]]).toMatchObject([{ code: 0 }, [2]]);
    await expect.poll(async () => (await runOf(id)).status?.state).toBe('Cancelled');
    lab.open('steered');
    expect(await arpeggio('retry', id, '--watch')).toMatchObject({ code: 0 });
  });

  test.for([
    { queue: 'resting', status: { pausedQueue: 'resting' }, says: 'TaskQueue resting is paused' },
    { queue: 'stuck', status: { stuckPool: 'stuck' }, says: 'WorkerPool stuck cannot run its pods' },
  ])(
    'says in its status why its task is still waiting for a worker: $says',
    async ({ queue, status, says }, { expect }) => {
      const id = await sendSmall(call('gate', 'open', { queue }));
      await expect.poll(async () => (await runOf(id)).status, { interval: 500 }).toMatchObject(status);
      expect((await runOf(id)).status?.conditions?.[0]?.message).toContain(`waiting for a worker: ${says}`);
      expect((await arpeggio('why', id)).stdout).toContain(`gate waits: ${says}`);
      expect(await site.kindOf(id)).toBe('small');
    },
  );

  test('shows in its status which pod has taken its task when the worker in that pod has stopped sending heartbeats', async ({
    expect,
  }) => {
    const path = '/api/v1/namespaces/shown/pods';
    const podOf = async () =>
      ((await lab.cluster.api.expect('GET', path)) as { items: Workflow[] }).items.find(({ metadata }) =>
        metadata.name.startsWith('mute-'),
      );
    await expect.poll(podOf).toBeDefined();
    const { name, uid } = (await podOf())!.metadata;
    const worker = await lab.startWorker({ queues: 'mute', podUid: uid });
    const id = await sendSmall(call('gate', 'mute', { queue: 'mute' }));
    await lab.untilCalled('mute').finally(() => worker.stop('SIGKILL'));
    await expect
      .poll(async () => (await runOf(id)).status, { interval: 500 })
      .toMatchObject({ silentWorker: { pod: name } });
    expect((await arpeggio('why', id)).stdout).toContain(`is held by the worker in pod ${name}`);
  });

  test("names the stopped sidecar container in its status when that container has cut the task's terminating pod off from Redis", async ({
    expect,
  }) => {
    const { api } = lab.cluster;
    const path = '/api/v1/namespaces/shown/pods';
    const podOf = async () =>
      ((await api.expect('GET', `${path}?labelSelector=arpeggio.dev/pool=meshed`)) as { items: Workflow[] }).items[0];
    await expect.poll(podOf).toBeDefined();
    const labels = {
      ...(await podOf())!.metadata.labels,
      'pod-template-hash': 'injected',
      'test.arpeggio.dev/shutdown': 'hangs',
    };
    const { metadata } = (await api.expect('POST', path, {
      metadata: { name: 'draining', labels },
      spec: {
        terminationGracePeriodSeconds: 600,
        containers: ['logs', 'mesh', 'worker'].map((name) => ({ name, image: name })),
      },
    })) as Workflow;
    const worker = await lab.startWorker({ queues: 'meshed', podUid: metadata.uid });
    const id = await sendSmall(call('gate', 'meshed', { queue: 'meshed' }));
    await lab.untilCalled('meshed').finally(() => worker.stop('SIGKILL'));
    await expect.poll(() => api.expect('GET', `${path}/draining`)).toMatchObject({ status: { phase: 'Running' } });
    await api.expect('DELETE', `${path}/draining`);
    await expect
      .poll(async () => (await runOf(id)).status, { interval: 500 })
      .toMatchObject({ silentWorker: { stoppedContainer: 'mesh' } });
    for (const subject of [id, 'pool/meshed'])
      await expect
        .poll(async () => (await arpeggio('why', subject)).stdout)
        .toMatch(/pod draining .*cut off from Redis .*container mesh .*native sidecar/);
  });

  test('can still be looked up by name after a thousand newer canvases have been sent', async ({ expect }) => {
    const id = await sendSmall(chain(call('gate', 'open'), call('gate', 'open', { queue: 'crowded' })));
    await expect.poll(() => site.brokerKeys.llen('crowded')).toBe(1);
    // A list shows any 500 results, and the runs that follow store their progress.
    const listResults = () => list<{ metadata: { name: string } }>('taskresults', `workflow=${nameOf(id)}`);
    // A worker sends the next step before it stores its result.
    await expect.poll(listResults).toMatchObject([{ state: 'SUCCESS' }]);
    const results = await listResults();
    await Promise.all(Array.from({ length: 1_010 }, () => site.send(call('gate', 'open', { queue: 'crowded' }))));
    await expect.poll(() => read('backlogs/crowded'), { interval: 500 }).toMatchObject({ waiting: 1_011 });
    const queued = await list('queuedtasks', 'queue=crowded');
    expect(queued.filter(({ workflow }) => !String(workflow).startsWith('canvas-'))).toEqual([]);
    expect(queued[0]).toMatchObject({ workflow: nameOf(id) });
    expect(await read(`taskresults/${results[0]!.metadata.name}`)).toMatchObject({ workflow: nameOf(id) });
    expect(await list('canvasruns', `metadata.name=${nameOf(id)}`)).toMatchObject([{ status: { progress: '1/2' } }]);
    expect(await list('canvasruns', `metadata.name=${nameOf(id)},state=Failed`)).toEqual([]);
    for (const text of [id, nameOf(id).toUpperCase()])
      expect(await list('canvasruns', `text=${text}`)).toMatchObject([{ taskId: id }]);
    const usual = await site.store.list('Live', { limit: 2_000, skipsWorkerDriven: true });
    expect([usual.filter(({ run }) => run.objectless.isSmall), await site.kindOf(id)]).toEqual([[], 'small']);
  });
});
