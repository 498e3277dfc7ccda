import type { Redis } from 'ioredis';
import { afterAll, describe, expect, test } from 'vitest';
import { parseConnection } from '#core/connection/connection.ts';
import { parseDeadLetterEntry } from '#core/queues/contents/list-entry.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { openOperatorBroker, type OpenBroker } from '#io/brokers/open.ts';
import type { BrokerTraits } from '#io/brokers/operator-broker.ts';
import type { QueueEntries } from '#io/brokers/queue-contents.ts';
import { DeathCauses } from '#io/brokers/redis/in-flight/death-causes.ts';
import { amqpMessage } from '../../support/rabbitmq/amqp-messages.ts';
import { formatPositions, searchAll } from '../../support/runs/waiting-search.ts';

export interface OperatorBrokerUnderTest {
  /** The data of a connection Secret that names the broker. */
  readonly secret: () => Readonly<Record<string, string>>;
  /** Opens a client of the Redis in that Secret. */
  readonly client: () => Redis;
  /** The key of the Secret that sets the prefix of the broker's keys in Redis. */
  readonly prefixKey: 'keyPrefix' | 'resultKeyPrefix';
  readonly traits: BrokerTraits;
}

let last = 0;

async function markOf(entries: QueueEntries, position: number): Promise<string> {
  for await (const { entry } of entries.read({ start: position - 1 })) return entry.mark;
  throw new Error(`there is no entry ${position}`);
}

/** What every broker promises the operator, opened as the operator opens it. */
export function operatorBrokerSuite({ secret, client: openClient, prefixKey, traits }: OperatorBrokerUnderTest): void {
  const opened: OpenBroker[] = [];
  afterAll(() => Promise.all(opened.map(({ broker }) => broker.close())));

  async function open(more: Readonly<Record<string, string>> = {}, runId = 'one') {
    const settings = parseConnection({ ...secret(), ...more });
    if (!settings.ok) throw new Error(settings.error.message);
    const client = openClient();
    const prefix = settings.value.keyPrefix;
    const redis = { client, db: 0, prefix, runId, openSubscriber: openClient };
    const result = await openOperatorBroker(settings.value, redis);
    if (!result.ok) throw new Error(result.error.message);
    opened.push(result.value);
    return { ...result.value, client, keys: new BrokerKeys(prefix) };
  }

  /** A new queue with these messages, each an id and the priority that a Workflow gives it. */
  async function queueOf(...messages: readonly (readonly [string, number?])[]) {
    const { broker, client, keys } = await open();
    const queue = `contents${(last += 1)}`;
    await broker.prepare?.({ queue });
    await broker.publish(
      messages.map(([id, priority]) => ({
        destination: { broker: 'arpeggio', queue, priority, isForCelery: false },
        message: amqpMessage(queue, id).text,
      })),
    );
    const bury = (id: string, at = new Date()): Promise<number> => {
      const letter = { reason: 'Poison', message: id, at: at.toISOString(), text: amqpMessage(queue, id).text };
      return client.lpush(keys.deadLetters(queue), JSON.stringify(letter));
    };
    return { broker, client, keys, queue, bury, ...broker.contentsOf(queue) };
  }

  describe("the messages that wait in a broker's queue", () => {
    test('are counted over all priorities, including those that a worker requeued', async () => {
      const { waiting, client, keys, queue } = await queueOf(['a'], ['b', 9], ['c', 1]);
      await client.rpush(keys.list(queue), amqpMessage(queue, 'returned').text);
      expect(await waiting.count()).toBe(4);
    });

    test('are all gone after a purge, while dead letters and other queues stay', async () => {
      const { waiting, dead, bury, client, keys, queue } = await queueOf(['a'], ['b', 9]);
      const other = await queueOf(['c']);
      await client.rpush(keys.list(queue), amqpMessage(queue, 'returned').text);
      await bury('dead');
      await waiting.purge();
      expect([await waiting.count(), await dead.count(), await other.waiting.count()]).toEqual([0, 1, 1]);
    });

    test('count as zero in a queue that does not exist', async () => {
      const { waiting } = (await open()).broker.contentsOf('nobody-made-it');
      await waiting.purge();
      expect([await waiting.count(), await searchAll(waiting)]).toEqual([0, []]);
    });

    test('can be listed only on a broker that supports it, highest priority first', async () => {
      const { broker, waiting } = await queueOf(['a', 0], ['b', 9], ['c', 0], ['d', 9]);
      expect(formatPositions(await searchAll(waiting))).toEqual(
        broker.traits.canListWaiting ? ['1 b', '2 d', '3 a', '4 c'] : [],
      );
      expect(await waiting.count()).toBe(4);
    });

    test.runIf(traits.canListWaiting)(
      'can be deleted one at a time by a fingerprint of the message, and a repeated deletion removes nothing',
      async () => {
        const { waiting } = await queueOf(['a', 0], ['b', 9], ['c', 0]);
        const { mark } = (await searchAll(waiting))[2]!.entry;
        const drop = () => searchAll(waiting, { matches: (each) => each.mark === mark, withMarks: true, drops: true });
        expect([formatPositions(await drop()), await drop()]).toEqual([['3 c'], []]);
        expect(formatPositions(await searchAll(waiting))).toEqual(['1 b', '2 a']);
      },
    );
  });

  describe('dead letters', () => {
    test('can be found by a fingerprint of the message, and a repeated removal of the same dead letter removes nothing', async () => {
      const { dead, bury } = await queueOf();
      for (const id of ['a', 'b', 'c']) await bury(id);
      const mark = await markOf(dead, 1);
      const found = (await dead.find(mark))!;
      expect([await dead.count(), found.position, parseDeadLetterEntry(found.entry).message]).toEqual([3, 1, 'a']);
      expect([await found.remove(), await found.remove()]).toEqual([true, false]);
      expect([await dead.count(), await dead.find(mark)]).toEqual([2, undefined]);
    });

    test.each([17, 33])('are found at position %i while an older one is being removed', async (position) => {
      const { dead, bury } = await queueOf();
      for (let at = 1; at <= position; at++) await bury(`letter ${at}`);
      const oldest = (await dead.find(await markOf(dead, 1)))!;
      const last = await markOf(dead, position);
      // The removal reaches Redis between the first two reads of the search.
      const [found] = await Promise.all([dead.find(last), Promise.resolve().then(() => oldest.remove())]);
      expect(found?.entry.mark).toBe(last);
    });

    test('return to their queue only once, even if a resend is requested twice', async () => {
      const { broker, queue, waiting, dead, bury } = await queueOf();
      await bury('a');
      const mark = await markOf(dead, 1);
      expect([await dead.sendAgain(mark, 0), await dead.sendAgain(mark, 0)]).toEqual([true, false]);
      const wanted = { queues: [queue], podUids: [] };
      await broker.readDepths(wanted);
      await expect.poll(() => waiting.count()).toBe(1);
      expect([await dead.count(), (await broker.readDepths(wanted)).unread]).toEqual([0, new Set()]);
    });

    test('are dropped when they are too many or too old', async () => {
      const { dead, bury } = await queueOf();
      for (const day of [1, 2, 3, 4]) await bury(`day ${day}`, new Date(Date.UTC(2026, 0, day)));
      expect(await dead.dropOld({ maxCount: 3, sinceMs: undefined })).toBe(1);
      expect(await dead.dropOld({ maxCount: 3, sinceMs: Date.UTC(2026, 0, 4) })).toBe(2);
      expect(parseDeadLetterEntry((await dead.find(await markOf(dead, 1)))!.entry).message).toBe('day 4');
    });
  });

  test("the operator's broker client reports which features the broker supports, and no failure for a healthy broker", async () => {
    const { broker } = await open();
    expect([broker.traits, await broker.findFailure()]).toEqual([traits, undefined]);
  });

  test("the operator's broker client can create a missing queue on a broker that requires queues to be declared", async () => {
    const { broker } = await open();
    const count = async () => (await broker.readDepths({ queues: ['unmade'], podUids: [] })).waiting.get('unmade');
    expect(await count()).toBe(broker.prepare === undefined ? 0 : undefined);
    await broker.prepare?.({ queue: 'unmade' });
    expect(await count()).toBe(0);
  });

  test.runIf(traits.mayDropWaiting)(
    "the operator's broker client reports no risk of dropped messages for a queue that the operator declared itself",
    async () => {
      const { broker, queue } = await queueOf();
      const read = async () => [...(await broker.readQueueFacts!([queue, 'missing']))];
      await expect.poll(read).toMatchObject([[queue, { loss: undefined }]]);
    },
  );

  test("the operator's broker client counts in-flight messages by the exact name of their queue", async () => {
    const { broker, client, keys } = await open({ [prefixKey]: 'names:' });
    const queues = ['prod:mails', 'v1.2:3', 'größe 1'];
    for (const queue of queues) await client.hset(keys.unacked, `arp:pod.1:${queue}:7`, '[]');
    await client.hset(keys.unacked, 'of-celery', String.raw`[{}, "", "gr\u00f6\u00dfe 1"]`);
    const { taken = [], servedElsewhere } = await broker.readDepths({ queues, podUids: ['pod'] });
    expect(new Set(taken)).toEqual(
      new Set(queues.map((queue) => ({ podUid: 'pod', incarnation: 1, queue, count: 1 }))),
    );
    expect(servedElsewhere).toEqual(new Set(['größe 1']));
  });

  test("the operator's broker client reads from Redis the queues' limits, which pods are cordoned, and which workers are alive", async () => {
    const { broker, client, keys, queue } = await queueOf();
    const read = () => broker.readDepths({ queues: [queue], podUids: ['pod'] });
    await broker.records.setRules(new Map([[queue, { maxInFlight: 2 }]]));
    await broker.records.cordon(['pod'], 600_000);
    const { rules, cordoned: resting } = await read();
    expect([rules.get(queue)?.text, [...resting.keys()]]).toEqual(['0 2 0', ['pod']]);
    await broker.records.uncordon(['pod']);
    expect((await read()).cordoned.size).toBe(0);
    await client.set(keys.lease('alive.1'), '{}');
    expect([await broker.records.hasLease('alive.1'), await broker.records.hasLease('alive.2')]).toEqual([true, false]);
  });

  test("the operator's broker client keeps the cause of each worker's death for a while after the worker's pod is gone", async () => {
    const { broker, client, keys } = await open();
    const causes = new DeathCauses(client, keys);
    for (const n of [1, 2, 3]) await causes.began(`dying.${n}`, n * 10_000);
    await broker.records.recordContainerEnds('dying', [{ fromMs: 19_000, untilMs: 25_000, cause: 'exit code 1' }]);
    await broker.retire('dying');
    const read = () => Promise.all([1, 2, 3, 4].map((n) => causes.read(`dying.${n}`)));
    expect(await read()).toEqual(['Awaited', { cause: 'exit code 1' }, 'Awaited', undefined]);
    await broker.records.recordContainerEnds('dying', [
      { fromMs: 29_000, untilMs: undefined, cause: 'its pod was deleted' },
    ]);
    expect((await read()).slice(1, 3)).toEqual([{ cause: 'exit code 1' }, { cause: 'its pod was deleted' }]);
    expect(await client.ttl(keys.workerStarts('dying'))).toBeGreaterThan(86_400);
  });

  test('two broker connections share stored queue settings only if they have the same Redis and key prefix', async () => {
    const { rulesLocation } = await open();
    const others = [await open(), await open({}, 'two'), await open({ [prefixKey]: 'b:' })];
    expect(others.map((each) => each.rulesLocation === rulesLocation)).toEqual([true, false, false]);
  });

  test("closing the operator's broker client does not close the shared Redis client", async () => {
    const { broker, client } = await open();
    await broker.close();
    expect(await client.ping()).toBe('PONG');
  });
}
