import { setImmediate } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { AmqpAddress } from '#core/connection/amqp-address.ts';
import { messageId } from '#io/brokers/message-text.ts';
import { openAmqp, type AmqpTransport } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { RabbitEvents } from '#io/brokers/rabbitmq/control/rabbit-events.ts';
import { probeAmqp } from '../support/rabbitmq/probe-amqp.ts';
import { amqpMessage as message } from '../support/rabbitmq/amqp-messages.ts';
import { rabbitReleases, startRabbit, type RunningRabbit } from '../support/rabbitmq/rabbitmq.ts';
import { openTcpSwitch } from '../support/network/tcp-switch.ts';
import { isFullRun } from '../support/vitest/full-run.ts';

const types = ['classic', 'quorum'] as const;

/** What happens to a whole server needs one for this file alone. */
describe.each(isFullRun ? rabbitReleases : ['4.2' as const])(
  'the AMQP transport on RabbitMQ %s, under faults,',
  (release) => {
    let server: RunningRabbit;
    let address: AmqpAddress;
    let transport: AmqpTransport;
    beforeAll(async () => {
      server = await startRabbit({ release, settings: ['consumer_timeout = 1000'] });
      address = { tls: false, host: '127.0.0.1', port: server.port, vhost: '/' };
      transport = openAmqp({ address, name: 'test', confirmWithinMs: 3_000 });
      const made = Promise.withResolvers<unknown>();
      // As Celery makes them. Those that we prepare have a time limit of their own.
      const channel = transport.channel(async (open) => {
        for (const type of types) await open.assertQueue(type, { arguments: { 'x-queue-type': type } });
        made.resolve(undefined);
      });
      await made.promise;
      await channel.close();
    });
    afterAll(async () => {
      await transport.close();
      await server.stop();
    });

    test.each(types)(
      'keeps working after a message was held beyond the consumer timeout, and that message is redelivered (%s queue)',
      async (type) => {
        await transport.publish([message(type, 'a')]);
        const feed = transport.feed([type]);
        const held = await feed.take(1);
        const other = transport.feed([type]);
        await other.awaitWork(new AbortController().signal);
        const again = await other.take(1);
        expect(again.map(({ text, isRedelivered }) => [messageId(text), isRedelivered])).toEqual([['a', true]]);
        other.release(again, 'Done');
        feed.release(held, 'Done');
        await transport.publish([message(type, 'b')]);
        // RabbitMQ returns the message first, and closes its channel afterwards. So a take may fail, but none brings `a`.
        const taken: (string | undefined)[] = [];
        const takeNext = async () => {
          const next = await feed.take(1).catch(() => []);
          feed.release(next, 'Done');
          return taken.push(...next.map(({ text }) => messageId(text)));
        };
        await expect.poll(takeNext).toBeGreaterThan(0);
        expect(taken).toEqual(['b']);
        await Promise.all([feed.close(), other.close()]);
      },
    );

    test('reports that a server with a memory alarm refuses messages, and still answers other requests', async () => {
      const events = new RabbitEvents(transport);
      await expect.poll(() => events.publishAll([]).catch(() => undefined)).toBe(0);
      await server.ctl('set_vm_memory_high_watermark', 'absolute', '1MB');
      await expect
        .poll(() => transport.publish([message('classic', 'a')]).catch(() => ['refused']))
        .toEqual(['refused']);
      await expect(transport.publish([message('classic', 'b')])).rejects.toThrow(/is blocking publishers until/);
      expect(transport.blockedBecause).toContain('memory');
      // A worker that sends its events must go on taking messages. Otherwise the server would never have memory again.
      await expect(events.publishAll([])).rejects.toThrow(/is blocking publishers/);
      const workers = transport.feed(['quorum']);
      expect(await workers.take(1)).toEqual([]);
      await Promise.all([events.close(), workers.close()]);
      expect(await transport.waiting(['quorum'])).toEqual(new Map([['quorum', 0]]));
      const other = openAmqp({ address, name: 'other', confirmWithinMs: 500 });
      await other.publish([message('quorum', 'd')]).catch(() => undefined);
      await other.close();
      await server.ctl('set_vm_memory_high_watermark', '0.9');
      await expect.poll(() => transport.publish([message('classic', 'c')]).catch(() => ['refused'])).toEqual(['Taken']);
      const feed = transport.feed(['classic']);
      const ids = (await feed.take(9)).map(({ text }) => messageId(text));
      // The first one was sent before the server said that it takes none, and may have arrived. The refused one never does.
      expect(new Set(['a', ...ids])).toEqual(new Set(['a', 'c']));
      await feed.close();
      await transport.waiting(['classic']);
    });

    test('reports the start and the end of a memory alarm even to a client that publishes nothing', async () => {
      const idle = openAmqp({ address, name: 'idle' });
      const events = new RabbitEvents(idle);
      await expect.poll(() => idle.isConnected).toBe(true);
      await server.ctl('set_vm_memory_high_watermark', 'absolute', '1MB');
      try {
        await expect.poll(() => idle.findFailure(), { timeout: 30_000 }).toMatchObject({ reason: 'WritesRefused' });
      } finally {
        await server.ctl('set_vm_memory_high_watermark', '0.9');
      }
      await expect.poll(() => idle.findFailure()).toBeUndefined();
      await events.close();
      await idle.close();
    });

    test('closes even if the connection breaks at that moment', async () => {
      const way = await openTcpSwitch(server.port);
      const leaving = openAmqp({ address: { ...address, port: way.port }, name: 'leaving' });
      await leaving.publish([message('classic', 'a')]);
      const feed = leaving.feed(['classic']);
      expect(await feed.take(1)).toHaveLength(1);
      const closing = Promise.all([feed.close(), leaving.close()]);
      await setImmediate();
      way.pointAt(server.port);
      await closing;
      way.close();
    });

    // A busy machine needs minutes to start a server.
    test(
      'reconnects and receives all earlier messages after the server is killed and restarted',
      { timeout: 600_000 },
      async () => {
        await transport.publish(types.map((type) => message(type, 'kept')));
        const feed = transport.feed(types);
        await server.kill();
        await expect(transport.publish([message('classic', 'x')])).rejects.toThrow(/refuses connections/);
        expect(await probeAmqp({ address, name: 'test' })).toMatchObject({ reason: 'Unreachable' });
        await server.restart();
        expect(await probeAmqp({ address, name: 'test' })).toBeUndefined();
        const queues: string[] = [];
        await expect
          .poll(async () => {
            const taken = await feed.take(9).catch(() => []);
            queues.push(...taken.filter(({ text }) => messageId(text) === 'kept').map(({ queue }) => queue));
            return queues.toSorted();
          })
          .toEqual(types);
        await feed.close();
      },
    );
  },
);
