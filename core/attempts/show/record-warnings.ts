// Builds the warnings that the data API attaches to responses about task attempts when data may be missing or stale:
// the attempt record has gaps, began late, or is not being read by any operator.
import { gapCauses, knownSinceMs, type RecordProgress } from '../fold/record-gaps.ts';
import { timeOf } from './task-object.ts';

export interface RecordState {
  readonly progress: RecordProgress | undefined;
  /** When the oldest batch that no operator has read was written. */
  readonly unreadSinceMs: number | undefined;
}

export interface AskedTime {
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
const lateAfterMs = 20_000;
/**
 * The operator starts the record when it opens a connection, which happens within this time after the connection's
 * first TaskQueue is created.
 */
const recordStartGraceMs = 120_000;
const shownGaps = 3;

/** Returns a sentence for each reason why a response about this period may be incomplete. */
export function recordWarnings({ progress, unreadSinceMs = Infinity }: RecordState, asked: AskedTime): string[] {
  const { namespace, sinceMs, nowMs } = asked;
  const gaps = (progress?.gaps ?? []).filter(
    (gap) => ['', namespace].includes(gap.namespace) && gap.untilMs >= (sinceMs ?? 0),
  );
  const warnings = gaps
    .slice(-shownGaps)
    .map(
      ({ cause, fromMs, untilMs }) =>
        `tasks between ${secondText(fromMs)} and ${secondText(untilMs + 999)} may be missing: ${gapCauses[cause]}`,
    );
  if (gaps.length > shownGaps) warnings.push(`the record has ${gaps.length - shownGaps} earlier gaps`);
  if (progress !== undefined) warnings.push(...beginningWarnings(progress, asked));
  if (nowMs - unreadSinceMs > lateAfterMs) {
    const way = 'no operator has read the record since; kubectl arpeggio doctor looks for the cause';
    warnings.push(`this is the state of ${secondText(unreadSinceMs)}: ${way}`);
  }
  return warnings;
}

/** Warns if pools may have run tasks in the asked time before the record begins, as after Redis lost its data. */
function beginningWarnings(progress: RecordProgress, { sinceMs, inUseSinceMs, nowMs }: AskedTime): readonly string[] {
  const knownMs = knownSinceMs(progress, nowMs);
  if (sinceMs === undefined || Math.max(sinceMs, inUseSinceMs + recordStartGraceMs) >= knownMs) return [];
  return knownMs === progress.sinceMs
    ? [`nothing is known of tasks before ${secondText(knownMs)}, when the record begins`]
    : [`tasks before ${secondText(knownMs)} may be missing: they are older than records.maxAge of the chart`];
}

export function secondText(ms: number): string {
  return timeOf(ms).replace(/\.\d+Z$/, 'Z');
}
