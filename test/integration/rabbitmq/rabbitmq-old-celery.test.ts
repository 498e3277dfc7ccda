import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { freePorts } from '../../../tools/cluster/free-port.ts';
import { withBroker } from '../../support/connection.ts';
import { makeCertificate } from '../../support/network/certificate.ts';
import { runPython } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startRabbit } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/pods.py', import.meta.url).pathname;
const redis = redisFixture(() => ({ forOldCelery: true }));

test('a pod of Celery 5.2 works on a RabbitMQ with deprecated features disabled, a short consumer_timeout and a private certificate authority', async () => {
  const { ca, certificate, key } = makeCertificate();
  const [port] = await freePorts(1);
  const server = await startRabbit({
    settings: [
      'deprecated_features.permit.transient_nonexcl_queues = false',
      'deprecated_features.permit.global_qos = false',
      'consumer_timeout = 3000',
      `listeners.ssl.1 = 127.0.0.1:${port}`,
      `ssl_options.cacertfile = ${ca}`,
      `ssl_options.certfile = ${certificate}`,
      `ssl_options.keyfile = ${key}`,
    ],
  });
  const place = { app, release: '5.2.7' as const, connection: redis.connection() };
  const amqpUrl = `amqps://guest:guest@localhost:${port}`;
  const connection = { ...withBroker(place.connection, amqpUrl), 'ca.crt': readFileSync(ca, 'utf8') };
  const queues = ['one', 'two'];
  const pod = await startLaunched({
    ...place,
    connection,
    queues,
    podUid: 'pod-a',
    settings: { holdSeconds: 1 },
  });
  try {
    const sent = queues.map((queue) => `app.send_task('wait', ['${queue}'], task_id='${queue}', queue='${queue}')`);
    const url = `app.conf.broker_write_url = 'amqp://guest:guest@127.0.0.1:${server.port}'`;
    await runPython(place, [url, ...sent].join('\n'));
    const client = redis.client();
    await expect.poll(() => client.llen('begun'), { message: pod.output() }).toBe(1);
    // Longer than the server lets anybody hold a message.
    await new Promise((resolve) => setTimeout(resolve, 5_000));
    await client.set('open', '1');
    await expect.poll(() => redis.resultKeys().exists('celery-task-meta-one', 'celery-task-meta-two')).toBe(2);
    expect(await client.llen('begun')).toBe(2);
  } finally {
    await pod.stop(0);
    await server.stop();
  }
});
