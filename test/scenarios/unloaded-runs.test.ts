import { expect, test } from 'vitest';
import { decodeCarrier } from '#core/celery/carrier.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { IdleRuns } from '#operator/controllers/workflow/idle-runs.ts';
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

test('after Redis is flushed, the operator schedules one reload for each waiting run that it had unloaded from memory', async () => {
  const { world, woken } = await unloaded(30);
  world.store.revert();
  await world.clock.advance(6_000);
  expect(woken).toHaveLength(30);
  let reads = 0;
  world.store.read = () => Promise.resolve(void (reads += 1));
  await world.clock.advance(20_000);
  expect(reads).toBe(0);
});

/** Unloads a run, and returns the minutes until the controller must load it. */
async function minutesUnloaded(run: ComposedRun, pools: readonly object[] = []): Promise<number> {
  let nowMs = 0;
  const idleRuns = new IdleRuns({
    admission: { setIdle: () => 1 },
    config: { memoryBytes: 0 },
    // The pools appear after the run was unloaded.
    reflectors: { workerPools: { group: () => (nowMs === 0 ? [] : pools) } } as never,
    nowMs: () => nowMs,
    enqueue: () => undefined,
  });
  const workflow = { metadata: { uid: run.driver.run.key.uid, generation: 1 } } as never;
  expect(run.driver.isIdle).toBe(true);
  let next = idleRuns.add('key', workflow, run, !run.world.settings.suspended);
  for (; next?.requeueAfterMs !== undefined; next = idleRuns.staysUnloaded('key', workflow))
    nowMs += next.requeueAfterMs;
  await run.world.clock.advance(nowMs);
  return Math.round(nowMs / 60_000);
}

const late = { task: 'late', countdown: '1h' };

test.each([
  { before: 'its task is due', pools: [], minutes: 59 },
  { before: 'a pool starts a pod ahead', pools: [{ spec: { autoscaling: { startAhead: '20m' } } }], minutes: 39 },
])(
  "a run that is unloaded from the operator's memory during a long countdown is reloaded one minute before $before",
  async ({ pools, minutes }) => {
    const run = await ComposedRun.begin(late);
    const scheduled = () => [...(run.engine.scheduled()?.values() ?? [])];
    expect([await minutesUnloaded(run, pools), scheduled()]).toEqual([minutes, [1]]);
    await run.world.begin(run.engine, late);
    expect(scheduled()).toEqual([1]);
    await run.world.clock.advance((60 - minutes) * 60_000 + 100);
    expect([run.world.take().task, scheduled()]).toEqual(['late', []]);
  },
);

test("deleting a Workflow removes its delayed task from the operator's count of scheduled tasks, even if the run was unloaded from memory", async () => {
  const { engine, driver } = await ComposedRun.begin(late);
  engine.unload(driver, () => undefined);
  await engine.endOrphan(driver.run.key, []);
  expect(engine.scheduled()).toEqual(new Map());
});

test.each([
  { limit: 'its deadline', settings: { deadlineMs: 600_000 }, step: {} },
  { limit: 'the expiry of its task', settings: {}, step: { expires: '10m' } },
])(
  "a suspended run that was unloaded from the operator's memory is reloaded in time for $limit",
  async ({ settings, step }) => {
    const world = new RunWorld();
    world.settings = { ...world.settings, ...settings, suspended: true };
    expect(await minutesUnloaded(await ComposedRun.begin({ task: 'held', ...step }, world))).toBe(10);
  },
);

test('a former leader does not consume the notification that a `wait` step got its signal, so the new leader can', async () => {
  const run = await ComposedRun.begin({ wait: 'ok' });
  run.world.leading = false;
  await run.signal('ok', true);
  expect(await run.world.store.takeSignalled()).toEqual([run.driver.run.key.uid]);
});

test("earlier results still reach later steps after a 30-day `wait` step during which the tasks' stored results expire", async () => {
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
])(
  "a Celery errback can still read the failed task's result, although that result expired during $why",
  async ({ slow, ms }) => {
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
  },
);
