// Runs whose Workflows are deleted while they hold a permit of a limit.
import { describe, expect, test } from 'vitest';
import type { AttemptState } from '#core/tasks/attempts/attempt-event.ts';
import { partRanSuffix } from '#core/tasks/attempts/open-parts.ts';
import { latestAttemptEventIdOf } from '#core/base/task-id.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import type { RunEngine } from '#operator/engine/run-engine.ts';
import { RunWorld, type Taken } from './run-world.ts';

const limitId = 'limit:n/release/';
const spec = { chain: [{ task: 'train' }, { task: 'publish' }], finally: [{ task: 'clean' }] };

async function holding(fields: { readonly permit?: string } = { permit: `w ${limitId}` }) {
  const world = new RunWorld();
  const engine = await world.engine();
  const begin = engine.begin.bind(engine);
  engine.begin = (order) => begin({ ...order, ...fields });
  return { world, engine, driver: await world.begin(engine, spec) };
}

/** The names of the holders, and the number of registered runs. */
const usage = async (engine: RunEngine) => [
  (await engine.permitHolders(limitId)).map(({ name }) => name),
  (await engine.registered()).length,
];
const held = [['w'], 1];
const free = [[], 0];

function report({ results }: RunWorld, { id }: Taken, attempt: AttemptState) {
  const event = { attempt, id, task: 'train', queue: 'q', worker: 'celery@pod', retries: 0, beganAtMs: 1 };
  return results.store([{ id: latestAttemptEventIdOf(id)!, text: JSON.stringify(event) }]);
}

test('a deleted run stops counting against its limit on concurrent runs at once if none of its tasks has started', async () => {
  const { engine, driver } = await holding();
  await engine.withdraw(driver);
  expect(await usage(engine)).toEqual(free);
});

test('a deleted run that has no limit on concurrent runs is removed without waiting for its tasks to stop', async () => {
  const { world, engine, driver } = await holding({});
  world.take();
  await engine.withdraw(driver);
  expect(await usage(engine)).toEqual(free);
  expect((await world.store.read(driver.run.key))?.head).not.toHaveProperty('permit');
});

test('a deleted run sends no more tasks, but counts against its limit on concurrent runs until its running task has ended', async () => {
  const { world, engine, driver } = await holding();
  const task = world.take();
  await engine.withdraw(driver);
  await world.clock.advance(10_000);
  expect(await usage(engine)).toEqual(held);
  await world.succeed(task, 1);
  await world.clock.advance(250);
  expect([await usage(engine), world.waiting]).toEqual([free, []]);
});

test('a deleted run counts against its limit on concurrent runs while a task that it started with `replace` is still running', async () => {
  const { world, engine, driver } = await holding();
  const task = world.take();
  const parts = new Map([[`member${partRanSuffix}`, '1']]);
  engine.ports.broker.withdraw = (_queue, ids) => Promise.resolve(ids);
  engine.ports.results.openParts = (ids) => Promise.resolve(ids.map(() => parts));
  await engine.withdraw(driver);
  await report(world, task, 'Stopped');
  await world.clock.advance(10_000);
  expect(await usage(engine)).toEqual(held);
  parts.clear();
  await world.clock.advance(250);
  expect(await usage(engine)).toEqual(free);
});

test('a deleted run whose task does not stop frees its slot in the limit on concurrent runs after 30 seconds', async () => {
  const { world, engine, driver } = await holding();
  const { id } = world.take();
  await engine.withdraw(driver);
  world.revoked.clear();
  await engine.endOrphan(driver.run.key, ['q']);
  await world.clock.advance(29_900);
  expect([await usage(engine), [...world.revoked]]).toEqual([held, [id]]);
  await world.clock.advance(100);
  expect(await usage(engine)).toEqual(free);
});

test('a deleted run counts against its limit on concurrent runs while a worker reports running its task, even if REVOKED is stored', async () => {
  const { world, engine, driver } = await holding();
  const task = world.take();
  await report(world, task, 'Begun');
  await engine.withdraw(driver);
  await world.revoke(task, 'revoked');
  await world.clock.advance(10_000);
  expect(await usage(engine)).toEqual(held);
  await report(world, task, 'Stopped');
  await world.clock.advance(250);
  expect(await usage(engine)).toEqual(free);
});

describe.each(['cancelled', 'deleted'])('a %s run', (how) => {
  test.each([
    { stored: 'by a worker that does not hold it', why: 'revoked', worker: undefined, isBegunLate: true },
    { stored: 'by its own worker, with result_extended', why: 'terminated', worker: 'celery@pod', isBegunLate: false },
  ])(
    'waits for the worker to report that its task has stopped, even if REVOKED was already stored $stored',
    async ({ why, worker, isBegunLate }) => {
      const { world, engine, driver } = await holding();
      const task = world.take();
      const goesOn = async () => world.waiting.length > 0 || (await engine.permitHolders(limitId)).length === 0;
      if (how === 'deleted') await engine.withdraw(driver);
      else driver.configure({ ...world.settings, cancel: true });
      await world.clock.advance(100);
      if (!isBegunLate) await report(world, task, 'Begun');
      const resultText = stringifyJson({ exc_type: 'TaskRevokedError', exc_message: [why] });
      const text = encodeResultMeta({ id: task.id, status: 'REVOKED', resultText, dateDone: null, worker });
      await world.results.store([{ id: task.id, text }]);
      await world.clock.advance(1_000);
      await report(world, task, 'Begun');
      await world.clock.advance(10_000);
      expect(await goesOn()).toBe(false);
      await report(world, task, 'Stopped');
      await world.clock.advance(250);
      expect(await goesOn()).toBe(true);
    },
  );
});

test('after an operator restart, a deleted run whose task is still running counts against its limit on concurrent runs for another 30 seconds', async () => {
  const { world, engine, driver } = await holding();
  world.take();
  await engine.withdraw(driver);
  await world.clock.advance(20_000);
  engine.close();
  const next = await world.engine();
  expect(await usage(next)).toEqual(held);
  await next.endOrphan(driver.run.key, ['q']);
  await world.clock.advance(29_900);
  expect(await usage(next)).toEqual(held);
  await world.clock.advance(100);
  expect(await usage(next)).toEqual(free);
});

test('a run that the operator mistook for deleted and then resumed keeps counting against its limit on concurrent runs', async () => {
  const { world, engine, driver } = await holding();
  world.take();
  engine.forget(driver);
  await engine.endOrphan(driver.run.key, ['q']);
  await world.begin(engine, spec);
  await world.clock.advance(31_000);
  expect(await usage(engine)).toEqual(held);
});
