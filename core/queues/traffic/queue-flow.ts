// Estimates a queue's arrival rate, departure rate and the age of its oldest message, from periodic readings of its
// depth and of a counter of taken tasks. Celery's messages have no timestamp, so the age cannot be read directly.

/** One reading of a queue. */
export interface FlowReading {
  /** Milliseconds on a monotonic clock. */
  readonly atMs: number;
  readonly waiting: number;
  /** The cumulative number of tasks that workers have taken. */
  readonly taken: number;
}

/** The cumulative numbers of tasks that had arrived (`came`) and departed (`left`) at one moment. */
interface Point {
  readonly atMs: number;
  readonly came: number;
  readonly left: number;
  /** The part of `left` that no worker took. Default: none. */
  readonly withdrawn?: number;
}

export interface QueueFlow {
  /** The oldest first. There is at least one. */
  readonly points: readonly Point[];
  /**
   * The values of `came` in the last readings. They vary, because waiting and taken tasks are not counted at the same
   * moment.
   */
  readonly latest: readonly number[];
  readonly taken: number;
  /** Tasks that left without a worker, for example because somebody cancelled them. */
  readonly withdrawn: number;
  /** Since when the waiting and taken tasks add up to fewer than have arrived. */
  readonly lacksSinceMs?: number;
  /** The time until which nothing has changed since the last point. */
  readonly stillUntilMs?: number;
}

const READINGS_TO_SETTLE = 3;
/** Workers report the tasks that they took within this time. */
const LATE_REPORT_MS = 5_000;
const POINT_INTERVAL_MS = 1_000;
const RATE_WINDOW_MS = 60_000;
/** Rates over a shorter time would only be noise. */
const MIN_RATE_WINDOW_MS = 10_000;
const MAX_POINTS = 200;

/** Adds a reading. Starts over if there is no earlier one, or if the counter was reset. */
export function recordFlowReading(before: QueueFlow | undefined, reading: FlowReading): QueueFlow {
  const { atMs, waiting, taken } = reading;
  if (before === undefined || taken < before.taken) {
    const came = waiting + taken;
    return { points: [{ atMs, came, left: taken }], latest: [came], taken, withdrawn: 0 };
  }
  // Most queues are idle, so keep this case cheap.
  if (isIdle(before, reading)) return { ...before, stillUntilMs: atMs };
  const { stillUntilMs, ...known } = before;
  return stillUntilMs === undefined
    ? recordChange(known, reading)
    : recordChange(recordChange(known, { atMs: stillUntilMs, waiting: 0, taken: before.taken }), reading);
}

function recordChange(before: QueueFlow, { atMs, waiting, taken }: FlowReading): QueueFlow {
  const { came } = before.points.at(-1) ?? { came: 0 };
  const latest = [...before.latest, waiting + taken + before.withdrawn].slice(-READINGS_TO_SETTLE);
  const removed = newlyWithdrawn(before, { came, latest, atMs });
  const withdrawn = before.withdrawn + removed.count;
  // A task that is being sent or taken may be counted twice, but not in several consecutive readings.
  const settled = latest.length < READINGS_TO_SETTLE ? came : Math.min(...latest);
  return {
    points: withPoint(before.points, { atMs, came: Math.max(came, settled), left: taken + withdrawn, withdrawn }),
    latest: latest.map((each) => each + removed.count),
    taken,
    withdrawn,
    ...removed.lacks,
  };
}

/** Whether nothing waits, nothing has arrived or departed for a minute, and the reading shows no change. */
function isIdle({ points, latest, taken, lacksSinceMs }: QueueFlow, reading: FlowReading): boolean {
  const first = points[0];
  const last = points.at(-1);
  if (first === undefined || last === undefined || reading.waiting > 0 || reading.taken !== taken) return false;
  const isSame = first.came === last.came && first.left === last.left && latest.every((each) => each === last.came);
  return isSame && lacksSinceMs === undefined && last.atMs - first.atMs >= RATE_WINDOW_MS;
}

/** Counts the tasks that arrived, no longer wait, and that no worker has reported in time. */
function newlyWithdrawn(
  { lacksSinceMs }: QueueFlow,
  { came, latest, atMs }: { readonly came: number; readonly latest: readonly number[]; readonly atMs: number },
): { readonly count: number; readonly lacks?: Pick<QueueFlow, 'lacksSinceMs'> } {
  const missing = came - Math.max(...latest);
  if (missing <= 0) return { count: 0 };
  const sinceMs = lacksSinceMs ?? atMs;
  return atMs - sinceMs < LATE_REPORT_MS ? { count: 0, lacks: { lacksSinceMs: sinceMs } } : { count: missing };
}

/**
 * The latest possible arrival time of the oldest waiting task. If n tasks have departed, in whatever order, one of the
 * first n + 1 must still be there. Undefined if none waits.
 */
export function oldestWaitingSince({ points, latest }: QueueFlow): number | undefined {
  const { came, left } = points.at(-1) ?? { came: 0, left: 0 };
  if (came <= left || Math.max(...latest) <= left) return undefined;
  return points.find((point) => point.came > left)?.atMs;
}

/** Arrivals and departures per second, over the last minute. Undefined until there are enough readings. */
export function ratesOf({ points }: QueueFlow): { readonly in: number; readonly out: number } | undefined {
  const first = points[0];
  const last = points.at(-1);
  if (first === undefined || last === undefined || last.atMs - first.atMs < MIN_RATE_WINDOW_MS) return undefined;
  const then = pointAt(points, Math.max(first.atMs, last.atMs - RATE_WINDOW_MS));
  const seconds = (last.atMs - then.atMs) / 1_000;
  return { in: Math.max(0, last.came - then.came) / seconds, out: Math.max(0, last.left - then.left) / seconds };
}

/** Tasks that workers took per second, over the last minute. Undefined unless others were withdrawn in that time. */
export function takenRateOf({ points }: QueueFlow): number | undefined {
  const last = points.at(-1);
  const first = points.findLast(({ atMs }) => atMs <= (last?.atMs ?? 0) - RATE_WINDOW_MS) ?? points[0];
  if (first === undefined || last === undefined) return undefined;
  const withdrawn = (last.withdrawn ?? 0) - (first.withdrawn ?? 0);
  return withdrawn === 0 ? undefined : (last.left - first.left - withdrawn) / ((last.atMs - first.atMs) / 1_000);
}

/** Formats a rate as it is written in `rateLimit`, with two digits, since more would only be noise. */
export function formatRate(perSecond: number): string {
  const perMinute = perSecond * 60;
  return perMinute < 99.5 ? `${Math.round(perMinute)}/m` : `${Number(perSecond.toPrecision(2))}/s`;
}

/** Inverse of `formatRate`. Undefined for any other text. */
export function parseRatePerSecond(rate = ''): number | undefined {
  const [, count, unit] = /^([\d.]+)\/([sm])$/.exec(rate) ?? [];
  return count === undefined ? undefined : Number(count) / (unit === 'm' ? 60 : 1);
}

/** Interpolates linearly between two points. */
function pointAt(points: readonly Point[], atMs: number): Point {
  const next = points.findIndex((point) => point.atMs >= atMs);
  const one = points[next - 1];
  const other = points[next];
  if (one === undefined || other === undefined) return points[Math.max(0, next)] ?? { atMs, came: 0, left: 0 };
  const part = (atMs - one.atMs) / (other.atMs - one.atMs);
  return { atMs, came: one.came + part * (other.came - one.came), left: one.left + part * (other.left - one.left) };
}

/** Appends a point, or replaces the last one if that is too recent or nothing has changed. */
function withPoint(points: readonly Point[], point: Point): readonly Point[] {
  const [before, last] = points.slice(-2);
  if (before === undefined || last === undefined) return [...points, point];
  const isIdle = [before, last].every(({ came, left }) => came === point.came && left === point.left);
  if (isIdle || last.atMs - before.atMs < POINT_INTERVAL_MS) return [...points.slice(0, -1), point];
  const old = point.atMs - RATE_WINDOW_MS;
  // Older points are needed only for tasks that still wait, and for the beginning of the last minute.
  const needed = points.filter(
    ({ came, atMs }, at) => came > point.left || atMs >= old || (points[at + 1]?.atMs ?? old) >= old,
  );
  if (needed.length >= MAX_POINTS) needed.splice(mostRedundantIndex(needed), 1);
  return [...needed, point];
}

/** The index of the point whose removal loses least: the one whose neighbours are closest in time. */
function mostRedundantIndex(points: readonly Point[]): number {
  let index = 1;
  let shortestMs = Infinity;
  // The last minute stays exact.
  for (let at = 1; at < points.length / 2; at += 1) {
    const gapMs = (points[at + 1]?.atMs ?? Infinity) - (points[at - 1]?.atMs ?? 0);
    if (gapMs < shortestMs) {
      index = at;
      shortestMs = gapMs;
    }
  }
  return index;
}
