// Follows the backlog of one queue through periodic readings of its depth: since when it exists, how many tasks have
// arrived, and whether it is shrinking.

export interface BacklogReading {
  readonly atMs: number;
  readonly waiting: number;
  /** The cumulative number of tasks that workers have taken. Undefined if that is not counted. */
  readonly taken: number | undefined;
  /** Whether the queue has workers, and is not paused. */
  readonly isServed: boolean;
}

export interface BacklogTrend {
  /** The last reading without waiting tasks. Absent if the first reading already found some. */
  readonly lastEmpty?: BacklogReading | undefined;
  /** The latest readings in which tasks waited for workers, the oldest first. They span `observationMs` in the end. */
  readonly served: readonly BacklogReading[];
  readonly latest: BacklogReading;
}

/** For how long workers must have worked on a backlog before their number is blamed for it. */
export const observationMs = 20_000;

export function withReading(before: BacklogTrend | undefined, latest: BacklogReading): BacklogTrend {
  if (latest.waiting === 0) return { lastEmpty: latest, served: [], latest };
  const served = latest.isServed ? [...(before?.served ?? []), latest] : [];
  const first = served.findLastIndex(({ atMs }) => atMs <= latest.atMs - observationMs);
  return { lastEmpty: before?.lastEmpty, served: served.slice(Math.max(0, first)), latest };
}

export function observedForMs({ served: [first], latest }: BacklogTrend): number {
  return latest.atMs - (first ?? latest).atMs;
}

/** A backlog that only fluctuates does not count. */
export function isShrinking({ served, latest }: BacklogTrend): boolean {
  const depths = served.map(({ waiting }) => waiting);
  const isSteady = depths.every((depth, at) => at < 2 || depth <= (depths[at - 2] ?? 0));
  return isSteady && latest.waiting < (depths[0] ?? 0);
}

export interface Arrivals {
  readonly sinceMs: number;
  readonly count: number;
  readonly waiting: number;
  /** How many would have arrived in the same time at the current rate. */
  readonly atCurrentRate: number;
}

/** Counts the tasks that have arrived since the queue was last empty. Undefined if that is not known. */
export function arrivalsOf({ lastEmpty, served, latest }: BacklogTrend): Arrivals | undefined {
  const recent = served.findLast(({ atMs }) => atMs <= latest.atMs - observationMs / 2);
  if (lastEmpty === undefined || recent === undefined) return undefined;
  const arrivedSince = ({ waiting, taken = Number.NaN }: BacklogReading): number =>
    Math.max(0, latest.waiting + (latest.taken ?? Number.NaN) - waiting - taken);
  const count = arrivedSince(lastEmpty);
  const atCurrentRate = (arrivedSince(recent) * (latest.atMs - lastEmpty.atMs)) / (latest.atMs - recent.atMs);
  return Number.isNaN(count + atCurrentRate)
    ? undefined
    : { sinceMs: lastEmpty.atMs, count, atCurrentRate, waiting: latest.waiting };
}
