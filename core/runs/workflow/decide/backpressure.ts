// The arithmetic of backpressure: how many messages of Workflows may wait in a queue for a worker, and how that
// capacity is divided fairly among runs. The limit is small, so most due tasks are held in the operator's engine.
// Unlike a message in the broker, a held task can be cancelled at no cost, ordered by priority, and sent round-robin.

/** The current load of one queue. */
export interface BackpressureFacts {
  /** The capacity of live workers: how many tasks they run at once. Undefined while no worker is known. */
  readonly slots: number | undefined;
  /** Messages that the engine has published and whose end is not known yet. */
  readonly inFlight: number;
  /**
   * How many of the engine's tasks ended within the last 100 ms. At least this many messages may wait, so that fast
   * workers do not run out.
   */
  readonly recentlyEnded: number;
  /**
   * An upper bound on the engine's messages that are still waiting, according to the broker. Undefined if it was not
   * queried.
   */
  readonly maxWaiting?: number | undefined;
}

/** The limit is `messagesPerSlot` for each worker slot, plus `extraMessages`. */
const messagesPerSlot = 2;
const extraMessages = 16;
/** The limit while no worker is known, so that the first worker has something to do at once. */
const messagesWithoutWorkers = 64;

/** Returns the maximum number of unclaimed messages in a queue. */
export function allowedUnclaimed({ slots = 0, recentlyEnded }: BackpressureFacts): number {
  const baseLimit = slots === 0 ? messagesWithoutWorkers : messagesPerSlot * slots + extraMessages;
  return Math.max(baseLimit, recentlyEnded);
}

/**
 * Estimates how many messages of a queue are unclaimed. A worker with a free slot claims at once, so published messages
 * fill the slots first. If the broker has fewer waiting than that implies, unknown workers are claiming too.
 */
export function unclaimedOf({ slots = 0, inFlight, maxWaiting = Infinity }: BackpressureFacts): number {
  return Math.min(inFlight - Math.min(inFlight, slots), maxWaiting);
}

/** Returns how many more messages may be published now. Negative if the limit is exceeded. */
export function publishCapacityOf(facts: BackpressureFacts): number {
  const { slots = 0, inFlight } = facts;
  const allowed = allowedUnclaimed(facts);
  const freeSlots = Math.max(0, slots - inFlight);
  return allowed - unclaimedOf(facts) + freeSlots;
}

/** The current load of a keyed queue (one with `perKey` or `unique`). */
export interface KeyedQueueLoad {
  /**
   * True with `perKey`. Keys are known only in the per-key queues, so a task joins the round-robin only once it is
   * sent.
   */
  readonly isRoundRobin: boolean;
  /** The parked messages have reached `maxParked`. */
  readonly isFull: boolean;
  /** The messages that are not parked yet. */
  readonly unsorted: number;
  /** The parked messages that have no readable key. */
  readonly keyless: number;
}

/**
 * Maximum number of the engine's messages that may be parked in one queue. Each takes Redis memory, and each sweep
 * searches for it.
 */
export const maxParkedMessages = 10_000;
/**
 * Maximum number of messages that are sent before their size has been measured. Also capped by the number sent before.
 */
const maxUnsortedMessages = 500;

/**
 * Returns how many more messages all runs together may publish to a keyed queue. `waitingUpperBound` excludes the
 * messages that wait for their key, so these do not count towards the normal backpressure limit.
 */
export function keyedPublishCapacityOf(
  facts: BackpressureFacts,
  { isRoundRobin, isFull, unsorted }: KeyedQueueLoad,
): number {
  if (isFull) return 0;
  const capacity = Math.max(
    publishCapacityOf(facts),
    isRoundRobin ? Math.min(maxUnsortedMessages, facts.inFlight - unsorted) - unsorted : 0,
  );
  return Math.min(capacity, maxParkedMessages + (facts.slots ?? 0) - facts.inFlight);
}

/** One party's demand for publishing capacity. */
export interface CapacityDemand {
  /** What it already has: messages that are waiting or running, and capacity that it was granted. */
  readonly held: number;
  readonly wanted: number;
}

/**
 * Divides `capacity` among the demands by max-min fairness: the party that holds the least is served first, until all
 * hold the same. So nobody occupies all workers with long tasks while others wait. What one does not need goes to the
 * others, and a remainder to those that come first in the list. No capacity is left over while anybody wants it.
 */
export function shareFairly(capacity: number, demands: readonly CapacityDemand[]): readonly number[] {
  const shareAt = (level: number, { held, wanted }: CapacityDemand): number =>
    Math.min(wanted, Math.max(0, level - held));
  const sumAt = (level: number): number => demands.reduce((sum, demand) => sum + shareAt(level, demand), 0);
  // Binary search for the highest level to which the capacity can raise everybody.
  let level = 0;
  let tooHigh = Math.max(0, ...demands.map(({ held }) => held)) + capacity + 1;
  while (tooHigh - level > 1) {
    const middle = Math.floor((level + tooHigh) / 2);
    if (sumAt(middle) <= capacity) level = middle;
    else tooHigh = middle;
  }
  let remainder = capacity - sumAt(level);
  return demands.map((demand) => {
    const share = shareAt(level, demand);
    const isNext = remainder > 0 && shareAt(level + 1, demand) > share;
    if (isNext) remainder -= 1;
    return isNext ? share + 1 : share;
  });
}

/**
 * Returns how many expedited messages, which go to the front of the queue, a queue may have at one time. Without them,
 * each step of a chain would wait behind all that a wide run has sent, and short tasks behind long ones.
 */
export function maxExpeditedMessages(slots = 0): number {
  return slots === 0 ? 0 : Math.max(1, Math.floor(slots / 2));
}

/**
 * Returns how many worker slots the expedited tasks may occupy together, however long they take. Runs with a single
 * task may use another quarter, so that long tasks of wide runs do not keep every chain from being expedited.
 */
export function maxExpeditedSlots(slots = 0, isSingle = false): number {
  return Math.max(maxExpeditedMessages(slots), isSingle ? Math.floor((slots * 3) / 4) : 0);
}
