import { expect, test } from 'vitest';
import { IdleDetector } from '#operator/controllers/worker-pool/idle-detector.ts';

const withTasks = (inFlight: number) => ({ currentReplicas: 1, demand: { waiting: 0, held: 0, inFlight } });

test('a worker pool counts as idle only after ten seconds without work', () => {
  const idleness = new IdleDetector();
  const looks = [1, 0, 1, 0, 0].map((tasks, at) => idleness.isWorking(withTasks(tasks), at * 6_000));
  expect([looks, idleness.recheckAtMs(24_000)]).toEqual([[true, true, true, true, true], 28_000]);
  expect([idleness.isWorking(withTasks(0), 28_000), idleness.recheckAtMs(28_000)]).toEqual([false, undefined]);
});

test('a pool counts as busy if its tasks are too short to be sampled, or if its queues cannot be read', () => {
  const idleness = new IdleDetector();
  idleness.isWorking(withTasks(0), 0);
  expect(idleness.isWorking({ ...withTasks(0), lastTaskAtMs: 55_000 }, 60_000)).toBe(true);
  expect(idleness.isWorking({ currentReplicas: 1 }, 600_000)).toBe(true);
});

test('a pool without pods is idle at once', () => {
  expect(new IdleDetector().isWorking({ ...withTasks(1), currentReplicas: 0 }, 0)).toBe(false);
});
