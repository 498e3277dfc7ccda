import type { SlotRange } from './known-slots.ts';

/** Messages that may wait where no worker is known. */
const unservedWindow = 64;

export interface WindowCircumstances {
  readonly slots: SlotRange;
  /** Messages that workers took of late: a queue may hold as many. */
  readonly takenLately: number;
  /** Messages that workers handed back since the oldest reading of the queue by which an operator may still go. */
  readonly handedBack: number;
  readonly runs: number;
}

/** With so many messages waiting, a queue may take no more for a time. */
export function usualWindow(slots: number): number {
  return slots === 0 ? unservedWindow : 2 * slots + 16;
}

/** How many messages may wait in a queue, for an operator that knows of as many slots as that. */
export function mostWaiting({ slots: { least, most }, takenLately, handedBack, runs }: WindowCircumstances): number {
  const mostWith = (slots: number): number => {
    const usual = usualWindow(slots);
    // Runs that have little to do need not wait for room, for half of the slots.
    const ahead = slots === 0 ? 0 : Math.max(1, Math.floor(slots / 2));
    // Free slots take as many at once; and runs that turn in the same moment may each take the place that one message left.
    return Math.max(usual, takenLately) + ahead + Math.max(slots, runs);
  };
  // Where no worker is known more may wait than with a few.
  return Math.max(mostWith(least), mostWith(most)) + handedBack;
}
