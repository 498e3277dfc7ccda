// The oracle's own formula for the backpressure limit: how many messages of Workflows may wait in a queue, given its
// worker slots (invariant P18).
import type { SlotRange } from '../pools/known-slots.ts';

/** The limit for a queue with no known workers. */
const limitWithoutWorkers = 64;

export interface BackpressureInputs {
  readonly slots: SlotRange;
  /** The number of messages that workers have claimed recently. A queue may hold as many. */
  readonly recentClaims: number;
  /** The number of messages that workers have requeued since the oldest reading that an operator may still use. */
  readonly handedBack: number;
  readonly runs: number;
}

/** The number of waiting messages at which a queue may accept no more for a time. */
export function baseBackpressureLimit(slots: number): number {
  return slots === 0 ? limitWithoutWorkers : 2 * slots + 16;
}

/** Maximum number of waiting messages, for an operator that assumes any number of slots in the range. */
export function maxWaiting({
  slots: { min: least, max: most },
  recentClaims,
  handedBack,
  runs,
}: BackpressureInputs): number {
  const maxWith = (slots: number): number => {
    const base = baseBackpressureLimit(slots);
    // Runs with little to do may exceed the limit by half the number of slots.
    const expedited = slots === 0 ? 0 : Math.max(1, Math.floor(slots / 2));
    // Free slots claim that many at once. And runs whose passes coincide may each take the capacity that one message
    // freed.
    return Math.max(base, recentClaims) + expedited + Math.max(slots, runs);
  };
  // Check both ends of the range, because the limit without workers is higher than with a few.
  return Math.max(maxWith(least), maxWith(most)) + handedBack;
}
