import { expect, test } from 'vitest';
import { decodeCarrier } from '#core/celery/carrier.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { ComposedRun } from './composed-run.ts';
import { RunWorld } from './run-world.ts';

/** Runs that wait for a long time, outside the memory of the operator. */

async function unloaded(count: number) {
  const world = new RunWorld();
  const engine = await world.engine();
  const woken: number[] = [];
  for (let nth = 0; nth < count; nth += 1) {
    const uid = `${String(nth).padStart(8, '0')}-bbbb-4000-8000-000000000000`;
    engine.unload(await world.begin(engine, { wait: 'ok' }, uid), () => woken.push(nth));
  }
  return { world, woken };
}

test('if a running Redis is flushed, one lost run has all of them checked, and then none any more', async () => {
  const { world, woken } = await unloaded(30);
  world.store.revert();
  await world.clock.advance(6_000);
  expect(woken).toHaveLength(30);
  let reads = 0;
  world.store.read = () => Promise.resolve(void (reads += 1));
  await world.clock.advance(20_000);
  expect(reads).toBe(0);
});

test('a former leader leaves the notice of a signal to its successor', async () => {
  const run = await ComposedRun.begin({ wait: 'ok' });
  run.world.leading = false;
  await run.signal('ok', true);
  expect(await run.world.store.takeSignalled()).toEqual([run.driver.run.key.uid]);
});

test('results, and references to large values, outlive a wait during which the results of the tasks expire', async () => {
  const large = { 'arpeggio.dev/value': `s3://b/p/aaaaaaaa-bbbb-4000-8000-000000000000/${'a'.repeat(64)}`, bytes: 3e6 };
  const named = ['model', 'rows', 'tuned'].map((name) => ({ $result: name }));
  const run = await ComposedRun.begin({
    chain: [
      { task: 'train', name: 'model' },
      { map: { task: 'load', range: 2 }, name: 'rows' },
      { repeat: { body: { task: 'tune', immutable: true }, maxTimes: 3 }, name: 'tuned' },
      { wait: 'ok' },
      { task: 'publish', args: named },
    ],
  });
  const ids: string[] = [];
  for (const result of [large, 'r0', 'r1', 1, 2, 3]) ids.push((await run.succeed(result)).id);
  run.engine.close();
  await run.world.results.forget(ids);
  await run.world.clock.advance(30 * 86_400_000);
  await run.restart();
  await run.signal('ok', true);
  expect(run.world.take()).toMatchObject({ task: 'publish', args: [true, large, ['r0', 'r1'], 3] });
});

test.each([
  { why: 'a wait beyond a short result_expires', slow: { wait: 'ok', waitLimit: '10m' }, ms: 601_000 },
  { why: 'a countdown beyond a day', slow: { task: 'late', countdown: '2d' }, ms: 2 * 86_400_000 + 1_000 },
])('a Celery errback finds the failure of a task after $why', async ({ slow, ms }) => {
  const world = new RunWorld();
  const { router } = world;
  world.router = (...words) => ({ ...router(...words), carriesErrbacks: true });
  const run = await ComposedRun.begin({ group: [{ task: 'boom' }, slow], linkError: [{ task: 'alert' }] }, world);
  const { id } = await run.fail('KeyError');
  run.engine.close();
  await world.results.forget([id]);
  await world.clock.advance(ms);
  await run.restart();
  if ('task' in slow) await run.succeed(1);
  const carrier = decodeCarrier(JSON.stringify(world.take().args) as JsonText);
  expect(await world.results.read([carrier.ok ? carrier.value.failed.id : ''])).toEqual([
    expect.stringContaining('KeyError'),
  ]);
});
