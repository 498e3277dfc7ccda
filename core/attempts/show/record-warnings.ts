import { gapCauses, type RecordProgress } from '../fold/record-gaps.ts';
import { timeOf } from './task-object.ts';

export interface RecordState {
  readonly progress: RecordProgress | undefined;
  /** When the oldest batch was written that no operator has read. */
  readonly unreadSinceMs: number | undefined;
}

export interface AskedTime {
  readonly namespace: string;
  /** Undefined for all that is kept. */
  readonly sinceMs: number | undefined;
  /** When the oldest TaskQueue of the connection was created. No pool can have run a task before that. */
  readonly inUseSinceMs: number;
  readonly nowMs: number;
}

/** An operator reads each second, and a new leader takes over within this time. */
const lateAfterMs = 20_000;
/** The operator starts the record when it opens a connection, which it does within this time of its first TaskQueue. */
const recordStartGraceMs = 120_000;
const shownGaps = 3;

/** What an answer about this time may lack, in sentences. */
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
  if (progress !== undefined && startsLate(progress, asked))
    warnings.push(`nothing is known of tasks before ${secondText(progress.sinceMs)}, when the record begins`);
  if (nowMs - unreadSinceMs > lateAfterMs) {
    const way = 'no operator has read the record since; kubectl arpeggio doctor looks for the cause';
    warnings.push(`this is the state of ${secondText(unreadSinceMs)}: ${way}`);
  }
  return warnings;
}

/** Whether pools may have run tasks in the asked time before the record began, as after Redis lost its data. */
function startsLate(progress: RecordProgress, { sinceMs, inUseSinceMs }: AskedTime): boolean {
  return sinceMs !== undefined && Math.max(sinceMs, inUseSinceMs + recordStartGraceMs) < progress.sinceMs;
}

export function secondText(ms: number): string {
  return timeOf(ms).replace(/\.\d+Z$/, 'Z');
}
