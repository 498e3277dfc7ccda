// In a worker-driven run, a small canvas's workers send each next step. The operator checks such runs periodically (the
// audit), and this file decides what it does with a live one. It can conclude the run, leave it to its workers, or take
// it over so that the operator's engine sends the remaining steps. A takeover is always safe, but the run then costs
// the operator more.
import type { AttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import { endsStep, isAttemptActive } from '#core/runs/workflow/decide/observe-attempt-event.ts';
import { isRecordComplete, sentAtMsOf, type RecordedStep, type RunRecord } from './run-record.ts';

export interface AuditContext {
  /** Whether a client has revoked this id. */
  readonly isRevoked: (id: string) => boolean;
  /** Whether a TaskQueue has this queue name in the broker. */
  readonly hasQueue: (queue: string) => boolean;
}

/**
 * `Ending`: take the run over; the engine will end it soon. `Continuing`: take it over; the engine may drive it for a
 * long time. `Inspect`: the record shows nothing unusual, so check its steps in flight next.
 */
export type RecordVerdict = 'Finish' | 'Cancel' | 'Ending' | 'Continuing' | 'Inspect' | 'Deferred';

export function auditRecord(record: RunRecord, { isRevoked, hasQueue }: AuditContext): RecordVerdict {
  if (isRecordComplete(record)) return auditCompleteRecord(record);
  if (record.isCancelled || isRevoked(record.id)) return 'Cancel';
  const outcomes = [...record.claims.values()].map(({ outcome }) => outcome);
  if (outcomes.includes('Failed')) return 'Ending';
  if (record.owner === 'Operator' || outcomes.includes('Stopped')) return 'Continuing';
  if (record.steps.length === 0) return 'Deferred';
  const unclaimed = record.steps.filter(({ step }) => !record.claims.has(step));
  if (unclaimed.some(({ id }) => id !== undefined && isRevoked(id))) return 'Ending';
  return unclaimed.every(({ queue }) => hasQueue(queue)) ? 'Inspect' : 'Continuing';
}

/** A second execution of the last step may have failed after the first had claimed its success. */
function auditCompleteRecord({ owner, isCancelled }: RunRecord): RecordVerdict {
  return owner === 'Operator' && !isCancelled ? 'Ending' : 'Finish';
}

/**
 * Whether the takeover of a run can wait once its failure is stored under the id of the canvas. That of a chain with
 * client ids cannot: the engine stores the failure under the later ones, which a new run may be using by then.
 */
export function mayPostponeTakeover({ owner, resultBy, steps, claims }: RunRecord): boolean {
  const isChain = new Set(steps.map(({ needs }) => needs.join())).size === steps.length;
  const hasFailed = [...claims.values()].some(({ outcome }) => outcome === 'Failed');
  const hasClientIds = steps.some(({ id }) => id !== undefined);
  return owner === 'Workers' && resultBy === 'Workers' && isChain && hasFailed && !hasClientIds;
}

/** What the result store holds for a step in flight. */
export interface StepEvidence {
  readonly event: AttemptEvent | undefined;
  /** How far the clock of Redis is ahead of cluster time, in which the event is. Default: 0. */
  readonly clockOffsetMs?: number;
  readonly hasEnded: boolean;
  /**
   * A worker has just claimed the end of a preceding step and not yet stored its result, so it may still be publishing
   * this one.
   */
  readonly isBeingSent: boolean;
}

/**
 * The audit's finding for one step.
 * - `Running`: a worker reports that it has the task.
 * - `Sending`: its message may not exist yet.
 * - `Silent`: no worker reports it, so its message should be in the broker.
 * - `Unclaimed`: it has ended, and its claim is late or will never come.
 * - `Overdue`: it has exceeded a limit that the engine enforces.
 */
export type StepVerdict = 'Running' | 'Sending' | 'Silent' | 'Unclaimed' | 'Overdue';

/** Workers enforce most limits themselves, and get this much extra time to do so. */
const OVERDUE_GRACE_MS = 2_000;

export function auditStep(record: RunRecord, step: RecordedStep, evidence: StepEvidence, nowMs: number): StepVerdict {
  const { event, hasEnded, isBeingSent, clockOffsetMs = 0 } = evidence;
  const { timeLimitMs = Infinity } = step;
  if (hasEnded || endsStep(event)) return 'Unclaimed';
  if (event?.attempt === 'Begun')
    return nowMs - clockOffsetMs - event.beganAtMs > timeLimitMs + OVERDUE_GRACE_MS ? 'Overdue' : 'Running';
  // Only the engine can follow the tasks of a replacement (`self.replace`), so it takes over a run whose replacement is
  // slow.
  if (isAttemptActive(event)) return 'Unclaimed';
  return isBeingSent ? 'Sending' : auditWaitingStep(record, step, nowMs);
}

function auditWaitingStep(record: RunRecord, step: RecordedStep, nowMs: number): StepVerdict {
  return nowMs - sentAtMsOf(record, step) > (step.expiresMs ?? Infinity) + OVERDUE_GRACE_MS ? 'Overdue' : 'Silent';
}

/**
 * The key of the backlog in which a run waits for capacity in the engine. Only runs that need the same queues wait
 * behind each other, because any queue may be stuck.
 */
export function backlogQueueOf(queues: readonly string[]): string {
  return [...new Set(queues)].sort().join(',');
}
