// Draws the random limits of a simulated TaskQueue (`paused`, `maxInFlight`, `rateLimit`), and the times at which the
// user changes them.
import type { TaskQueueSpec } from '#core/resources/task-queue/task-queue.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';

export type QueueLimits = Pick<TaskQueueSpec, 'paused' | 'maxInFlight' | 'rateLimit' | 'weight' | 'perKey' | 'unique'>;

/** The limits that the user writes into a TaskQueue, and the virtual time of that. */
export interface LimitChange {
  readonly atMs: number;
  readonly limits: QueueLimits;
}

/** Draws the initial limits and up to two changes. The last one never pauses the queue. */
export function drawLimits(chance: SeededRandom): readonly LimitChange[] {
  const changes = chance.pick([0, 1, 1, 2]);
  const times = Array.from({ length: changes }, () => chance.between(100, chance.pick([2_000, 30_000])));
  return [0, ...times.toSorted((one, other) => one - other)].map((atMs, nth) => {
    const paused = nth < changes && chance.happens(0.4);
    const maxInFlight = chance.happens(0.6) ? chance.pick([1, 2, 3, 5]) : undefined;
    const rateLimit = chance.happens(0.4) ? chance.pick(['1/s', '150/m', '5/s', '20/s', '40/s']) : undefined;
    return {
      atMs,
      limits: {
        ...(paused ? { paused } : {}),
        ...(maxInFlight === undefined ? {} : { maxInFlight }),
        ...(rateLimit === undefined ? {} : { rateLimit }),
      },
    };
  });
}
