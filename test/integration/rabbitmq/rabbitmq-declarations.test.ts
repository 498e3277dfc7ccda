import { expect, onTestFinished, test } from 'vitest';
import { inFlightKeyPrefix } from '#core/connection/amqp-broker.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { judgeSettingsSafe, type Concerns } from '#operator/conditions/settings-safe.ts';
import { runPython } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { untilCondition } from '../../support/kubernetes/conditions.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster } from '../../support/shared-clusters/borrow-cluster.ts';

/** An application, its TaskQueue and the queue in RabbitMQ may each have other arguments. */

const app = new URL('../celery/pods.py', import.meta.url).pathname;
const redis = redisFixture(() => ({ forOldCelery: true }));
const rabbit = rabbitFixture();
const resultOf = (id: string): Promise<string | null> => redis.resultKeys().get(`celery-task-meta-${id}`);

test('a RabbitMQ queue is declared with the arguments in its TaskQueue, and the TaskQueue reports an existing queue with other arguments', async () => {
  const cluster = await borrowCluster();
  const operator = await startTestOperator(cluster.chart);
  onTestFinished(async () => {
    await operator.stop();
    await cluster.stop();
  });
  const namespace = 'declared';
  const space = await openTestNamespace(cluster.api, namespace, withBroker(redis.connection(1), `py${rabbit.url}`));
  const until = (name: string, reason: string) =>
    untilCondition(cluster.api, { kind: 'TaskQueue', namespace, name, reason, type: 'Ready' });
  const queueArguments = { 'x-dead-letter-exchange': 'failed', 'x-message-ttl': 60_000, 'x-queue-version': 2 };
  await space.create('TaskQueue', 'mails', {
    queueName: 'prod:mails',
    routes: ['Send *'],
    maxPriority: 5,
    queueArguments,
  });
  await until('mails', 'Ready');
  const queue = `Queue('prod:mails', max_priority=5, queue_arguments=${JSON.stringify(queueArguments)})`;
  const place = { app, connection: withBroker(redis.connection(1), rabbit.url) };
  await runPython(place, `from kombu import Queue\napp.send_task('add', queue=${queue})`);

  await rabbit.manage('PUT', '/queues/VHOST/older', { durable: true });
  await space.create('TaskQueue', 'older', { maxPriority: 9 });
  expect(await until('older', 'QueueArgumentsDiffer')).toMatchObject({
    status: 'True',
    message: expect.stringContaining("x-max-priority is '9' in the TaskQueue and none in RabbitMQ; correct") as string,
  });
  await rabbit.manage('DELETE', '/queues/VHOST/older');
  await until('older', 'Ready');
  expect(await rabbit.manage('GET', '/queues/VHOST/older')).toMatchObject({ arguments: { 'x-max-priority': 9 } });
});

test.each(['5.7.0', '5.2.7'] as const)(
  'a pod of Celery %s can use an existing RabbitMQ queue although its app declares that queue with other arguments',
  async (release) => {
    const queue = `plain-${release}`;
    await rabbit.manage('PUT', `/queues/VHOST/${queue}`, { durable: true });
    const place = { app, release, connection: withBroker(redis.connection(), rabbit.url) };
    const env = { OWN_SETTINGS: '{"task_queue_max_priority": 7}' };
    const pod = await startLaunched({ ...place, env, pool: 'threads', queues: [queue], podUid: release });
    onTestFinished(() => pod.stop(0));
    const second = `app.signature('add', [4], queue='${queue}', task_id='${release}')`;
    await runPython(place, `(app.signature('add', [1, 2], queue='${queue}') | ${second}).delay()`);
    await expect.poll(() => resultOf(release)).toContain('"result": 7');
    const lease = await redis
      .client()
      .get(`${inFlightKeyPrefix(redis.connection().resultKeyPrefix, rabbit.address)}arp:w:${release}.1`);
    const verdict = judgeSettingsSafe((JSON.parse(lease!) as { concerns: Concerns }).concerns);
    expect(verdict?.message).toContain(`${queue} (x-max-priority is '7' in the app and none in RabbitMQ)`);
  },
);

test.each([
  ['without', false],
  ['with', true],
])(
  'a fully busy pod loses no queued task when its app declares the queue as auto_delete (the existing RabbitMQ queue is %s that flag)',
  async (word, autoDelete) => {
    const queue = `previews-${word}`;
    await rabbit.manage('PUT', `/queues/VHOST/${queue}`, { durable: true, auto_delete: autoDelete });
    const place = { app, connection: withBroker(redis.connection(), rabbit.url) };
    const pod = await startLaunched({ ...place, env: { AUTO_DELETE: queue }, queues: [queue], podUid: queue });
    onTestFinished(() => pod.stop(0));
    const send = (task: string, args: string, id: string) =>
      `app.send_task('${task}', ${args}, task_id='${id}', queue='${queue}', declare=[])`;
    const ids = ['a', 'b', 'c'].map((each) => `${queue}-${each}`);
    // The first task keeps the only slot for longer than a full pod waits before it cancels its subscription.
    const sends = [send('wait', `['${queue}']`, queue), ...ids.map((id) => send('add', '[1, 2]', id))];
    await runPython(
      place,
      `import time\n${sends.join('\n')}\ntime.sleep(4)\nfrom pods import notes\nnotes.set('open:${queue}', 1)`,
    );
    for (const id of ids) await expect.poll(() => resultOf(id)).toContain('"result": 3');
    expect(pod.output().includes("auto_delete is 'true' in the app and 'false' in RabbitMQ")).toBe(!autoDelete);
  },
);

test("only a task's own reject counts against a quorum queue's delivery limit, not a worker's requeue of a task that never started", async () => {
  const deadLetters = { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'given-up' };
  const args = { 'x-queue-type': 'quorum', 'x-delivery-limit': 1, ...deadLetters };
  await rabbit.manage('PUT', '/queues/VHOST/given-up', { durable: true });
  await rabbit.manage('PUT', '/queues/VHOST/limited', { durable: true, arguments: args });
  const place = {
    app: new URL('../celery/sending.py', import.meta.url).pathname,
    connection: withBroker(redis.connection(), rabbit.url),
  };
  const pod = await startLaunched({ ...place, pool: 'threads', queues: ['limited'], podUid: 'limited' });
  onTestFinished(() => pod.stop(0));
  await runPython(
    place,
    `app.send_task('hand back', [4, True], task_id='back', queue='limited', declare=[], compression='gzip')
app.send_task('hand back', [4, False], task_id='rejecting', queue='limited', declare=[])`,
  );
  await expect.poll(() => resultOf('back')).toContain('"result": "redelivered"');
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  onTestFinished(() => transport.close());
  await expect.poll(async () => (await transport.waiting(['given-up'])).get('given-up')).toBe(1);
  expect(await resultOf('rejecting')).toBeNull();
});
