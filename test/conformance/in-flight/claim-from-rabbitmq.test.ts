import { deflateSync } from 'node:zlib';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { republishedHeader } from '#core/celery/amqp-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { beatSendingHeader, deathsHeader, resentHeader } from '#core/celery/task-message.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { queue, releasedTypeScriptTakers, startLauncher, typeScriptTaker } from '../rabbitmq-in-flight/consumers.ts';
import type { CurrentTaker, Taker } from '../rabbitmq-in-flight/consumers.ts';

type Runtime = 'TypeScript' | 'Celery';

const runtimes: readonly Runtime[] = ['TypeScript', 'Celery'];
const keys = new BrokerKeys('');
const redis = redisFixture();
let launcher: Awaited<ReturnType<typeof startLauncher>>;
let releasedTypeScript: ReturnType<typeof releasedTypeScriptTakers>;
let client: Redis;
let broker: RedisBroker;
let pods = 0;

beforeAll(async () => {
  launcher = await startLauncher();
  releasedTypeScript = releasedTypeScriptTakers();
  client = redis.client();
  broker = new RedisBroker({ client, prefix: '' });
});
beforeEach(() => client.flushall());
afterAll(() => launcher.stop());

function open(runtime: Runtime): Promise<CurrentTaker> {
  const podUid = `pod-${(pods += 1)}`;
  return runtime === 'Celery' ? launcher.open('Current', redis.url(), podUid) : typeScriptTaker(client, podUid);
}

function openReleased(runtime: Runtime): Promise<Taker> {
  const podUid = `pod-${(pods += 1)}`;
  return runtime === 'Celery' ? launcher.open('Released', redis.url(), podUid) : releasedTypeScript(client, podUid);
}

interface Envelope {
  readonly body: string;
  readonly headers: Readonly<Record<string, unknown>>;
}

function message(id: string, headers: object = {}, args = '[]'): string {
  const draft = { id, task: 'demo', argsText: args as JsonText, kwargsText: '{}' as JsonText, queue, deliveryTag: id };
  const envelope = JSON.parse(encodeTaskMessage(draft)) as Envelope;
  return JSON.stringify({ ...envelope, headers: { ...envelope.headers, ...headers } });
}

function compressed(text: string): string {
  const { body, headers, ...rest } = JSON.parse(text) as Envelope;
  const packed = deflateSync(Buffer.from(body, 'base64')).toString('base64');
  return JSON.stringify({ body: packed, headers: { ...headers, compression: 'application/x-gzip' }, ...rest });
}

const one = message('one');
const succeed = (id: string) => client.set(`celery-task-meta-${id}`, '{"status": "SUCCESS", "result": 1}');
const entriesOf = async ({ book }: Taker) =>
  (await client.hvals(book)).map((each) => (JSON.parse(each) as [Envelope])[0]);
const idsOf = async (taker: Taker) => (await entriesOf(taker)).map(({ headers }) => headers['id']);
/** Only RabbitMQ would bring back what a Celery worker has, so there the copy has to stay. */
const besideHolder = { TypeScript: 'Copy', Celery: 'Held' } as const;

/** Returns what sets Redis back to this moment, as a fail-over to a replica that has heard nothing since. */
async function snapshot(): Promise<() => Promise<void>> {
  const dumps = await Promise.all(
    (await client.keys('*')).map(async (key) => [key, await client.dumpBuffer(key)] as const),
  );
  return async () => {
    await client.flushall();
    for (const [key, dump] of dumps) await client.restore(key, 0, dump);
  };
}

describe.each(runtimes.flatMap((a) => runtimes.map((b) => [a, b] as const)))(
  'a message from RabbitMQ goes to a %s worker, and then to a %s worker',
  (a, b) => {
    let first: CurrentTaker;
    let second: CurrentTaker;

    beforeEach(async () => {
      [first, second] = [await open(a), await open(b)];
    });

    test.each([
      ['a plain task', one],
      ['a retry with an eta', message('one', { retries: 2, eta: '2020-01-01T00:00:00+00:00', parent_id: "it's" })],
      ['a dead letter that was sent again', message('one', { [resentHeader]: [1, '2020-01-01T00:00:00.000Z'] })],
      ['a task with unusual names', message('a.b#"ü"', { task: 'größe', replaced_task_nesting: 1 }, '["€"]')],
      ['a compressed task', compressed(one)],
    ])('a redelivered copy of %s runs neither during nor after the original', async (_what, text) => {
      expect(await first.take(text)).toBe('Run');
      expect(await second.take(text, 'Again')).toBe(besideHolder[a]);
      await first.finish(text, 10);
      expect(await second.take(text, 'Again')).toBe('Ended');
      expect([await idsOf(first), await idsOf(second)]).toEqual([[], []]);
    });

    test.each([
      ['its retry', message('one', { retries: 1 })],
      ['its replacement', message('one', { task: 'other' })],
      ['a call with other arguments', message('one', {}, '[1]')],
      ['a call with another eta', message('one', { eta: '2020-01-01T00:00:00+00:00' })],
      ['its dead letter', message('one', { [resentHeader]: [1, '2020-01-01T00:00:00.000Z'] })],
    ])(
      'the end of a task does not block %s, even if RabbitMQ marks that message as redelivered',
      async (_what, text) => {
        await first.take(one);
        await first.finish(one, 3_600);
        expect(await second.take(text, 'Again')).toBe('Run');
      },
    );

    test('a call with other arguments runs at the same time as a call with the same id', async () => {
      expect([await first.take(one), await second.take(message('one', {}, '[1]'))]).toEqual(['Run', 'Run']);
    });

    test('an equal call runs at the same time as the first only in Celery, as it does natively', async () => {
      await first.take(one);
      expect(await second.take(one)).toBe(b === 'Celery' ? 'Run' : 'Copy');
    });

    test('an equal call runs after the first, even if it has to be requeued', async () => {
      await first.take(one);
      await first.finish(one, 10);
      await broker.cordon([second.podUid], 60_000);
      expect(await second.take(one)).toBe('Shut');
      await broker.uncordon([second.podUid]);
      expect(await second.take(one, 'Again')).toBe('Run');
    });

    test('a message does not run once its redelivered copy has, but a new call with its id does', async () => {
      await first.take(one, 'Again');
      expect(await second.take(one, 'Overtaken')).toBe(b === 'Celery' ? 'Ended' : 'Copy');
      await first.finish(one, 10);
      expect([await second.take(one, 'Overtaken'), await second.take(one)]).toEqual(['Ended', 'Run']);
    });

    test('a requeued message does not run once its redelivered copy has, even after the record of that end expires', async () => {
      await first.take(one, 'Again');
      await first.finish(one, 10);
      await client.del('arp:done', ...(await client.keys('arp:call:*')));
      expect(await second.take(one, 'AgainOvertaken')).toBe('Ended');
    });

    test('no task starts while Redis is too full for its result', async () => {
      const ended = message('ended');
      await first.take(ended);
      await first.finish(ended, 10);
      await client.config('SET', 'maxmemory', '1');
      const answers = await Promise.allSettled([second.take(one), second.take(ended)]);
      await client.config('SET', 'maxmemory', '0');
      const refused = { reason: { message: expect.stringContaining('maxmemory') as string } };
      expect(answers).toMatchObject([refused, refused]);
    });

    test('a message that the first worker passed on runs on the second', async () => {
      await first.take(one);
      await first.finish(one, 0);
      expect(await second.take(one, 'Again')).toBe('Run');
    });

    test('the message of a worker presumed dead runs again, and a late end on that worker does not take it from the second', async () => {
      await first.take(one);
      await broker.retire(first.podUid, 'Stopped');
      expect(await second.take(one, 'Again')).toBe('Run');
      await first.finish(one, 10);
      expect(await (await open(a)).take(one, 'Again')).toBe(besideHolder[b]);
    });

    test('after a worker dies, a stored result stops the redelivered copy, unless both workers are Celery, which has work left after a result', async () => {
      await first.take(one);
      await succeed('one');
      await broker.retire(first.podUid, 'Stopped');
      expect(await second.take(one, 'Again')).toBe(a === 'Celery' && b === 'Celery' ? 'Run' : 'Ended');
    });

    test('a redelivered copy is dropped once only the in-flight record has the message', async () => {
      await first.take(one);
      await first.release(one);
      expect(await second.take(one, 'Again')).toBe('Copy');
    });

    test('only the first sending of a periodic task runs, however often it is delivered', async () => {
      const [early, late] = ['early', 'late'].map((each) => message('one', { [beatSendingHeader]: each }));
      await first.take(early!);
      await first.finish(early!, 0);
      expect([await second.take(late!), await second.take(early!, 'Again')]).toEqual(['Ended', 'Run']);
    });

    test('both workers share the maxInFlight of a queue, and a redelivered copy takes no permit', async () => {
      await broker.setRules(new Map([[queue, { maxInFlight: 1 }]]));
      await first.take(one);
      await first.release(one);
      expect([await second.take(message('two')), await second.take(one, 'Again')]).toEqual(['Shut', 'Copy']);
      await first.finish(one, 10);
      expect(await second.take(message('two'))).toBe('Run');
    });

    test('both workers share the rate limit of a queue, and a redelivered copy uses none of it', async () => {
      await first.take(one);
      await first.finish(one, 10);
      await broker.setRules(new Map([[queue, { everyMs: 600_000 }]]));
      expect(await second.take(one, 'Again')).toBe('Ended');
      expect([await second.take(message('two')), await first.take(message('three'))]).toEqual(['Run', 'Shut']);
    });

    test('a running task that Redis has lost is recorded again, with its permit', async () => {
      await broker.setRules(new Map([[queue, { maxInFlight: 1 }]]));
      const failOver = await snapshot();
      await first.take(one);
      await failOver();
      await first.compare();
      expect([await second.take(one, 'Again'), await second.take(message('two'))]).toEqual([besideHolder[a], 'Shut']);
    });
  },
);

describe.each(runtimes)('a %s worker on RabbitMQ', (runtime) => {
  let worker: CurrentTaker;

  beforeEach(async () => {
    worker = await open(runtime);
  });

  test('claims nothing from a paused queue', async () => {
    await broker.setRules(new Map([[queue, { isPaused: true }]]));
    expect([await worker.take(one), await idsOf(worker)]).toEqual(['Shut', []]);
  });

  test('learns that a task was cancelled', async () => {
    await client.zadd(keys.marked, 1, 'one');
    expect([await worker.take(one), await worker.take(message('two'))]).toEqual(['Withdrawn', 'Run']);
  });

  test('counts once that a Celery worker died with a message', async () => {
    const dead = await open('Celery');
    await dead.take(one);
    await broker.retire(dead.podUid, 'Died');
    expect(await worker.take(one, 'Again')).toBe('Run');
    expect(await entriesOf(worker)).toMatchObject([{ headers: { id: 'one', [deathsHeader]: [0, 1] } }]);
    expect(await client.keys(keys.lost('*'))).toEqual([]);
  });

  test("keeps the record of a task's end for longer if a redelivered copy waits at a worker that may be busy", async () => {
    const holder = await open('Celery');
    await holder.take(one);
    await worker.take(one, 'Again');
    await holder.finish(one, 10);
    expect(await client.ttl((await client.keys(keys.call('*')))[0]!)).toBeGreaterThan(600);
  });

  test('does not record a message again that the operator has requeued', async () => {
    await worker.take(one);
    await broker.requeueFromUnresponsive(worker.podUid);
    await worker.compare();
    expect(await idsOf(worker)).toEqual([]);
  });

  test('loses no message that only the in-flight record had, if Redis loses its data and the worker dies later', async () => {
    await worker.take(one);
    await worker.release(one);
    await client.flushall();
    await client.set(keys.incarnationCounter(worker.podUid), 1);
    await worker.compare();
    expect(await broker.retire(worker.podUid, 'Stopped')).toBe(1);
    expect(await client.llen(runtime === 'Celery' ? keys.toRepublish : queue)).toBe(1);
  });

  test('needs no more Redis commands for a plain task than a worker of an older release', async () => {
    const run = async (text: string): Promise<void> => {
      await worker.take(text);
      await worker.finish(text, 10);
    };
    await run(one);
    await client.config('RESETSTAT');
    await run(message('two'));
    const counts = [...(await client.info('commandstats')).matchAll(/cmdstat_(?!config)\w+:calls=(\d+)/g)];
    // A TypeScript worker removes the entry when it stores the result, with two commands that are counted here.
    expect(counts.reduce((sum, [, count]) => sum + Number(count), 0)).toBeLessThanOrEqual(
      runtime === 'Celery' ? 12 : 14,
    );
  });

  describe.each([
    ['that gets a message after a worker of an older release', true],
    ['that gets a message before a worker of an older release', false],
  ])('%s', (_order, isReleasedFirst) => {
    async function both(): Promise<readonly [Taker, Taker]> {
      const released = await openReleased(runtime);
      return isReleasedFirst ? [released, worker] : [worker, released];
    }

    test('a redelivered copy runs neither during nor after the original', async () => {
      const [first, second] = await both();
      await first.take(one);
      expect(await second.take(one, 'Again')).toBe(besideHolder[runtime]);
      await first.finish(one, 3_600);
      expect(await second.take(one, 'Again')).toBe('Ended');
    });

    test('a message that the first worker passed on runs on the second', async () => {
      const [first, second] = await both();
      await first.take(one);
      await first.finish(one, 0);
      expect(await second.take(one, 'Again')).toBe('Run');
    });
  });
});

describe('a Celery worker', () => {
  const sentAgain = async () =>
    (await client.lrange(keys.toRepublish, 0, -1)).map((each) => JSON.parse(each) as Envelope);
  const marked = [{ headers: { id: 'one', [republishedHeader]: true } }];

  test.each([
    ['runs a task again', {}, marked],
    ['does not repeat a task without a result', { ignore_result: true }, []],
  ])("releases the permit and %s if Redis has lost the task's end", async (_what, headers, sent) => {
    const [worker, text] = [await open('Celery'), message('one', headers)];
    await broker.setRules(new Map([[queue, { maxInFlight: 1 }]]));
    await worker.take(text);
    const failOver = await snapshot();
    await worker.finish(text, 10);
    await failOver();
    await worker.compare();
    expect(await sentAgain()).toMatchObject(sent);
    expect(await worker.take(message('two'))).toBe('Run');
  });

  test('records a message again that only the in-flight record had, after Redis has lost the entry', async () => {
    const worker = await open('Celery');
    await worker.take(one);
    const failOver = await snapshot();
    await worker.release(one);
    await failOver();
    await worker.compare();
    expect([await client.hkeys(worker.book), await sentAgain()]).toEqual([['one.0!'], []]);
  });

  test('republishes a message that only the in-flight record had, if its task is passed on', async () => {
    const worker = await open('Celery');
    await worker.take(one);
    await worker.release(one);
    await worker.finish(one, 0);
    expect([await idsOf(worker), await sentAgain()]).toMatchObject([[], marked]);
  });

  test("records a task's end later if Redis refused it, and does not repeat the task", async () => {
    const worker = await open('Celery');
    await worker.take(one);
    await client.config('SET', 'min-replicas-to-write', '1');
    await worker.finish(one, 10).finally(() => client.config('SET', 'min-replicas-to-write', '0'));
    expect(await idsOf(worker)).toEqual(['one']);
    await worker.compare();
    expect([await idsOf(worker), await sentAgain(), await worker.take(one, 'Again')]).toEqual([[], [], 'Ended']);
  });

  test('does not make a redelivered copy wait for a message whose claim failed halfway', async () => {
    const [worker, other] = [await open('Celery'), await open('Celery')];
    await client.set(keys.marked, 'no sorted set');
    await expect(worker.take(one)).rejects.toThrow('WRONGTYPE');
    await client.del(keys.marked);
    await worker.compare();
    expect([await other.take(one, 'Again'), await sentAgain()]).toEqual(['Run', []]);
  });
});
