import { afterAll, beforeAll, describe, expect, onTestFailed, onTestFinished, test } from 'vitest';
import { inFullRun } from '../../support/vitest/full-run.ts';
import type { TaskQueueStatus } from '#core/resources/task-queue/task-queue.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { forRelease, runPython, withGreenPools, type CeleryRelease } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { readObject } from '../../support/kubernetes/conditions.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { operatorNamespace } from '../../support/kubernetes/chart.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf, brokerOf, resultKeysOf, scheduleInRedis } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';

/** Messages with an eta, from a Celery client to the pod of a Celery pool. */

const app = new URL('../celery/pods.py', import.meta.url).pathname;
const redis = redisFixture();
const rabbit = rabbitFixture();
const within = { timeout: 90_000 };

interface Kind {
  readonly broker: 'redis' | 'rabbit';
  readonly release: CeleryRelease;
  readonly pool: NonNullable<LaunchOptions['pool']>;
}

/** A client and a pod on this queue, with a database of their own. */
function lab({ broker, release, pool }: Kind, queue: string, db: number) {
  const connection = forRelease(release, withBroker(redis.connection(db), broker === 'redis' ? undefined : rabbit.url));
  const client = redis.client({ db });
  const options = { app, connection, ...(pool === 'gevent' ? { requirements: withGreenPools } : { release }) };
  const python = (...lines: string[]): Promise<string> =>
    runPython(
      options,
      [`app.conf.broker_write_url = app.conf.broker_read_url = '${connection.broker}'`, ...lines].join('\n'),
    );
  const start = async () => {
    const pod = await startLaunched({ ...options, pool, podUid: queue, queues: [queue] });
    onTestFinished(() => pod.stop(0));
    onTestFailed(() => console.error(pod.output()));
    return pod;
  };
  const call = (id: string, more: string): string =>
    `app.send_task('nap', ['${id}', 0], task_id='${id}', queue='${queue}', ${more})`;
  const resultOf = async (id: string): Promise<{ status?: string; date_done?: string }> =>
    JSON.parse((await resultKeysOf(connection).get(`celery-task-meta-${id}`)) ?? '{}') as object;
  return { connection, client, python, start, call, resultOf };
}

const kinds: readonly Kind[] = [
  ...inFullRun({ broker: 'redis', release: '5.2.7', pool: 'threads' }),
  { broker: 'redis', release: '5.7.0', pool: 'prefork' },
  { broker: 'rabbit', release: '5.7.0', pool: 'gevent' },
  ...inFullRun({ broker: 'rabbit', release: '5.4.0', pool: 'prefork' }),
];

test.each(kinds)(
  'without an operator, a worker schedules, lists, revokes and runs tasks with an eta (Celery $release, $pool pool, $broker)',
  async (kind) => {
    const at = kinds.indexOf(kind) + 1;
    const { client, connection, python, start, call, resultOf } = lab(kind, `alone${at}`, at);
    await scheduleInRedis(connection, `alone${at}`);
    await start();
    const said = await python(
      'import json, time',
      call('tomorrow', 'countdown=86400'),
      'due = time.time() + 2',
      call('soon', "countdown=2, compression='gzip', priority=3"),
      `ask = app.control.inspect(['celery@alone${at}'], timeout=2)`,
      "listed = lambda: [each['request']['args'] for own in (ask.scheduled() or {}).values() for each in own]",
      "while ['tomorrow', 0] not in listed(): time.sleep(0.05)",
      "while not (held := ask.query_task('tomorrow')): pass",
      'assert list(held.values()) == [{}], held',
      'print(due)',
    );
    await expect.poll(() => resultOf('soon'), within).toMatchObject({ status: 'SUCCESS' });
    const doneAt = (await resultOf('soon')).date_done?.replace(/(\+00:00)?$/, 'Z') ?? '';
    expect(Date.parse(doneAt)).toBeGreaterThanOrEqual(Math.floor(Number(said) * 1_000));
    await expect.poll(() => brokerKeysOf(connection).keys('*unacked:*'), within).toEqual([]);
    expect(await brokerKeysOf(connection).keys('*arp:eta:due:*')).toHaveLength(1);
    await python("app.control.revoke('tomorrow')");
    await expect.poll(() => brokerKeysOf(connection).keys('*arp:eta:entries:*'), within).toEqual([]);
    await expect.poll(() => resultOf('tomorrow'), within).toMatchObject({ status: 'REVOKED' });
    expect(await client.lrange('begun', 0, -1)).toEqual(['soon']);
  },
);

test('tasks whose eta comes at the same moment still obey the rate limit of their queue', async () => {
  const { client, connection, python, start, call } = lab(
    { broker: 'redis', release: '5.7.0', pool: 'threads' },
    'rare',
    7,
  );
  await new RedisBroker(brokerOf(connection)).setRules(new Map([['rare', { everyMs: 3_600_000 }]]));
  await start();
  await python(...['a', 'b', 'c'].map((id) => call(id, 'countdown=2')));
  await expect
    .poll(() => Promise.all([client.llen('begun'), brokerKeysOf(connection).llen('rare')]), within)
    .toEqual([1, 2]);
});

describe('with an operator, tasks that wait for their eta', () => {
  let cluster: BorrowedCluster;
  let operator: RunningOperator;
  let dataApi: RunningDataApi;
  beforeAll(async () => {
    cluster = await borrowCluster();
    dataApi = await startTestDataApi(cluster, '127.7.1.47');
    operator = await startTestOperator(cluster.chart);
  });
  afterAll(async () => {
    await Promise.all([operator.stop(), dataApi.stop()]);
    await cluster.stop();
  });

  test.each(['redis', 'rabbit'] as const)(
    'return to their queue on %s when they are due or their TaskQueue is deleted, even if no worker pod runs',
    async (broker) => {
      const name = `eta-${broker}`;
      const kind = { broker, release: '5.7.0', pool: 'threads' } as const;
      const { connection, python, start, call, resultOf } = lab(kind, name, broker === 'redis' ? 8 : 9);
      const spec = broker === 'redis' ? {} : { etaWaitsIn: 'Redis' };
      const space = await openTestNamespace(cluster.api, name, connection);
      const kubectl = (...args: string[]): Promise<string> => kubectlOf(cluster)(['-n', name, ...args]);
      const change = (spec: object) => kubectl('patch', 'tq', name, '--type=merge', '-p', JSON.stringify({ spec }));
      const numbers = async (): Promise<unknown> => {
        const status = (await readObject(cluster.api, 'TaskQueue', name, name)).status as TaskQueueStatus | undefined;
        return [status?.waiting, status?.scheduled];
      };
      const sort = async (count: number): Promise<void> => {
        const pod = await start();
        await expect.poll(numbers, within).toEqual([0, count]);
        await pod.stop(60_000);
      };
      await space.create('TaskQueue', name, spec);
      await expect.poll(numbers, within).toEqual([0, 0]);
      await python(...['due', 'revoked', 'stays'].map((id, at) => call(id, `countdown=${86_400 * (at + 1)}`)));
      await sort(3);
      expect(await kubectl('get', 'queuedtasks', '-o', 'jsonpath={.items[*].taskId}')).toBe('due revoked stays');

      await python("app.control.revoke('revoked')");
      await expect.poll(numbers, within).toEqual([1, 2]);
      // The day passes for the first message.
      const [due = ''] = await brokerKeysOf(connection).keys('*arp:eta:due:*');
      await brokerKeysOf(connection).zadd(due, Date.now(), ...(await brokerKeysOf(connection).zrange(due, '0', '0')));
      await brokerKeysOf(connection).zadd(due.replace(/due:.*/, 'queues'), Date.now(), name);
      await expect.poll(numbers, within).toEqual([2, 1]);

      await change({ etaWaitsIn: 'Worker' });
      await expect.poll(numbers, within).toEqual([3, 0]);

      await change({ etaWaitsIn: null, ...spec });
      await expect.poll(() => brokerKeysOf(connection).keys('*arp:eta:off'), within).toEqual([]);
      await sort(2);
      expect(await resultOf('revoked')).toMatchObject({ status: 'REVOKED' });
      await kubectl('delete', 'tq', name);
      await expect.poll(() => brokerKeysOf(connection).keys('*arp:eta:entries:*'), within).toEqual([]);
      await space.create('TaskQueue', name, spec);
      await expect.poll(numbers, within).toEqual([2, 0]);

      // The last TaskQueue of the connection goes while no operator runs.
      await expect.poll(() => brokerKeysOf(connection).keys('*arp:eta:off'), within).toEqual([]);
      await sort(2);
      const remembered = (): Promise<string> =>
        kubectlOf(cluster)(['get', 'configmaps', '-n', operatorNamespace, '-o', `jsonpath={..${name}_arpeggio}`]);
      await expect.poll(remembered, within).toBe(name);
      await operator.stop();
      await kubectl('delete', 'tq', name);
      expect(await brokerKeysOf(connection).keys('*arp:eta:entries:*')).toHaveLength(1);
      operator = await startTestOperator(cluster.chart);
      await expect.poll(() => brokerKeysOf(connection).keys('*arp:eta:entries:*'), within).toEqual([]);
      await expect.poll(remembered, within).toBe('');
      await space.create('TaskQueue', name, spec);
      await expect.poll(numbers, within).toEqual([2, 0]);
    },
  );

  test('stay in RabbitMQ and keep the last pod, until their TaskQueue has etaWaitsIn: Redis', async () => {
    const name = 'eta-held';
    const { connection, python, start, call, resultOf } = lab(
      { broker: 'rabbit', release: '5.7.0', pool: 'threads' },
      name,
      12,
    );
    const space = await openTestNamespace(cluster.api, name, connection);
    const statusOf = async (kind: 'TaskQueue' | 'WorkerPool') =>
      (await readObject(cluster.api, kind, name, name)).status;
    await space.create('TaskQueue', name, {});
    await expect.poll(() => statusOf('TaskQueue'), within).toMatchObject({ waiting: 0 });
    await python(...['stays', 'withdrawn'].map((id) => call(id, 'countdown=86400')));
    const autoscaling = { maxReplicas: 1, scaleDownDelay: '0s', idleTimeout: '0s' };
    await space.create('WorkerPool', name, { queues: [name], autoscaling, nodeSelector: { disk: 'none' } });
    await expect.poll(() => statusOf('WorkerPool'), within).toMatchObject({ lastDecision: { replicas: 1 } });
    const pod = await start();
    await expect
      .poll(() => statusOf('TaskQueue'), within)
      .toMatchObject({ waiting: 0, scheduled: 2, scheduledInRabbitMQ: 2 });
    await expect
      .poll(() => statusOf('WorkerPool'), within)
      .toMatchObject({ lastDecision: { replicas: 1, reason: 'HoldsCountdowns' } });
    expect(await python("print(app.control.inspect(['celery@eta-held'], timeout=20).scheduled())")).toContain('stays');
    await python("app.control.revoke('withdrawn')");
    await expect.poll(() => resultOf('withdrawn'), within).toMatchObject({ status: 'REVOKED' });

    await kubectlOf(cluster)([
      '-n',
      name,
      'patch',
      'tq',
      name,
      '--type=merge',
      '-p',
      '{"spec":{"etaWaitsIn":"Redis"}}',
    ]);
    await expect.poll(() => brokerKeysOf(connection).keys('*arp:eta:trusted'), within).toHaveLength(1);
    await pod.stop(60_000);
    await start();
    await expect.poll(() => statusOf('WorkerPool'), within).toMatchObject({ lastDecision: { replicas: 0 } });
    await expect.poll(() => statusOf('TaskQueue'), within).toMatchObject({ waiting: 0, scheduled: 1 });
  });

  test.each(['redis', 'rabbit'] as const)(
    'make a WorkerPool on %s start only one pod, whereas tasks without an eta make it scale up further',
    async (broker) => {
      const name = `sort-${broker}`;
      const { connection, python } = lab(
        { broker, release: '5.7.0', pool: 'threads' },
        name,
        broker === 'redis' ? 10 : 11,
      );
      const space = await openTestNamespace(cluster.api, name, connection);
      const send = (count: number, more: string): Promise<string> =>
        python(`for _ in range(${count}): app.send_task('nap', ['a', 0], queue='${name}', ${more})`);
      const statusOf = async (kind: 'TaskQueue' | 'WorkerPool') =>
        (await readObject(cluster.api, kind, name, name)).status;
      await space.create('TaskQueue', name, {});
      await expect.poll(() => statusOf('TaskQueue'), within).toMatchObject({ waiting: 0 });
      await send(20, 'countdown=86400');
      await expect.poll(() => statusOf('TaskQueue'), within).toMatchObject({ waiting: 20 });
      // No node has such a disk, so the messages stay unsorted.
      const pool = { queues: [name], concurrency: 2, autoscaling: { maxReplicas: 3 }, nodeSelector: { disk: 'none' } };
      await space.create('WorkerPool', name, pool);
      await expect.poll(() => statusOf('WorkerPool'), within).toMatchObject({ lastDecision: { replicas: 1 } });
      expect((await statusOf('WorkerPool'))?.['earlierDecisions'] ?? []).not.toContainEqual(
        expect.objectContaining({ replicas: 3 }),
      );
      await send(6, '');
      await expect.poll(() => statusOf('WorkerPool'), within).toMatchObject({ lastDecision: { replicas: 3 } });
      await expect.poll(() => statusOf('TaskQueue'), within).toMatchObject({ waiting: 26 });
    },
  );
});
