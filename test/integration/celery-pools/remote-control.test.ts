/** `celery.remoteControl`, with a real operator that scales the pool from zero. Its pods run as local processes. */
import { mkdtempSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { formatWhyOnOneLine } from '#core/reports/why/combine-explanations.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { PodRunner } from '../../../tools/endurance/celery/pod-runner.ts';
import { celeryPython, runPython } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { untilCondition } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { inFullRun, isFullRun } from '../../support/vitest/full-run.ts';
import { sharedTempFolder } from '../../support/vitest/shared-temp-folder.ts';

const app = new URL('../celery/serializing.py', import.meta.url).pathname;
const redis = redisFixture();
const rabbits = { json: rabbitFixture(), pickle: rabbitFixture() };
const within = { timeout: 60_000, interval: 300 };
let cluster: BorrowedCluster;
let operator: RunningOperator;
let opened = 0;
beforeAll(async () => {
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart);
});
afterAll(async () => {
  await operator.stop();
  await cluster.stop();
});

async function patch(path: string, change: object): Promise<void> {
  expect(await cluster.api.call('PATCH', path, change, 'application/merge-patch+json')).toMatchObject({ status: 200 });
}

async function openPool(broker: string, serializer: keyof typeof rabbits, remoteControl = 'Pool') {
  const { api } = cluster;
  const namespace = `control-${opened}`;
  const connection = withBroker(redis.connection(opened++), broker === 'Redis' ? undefined : rabbits[serializer].url);
  const space = await openTestNamespace(api, namespace, connection);
  const env = { SERIALIZER: serializer, C_FORCE_ROOT: '1', PYTHONDONTWRITEBYTECODE: '1' };
  const logs = mkdtempSync(join(sharedTempFolder(), 'control-'));
  const folders = { workdir: dirname(app), logs, connectionFolder: join(logs, 'connection') };
  const runner = new PodRunner({ api, namespace, secret: { ...connection }, env, pollMs: 500, ...folders });
  const path = `/apis/arpeggio.dev/v1alpha1/namespaces/${namespace}`;
  onTestFinished(async () => {
    for (const kind of ['workerpools', 'taskqueues']) await api.expect('DELETE', `${path}/${kind}`);
    for (const uid of runner.pods) await runner.delete(uid, { vanishes: true });
    await runner.close();
  });
  for (const name of ['celery', 'mail']) await space.create('TaskQueue', name, {});
  await space.create('WorkerPool', 'shop', {
    queues: ['celery', 'mail'],
    runtime: 'Celery',
    image: 'shop:1',
    celery: { app: 'serializing', command: [await celeryPython({})], remoteControl },
    autoscaling: { maxReplicas: 1, scaleDownDelay: serializer === 'json' ? '1h' : '1s' },
  });
  await untilCondition(api, { kind: 'TaskQueue', namespace, name: 'mail', reason: 'Ready' });
  const read = async () => (await api.expect('GET', `${path}/workerpools/shop`)) as WorkerPool;
  const queues = async () => ((await api.expect('GET', `${path}/taskqueues`)) as { items: TaskQueue[] }).items;
  const why = async () => formatWhyOnOneLine(whyPool(await read(), { queues: await queues() }));
  await expect.poll(why, within).toContain('there is no work');
  const start = "from celery.result import AsyncResult\nwork, control = app.tasks['work'], app.control\n";
  return {
    runner,
    connection,
    namespace,
    read,
    why,
    waiting: async () => (await queues())[0]?.status?.waiting,
    python: (code: string) => runPython({ app, connection, env }, start + code),
    edit: (spec: object) => patch(`${path}/workerpools/shop`, { spec }),
    restart: () => {
      const metadata = { annotations: { 'kubectl.kubernetes.io/restartedAt': new Date().toISOString() } };
      return patch(`/apis/apps/v1/namespaces/${namespace}/deployments/shop`, {
        spec: { template: { metadata } },
      });
    },
  };
}

const ping = 'print(control.ping(timeout=2, limit=1))';
const pong = "[{'celery@shop.asleep': {'ok': 'pong'}}]";

test.each(['Redis', ...inFullRun('RabbitMQ')])(
  'Celery remote control commands to a WorkerPool with no pods apply to its next pod, until the pool is edited (%s)',
  async (broker) => {
    const pool = await openPool(broker, 'json');
    await expect.poll(() => pool.python(ping), within).toBe(pong);
    const answers = await pool.python(`
control.enable_events()
control.rate_limit('work', '100/s')
control.rate_limit('work', 'fast')
control.rate_limit('work', '1/h', destination=['celery@other'])
control.time_limit('work', soft=0.5)
control.add_consumer('extra')
assert control.cancel_consumer('celery', reply=True, limit=1, timeout=60)
work.apply_async([1], task_id='paused')
name = 'celery@shop.asleep'
asleep = control.inspect([name], timeout=60)
assert asleep.reserved() == {name: []}
[refusal] = control.cancel_consumer('mail', destination=[name], reply=True, timeout=60)
assert 'without a destination' in refusal[name]['error']
print([each['name'] for each in asleep.active_queues()[name]], asleep.active()[name], asleep.stats()[name]['pool'])`);
    expect(answers).toBe("['mail'] [] {'max-concurrency': 1, 'processes': []}");
    await expect.poll(pool.why, within).toMatch(/takes no tasks from queue celery.*queue extra.*100\/s.*0.5s \(soft\)/);
    await expect.poll(pool.waiting, within).toBe(1);

    // Neither a new operator nor a Redis that has lost the commands ends them.
    await operator.stop();
    const keys = brokerKeysOf(pool.connection);
    const key = `arp:control:pool:${pool.namespace}/shop`;
    await keys.del(key);
    operator = await startTestOperator(cluster.chart);
    await expect.poll(() => keys.exists(key), within).toBe(1);
    expect(pool.runner.pods).toEqual([]);

    const inPod = await pool.python(`
with app.connection() as connection:
    receiver = app.events.Receiver(connection, {'task-received': lambda _: setattr(receiver, 'should_stop', True)})
    receiver.on_consume_ready = lambda *_, **__: work.apply_async([30], queue='mail', task_id='first')
    receiver.capture(timeout=60)
print(type(AsyncResult('first').get(60, propagate=False)).__name__, work.apply_async(queue='extra').get(60))
print(*control.inspect(limit=1, timeout=60).registered().values(), AsyncResult('paused').state)`);
    expect(inPod).toBe("SoftTimeLimitExceeded None\n['work [rate_limit=100/s]'] PENDING");

    const { pods } = pool.runner;
    await pool.edit({ autoscaling: { scaleDownDelay: '2h' } });
    expect(await pool.python("print(AsyncResult('paused').get(60))")).toBe('None');
    expect(pool.runner.pods).toEqual(pods);
    await expect.poll(pool.why, within).not.toContain('command');
  },
);

test.runIf(isFullRun).each(['Redis', 'RabbitMQ'])(
  'on %s, a pickled `cancel_consumer` stops a WorkerPool consuming a queue, and `add_consumer` resumes it even with no pods',
  async (broker) => {
    const pool = await openPool(broker, 'pickle');
    await pool.python("work.delay().get(60)\ncontrol.cancel_consumer('celery')");
    await expect.poll(pool.why, within).toMatch(/takes no tasks from queue celery/);
    await expect.poll(pool.why, within).toMatch(/task_serializer.*does not answer ping/);
    await pool.python("work.apply_async(task_id='paused')");
    await expect.poll(async () => [await pool.waiting(), pool.runner.countOf('shop')], within).toEqual([1, 0]);
    expect(await pool.python("control.add_consumer('celery')\nprint(AsyncResult('paused').get(60))")).toBe('None');
  },
);

test.runIf(isFullRun)(
  "with `remoteControl: Pool`, a WorkerPool that is scaled to zero still answers Celery's ping, unless the pool is paused",
  async () => {
    const pool = await openPool('Redis', 'json', 'Pod');
    expect(await pool.python(ping)).toBe('[]');
    await expect.poll(pool.why, within).toMatch(/had no pod to answer ping.*remoteControl: Pool/);
    await pool.edit({ celery: { remoteControl: 'Pool' } });
    await expect.poll(() => pool.python(ping), within).toBe(pong);
    await pool.python("control.rate_limit('work', '1/m')");
    await expect.poll(pool.why, within).toContain('limits work to 1/m');
    await pool.restart();
    await expect.poll(async () => (await pool.read()).status?.remoteControl, within).toBeUndefined();
    await pool.edit({ paused: true });
    await expect.poll(() => pool.python(ping), within).toBe('[]');
  },
);
