/**
 * This operator and these workers take over all that format 4 added, and released programs use the same
 * features with this operator. `test/released/format-4-stages.ts` and `keyed-stages.ts` describe the recorded state.
 */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { openConnectionLab, type ConnectionLab, type ConnectionName } from '../../released/connection-lab.ts';
import { namespace } from '../../released/connections.ts';
import { createQueues } from '../../released/feature-stages.ts';
import { cache, lengths, loggingTasks, shownPaths, smallLimits, smallRunIds } from '../../released/format-4-lab.ts';
import { runPlugin } from '../../released/installed-clients.ts';
import { keyedConnections, keyedQueues, keys, sendCalls, type KeyedConnection } from '../../released/keyed-calls.ts';
import { loadConnections } from '../../released/load-connections.ts';
import { unpackProgram, type UnpackedProgram } from '../../released/program-archive.ts';
import { releasedLauncher } from '../../released/released-launcher.ts';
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
import { readObject } from '../../support/kubernetes/conditions.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { callRedis } from '../../support/redis/call.ts';
import { openWorkflowLab } from '../../support/workflow-lab.ts';

const patiently = { timeout: 120_000, interval: 250 };

/** Fields that depend on the moment of the question, or on the host name that the recorder replaces in messages. */
const passing = ['bytes', 'soonestSeconds', 'expectedWaitSeconds'];

/** The calls of each key that a worker of the release held, in their order. The test sends the last ones. */
const mutexOrders = [
  ['uuid-1', 'uuid-2', 'uuid-3', 'uuid-new'],
  ['number-1', 'number-2', 'number-3', 'number-new'],
];

/** By the name of each call that shares an outcome, the survivor whose outcome that is. */
const survivors = {
  'running-merged': 'running',
  'waiting-merged': 'waiting',
  'equal-merged': 'equal',
  'last-2': 'last-3',
  'ended-merged': 'ended',
  'soon-1': 'soon-2',
};

/** Calls that the release took for equal, or for different, where a later version may decide otherwise. */
const ambiguous = { 'running-other-tenant': 'running', 'waiting-other-tenant': 'waiting', 'waiting-text': 'waiting' };

/** Each of these calls runs once after the upgrade. */
const runOnce = [
  ...mutexOrders.flat(),
  ...['uuid-text', 'decimal', 'step', 'suspended', 'rated-2', 'other-rate', 'no-key'],
  ...['running', 'waiting', 'equal', 'last-1', 'last-3', 'soon-2', 'far-3'],
];

/** These ended before the upgrade, or get the outcome of another. */
const neverRun = [...Object.keys(survivors), 'rated-1', 'ended', 'far-1', 'far-2'];

/**
 * Leaves out what is shown of keys that are UUIDs or decimals, because 0.4.0 took such a value and its text for two
 * keys. A test of its own has what is shown of them today.
 */
function withoutTypedKeys(shown: Shown): Shown {
  const { parked: _parked, ...task } = shown;
  const { keys: _keys, busiestKeys: _busiestKeys, ...backlog } = shown;
  if (/-(uuid-\w+|decimal)$/.test(String(shown['taskId']))) return task;
  return String(shown['queueName']).endsWith('-mutex') ? backlog : shown;
}

/** Cache entries are listed in the order of a Redis hash, which loading does not keep. */
function comparable(kind: string, objects: readonly Shown[]): object {
  const order = ({ expiresAt, largeBytes }: Shown): string => JSON.stringify([expiresAt, largeBytes]);
  const sorted = kind === 'cacheentries' ? objects.toSorted((a, b) => order(a).localeCompare(order(b))) : objects;
  return withoutFields(sorted.map(withoutTypedKeys), passing);
}

/** The data API derives the status of a worker-driven run at each request, so its message has today's wording. */
function reworded(objects: readonly Shown[]): readonly Shown[] {
  return JSON.parse(JSON.stringify(objects).replaceAll('nothing is due', 'no task is due')) as Shown[];
}

describe.each(testedRecordings(4))('after an upgrade from Arpeggio $version', ({ commit, format }) => {
  // 0.4.0 did not store the headers of a survivor, so `running-new`, which has one, must not share the outcome of `running`.
  const [once, never] =
    format === 4 ? [[...runOnce, 'running-new'], neverRun] : [runOnce, [...neverRun, 'running-new']];
  const rabbit = rabbitFixture();
  let lab: ConnectionLab;
  let operator: RunningOperator;
  let dataApi: RunningDataApi;
  let releasedWorker: UnpackedProgram;
  let shownByRelease: AllShown;
  let shownAtFirst: AllShown;
  let ranWithoutOperator: Record<string, readonly string[]>;

  beforeAll(async () => {
    releasedWorker = unpackProgram(lastRelease.commit, 'worker');
    lab = await openConnectionLab(await openWorkflowLab(namespace, { plain: true }), rabbit);
    dataApi = await startTestDataApi(lab.cluster, '127.7.3.4');
    shownByRelease = (await loadConnections(lab, `${commit}/format-4`)).shown;
    await until('the data API knows the queues', patiently.timeout, async () => {
      return (await listedByDataApi(lab, 'keybacklogs')).length === shownByRelease['keybacklogs']?.length;
    });
    shownAtFirst = await allShown(lab, shownPaths);
    for (const gate of ['small-chord', 'small-rabbit', 'small-unreported']) lab.open(gate);
    ranWithoutOperator = Object.fromEntries(await Promise.all(keyedConnections.map(serveWithoutOperator)));
    operator = await startTestOperator(lab.chart, { environment: smallLimits });
    await Promise.all([
      lab.serve('arpeggio', 'later', 'new-pod-1'),
      lab.serve('volume', 'volume,volume-later', 'new-pod-2'),
    ]);
  }, 600_000);

  afterAll(async () => {
    await Promise.all([dataApi.stop(), operator.stop()]);
    await lab.stop();
    releasedWorker.remove();
  });

  /**
   * Only an operator returns the messages of the dead worker, so until then they keep their permits and count as
   * running. Returns the calls that have begun when a call that was sent after all others has ended.
   */
  async function serveWithoutOperator(connection: KeyedConnection): Promise<[string, readonly string[]]> {
    const names = [...once, ...never, ...Object.keys(ambiguous), 'marker-mutex', 'marker-unique'];
    for (const name of names) lab.open(`${connection}-${name}`);
    const queues = Object.keys(keyedQueues).map((queue) => `${connection}-${queue}`);
    await lab.serve(
      connection,
      [...queues, ...(connection === 'rabbit' ? ['amqp-later'] : [])].join(','),
      `new-${connection}`,
    );
    await sendCalls(lab, connection, [
      { name: 'uuid-new', queue: 'mutex', key: keys.uuid },
      { name: 'number-new', queue: 'mutex', key: keys.number },
      { name: 'running-new', queue: 'unique', key: keys.uuid, tenant: 'acme' },
      { name: 'far-3', queue: 'debounced', task: 'fickle', key: keys.uuid },
      ...['mutex', 'unique'].map((queue) => ({ name: `marker-${queue}`, queue, key: "'free'" })),
    ]);
    for (const name of ['marker-mutex', 'marker-unique', 'decimal', 'other-rate', 'no-key', 'waiting'])
      await until(`${connection}-${name} has ended`, patiently.timeout, async () => {
        return (await storedResult(connection, `${connection}-${name}`))?.['status'] === 'SUCCESS';
      });
    return [connection, names.filter((name) => lab.calls(`${connection}-${name}`).length > 0)];
  }

  async function storedResult(connection: ConnectionName, id: string): Promise<Shown | null> {
    const text = await callRedis(lab.connections[connection].results, 'GET', `celery-task-meta-${id}`);
    return JSON.parse(String(text)) as Shown | null;
  }

  /** Waits for the success of a task, and returns what the result store has of it. */
  async function successOf(connection: ConnectionName, id: string): Promise<Shown> {
    await expect.poll(() => storedResult(connection, id), patiently).toMatchObject({ status: 'SUCCESS' });
    return (await storedResult(connection, id))!;
  }

  async function resultOfWorkflow(name: string): Promise<unknown> {
    const status = await lab.untilStatus(name, ({ finishedAt }) => finishedAt !== undefined, patiently.timeout);
    expect(status).toMatchObject({ state: 'Succeeded', failed: 0 });
    expect(status).not.toHaveProperty('lost');
    return status.result;
  }

  const queueStatus = (name: string) => async () =>
    (await readObject(lab.cluster.api, 'TaskQueue', namespace, name)).status;

  test.each(shownPaths)("the operator's data API lists the same %s as before", (kind) => {
    expect(shownByRelease[kind]).not.toHaveLength(0);
    expect(comparable(kind, shownAtFirst[kind]!)).toMatchObject(comparable(kind, reworded(shownByRelease[kind]!)));
  });

  describe('a list of results that is too long for a message', () => {
    test.each(['list-growing', 'list-whole'])(
      'reaches the next task complete and in order in the Workflow %s',
      async (name) => {
        expect(await resultOfWorkflow(name)).toEqual([lengths]);
        const uid = await lab.uidOf(name);
        expect(Object.keys(readVolume(lab.volume)).filter((path) => path.includes(uid))).not.toEqual([]);
      },
    );
  });

  describe('the cached results for the individual items of a map', () => {
    test('are still used by a run that began before the upgrade', async () => {
      expect(await resultOfWorkflow('items-live')).toEqual([3, 3]);
      expect((await lab.space.workflowStatus('items-live')).steps?.[0]).toMatchObject({ cachedItems: 2 });
    });

    test('are computed again by a new run, because their keys lack the queue and the headers', async () => {
      const over = lengths.toReversed();
      const chain = [{ map: { task: 'large', over, chunk: 2, cache } }, { task: 'measure' }];
      const status = await lab.space.run('large-again', { chain, defaultQueue: 'volume' });
      expect([status.result, status.cached]).toEqual([[over], undefined]);
    });
  });

  test('task logs stored before the upgrade are still listed after an upgraded worker stores a new log', async () => {
    await lab.serve('arpeggio', 'logging-today', 'new-pod-3', { tasks: loggingTasks.typeScript });
    await lab.client('arpeggio', "app.send_task('talk', ['today', 'fail'], queue='logging-today', task_id='today')");
    const logs = async () =>
      (await listedByDataApi(lab, 'tasklogs')).map(({ taskId, state }) => `${String(taskId)} ${String(state)}`);
    await expect
      .poll(logs, patiently)
      .toEqual(
        expect.arrayContaining(['today Failed', 'failed Failed', 'succeeded Succeeded', 'unfinished Unfinished']),
      );
  });

  describe('with workers and tools that are still on the older release', () => {
    const rules = { perKey: { key: 'headers.tenant', maxInFlight: 1 }, unique: [{ task: 'gate' }, { task: 'wait' }] };

    /** Each starts a released worker, and returns its task that waits at a gate. */
    const runtimes = {
      typescript: async (connection: KeyedConnection, queue: string) => {
        await lab.serve(connection, queue, `pod-of-${queue}`, { main: releasedWorker.main });
        return {
          task: 'gate',
          timesBegun: (gate: string) => Promise.resolve(lab.calls(gate).length),
          open: (gate: string): unknown => lab.open(gate),
        };
      },
      celery: async (connection: KeyedConnection, queue: string) => {
        const { broker, results: redisUrl } = lab.connections[connection];
        const worker = await startLaunched({
          app: join(import.meta.dirname, '../celery/pods.py'),
          launcher: releasedLauncher(lastRelease.commit),
          connection: { broker, results: redisUrl },
          podUid: `pod-of-${queue}`,
          queues: [queue],
          concurrency: 3,
        });
        onTestFinished(() => worker.stop(0));
        const begun = () => callRedis(redisUrl, 'LRANGE', 'begun', '0', '-1') as Promise<string[]>;
        return {
          task: 'wait',
          timesBegun: async (gate: string) => (await begun()).filter((each) => each === gate).length,
          open: (gate: string) => callRedis(redisUrl, 'SET', `open:${gate}`, '1'),
        };
      },
    };

    test.for(
      keyedConnections.flatMap((connection) =>
        (['typescript', 'celery'] as const).map((runtime) => ({ connection, runtime })),
      ),
    )(
      'a $runtime worker on $connection obeys the per-key concurrency limits and the deduplication that the new operator sets for a queue',
      async ({ connection, runtime }) => {
        const named = (name: string): string => `${connection}-${runtime}-${name}`;
        await createQueues(lab, connection, { [named('queue')]: rules });
        await expect.poll(queueStatus(named('queue')), patiently).toMatchObject({ parked: 0 });
        const { task, timesBegun, open } = await runtimes[runtime](connection, named('queue'));
        const calls = [
          { name: 'first', gate: 'first', tenant: 'acme' },
          { name: 'merged', gate: 'first', tenant: 'acme' },
          { name: 'second', gate: 'second', tenant: 'acme' },
          { name: 'other', gate: 'other', tenant: 'globex' },
        ];
        await sendCalls(
          lab,
          connection,
          calls.map(({ name, gate, tenant }) => ({
            name: `${runtime}-${name}`,
            gate: `${runtime}-${gate}`,
            queue: `${runtime}-queue`,
            task,
            tenant,
          })),
        );
        const gates = ['first', 'second', 'other'].map(named);
        await expect.poll(queueStatus(named('queue')), patiently).toMatchObject({ parked: 2, merged: 1 });
        await expect.poll(() => Promise.all(gates.map(timesBegun)), patiently).toEqual([1, 0, 1]);
        for (const gate of gates) await open(gate);
        for (const { name, gate } of calls)
          expect(await successOf(connection, named(name))).toMatchObject({ result: named(gate) });
        expect(await Promise.all(gates.map(timesBegun))).toEqual([1, 1, 1]);
      },
    );

    test('a TypeScript worker stores and reads a list of results that is too long for a message', async () => {
      await createQueues(lab, 'volume', { 'volume-released': {} });
      await lab.serve('volume', 'volume-released', 'pod-of-volume-released', { main: releasedWorker.main });
      const chain = [{ map: { task: 'large', over: lengths, chunk: 2 } }, { task: 'measure' }];
      expect(await lab.space.run('list-new', { chain, defaultQueue: 'volume-released' })).toMatchObject({
        result: [lengths],
      });
    });

    test('the kubectl plugin runs a task, lists the keys of a queue with per-key limits, and shows stored task logs', async () => {
      const plugin = (...args: string[]) =>
        runPlugin(lastRelease.commit, lab.cluster.kubeconfigPath, [...args, '-n', namespace]);
      expect(await plugin('call', 'add', '--args', '[20, 22]')).toBe('42');
      expect(await plugin('keys', 'redis-rated')).toMatch(/^1 +0 +0 +"acme"$/m);
      expect(await plugin('tasks', 'show', 'failed')).toContain('printed failed');
    });
  });

  describe('a canvas whose workers send each next step themselves', () => {
    test.each([
      { run: 'chain', connection: 'arpeggio', result: 10 },
      { run: 'chord', connection: 'arpeggio', result: [[3, 'small-chord']] },
      { run: 'countdown', connection: 'arpeggio', result: 9 },
      { run: 'unreported', connection: 'arpeggio', result: ['small-unreported'] },
      { run: 'rabbit', connection: 'rabbit', result: ['small-rabbit'] },
      { run: 'ended', connection: 'arpeggio', result: 9 },
    ] as const)(
      'ends as it would have without the upgrade, and needs no Workflow object: $run',
      async ({ run, connection, result }) => {
        const name = `canvas-${smallRunIds[run]}`;
        expect(await successOf(connection, smallRunIds[run])).toMatchObject({ result });
        await expect
          .poll(() => shownObject(lab, `canvasruns/${name}`), patiently)
          .toMatchObject({ status: { state: 'Succeeded', result } });
        expect(await lab.isThere(name)).toBe(false);
      },
    );

    test('runs no task twice', () => {
      expect(['small-chord', 'small-rabbit', 'small-unreported'].map((gate) => lab.calls(gate).length)).toEqual([
        1, 1, 0,
      ]);
    });
  });

  describe.each(keyedConnections)(
    'on %s, task calls that were waiting in queues with per-key limits (`perKey`) or deduplication (`unique`)',
    (connection) => {
      const named = (name: string): string => `${connection}-${name}`;
      const resultOf = async (name: string): Promise<unknown> => (await successOf(connection, named(name)))['result'];

      test('are listed under the same key whether the client sent that key as a UUID object or as a string', () => {
        const uuid = keys.uuidText.replaceAll("'", '');
        const taskOf = (name: string) => shownAtFirst['queuedtasks']?.find(({ taskId }) => taskId === named(name));
        for (const name of ['uuid-2', 'uuid-3', 'uuid-text'])
          expect(taskOf(name)).toMatchObject({ parked: { key: uuid, reason: 'MaxInFlight', running: 1 } });
        expect(taskOf('decimal')).toMatchObject({ parked: { key: '1.50', reason: 'Turn', running: 0 } });
        expect(shownAtFirst['keybacklogs']?.find(({ queueName }) => queueName === named('mutex'))).toMatchObject({
          keys: 3,
          busiestKeys: [
            { key: uuid, running: 1, waiting: 3 },
            { key: '7', running: 1, waiting: 3 },
            { key: '1.50', running: 0, waiting: 1 },
          ],
        });
      });

      test('keep waiting while a worker of the older release holds an earlier call with the same key', () => {
        const held = [...mutexOrders.flat(), 'uuid-text', 'step', 'running', 'running-new', 'last-1', 'last-3'];
        expect(ranWithoutOperator[connection]?.filter((name) => held.includes(name))).toEqual([]);
      });

      test.for(mutexOrders)('that share a key run in their original order: %s', async (names) => {
        const results = await Promise.all(names.map((name) => successOf(connection, named(name))));
        expect(results.map(({ result }) => result)).toEqual(names.map(named));
        const ends = results.map((stored) => Date.parse(String(stored['date_done'])));
        expect(ends).toEqual(ends.toSorted((one, other) => one - other));
      });

      test('that were merged as duplicates get the result of the one call that was kept', async () => {
        for (const [merged, survivor] of Object.entries(survivors))
          expect([merged, await resultOf(merged), await resultOf(survivor)]).toEqual([
            merged,
            named(survivor),
            named(survivor),
          ]);
      });

      test('that may or may not be duplicates of each other each end with the result of one of the two calls', async () => {
        for (const [name, other] of Object.entries(ambiguous))
          expect([name, other].map(named)).toContain(await resultOf(name));
      });

      test('that belong to a suspended Workflow run only after that Workflow is resumed', async () => {
        expect(await resultOfWorkflow(named('step'))).toBe(named('step'));
        await resultOf('number-new');
        expect(lab.calls(named('suspended'))).toEqual([]);
        await lab.patch(named('suspended'), { suspend: false });
        expect(await resultOfWorkflow(named('suspended'))).toBe(named('suspended'));
      });

      test('keep waiting for their rate limit or debounce period, and run once that setting is removed or shortened', async () => {
        expect(['rated-2', 'far-1', 'far-2', 'far-3'].flatMap((name) => lab.calls(named(name)))).toEqual([]);
        await lab.change('TaskQueue', named('rated'), { perKey: { rateLimit: null } });
        await lab.change('TaskQueue', named('debounced'), {
          unique: [{ task: 'fickle', key: 'args[0]', keep: 'Last', debounce: '1s' }],
        });
        expect(await resultOf('rated-2')).toBe(named('rated-2'));
        for (const name of ['far-1', 'far-2', 'far-3']) expect(await resultOf(name)).toBe(named('far-3'));
      });

      test('each run once unless they were merged as duplicates, and none is left waiting', async () => {
        for (const queue of Object.keys(keyedQueues))
          await expect.poll(queueStatus(named(queue)), patiently).toMatchObject({ waiting: 0, parked: 0, inFlight: 0 });
        const timesOf = (names: readonly string[]) => names.map((name) => [name, lab.calls(named(name)).length]);
        expect(timesOf(once)).toEqual(once.map((name) => [name, 1]));
        expect(timesOf(never)).toEqual(never.map((name) => [name, 0]));
      });
    },
  );
});
