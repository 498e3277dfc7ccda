import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import type { Delivery, Settlement } from '#io/brokers/broker.ts';
import { messageId } from '#io/brokers/message-text.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { openRedisConsumer } from '#io/brokers/redis/redis-consumer.ts';
import { openRedis } from '#io/redis/open-redis.ts';
import { TEST_PASSWORD, withPort } from '../../support/connection.ts';
import { openLossyLink } from '../../support/network/lossy-link.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { startLauncherTakers, type ClosingTaker } from '../launcher-consumers.ts';
import { suspectsSuite } from '../broker/suspects-suite.ts';

const redis = redisFixture();
const runtimes = ['TypeScript', 'Celery'] as const;
let launcher: Awaited<ReturnType<typeof startLauncherTakers>>;

beforeAll(async () => {
  launcher = await startLauncherTakers();
}, 180_000);
afterAll(() => launcher.stop());
beforeEach(() => redis.client().flushall());

const message = (id: string, priority = 0): string =>
  `{"body": "e30=", "headers": {"id": "${id}"}, "properties": {"priority": ${priority}}}`;
const idsOf = (deliveries: readonly Delivery[]): readonly unknown[] => deliveries.map(({ text }) => messageId(text));
const done = ({ tag }: Delivery): Settlement => ({ publications: [], results: [], deadLetters: [], tag });
const brokerOf = (): RedisBroker => new RedisBroker({ client: redis.client(), prefix: '' });

async function openTaker(runtime: string, podUid: string, queues: readonly string[], through?: number) {
  const port = through ?? Number(new URL(redis.url()).port);
  const taker =
    runtime === 'Celery'
      ? await launcher.open(withPort(redis.url(), port), brokerOf(), podUid, queues)
      : await inTypeScript(port, podUid, queues);
  onTestFinished(() => taker.close());
  return taker;
}

async function inTypeScript(port: number, podUid: string, queues: readonly string[]): Promise<ClosingTaker> {
  const client = openRedis({
    address: { tls: false, host: '127.0.0.1', port, db: 0, password: TEST_PASSWORD },
    name: 'arpeggio-test',
  });
  const results = { db: 0, prefix: '', expiresSeconds: 60 };
  const options = { client, openBlocking: () => redis.client(), db: 0, prefix: '', queues, podUid, results };
  const consumer = await openRedisConsumer(options);
  onTestFinished(() => client.disconnect());
  return Object.assign(consumer, { book: 'unacked' });
}

/** Asks until the worker has connected again, and has got so many. */
async function claimAgain(taker: ClosingTaker, count: number): Promise<readonly Delivery[]> {
  const taken: Delivery[] = [];
  await expect.poll(async () => taken.push(...(await taker.claim(9).catch(() => []))), { timeout: 20_000 }).toBe(count);
  return taken;
}

suspectsSuite('in Redis, taken by the launcher', () =>
  Promise.resolve({ broker: brokerOf(), consume: (podUid, queues) => openTaker('Celery', podUid, queues) }),
);

describe('a Celery worker that acknowledges a task and fetches the next message in one Redis request', () => {
  async function lab() {
    const client = redis.client();
    const worker = await launcher.open(redis.url(), brokerOf(), 'pod', ['ü']);
    onTestFinished(() => worker.close());
    await client.lpush('ü', message('ended'));
    const tags = (await worker.claim(1)).map(({ tag }) => tag);
    return { client, worker, tags };
  }

  test("gets the next message even at the queue's `maxInFlight` limit, because the finished task no longer counts", async () => {
    await brokerOf().setRules(new Map([['ü', { maxInFlight: 1 }]]));
    const { client, worker, tags } = await lab();
    await client.lpush('ü', message('next'));
    const { taken, unconfirmed } = await worker.endAndClaim(tags, 9);
    expect([idsOf(taken), unconfirmed]).toEqual([['next'], []]);
    expect(await client.hkeys(worker.book)).toEqual([taken[0]!.tag]);
    expect(await client.zrange(worker.book.replace('unacked', 'unacked_index'), '0', '-1')).toEqual([taken[0]!.tag]);
  });

  test('keeps the acknowledgement for later while Redis accepts no writes', async () => {
    const { client, worker, tags } = await lab();
    await client.config('SET', 'min-replicas-to-write', '1');
    onTestFinished(async () => {
      await client.config('SET', 'min-replicas-to-write', '0');
    });
    expect(await worker.endAndClaim(tags, 9)).toMatchObject({ taken: [], unconfirmed: tags });
    expect(await client.hkeys(worker.book)).toEqual(tags);
  });
});

describe.each(runtimes)('a %s worker that takes messages from Redis', (runtime) => {
  const other = runtime === 'Celery' ? 'TypeScript' : 'Celery';
  const unanswered = runtime === 'Celery' ? /closed|reset/i : 'the broker did not respond';

  async function lab(queues = ['q']) {
    const client = redis.client();
    const link = await openLossyLink(Number(new URL(redis.url()).port));
    onTestFinished(() => link.close());
    const send = (...ids: readonly string[]) => client.lpush('q', ...ids.map((id) => message(id)));
    return { client, link, send, broker: brokerOf(), worker: await openTaker(runtime, 'pod', queues, link.port) };
  }

  test('gets the highest-priority messages of all its queues first, in order, and no more than it requests', async () => {
    const { client, send, worker } = await lab(['q', 'r']);
    await client.lpush('q\x06\x169', message('last', 9));
    await client.lpush('r\x06\x163', message('middle', 3));
    await send('a', 'b', 'c');
    expect(idsOf(await worker.claim(2))).toEqual(['a', 'b']);
    const rest = await worker.claim(9);
    expect(rest.map(({ text, queue }) => `${messageId(text)} ${queue}`)).toEqual(['c q', 'middle r', 'last q']);
    expect(await client.hgetall('arp:traffic:taken')).toEqual({ q: '4', r: '1' });
  });

  test("keeps each message in kombu's `unacked` format in Redis until the task ends", async () => {
    const { client, worker } = await lab();
    await client.lpush('q', message('a'), 'no "json"');
    const [first, second] = await worker.claim(2);
    expect(await client.hgetall(worker.book)).toEqual({
      'arp:pod.1:q:0': `[${message('a')}, "", "q"]`,
      'arp:pod.1:q:1': '["no \\"json\\"", "", "q"]',
    });
    await worker.settle([done(first!)]);
    expect(await client.hkeys(worker.book)).toEqual([second!.tag]);
    expect(await client.zrange(worker.book.replace('unacked', 'unacked_index'), '0', '-1')).toEqual([second!.tag]);
  });

  test('requeues messages unchanged, at the front of their priority list', async () => {
    const { client, send, worker } = await lab();
    const odd = ['no "json"', 'ü\n'];
    await client.lpush('q', ...odd);
    await client.lpush('q\x06\x166', message('low', 6));
    const taken = await worker.claim(9);
    await send('later');
    await worker.requeue(taken);
    expect(await client.lrange('q', 0, -1)).toEqual([message('later'), odd[1], odd[0]]);
    expect(await client.lrange('q\x06\x166', 0, -1)).toEqual([message('low', 6)]);
    expect(await client.hlen(worker.book)).toBe(0);
  });

  test('has its messages requeued in order when its pod is gone, even if there are more than ten', async () => {
    const { client, send, broker, worker } = await lab();
    const ids = Array.from({ length: 12 }, (_each, at) => `n${at}`);
    await send(...ids);
    await worker.claim(12);
    expect(await broker.retire('pod', 'Stopped')).toBe(12);
    expect((await client.lrange('q', 0, -1)).map(messageId).toReversed()).toEqual(ids);
  });

  test('gets no message once its pod is marked for scale-down', async () => {
    const { send, broker, worker } = await lab();
    await send('a');
    await broker.cordon(['pod'], 60_000);
    expect([await worker.claim(9), worker.isCordoned]).toEqual([[], true]);
    await broker.uncordon(['pod']);
    expect([idsOf(await worker.claim(9)), worker.isCordoned]).toEqual([['a'], false]);
  });

  test('learns on taking a message that the task was cancelled', async () => {
    const { client, send, worker } = await lab();
    await send('a', 'b');
    await client.zadd('arp:marked', 1, 'b');
    expect((await worker.claim(9)).map(({ isWithdrawn }) => isWithdrawn)).toEqual([undefined, true]);
  });

  test(`shares the limits of a queue with a ${other} worker`, async () => {
    const { send, broker, worker } = await lab();
    const neighbour = await openTaker(other, 'other', ['q']);
    await send('a', 'b', 'c', 'd', 'e');
    await broker.setRules(new Map([['q', { isPaused: true }]]));
    expect(await worker.claim(9)).toEqual([]);
    await broker.setRules(new Map([['q', { maxInFlight: 2 }]]));
    const theirs = await neighbour.claim(1);
    expect(idsOf(await worker.claim(9))).toEqual(['b']);
    await neighbour.settle(theirs.map(done));
    expect(idsOf(await worker.claim(9))).toEqual(['c']);
    await broker.setRules(new Map([['q', { everyMs: 3_600_000 }]]));
    expect(idsOf([...(await worker.claim(9)), ...(await neighbour.claim(9))])).toEqual(['d']);
  });

  test('still gets messages despite a Redis key of the wrong type, two queues that share a list, and a Redis that is out of memory', async () => {
    const { client, worker } = await lab(['q', 'q\x06\x163']);
    await client.set('q', 'no list');
    await client.lpush('q\x06\x163', message('a'), message('b'));
    await client.config('SET', 'maxmemory', '1');
    onTestFinished(async () => {
      await client.config('SET', 'maxmemory', '0');
    });
    expect(idsOf(await worker.claim(9))).toEqual(['a', 'b']);
    expect(await client.hlen(worker.book)).toBe(2);
  });

  test("gets the same messages again, in order, if Redis's reply to its request was lost", async () => {
    const { client, link, worker } = await lab();
    const texts = [message('first'), 'no "json"', message('last')];
    await client.lpush('q', ...texts);
    const answer = link.hold('answer', (data) => data.includes('first'));
    const lost = worker.claim(2);
    const held = await answer;
    expect(await client.hlen(worker.book)).toBe(2);
    held.cut();
    await expect(lost).rejects.toThrow(unanswered);
    expect((await claimAgain(worker, 3)).map(({ text }) => text)).toEqual(texts);
    expect(await client.hlen(worker.book)).toBe(3);
  });

  test('loses no message to a timed-out fetch request that reaches Redis late', async () => {
    const { client, link, send, worker } = await lab();
    const request = link.hold('request', (data) => data.includes('"atWork"'));
    const lost = worker.claim(2);
    (await request).cut();
    await expect(lost).rejects.toThrow(unanswered);
    await send('first');
    await claimAgain(worker, 1);
    await send('second');
    await (await request).arrive();
    expect(await client.llen('q')).toBe(1);
    expect(idsOf(await worker.claim(9))).toEqual(['second']);
  });

  test('stops counting a finished task against `maxInFlight` after a reconnect, if Redis has lost the acknowledgement', async () => {
    const { client, send, broker, worker } = await lab();
    await broker.setRules(new Map([['q', { maxInFlight: 2 }]]));
    await send('ended', 'running', 'next');
    const [ended, running] = await worker.claim(9);
    const before = await client.hgetall(worker.book);
    await worker.settle([done(ended!)]);
    await client.hset(worker.book, before);
    expect(await worker.claim(9), 'the connection stands, so nothing was lost').toEqual([]);
    await client.call('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
    const again = await claimAgain(worker, 1);
    expect(idsOf(again)).toEqual(['ended']);
    expect((await client.hkeys(worker.book)).sort()).toEqual([running!.tag, again[0]!.tag].sort());
    await worker.settle(again.map(done));
    expect(idsOf(await worker.claim(9))).toEqual(['next']);
  });

  test('requeues messages later if Redis refused writes at first', async () => {
    const { client, send, worker } = await lab();
    await send('first', 'second');
    const taken = await worker.claim(2);
    await client.config('SET', 'min-replicas-to-write', '1');
    onTestFinished(async () => {
      await client.config('SET', 'min-replicas-to-write', '0');
    });
    await expect(worker.requeue(taken)).rejects.toThrow('NOREPLICAS');
    await expect(worker.claim(2)).rejects.toThrow('NOREPLICAS');
    await client.config('SET', 'min-replicas-to-write', '0');
    expect(idsOf(await worker.claim(2))).toEqual(['first', 'second']);
  });
});
