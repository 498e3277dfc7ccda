// Cost accounting for the busy time of a worker pod: charges the time of its worker slots and GPUs to the attempts that
// it ran, according to the starts and ends that the worker reported. Corrects for a skewed worker clock, and counts
// time as unknown where events are missing.
import { eventLimits, interruptedError } from '#core/tasks/attempts/attempt-event.ts';
import type { TrackedWorker } from '#core/tasks/attempts/aggregate/track-worker.ts';
import {
  hasExpired,
  type BegunAttempt,
  type EndedAttempt,
  type Release,
} from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import type { AttemptEventBatch } from '#core/tasks/attempts/event-batch.ts';
import { hasFailedWithoutRunning } from '#core/tasks/attempts/show/show-attempt.ts';
import { isSameImage } from '#core/pools/releases/run-images.ts';
import type { Charges } from './charges.ts';
import { checkBatchSequence } from './batch-sequence.ts';
import { PodAccountant, type PodAccount, type AttemptSpan } from './pod-account.ts';

/** What one pass of the aggregator has read about one worker. */
export interface PodWork {
  readonly before: Pick<TrackedWorker, 'serial' | 'startedAtMs'> | undefined;
  /** Empty if the worker was unresponsive and its attempts were abandoned. */
  readonly batches: readonly AttemptEventBatch[];
  /** The worker's pod. Absent if the worker is gone. */
  readonly at?: Release | undefined;
  readonly running: readonly BegunAttempt[];
  readonly ended: readonly EndedAttempt[];
}

export interface WorkChargeContext {
  readonly charges: Charges;
  readonly nowMs: number;
  /** Returns when a run started, or undefined if the operator does not know the run. */
  readonly startOfRun: (run: string) => number | undefined;
}

/** A smaller clock skew cannot be distinguished from a slow write. */
const skewMs = 5_000;

/**
 * Charges the attempts of one pod. Running attempts are charged up to the worker's last report. After a gap in the
 * events, they are not charged further until they end or a snapshot confirms them.
 */
export function chargeWork(before: PodAccount, work: PodWork, context: WorkChargeContext): PodAccount {
  const { charges, nowMs } = context;
  const { running, ended } = work;
  const { batches, gapEndMs, sureAtMs, ...heard } = checkBatchSequence(work.before, work.batches, before.doubtedAtMs);
  const last = batches.at(-1);
  const shiftMs = clockCorrectionOf(before, last, nowMs);
  const { reportedUntilMs, maxEndMs } = knownRangeOf(last);
  const spans: AttemptSpan[] = [];
  const add = ({ id, stepId = id, task, beganAtMs }: BegunAttempt, endMs: number): void => {
    const fromMs = Math.max(before.bookedUntilMs, beganAtMs + shiftMs);
    const untilMs = Math.max(fromMs, Math.min(endMs, maxEndMs) + shiftMs);
    // An event with a time far in the future would block all accounting until then.
    if (untilMs <= Math.max(before.bookedUntilMs, nowMs + 2 * skewMs))
      spans.push({ charge: charges.ofAttempt(stepId, task), fromMs, untilMs, slotMark: 0, gpuMark: 0 });
  };
  let unknownUntilMs = Math.max(before.unknownUntilMs, Math.min(nowMs, gapEndMs + shiftMs));
  let lastMs = reportedUntilMs;
  recordImages(work, charges);
  for (const attempt of ended) {
    const { state, endedAtMs } = attempt;
    countIfInterrupted(attempt, charges);
    if (state === 'Lost' || state === 'Unknown') {
      add(attempt, lastBefore(sureAtMs, endedAtMs));
      unknownUntilMs = Math.max(unknownUntilMs, last === undefined ? nowMs : Math.min(nowMs, endedAtMs + shiftMs));
    } else {
      add(attempt, endedAtMs);
      lastMs = Math.max(lastMs, endedAtMs);
    }
  }
  const doubtedAtMs = running.length > 0 ? heard.doubtedAtMs : undefined;
  if (doubtedAtMs !== undefined) unknownUntilMs = Math.max(unknownUntilMs, Math.min(nowMs, lastMs + shiftMs));
  for (const attempt of running) add(attempt, doubtedAtMs === undefined ? lastMs : lastBefore(sureAtMs, Infinity));
  // Events may have remained unread until after their pod was deleted.
  const seenAtMs = Math.max(before.seenAtMs, Math.min(nowMs, lastMs + shiftMs));
  const accountant = new PodAccountant(
    { ...before, shiftMs, unknownUntilMs, doubtedAtMs, seenAtMs, running: running.length },
    charges,
  );
  accountant.chargeSpans(spans, context.startOfRun);
  return accountant.account;
}

function recordImages({ at, running, ended }: PodWork, charges: Charges): void {
  const record = ({ id, stepId = id, task }: BegunAttempt, { pool, image, release = '' }: Release): void => {
    const charge = charges.ofAttempt(stepId, task);
    if (charge.run === '' || image === '') return;
    const { ranOn = [] } = charge;
    const ran = { pool, image, release };
    if (!ranOn.some((each) => isSameImage(each, ran))) charge.ranOn = [...ranOn, ran];
  };
  for (const attempt of ended) if (hasRun(attempt)) record(attempt, attempt.at);
  if (at !== undefined) for (const attempt of running) record(attempt, at);
}

/** A worker also reports duplicates, and tasks that it refused or that were revoked before their start. */
function hasRun(attempt: EndedAttempt): boolean {
  const { state, beganAtMs, endedAtMs } = attempt;
  if (state === 'Merged' || hasExpired(attempt) || hasFailedWithoutRunning(attempt)) return false;
  return state !== 'Revoked' || endedAtMs > beganAtMs;
}

function countIfInterrupted({ id, stepId = id, task, state, error }: EndedAttempt, charges: Charges): void {
  if (state !== 'Lost' && error !== interruptedError) return;
  const charge = charges.ofAttempt(stepId, task);
  charge.interrupted = (charge.interrupted ?? 0) + 1;
}

/** Returns the last time before `beforeMs`, or 0 if there is none. */
function lastBefore(times: readonly number[], beforeMs: number): number {
  return times.findLast((atMs) => atMs < beforeMs) ?? 0;
}

/**
 * Returns the time up to which all attempts are known. After a full batch, the next pass may read more events of the
 * same write. Those attempts began after the batch's last event, so nothing later than that is charged.
 */
function knownRangeOf(last: AttemptEventBatch | undefined): {
  readonly reportedUntilMs: number;
  readonly maxEndMs: number;
} {
  if (last === undefined || last.notes.length < eventLimits.inBatch)
    return { reportedUntilMs: last?.atMs ?? 0, maxEndMs: Infinity };
  const maxEndMs = last.notes.reduce((latest, { beganAtMs }) => Math.max(latest, beganAtMs), 0);
  return { reportedUntilMs: maxEndMs, maxEndMs };
}

/**
 * Returns the correction for the worker's clock. A batch cannot have been written in the future or in a period that is
 * already charged, so such a timestamp shows that the clock is wrong.
 */
function clockCorrectionOf(
  { shiftMs, bookedUntilMs, slots }: PodAccount,
  last: AttemptEventBatch | undefined,
  nowMs: number,
): number {
  if (last === undefined || last.atMs === 0) return shiftMs;
  const atMs = last.atMs + shiftMs;
  const isWrong = atMs > nowMs + skewMs || (slots > 0 && atMs < bookedUntilMs - skewMs);
  return isWrong ? nowMs - last.atMs : shiftMs;
}
