import { expect, test } from 'vitest';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import { seen } from './ended-run.ts';
import { RunWorld } from './run-world.ts';

const members = 10_000;

/** Counts what the run is told from now on. After its end it also hears its own outcome. */
function countObservations({ run }: RunDriver): () => number {
  let count = 0;
  const observe = run.observe.bind(run);
  run.observe = (observation) => {
    if (run.view.evaluation.stage !== 'Ended') count += 1;
    observe(observation);
  };
  return () => count;
}

test.each([{ waitLimit: '2s' }, { expires: '2s' }])(
  'each task of a large map that waits in its queue beyond the time limit %o fails exactly once, and its message is removed',
  async (limit) => {
    const world = new RunWorld();
    world.slots = undefined;
    const driver = await world.begin(await world.engine(), { map: { task: 'add', range: members, ...limit } });
    const observations = countObservations(driver);
    await world.clock.advance(4_000);
    const { root, status } = await seen(world, driver);
    expect([root, status.failed]).toEqual(['Failed', members]);
    expect(observations()).toBe(members);
    // A worker that comes later must find nothing of it.
    expect(world.waiting).toHaveLength(0);
  },
);

test('cancelling a large map removes each queued message once, and sends no revoke to the workers', async () => {
  const world = new RunWorld();
  world.slots = 2_000;
  const driver = await world.begin(await world.engine(), { map: { task: 'add', range: members } });
  await world.clock.advance(100);
  const sent = world.waiting.length;
  expect(sent).toBeGreaterThan(5_000);
  const observations = countObservations(driver);
  driver.configure({ ...world.settings, cancel: true });
  await world.clock.advance(1_000);
  expect(driver.run.view.evaluation.stage).toBe('Ended');
  expect([observations(), world.waiting.length, world.revoked.size]).toEqual([sent, 0, 0]);
});
