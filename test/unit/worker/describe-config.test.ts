import { expect, test } from 'vitest';
import { parseConfig } from '#worker/config.ts';
import { workerInfoOf } from '#worker/describe-config.ts';

test("a worker on RabbitMQ shows the broker's URL in its configuration, without the password", () => {
  const urls = { ARPEGGIO_BROKER_URL: 'amqp://shop:secret@rabbit/orders', ARPEGGIO_RESULTS_URL: 'redis://redis/1' };
  const info = workerInfoOf(parseConfig({ ...urls, ARPEGGIO_QUEUES: 'celery' }));
  expect(info).toMatchObject({
    conf: { broker_url: 'amqp://shop:********@rabbit:5672/orders', result_backend: 'redis://redis:6379/1' },
    broker: { transport: 'amqp', hostname: 'rabbit', port: 5672, virtual_host: 'orders', userid: 'shop' },
  });
  expect(JSON.stringify(info)).not.toMatch(/secret|global_keyprefix/);
});
