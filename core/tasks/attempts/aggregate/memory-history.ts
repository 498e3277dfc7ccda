// Follows the memory of one worker through the readings in its event batches, to tell a leak from a task that needs much
// memory while it runs. Only the levels below which memory has not fallen again are retained, so what running tasks use
// and release leaves no trace.
import type { AttemptEventBatch, MemoryReading } from '../event-batch.ts';

/** The latest reading at about this level, with the number of tasks that had ended and that were running by then. */
type Level = readonly [mib: number, ended: number, running: number];

/** By how much memory has changed while attempts of a task ran, and in how many intervals between readings they did. */
type TaskShare = readonly [task: string, mib: number, intervals: number];

export interface MemoryHistory {
  readonly limitMiB: number;
  readonly latestMiB: number;
  readonly ended: number;
  /** Ascending in memory and in time. They are at least `levelFraction` of the limit apart, which bounds their number. */
  readonly levels: readonly Level[];
  /** The reading from which `shares` are counted. */
  readonly sharesFromMiB: number;
  readonly shares: readonly TaskShare[];
}

/** How the memory of a worker had developed. A steady one has only `toMiB`. */
export interface MemoryTrend {
  readonly toMiB: number;
  readonly fromMiB?: number;
  /** The number of tasks that ended while memory grew. */
  readonly tasks?: number;
  /** The task after which it grew most, if one stands out. */
  readonly grewAfter?: string;
}

const levelFraction = 0.02;
const maxShares = 20;
/** Fewer tasks show no trend. */
const minTasks = 10;

/** `running` are the attempts that run after the batch. A batch without a reading only counts its tasks. */
export function withMemoryOf(
  before: MemoryHistory | undefined,
  { memory, notes }: Pick<AttemptEventBatch, 'memory' | 'notes'>,
  running: ReadonlyMap<string, { readonly task: string }>,
): MemoryHistory | undefined {
  if (memory === undefined) return before && { ...before, ended: before.ended + endedTasksOf(notes).length };
  const { mib, limitMiB } = inMebibytes(memory);
  const endedNow = endedTasksOf(notes);
  const start = { limitMiB, latestMiB: mib, ended: 0, levels: [], sharesFromMiB: mib, shares: [] };
  const known: MemoryHistory = before?.limitMiB === limitMiB ? before : start;
  const ended = known.ended + endedNow.length;
  const levels = withLevel(known, [mib, ended, running.size]);
  // Below the start of the shares, nothing that they count is still in use.
  if (known === start || mib < known.sharesFromMiB) return { ...start, ended, levels };
  const tasks = new Set([...endedNow, ...[...running.values()].map(({ task }) => task)]);
  return { ...known, latestMiB: mib, ended, levels, shares: withChange(known.shares, tasks, mib - known.latestMiB) };
}

function endedTasksOf(events: AttemptEventBatch['notes']): readonly string[] {
  return events.filter(({ attempt }) => attempt !== 'Begun').map(({ task }) => task);
}

function withLevel({ levels, limitMiB }: MemoryHistory, latest: Level): readonly Level[] {
  const [mib, ...counts] = latest;
  const lower = levels.filter(([level]) => level <= mib);
  const [topMiB = -Infinity] = lower.at(-1) ?? [];
  return mib - topMiB < limitMiB * levelFraction ? lower.with(-1, [topMiB, ...counts]) : [...lower, latest];
}

function inMebibytes({ usedBytes, limitBytes }: MemoryReading): { readonly mib: number; readonly limitMiB: number } {
  const [mib = 0, limitMiB = 0] = [Math.min(usedBytes, limitBytes), limitBytes].map((each) =>
    Math.ceil(each / 2 ** 20),
  );
  return { mib, limitMiB: Math.max(1, limitMiB) };
}

function withChange(before: readonly TaskShare[], tasks: ReadonlySet<string>, changeMiB: number): readonly TaskShare[] {
  const shares = new Map(before.map((share) => [share[0], share]));
  for (const task of tasks) {
    const [, mib = 0, intervals = 0] = shares.get(task) ?? [];
    shares.set(task, [task, mib + changeMiB, intervals + 1]);
  }
  return [...shares.values()].sort(([, one], [, other]) => other - one).slice(0, maxShares);
}

/** Undefined if memory has neither clearly grown nor clearly been steady. */
export function memoryTrendOf(history: MemoryHistory | undefined): MemoryTrend | undefined {
  return history && history.ended >= minTasks ? (growthOf(history) ?? steadyLevelOf(history)) : undefined;
}

function growthOf(history: MemoryHistory): MemoryTrend | undefined {
  // The latest level may still be released: no task has ended since.
  const levels = history.levels.filter(([, ended]) => ended < history.ended);
  const from = levels.find((_, at) => isLeak(levels.slice(at), history));
  const to = levels.at(-1);
  if (from === undefined || to === undefined) return undefined;
  // More tasks at once need more memory too.
  const runningBefore = Math.max(...levels.slice(0, levels.length / 2).map(([, , running]) => running));
  if (to[2] > 1 + 1.5 * runningBefore) return undefined;
  const fromMiB = from[0];
  const toMiB = to[0];
  const grewAfter = taskBehind(toMiB - fromMiB, history);
  return { fromMiB, toMiB, tasks: to[1] - from[1], ...(grewAfter === undefined ? {} : { grewAfter }) };
}

/** Whether these levels rise as those of a leak do, and far enough to explain a lack of memory. */
function isLeak(levels: readonly Level[], { limitMiB, ended }: MemoryHistory): boolean {
  const [fromMiB, fromEnded] = levels[0] ?? [0, 0];
  const [toMiB, toEnded] = levels.at(-1) ?? [0, 0];
  const growthMiB = toMiB - fromMiB;
  const isLarge = toEnded - fromEnded >= minTasks && growthMiB >= (limitMiB - fromMiB) / 2;
  // A model that is loaded once is one jump, and a warm-up is followed by a pause.
  const isEven = levels.every(([mib, at], index) => {
    const [mibBefore, atBefore] = levels[index - 1] ?? [mib, at];
    return mib - mibBefore <= growthMiB / 2 && at - atBefore <= (toEnded - fromEnded) / 2;
  });
  const later = levels.filter(([, at]) => at > (fromEnded + ended) / 2);
  const continues = later.length >= 3 && toMiB - (later[0]?.[0] ?? toMiB) >= growthMiB / 4;
  return isLarge && continues && isEven;
}

/** A task that runs all the time has all of the growth too, so a rarer one with most of it is preferred. */
function taskBehind(growthMiB: number, { shares, latestMiB, sharesFromMiB }: MemoryHistory): string | undefined {
  const totalMiB = latestMiB - sharesFromMiB;
  const areSharesOfGrowth = growthMiB >= 0.7 * totalMiB && totalMiB >= 0.7 * growthMiB;
  if (shares.length > 1 && !areSharesOfGrowth) return undefined;
  const [rarest, next] = shares
    .filter(([, mib]) => mib >= 0.75 * totalMiB)
    .sort(([, , one], [, , other]) => one - other);
  return rarest !== undefined && (next === undefined || next[2] >= 1.5 * rarest[2]) ? rarest[0] : undefined;
}

/** Near the limit nothing counts as steady: processes that leak and are killed in turn keep the total there too. */
function steadyLevelOf({ levels, ended, latestMiB, limitMiB }: MemoryHistory): MemoryTrend | undefined {
  const lowestSince = (fraction: number): number => levels.find(([, at]) => at >= fraction * ended)?.[0] ?? latestMiB;
  const toMiB = lowestSince(0.5);
  const isFlat = lowestSince(0.9) - toMiB <= 0.05 * limitMiB && latestMiB - toMiB <= (limitMiB - toMiB) / 4;
  return isFlat && toMiB <= 0.75 * limitMiB ? { toMiB } : undefined;
}
