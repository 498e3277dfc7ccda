import { expect, test } from 'vitest';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { RedisResultStore } from '#io/results/redis/redis-result-store.ts';
import { RedisRunStore } from '#io/runs/redis/redis-run-store.ts';
import type { RunPorts } from '#operator/engine/ports/run-ports.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { RunWorld } from '../../scenarios/run-world.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const unprocessedResultBytes = 8 * 1024 * 1024;
const tasks = 30;
const result = JSON.stringify('x'.repeat(900 * 1024)) as JsonText;
const spec = { group: Array.from({ length: tasks }, () => ({ task: 'a' })) };

const realTime: RunPorts['clock'] = {
  nowMs: Date.now,
  after: (delayMs, call) => {
    const timer = setTimeout(call, delayMs);
    return () => clearTimeout(timer);
  },
  soon: setImmediate,
};

/** Ports over the real stores, of which the run store waits; `most` was read at once and not decided on. */
function watched(
  mayAdvance: Promise<void>,
  mayRead?: Promise<void>,
): { readonly ports: Partial<RunPorts>; readonly most: () => number } {
  let undecided = 0;
  let most = 0;
  const store = new RedisRunStore({ client: redis.client(), prefix: '' });
  const advance = store.advance.bind(store);
  store.advance = async (run, request) => {
    await mayAdvance;
    const answer = await advance(run, request);
    if (answer.ok) undecided -= request.records.reduce((sum, { keep = '' }) => sum + keep.length, 0);
    return answer;
  };
  const results = new RedisResultStore({ client: redis.client(), openSubscriber: () => redis.client(), prefix: '' });
  const read = results.read.bind(results);
  results.read = async (ids) => {
    await mayRead;
    const texts = await read(ids);
    undecided += texts.reduce((sum, text = '') => sum + text.length, 0);
    most = Math.max(most, undecided);
    return texts;
  };
  return { ports: { store, results, unprocessedResultBytes, clock: realTime }, most: () => most };
}

test('a starting operator fetches only as many unprocessed task results at a time as fit into its memory', async () => {
  const world = new RunWorld();
  const first = await world.engine(watched(Promise.resolve()).ports);
  await world.begin(first, spec);
  const client = redis.client();
  await until('all tasks wait', 60_000, async () => (await client.llen('q')) === tasks);
  first.close();
  for (const message of await client.lrange('q', 0, -1)) {
    const decoded = decodeTaskMessage(message);
    if (!decoded.ok) throw new Error(decoded.error.message);
    const { id } = decoded.value;
    const text = encodeResultMeta({ id, status: 'SUCCESS', resultText: result, dateDone: null });
    await client.set(`celery-task-meta-${id}`, text);
  }

  const { promise: full, resolve: isFull } = Promise.withResolvers<undefined>();
  const warn = (fields: object): void => {
    if (JSON.stringify(fields).includes('the buffer of received task results has been full')) isFull(undefined);
  };
  // A run that is not released yet discards results when the buffer is full, which `most` would not notice.
  const { promise: released, resolve: isReleased } = Promise.withResolvers<undefined>();
  const { ports, most } = watched(full.then(), released);
  const engine = await world.engine({ ...ports, log: { info: () => undefined, warn } });
  const driver = await world.begin(engine, spec);
  isReleased(undefined);
  await until('the run ends', 60_000, () => Promise.resolve(driver.run.view.evaluation.stage === 'Ended'));
  expect(most()).toBeGreaterThan(unprocessedResultBytes / 2);
  expect(most()).toBeLessThan(unprocessedResultBytes * 1.5);
  engine.close();
}, 300_000);
