// Converts the outcome of a task into the fields of the attempt event with which the TypeScript worker reports that the
// attempt has ended.
import { celeryException, exceptionRepr } from '#core/celery/results/exception.ts';
import { describePoison } from '#core/celery/poison.ts';
import type { Outcome } from '../execution/outcome.ts';
import {
  eventLimits,
  interruptedError,
  serverLostError,
  throttledErrorPrefix,
  type AttemptEvent,
} from './attempt-event.ts';

export type AttemptEnd = Pick<AttemptEvent, 'attempt' | 'error' | 'untilMs'>;

/**
 * `isRetried` says whether the worker has published the task again, which it does not do after the last allowed retry.
 */
export function attemptEndOf(
  outcome: Outcome,
  { isRetried, isStopping, nowMs }: { isRetried: boolean; isStopping?: boolean; nowMs: number },
): AttemptEnd {
  if (outcome.kind === 'Succeeded') return { attempt: 'Returned' };
  if (outcome.kind === 'Requeued') return requeuedEndOf(outcome, isStopping === true);
  if (outcome.kind === 'Ignored') return { attempt: 'Ignored' };
  if (outcome.kind === 'Revoked') return { attempt: 'Stopped', error: outcome.reason };
  const error = errorOf(outcome).slice(0, eventLimits.errorCharacters).toWellFormed();
  if (!isRetried) return { attempt: 'Raised', error };
  const afterMs = outcome.kind === 'Retried' ? outcome.afterSeconds * 1_000 : 0;
  return { attempt: 'Retrying', error, untilMs: Math.round(nowMs + afterMs) };
}

function requeuedEndOf({ loss, refusal }: Outcome & { kind: 'Requeued' }, isStopping: boolean): AttemptEnd {
  if (refusal !== undefined) {
    const error = `${throttledErrorPrefix}${refusal.type}`.slice(0, eventLimits.errorCharacters).toWellFormed();
    return { attempt: 'Requeued', error };
  }
  if (loss !== undefined) return { attempt: 'Requeued', error: serverLostError };
  return isStopping ? { attempt: 'Requeued', error: interruptedError } : { attempt: 'Requeued' };
}

function errorOf(outcome: Exclude<Outcome, { kind: 'Succeeded' | 'Ignored' | 'Requeued' | 'Revoked' }>): string {
  if ('exception' in outcome) return exceptionRepr(outcome.exception);
  if (outcome.kind === 'Lost') return exceptionRepr(celeryException('WorkerLostError', outcome.message));
  if (outcome.kind === 'Poisonous') return exceptionRepr(celeryException('PoisonMessage', describePoison(outcome)));
  return outcome.kind === 'TimedOut' ? 'TimeLimitExceeded()' : 'NotRegistered()';
}
