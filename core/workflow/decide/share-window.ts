/**
 * The window limits how many unclaimed messages of workflows a queue may have. It is small, so that most tasks wait in
 * the engine. There they can be cancelled at no cost, are ordered by priority, and runs take turns.
 */

/** What is known of one queue. */
export interface WindowFacts {
  /** The capacity of live workers: how many tasks they run at once. Undefined while no worker is known. */
  readonly slots: number | undefined;
  /** Published messages of ours whose end is not known. */
  readonly inFlight: number;
  /** Tasks of ours that ended within the last 100 ms. Workers that are so fast need as many waiting messages. */
  readonly endedLately: number;
  /** The most messages of ours that can still be waiting, according to the broker. Undefined if it was not asked. */
  readonly mostWaiting?: number | undefined;
}

/** How many messages may wait: this many for each task that the workers can run at once, and this many in addition. */
const messagesPerSlot = 2;
const messagesBeside = 16;
/** How many messages may wait while no worker is known, so that the first worker has something to do at once. */
const messagesUnserved = 64;

/** How many messages of a queue may be unclaimed at one time. */
export function allowedUnclaimed({ slots = 0, endedLately }: WindowFacts): number {
  const usual = slots === 0 ? messagesUnserved : messagesPerSlot * slots + messagesBeside;
  return Math.max(usual, endedLately);
}

/**
 * Estimates how many messages of a queue are unclaimed. A worker with free capacity claims at once, so messages in
 * flight fill the capacity first. If the broker has fewer waiting than that, workers that are not known claim too.
 */
export function unclaimedOf({ slots = 0, inFlight, mostWaiting = Infinity }: WindowFacts): number {
  return Math.min(inFlight - Math.min(inFlight, slots), mostWaiting);
}

/** How many more may be published now. Below 0 if more is published than allowed. */
export function roomOf(facts: WindowFacts): number {
  const { slots = 0, inFlight } = facts;
  const allowed = allowedUnclaimed(facts);
  const freeSlots = Math.max(0, slots - inFlight);
  return allowed - unclaimedOf(facts) + freeSlots;
}

/** What is known of a queue with `perKey` or `unique`. */
export interface LinesFacts {
  /** With `perKey`. Only the lines know the keys, so a task gets its key's turn only after it is sent. */
  readonly takesTurns: boolean;
  /** The parked messages have as many bytes as they may. */
  readonly isFull: boolean;
  /** The messages that are not parked yet. */
  readonly unsorted: number;
  /** The parked messages without a key that can be read. */
  readonly keyless: number;
}

/** So many messages of a queue may wait for their keys. Each costs Redis its size, and each sweep looks for it. */
export const mostParked = 10_000;
/** So many are sent before a reading has shown how large they are, and no more than were sent before. */
const mostUnsorted = 500;

/**
 * How many more may be published to a queue with lines, by any run. `mostWaiting` of the facts leaves out the messages
 * that wait for their key, so these do not fill the usual window.
 */
export function roomInLines(facts: WindowFacts, { takesTurns, isFull, unsorted }: LinesFacts): number {
  if (isFull) return 0;
  const room = Math.max(roomOf(facts), takesTurns ? Math.min(mostUnsorted, facts.inFlight - unsorted) - unsorted : 0);
  return Math.min(room, mostParked + (facts.slots ?? 0) - facts.inFlight);
}

/** Somebody who wants places. */
export interface Claim {
  /** What it has already: messages that wait or run, and places that it was given. */
  readonly held: number;
  readonly wanted: number;
}

/**
 * Divides places among claims, in the order of their turns. Who holds least comes first, until all hold the same. So
 * nobody occupies all workers with long tasks while others wait. What one does not need goes to the others, and a
 * remainder to those whose turn comes first. No place is left over while anybody wants one.
 */
export function shareFairly(places: number, claims: readonly Claim[]): readonly number[] {
  const shareAt = (level: number, { held, wanted }: Claim): number => Math.min(wanted, Math.max(0, level - held));
  const sumAt = (level: number): number => claims.reduce((sum, claim) => sum + shareAt(level, claim), 0);
  // The highest level to which the places lift everybody.
  let [level, tooHigh] = [0, Math.max(0, ...claims.map(({ held }) => held)) + places + 1];
  while (tooHigh - level > 1) {
    const middle = Math.floor((level + tooHigh) / 2);
    if (sumAt(middle) <= places) level = middle;
    else tooHigh = middle;
  }
  let left = places - sumAt(level);
  return claims.map((claim) => {
    const share = shareAt(level, claim);
    const isNext = left > 0 && shareAt(level + 1, claim) > share;
    if (isNext) left -= 1;
    return isNext ? share + 1 : share;
  });
}

/**
 * How many messages of a queue may go ahead of those that wait, at one time. Otherwise each step of a chain would wait
 * behind all that a wide run has sent, and short tasks behind long ones.
 */
export function allowedAhead(slots = 0): number {
  return slots === 0 ? 0 : Math.max(1, Math.floor(slots / 2));
}

/**
 * How many slots the tasks that went ahead may occupy together, however long they take. Runs with a single task may use
 * another quarter, so that long tasks of wide runs do not keep every chain from going ahead.
 */
export function slotsForAhead(slots = 0, isSingle = false): number {
  return Math.max(allowedAhead(slots), isSingle ? Math.floor((slots * 3) / 4) : 0);
}
