import { startsWithin, type TrafficRules } from '../traffic/traffic-rules.ts';
import type { QueueLoad } from './share-demand.ts';

/** A new pod needs some seconds to start. */
export const SOON_MS = 10_000;

/** The load without the tasks that the rules of their queue do not let begin soon. Those need no workers yet. */
export function startingSoon(load: QueueLoad, rules: TrafficRules, nextInMs: number): QueueLoad {
  const inFlight = [...load.inFlight.values()].reduce((sum, count) => sum + count, 0);
  const starts = startsWithin(rules, { inFlight, nextAtMs: nextInMs }, 0, SOON_MS);
  const waiting = Math.min(load.waiting, starts);
  return { ...load, waiting, held: Math.min(load.held, starts - waiting) };
}

/** Whether the next task of a queue may begin soon, as far as its rate says. */
export function isNextSoon(nextInMs: number): boolean {
  return nextInMs <= SOON_MS;
}
