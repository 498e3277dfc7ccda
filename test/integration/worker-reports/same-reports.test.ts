// Leads a worker of each runtime through the same situations, and compares all that it reports to the operator with one
// expectation: its lease, its messages in flight, and its attempt events. A field that only one runtime writes fails
// the test, unless `celeryOnly` gives the reason.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, test } from 'vitest';
import type { AttemptEventBatch } from '#core/tasks/attempts/event-batch.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { attemptEventListKey } from '#io/attempts/attempt-event-writer.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import { withBroker, withPort } from '../../support/connection.ts';
import { launchCelery } from '../../support/launched-celery.ts';
import { openTcpSwitch } from '../../support/network/tcp-switch.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf, brokerOf, resultKeysOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { startWorker } from '../../support/worker-process.ts';

const rabbit = rabbitFixture();
const portOf = (url: string): number => Number(new URL(url).port);

const celeryOnly = {
  concerns: 'they are about the settings of a Celery app',
  isResting: 'a Celery worker may still receive a message after its pod is cordoned',
  canvas: 'only Celery workers record the links of native canvases',
};

const without = (value: object, names: readonly string[]): object =>
  Object.fromEntries(Object.entries(value).filter(([name]) => !names.includes(name)));

describe.concurrent.each([
  ['TypeScript', 'Redis'],
  ['Celery', 'Redis'],
  ['TypeScript', 'RabbitMQ'],
  ['Celery', 'RabbitMQ'],
])('a %s worker on %s', (runtime, broker) => {
  const redis = redisFixture();

  test(
    'reports its state to the operator in the format shared by Celery and TypeScript workers, whether it is idle, busy or disconnected',
    { timeout: 300_000 },
    async ({ expect, onTestFinished }) => {
      const queue = runtime;
      const podUid = 'pod-a';
      const isRabbit = broker === 'RabbitMQ';
      const connection = withBroker(redis.connection(), isRabbit ? rabbit.url : undefined);
      const keys = brokerKeysOf(connection);
      const operator = operatorBrokerOnRedis({
        ...brokerOf(connection),
        openSubscriber: () => redis.client(),
        cluster: '',
      });
      const transport = isRabbit ? openAmqp({ address: rabbit.address, name: 'test' }) : undefined;
      await transport?.prepare({ queue });
      // With RabbitMQ the lease is in the Redis of the results. So the other server is RabbitMQ, or else that Redis.
      const otherServer = isRabbit ? 'broker' : 'results';
      const toOther = await openTcpSwitch(portOf(connection[otherServer]));
      const gates = mkdtempSync(join(tmpdir(), 'gates-'));
      const open = (name: string): void => writeFileSync(join(gates, name), '');
      const options = {
        connection: { ...connection, [otherServer]: withPort(connection[otherServer], toOther.port) },
        podUid,
        concurrency: 3,
        env: { GATES: gates },
      };
      const starting =
        runtime === 'Celery'
          ? launchCelery({ ...options, app: join(import.meta.dirname, 'reports_app.py'), queues: [queue] }).then(
              (pod) => ({ ...pod, stop: () => pod.stop(0) }),
            )
          : startWorker({ ...options, tasks: join(import.meta.dirname, 'reports-tasks.ts'), queues: queue }).then(
              (pod) => ({ ...pod, stop: () => pod.stop('SIGKILL') }),
            );
      onTestFinished(async ({ task }) => {
        open('model');
        const worker = await starting;
        if (task.result?.state === 'fail') console.log(worker.output());
        await worker.stop();
        await transport?.close();
        toOther.close();
        rmSync(gates, { recursive: true });
      });

      const messageOf = (id: string, task: string, more: object = {}): string => {
        const call = { argsText: JSON.stringify([id]) as JsonText, kwargsText: '{}' as JsonText };
        return encodeTaskMessage({ id, task, queue, deliveryTag: id, ...call, ...more });
      };
      const publish = (text: string) => transport?.publish([{ queue, priority: 0, text }]) ?? keys.lpush(queue, text);
      const send = (id: string, task = 'hold', more: object = {}) => publish(messageOf(id, task, more));
      /** As after a worker's death: the messages of a TypeScript worker return through Redis with either broker. */
      const sendSuspect = async (id: string): Promise<void> => {
        await keys.hset(new BrokerKeys('').deaths, 'dead.1', 1);
        const text = messageOf(id, 'hold', { headers: new Map([['arpeggio_suspect', '[0, "dead.1", 1]']]) });
        await (runtime === 'Celery' ? publish(text) : keys.lpush(queue, text));
      };
      const reported = async (): Promise<object | undefined> => {
        const { leases, cordoned } = await operator.readDepths({ queues: [queue], podUids: [podUid] });
        const [lease] = leases;
        if (lease === undefined) return undefined;
        // As in a pool's status, a message that waits in the worker for its turn takes no slot.
        const busy = Math.min(lease.busy, lease.room ?? lease.slots);
        return { ...without(lease, ['podUid', ...Object.keys(celeryOnly)]), busy, isCordoned: cordoned.has(podUid) };
      };
      const reports = (situation: string, running: number, ended: number, more: object = {}): Promise<void> =>
        expect.poll(reported, { timeout: 40_000, message: situation }).toEqual({
          slots: 3,
          busy: running,
          done: { running, ended, workedMs: expect.any(Number) as number },
          isCordoned: false,
          ...more,
        });

      const loading = { isLoading: true, loadingSlots: 3, loadingSinceMs: expect.any(Number) as number };
      await reports('it loads a model', 0, 0, loading);
      open('model');
      await reports('it is idle', 0, 0);

      await send('first');
      await reports('it runs a task', 1, 0);
      await Promise.all([send('second'), send('third'), send('fourth')]);
      await reports('it is full, and a task waits', 3, 0);
      ['second', 'third', 'fourth'].forEach(open);
      await reports('three tasks have ended', 1, 3);

      const isolating = { room: 1, isolatesSuspect: true };
      await sendSuspect('suspect');
      await reports('it takes nothing, so that a suspect can run alone next', 1, 3, isolating);
      open('first');
      await reports('a suspect runs alone', 1, 4, isolating);
      open('suspect');
      await reports('the suspect has ended', 0, 5);

      await operator.records.cordon([podUid], 300_000);
      await reports('it is cordoned', 0, 5, { isCordoned: true });
      await operator.records.uncordon([podUid]);
      await reports('it is uncordoned', 0, 5);

      for (const way of ['return', 'raise', 'retry', 'ignore', 'reject']) await send(way, 'end');
      // Celery revokes an expired id, and the workers on one RabbitMQ share their revokes.
      await send(`expired-${runtime}`, 'end', { expires: '2001-01-01T00:00:00+00:00' });
      await send('unknown', 'misspelled');
      const ends = async (): Promise<object> => {
        const batches = await resultKeysOf(connection).lrange(attemptEventListKey, 0, -1);
        const events = batches.flatMap((batch) => (JSON.parse(batch) as AttemptEventBatch).notes);
        return Object.fromEntries(
          events
            .filter(({ task, attempt }) => task !== 'hold' && attempt !== 'Begun')
            .map((event) => [`${event.id} ${event.retries}`, without(event, ['id', 'retries', 'canvas'])]),
        );
      };
      const time = expect.any(Number) as number;
      const anyText = expect.any(String) as string;
      const ended = (attempt: string, more: object = {}): object => ({
        attempt,
        task: 'end',
        queue,
        worker: anyText,
        beganAtMs: time,
        endedAtMs: time,
        ...more,
      });
      await expect.poll(ends, { timeout: 40_000 }).toEqual({
        'return 0': ended('Returned'),
        'raise 0': ended('Raised', { error: expect.stringMatching(/^TypeError.*no text/) as string }),
        'retry 0': ended('Retrying', { untilMs: time, error: "Retry('Retry in 1s')" }),
        'retry 1': ended('Returned', { dueAtMs: time, parentId: 'retry' }),
        'ignore 0': ended('Ignored'),
        // The `Reject` of the TypeScript API fails its task, and Celery's leaves it without a result.
        'reject 0': ended(runtime === 'Celery' ? 'Rejected' : 'Raised', {
          error: expect.stringContaining('no text') as string,
        }),
        [`expired-${runtime} 0`]: ended('Stopped', { error: 'expired' }),
        'unknown 0': ended('Raised', { task: 'misspelled', error: expect.stringMatching(/^NotRegistered/) as string }),
      });
      await reports('tasks have ended in each way', 0, 11);

      const hangsUp = createServer((socket) => socket.destroy());
      await new Promise<void>((resolve) => hangsUp.listen(0, '127.0.0.1', resolve));
      onTestFinished(() => void hangsUp.close());
      toOther.pointAt((hangsUp.address() as AddressInfo).port);
      await reports('it cannot reach its other server', 0, 11, { [isRabbit ? 'lacksBroker' : 'lacksResults']: true });
      toOther.pointAt(portOf(connection[otherServer]));
      await reports('that server is back', 0, 11);

      // The operator has found that the clock of this machine, which Redis shares, is an hour ahead.
      await keys.set(new BrokerKeys('').clockOffset, 3_600_000, 'PX', 60_000);
      await reports('its clock is wrong', 0, 11, { clockOffsetSeconds: 3_600 });
    },
  );
});
