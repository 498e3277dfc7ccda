import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { decodeOpenParts, openPartsKey } from '#core/tasks/attempts/open-parts.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { LeaseObject } from '#io/kube/lease-object.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { openConnectionLab, type ConnectionLab } from '../../released/connection-lab.ts';
import { namespace, pathOf } from '../../released/connections.ts';
import * as format3 from '../../released/format-3-lab.ts';
import { importOfWheel, runWithClient } from '../../released/installed-clients.ts';
import { loadConnections, type LoadedConnections } from '../../released/load-connections.ts';
import { lastRelease } from '../../released/releases.ts';
import { testedRecordings } from '../../released/tested-releases.ts';
import {
  allShown,
  listedByDataApi,
  shownObject,
  withoutFields,
  type AllShown,
  type Shown,
} from '../../released/shown-by-data-api.ts';
import { readVolume } from '../../released/value-files.ts';
import { BeatLab } from '../../support/beat-pod.ts';
import { operatorName } from '../../support/kubernetes/chart.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { callRedis } from '../../support/redis/call.ts';
import { openWorkflowLab } from '../../support/workflow-lab.ts';

/**
 * This operator takes over all that format 3 added, and serves released clients.
 * `test/released/format-3-stages.ts` describes the recorded state.
 */

const { runIds } = format3;
const patiently = { timeout: 120_000, interval: 250 };

/** What the tasks wait for that have yet to run. Each of them runs once. */
const gates = [
  ...['live', 'mended', 'given', 'spending', 'template', 'equal', 'parent', 'tolerant', 'handler', 'replaced'],
  ...['delayed-soon', 'amqp-soon'],
];

/** Fields that depend on the moment of the question, or on the host name that the recorder replaces in messages. */
const passing: Readonly<Record<string, readonly string[]>> = {
  queuedtasks: ['bytes', 'expectedWaitSeconds'],
  deadletters: ['bytes'],
  poolcosts: ['since'],
  taskworkers: ['runSeconds'],
  tasksummaries: ['sinceTime', 'time', 'perMinute'],
  ...Object.fromEntries(format3.charts.map((chart) => [chart, ['at']])),
};

function lasting(kind: string, objects: readonly Shown[] = []): object {
  const stopped = objects.map((each) => (each['state'] === 'Running' ? { ...each, runSeconds: undefined } : each));
  return withoutFields(stopped, passing[kind]);
}

describe.each(testedRecordings(3))('after an upgrade from Arpeggio $version', ({ commit, format }) => {
  const rabbit = rabbitFixture();
  let lab: ConnectionLab;
  let loaded: LoadedConnections;
  let operator: RunningOperator;
  let dataApi: RunningDataApi;
  let shownAtFirst: AllShown;
  let firstLease: LeaseObject;

  beforeAll(async () => {
    lab = await openConnectionLab(await openWorkflowLab(namespace, { plain: true }), rabbit);
    loaded = await loadConnections(lab, `${commit}/format-3`, format3.scheduleSeconds);
    const lost = `arp:r:${await lab.uidOf('nested-lost')}:`;
    expect(await callRedis(lab.redis.url, 'DEL', `${lost}h`, `${lost}s`)).toBe(2);
    dataApi = await startTestDataApi(lab.cluster, '127.7.3.2');
    shownAtFirst = await allShown(lab, format3.shownPaths);
    const { metadata } = (await lab.cluster.api.expect('GET', format3.leasePath)) as LeaseObject;
    operator = await startTestOperator(lab.chart);
    firstLease = await leaseAfter(metadata.resourceVersion);
    for (const gate of gates) lab.open(gate);
    await Promise.all([
      format3.serveAsPod(lab, 'gpu,later,delayed'),
      lab.serve('rabbit', 'amqp', 'new-pod-1'),
      lab.serve('volume', 'volume', 'new-pod-2'),
    ]);
  }, 600_000);

  afterAll(async () => {
    await Promise.all([dataApi.stop(), operator.stop()]);
    await lab.stop();
  });

  /** The Lease as it was first written after this version. */
  async function leaseAfter(version = ''): Promise<LeaseObject> {
    const watch = `${format3.leasePath.replace('/v1/', '/v1/watch/')}?resourceVersion=${version}&timeoutSeconds=1`;
    let events = '';
    await until('the Lease is written', patiently.timeout, async () => {
      events = await kubectlOf(lab.cluster)(['get', '--raw', watch]);
      return events !== '';
    });
    return (JSON.parse(events.split('\n')[0]!) as { object: LeaseObject }).object;
  }

  const hasEnded = ({ finishedAt }: WorkflowStatus): boolean => finishedAt !== undefined;
  const endOf = (name: string): Promise<WorkflowStatus> => lab.untilStatus(name, hasEnded, patiently.timeout);
  const callsOf = (...names: string[]): readonly number[] => names.map((name) => lab.calls(name).length);
  const runOf = (run: keyof typeof runIds) => () => shownObject(lab, `canvasruns/canvas-${runIds[run]}`);
  const resultOf =
    (id: string, url = lab.redis.url) =>
    async (): Promise<Shown | null> =>
      JSON.parse(String(await callRedis(url, 'GET', `celery-task-meta-${id}`))) as Shown | null;
  const waitingIds = async (): Promise<readonly unknown[]> =>
    (await listedByDataApi(lab, 'queuedtasks')).map(({ taskId }) => taskId);

  test.each(format3.shownPaths)("the operator's data API lists the same %s as before", (kind) => {
    expect(loaded.shown[kind]).not.toHaveLength(0);
    expect(lasting(kind, shownAtFirst[kind])).toMatchObject(lasting(kind, loaded.shown[kind]));
  });

  test('the new operator takes over the namespaces of the old operators only after they stop responding', async () => {
    const sharesIn = ({ metadata }: LeaseObject): string => metadata.annotations?.['arpeggio.dev/shares'] ?? '';
    const recorded = loaded.objectOf('Lease', operatorName);
    expect(sharesIn(firstLease).replace(/^test-operator_\w+:\n/m, '')).toBe(sharesIn(recorded));
    const shares = async () => sharesIn((await lab.cluster.api.expect('GET', format3.leasePath)) as LeaseObject);
    await expect.poll(shares, patiently).toMatch(/^test-operator_\w+:.* released\n$/);
  });

  test.each<{ name: string; ends: Partial<WorkflowStatus> }>([
    { name: 'depending', ends: { result: [1, 'parent', [[1, 'parent']]] } },
    { name: 'nested', ends: { result: [[['nested-1'], ['nested-2']], [['nested-3']]] } },
    { name: 'tolerant', ends: { result: [null, 'tolerant'], failed: 1 } },
    { name: 'giving-up', ends: { state: 'Failed', failed: 2 } },
    { name: 'batched', ends: { result: [[1], [2], [3]] } },
    { name: 'handling', ends: { result: 1 } },
    { name: 'replaced', ends: { result: 'replaced' } },
    { name: 'templated', ends: { result: ['template', 240, 'small'] } },
    { name: 'cache-running', ends: { result: 'equal', cached: 1 } },
    { name: 'cache-waiting', ends: { result: 'equal', cached: 1 } },
  ])('the unfinished Workflow $name ends as it would have without the upgrade', async ({ name, ends }) => {
    const status = await endOf(name);
    expect(status).toMatchObject({ state: 'Succeeded', failed: 0, ...ends });
    expect(status).not.toHaveProperty('lost');
  });

  test("nested maps continue from the checkpoint in their Workflow's status after Redis has lost their state", async () => {
    expect(await endOf('nested-lost')).toMatchObject({
      state: 'Succeeded',
      result: [[[], []], [[]]],
      lost: { times: 1 },
    });
    expect(callsOf('nested-lost-1', 'nested-lost-2', 'nested-lost-3')).toEqual([0, 0, 0]);
  });

  // A new leader takes no such task for lost in its first ten minutes, so this reads what it would go by.
  test('the current code can read which queue holds a task that was sent with `self.replace()` before the upgrade', async () => {
    const id = (await lab.space.workflowStatus('vanishing')).steps?.[0]?.taskId ?? '';
    const [field = '', place = ''] = (await callRedis(lab.redis.url, 'HGETALL', openPartsKey + id)) as string[];
    expect(decodeOpenParts(new Map([[field, place]]))).toEqual([{ id, queue: 'nobody', isEndKnown: true }]);
  });

  test('an existing WorkflowTemplate starts new runs', async () => {
    const status = await lab.space.run('from-template', { template: { name: 'train', parameters: { rows: 7 } } });
    expect(status).toMatchObject({ state: 'Succeeded', result: [7, 'small', 'changed'] });
  });

  test('new runs reuse a large cached result from format 10 on, and otherwise compute it again beside the old one', async () => {
    const chain = [{ task: 'large', args: [1_100], cache: { ttl: '12h', version: '3' } }, { task: 'measure' }];
    const status = await lab.space.run('large-again', { chain, defaultQueue: 'volume' });
    expect([status.result, status.cached]).toEqual([[1_100], format >= 10 ? 1 : undefined]);
    expect(Object.keys(readVolume(lab.volume))).toHaveLength(format >= 10 ? 1 : 2);
  });

  describe('a CanvasRun (a run stored only in Redis, without a Workflow object)', () => {
    test('runs to its end, and no Workflow object is created for it', async () => {
      await expect.poll(runOf('live'), patiently).toMatchObject({ status: { state: 'Succeeded', result: 'live' } });
      await expect.poll(resultOf(runIds.live), patiently).toMatchObject({ status: 'SUCCESS', result: 'live' });
      expect(await lab.isThere(`canvas-${runIds.live}`)).toBe(false);
    });

    test('is cancelled if somebody asked for that while no operator ran', async () => {
      await expect.poll(runOf('asked'), patiently).toMatchObject({ status: { state: 'Cancelled' } });
    });

    test('that failed and was given a Workflow object before the upgrade can be retried with `retryFailed`', async () => {
      await lab.patch(`canvas-${runIds.mended}`, { retryFailed: 1 });
      const { runUid } = loaded.objectOf('Workflow', `canvas-${runIds.mended}`).status!;
      const status = await lab.untilState(`canvas-${runIds.mended}`, 'Succeeded');
      expect(status).toMatchObject({ runUid, round: 1 });
      // From format 10 on such a Workflow is sealed, and its status does not show the result.
      expect(status.result).toBe(format < 10 ? 'mended' : undefined);
      await expect.poll(resultOf(runIds.mended), patiently).toMatchObject({ status: 'SUCCESS', result: 'mended' });
    });
  });

  test('a canvas sent before the upgrade stores its results under the task ids that its client chose', async () => {
    await expect.poll(resultOf('given-2'), patiently).toMatchObject({ status: 'SUCCESS', result: ['given'] });
    expect(await resultOf('given-0')()).toMatchObject({ status: 'SUCCESS', result: 3 });
    expect(await resultOf('given-1')()).toMatchObject({ status: 'SUCCESS', result: 'given' });
    expect(lab.calls('given')).toEqual(['given-1']);
  });

  describe('a message that was waiting for its eta before the upgrade', () => {
    test.each([
      { id: 'delayed-soon', connection: 'arpeggio' },
      { id: 'amqp-soon', connection: 'rabbit' },
    ] as const)('runs when it is due, and no earlier (task $id)', async ({ id, connection }) => {
      const result = resultOf(id, lab.connections[connection].results);
      await expect.poll(result, patiently).toMatchObject({ status: 'SUCCESS' });
      const { eta } = loaded.shown['queuedtasks']!.find(({ taskId }) => taskId === id)!;
      expect(Date.parse(String((await result())?.['date_done']))).toBeGreaterThanOrEqual(Date.parse(String(eta)));
    });

    test('is put back into its broker queue if its TaskQueue was deleted while no operator ran', async () => {
      const messages = () => callRedis(lab.connections.redis.broker, 'LRANGE', 'orphan', '0', '-1');
      await expect.poll(messages, patiently).toEqual([expect.stringContaining('orphan-far')]);
    });
  });

  test('a CronWorkflow and its backfill continue where they stopped, and no scheduled time runs twice', async () => {
    const { active = [] } = loaded.objectOf('CronWorkflow', 'often').status!;
    const path = `/apis/arpeggio.dev/v1alpha1/namespaces/${namespace}/workflows?labelSelector=arpeggio.dev/cron-workflow`;
    expect(active).toHaveLength(2);
    for (const { time, backfill: generation } of active) {
      const backfill = generation !== undefined;
      const stepOf = (text: unknown): number =>
        (Date.parse(String(text)) - Date.parse(time)) / format3.scheduleSeconds / 1_000;
      const runs = async () => {
        const list = await lab.cluster.api.expect('GET', path);
        const own = (list as { items: Workflow[] }).items.filter(
          ({ metadata }) => 'arpeggio.dev/backfill' in (metadata.annotations ?? {}) === backfill,
        );
        const rows = own.map(({ metadata, status }) => ({
          step: stepOf(metadata.annotations?.['arpeggio.dev/scheduled-for']),
          got: (status?.result as string[] | undefined)?.map(stepOf),
        }));
        return rows.filter(({ step }) => backfill || step < 3).toSorted((one, other) => one.step - other.step);
      };
      await expect.poll(runs, patiently).toEqual([[], [0, 1], [1, 2]].map((got, step) => ({ step, got })));
    }
    await lab.change('CronWorkflow', 'often', { suspend: true });
  });

  test('Celery beat continues where it stopped, and sends the due task that RabbitMQ never received', async () => {
    const [daily, often] = loaded.objectOf('WorkerPool', 'timed').status!.beat!.entries;
    const [beats, stop] = await format3.openBeats(lab, BeatLab);
    try {
      expect(await beats.entries()).toEqual({ daily, often });
      beats.start({ pod: 'beat-of-today' });
      await expect.poll(async () => (await beats.entries())['often']?.sent, patiently).toBeGreaterThan(often!.sent);
      const entries = await beats.entries();
      expect(entries['daily']).toEqual(daily);
      expect(entries['often']?.missed).toBeGreaterThan(often!.missed);
    } finally {
      await stop();
    }
    const all = { count: 10_000, ackmode: 'ack_requeue_false', encoding: 'auto' };
    const messages = (await rabbit.manage('POST', '/queues/VHOST/beats/get', all)) as {
      properties: { correlation_id: string };
    }[];
    expect(messages.filter(({ properties }) => properties.correlation_id === often!.lastTaskId)).toHaveLength(1);
  });

  describe('task attempts', () => {
    const statesOf = (id: string) => async () =>
      (await listedByDataApi(lab, 'taskattempts'))
        .filter(({ taskId }) => taskId === id)
        .map(({ state }) => String(state))
        .toSorted();

    test('that were running in a pod that has since been deleted are listed as Lost', async () => {
      const { taskId } = loaded.shown['taskattempts']!.find(({ state }) => state === 'Running')!;
      await expect.poll(statesOf(String(taskId)), patiently).toEqual(['Lost', 'Succeeded']);
      expect(await statesOf('unfolded')()).toEqual(['Succeeded']);
    });

    test("that succeed after the upgrade are added to the task's success count from before the upgrade", async () => {
      const count = (summaries: readonly Shown[] = []) =>
        Number(summaries.find(({ task }) => task === 'slow')?.['succeeded']);
      await lab.space.run('one-more', { task: 'slow', args: [1], queue: 'gpu' });
      await expect
        .poll(async () => count(await listedByDataApi(lab, 'tasksummaries')), patiently)
        .toBe(count(loaded.shown['tasksummaries']) + 1);
    });
  });

  test('the reported GPU cost of a finished run stays the same, and that of an unfinished run includes its usage before the upgrade', async () => {
    const { cost } = await lab.untilStatus('spending', (status) => status.cost?.settled === true, patiently.timeout);
    expect(cost?.steps?.map(({ task }) => task)).toEqual(['slow', 'gate']);
    expect(cost?.steps?.[0]?.gpuSeconds?.running).toBeCloseTo(1.2, 0);
    expect(await lab.space.workflowStatus('settled')).toEqual(loaded.objectOf('Workflow', 'settled').status);
  });

  test("a worker pool's reported GPU seconds continue from their total before the upgrade", async () => {
    const usedByRuns = (costs: readonly Shown[] = []): number =>
      (costs.find(({ pool }) => pool === 'gpu')?.['gpuSeconds'] as { runs: number } | undefined)?.runs ?? NaN;
    const now = async () => usedByRuns(await listedByDataApi(lab, 'poolcosts'));
    await expect.poll(now, patiently).toBeGreaterThan(usedByRuns(loaded.shown['poolcosts']));
  });

  test.each([
    { pool: 'python', field: 'podStart' },
    { pool: 'ahead', field: 'ahead' },
  ] as const)(
    "the new operator preserves the value that the old operator wrote to a WorkerPool's status field $field",
    async ({ pool, field }) => {
      const { metadata, status } = loaded.objectOf('WorkerPool', pool);
      expect(status).toHaveProperty(field);
      await lab.change('WorkerPool', pool, { preference: 1 });
      const now = async () => ((await lab.cluster.api.expect('GET', pathOf('WorkerPool', pool))) as WorkerPool).status;
      await expect.poll(now, patiently).toMatchObject({ observedGeneration: metadata.generation + 1 });
      expect((await now())?.[field]).toEqual(status?.[field]);
    },
  );

  describe('in a client program that still uses', () => {
    test('the older `arpeggio_celery` package, canvases run on Redis and RabbitMQ, and tasks from before the upgrade can be revoked', async () => {
      const { arpeggio, rabbit: onRabbit } = lab.connections;
      const source = `${importOfWheel(lastRelease.commit)}
from celery import Celery, group
import os
from flows import show
del os.environ['CELERY_BROKER_URL'], os.environ['CELERY_RESULT_BACKEND']
seen = {'from': arpeggio_celery.__file__}
for queue, canvases, revoked, keys in ${JSON.stringify([
        ['default', 'workflows', ['revoked-1', 'delayed-far'], arpeggio],
        ['amqp', 'amqp-workflows', ['amqp-far'], onRabbit],
      ])}:
    own = Celery(queue, broker=keys['broker'], backend=keys['results'])
    own.conf.task_default_queue = 'unused'
    own.set_default()
    arpeggio_celery.install(own, queue=canvases, fallback=False)
    def step(name, *args): return own.signature(name, args, queue=queue)
    result = (group(step('square', n) for n in [1, 2, 3]) | step('add') | step('square')).apply_async(arpeggio={'deadline': 600})
    failed = (step('fail') | step('echo'))()
    seen[queue] = [result.get(timeout=90), result.parent.get(timeout=90), arpeggio_celery.workflow_name(result), str(failed.get(timeout=90, propagate=False))]
    own.control.revoke(revoked)
show(seen)`;
      expect(await waitingIds()).toEqual(expect.arrayContaining(['revoked-1', 'delayed-far', 'amqp-far']));
      const each = [196, [1, 4, 9], expect.stringMatching(/^canvas-/), expect.stringContaining('told to')];
      const from: unknown = expect.stringContaining(`${lastRelease.commit}/arpeggio_celery-`);
      expect(JSON.parse(await lab.client('arpeggio', source))).toEqual({ from, default: each, amqp: each });
      for (const result of [resultOf('revoked-2'), resultOf('delayed-far'), resultOf('amqp-far', onRabbit.results)])
        await expect.poll(result, patiently).toMatchObject({ status: 'REVOKED' });
      await expect.poll(waitingIds, patiently).not.toContain('revoked-1');
    });

    test('the older TypeScript client, canvases run through Redis, RabbitMQ and the Kubernetes API', async () => {
      const ways = [
        ['default', lab.connections.arpeggio],
        ['amqp', { ...lab.connections.rabbit, canvasQueue: 'amqp-workflows' }],
        ['default', { kubernetes: { namespace, kubeconfig: lab.cluster.kubeconfigPath } }],
      ];
      const source = `
        const seen = await Promise.all(${JSON.stringify(ways)}.map(async ([queue, options], way) => {
          const app = new Client(options);
          const [add, square, fail, gate] = ['add', 'square', 'fail', 'gate'].map((name) => app.task(name, { queue }));
          const outcome = async (sent) => (await sent).get({ timeout: 90 }).catch((error) => error.type ?? String(error));
          // The id of a run from before the upgrade starts another run, and leaves that one as it is.
          if (way === 0) await chain(add.s(1, 1), add.s()).applyAsync([], { taskId: '${runIds.ended}' });
          const a = add.s(1, 2).named('a').set({ cache: { ttl: 60 } });
          const stopped = await chain(gate.s('stopped-' + way), add.s()).delay();
          while ((await stopped.state) !== 'PROGRESS') await new Promise((resolve) => setTimeout(resolve, 100));
          await stopped.revoke();
          const outcomes = await Promise.all([
            add.delay(1, 2),
            chain(group(a, square.s().dependsOn(a)), map(square.s()), add.s()).delay(),
            chord([add.s(1), fail.s()], add.s(), { maxFailures: 1 }).delay(),
            chain(fail.s(), add.s()).delay(),
            app.submit('train', { rows: way }, { defaultQueue: queue }),
            stopped,
          ].map(outcome));
          await app.close();
          return outcomes;
        }));
        console.log(JSON.stringify(seen));`;
      const outcomes = (way: number) => [3, 90, 1, 'RangeError', [way, 'small', 'changed'], 'TaskRevokedError'];
      expect(JSON.parse(await runWithClient(lastRelease.commit, source))).toEqual([0, 1, 2].map(outcomes));
      expect(await runOf('ended')()).toMatchObject({ status: { state: 'Succeeded', result: 9 } });
    });
  });

  test('each unfinished task ran once, and no finished task ran again', () => {
    expect(Object.fromEntries(gates.map((gate) => [gate, callsOf(gate)[0]]))).toEqual(
      Object.fromEntries(gates.map((gate) => [gate, 1])),
    );
    expect(callsOf('cached', 'nested-1', 'nested-2', 'nested-3', 'delayed-far', 'amqp-far')).toEqual([
      0, 0, 0, 0, 0, 0,
    ]);
  });
});
