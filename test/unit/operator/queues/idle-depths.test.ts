import { expect, test } from 'vitest';
import { readDepths } from '#operator/maintenance/queues/read-depths.ts';
import { jobHarnessOf } from '../../../support/fixtures/job-harness.ts';

const ref = { namespace: 'ml', name: 'arpeggio' };
const POLL_MS = 250;

/** An operator whose only queue has been empty for ten seconds. Its latest poll was a full reading. */
async function idleOperator() {
  const world = { queues: ['mail'], waiting: 0, held: 0, workers: 0, isProbeRefused: false, readings: 0 };
  const countsOf = (count: number) => new Map(world.queues.map((queue) => [queue, count]));
  const read = () => {
    world.readings += 1;
    const leases = Array.from({ length: world.workers }, (_, at) => ({ podUid: String(at), slots: 1, busy: 0 }));
    return Promise.resolve({ waiting: countsOf(world.waiting), held: countsOf(world.held), taken: [], leases });
  };
  const taskQueues = { group: () => world.queues.map((name) => ({ metadata: { name }, spec: {} })) };
  const bench = jobHarnessOf(
    { readDepths },
    {
      reflectors: { taskQueues, pods: { group: () => [] } },
      canvasRuns: { isLoaded: () => true },
      engines: { held: () => countsOf(world.held), scheduled: () => new Map() },
      ports: { pollIntervalMs: POLL_MS, readDepths: read },
    },
  );
  const hasMessages = () =>
    world.isProbeRefused ? Promise.reject(new Error('NOPERM')) : Promise.resolve(world.waiting > 0);
  bench.open({ ref, broker: { hasMessages } });
  await bench.clock.advance(0);
  await bench.clock.advance(10_000);
  world.readings = 0;
  return { world, clock: bench.clock };
}

test('the operator checks the length of empty queues once a second', async () => {
  const { world, clock } = await idleOperator();
  await clock.advance(5_000);
  expect(world.readings).toBe(5);
});

test.each([
  { why: 'nothing', change: {}, readings: 0 },
  { why: 'a message', change: { waiting: 1 }, readings: 2 },
  { why: 'a task that the engine holds back', change: { held: 1 }, readings: 2 },
  { why: 'a new TaskQueue', change: { queues: ['mail', 'new'] }, readings: 2 },
  { why: 'a refused check', change: { isProbeRefused: true }, readings: 2 },
])(
  "the operator rereads an idle queue's full state early only after a change: $why causes $readings full reads in two polls",
  async ({ change, readings }) => {
    const { world, clock } = await idleOperator();
    Object.assign(world, change);
    await clock.advance(2 * POLL_MS);
    expect(world.readings).toBe(readings);
  },
);

test.each([
  [500, 20],
  [1_000, 10],
  [5_000, 5],
])(
  'the operator reads a busy queue less often the more workers it has: with %i workers, %i times in five seconds',
  async (workers, readings) => {
    const { world, clock } = await idleOperator();
    Object.assign(world, { waiting: 1, workers });
    await clock.advance(5_000);
    expect(world.readings).toBe(readings);
  },
);
