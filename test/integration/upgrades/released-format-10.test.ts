/**
 * This operator and this worker take over all that format 10 added. `format-10-stages.ts` and
 * `failing-release-stages.ts` in `test/released` describe it.
 */
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { isSealed } from '#core/resources/sealing/sealed-run.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { booksOf, openConnectionLab, type ConnectionLab, type ConnectionName } from '../../released/connection-lab.ts';
import { namespace, pathOf } from '../../released/connections.ts';
import { callIdsOf, heldPools, maxKept, sendFickle, type HeldPool } from '../../released/failing-release-stages.ts';
import * as format10 from '../../released/format-10-stages.ts';
import { serveImage } from '../../released/format-9-stages.ts';
import { loadConnections, type LoadedConnections } from '../../released/load-connections.ts';
import {
  allShown,
  listedByDataApi,
  shownObject,
  withoutFields,
  type AllShown,
  type Shown,
} from '../../released/shown-by-data-api.ts';
import { testedRecordings } from '../../released/tested-releases.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { callRedis } from '../../support/redis/call.ts';
import { openWorkflowLab } from '../../support/workflow-lab.ts';

const patiently = { timeout: 120_000, interval: 250 };
const { canvasIds } = format10;

/** Fields that depend on the moment of the question, or on the host name that the recorder replaces in messages. */
const passing = ['bytes', 'soonestSeconds', 'expectedWaitSeconds', 'gaps'];

const waitingCalls = Object.values(format10.waitingCalls).flat();
const dueSoon = waitingCalls.filter(({ id }) => !id.endsWith('-far'));

describe.each(testedRecordings(10))('after an upgrade from Arpeggio $version', ({ commit }) => {
  const rabbit = rabbitFixture();
  let lab: ConnectionLab;
  let loaded: LoadedConnections;
  let operator: RunningOperator;
  let dataApi: RunningDataApi;
  let shownAtFirst: AllShown;

  beforeAll(async () => {
    lab = await openConnectionLab(await openWorkflowLab(namespace, { plain: true }), rabbit);
    loaded = await loadConnections(lab, `${commit}/format-10`, format10.scheduleSeconds);
    await moveExpiryOfFinalResult();
    dataApi = await startTestDataApi(lab.cluster, '127.7.3.16');
    shownAtFirst = await allShown(lab, format10.shownPaths);
    operator = await startTestOperator(lab.chart);
    for (const { id } of waitingCalls) lab.open(id);
    for (const { pool } of heldPools) lab.open(pool);
    await Promise.all([
      lab.serve('arpeggio', 'later', 'new-later'),
      lab.serve('rabbit', 'delayed,trusting,keyed,members', 'new-amqp'),
    ]);
  }, 600_000);

  afterAll(async () => {
    await Promise.all([operator.stop(), dataApi.stop()]);
    await lab.stop();
  });

  /** The index has the time at which a kept result expires. That is too far ahead for the loader to take it for a time. */
  async function moveExpiryOfFinalResult(): Promise<void> {
    const { url } = lab.redis;
    const [index = ''] = (await callRedis(url, 'KEYS', 'arp:final-results:*')) as string[];
    const [field = '', times = ''] = (await callRedis(url, 'HGETALL', index)) as string[];
    const leftMs = Number(await callRedis(url, 'PTTL', `celery-task-meta-${field.split(' ')[1]}`));
    await callRedis(url, 'HSET', index, field, times.replace(/\d+$/, String(Date.now() + leftMs)));
  }

  const poolOf = (name: string) => lab.cluster.api.expect('GET', pathOf('WorkerPool', name)) as Promise<WorkerPool>;
  const resultOf = async (connection: ConnectionName, id: string) =>
    JSON.parse(
      String(await callRedis(lab.connections[connection].results, 'GET', `celery-task-meta-${id}`)),
    ) as Shown | null;

  test.each([
    ['pastworkflows', /"confidential":"ArgumentsAndResult"/],
    ['pastworkflows', /"resultJson":"\[18446744073709551615\]"/],
    ['deadletters', /"release":"\w+"/],
    ['queuedtasks', /"taskId":"keyed-redis-1"/],
    ['cacheentries', /"image":"shop:1"/],
    ['celeryjobs/after-dropped', /"error":"dropped"/],
    [`unsealedworkflows/canvas-${canvasIds.live}`, /"secret"/],
    [`unsealedworkflows/canvas-${canvasIds.ended}`, /"result":\[\[3,"secret"\],"first"\]/],
  ])('the data API shows the same %s as before, with %s', (path, pattern) => {
    const recorded = loaded.shown[path] ?? [];
    expect(JSON.stringify(recorded)).toMatch(pattern);
    // The order of the cache is that of a hash in Redis.
    const inOrder = (objects: readonly Shown[] = []) =>
      objects.toSorted((one, other) => String(one['workflow']).localeCompare(String(other['workflow'])));
    expect(inOrder(shownAtFirst[path])).toMatchObject(withoutFields(inOrder(recorded), passing));
  });

  test('a sealed Workflow sends its next steps with their arguments, and seals its result', async () => {
    const name = `canvas-${canvasIds.live}`;
    const result = [[3, 'secret'], 'live'];
    expect(isSealed(loaded.objectOf('Workflow', name).spec)).toBe(true);
    expect(await lab.untilState(name, 'Succeeded')).not.toHaveProperty('result');
    expect(await shownObject(lab, `unsealedworkflows/${name}`)).toMatchObject({ status: { result } });
    await expect.poll(() => resultOf('arpeggio', canvasIds.live), patiently).toMatchObject({ result });
  });

  test('a canvas with a task id that has had two runs gets the third name, also after their Workflows are deleted', async () => {
    const name = `canvas-${canvasIds.ended}`;
    for (const each of [name, `${name}-2`]) await lab.delete(each);
    await expect.poll(() => lab.isThere(`${name}-2`), patiently).toBe(false);
    await format10.sendCanvas(lab, canvasIds.ended, 'later', 'third');
    const result = [[3, 'secret'], 'third'];
    await expect.poll(() => resultOf('arpeggio', canvasIds.ended), patiently).toMatchObject({ result });
    expect(await lab.isThere(`${name}-3`)).toBe(true);
  });

  test('an integer beyond 2^53 keeps its value in a result and in the arguments of a run', async () => {
    const { resultJson = '' } = await lab.untilState('exact-live', 'Succeeded');
    expect(resultJson.replaceAll(' ', '')).toBe('[[18446744073709551615],18446744073709551615]');
  });

  test('a final result stays as long as its Workflow', async () => {
    const key = `celery-task-meta-${loaded.objectOf('Workflow', 'large-result').status?.resultTaskId}`;
    const secondsLeft = () => callRedis(lab.redis.url, 'TTL', key);
    expect(await secondsLeft()).toBeGreaterThan(86_400);
    await lab.delete('large-result');
    await expect.poll(secondsLeft, patiently).toBeLessThanOrEqual(86_400);
  });

  test.each(Object.entries(format10.cacheRules))(
    'a new run gets the cached result of the call %s',
    async (gate, cache) => {
      const worker = await serveImage(lab, 'cached', 'shop:1', { mayBeReplaced: true });
      onTestFinished(() => worker.stop('SIGTERM').then(() => undefined));
      lab.open(gate);
      const status = await lab.space.run(`${gate}-again`, { task: 'gate', args: [gate], queue: 'cached', cache });
      expect(status).toMatchObject({ result: gate, cached: 1 });
      expect(lab.calls(gate)).toEqual([]);
    },
  );

  test('a schedule whose runs have all failed catches up from the time before the first of them', async () => {
    const { lastRun } = loaded.objectOf('CronWorkflow', 'catching-up').status!;
    expect(lastRun?.lastSuccessTime).not.toBe(lastRun?.previousTime);
    await lab.change('CronWorkflow', 'catching-up', { suspend: false });
    const path = `${pathOf('Workflow', '')}?labelSelector=arpeggio.dev/cron-workflow`;
    const firstArgument = async () => {
      const { items } = (await lab.cluster.api.expect('GET', path)) as { items: Workflow[] };
      const [time = ''] = (items.find(({ status }) => status?.state === 'Succeeded')?.status?.result ?? []) as string[];
      return Date.parse(time);
    };
    await expect.poll(firstArgument, patiently).toBe(Date.parse(lastRun?.lastSuccessTime ?? ''));
    await lab.change('CronWorkflow', 'catching-up', { suspend: true });
  });

  test("a pool without workers keeps what its last one reported about the followed command and the app's result store", async () => {
    const { worker } = loaded.objectOf('WorkerPool', 'python').status!.workload!;
    expect(worker).toMatchObject({ app: 'pods' });
    await lab.change('WorkerPool', 'python', { preference: 1 });
    const observedGeneration = (await poolOf('python')).metadata.generation;
    const status = { observedGeneration, keepsResultBackend: true, workload: { worker } };
    await expect.poll(() => poolOf('python'), patiently).toMatchObject({ status });
  });

  test('a run that waited for a release with `OrFail` runs once that has rolled out', async () => {
    await lab.change('WorkerPool', 'rolling', { schedulerName: null });
    await lab.serve('arpeggio', 'rolling', 'new-rolling');
    expect(await lab.untilState('migration', 'Succeeded')).toMatchObject({ result: 3 });
  });

  test('a chord on RabbitMQ whose expired members were republished fails, and does not hang', async () => {
    const ids = ['member-0', 'member-1', 'member-2', 'members-body'];
    const states = () => Promise.all(ids.map(async (id) => (await resultOf('rabbit', id))?.['status']));
    await expect.poll(states, patiently).toEqual(['SUCCESS', 'REVOKED', 'REVOKED', 'FAILURE']);
  });

  describe('the calls of a failing release', () => {
    const idsIn = (objects: readonly Shown[] | undefined, { pool }: HeldPool): readonly string[] =>
      (objects ?? []).flatMap(({ queue, taskId }) => (queue === pool ? [String(taskId)] : [])).toSorted();
    const heldIn = (row: HeldPool) => idsIn(loaded.shown['queuedtasks'], row);
    const failedIn = (row: HeldPool) => callIdsOf(row).filter((id) => !heldIn(row).includes(id));
    const ranIn = ({ pool }: HeldPool) => lab.calls(pool).toSorted();
    const withVerdict = heldPools.filter(({ hasVerdict }) => hasVerdict);
    const withoutVerdict = heldPools.filter(({ hasVerdict }) => !hasVerdict);

    /** Calls that were held at `maxKept` wait in the schedule for up to an hour. This lets that time pass. */
    async function skipHold({ pool, connection }: HeldPool): Promise<void> {
      const { results } = lab.connections[connection];
      const schedule = `${connection === 'rabbit' ? booksOf(lab) : ''}arp:eta:`;
      const due = `${schedule}due:${pool}`;
      const entries = (await callRedis(results, 'ZRANGEBYSCORE', due, '0', String(Date.now() + 3_600_000))) as string[];
      await callRedis(results, 'ZADD', due, 'XX', ...entries.flatMap((entry) => ['0', entry]));
      await callRedis(results, 'ZADD', `${schedule}queues`, '0', pool);
    }

    test.for(withVerdict)(
      'on $connection stay dead letters, and the pool keeps its verdict and its counts',
      async (row) => {
        const { releaseHealth } = loaded.objectOf('WorkerPool', row.pool).status!;
        expect(releaseHealth).toMatchObject({ verdict: 'Failing', tasks: [{ name: 'fickle' }] });
        await lab.change('WorkerPool', row.pool, { preference: 1 });
        const observedGeneration = (await poolOf(row.pool)).metadata.generation;
        const status = { observedGeneration, releaseHealth };
        await expect.poll(() => poolOf(row.pool), patiently).toMatchObject({ status });
        expect(idsIn(await listedByDataApi(lab, 'deadletters'), row)).toEqual(failedIn(row).toSorted());
      },
    );

    test.for(withVerdict)(
      'on $connection that were held at `maxKept` run once within an hour, although the release is still failing',
      async (row) => {
        expect(heldIn(row).length).toBeGreaterThan(20);
        await skipHold(row);
        await lab.serve(row.connection, row.pool, `new-${row.pool}`);
        await expect.poll(() => ranIn(row), patiently).toEqual(heldIn(row));
      },
    );

    test.for(withVerdict)('on $connection run once when their dead letters are sent again', async (row) => {
      await kubectlOf(lab.cluster)(['-n', namespace, 'label', 'deadletters', '-l', `queue=${row.pool}`, 'send=again']);
      await expect.poll(() => ranIn(row), patiently).toEqual(callIdsOf(row).toSorted());
    });

    test.for(withoutVerdict)('on $connection that were held before a verdict run once', async (row) => {
      expect(heldIn(row).length).toBeGreaterThan(5);
      const worker = await lab.serve(row.connection, row.pool, `new-${row.pool}`);
      await expect.poll(() => ranIn(row), patiently).toEqual(heldIn(row));
      await worker.stop('SIGTERM');
    });

    test.for(withoutVerdict)(
      'on $connection that failed before a verdict become dead letters with it, up to `maxKept`',
      async (row) => {
        expect(idsIn(loaded.shown['deadletters'], row)).toEqual([]);
        const worker = await serveImage(lab, row.pool, 'shop:2', row);
        onTestFinished(() => worker.stop('SIGTERM').then(() => undefined));
        await sendFickle(lab, row, 'closed', ['a', 'b', 'c', 'd', 'e']);
        const letters = async () => idsIn(await listedByDataApi(lab, 'deadletters'), row);
        await expect.poll(letters, patiently).toHaveLength(maxKept);
        expect(failedIn(row)).toEqual(expect.arrayContaining([...(await letters())]));
      },
    );
  });

  describe('a call on RabbitMQ that waited for its countdown or its key', () => {
    test.for(dueSoon)('runs when it is due: $id', async ({ id }) => {
      await expect.poll(() => resultOf('rabbit', id), patiently).toMatchObject({ status: 'SUCCESS', result: id });
      const { eta = 0 } = { ...loaded.shown['queuedtasks']?.find(({ taskId }) => taskId === id) };
      const endedAt = new Date(String((await resultOf('rabbit', id))?.['date_done']));
      expect(endedAt.getTime()).toBeGreaterThanOrEqual(new Date(eta as string | number).getTime());
    });

    test('runs once, and goes on waiting if it is not due', async () => {
      expect(waitingCalls.flatMap(({ id }) => lab.calls(id))).toEqual(dueSoon.map(({ id }) => id));
      expect(await listedByDataApi(lab, 'queuedtasks')).toContainEqual(
        expect.objectContaining({ taskId: 'delayed-redis-far' }),
      );
    });
  });
});
