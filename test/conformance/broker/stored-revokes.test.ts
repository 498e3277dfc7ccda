/** Stored revokes, and messages that count for no limit, for the scripts with which both runtimes take messages. */
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { isRevoke, revokeRequest } from '#core/celery/control/control-message.ts';
import { mergedHeader, uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { replacedCallsHeader, revokeUniqueCommand } from '#core/celery/headers/running-primary.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { endUniqueLua } from '#io/brokers/lua-scripts.ts';
import { messageId } from '#io/brokers/message-text.ts';
import { QueueLists } from '#io/brokers/redis/queue-lists.ts';
import { RedisSchedule } from '#io/brokers/redis/redis-schedule.ts';
import { revokesOnRedis } from '#io/brokers/revokes/redis-revokes.ts';
import type { QueueActivity } from '#io/brokers/schedule.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { call, headerOf, idsOf, ofTenant, openLab, type Rules } from '../keyed-queues/keyed-queues-lab.ts';
import { startLauncherTakers } from '../launcher-consumers.ts';
import { queue as rabbitQueue, startLauncher, typeScriptTaker } from '../rabbitmq-in-flight/consumers.ts';
import type { Taker } from './suspects-suite.ts';

const redis = redisFixture();
const keys = new BrokerKeys('');
const key = 'kwargs.tenant';
const hour = 3_600_000;
const expired = { expires: '2020-01-01T01:00:00+01:00' };
const stamped = (campaign: unknown): object => ({ stamped_headers: ['campaign'], stamps: { campaign } });
let launcher: Awaited<ReturnType<typeof startLauncherTakers>>;
let rabbitLauncher: Awaited<ReturnType<typeof startLauncher>>;

beforeAll(async () => {
  [launcher, rabbitLauncher] = await Promise.all([startLauncherTakers(), startLauncher()]);
}, 180_000);
afterAll(() => Promise.all([launcher.stop(), rabbitLauncher.stop()]));
beforeEach(() => redis.client().flushall());

/** The ids, with `!` after those that the worker is told to discard. */
const shown = (taken: readonly Delivery[]): string =>
  taken.map(({ text, isWithdrawn }) => `${messageId(text)}${isWithdrawn === true ? '!' : ''}`).join(' ');

function openRevokes() {
  const client = redis.client();
  const options = { client, prefix: '', lists: new QueueLists({ client, prefix: '' }) };
  const schedule = new RedisSchedule(options);
  const { storeRevoke, expireRevokes } = revokesOnRedis(schedule, options);
  return {
    schedule,
    revokeUnique: (id: string) => storeRevoke({ ...revokeRequest([id]), method: revokeUniqueCommand }),
    revoke: (...ids: string[]) => storeRevoke(revokeRequest(ids, false)),
    revokeStamps: (headers: unknown) =>
      storeRevoke({ ...revokeRequest([]), method: 'revoke_by_stamped_headers', arguments: { headers } }),
    expire: (activity: QueueActivity) => expireRevokes(new Map([['jobs', activity]])),
    /** Moves all that is stored about revokes into the past. */
    pass: async (ms: number): Promise<void> => {
      for (const set of [keys.revoked, keys.discarded('jobs'), keys.revokeMarks('jobs'), keys.marked])
        for (const member of await client.zrange(set, '0', '-1'))
          await client.zincrby(set, set === keys.marked ? -ms / 1_000 : -ms, member);
    },
  };
}

describe.each(['TypeScript', 'Celery'])('a %s worker on a Redis broker', (runtime) => {
  async function lab(rules: Rules = {}) {
    const opened = await openLab(() => redis.client(), rules);
    const python = runtime === 'Celery' ? await launcher.open(redis.url(), opened.broker, 'pod', ['jobs']) : undefined;
    onTestFinished(() => python?.close());
    const taker: Taker = python ?? (await opened.worker());
    const take = async (most = 50): Promise<readonly Delivery[]> => {
      const taken = await taker.claim(most);
      await taker.settle(taken.map(({ tag }) => ({ publications: [], results: [], deadLetters: [], tag })));
      return taken;
    };
    return { ...opened, ...openRevokes(), taker, take };
  }

  test.each<[string, Rules]>([
    ['plain', {}],
    ['keyed', { perKey: { key } }],
  ])(
    'learns which messages of a %s queue were revoked before the worker started, by task id or by stamped header',
    async (_kind, rules) => {
      const { send, take, revoke, revokeStamps } = await lab(rules);
      await revoke('a1', 'a4');
      await revokeStamps({ campaign: ['spring', 7] });
      await revokeStamps(['campaign=autumn']);
      await send([ofTenant('a1'), ofTenant('a2'), ofTenant('a3', stamped('spring')), ofTenant('a4')]);
      await send(
        [stamped(['other', 7]), stamped('7'), stamped('autumn')].map((each, at) => ofTenant(`a${at + 5}`, each)),
      );
      expect(shown(await take())).toBe('a1! a2 a3! a4! a5! a6 a7!');
    },
  );

  test("recognizes a revoked task id that needs JSON escaping, and a revoked id in a message of Celery's protocol 1", async () => {
    const { send, take, revoke } = await lab();
    await revoke('grün', 'old');
    const ofProtocol1 = JSON.stringify({ body: '', headers: {}, properties: { correlation_id: 'old' } });
    await send([call('grün').replace('ü', '\\u00fc'), ofProtocol1]);
    expect((await take()).map(({ isWithdrawn }) => isWithdrawn)).toEqual([true, true]);
  });

  test("gets a revoked `unique` call at once in order to discard it, without waiting for the call's `debounce` delay", async () => {
    const { send, tend, take, revoke } = await lab({ unique: [{ task: 'work', keep: 'Last', debounce: '1h' }] });
    await send(['a', 'b', 'c'].map((id) => call(id)));
    expect(await tend()).toMatchObject({ parked: 3, startable: 0 });
    await revoke('c', 'a');
    expect(await tend()).toMatchObject({ parked: 3, startable: 1 });
    expect(shown(await take())).toBe('c! a!');
    expect(await tend()).toMatchObject({ parked: 1, startable: 0 });
  });

  test("discards hundreds of revoked messages without waiting for the queue's rate limit or the `perKey` rate limit", async () => {
    const { send, tend, take, revoke, client } = await lab({ rateLimit: '1/h', perKey: { key, rateLimit: '1/h' } });
    const ids = Array.from({ length: 450 }, (_each, at) => `a${at}`);
    await send([...ids, 'alive'].map((id) => ofTenant(id)));
    await tend();
    expect(shown(await take())).toBe('a0');
    const rates = () =>
      Promise.all([client.get(`${keys.traffic}:next:jobs`), client.zscore(`${keys.keyQueues('jobs')}started`, '=a')]);
    const before = await rates();
    await revoke(...ids);
    expect(shown(await take(500))).toBe(`${ids.slice(1).join('! ')}!`);
    expect(await rates()).toEqual(before);
    expect(await tend()).toMatchObject({ parked: 1 });
  });

  test.each<[string, Rules]>([
    ['the queue', { rateLimit: '1/h' }],
    ['a key', { perKey: { key, rateLimit: '1/h', maxInFlight: 1 } }],
    ['a queue with keys', { rateLimit: '1/h', perKey: { key } }],
  ])('does not spend the rate limit of %s on revoked or expired messages', async (_what, rules) => {
    const { send, take, revoke } = await lab(rules);
    await revoke('a1');
    const nested = { custom: expired, expires: '2100-01-01T00:00:00Z' };
    await send([ofTenant('a1'), ofTenant('a2', expired), ofTenant('a3', expired), ofTenant('a4', nested)]);
    await send([ofTenant('a5')]);
    expect(shown(await take())).toBe('a1! a2 a3 a4');
    expect(await take()).toEqual([]);
  });

  test('discards revoked messages at the front of a rate-limited queue without waiting for the rate limit, unless the queue is paused', async () => {
    const { send, take, revoke, setRules } = await lab({ rateLimit: '1/h' });
    await send([call('a'), call('b'), call('c', '[]', '{}', expired), call('d')]);
    expect(idsOf(await take())).toBe('a');
    await revoke('b');
    await setRules({ rateLimit: '1/h', paused: true });
    expect(await take()).toEqual([]);
    await setRules({ rateLimit: '1/h' });
    expect(shown(await take())).toBe('b! c');
  });

  test('runs the duplicate of an expired `unique` call without waiting for the rate limit', async () => {
    const { send, take } = await lab({ perKey: { key, rateLimit: '1/h' }, unique: [{ task: 'work' }] });
    await send([ofTenant('a1', expired), ofTenant('a2')]);
    expect(idsOf(await take())).toBe('a1 a2');
  });

  test.each<[string, Rules]>([
    ['plain', {}],
    ['keyed', { perKey: { key } }],
  ])(
    'runs a new message with a previously revoked task id in a %s queue, after the revoked message was discarded',
    async (_kind, rules) => {
      const { send, tend, take, revoke, expire, pass, client } = await lab(rules);
      await send([ofTenant('a')]);
      await tend();
      await revoke('a');
      expect(shown(await take())).toBe('a!');
      await pass(60_000);
      // The message may come back from a lost worker.
      expect(await expire('Backlog')).toBe('Done');
      await send([ofTenant('a')]);
      expect(shown(await take())).toBe('a!');
      await pass(60_000);
      expect(await expire('Idle')).toBe('NoneLeft');
      expect(
        await client.exists(
          keys.revoked,
          keys.marked,
          keys.revokeCutoffs,
          keys.revokeMarks('jobs'),
          keys.discarded('jobs'),
        ),
      ).toBe(0);
      await send([ofTenant('a')]);
      expect(shown(await take())).toBe('a');
    },
  );

  test.each([
    { hours: 2, activity: 'Idle', taken: 'a!' },
    { hours: 2, activity: 'Active', taken: 'a!' },
    { hours: 4, activity: 'Idle', taken: 'a' },
    { hours: 4, activity: 'Active', taken: 'a' },
    { hours: 167, activity: 'Backlog', taken: 'a!' },
    { hours: 169, activity: 'Backlog', taken: 'a' },
  ] as const)(
    'forgets a revoke within four hours, or a week if the queue has a backlog (after $hours hours, queue state $activity, delivers $taken)',
    async ({ hours, activity, taken }) => {
      const { send, take, revoke, expire, pass } = await lab();
      await revoke('a');
      await pass(hours * hour);
      await expire(activity);
      await send([call('a')]);
      expect(shown(await take())).toBe(taken);
    },
  );
});

/** The queue `jobs` with one TypeScript worker. */
async function openWithWorker(rules: Rules) {
  const lab = await openLab(() => redis.client(), rules);
  const revokes = openRevokes();
  const worker = await lab.worker();
  const take = async (most = 50): Promise<string> => {
    const taken = await worker.claim(most);
    await worker.end(taken);
    return shown(taken);
  };
  /** Sends a message through the schedule. `meanwhile` runs while it is there. */
  const viaSchedule = async (id: string, headers: object, meanwhile?: () => Promise<unknown>): Promise<void> => {
    const eta = '2020-01-01T00:00:00Z';
    await lab.send([call(id, '[]', '{}', { ...headers, eta })]);
    const [delivery] = await worker.claim(1);
    await revokes.schedule.store([{ delivery: delivery!, id, retries: 0, eta, delayMs: 0 }]);
    await meanwhile?.();
    await expect.poll(() => revokes.schedule.releaseAll()).toBe(Infinity);
  };
  return { ...lab, ...revokes, take, viaSchedule };
}

const scheduledUnique: Rules = { unique: [{ task: 'work', includeScheduled: true }] };
const farEta = { eta: '2100-01-01T00:00:00Z' };

describe('a day after a revoke, in a queue that is never idle', () => {
  test('the revoked task id can run again, even if an unrelated `unique` call has been waiting the whole day', async () => {
    const { send, tend, take, revoke, pass, expire } = await openWithWorker(scheduledUnique);
    await send([call('loop', '[1]', '{}', farEta)]);
    await tend();
    await revoke('nightly');
    await pass(24 * hour);
    await expire('Active');
    await send([call('nightly')]);
    expect(await take()).toBe('nightly');
  });

  test('a revoked message that is still waiting under `perKey` is discarded', async () => {
    const { send, tend, take, revoke, pass, expire } = await openWithWorker({ perKey: { key } });
    await send([ofTenant('a1')]);
    await revoke('a1');
    await tend();
    for (let days = 0; days < 2; days += 1) {
      await pass(24 * hour);
      await expire('Active');
    }
    expect(await take()).toBe('a1!');
  });

  test('a revoke by stamped header still applies to an old message waiting under `perKey`, and ends once that message is delivered', async () => {
    const { send, tend, take, revokeStamps, pass, expire } = await openWithWorker({ perKey: { key } });
    await send([ofTenant('a1', stamped('spring'))], 6);
    await tend();
    await revokeStamps({ campaign: 'spring' });
    await pass(24 * hour);
    await expire('Active');
    await send([ofTenant('b1')]);
    await tend();
    await expire('Active');
    expect(await take()).toBe('b1 a1!');
    await send([ofTenant('a2', stamped('spring'))]);
    await tend();
    await expire('Active');
    expect(await take()).toBe('a2');
  });

  test('a revoke by stamped header applies to a message that was already waiting for its eta, but not to a new message with an eta', async () => {
    const { take, viaSchedule, revokeStamps, pass, expire } = await openWithWorker({});
    await viaSchedule('old', stamped('spring'), async () => {
      await revokeStamps({ campaign: 'spring' });
      await pass(24 * hour);
      await expire('Active');
    });
    expect(await take()).toBe('old!');
    await viaSchedule('new', stamped('spring'));
    expect(await take()).toBe('new');
  });

  test.each(['purged', 'revoked again after its discard'])(
    'the revoked task id can run again if its message was %s',
    async (how) => {
      const { send, tend, take, revoke, pass, expire, lines, client } = await openWithWorker({ perKey: { key } });
      await send([ofTenant('a')]);
      await tend();
      await revoke('a');
      await (how === 'purged' ? lines.withdraw('jobs', ['a']) : take());
      await pass(60_000);
      if (how !== 'purged') await revoke('a');
      await pass(24 * hour);
      await expire('Active');
      expect(await client.exists(keys.marked, keys.revokeMarks('jobs'))).toBe(0);
      await send([ofTenant('a')]);
      expect(await take()).toBe('a');
    },
  );
});

test('every kind of revoke is stored even while Redis is out of memory', async () => {
  const { send, take, revoke, revokeStamps, revokeUnique, client } = await openWithWorker({});
  const many = Array.from({ length: 20 }, (_each, at) => `many${at}`);
  await send([call('a'), call('many0'), call('b', '[]', '{}', stamped('spring')), call('c')]);
  await client.config('SET', 'maxmemory', '1');
  const stored = await Promise.allSettled([
    revoke('a'),
    revoke(...many),
    revokeStamps({ campaign: 'spring' }),
    revokeUnique('c'),
  ]);
  await client.config('SET', 'maxmemory', '0');
  expect(stored.filter(({ status }) => status === 'rejected')).toEqual([]);
  expect(await take()).toBe('a! many0! b! c!');
});

test('revoking a waiting `unique` call lets its duplicate run, even if only a worker, and not the operator, receives the revoke', async () => {
  const { send, tend, take, schedule } = await openWithWorker(scheduledUnique);
  await send([call('a', '[]', '{}', farEta)]);
  await tend();
  await schedule.revoke(['a']);
  await send([call('b')]);
  expect(await take()).toBe('a! b');
});

describe('the `revoke_unique` remote control command', () => {
  test('revokes a waiting call together with its duplicates, even if only the operator receives the command', async () => {
    const { send, tend, revokeUnique, worker } = await openWithWorker(scheduledUnique);
    expect(isRevoke({ ...revokeRequest(['b']), method: revokeUniqueCommand })).toBe(true);
    await send(['a', 'b'].map((id) => call(id, '[]', '{}', farEta)));
    await tend();
    await revokeUnique('b');
    const [merged, named] = await (await worker('other')).claim(9);
    expect(JSON.parse(headerOf(merged, mergedHeader))).toMatchObject({ isRevoked: true });
    expect(shown([merged!, named!])).toBe('a b!');
  });

  test('also discards the queued tasks that the revoked call started with `replace()`', async () => {
    const { send, take, revokeUnique, worker, client } = await openWithWorker({ unique: [{ task: 'work' }] });
    await send([call('a')]);
    const first = await worker('other');
    const taken = await first.claim(1);
    const header = headerOf(taken[0], uniqueHeader);
    await client.eval(endUniqueLua, 0, '', header, 'a', 'Replaced');
    await first.end(taken);
    const step = (id: string, calls: string): string =>
      call(id, '[]', '{}', { task: 'step', [replacedCallsHeader]: calls });
    const of = (id: string): string => JSON.stringify([[header, id, 'Step']]);
    await send([step('x', of('a')), step('y', of('another')), step('z', '[7, {')]);
    await revokeUnique('a');
    expect(await take()).toBe('x! y z');
  });
});

test('a revoke without `terminate` does not stop a running task, and does not undo the earlier cancellation of another task', async () => {
  const { send, worker, broker, client } = await openLab(() => redis.client(), { perKey: { key } });
  const { revoke, expire, pass } = openRevokes();
  const taker = await worker();
  await send([ofTenant('runs'), ofTenant('cancelled')]);
  await taker.claim(1);
  await broker.revoke(new Set(['cancelled']));
  await revoke('runs', 'cancelled');
  expect(shown(await taker.claim(1))).toBe('cancelled!');
  await pass(60_000);
  await expire('Idle');
  expect(await client.zrange(keys.marked, '0', '-1')).toEqual(['cancelled']);
});

describe.each(['TypeScript', 'Celery'])('a %s worker on a RabbitMQ broker', (runtime) => {
  const open = () =>
    runtime === 'Celery' ? rabbitLauncher.open('Current', redis.url(), 'pod') : typeScriptTaker(redis.client(), 'pod');

  test.each([undefined, { everyMs: hour }])(
    'discards revoked messages whether or not the queue has a rate limit: %o',
    async (rules) => {
      const worker = await open();
      const { revoke, revokeStamps } = openRevokes();
      const { broker } = await openLab(() => redis.client(), {});
      await broker.setRules(new Map([[rabbitQueue, rules]]));
      await revoke('a');
      await revokeStamps({ campaign: 'spring' });
      const texts = [
        ofTenant('a'),
        ofTenant('b', stamped('spring')),
        ofTenant('c', expired),
        ofTenant('d'),
        ofTenant('e'),
      ];
      const verdicts: string[] = [];
      for (const text of texts) verdicts.push(await worker.take(text.replace('{', '{"content-encoding":"utf-8",')));
      expect(verdicts).toEqual(['Withdrawn', 'Withdrawn', 'Run', 'Run', rules === undefined ? 'Run' : 'Shut']);
    },
  );
});
