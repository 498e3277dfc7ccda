import type { Redis } from 'ioredis';
import { beforeEach, describe, expect, test } from 'vitest';
import { mergedHeader, uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import * as current from '#io/brokers/lua-scripts.ts';
import { openRedisConsumer } from '#io/brokers/redis/redis-consumer.ts';
import { SeededRandom } from '../../../tools/simulation/kernel/seeded-random.ts';
import { lastRelease } from '../../released/releases.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { ScriptedQueue, scriptsOf, type Taken } from '../scripted-queue.ts';
import { call, headerOf, idsOf, ofTenant, openLab, type Rules } from './keyed-queues-lab.ts';

const redis = redisFixture();
beforeEach(() => redis.client().flushall());

const keys = new BrokerKeys('');
const base = keys.keyQueues('jobs');
const perKey = { key: 'kwargs.tenant' };
const unique = [{ task: 'work' }];

/** The calls of one command, or of all, since the statistics were reset. */
async function callsOf(client: Redis, command = String.raw`\w+`): Promise<number> {
  const found = (await client.info('commandstats')).matchAll(
    new RegExp(String.raw`cmdstat_${command}:calls=(\d+)`, 'g'),
  );
  return [...found].reduce((sum, [, calls]) => sum + Number(calls), 0);
}

describe('a queue with `perKey` or `unique` that has no backlog', () => {
  // The counts include the send and the acknowledgement. Without rules they are 3.3, and 21 for one task at a time.
  test.each<[string, Rules, { batch: number; tenants: number }, number]>([
    ['perKey', { perKey }, { batch: 64, tenants: 64 }, 8],
    ['perKey and one busy key', { perKey }, { batch: 64, tenants: 1 }, 8],
    ['maxInFlight for each key', { perKey: { ...perKey, maxInFlight: 1 } }, { batch: 64, tenants: 64 }, 10],
    ['unique', { unique }, { batch: 64, tenants: 64 }, 13],
    ['perKey, one task at a time', { perKey }, { batch: 1, tenants: 1 }, 52],
    ['unique, one task at a time', { unique }, { batch: 1, tenants: 1 }, 60],
  ])('needs few Redis commands per task with %s', async (_, rules, { batch, tenants }, maxCommands) => {
    const { client, send, worker, lines } = await openLab(() => redis.client(), rules);
    const consumer = await worker();
    const runBatch = async (round: number): Promise<void> => {
      const argumentsOf = (at: number) => [`[${round}, ${at}]`, `{"tenant": "t${round}-${at % tenants}"}`] as const;
      await send(Array.from({ length: batch }, (_each, at) => call(`${round}-${at}`, ...argumentsOf(at))));
      const taken = await consumer.claim(64);
      expect(taken).toHaveLength(batch);
      const ends = taken.map((each) => ({ header: headerOf(each, uniqueHeader), id: idsOf([each]) }));
      await Promise.all(
        ends.filter(({ header }) => header).map((end) => lines.endPrimary({ ...end, outcome: () => '' })),
      );
      await consumer.end(taken);
    };
    await runBatch(0);
    await client.config('RESETSTAT');
    for (let round = 1; round <= 10; round += 1) await runBatch(round);
    expect((await callsOf(client)) / (10 * batch)).toBeLessThanOrEqual(maxCommands);
  });

  test('writes the result of a finished `unique` call to Redis for sharing only if duplicates are waiting for that result', async () => {
    const { client, send, worker, lines, tend } = await openLab(() => redis.client(), { unique });
    const consumer = await worker();
    await send(['a1', 'b1', 'c1'].map((id) => ofTenant(id)));
    const taken = await consumer.claim(9);
    await send([ofTenant('b2')]);
    await tend();
    await client.config('RESETSTAT');
    const serialized: string[] = [];
    const end = (header: string, id: string) =>
      lines.endPrimary({ header, id, outcome: () => `${serialized.push(id)}` });
    await Promise.all(taken.map((each) => end(headerOf(each, uniqueHeader), idsOf([each]))));
    expect([await callsOf(client, 'eval(?:sha)?'), serialized, await client.exists(`${base}calls`)]).toEqual([
      2,
      ['b1'],
      0,
    ]);
    expect((await consumer.claim(9)).map((each) => [idsOf([each]), headerOf(each, mergedHeader)])).toEqual([
      ['b2', '1'],
    ]);
  });

  test('opens the per-key queues once to end several `unique` calls that have duplicates', async () => {
    const { client, send, worker, lines } = await openLab(() => redis.client(), { unique });
    const consumer = await worker();
    await send(['a1', 'b1', 'c1', 'a2', 'b2', 'c2'].map((id) => ofTenant(id)));
    const taken = await consumer.claim(9);
    await client.config('RESETSTAT');
    const ends = taken.map((each) => ({ header: headerOf(each, uniqueHeader), id: idsOf([each]) }));
    await Promise.all(ends.map((end) => lines.endPrimary({ ...end, outcome: () => end.id })));
    // Each of the two script calls reads the queue's state once.
    expect(await callsOf(client, 'hmget')).toBe(2);
    const duplicates = await consumer.claim(9);
    expect(duplicates.map((each) => `${idsOf([each])}=${headerOf(each, mergedHeader)}`).join(' ')).toBe(
      'a2=a1 b2=b1 c2=c1',
    );
  });

  test('needs no further claim once it is empty, and lets a worker pipeline its claims while messages are parked', async () => {
    const { send, worker } = await openLab(() => redis.client(), { perKey: { ...perKey, maxInFlight: 1 } });
    const consumer = await worker();
    const ended = { publications: [], results: [{ id: 'a1', text: '{}' }], deadLetters: [], tag: 'tag' };
    const claim = async () => [
      idsOf(await consumer.claim(9)),
      consumer.isDrained,
      consumer.canPipelineClaim?.([ended]),
    ];
    await send([ofTenant('a1')]);
    expect(await claim()).toEqual(['a1', true, false]);
    await send([ofTenant('a2'), ofTenant('b1')]);
    expect(await claim()).toEqual(['b1', false, true]);
  });

  test.each([keys.unacked, `${base}running`, `${base}order`])(
    'keeps its messages if taking one fails because the Redis key %s has the wrong type',
    async (key) => {
      const { client, send, worker } = await openLab(() => redis.client(), { perKey });
      const consumer = await worker();
      await send([ofTenant('a1'), ofTenant('b1')]);
      await client.set(key, 'text');
      await expect(consumer.claim(1)).rejects.toThrow('WRONGTYPE');
      expect(await client.llen('jobs')).toBe(2);
    },
  );

  test('delivers a message only once from a Redis list that two queues share', async () => {
    const { client, broker } = await openLab(() => redis.client(), {});
    const queues = ['jobs', 'jobs\u0006\u00163'] as const;
    await broker.setRules(new Map([['jobs', trafficRulesOf({ perKey })]]));
    await client.lpush(queues[1], ofTenant('a1'));
    const results = { db: 0, prefix: '', expiresSeconds: 60 };
    const openBlocking = () => redis.client();
    const consumer = await openRedisConsumer({
      client,
      openBlocking,
      db: 0,
      prefix: '',
      queues,
      podUid: 'pod',
      results,
    });
    const taken = await consumer.claim(9);
    consumer.close();
    expect(idsOf(taken)).toBe('a1');
  });
});

const released = scriptsOf(lastRelease.commit);
/** `ARPEGGIO_SEQUENCES=1000` tries more after a change of the scripts. */
const sequences = Number(process.env['ARPEGGIO_SEQUENCES'] ?? 25);
const tenants = [
  '"a"',
  '"a"',
  '"a"',
  '"b"',
  '"b"',
  '"c"',
  '"d"',
  '7',
  '{"__type__": "decimal", "__value__": "7"}',
  'null',
];
const headersOf = ({ text }: Taken) => (JSON.parse(text) as { headers: Record<string, string | undefined> }).headers;

test(`a \`unique\` call has the key and the duplicates that Arpeggio ${lastRelease.version} gives it, however its body ends`, async () => {
  const queue = new ScriptedQueue(redis.client());
  await queue.setRules(trafficRulesOf({ perKey, unique }));
  const embed = '{"callbacks": null, "errbacks": null, "chain": null, "chord": null}';
  const bodies = ['a', 'ab', 'abc'].flatMap((tenant) => {
    const body = `[[1, ${embed}], {"tenant": "${tenant}"}, ${embed}]`;
    const withoutObject = body.replace(embed, '0');
    return [body, withoutObject].flatMap((each) => [each, each.replace('1', '2').replaceAll(' ', '')]);
  });
  const sendAll = async (round: string): Promise<void> => {
    for (const [at, body] of bodies.entries())
      await queue.send(JSON.stringify({ ...(JSON.parse(call(`${round}${at}`)) as object), body: btoa(body) }));
  };
  await sendAll('first');
  expect(await queue.take('pod.1', 20, released)).toHaveLength(bodies.length);
  await sendAll('again');
  expect(await queue.take('pod.1', 20)).toEqual([]);
  // The release has not recorded the order of an argument's keys, so those duplicates only wait.
  expect(await queue.tend()).toMatchObject({ merged: bodies.length / 2 });
});

function drawRules(chance: SeededRandom): Rules {
  const limits = chance.pick([{}, {}, { maxInFlight: 1 }, { maxInFlight: 2 }, { maxInFlight: 1, strictOrder: true }]);
  const byKey = { perKey: { ...perKey, ...limits, ...chance.pick([{}, {}, { rateLimit: '40/s' }]) } };
  const options = chance.pick([{}, {}, { key: 'args[0]' }, { includeScheduled: true }, { debounce: '300ms' }]);
  const once = { unique: [{ task: 'once', keep: chance.pick(['First', 'Last'] as const), ...options }] };
  return { ...chance.pick([byKey, once, { ...byKey, ...once }]), ...chance.pick([{}, {}, {}, { maxInFlight: 3 }]) };
}

/** Does the same to a queue that only released workers serve, and to one that workers of both releases serve. */
class Sequence {
  /** Counts the claims that found nothing parked and got messages, by whether they parked some. */
  static readonly claims = { direct: 0, parking: 0 };
  readonly #chance: SeededRandom;
  readonly #clients: readonly [Redis, Redis];
  readonly #queues: readonly [ScriptedQueue, ScriptedQueue];
  readonly #held = new Set<readonly Taken[]>();
  readonly #story: string[];
  #sent = 0;

  constructor(seed: number, clients: readonly [Redis, Redis]) {
    this.#chance = new SeededRandom(seed, 'direct');
    this.#clients = clients;
    this.#story = [`sequence ${seed}`];
    this.#queues = [new ScriptedQueue(clients[0]), new ScriptedQueue(clients[1])];
  }

  async run(): Promise<void> {
    const rules = drawRules(this.#chance);
    this.#story.push(JSON.stringify(rules));
    await this.#both((queue) => queue.setRules(trafficRulesOf(rules)));
    for (let round = 0; round < 25; round += 1) {
      const priority = this.#chance.pick([0, 0, 0, 3]);
      for (let left = this.#chance.pick([0, 1, 2, 4, 6]); left > 0; left -= 1) await this.#send(priority);
      for (let left = this.#chance.between(1, 3); left > 0; left -= 1) await this.#take();
      for (const pair of this.#held) if (this.#chance.happens(0.8)) await this.#end(pair);
      const ms = this.#chance.pick([1, 20, 250, 250, 6_000]);
      for (const queue of this.#queues) queue.nowMs += ms;
    }
  }

  #both<T>(act: (queue: ScriptedQueue, at: number) => Promise<T>): Promise<T[]> {
    return Promise.all(this.#queues.map(act));
  }

  async #send(priority: number): Promise<void> {
    const chance = this.#chance;
    const id = `m${chance.happens(0.05) ? this.#sent : (this.#sent += 1)}`;
    const headers = {
      task: chance.pick(['work', 'once']),
      ...(chance.happens(0.05) ? { eta: new Date(this.#queues[0].nowMs + 200).toISOString() } : {}),
      ...(chance.happens(0.1) ? { region: 'north' } : {}),
    };
    const args = `[${chance.between(1, 5)}]`;
    const tenant = chance.pick(tenants);
    const field = `"priority":${chance.happens(0.05) ? 6 : priority}`;
    const text = call(id, args, `{"tenant": ${tenant}}`, headers).replace('"priority":0', field);
    this.#story.push(`${id}${args}${tenant}${JSON.stringify(headers)}${field}`);
    await this.#both((queue) => queue.send(text));
    if (chance.happens(0.04)) await this.#both((queue) => queue.mark(id));
  }

  async #take(): Promise<void> {
    const chance = this.#chance;
    const worker = chance.pick(['a.1', 'b.1']);
    const most = chance.pick([1, 2, 4, 9, 9]);
    const scripts = chance.pick([current, current, current, released]);
    const expected = await this.#queues[0].take(worker, most, released);
    const wasEmpty = (await this.#clients[1].exists(`${base}texts`)) === 0;
    await this.#clients[1].config('RESETSTAT');
    const taken = await this.#queues[1].take(worker, most, scripts);
    if (wasEmpty && scripts === current && taken.length > 0)
      Sequence.claims[(await callsOf(this.#clients[1], 'hsetnx')) === 0 ? 'direct' : 'parking'] += 1;
    const describeOne = (each: Taken) =>
      [headersOf(each)['id'], headersOf(each)[mergedHeader], uniqueHeader in headersOf(each)].join();
    this.#story.push(`take ${most}: ${expected.map(describeOne).join(' ')}`);
    expect(taken.map(describeOne), this.#story.join('\n')).toEqual(expected.map(describeOne));
    const [before, now] = await Promise.all(this.#clients.map(storedIn));
    expect(now, this.#story.join('\n')).toEqual(before);
    taken.forEach((each, at) => this.#held.add([expected[at]!, each]));
  }

  async #end(pair: readonly Taken[]): Promise<void> {
    const how = this.#chance.pickWeighted({ succeed: 20, retry: 1, requeue: 1, vanish: 1 });
    const scripts = this.#chance.pick([current, released]);
    this.#held.delete(pair);
    this.#story.push(`${how} ${headersOf(pair[0]!)['id']}`);
    await this.#both(async (queue, at) => {
      const taken = pair[at]!;
      const { id = '', [uniqueHeader]: header, [mergedHeader]: merged } = headersOf(taken);
      if (how === 'requeue') return queue.requeue(taken);
      if (how === 'retry')
        await queue.send(taken.text.replace(/(?<="retries":)\d+/, (count) => `${Number(count) + 1}`));
      if (how === 'succeed' && header !== undefined && merged === undefined)
        await queue.report({ header, id, outcome: id }, at === 0 ? released : scripts);
      return queue.release(taken);
    });
  }
}

/** What a queue stores, apart from sequence numbers. */
async function storedIn(client: Redis): Promise<unknown> {
  const reading = client
    .pipeline()
    .hgetall(`${base}running`)
    .hlen(`${base}taken`)
    .hlen(`${base}texts`)
    .hlen(`${base}calls`);
  for (const set of ['newcomers', 'turns', 'full', 'later', 'started']) reading.zrange(base + set, '0', '-1');
  return reading.hmget(`${base}state`, 'bytes', 'lined', 'merged', 'keyed', 'missingKey').llen('jobs').exec();
}

test(`mixing current and Arpeggio ${lastRelease.version} workers does not change which messages a \`perKey\` or \`unique\` queue delivers, in ${sequences} random scenarios`, async () => {
  const clients = [redis.client(), redis.client()] as const;
  await clients[1].select(1);
  for (let seed = 1; seed <= sequences; seed += 1) {
    await clients[0].flushall();
    await new Sequence(seed, clients).run();
  }
  expect(Math.min(Sequence.claims.direct, Sequence.claims.parking)).toBeGreaterThan(sequences);
}, 1_800_000);
