// `end-steps.lua` on a real Redis, called as both runtimes call it.
import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import { expect, onTestFinished, test } from 'vitest';
import { encodedIdOf } from '#core/runs/worker-driven/run-record.ts';
import { endStepsLua } from '#io/brokers/lua-scripts.ts';
import { RedisCanvasRunStore } from '#io/canvas-runs/redis/redis-canvas-run-store.ts';
import { RedisStepClaims } from '#io/worker-driven-runs/redis/redis-step-claims.ts';
import type { redisFixture } from '../../support/redis/fixture.ts';

const success = '{"status": "SUCCESS", "result": 1}';
const uidOf = (name: string): string => `${name.repeat(8)}-0000-8a7e-8000-000000000000`;
const keyOf = (name: string, index = 1): string => `celery-task-meta-${encodedIdOf(uidOf(name), index)}`;

/** A step that sends two messages, and stores its result under the encoded id and under a client's id. */
function stepOf(name: string, index = 1) {
  const messages = [{ list: `first-${name}`, wakeList: 'wake' }, { list: `second-${name}` }];
  const results = [
    { key: keyOf(name, index), ttl: 600, isSilent: true },
    { key: `client-${name}${index}`, ttl: 0 },
  ];
  return { uid: uidOf(name), index, messages, results, tag: `tag-${name}` };
}

/** The order of a hash's fields in DUMP changes even with reads. */
async function dumpOf(client: Redis): Promise<unknown> {
  const valueOf = async (key: string) => ((await client.type(key)) === 'hash' ? client.hgetall(key) : client.dump(key));
  return Promise.all((await client.keys('*')).toSorted().map(async (key) => [key, await valueOf(key)]));
}

/** The broker has database 0. Each test empties the server. */
export function endStepsSuite(redis: ReturnType<typeof redisFixture>, resultsDb: number): void {
  /** The runs `a` and `b` have two steps each. */
  async function openRuns() {
    const broker = redis.client();
    const results = redis.client({ db: resultsDb });
    await broker.flushall();
    const { records } = new RedisCanvasRunStore({ client: results, prefix: '', namespaceUid: 'n', connection: 'c' });
    const steps = [1, 2].map((step) => ({ step, queue: 'q', needs: [] }));
    for (const name of ['a', 'b']) {
      await records.add({ name, meta: { uid: uidOf(name), id: name, taskQueue: 'q', steps }, message: '' });
      await broker.multi().hset('unacked', `tag-${name}`, '').zadd('index', 0, `tag-${name}`).exec();
    }
    const end = (ended: readonly ReturnType<typeof stepOf>[], { client = broker, script = endStepsLua } = {}) => {
      const request = JSON.stringify({ prefix: '', brokerDb: 0, resultsDb, steps: ended });
      const texts = ended.flatMap(({ tag }) => [`1 of ${tag}`, `2 of ${tag}`, success, success]);
      return client.eval(script, 2, 'unacked', 'index', request, ...texts);
    };
    const claims = new RedisStepClaims(results, '');
    const claim = (name: string) =>
      claims.claim({
        uid: uidOf(name),
        stepId: encodedIdOf(uidOf(name), 1),
        outcome: 'Succeeded',
        isChordMember: false,
      });
    const dump = () => Promise.all([dumpOf(broker), dumpOf(results)]);
    const poll = () => records.poll({ hints: [], scan: { offset: 0, count: 0 }, taskQueues: [] });
    return { broker, results, records, end, claim, dump, poll };
  }
  type Runs = Awaited<ReturnType<typeof openRuns>>;

  async function subscribeTo(...channels: string[]): Promise<readonly string[][]> {
    const subscriber = redis.client();
    const published = [] as string[][];
    await subscriber.subscribe(...channels);
    subscriber.on('message', (channel, text) => published.push([channel, text]));
    return published;
  }

  test('one Redis script call finishes a canvas step: it sends the next messages, stores and publishes the results, and acknowledges the message', async () => {
    const { broker, results, records, end, poll } = await openRuns();
    const published = await subscribeTo(keyOf('a'), 'client-a1');
    await results.set(keyOf('a'), '{"status": "STARTED"}');
    expect(await end([stepOf('a')])).toEqual(['Ended']);
    const lists = await Promise.all(['first-a', 'second-a', 'wake'].map((list) => broker.lrange(list, 0, -1)));
    expect(lists).toEqual([['1 of tag-a'], ['2 of tag-a'], ['1']]);
    expect(await results.mget(keyOf('a'), 'client-a1')).toEqual([success, success]);
    expect([await results.ttl(keyOf('a')), await results.ttl('client-a1')]).toEqual([expect.closeTo(600, -2), -1]);
    await expect.poll(() => published).toEqual([['client-a1', success]]);
    expect([await broker.hkeys('unacked'), await broker.zrange('index', '0', '-1')]).toEqual([['tag-b'], ['tag-b']]);
    expect((await records.read(['a']))[0]?.claims.get(1)?.outcome).toBe('Succeeded');
    expect(await poll()).toMatchObject({ records: [], counts: { done: 1 } });
    await end([stepOf('a', 2)]);
    expect(await poll()).toMatchObject({ records: [{ name: 'a' }], counts: { done: 2 } });
  });

  test('the Redis script that finishes a canvas step does not send the next messages again when the worker retries after a lost reply', async () => {
    const { broker, end, claim } = await openRuns();
    expect(await end([stepOf('a'), stepOf('a')])).toEqual(['Ended', 'Declined']);
    expect([await end([stepOf('a')]), await claim('a')]).toEqual([['Declined'], 'Duplicate']);
    expect(await broker.llen('first-a')).toBe(1);
  });

  test.each<[string, (runs: Runs) => Promise<unknown>]>([
    ['the operator has taken the run over', ({ records }) => records.freeze('a', '')],
    ['the run is cancelled', ({ records }) => records.request('a', 'Cancel')],
    ['the run has finished', ({ records }) => records.finish([{ name: 'a', ttlMs: 60_000, surplusIds: [] }], 9)],
    ['the run has no record', ({ records }) => records.remove('a')],
    ['the step was claimed before', ({ claim }) => claim('a')],
    ['a success is stored', ({ results }) => results.set('client-a1', '{"status": "SUCCESS", "result": 0}')],
    ['a compressed result is stored', ({ results }) => results.set('client-a1', '\0zlib')],
    ['the key of a result has another type', ({ results }) => results.sadd('client-a1', 'x')],
    ['the key of its second queue is not a list', ({ broker }) => broker.set('second-a', 'x')],
  ])(
    'the Redis script that finishes canvas steps leaves a step untouched if %s, and still finishes another step in the same call',
    async (_title, prepare) => {
      const runs = await openRuns();
      await runs.broker.lpush('first-a', 'older');
      await prepare(runs);
      const before = await runs.dump();
      expect(await runs.end([stepOf('a')])).toEqual(['Declined']);
      expect(await runs.dump()).toEqual(before);
      expect(await runs.end([stepOf('a'), stepOf('b')])).toEqual(['Declined', 'Ended']);
      expect(await runs.broker.lrange('first-b', 0, -1)).toEqual(['1 of tag-b']);
    },
  );

  async function clientWith(rules: readonly string[]): Promise<Redis> {
    const client = redis.client();
    const username = randomUUID();
    await client.call('ACL', 'SETUSER', username, 'on', '>secret', '+@all', ...rules);
    await client.auth(username, 'secret');
    return client;
  }

  test.each([
    ['use the second queue', ['~arp:*', '~c*', '~first-*', '~unacked', '~index', 'allchannels']],
    ['write the claim', ['~*', 'allchannels', '-hset']],
  ])(
    'the Redis script that finishes a canvas step changes and publishes nothing if the Redis account may not %s',
    async (_title, rules) => {
      const { broker, end, dump } = await openRuns();
      const client = await clientWith(rules);
      const before = await dump();
      const published = await subscribeTo('client-a1');
      expect(await end([stepOf('a')], { client })).toEqual(['Declined']);
      expect(await dump()).toEqual(before);
      await broker.publish('client-a1', 'later');
      await expect.poll(() => published.length).toBeGreaterThan(0);
      expect(published).toEqual([['client-a1', 'later']]);
    },
  );

  test('a canvas step stays unfinished, and can be finished later, if the Redis account may not publish its result', async () => {
    const { broker, results, end, claim, poll } = await openRuns();
    expect(await end([stepOf('a')], { client: await clientWith(['~*', 'resetchannels']) })).toEqual(['Declined']);
    expect([await broker.exists('first-a', 'second-a'), await results.exists(keyOf('a'), 'client-a1')]).toEqual([0, 0]);
    expect([await claim('a'), await poll()]).toMatchObject(['Granted', { counts: { done: 1 } }]);
  });

  test('the Redis script that finishes a canvas step refuses the step and changes nothing if Redis is far over `maxmemory`', async () => {
    const { broker, end, dump } = await openRuns();
    const before = await dump();
    onTestFinished(async () => {
      await broker.config('SET', 'maxmemory', '0');
    });
    await broker.config('SET', 'maxmemory', '1');
    expect(await end([stepOf('a')])).toEqual(['Declined']);
    expect(await dump()).toEqual(before);
  });

  test('the Redis script that finishes a canvas step sends either all next messages or none, at whichever write Redis runs out of memory', async () => {
    const verdicts = new Set<string>();
    for (let writes = 0; writes < 9; writes += 1) {
      const { broker, end, claim } = await openRuns();
      const script = `local real, left = redis, ${writes}
        local redis = {pcall = real.pcall}
        function redis.call(name, ...)
          if string.find(' SET SETEX HSET HINCRBY LPUSH SADD ', ' ' .. name .. ' ', 1, true) then
            left = left - 1
            if left < 0 then error('Out of memory') end
          end
          return real.call(name, ...)
        end ${endStepsLua}`;
      await end([stepOf('a')], { script }).catch((error: unknown) => expect(String(error)).toContain('Out of memory'));
      const verdict = await claim('a');
      const lists = await broker.exists('first-a', 'second-a');
      verdicts.add(`${verdict} with ${lists} sent`);
    }
    expect([...verdicts]).toEqual(['Granted with 0 sent', 'Duplicate with 2 sent']);
  });
}
