import { expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { withGreenPools } from '../../support/celery/celery.ts';
import { startLocalCelery } from '../../support/celery/local-celery.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { ERRBACK, resultIn } from '../celery-pools/celery-ending-lab.ts';
import { endingRows } from '../celery-pools/celery-ending-rows.ts';

const app = new URL('../celery/endings.py', import.meta.url).pathname;
const redis = redisFixture();

test('however a task ends, the local runner `arpeggio run` gives the same result, number of executions and errbacks as a worker pod', async ({
  onTestFinished,
}) => {
  const connection = redis.connection();
  const env = { OWN_SETTINGS: '{}' };
  const local = await startLocalCelery({ app, requirements: withGreenPools, connection, concurrency: 8, env });
  onTestFinished(() => local.stop());
  const { broker, results } = local.workers.local;
  const requeues = endingRows('threads').filter(({ name }) => name.includes('requeue'));
  const rows = new Map([...requeues, ...endingRows('prefork')].map((row) => [row.name, row]));
  for (const [id, { task = 'plain', way, detail, times }] of rows) {
    const text = encodeTaskMessage({
      id,
      task,
      queue: 'celery',
      deliveryTag: id,
      argsText: '[]' as JsonText,
      kwargsText: JSON.stringify({ way, detail, times }) as JsonText,
      embed: { callbacks: [], errbacks: [ERRBACK], chain: [], chord: undefined },
    });
    await broker.publish([{ queue: 'celery', priority: 0, text }]);
  }
  expect(await local.workers.waitUntilDone(Promise.resolve(), () => undefined)).toBeUndefined();
  const client = redis.client();
  const [runs, errbacks, stored] = await Promise.all([
    client.hgetall('runs'),
    client.hgetall('errbacks'),
    results.read([...rows.keys()]),
  ]);
  const found = [...rows.keys()].map((id, at) => [
    id,
    resultIn(stored[at]),
    Number(runs[id]),
    Number(errbacks[id] ?? 0),
  ]);
  // Here the exception need not leave its process, so one that cannot be pickled keeps its name.
  const resultOf = (result: string): string => result.replace('MaybeEncodingError', 'Timeout');
  const expected = [...rows].map(([id, { inPool }]) => [id, resultOf(inPool.result), inPool.runs, inPool.errbacks]);
  expect(found, local.output()).toEqual(expected);
  expect(await client.keys('*celery*')).toEqual([]);
  expect(await brokerOf(connection).client.keys('*celery*')).toEqual([]);
});
