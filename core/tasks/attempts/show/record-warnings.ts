// Builds the warnings that the data API attaches to responses about task attempts when data may be missing or stale:
// the attempt record (the Redis list to which workers report task starts and ends) has gaps, began late, or is not
// being read by any operator.
import { gapCauses, knownSinceMs, type RecordProgress } from '../aggregate/record-gaps.ts';
import { timeOf } from './task-object.ts';

export interface RecordState {
  readonly progress: RecordProgress | undefined;
  /** When the oldest batch that no operator has read was written. */
  readonly unreadSinceMs: number | undefined;
}

export interface RequestedPeriod {
  readonly namespace: string;
  /** Undefined if the request covers all retained data. */
  readonly sinceMs: number | undefined;
  /** When the oldest TaskQueue of the connection was created. No pool can have run a task before that. */
  readonly inUseSinceMs: number;
  readonly nowMs: number;
}

/**
 * Unread batches of this age cause a warning. An operator reads every second, and a new leader takes over within this
 * time.
 */
const staleAfterMs = 20_000;
/**
 * The operator starts the record when it opens a connection, which happens within this time after the connection's
 * first TaskQueue is created.
 */
const recordStartGraceMs = 120_000;
const maxShownGaps = 3;

/** Returns a sentence for each reason why a response about this period may be incomplete. */
export function recordWarnings(
  { progress, unreadSinceMs = Infinity }: RecordState,
  requested: RequestedPeriod,
): string[] {
  const { namespace, sinceMs, nowMs } = requested;
  const gaps = (progress?.gaps ?? []).filter(
    (gap) => ['', namespace].includes(gap.namespace) && gap.untilMs >= (sinceMs ?? 0),
  );
  const warnings = gaps
    .slice(-maxShownGaps)
    .map(
      ({ cause, fromMs, untilMs }) =>
        `tasks between ${formatTimeToSecond(fromMs)} and ${formatTimeToSecond(untilMs + 999)} may be missing: ${gapCauses[cause]}`,
    );
  if (gaps.length > maxShownGaps) warnings.push(`the task history has ${gaps.length - maxShownGaps} earlier gaps`);
  if (progress !== undefined) warnings.push(...beginningWarnings(progress, requested));
  if (nowMs - unreadSinceMs > staleAfterMs) {
    const advice =
      "no operator has read the workers' task events since then; run kubectl arpeggio doctor to find the cause";
    warnings.push(`this data was last updated at ${formatTimeToSecond(unreadSinceMs)}: ${advice}`);
  }
  return warnings;
}

/** Warns if pools may have run tasks in the asked time before the record begins, as after Redis lost its data. */
function beginningWarnings(
  progress: RecordProgress,
  { sinceMs, inUseSinceMs, nowMs }: RequestedPeriod,
): readonly string[] {
  const knownMs = knownSinceMs(progress, nowMs);
  if (sinceMs === undefined || Math.max(sinceMs, inUseSinceMs + recordStartGraceMs) >= knownMs) return [];
  return knownMs === progress.sinceMs
    ? [`there is no data on tasks before ${formatTimeToSecond(knownMs)}, when the task history begins`]
    : [`tasks before ${formatTimeToSecond(knownMs)} may be missing: they are older than records.maxAge of the chart`];
}

export function formatTimeToSecond(ms: number): string {
  return timeOf(ms).replace(/\.\d+Z$/, 'Z');
}
