// Throttles the writes of a Workflow's status to spare the API server. It compares the last written status with the
// current one, and decides whether to write now, later or not at all. The more important a change is, the sooner it is
// written.
import type { KeptStatus } from '#core/resources/trimmed.ts';
import { msOf } from '#core/base/iso-date.ts';
import { limits } from '#core/base/limits.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { deliberateStopsIn, waitReasonsIn } from '#core/reports/why/runs/cause-in-status.ts';

/** Minimum interval between two writes of a status. The first and the last write do not wait for it. */
export const minStatusIntervalMs = 1_000;
/** Any difference is written after this time at the latest. */
const maxStatusIntervalMs = 600_000;
/** Progress is worth a write when it has changed by this many percentage points. */
const progressPoints = 5;

/** Whether a status is to be written now, later, or not at all. */
export type StatusDue = { readonly write: 'Now' | 'No' } | { readonly write: 'Later'; readonly afterMs: number };

export interface StatusTimes {
  /** When this operator last wrote the status. Undefined if it never did. */
  readonly writtenAtMs: number | undefined;
  /** When the run began. Undefined for a Workflow without a run. */
  readonly begunAtMs: number | undefined;
  readonly nowMs: number;
  /** Whether this operator's last write was the first one of its state and round. Default false. */
  readonly wasTransition?: boolean | undefined;
  /** Whether tasks cannot be sent until the status is written. Default false. */
  readonly isAwaited?: boolean | undefined;
}

interface WriteTrigger {
  readonly is: (shown: WorkflowStatus, next: WorkflowStatus, times: StatusTimes) => boolean;
  /** Minimum time since the last write, given the run's age. The older a run is, the less a short delay matters. */
  readonly pauseMs: (ageMs: number) => number;
}

/**
 * Which differences are worth a write, and how soon. With these intervals the status of a one-hour run is written about
 * thirty times, whatever its size.
 */
const writeTriggers: readonly WriteTrigger[] = [
  { is: hasMajorChange, pauseMs: () => minStatusIntervalMs },
  { is: (_shown, _next, { isAwaited }) => isAwaited === true, pauseMs: () => minStatusIntervalMs },
  { is: hasUnresponsiveWorkerChanged, pauseMs: () => minStatusIntervalMs },
  { is: hasReleaseChanged, pauseMs: () => minStatusIntervalMs },
  { is: hasWaitChanged, pauseMs: () => minStatusIntervalMs },
  { is: hasOutlastedEstimate, pauseMs: () => minStatusIntervalMs },
  { is: hasFirstRunning, pauseMs: () => 2_000 },
  // A user who has fixed something checks at once whether it helped.
  { is: isUnblocked, pauseMs: () => 2_000 },
  { is: hasCacheWaitChanged, pauseMs: (ageMs) => clamp(2_000, ageMs / 3, 60_000) },
  // People who suspend a Workflow want to know when nothing runs any more.
  { is: hasDrainedWhileSuspended, pauseMs: () => 2_000 },
  { is: hasProgressed, pauseMs: (ageMs) => clamp(minStatusIntervalMs, (ageMs * 2) / 3, 5_000) },
  { is: hasPassChanged, pauseMs: (ageMs) => clamp(2_000, ageMs / 3, 30_000) },
  { is: hasHandlerChanged, pauseMs: (ageMs) => clamp(2_000, ageMs / 3, 60_000) },
  { is: hasReported, pauseMs: (ageMs) => clamp(5_000, ageMs / 3, maxStatusIntervalMs) },
  // The checkpoint is written with the status. If Redis loses everything, tasks that ended since then run again.
  {
    is: (shown, next) => next.done !== undefined && shown.done !== next.done,
    pauseMs: (ageMs) => clamp(20_000, ageMs / 3, maxStatusIntervalMs),
  },
  { is: differsAtAll, pauseMs: () => maxStatusIntervalMs },
];

/**
 * Decides when to write a status: at the start, at the end, and for significant changes in between, but never twice a
 * second.
 */
export function statusDue(shown: WorkflowStatus | undefined, next: WorkflowStatus, times: StatusTimes): StatusDue {
  if (shown?.state === undefined || next.finishedAt !== undefined) return { write: 'Now' };
  const ageMs = times.nowMs - (times.begunAtMs ?? times.nowMs);
  const pauses = writeTriggers.filter(({ is }) => is(shown, next, times)).map(({ pauseMs }) => pauseMs(ageMs));
  if (pauses.length === 0) return { write: 'No' };
  const remainingMs = Math.min(...pauses) - (times.nowMs - (times.writtenAtMs ?? 0));
  return remainingMs <= 0 ? { write: 'Now' } : { write: 'Later', afterMs: remainingMs };
}

/**
 * Returns how long after the last write a status is due because running tasks reported something new, or undefined if
 * they did not. Separate from `statusDue`, because the caller limits how many statuses are written for this reason.
 */
export function reportDueMs(shown: WorkflowStatus | undefined, next: WorkflowStatus): number | undefined {
  const hasChanged =
    next.detailedProgress !== shown?.detailedProgress ||
    reportedProgressOf(shown) !== reportedProgressOf(truncatedLike(shown, next));
  return hasChanged ? limits.reportSeconds * 1_000 : undefined;
}

/**
 * Truncates the next status to as many steps as the written one has. A status that was too large lost its last steps,
 * and changes in those do not count.
 */
function truncatedLike(shown: WorkflowStatus | undefined, next: WorkflowStatus): WorkflowStatus {
  const length = shown?.steps?.length ?? Infinity;
  return next.steps === undefined || next.steps.length <= length
    ? next
    : { ...next, steps: next.steps.slice(0, length) };
}

function reportedProgressOf({ steps = [] }: WorkflowStatus = {}): string {
  return steps.flatMap(({ id, report, progress }) => (report === undefined ? [] : [id, report, progress])).join(' ');
}

const progressStates: ReadonlySet<string | undefined> = new Set(['Running', 'Suspended', 'Cancelling', 'Finalizing']);

/** Whether a status is the first one of its state and round. */
export function isStateTransition(shown: KeptStatus | undefined, next: WorkflowStatus): boolean {
  return shown?.state !== next.state || shown?.round !== next.round;
}

/**
 * Whether the first task is running, of the run or since its last transition. The previous status cannot show that,
 * because it is written before any message is sent. Later on, a status often shows the gap between two tasks, and the
 * next task is not worth a write.
 */
function hasFirstRunning(shown: WorkflowStatus, next: WorkflowStatus, { wasTransition = false }: StatusTimes): boolean {
  const isFirst = wasTransition || (shown.done ?? 0) === 0;
  return isFirst && (shown.running ?? 0) === 0 && (next.running ?? 0) > 0;
}

function hasMajorChange(shown: WorkflowStatus, next: WorkflowStatus): boolean {
  if (isStateTransition(shown, next)) return true;
  if ((shown.failed ?? 0) === 0 && (next.failed ?? 0) > 0) return true;
  if (shown.failedHandler === undefined && next.failedHandler !== undefined) return true;
  // In the states of `progressStates`, the message only has progress and what the run waits for. Other rules cover
  // those.
  return !progressStates.has(next.state) && explanationOf(shown) !== explanationOf(next);
}

function hasUnresponsiveWorkerChanged(
  { silentWorker: shown }: WorkflowStatus,
  { silentWorker: next }: WorkflowStatus,
): boolean {
  return shown?.pod !== next?.pod || shown?.againAt !== next?.againAt;
}

/** The next decision about a release continues from these fields. */
function hasReleaseChanged(shown: WorkflowStatus, next: WorkflowStatus): boolean {
  const stateOf = ({ releases = [] }: WorkflowStatus): string =>
    releases.flatMap(({ until, failingSince, failure }) => [until, failingSince, failure]).join();
  return next.releases !== undefined && stateOf(shown) !== stateOf(next);
}

/** Whether a step began or ceased to wait for a signal, or one was accepted or dropped. People act on both. */
function hasWaitChanged(shown: WorkflowStatus, next: WorkflowStatus): boolean {
  const waitsOf = ({ waitingFor = [], signals = [] }: WorkflowStatus): string =>
    [...waitingFor, ...signals.slice(-1), ...signals.filter(({ unused }) => unused === 'Dropped')]
      .map((row) => [row.signal, 'since' in row ? row.since : row.at, row.item, row.pass].join())
      .join(' ');
  return next.total !== undefined && waitsOf(shown) !== waitsOf(next);
}

function hasPassChanged(shown: WorkflowStatus, next: WorkflowStatus): boolean {
  const passesOf = ({ steps = [] }: WorkflowStatus): string => steps.flatMap(({ pass }) => pass ?? []).join();
  return next.total !== undefined && passesOf(shown) !== passesOf(truncatedLike(shown, next));
}

/** An expected end that has passed is replaced by a later one, or removed. */
function hasOutlastedEstimate(shown: WorkflowStatus, next: WorkflowStatus, { nowMs }: StatusTimes): boolean {
  return next.rev !== undefined && msOf(shown.expectedEnd ?? '') <= nowMs && shown.expectedEnd !== next.expectedEnd;
}

/** A status without a run says nothing about progress, for example that of a Workflow that waits for its connection. */
function hasProgressed(shown: WorkflowStatus, next: WorkflowStatus): boolean {
  return next.total !== undefined && Math.abs(percentDone(next) - percentDone(shown)) >= progressPoints;
}

/** Whether a step started or stopped waiting for an equal cached call in a Workflow. */
function hasCacheWaitChanged(shown: WorkflowStatus, next: WorkflowStatus): boolean {
  const waitOf = ({ steps = [] }: WorkflowStatus) => steps.find(({ waitsFor }) => waitsFor !== undefined)?.waitsFor;
  return waitOf(shown) !== waitOf(truncatedLike(shown, next));
}

/**
 * Whether a user has removed a cause of waiting that the status names, such as a paused queue. Broken pools do not
 * count, because they may come and go by themselves.
 */
function isUnblocked(shown: WorkflowStatus, next: WorkflowStatus): boolean {
  const before = deliberateStopsIn(shown);
  const now = deliberateStopsIn(next);
  return next.total !== undefined && before.some((stop) => !now.includes(stop));
}

function hasDrainedWhileSuspended(shown: WorkflowStatus, next: WorkflowStatus): boolean {
  return next.state === 'Suspended' && (shown.running ?? 0) > 0 && next.running === 0;
}

/**
 * Whether any of these changed: what tasks report, which ones are running, or whether the run only waits for a timer or
 * a worker.
 */
function hasReported(shown: WorkflowStatus, next: WorkflowStatus): boolean {
  if (next.total === undefined) return false;
  const fields = ['step', 'unservedQueue', 'stuckPool', 'pausedQueue', 'blockedBy'] as const;
  if (fields.some((field) => shown[field] !== next[field])) return true;
  if (waitReasonsIn(shown).join() !== waitReasonsIn(next).join()) return true;
  if ((shown.nextDueAt === undefined) !== (next.nextDueAt === undefined)) return true;
  return reportsOf(shown) !== reportsOf(truncatedLike(shown, next));
}

function reportsOf({ steps = [] }: WorkflowStatus): string {
  return steps
    .filter(({ report, state }) => report !== undefined || state === 'Running' || state === 'Retrying')
    .map(({ id, member, state, report, progress }) => [id, member, state, report, progress].join(' '))
    .join('\n');
}

/** Whether a handler began or ended after the root had ended. There are few handlers, and people wait for them. */
function hasHandlerChanged(shown: WorkflowStatus, next: WorkflowStatus): boolean {
  const statesOf = ({ handlers = [] }: WorkflowStatus): string =>
    handlers.map(({ path, state }) => `${path} ${state}`).join('\n');
  return next.state === 'Finalizing' && statesOf(shown) !== statesOf(next);
}

function differsAtAll(shown: WorkflowStatus, next: WorkflowStatus): boolean {
  const keys = ['done', 'running', 'held', 'failed', 'step', 'nextDueAt'] as const;
  return next.total !== undefined && keys.some((key) => shown[key] !== next[key]);
}

function clamp(minMs: number, ms: number, maxMs: number): number {
  return Math.min(maxMs, Math.max(minMs, ms));
}

function percentDone({ done = 0, total = 0 }: WorkflowStatus): number {
  return total === 0 ? 100 : (done / total) * 100;
}

/** A status of format 9 has the same message, but no causes. */
function explanationOf(status: WorkflowStatus): string {
  const succeeded = status.conditions?.find(({ type }) => type === 'Succeeded');
  return `${succeeded?.causes?.[0]?.reason} ${succeeded?.message}`;
}
