// An app with celery-batches and a BatchTask in a pool, with a real operator and data API, on both brokers.
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { TaskAttemptFields } from '#core/resources/queue-contents/task-attempt.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { ROOT } from '../../../scripts/command.ts';
import { createPlaceholderPod } from '../../../tools/bench/programs.ts';
import { runPython, withCeleryBatches } from '../../support/celery/celery.ts';
import { withBroker, type TestConnection } from '../../support/connection.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { untilCondition } from '../../support/kubernetes/conditions.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startTestOperator } from '../../support/operator.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf, resultKeysOf, resultsOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { isFullRun } from '../../support/vitest/full-run.ts';

const image = { app: new URL('../celery/batched.py', import.meta.url).pathname, requirements: withCeleryBatches };
const redis = redisFixture();
const rabbit = rabbitFixture();
const patiently = { timeout: 60_000 };
let cluster: BorrowedCluster;
let operator: RunningOperator;
let dataApi: RunningDataApi;

beforeAll(async () => {
  cluster = await borrowCluster();
  [operator, dataApi] = await Promise.all([startTestOperator(cluster.chart), startTestDataApi(cluster, '127.7.1.187')]);
});
afterAll(async () => {
  await dataApi.stop();
  await operator.stop();
  await cluster.stop();
});

const setups = [
  { index: 0, broker: 'Redis', pool: 'prefork' },
  { index: 1, broker: 'RabbitMQ', pool: 'prefork' },
  { index: 2, broker: 'Redis', pool: 'threads' },
] as const;

describe.each(setups.slice(0, isFullRun ? undefined : 1))(
  'Celery tasks that process several calls as one batch ($broker, $pool pool)',
  ({ index, broker, pool }) => {
    const namespace = `batches-${index}`;
    let connection: TestConnection;
    let space: TestNamespace;
    let pod: BoundProcess;
    let pods = 0;
    let podUid = '';

    const kubectl = (...words: string[]) => kubectlOf(cluster)([...words, '-n', namespace]);
    const python = (source: string) =>
      runPython({ ...image, connection, env: { PYTHONPATH: `${ROOT}/python` } }, source);
    const send = (task: string, byId: Record<string, unknown>) =>
      python(`for id, value in ${JSON.stringify(byId)}.items(): app.send_task('${task}', [value], task_id=id)`);
    const batches = async () =>
      (await resultsOf(connection).client.lrange('batches', 0, -1)).map((text) => JSON.parse(text) as unknown);
    const results =
      (...ids: string[]) =>
      async () =>
        (await resultKeysOf(connection).mget(ids.map((id) => `celery-task-meta-${id}`))).map((text) => {
          const { result } = JSON.parse(text ?? '{}') as { result?: { exc_type?: string } };
          return result?.exc_type ?? result;
        });
    const inFlight = async () => {
      const path = `/apis/arpeggio.dev/v1alpha1/namespaces/${namespace}/taskqueues/default`;
      return ((await cluster.api.expect('GET', path)) as { status?: { inFlight?: number } }).status?.inFlight;
    };
    const open = () => resultsOf(connection).client.set('open', 1);

    async function replacePod(): Promise<void> {
      if (pods > 0) await cluster.api.expect('DELETE', `/api/v1/namespaces/${namespace}/pods/pod-${pods}`);
      podUid = await createPlaceholderPod({ api: cluster.api, namespace, pool: 'cpu' }, `pod-${(pods += 1)}`);
      await startContainer();
    }

    async function startContainer(): Promise<void> {
      const { metadata } = (await cluster.api.expect('GET', `/api/v1/namespaces/${namespace}`)) as {
        metadata: { uid: string };
      };
      const env = { ARPEGGIO_POD_NAMESPACE: namespace };
      pod = await startLaunched({
        ...image,
        connection,
        podUid,
        pool,
        cluster: metadata.uid,
        settings: { prefetch: 8 },
        env,
      });
    }

    beforeAll(async () => {
      connection = withBroker(redis.connection(index), broker === 'Redis' ? undefined : rabbit.url);
      space = await openTestNamespace(cluster.api, namespace, connection);
      await space.create('TaskQueue', 'default', { queueName: 'celery' });
      await space.create('TaskQueue', 'gpu', {});
      await space.create('TaskQueue', 'workflows', { canvases: { workflowAfter: '1h' } });
      await space.create('WorkerPool', 'cpu', {
        queues: ['default'],
        runtime: 'Celery',
        image: 'unused',
        celery: { app: 'batched' },
        replicas: 0,
      });
      await replacePod();
    });
    afterAll(() => pod.stop(0));
    beforeEach(async ({ onTestFailed }) => {
      onTestFailed(() => console.log(pod.output().slice(-3_000)));
      await resultsOf(connection).client.del('batches', 'open');
    });

    test('each call of a batch is recorded with its own outcome', async () => {
      await send('by_four', { a: 1, b: 'fail', c: 'raise', d: 4 });
      await expect.poll(results('a', 'b', 'c', 'd'), patiently).toEqual([2, 'KeyError', 'ValueError', 'ValueError']);
      expect(await batches()).toEqual([[1, 'fail', 'raise', 4]]);
      const recorded = async () => {
        const list = await cluster.api.expect(
          'GET',
          `/apis/${dataApiGroupVersion}/namespaces/${namespace}/taskattempts`,
        );
        return (list as { items: TaskAttemptFields[] }).items.map(({ state, error }) => error ?? state).sort();
      };
      await expect
        .poll(recorded, patiently)
        .toEqual(["KeyError('bad call')", 'Succeeded', "ValueError('bad batch')", "ValueError('bad batch')"]);
    });

    test('a batched task works as a step of a Workflow and of a canvas that a client sends', async () => {
      const chain = [{ task: 'soon', args: ['again'] }, { task: 'fit' }, { task: 'soon' }];
      expect(await space.run('chain', { chain })).toMatchObject({ result: 86 });
      const install = 'import arpeggio_celery; arpeggio_celery.install(app)';
      expect(
        await python(`${install}\nsoon = app.tasks['soon']\nprint((soon.s(1) | soon.s())().get(timeout=60))`),
      ).toBe('4');
    });

    test("a BatchTask records each call, and serves single steps, a map's batch and a worker-driven run", async () => {
      await send('doubled', { b1: 1, b2: 'fail', b3: 3, b4: 4 });
      await expect.poll(results('b1', 'b2', 'b3', 'b4'), patiently).toEqual([2, 'KeyError', 6, 8]);
      const recorded = async () => {
        const path = `/apis/${dataApiGroupVersion}/namespaces/${namespace}/taskattempts`;
        const { items } = (await cluster.api.expect('GET', path)) as { items: TaskAttemptFields[] };
        return items.filter(({ task }) => task === 'doubled').map(({ state }) => state);
      };
      await expect
        .poll(async () => (await recorded()).sort(), patiently)
        .toEqual(['Failed', 'Succeeded', 'Succeeded', 'Succeeded']);
      const chain = [{ map: { task: 'doubled', over: [1, 2, 3, 4] } }, { map: { task: 'doubled', batch: 2 } }];
      expect(await space.run('maps', { chain })).toMatchObject({ result: [4, 8, 12, 16] });
      const source = `import arpeggio_celery; arpeggio_celery.install(app); doubled = app.tasks['doubled']
print([each.get(timeout=60) for each in [(doubled.s(at) | doubled.s())() for at in range(4)]])`;
      expect(await python(source)).toBe('[0, 4, 8, 12]');
      expect((await batches()).slice(1, 4).map((batch) => (batch as number[]).length)).toEqual([4, 2, 2]);
      expect((await batches()).length).toBeLessThan(12);
    });

    test('a crashed container loses no call of a BatchTask, and runs the suspects alone', async () => {
      await send('doubled', { c1: 'wait', c2: 2, c3: 3, c4: 4, c5: 5, c6: 6 });
      await expect.poll(inFlight, patiently).toBe(6);
      process.kill(-pod.pid, 'SIGKILL');
      await pod.stop(0);
      await open();
      await startContainer();
      await expect.poll(results('c1', 'c2', 'c3', 'c4', 'c5', 'c6'), patiently).toEqual(['waitwait', 4, 6, 8, 10, 12]);
      expect(await batches()).toEqual(expect.arrayContaining([['wait'], [2], [3], [4]]));
      await expect.poll(() => brokerKeysOf(connection).hlen('arp:deaths'), patiently).toBe(0);
      await pod.stop();
      await replacePod();
    });

    test('a stopping pod finishes its batch, and requeues its buffered calls', async () => {
      await send('by_four', { e: 'wait', f: 2, g: 3, h: 4, i: 5 });
      await expect.poll(inFlight, patiently).toBe(5);
      await expect.poll(batches, patiently).toHaveLength(1);
      const stopped = pod.stop(60_000);
      await expect.poll(() => pod.output(), patiently).toContain('Warm shutdown');
      await open();
      await stopped;
      expect(await results('h', 'i')()).toEqual([8, undefined]);
      await replacePod();
      await send('by_four', { j: 5, k: 5, l: 5 });
      await expect.poll(batches, patiently).toEqual([
        ['wait', 2, 3, 4],
        [5, 5, 5, 5],
      ]);
    });

    test('the unfinished calls of a killed pod run in another pod', async () => {
      const sentAtMs = Date.now();
      const lease = async () =>
        JSON.parse((await brokerKeysOf(connection).get(`arp:w:${podUid}.1`)) ?? '{}') as { workedMs: number };
      await send('by_four', { m: 'wait', n: 2, o: 3, p: 4, q: 5, q2: 5, q3: 5, q4: 5 });
      await expect.poll(async () => (await lease()).workedMs, patiently).toBeGreaterThan(4_000);
      expect((await lease()).workedMs).toBeLessThan(Date.now() - sentAtMs + 1_000);
      process.kill(-pod.pid, 'SIGKILL');
      await pod.stop(0);
      await replacePod();
      await open();
      await expect.poll(results('m', 'n', 'o', 'p', 'q'), patiently).toEqual(['waitwait', 4, 6, 8, 10]);
      await expect.poll(inFlight, patiently).toBe(0);
    });

    test('after a batch has crashed its container, the calls of that batch run one by one', async () => {
      await send('by_four', { s1: 'wait', s2: 2, s3: 3, s4: 4 });
      await expect.poll(batches, patiently).toHaveLength(1);
      await expect.poll(inFlight, patiently).toBe(4);
      process.kill(-pod.pid, 'SIGKILL');
      await pod.stop(0);
      await open();
      await startContainer();
      await expect.poll(results('s1', 's2', 's3', 's4'), patiently).toEqual(['waitwait', 4, 6, 8]);
      expect(await batches()).toHaveLength(5);
      await expect.poll(() => brokerKeysOf(connection).hlen('arp:deaths'), patiently).toBe(0);
    });

    test.runIf(pool === 'prefork')(
      "when the worker process of a batch dies, the batch's calls fail with WorkerLostError, and the next batch runs",
      async () => {
        await send('by_four', { r: 'exit', s: 2, t: 3, u: 4 });
        await expect.poll(results('r', 'u'), patiently).toEqual(['WorkerLostError', 'WorkerLostError']);
        await send('soon', { v: 1 });
        await expect.poll(results('v'), patiently).toEqual([2]);
        await expect.poll(inFlight, patiently).toBe(0);
      },
    );

    test('a call that is buffered when the connection breaks runs once', async () => {
      await send('by_four', { w: 1 });
      await expect.poll(() => pod.output(), patiently).toContain('by_four[w] received');
      if (broker === 'Redis') await resultsOf(connection).client.call('CLIENT', 'KILL', 'TYPE', 'pubsub');
      else await rabbit.closeConnections();
      await expect
        .poll(() => pod.output(), patiently)
        .toMatch(/(broker lost|ConnectionError)[^]*Connected to[^]*\[w\] received/);
      await send('by_four', { x: 2, y: 2, z: 2 });
      await expect
        .poll(async () => (await batches()).map((batch) => (batch as number[]).sort((a, b) => a - b)), patiently)
        .toEqual([[1, 2, 2, 2]]);
    });

    test('batches still fill up in a queue that merges duplicate calls, and a duplicate gets the result of the call that ran', async () => {
      await pod.stop();
      await kubectl(
        'patch',
        'taskqueues.arpeggio.dev',
        'default',
        '--type=merge',
        '-p',
        '{"spec":{"unique":[{"task":"by_four"}]}}',
      );
      await expect
        .poll(async () => (await brokerKeysOf(connection).hget('arp:traffic', 'celery')) ?? '', patiently)
        .toContain('by_four');
      await send('by_four', { u1: 1, u2: 1, u3: 2, u4: 3, u5: 4 });
      await startContainer();
      await expect.poll(results('u1', 'u2', 'u3', 'u4', 'u5'), patiently).toEqual([2, 2, 4, 6, 8]);
      expect(await batches()).toHaveLength(1);
    });

    test('the calls of a BatchTask fill a batch within `maxInFlight`, and duplicates get their results', async () => {
      await pod.stop();
      const patch = '{"spec":{"unique":[{"task":"doubled"}],"maxInFlight":3}}';
      await kubectl('patch', 'taskqueues.arpeggio.dev', 'default', '--type=merge', '-p', patch);
      await expect
        .poll(async () => (await brokerKeysOf(connection).hget('arp:traffic', 'celery')) ?? '', patiently)
        .toContain('doubled');
      await send('doubled', { v1: 1, v2: 1, v3: 2, v4: 3, v5: 4, v6: 5 });
      await startContainer();
      await expect.poll(results('v1', 'v2', 'v3', 'v4', 'v5', 'v6'), patiently).toEqual([2, 2, 4, 6, 8, 10]);
      expect((await batches()).map((batch) => (batch as number[]).length)).toEqual([3, 2]);
    });

    test.runIf(index === 0)(
      "a WorkerPool warns when the Celery app's task routes differ from the TaskQueues' `routes`, until the missing route is added",
      async () => {
        const condition = { kind: 'WorkerPool', namespace, name: 'cpu', type: 'SettingsSafe' } as const;
        const { message } = await untilCondition(cluster.api, { ...condition, reason: 'RoutesDiffer' });
        expect(message).toContain('the app routes fit to gpu');
        await kubectl('patch', 'taskqueues.arpeggio.dev', 'gpu', '--type=merge', '-p', '{"spec":{"routes":["fit"]}}');
        await untilCondition(cluster.api, { ...condition, reason: 'AllSafe' });
      },
    );

    test.runIf(index === 0)(
      "a failed batch calls its step's errback, which then appears by name in the Workflow's cost breakdown",
      async () => {
        await space.run('bad', { task: 'soon', args: ['raise'], linkError: [{ task: 'alert' }] });
        await expect
          .poll(async () => (await space.workflowStatus('bad')).cost?.steps?.at(-1)?.task, patiently)
          .toBe('alert');
      },
    );
  },
);
