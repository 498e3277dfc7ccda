import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { afterAll, describe, expect, test } from 'vitest';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { messageId } from '#io/brokers/message-text.ts';
import { openAmqp, type AmqpTransport } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { celeryPython } from '../../support/celery/celery.ts';
import { rabbitFixture, rabbitReleases } from '../../support/rabbitmq/rabbitmq.ts';
import { isFullRun } from '../../support/vitest/full-run.ts';

const run = promisify(execFile);

/** A client of quorum queues behind a topic exchange. It sends delayed tasks through the queues that Celery's workers make. */
const client = `
import sys
from celery import Celery
from kombu import Exchange, Queue
app = Celery(broker=sys.argv[1])
jobs = Queue('jobs', Exchange('jobs', type='topic'), routing_key='jobs', queue_arguments={'x-queue-type': 'quorum'})
app.conf.update(task_queues=[jobs], task_default_queue='jobs', task_default_exchange_type='topic')
`;

const send = `${client}
print(app.send_task('demo.add', [1], queue='jobs', countdown=2).id)
`;

/** What a Celery worker does when it starts. It fails if another declared these queues differently. */
const declare = `${client}
from kombu.transport.native_delayed_delivery import *
with app.connection_for_write() as connection:
    jobs(connection).declare()
    declare_native_delayed_delivery_exchanges_and_queues(connection, 'quorum')
    bind_queue_to_native_delayed_delivery_exchange(connection, jobs)
`;

describe.each(isFullRun ? rabbitReleases : ['4.2' as const])(
  'a task that a Celery client sends with a countdown over RabbitMQ %s',
  (release) => {
    const rabbit = rabbitFixture(release);
    let transport: AmqpTransport | undefined;
    afterAll(() => transport?.close());

    test('is delivered once to a quorum queue, whether or not a Celery worker has served the queue before', async () => {
      const python = await celeryPython({});
      transport = openAmqp({ address: rabbit.address, name: 'test' });
      // As after an attempt that lost its connection when the queue was made.
      await rabbit.manage('PUT', '/queues/VHOST/jobs', { durable: true, arguments: { 'x-queue-type': 'quorum' } });
      await transport.prepare({ queue: 'jobs', type: 'quorum' });
      const feed = transport.feed(['jobs']);
      for (const before of ['', declare]) {
        await run(python, ['-c', before, rabbit.url]);
        const { stdout } = await run(python, ['-c', send, rabbit.url]);
        await feed.awaitWork(new AbortController().signal);
        const taken = await feed.take(2);
        expect(taken.map(({ text }) => messageId(text))).toEqual([stdout.trim()]);
        const decoded = decodeTaskMessage(taken[0]!.text);
        if (!decoded.ok) throw new Error(decoded.error.message);
        expect(decoded.value.routingKey).toBe('jobs');
        // The broker counts from when it got the message.
        expect(Date.now()).toBeGreaterThan(Date.parse(decoded.value.eta ?? '') - 100);
        feed.release(taken, 'Done');
      }
      await feed.close();
    });
  },
);
