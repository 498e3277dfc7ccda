import type { TaskQueueSpec } from '#core/resources/task-queue.ts';
import type { Chance } from '../kernel/chance.ts';

export type QueueLimits = Pick<TaskQueueSpec, 'paused' | 'maxInFlight' | 'rateLimit' | 'weight' | 'perKey' | 'unique'>;

/** What the author of a TaskQueue writes into it, and when; virtual time. */
export interface LimitChange {
  readonly atMs: number;
  readonly limits: QueueLimits;
}

/** Limits from the creation of a queue on, which change up to two times. In the end the queue is not paused. */
export function drawLimits(chance: Chance): readonly LimitChange[] {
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
