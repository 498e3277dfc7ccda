// The state machine of one task in a run: turns an observation (started, succeeded, failed, revoked, lost) into the new
// value of the task's state slot, its 8 bytes of stored state. It applies the retry policy, and ignores observations
// that are duplicated or stale.
import { backoffMs } from '#core/base/backoff.ts';
import { hashFraction } from '#core/base/hash-fraction.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { raiseLimitHint } from '#core/base/payload-limits.ts';
import { isLongerThan, utf8Length } from '#core/base/utf8-length.ts';
import type { RetryPolicy } from '#core/runs/canvas/element.ts';
import { isLoneErrback } from '#core/runs/canvas/members.ts';
import type { Plan, TaskStep } from '#core/runs/canvas/plan.ts';
import type { SlotRecord } from '../state/advance.ts';
import { encodeFailure, engineFailure, factsOf, readError, readFailure, type Failure } from '../state/failure.ts';
import { isCancelledOrAborted } from '../state/aborted.ts';
import { taskSlotOf } from '../state/layout.ts';
import type { Observation } from './observation.ts';
import { resultLimitOf, type ResultLimits } from './result-limit.ts';
import type { RunState } from '../state/run-state.ts';
import { runsOnce } from '../state/runs-once.ts';
import { withAdded } from '../values/added-members.ts';
import { poisonFailure, escalatesAfterDeath, shouldRetry } from './retry-policy.ts';
import { hasEnded, isInFlight, readSlot, ticksAfter, type Moment, type Slot, type SlotState } from '../state/slots.ts';

/** Returns the default retry policy of the queue that an attempt was sent to. */
export type QueueRetry = (step: TaskStep, slot: Slot) => RetryPolicy | undefined;

export interface RecordContext extends Moment {
  /** The run's id, which seeds the jitter of backoff times. */
  readonly run48: string;
  readonly payloadLimits: ResultLimits;
  readonly retryOf?: QueueRetry;
  /** Whether a task that was asked to stop counts as cancelled, however it ends. */
  readonly discardsResults?: boolean | undefined;
}

/**
 * Returns the state slot change that an observation causes, or undefined if there is none. The first recorded outcome
 * is final. A success counts from any attempt, whatever state the step is in. A failure counts only from the newest
 * attempt.
 */
export function recordOf(
  plan: Plan,
  state: Pick<RunState, 'slots' | 'maps' | 'cancelled'>,
  seen: Observation,
  context: RecordContext,
): SlotRecord | undefined {
  const step = plan.steps[seen.step];
  const at = taskSlotOf(plan, state.maps, seen);
  if (step?.kind !== 'Task' || at === undefined) return undefined;
  const slot = readSlot(state.slots, at);
  const mayTryAgain = !isCancelledOrAborted(plan, state, seen);
  // A task that was not in flight when it was cancelled stays cancelled. An older attempt cannot change that.
  if (!isRelevant(slot, seen) || !(mayTryAgain || isInFlight(slot.state))) return undefined;
  const outcome = outcomeOf({ plan, step, slot, at, mayTryAgain }, seen, context);
  if (outcome === undefined) return undefined;
  const { keep, ...changes } = mayTryAgain ? outcome : outcomeAfterCancel(step, outcome, context);
  const next = markedIfHit({ ...slot, atTicks: context.nowTicks, ...changes }, seen);
  return { at, slot: next, ...(keep === undefined ? {} : { keep }) };
}

/** A failure is discarded too, because with `onFailure: Continue` the run would still succeed. */
function outcomeAfterCancel(step: TaskStep, outcome: Outcome, { discardsResults }: RecordContext): Outcome {
  if (discardsResults !== true || !hasEnded(outcome.state) || outcome.state === 'Cancelled') return outcome;
  const message = "the task's outcome was discarded, because an older pod may have run it";
  return ended(step, 'Revoked', engineFailure('Cancelled', message));
}

function markedIfHit(slot: Slot, seen: Observation): Slot {
  if (!('isHit' in seen) || slot.state !== 'Succeeded') return slot;
  return seen.isOfOtherImage === true ? { ...slot, cached: true, ofOtherImage: true } : { ...slot, cached: true };
}

function isRelevant(slot: Slot, seen: Observation): boolean {
  return !hasEnded(slot.state) && (succeeds(seen) || seen.attempt === slot.attempt);
}

/** Whether the task succeeded. A result that is too large counts as well: the task need not run again. */
export function succeeds({ seen }: Observation): boolean {
  return seen === 'Succeeded' || seen === 'TooLarge';
}

interface Attempt {
  readonly plan: Plan;
  readonly step: TaskStep;
  readonly slot: Slot;
  readonly at: number;
  /** False once the run is cancelled, or an enclosing element has aborted. */
  readonly mayTryAgain: boolean;
}

type Outcome = Partial<Omit<Slot, 'state'>> & { readonly state: SlotState; readonly keep?: JsonText };

function outcomeOf(attempt: Attempt, seen: Observation, context: RecordContext): Outcome | undefined {
  const { slot } = attempt;
  switch (seen.seen) {
    case 'Reported':
      return slot.state === 'Published' ? { state: 'Running' } : undefined;
    case 'Started':
      // Reported each time a worker starts the task, so a redelivered task gets its full `timeLimit`.
      return { state: 'Running' };
    case 'Retrying':
      return retrying(slot);
    case 'Succeeded':
      return succeeded(attempt, seen, context.payloadLimits);
    case 'TooLarge':
      return tooLarge(attempt, seen.bytes, context.payloadLimits);
    case 'Failed':
      return failedOrCarried(attempt, seen.failure, context);
    case 'Revoked':
      return revoked(attempt, seen.failure);
    case 'Lost':
      return afterLostAttempt(attempt, seen.failure, context);
  }
}

/**
 * Whether a failure is only the effect of a cancel. A cancel revokes the tasks of a replacement, and if they were the
 * members of a chord, Celery then fails its body.
 */
function wasStoppedInChord({ mayTryAgain }: Attempt, failure: Failure): boolean {
  if (mayTryAgain) return false;
  const { type, message } = readError(failure.exc);
  return type === 'ChordError' && message.includes('TaskRevokedError');
}

function retrying({ state }: Slot): Outcome | undefined {
  return state === 'Retrying' ? undefined : { state: 'Retrying' };
}

/** The result of a task that ended its chain early is always retained, because it becomes the result of the chain. */
function succeeded(
  attempt: Attempt,
  { result: ownResult, added, cleared }: Extract<Observation, { seen: 'Succeeded' }>,
  payloadLimits: RecordContext['payloadLimits'],
): Outcome {
  const { plan, step } = attempt;
  const result = added === undefined ? ownResult : withAdded(ownResult, added);
  if (isLongerThan(result, resultLimitOf(plan, step.index, payloadLimits)))
    return tooLarge(attempt, utf8Length(result), payloadLimits);
  return step.isValueNeeded || cleared !== undefined ? { state: 'Succeeded', keep: result } : { state: 'Succeeded' };
}

function tooLarge({ plan, step }: Attempt, bytes: number, payloadLimits: RecordContext['payloadLimits']): Outcome {
  const limit = resultLimitOf(plan, step.index, payloadLimits);
  const size = `the result is ${bytes} bytes, which exceeds the limit of ${limit}; `;
  const remedy =
    step.batch === undefined
      ? `${storeAdvice(plan, payloadLimits)}return a reference to it; ${raiseLimitHint(plan.sent === undefined ? 'resultBytes' : 'listBytes')}`
      : `a batch's results are written to a value store only if a later step uses them; use a smaller batch, or ` +
        `return references; ${raiseLimitHint(limit === payloadLimits.listBytes ? 'listBytes' : 'resultBytes')}`;
  return ended(step, 'Failed', engineFailure('ResultTooLarge', `${step.path}: ${size}${remedy}`));
}

function storeAdvice({ sent }: Plan, { byReference }: RecordContext['payloadLimits']): string {
  if (sent !== undefined) return 'set largeValues of its TaskQueue, or ';
  return byReference === undefined
    ? 'add a value store to the connection, or '
    : 'the value store is for results in pools that no map or condition reads; ';
}

/** Celery reports expired tasks as REVOKED too (celery/worker/request.py, 5.7.0). For users that is a failure. */
function revoked({ step, mayTryAgain }: Attempt, failure: Failure): Outcome {
  if (!mayTryAgain) return ended(step, 'Revoked', failure);
  if (step.expires === undefined || readError(failure.exc).message !== 'expired')
    return ended(step, 'Cancelled', failure);
  return ended(step, 'Failed', engineFailure('Expired', `${step.path}: the task expired before a worker started it`));
}

/**
 * Builds a final outcome. `Revoked` is for a task that the engine cancelled: it becomes `Cancelled`, whatever its
 * `onFailure` says.
 */
function ended(step: TaskStep, state: 'Failed' | 'Cancelled' | 'Lost' | 'Revoked', failure: Failure): Outcome {
  const keep = encodeFailure(failure);
  if (state === 'Revoked') return { state: 'Cancelled', keep };
  return { state: step.onFailure === 'Continue' ? 'Continued' : state, keep };
}

/**
 * After it has called an errback in a carrier, Celery stores a ChordError under its id (celery/app/builtins.py, 5.7.0).
 * That means that the errback succeeded. If an errback has a result although its state slot says that it was not sent,
 * Redis lost the record of its message, and with it the flag `carried`.
 */
function failedOrCarried(attempt: Attempt, failure: Failure, context: RecordContext): Outcome {
  if (wasStoppedInChord(attempt, failure)) return revoked(attempt, failure);
  const { step, slot } = attempt;
  const carried = slot.carried || (isLoneErrback(step) && !isInFlight(slot.state));
  if (carried && readError(failure.exc).type === 'ChordError') return { state: 'Succeeded', carried };
  return retried(attempt, failure, context) ?? ended(step, 'Failed', failure);
}

/** Schedules the next attempt, if the task may be retried. Lost attempts do not count as retries. */
function retried(
  { step, slot, at, mayTryAgain }: Attempt,
  failure: Failure,
  context: RecordContext,
): Outcome | undefined {
  const retry = step.retry ?? context.retryOf?.(step, slot);
  const retries = slot.attempt - slot.lost;
  if (retry === undefined || !mayTryAgain || retries >= retry.maxRetries) return undefined;
  const again = shouldRetry(retry, failure, { attempt: slot.attempt, retries });
  if (!again.ok) return ended(step, 'Failed', retryConditionFailure(step, failure, again.error));
  if (!again.value) return undefined;
  const jitterFraction = retry.jitter ? hashFraction(`${context.run48}/${at}/${slot.attempt}`) : 1;
  const ownMs = backoffMs({ baseMs: retry.backoffMs, capMs: retry.maxBackoffMs }, retries + 1, jitterFraction);
  const waitMs = Math.max(ownMs, Math.min(factsOf(failure).retryAfterMs ?? 0, retry.maxBackoffMs));
  return { state: 'Scheduled', attempt: slot.attempt + 1, carried: false, atTicks: ticksAfter(context, waitMs) };
}

/** Builds the failure of a task whose `retry.when` cannot be evaluated. It names that error and the task's own. */
function retryConditionFailure({ path }: TaskStep, failure: Failure, why: string): Failure {
  const { type, message } = readFailure(failure);
  return engineFailure('ConditionFailed', `${path}: retry.when: ${why}`, `; the task failed with ${type}: ${message}`);
}

/**
 * Schedules an attempt in the `escalateTo` queue if the task's process was killed, which probably means that it ran out
 * of memory. The worker itself survives, so nothing else counts this death.
 */
function escalated(attempt: Attempt, failure: Failure, context: RecordContext): Outcome | undefined {
  const { step, slot } = attempt;
  const tries = { attempt: slot.attempt, retries: slot.attempt - slot.lost };
  // Celery names the signal only in its message. If `onLost` has ended the task, that signal killed the whole worker.
  const wasKilled = readError(failure.exc).message.includes('SIGKILL') && factsOf(failure).forbiddenBy !== 'onLost';
  return wasKilled && escalatesAfterDeath(step.retry, tries) ? retried(attempt, poisonFailure, context) : undefined;
}

/** After a lost attempt the step is due again, as a new attempt with a new id, at most `limits.lostAttempts` times. */
function afterLostAttempt(attempt: Attempt, failure: Failure, context: RecordContext): Outcome {
  const { step, slot, mayTryAgain } = attempt;
  if (!mayTryAgain) return ended(step, 'Revoked', failure);
  const escalation = escalated(attempt, failure, context);
  if (escalation !== undefined) return escalation;
  const isForbidden = runsOnce(step) || factsOf(failure).forbiddenBy === 'app';
  if (slot.lost >= limits.lostAttempts || isForbidden) return ended(step, 'Lost', failure);
  return { state: 'Waiting', lost: slot.lost + 1, attempt: slot.attempt + 1, carried: false };
}
