// Remembers the bursts of tasks for which the forecast left too few slots, and keeps pods for bursts that recur. No pod
// that starts when a burst arrives is in time for it.
import type { PoolModel } from './pool-model.ts';
import { reportLagMs, type Cohort } from './waiting-tasks.ts';

export interface Burst {
  /** When its last task arrived. */
  readonly atMs: number;
  readonly tasks: number;
  /** The slots with which all its tasks would have begun in time. */
  readonly slots: number;
  /** The slots that the forecast called for when it began. */
  readonly forecast: number;
}

/** The tasks that one decision has noticed. */
export interface Arrival extends Cohort {
  /** Those that had already ended, dated to the previous decision. They may have arrived one after another since then. */
  readonly ended?: Cohort;
}

export const maxBursts = 20;
/** The period over which the weight of a burst decays. */
export const burstMemoryMs = 3_600_000;
/** Tasks are a burst if they need this many times the forecast slots. */
const minExcess = 1.2;
/** The largest burst counts for at most this many times the second largest. */
const maxOutlier = 4;

/** Records the last of `arrivals`, which has just come. `forecast` is in slots. */
export function withArrivals(
  bursts: readonly Burst[],
  arrivals: readonly Arrival[],
  forecast: number,
  model: PoolModel,
): readonly Burst[] {
  const last = bursts.at(-1);
  const latest = arrivals.at(-1);
  if (latest === undefined) return bursts;
  const { atMs, tasks } = latest;
  // Tasks that end between two readings are noticed only in their workers' reports, seconds after the others.
  const isSame = last !== undefined && atMs - last.atMs < Math.max(model.waitMs, reportLagMs);
  const { slots, count } = slotsToBegin(arrivals, bursts.at(isSame ? -2 : -1), atMs, model);
  if (isSame) {
    if (slots <= last.forecast) return bursts;
    return bursts.with(-1, { ...last, atMs, tasks: last.tasks + tasks, slots: Math.max(last.slots, slots) });
  }
  if (count <= 2 || slots <= minExcess * Math.max(forecast, 0.3)) return bursts;
  return [...bursts.slice(1 - maxBursts), { atMs, tasks, slots, forecast }];
}

/** The slots with which the tasks that came after the `earlier` burst would have begun a little before their deadline. */
function slotsToBegin(arrivals: readonly Arrival[], earlier: Burst | undefined, nowMs: number, model: PoolModel) {
  let slots = 0;
  let count = 0;
  const slotsFor = (tasks: number, sinceMs: number): number =>
    tasks / (1 + (nowMs - sinceMs + 0.9 * model.waitMs) / model.taskMs);
  for (const { atMs, tasks, ended = { atMs, tasks: 0 } } of arrivals.toReversed()) {
    if (atMs <= (earlier?.atMs ?? -Infinity)) break;
    count += tasks;
    slots = Math.max(slots, slotsFor(count - ended.tasks, atMs), slotsFor(count, ended.atMs));
  }
  return { slots, count };
}

/**
 * Returns the fewest slots with which the remembered bursts would have had at most `allowedLate` late tasks. A single
 * burst is not expected again. One that needs far more than `maxSlots` does not count, because it is late at any size.
 */
export function slotsForBursts(
  bursts: readonly Burst[],
  { allowedLate, maxSlots }: { readonly allowedLate: number; readonly maxSlots: number },
  nowMs: number,
): number {
  const recent = bursts.filter(({ atMs, slots }) => nowMs - atMs < 3 * burstMemoryMs && slots <= 2 * maxSlots);
  const [largest = 0, second = 0] = recent.map(({ slots }) => slots).sort((one, other) => other - one);
  // Each missing slot makes an equal share of a burst's tasks late.
  const weights = recent.map(
    ({ atMs, tasks, slots, forecast }) => (Math.exp((atMs - nowMs) / burstMemoryMs) * tasks) / (slots - forecast),
  );
  const lateWith = (given: number): number =>
    recent.reduce((sum, { slots }, at) => sum + (weights[at] ?? 0) * Math.max(0, slots - given), 0);
  if (lateWith(0) <= allowedLate) return 0;
  // If the second largest burst needed one slot at most, a burst that needs more has not recurred.
  let low = 0;
  let high = Math.min(largest, maxOutlier * second, second <= 1 ? 1 : Infinity);
  while (high - low > 0.25) {
    const middle = (low + high) / 2;
    [low, high] = lateWith(middle) > allowedLate ? [middle, high] : [low, middle];
  }
  return high;
}
