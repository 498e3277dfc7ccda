import { expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { revokeRequest } from '#core/celery/control/control-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { parseConnection } from '#core/connection/connection.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { messageId, messagePriority } from '#io/brokers/message-text.ts';
import { openOperatorBroker } from '#io/brokers/open.ts';
import { openConsumer } from '#io/brokers/open-consumer.ts';
import type { RedisFixture } from '../../support/redis/fixture.ts';
import { formatPositions, searchAll } from '../../support/runs/waiting-search.ts';

const within = { timeout: 60_000 };
export const HOUR = 3_600_000;
export const eta = '2100-01-01T00:00:00+00:00';
let last = 0;

export function textOf(queue: string, id: string, priority = 0, itsEta: string | null = eta): string {
  const argsText = '[]' as JsonText;
  const kwargsText = '{}' as JsonText;
  return encodeTaskMessage({ id, task: 't', argsText, kwargsText, queue, priority, eta: itsEta, deliveryTag: id });
}

/** The operator's broker and a worker's, on a queue and a prefix of their own. */
async function openLab(redis: RedisFixture, url: string) {
  const queue = `later${(last += 1)}`;
  const prefixKey = url === redis.url() ? 'keyPrefix' : 'resultKeyPrefix';
  const settings = parseConnection({ broker: url, results: redis.url(), [prefixKey]: `${queue}:` });
  if (!settings.ok) throw new Error(settings.error.message);
  const { keyPrefix: prefix, amqp } = settings.value;
  const client = redis.client();
  const open = () => redis.client();
  const opened = await openOperatorBroker(settings.value, { client, db: 0, prefix, runId: '', openSubscriber: open });
  if (!opened.ok) throw new Error(opened.error.message);
  const { broker } = opened.value;
  await broker.prepare?.({ queue });
  await broker.schedule.setTrusted?.(new Map([[queue, true]]));
  const results = { db: 0, prefix: '', expiresSeconds: 60 };
  const about = { ca: undefined, name: 'test', resultPrefix: '', onError: () => undefined };
  const place = { client, db: 0, prefix, amqp, openBlocking: open };
  const worker = await openConsumer({ ...place, ...about, queues: [queue], podUid: 'pod', results });
  onTestFinished(async () => {
    await Promise.all([worker.close(), broker.close()]);
  });
  const { consumer } = worker;
  const schedule = consumer.schedule!;
  const send = (id: string, priority = 0, itsEta: string | null = eta): Promise<void> => {
    const destination = { broker: 'arpeggio', queue, priority: undefined, isForCelery: false } as const;
    return broker.publish([{ destination, message: textOf(queue, id, priority, itsEta) }]);
  };
  const claim = async (): Promise<Delivery> => {
    for (;;) {
      const [delivery] = await consumer.claim(1);
      if (delivery !== undefined) return delivery;
      await consumer.awaitWork(AbortSignal.timeout(200));
    }
  };
  const store = async (delivery: Delivery, delayMs: number, itsEta = eta): Promise<unknown> => {
    const id = messageId(delivery.text) ?? '';
    return (await schedule.store([{ delivery, id, retries: 0, eta: itsEta, delayMs }]))[0];
  };
  const later = async (id: string, delayMs = HOUR, priority = 0): Promise<unknown> => {
    await send(id, priority);
    return store(await claim(), delayMs);
  };
  const counts = async (): Promise<object> => {
    const { waiting, taken, schedule: read } = await broker.readDepths({ queues: [queue], podUids: [] });
    return { waiting: waiting.get(queue), taken: taken?.length, scheduled: read?.counts.get(queue) ?? 0 };
  };
  const releaseUntil = (expected: object): Promise<void> =>
    expect.poll(() => schedule.release([queue]).then(counts), within).toEqual(expected);
  const keysLeft = async (): Promise<string[]> =>
    (await client.keys(`${prefix}arp:eta:*`)).filter((key) => !key.endsWith(':trusted'));
  return { queue, broker, schedule, send, claim, store, later, counts, releaseUntil, keysLeft };
}

/** What the schedule of etas does with every broker. */
export function scheduleSuite(name: 'Redis' | 'RabbitMQ', redis: RedisFixture, url: () => string): void {
  const lab = () => openLab(redis, url());

  test('reading the etas of a sample of queued messages removes no message from the queue', async () => {
    const { queue, broker, send, claim } = await lab();
    expect(await broker.schedule.sampleEtas(queue)).toEqual([]);
    await redis
      .client()
      .mset(...['early', 'work'].flatMap((id) => [`${queue}:celery-task-meta-${id}`, '{"status": "SUCCESS"}']));
    await send('early');
    expect(await broker.schedule.sampleEtas(queue)).toEqual([eta]);
    await send('work', 0, null);
    expect(await broker.schedule.sampleEtas(queue)).toEqual(name === 'Redis' ? [eta, ''] : ['']);
    expect([await claim(), await claim()].map(({ text }) => messageId(text))).toEqual(
      name === 'Redis' ? ['early', 'work'] : ['work', 'early'],
    );
  });

  test('the store for delayed messages reports the due times of the messages that are due in the next minutes', async () => {
    const { queue, broker, later } = await lab();
    await later('in an hour');
    await later('in ten minutes', 600_000);
    const { nowMs, dueAtMs } = await broker.schedule.upcoming(queue, 1_800_000);
    expect(dueAtMs.map((atMs) => Math.ceil((atMs - nowMs - 10) / 300_000))).toEqual([2]);
  });

  test('the store for delayed messages reports which of its messages expire, and how long after their eta', async () => {
    const { queue, broker, later, store, claim } = await lab();
    await later('lasting', 300_000);
    const message = textOf(queue, 'expiring').replace('"expires":null', '"expires": "2100-01-01T01:00:10.5+01:00"');
    await broker.publish([
      { destination: { broker: 'arpeggio', queue, priority: undefined, isForCelery: false }, message },
    ]);
    await store(await claim(), 600_000);
    const { nowMs, dueAtMs, expiresAfterMs } = await broker.schedule.expiring(queue, 1_800_000);
    expect([dueAtMs.map((atMs) => Math.round((atMs - nowMs) / 300_000)), expiresAfterMs]).toEqual([[2], [10_500]]);
    expect((await broker.schedule.expiring(queue, 400_000)).dueAtMs).toEqual([]);
  });

  test('a message with a future eta moves from its worker to the store for delayed messages, and returns to its queue unchanged when due', async () => {
    const { queue, schedule, claim, later, counts, releaseUntil } = await lab();
    expect([await later('tomorrow'), await later('soon', 1, 3)]).toEqual(['Stored', 'Stored']);
    expect(await counts()).toEqual({ waiting: 0, taken: 0, scheduled: 2 });
    await releaseUntil({ waiting: 1, taken: 0, scheduled: 1 });
    expect(await schedule.release([queue])).toBeGreaterThan(HOUR / 2);
    const { text } = await claim();
    expect(messageId(text)).toBe('soon');
    expect(JSON.parse(text)).toMatchObject({ headers: { eta } });
    if (name === 'Redis') expect([text, messagePriority(text)]).toEqual([textOf(queue, 'soon', 3), 3]);
  });

  test('the store for delayed messages keeps one copy of a message stored twice, but two if the same id has different etas', async () => {
    const { send, claim, store, counts } = await lab();
    await send('same');
    const delivery = await claim();
    await store(delivery, HOUR);
    await store(delivery, HOUR);
    expect(await counts()).toMatchObject({ scheduled: 1 });
    await send('same');
    await store(await claim(), HOUR, '2101-01-01T00:00:00+00:00');
    expect(await counts()).toMatchObject({ scheduled: 2 });
  });

  test('the store for delayed messages finds and removes messages by task id, and keeps nothing of a removed message', async () => {
    const { queue, broker, later, keysLeft } = await lab();
    await later('step');
    const ids = new Set(['step']);
    expect(await broker.find(queue, ids)).toEqual(ids);
    expect(await broker.withdraw(queue, ids)).toEqual(ids);
    expect(await keysLeft()).toEqual([]);
  });

  test('a revoked message that is waiting for its eta is delivered to a worker at once, flagged to be discarded', async () => {
    const { broker, claim, later, releaseUntil } = await lab();
    await later('ab');
    await later('a');
    await broker.schedule.storeRevoke(revokeRequest(['a', 'early'], false));
    await releaseUntil({ waiting: 1, taken: 0, scheduled: 1 });
    const delivery = await claim();
    expect([messageId(delivery.text), delivery.isWithdrawn]).toEqual(['a', true]);
    expect(await later('early')).toBe('Revoked');
  });

  test('the store for delayed messages returns all messages to their queue when turned off, and accepts messages again when turned on', async () => {
    const { queue, broker, claim, store, later, counts } = await lab();
    await later('one');
    await broker.schedule.setEnabled(queue, false);
    await broker.schedule.releaseAll();
    await expect.poll(counts, within).toEqual({ waiting: 1, taken: 0, scheduled: 0 });
    const delivery = await claim();
    expect(await store(delivery, HOUR)).toBe(name === 'Redis' ? 'Off' : 'Hold');
    await broker.schedule.setEnabled(queue, true);
    expect(await later('two')).toBe('Stored');
  });

  test('messages that wait for their eta do not count against the rate limit or `maxInFlight` of their queue', async () => {
    const { queue, broker, later, send, claim } = await lab();
    await broker.records.setRules(new Map([[queue, { isPaused: false, maxInFlight: 1, everyMs: HOUR }]]));
    await later('one');
    await later('two');
    await send('now');
    expect(messageId((await claim()).text)).toBe('now');
  });

  test('the store for delayed messages lists its messages by due time, and lets a user delete or purge them', async () => {
    const { queue, broker, schedule, later, keysLeft } = await lab();
    for (const [id, hours] of Object.entries({ c: 3, a: 1, b: 2 })) await later(id, hours * HOUR);
    const { waiting } = broker.contentsOf(queue);
    expect(formatPositions(await searchAll(waiting))).toEqual(['1 a', '2 b', '3 c']);
    expect(formatPositions(await searchAll(waiting, { matches: ({ id }) => id === 'b', drops: true }))).toEqual([
      '2 b',
    ]);
    for (const drop of await broker.records.unfinishedDrops(0)) await drop.forget();
    const [first, second] = await Promise.all(['w@1', 'w@2'].map((worker) => schedule.listFor(worker, [queue])));
    expect([first?.map(messageId), second]).toEqual([['a', 'c'], []]);
    await waiting.purge();
    expect((await keysLeft()).filter((key) => !key.includes(':speaker:'))).toEqual([]);
  });
}
