// A `BatchTask` in a worker with default settings, on both brokers, and on a plain Celery worker.
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { ROOT } from '../../../scripts/command.ts';
import { runPython, startCeleryWorker, withGreenPools } from '../../support/celery/celery.ts';
import { withBroker, type TestConnection } from '../../support/connection.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf, resultsOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { isFullRun } from '../../support/vitest/full-run.ts';

const app = new URL('../celery/batch_tasks.py', import.meta.url).pathname;
const redis = redisFixture();
const rabbit = rabbitFixture();
const env = { PYTHONPATH: `${ROOT}/python` };
const patiently = { timeout: 60_000 };

const setups = [
  { broker: 'Redis', pool: 'prefork', image: { release: '5.7.0' } },
  { broker: 'RabbitMQ', pool: 'prefork', image: { release: '5.7.0' } },
  { broker: 'Redis', pool: 'prefork', image: { release: '5.2.7' } },
  { broker: 'RabbitMQ', pool: 'threads', image: { release: '5.4.0' } },
  { broker: 'Redis', pool: 'gevent', image: { requirements: withGreenPools } },
  { broker: 'RabbitMQ', pool: 'asyncio', image: { requirements: withGreenPools } },
  { broker: 'Redis', pool: 'solo', image: { release: '5.6.3' } },
] as const;

/** The tasks are in scope. `outcomes` prints each value, or the name of its error. */
const prelude = `
import json, time
from celery import chord, group
from batch_tasks import *
def outcomes(*results):
    values = [each.get(timeout=60, propagate=False) for each in results]
    print(json.dumps([type(each).__name__ if isinstance(each, Exception) else each for each in values]))
def run_quick_batch():  # Only after that does the worker fetch calls while a batch runs.
    for each in list(map(by_four.delay, range(4))): each.get(timeout=60)
    notes.delete('batches')
def until_batches(count):
    while notes.llen('batches') < count: time.sleep(0.02)
`;

describe.each(setups.slice(0, isFullRun ? undefined : 2).map((setup, index) => ({ ...setup, index })))(
  'a BatchTask in a pool ($broker, $pool, $image.release)',
  ({ broker, pool, image, index }) => {
    let connection: TestConnection;
    let pod: BoundProcess;
    let pods = 0;

    const python = async (source: string) =>
      JSON.parse((await runPython({ ...image, app, connection, env }, prelude + source)) || 'null') as unknown;
    const listed = (key: string) => resultsOf(connection).client.lrange(key, 0, -1);
    const batches = async () => (await listed('batches')).map((text) => JSON.parse(text) as unknown[]);
    const start = async () => {
      pod = await startLaunched({ ...image, app, connection, pool, podUid: `pod-${index}-${(pods += 1)}` });
    };

    beforeAll(async () => {
      connection = withBroker(redis.connection(index), broker === 'Redis' ? undefined : rabbit.url);
      await start();
    });
    afterAll(() => pod.stop(0));
    beforeEach(async ({ onTestFailed }) => {
      onTestFailed(() => console.log(pod.output().slice(-4_000)));
      await resultsOf(connection).client.del('batches', 'open', 'alerts', 'failures');
    });

    test('each call gets its own result or error, also if it names its item by keyword', async () => {
      const source = `outcomes(by_four.delay(1), by_four.delay('fail'), by_four.delay(items=[3]), by_four.delay(4))`;
      expect(await python(source)).toEqual([2, 'KeyError', [3, 3], 8]);
      expect(await batches()).toEqual([[1, 'fail', [3], 4]]);
    });

    test('a function that raises is split, until the bad call fails alone and calls its errback', async () => {
      const source = `outcomes(*(by_four.apply_async([each], task_id=f'split-{each}', link_error=alert.s()) for each in (1, 2, 'raise', 4)))`;
      expect(await python(source)).toEqual([2, 4, 'ValueError', 8]);
      expect(await batches()).toEqual([[1, 2, 'raise', 4], [1, 2], ['raise', 4], ['raise'], [4]]);
      expect([await listed('alerts'), await listed('failures')]).toEqual([['split-raise'], ['split-raise']]);
    });

    test('calls share a batch only with equal further arguments and headers, apart from tracing', async () => {
      await python(
        `
calls = [({}, 'a'), ({}, 'b'), ({'times': 3}, 'a')]
sent = [by_four.apply_async([at], kwargs, headers={'tenant': tenant, 'traceparent': f'{at} {nth}'}) for nth in range(4) for at, (kwargs, tenant) in enumerate(calls)]
outcomes(*sent)
`.replaceAll('by_four', 'soon'),
      );
      const kinds = (await batches()).map((batch) => new Set(batch).size);
      expect([new Set(kinds), kinds.length < 12]).toEqual([new Set([1]), true]);
      const mixed = `outcomes(*(mixing.apply_async([at], headers={'tenant': at, 'sentry-trace': at}) for at in range(4)))`;
      expect(await python(mixed)).toEqual([0, 2, 4, 6]);
    });

    test('calls keep their chains and chords', async () => {
      const source = `outcomes((by_four.s(1) | plus_one.s())(), chord([by_four.s(2), by_four.s(3)], total.s())(), (by_four.s(4) | plus_one.s())())`;
      expect(await python(source)).toEqual([3, 10, 9]);
      expect(await batches()).toHaveLength(1);
    });

    test('`self.retry` and `autoretry_for` retry only the call that fails alone', async () => {
      expect(await python(`outcomes(*map(soon.delay, (1, 'retry', 3, 4)))`)).toEqual([2, 'retryretry', 6, 8]);
      expect(await batches()).toEqual([[1, 'retry', 3, 4], [1, 'retry'], [1], ['retry'], [3, 4], ['retry']]);
      expect(await python(`outcomes(*map(soon.delay, (1, 2, 'flaky', 4)))`)).toEqual([2, 4, 'flakyflaky', 8]);
      expect((await batches()).at(-1)).toEqual(['flaky']);
    });

    test('`self.replace` replaces only the call that asks for it', async () => {
      expect(await python(`outcomes(*map(by_four.delay, (1, 'replace', 3, 4)))`)).toEqual([2, 42, 6, 8]);
    });

    test('a call that has expired while it waited is left out', async () => {
      const source = `outcomes(soon.delay(1), soon.apply_async([2], expires=0.5), soon.delay(3))`;
      expect(await python(source)).toEqual([2, 'TaskRevokedError', 6]);
      expect((await batches()).flat()).toEqual([1, 3]);
    });

    test('without a wait, a lone call starts at once, and a free slot takes what waits', async () => {
      await python(`
first = at_once.delay('wait')
until_batches(1)
others = [at_once.delay(at) for at in range(20)]
notes.set('open', 1)
outcomes(first, *others)`);
      const sizes = (await batches()).map((batch) => batch.length);
      expect([sizes[0], Math.max(...sizes), sizes.reduce((sum, size) => sum + size)]).toEqual([1, 8, 21]);
      const lease = async () =>
        JSON.parse((await brokerKeysOf(connection).get(`arp:w:pod-${index}-1.1`)) ?? '{}') as unknown;
      await expect.poll(lease, patiently).toMatchObject({ batchSizes: { at_once: 8 } });
    });

    test.runIf(pool !== 'gevent')('an `async def` function gets batches', async () => {
      expect(await python(`outcomes(awaited.delay(1), awaited.delay(2))`)).toEqual([2, 2]);
    });

    test.runIf(pool === 'prefork')('after a time limit, the calls run alone and only the slow one fails', async () => {
      for (const [limit, error] of [
        ['soft_time_limit', 'SoftTimeLimitExceeded'],
        ['time_limit', 'TimeLimitExceeded'],
      ]) {
        const source = `outcomes(*(by_four.apply_async([each], ${limit}=2) for each in (1, 'wait', 3, 4)))`;
        expect(await python(source)).toEqual([2, error, 6, 8]);
      }
      expect((await batches()).map((batch) => batch.length)).toEqual([4, 1, 1, 1, 1, 4, 1, 1, 1, 1]);
    });

    test.runIf(pool === 'prefork')('batches get smaller if the calls of one that timed out succeed alone', async () => {
      expect(await python(`outcomes(*map(small_only.delay, range(4)))`)).toEqual([1, 1, 1, 1]);
      await expect.poll(() => pod.output(), patiently).toContain('batches of small_only have at most 2 calls');
      expect(await python(`outcomes(*map(small_only.delay, range(2)))`)).toEqual([2, 2]);
    });

    test.runIf(broker === 'Redis' && pool === 'prefork')(
      'calls that share no batch return to the queue while the slot is busy',
      async () => {
        await python(`
sent = group(soon.s(each).set(headers={'tenant': each}, task_id=f'tenant-{each}', queue='held') for each in ('wait', 1, 2, 3))()`);
        const keys = brokerKeysOf(connection);
        const burst = (await keys.lrange('held', 0, -1)).map((text) => text.replaceAll('"held"', '"celery"'));
        await keys.lpush('celery', ...burst.toReversed());
        await expect.poll(() => pod.output(), patiently).toContain('soon[tenant-3] received');
        await expect.poll(() => keys.llen('celery'), patiently).toBe(3);
        await resultsOf(connection).client.set('open', 1);
        expect(await python(`outcomes(*(app.AsyncResult(f'tenant-{at}') for at in (1, 2, 3)))`)).toEqual([2, 4, 6]);
      },
    );

    test.runIf(pool === 'prefork')('terminating one call runs the others again', async () => {
      const source = `
sent = list(map(by_four.delay, (1, 'wait', 3, 4)))
until_batches(1)
while not app.control.inspect().active().popitem()[1]: pass
sent[1].revoke(terminate=True)
outcomes(*sent)`;
      expect(await python(source)).toEqual([2, 'TaskRevokedError', 6, 8]);
    });

    test.runIf(pool === 'prefork' && isFullRun)('a call that ends its process fails alone', async () => {
      expect(await python(`outcomes(*map(by_four.delay, (1, 'exit', 3, 4)))`)).toEqual([2, 'WorkerLostError', 6, 8]);
    });

    // With gevent, the connection for remote control is not that of the tasks.
    test.runIf(!['solo', 'gevent'].includes(pool))('after a lost connection, every call runs once', async () => {
      await python(`
run_quick_batch()
for at, each in enumerate(('wait', 1, 2, 3, 4, 5)): by_four.apply_async([each], task_id=f'c{at}')
until_batches(1)`);
      await expect.poll(() => pod.output(), patiently).toContain('by_four[c5] received');
      if (broker === 'Redis') await resultsOf(connection).client.call('CLIENT', 'KILL', 'TYPE', 'pubsub');
      else await rabbit.closeConnections();
      await expect.poll(() => pod.output(), patiently).toMatch(/(broker lost|ConnectionError)[^]*Connected to/);
      await resultsOf(connection).client.set('open', 1);
      const source = `outcomes(by_four.delay(6), by_four.delay(7), *(app.AsyncResult(f'c{at}') for at in range(6)))`;
      expect(await python(source)).toEqual([12, 14, 'waitwait', 2, 4, 6, 8, 10]);
      expect((await batches()).flat()).toHaveLength(8);
    });

    test.runIf(broker === 'Redis')('a claim for a batch leaves the plain tasks behind it in the queue', async () => {
      await python(`
first = by_four.delay('wait'), by_four.delay(1), by_four.delay(2), by_four.delay(3)
until_batches(1)
notes.set('open', 1)
outcomes(*first)
notes.delete('open')
group(plain.s(['wait']) for _ in range(5))()
until_batches(2)`);
      await expect.poll(() => brokerKeysOf(connection).llen('celery'), patiently).toBe(4);
      await resultsOf(connection).client.set('open', 1);
      await expect.poll(batches, patiently).toHaveLength(6);
    });

    test('a stopping pod finishes its batch, and requeues the calls that wait', async () => {
      const stored = () => python(`print(sum(app.AsyncResult(f'd{at}').successful() for at in range(6)))`);
      await python(`
run_quick_batch()
for at, each in enumerate(('wait', 1, 2, 3, 4, 5)): by_four.apply_async([each], task_id=f'd{at}')
until_batches(1)`);
      if (pool !== 'solo') await expect.poll(() => pod.output(), patiently).toContain('by_four[d5] received');
      const stopped = pod.stop(60_000);
      await expect.poll(() => pod.output(), patiently).toContain('Warm shutdown');
      await resultsOf(connection).client.set('open', 1);
      await stopped;
      expect(await stored()).toBe(4);
      await start();
      expect(await python(`outcomes(by_four.delay(6), by_four.delay(7))`)).toEqual([12, 14]);
      await expect.poll(stored, patiently).toBe(6);
      expect(await batches()).toHaveLength(2);
    });
  },
);

test('on a plain Celery worker, the function of a BatchTask gets lists of one', async () => {
  const options = { app, connection: redis.connection(setups.length), env };
  const worker = await startCeleryWorker({ ...options, queues: ['celery'] });
  try {
    const source = `outcomes(by_four.delay(1), by_four.delay('fail'), by_four.delay('flaky'))`;
    expect(JSON.parse(await runPython(options, prelude + source))).toEqual([2, 'KeyError', 'flakyflaky']);
  } finally {
    await worker.stop();
  }
});
