// Limits the demand of a queue to the tasks that its rate and concurrency limits allow to start within the next
// seconds, so that a pool does not scale up for throttled tasks.
import { startsWithin, type TrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import type { QueueLoad } from './divide-demand.ts';

/** How far ahead tasks count as demand. A new pod needs some seconds to start. */
export const SOON_MS = 10_000;

/** Returns the load without the tasks that the rules of their queue do not allow to start soon. */
export function startingSoon(load: QueueLoad, rules: TrafficRules, nextInMs: number): QueueLoad {
  const inFlight = [...load.inFlight.values()].reduce((sum, count) => sum + count, 0);
  const starts = startsWithin(rules, { inFlight, nextAtMs: nextInMs }, 0, SOON_MS);
  const waiting = Math.min(load.waiting, starts);
  return { ...load, waiting, held: Math.min(load.held, starts - waiting) };
}

/**
 * Returns the load of a queue that an API throttles. More pods would not get more calls accepted, so all its waiting
 * tasks count as one, and as none during a long pause.
 */
export function throttledLoad(load: QueueLoad, nextInMs: number): QueueLoad {
  const waiting = Math.min(load.waiting, isNextSoon(nextInMs) ? 1 : 0);
  return { ...load, waiting, held: Math.min(load.held, isNextSoon(nextInMs) ? 1 - waiting : 0) };
}

/** Whether the rate limit of a queue allows its next task to start soon. */
export function isNextSoon(nextInMs: number): boolean {
  return nextInMs <= SOON_MS;
}
