// Decides from the attempts of tasks why a queue has a backlog: tasks hang, are retried, fail slowly, got slower, contend
// for a resource, multiply or run out of memory, or more of them arrive. The operator writes the result to
// `status.diagnoses` of the TaskQueue, and `explain-backlog.ts` turns it into the answer that `why`, `doctor`, the
// dashboard and the alerts share.
import { quantileMs } from '#core/tasks/attempts/aggregate/duration-histogram.ts';
import { defined } from '#core/base/defined.ts';
import { secondsTimeOf } from '#core/base/iso-date.ts';
import { diagnosisLimits, isPolling, type Diagnosis } from '#core/resources/task-queue/diagnoses.ts';
import { arrivalsOf, isShrinking, observationMs, observedForMs, type BacklogTrend } from './backlog-trend.ts';
import { memoryDeaths, type MemoryEvidence } from './memory-deaths.ts';
import { totalsSince, type AttemptTotals, type Mishap, type TaskLoad } from './recent-attempts.ts';
import { meanMsOf, noHistory, slowdownOf, usualRateOf, usualTimesOf, type TaskHistory } from './task-history.ts';
import type { TaskLoop } from './task-loops.ts';

export interface RunningTask {
  readonly id: string;
  readonly task: string;
  readonly queue: string;
  readonly pool: string;
  readonly beganAtMs: number;
}

/** What is known about a queue, and about everything else that runs on its pools. */
export interface QueueEvidence extends MemoryEvidence {
  readonly queue: string;
  /** The number of slots of the queue's pools. 0 if it is not known. */
  readonly slots: number;
  /** Workers report an attempt once it has run for a second. */
  readonly running: readonly RunningTask[];
  /** By task name. */
  readonly loops: ReadonlyMap<string, TaskLoop>;
  /** By TaskQueue. */
  readonly trends: ReadonlyMap<string, BacklogTrend>;
  /** By task name. */
  readonly histories: ReadonlyMap<string, TaskHistory>;
  /** The number of waiting tasks of the busiest key. */
  readonly busiestKey?: number | undefined;
}

/** The attempts of one task from one queue within the time window. */
interface TaskWork {
  readonly task: string;
  readonly queue: string;
  readonly loads: readonly TaskLoad[];
  readonly totals: AttemptTotals;
  readonly history: TaskHistory;
}

interface Analysis extends QueueEvidence {
  readonly windowMs: number;
  readonly works: readonly TaskWork[];
}

/** A task that has run for less than this is never reported, however fast it usually is. */
export const minOverdueMs = 20_000;
/** The shortest window in which `minAttempts` attempts ended is used, so that long tasks can be judged too. */
const windowsMs = [60_000, 120_000, 300_000, 900_000, 3_600_000];
const minAttempts = 10;
export const minBurst = 20;

/** These are reported even while no task waits, because they do harm of their own. */
function harmsWithoutBacklog(diagnosis: Diagnosis): boolean {
  const { cause, count = 0, total = 0 } = diagnosis;
  if (cause === 'TaskFailing') return count >= 20 && count >= 0.9 * total;
  if (cause === 'RetryStorm') return !isPolling(diagnosis);
  return cause === 'TaskOverdue' || cause === 'OutOfMemory' || cause === 'BatchesReduced';
}

/** Returns the findings, the largest first. If tasks wait, the last one says how the backlog develops. */
export function diagnoseQueue(evidence: QueueEvidence): readonly Diagnosis[] {
  const analysis = analyse(evidence);
  const found = [
    ...longTasks(analysis),
    ...analysis.works.flatMap((work) => [
      ...mishaps(work, 'retried', analysis),
      ...mishaps(work, 'failed', analysis),
      ...loopsOf(work, analysis),
      ...longerRuns(work, analysis),
    ]),
    ...memoryDeaths(analysis),
    ...groupsOf(evidence.loads).flatMap((loads) => reducedBatches(loads, evidence)),
  ].sort((one, other) => (other.percentOfPool ?? 0) - (one.percentOfPool ?? 0));
  const trend = evidence.trends.get(evidence.queue);
  if (trend === undefined || trend.latest.waiting === 0) {
    const own = found.filter((each) => harmsWithoutBacklog(each) && each.queue === evidence.queue);
    return own.slice(0, diagnosisLimits.diagnoses);
  }
  const largest = found.slice(0, diagnosisLimits.diagnoses - 2);
  return [...largest, ...keyBurst(trend, analysis), trendOf(trend, found, analysis)];
}

function analyse(evidence: QueueEvidence): Analysis {
  const { loads, nowMs, histories } = evidence;
  const windowMs = windowsMs.find((ms) => totalsSince(loads, nowMs - ms).ended >= minAttempts) ?? 3_600_000;
  const works = groupsOf(loads).map((group): TaskWork => {
    const [{ task, queue }] = group;
    const history = histories.get(task) ?? noHistory;
    return { task, queue, loads: group, totals: totalsSince(group, nowMs - windowMs), history };
  });
  return { ...evidence, windowMs, works: works.filter(({ totals }) => totals.ended > 0) };
}

/** Groups by queue and task. */
function groupsOf<T extends Pick<RunningTask, 'queue' | 'task'>>(items: readonly T[]): (readonly [T, ...T[]])[] {
  return [...Map.groupBy(items, ({ queue, task }) => `${queue}\n${task}`).values()] as [T, ...T[]][];
}

function sumOf<T>(items: readonly T[], valueOf: (item: T) => number): number {
  return items.reduce((sum, item) => sum + valueOf(item), 0);
}

function percentOf(part: number, whole: number): number {
  return part <= 0 ? 0 : Math.round((100 * part) / Math.max(part, whole));
}

type Shares = Pick<Diagnosis, 'percentOfPool' | 'percentOfQueue'>;

/** Relates slot time of a task to that of all tasks on the pools, and to that of the queue's own. */
function sharesOf(slotMs: number, { queue }: TaskWork, analysis: Analysis): Shares {
  const { works, running, nowMs, windowMs } = analysis;
  const usedMs = (isCounted: (each: { readonly queue: string }) => boolean): number =>
    sumOf(works.filter(isCounted), ({ totals }) => totals.slotMs) +
    sumOf(running.filter(isCounted), ({ beganAtMs }) => Math.min(windowMs, Math.max(0, nowMs - beganAtMs)));
  const allMs = usedMs(() => true);
  const ownMs = usedMs((each) => each.queue === queue);
  const percentOfQueue = queue === analysis.queue ? percentOf(slotMs, ownMs) : undefined;
  return { percentOfPool: percentOf(slotMs, allMs), ...defined({ percentOfQueue }) };
}

/** `Overdue`: far longer than any earlier run. `Unusual`: longer than almost all earlier runs, or there were none. */
function judgeAge(running: RunningTask, { histories, works, nowMs }: Analysis): 'Overdue' | 'Unusual' | 'Usual' {
  const usual = usualTimesOf(histories.get(running.task) ?? noHistory, running.pool);
  const ageMs = nowMs - running.beganAtMs;
  const highMs = quantileMs(usual, 0.99);
  // A short task may have ended without the operator having read that yet.
  if (ageMs < 3_000) return 'Usual';
  if (usual.count === 0) return 'Unusual';
  // Attempts that end in a timeout are not hung, but only successes are in the history.
  const ended = works.filter(({ task }) => task === running.task).map(({ totals }) => totals.longestMs);
  const overdueMs = Math.max(highMs * (usual.count >= 20 ? 3 : 10), 1.5 * Math.max(usual.maxMs, ...ended));
  if (ageMs > overdueMs) return 'Overdue';
  return ageMs > 1.5 * highMs ? 'Unusual' : 'Usual';
}

function longTasks(analysis: Analysis): readonly Diagnosis[] {
  const { running, nowMs } = analysis;
  const old = running
    .filter(({ beganAtMs }) => nowMs - beganAtMs >= minOverdueMs)
    .sort((one, other) => one.beganAtMs - other.beganAtMs);
  const byVerdict = Map.groupBy(old, (each) => judgeAge(each, analysis));
  return [
    ...groupsOf(byVerdict.get('Overdue') ?? []).map((group) => longTask('TaskOverdue', group, analysis)),
    ...groupsOf(byVerdict.get('Unusual') ?? []).map((group) => longTask('TaskRunsLong', group, analysis)),
  ];
}

function longTask(
  cause: Diagnosis['cause'],
  group: readonly [RunningTask, ...RunningTask[]],
  analysis: Analysis,
): Diagnosis {
  const [{ task, queue, pool, beganAtMs }] = group;
  const { running, nowMs, histories } = analysis;
  const usual = usualTimesOf(histories.get(task) ?? noHistory, pool);
  const total = Math.max(analysis.slots, running.length);
  const inQueue = running.filter((each) => each.queue === queue).length;
  return {
    cause,
    task,
    queue,
    taskIds: group.slice(0, diagnosisLimits.taskIds).map(({ id }) => id),
    count: group.length,
    total,
    since: secondsTimeOf(beganAtMs),
    runMs: nowMs - beganAtMs,
    percentOfPool: percentOf(group.length, total),
    ...defined({
      usualMs: usual.count === 0 ? undefined : quantileMs(usual, 0.5),
      percentOfQueue: queue === analysis.queue ? percentOf(group.length, inQueue) : undefined,
    }),
  };
}

const minMishaps = 5;
const minMishapFraction = 0.2;

/** Whether something that happened at this time still describes a task, given how long its attempts take. */
function isCurrent(atMs: number, { totals }: TaskWork, nowMs: number): boolean {
  return nowMs - atMs <= 90_000 + 2 * totals.longestMs;
}

function mishaps(work: TaskWork, mishap: Mishap, analysis: Analysis): readonly Diagnosis[] {
  const { task, queue, totals, loads, history } = work;
  const [latest] = loads.flatMap((load) => load.latest[mishap] ?? []).sort((one, other) => other.atMs - one.atMs);
  const count = totals[mishap];
  const fraction = Math.max(count / totals.ended, totals[`${mishap}Ms`] / totals.slotMs);
  const areMany = count >= minMishaps && fraction >= minMishapFraction;
  if (!areMany || latest === undefined || !isCurrent(latest.atMs, work, analysis.nowMs)) return [];
  const facts = { task, queue, count, total: totals.ended, error: latest.error };
  if (mishap === 'retried') {
    const shares = sharesOf(totals.retriedMs, work, analysis);
    // Under a rate limit, a retry uses up a start however short it is.
    const starts = sumOf(analysis.works, (each) => (each.queue === queue ? each.totals.ended : 0));
    const percentOfQueue =
      shares.percentOfQueue === undefined ? undefined : Math.max(shares.percentOfQueue, percentOf(count, starts));
    return [{ cause: 'RetryStorm', ...facts, ...shares, ...defined({ percentOfQueue }) }];
  }
  // A failure adds work only as far as it takes longer than a success.
  const successes = totals.ran.count > 0 ? totals.ran : usualTimesOf(history, loads[0]?.pool ?? '');
  const extraMs = totals.failedMs - count * meanMsOf(successes);
  return [{ cause: 'TaskFailing', ...facts, ...sharesOf(extraMs, work, analysis) }];
}

function loopsOf(work: TaskWork, analysis: Analysis): readonly Diagnosis[] {
  const { task, queue, totals } = work;
  const loop = analysis.loops.get(task);
  const trend = analysis.trends.get(queue);
  if (loop === undefined || loop.untilMs < analysis.nowMs) return [];
  if (trend === undefined || trend.latest.waiting === 0 || isShrinking(trend)) return [];
  const [total, count] = loop.sizes;
  return [{ cause: 'TaskLoop', task, queue, count, total, ...sharesOf(totals.slotMs, work, analysis) }];
}

/** Contention makes a task slower too, and explains why, unless a release does. */
function longerRuns(work: TaskWork, analysis: Analysis): readonly Diagnosis[] {
  const { task, queue, totals, loads } = work;
  const slower = slowdowns(work, analysis);
  const contention = loads
    .flatMap(({ throughput }) => throughput.contention() ?? [])
    .find(({ now }) => isCurrent(now.atMs + 10 * now.meanMs, work, analysis.nowMs));
  if (contention === undefined || slower.some(({ release }) => release !== undefined)) return slower;
  const { before, now } = contention;
  return [
    {
      cause: 'Contention',
      task,
      queue,
      count: now.pods,
      total: before.pods,
      runMs: now.meanMs,
      usualMs: before.meanMs,
      perHour: now.perHour,
      usualPerHour: before.perHour,
      ...sharesOf(totals.ran.sumMs * (1 - before.meanMs / now.meanMs), work, analysis),
    },
  ];
}

function slowdowns(work: TaskWork, analysis: Analysis): readonly Diagnosis[] {
  const { task, queue, totals, loads, history } = work;
  const { nowMs } = analysis;
  const lastAtMs = Math.max(...loads.flatMap(({ slices }) => [...slices.keys()]));
  // The window may begin before the slowdown, so the latest attempts are preferred.
  const latest = [10_000, 30_000].map((ms) => totalsSince(loads, nowMs - ms).ran);
  const recent = latest.find(({ count }) => count >= minAttempts) ?? totals.ran;
  const slowdown = isCurrent(lastAtMs, work, nowMs) ? slowdownOf(recent, history, nowMs) : undefined;
  if (slowdown === undefined) return [];
  const { usualMs, runMs, sinceMs, release } = slowdown;
  const shares = sharesOf(totals.ran.sumMs * (1 - usualMs / meanMsOf(recent)), work, analysis);
  const since = secondsTimeOf(sinceMs);
  return [{ cause: 'TaskSlower', task, queue, runMs, usualMs, since, ...defined({ release }), ...shares }];
}

/** A worker reports its reduction only with later batches, and may have gone since the last one. */
const reductionShownMs = 600_000;

function reducedBatches(loads: readonly [TaskLoad, ...TaskLoad[]], evidence: QueueEvidence): readonly Diagnosis[] {
  const [{ task, queue }] = loads;
  const reduced = loads
    .map((load) => load.reduced)
    .find((each) => each !== undefined && evidence.nowMs - each.atMs <= reductionShownMs);
  if (reduced === undefined || queue !== evidence.queue) return [];
  return [{ cause: 'BatchesReduced', task, queue, count: reduced.size, total: reduced.limit }];
}

function keyBurst({ latest: { waiting } }: BacklogTrend, { busiestKey = 0, queue }: Analysis): readonly Diagnosis[] {
  if (busiestKey < Math.max(minBurst, waiting * 0.75)) return [];
  return [{ cause: 'KeyBurst', queue, count: busiestKey, total: Math.max(waiting, busiestKey) }];
}

function trendOf(trend: BacklogTrend, found: readonly Diagnosis[], analysis: Analysis): Diagnosis {
  const { running, works, slots, queue } = analysis;
  const unusual = running.filter((each) => judgeAge(each, analysis) !== 'Usual').length;
  const hasEvidence = works.length + running.length > 0 && unusual * 2 < Math.max(slots, running.length, 1);
  if (observedForMs(trend) < observationMs || !hasEvidence) return { cause: 'Undetermined' };
  const percentOfPool = idlePoolPercent(analysis);
  if (percentOfPool !== undefined) return { cause: 'Undetermined', percentOfPool };
  // Retries arrive like new tasks.
  const isRetried = (name: string): boolean =>
    found.some((each) => each.cause === 'RetryStorm' && each.queue === name && (each.percentOfPool ?? 0) >= 50);
  const queues = [...new Set([queue, ...works.map((work) => work.queue)])].filter((name) => !isRetried(name));
  const [burst] = queues.flatMap((name) => burstIn(name, analysis) ?? []);
  const depths = { count: trend.latest.waiting, total: trend.served[0]?.waiting ?? 0 };
  return burst ?? { cause: isShrinking(trend) ? 'Draining' : 'Overload', ...depths };
}

/** Above this rate, a worker's own overhead may be what keeps its slots empty. */
const maxIdleRatePerSecond = 20;

/** Returns how busy the slots were, if they were mostly idle although tasks waited. */
function idlePoolPercent({ loads, running, slots, nowMs }: Analysis): number | undefined {
  const { ended, slotMs } = totalsSince(loads, nowMs - observationMs);
  const busyMs = slotMs + sumOf(running, ({ beganAtMs }) => Math.min(observationMs, nowMs - beganAtMs));
  const percent = percentOf(busyMs, slots * observationMs);
  return slots > 0 && percent < 40 && ended < (maxIdleRatePerSecond * observationMs) / 1_000 ? percent : undefined;
}

/** A burst: most of the backlog arrived at a rate that has ended, or tasks arrive at twice their usual rate. */
function burstIn(queue: string, { trends, works, nowMs }: Analysis): Diagnosis | undefined {
  const trend = trends.get(queue);
  const arrivals = trend && arrivalsOf(trend);
  if (arrivals === undefined || arrivals.count < minBurst) return undefined;
  const { count, atCurrentRate, sinceMs, waiting } = arrivals;
  const own = works.filter((work) => work.queue === queue);
  const histories = own.map(({ history }) => history);
  const usual = ((usualRateOf(histories, sinceMs) ?? Number.NaN) * (nowMs - sinceMs)) / 60_000;
  const hasEnded = count - atCurrentRate >= waiting / 2 && atCurrentRate < count / 2;
  const isAboveUsual = count >= 2 * usual;
  if (!hasEnded && !isAboveUsual) return undefined;
  const ended = sumOf(own, ({ totals }) => totals.ended);
  const task = own.find(({ totals }) => totals.ended >= 0.75 * ended)?.task;
  const total = isAboveUsual ? usual : undefined;
  return { cause: 'Burst', queue, count, since: secondsTimeOf(sinceMs), ...defined({ task, total }) };
}
