import { beforeEach, describe, expect, test } from 'vitest';
import { settle } from '../support/fixtures/manual-clock.ts';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import type { RunEngine } from '#operator/engine/run-engine.ts';
import { RunWorld } from './run-world.ts';

const retry = { maxRetries: 1, backoff: '1s', jitter: false, escalateTo: 'large' };
const wide = { map: { task: 'add', range: 1_500, retry } };

let world: RunWorld;
/** Nobody has made the queue for retries yet. */
let isLargeMissing: boolean;
beforeEach(() => {
  world = new RunWorld();
  isLargeMissing = false;
  const { router } = world;
  world.router = (task, queue) => {
    const route = router(task, queue);
    if (queue !== 'large') return route;
    return isLargeMissing ? { reason: 'NoQueue', message: 'there is no large' } : { ...route, queue };
  };
});

async function failAll(): Promise<void> {
  while (world.waiting.length > 0) await world.fail(world.take());
}

/** More early members retry than are named of what goes the same way, and the others have not begun. */
async function retriesDue(): Promise<{ readonly engine: RunEngine; readonly driver: RunDriver }> {
  const engine = await world.engine();
  world.slots = 400;
  const driver = await world.begin(engine, wide);
  driver.configure({ ...world.settings, suspended: true });
  await failAll();
  expect(world.calls).toHaveLength(1_216);
  await world.clock.advance(1_000);
  world.slots = 10;
  driver.configure(world.settings);
  await settle();
  return { engine, driver };
}

describe('items of a map that are retried on another queue (`escalateTo`)', () => {
  test('free their place in the original queue, so that the operator sends further items there', async () => {
    world.slots = 10;
    await world.begin(await world.engine(), wide);
    for (let at = 0; at < 5; at += 1) await world.fail(world.take());
    expect(world.waiting).toHaveLength(46);
  });

  test('do not hold up the other items while the other queue does not exist', async () => {
    isLargeMissing = true;
    const { engine, driver } = await retriesDue();
    expect(world.waiting).toHaveLength(46);
    expect(engine.heldBack()).toEqual(new Map([['q', 238]]));
    expect(driver.run.blocked).toMatchObject({ reason: 'NoQueue' });
    await world.workAll();
    expect(world.calls).toHaveLength(1_500);
    isLargeMissing = false;
    driver.schedule();
    await settle();
    await world.workAll(2_000);
    expect(driver.isConcluded).toBe(true);
  });

  test('wait in the operator while that other queue is full, and do not hold up the remaining items', async () => {
    const { engine, driver } = await retriesDue();
    expect(world.waiting).toHaveLength(92);
    expect(engine.heldBack()).toEqual(
      new Map([
        ['large', 1_170],
        ['q', 238],
      ]),
    );
    await world.workAll(2_000);
    expect(driver.isConcluded).toBe(true);
  });
});
