// Decides whether a failed task is retried under its `retry` policy (`for` and `when`), and whether a task that killed
// its worker is escalated to another queue.
import type { RetryPolicy } from '#core/runs/canvas/element.ts';
import { nullText } from '#core/base/json-text.ts';
import { celeryException, encodeException } from '#core/celery/results/exception.ts';
import { describePoison } from '#core/celery/poison.ts';
import type { FailureType } from '#core/resources/reasons.ts';
import { isDerivedFrom } from '#core/celery/results/exception-classes.ts';
import { parseRetryCondition, evaluateRetryCondition } from '#core/resources/expressions/retry-condition.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { ParsedError } from '#core/runs/workflow/state/failure.ts';
import { isEngineFailure, readFailure, type Failure } from '../state/failure.ts';

/** Python's base classes for everything that a task may raise. */
const catchAllExceptions: ReadonlySet<string> = new Set(['Exception', 'BaseException']);

/** The engine's own failure types that are transient: workers or the value store were unavailable. */
const transientFailures: ReadonlySet<string> = new Set<FailureType>([
  'WaitLimitExceeded',
  'ValueNotStored',
  'ValueUnavailable',
]);

/** The failure of a task that killed a worker and is retried in another queue. */
export const poisonFailure: Failure = {
  exc: encodeException(celeryException('PoisonMessage', describePoison({ deaths: 1, isTriedElsewhere: true }))),
  traceback: nullText,
};

/** How often a task was tried before the failure in question. */
export interface AttemptCounts {
  /** The number of this attempt, counting all attempts from 0. */
  readonly attempt: number;
  /** The same count without the attempts that were lost. */
  readonly retries: number;
}

/**
 * Whether a task that was running alone when its worker died goes to the `escalateTo` queue at once, so that it does
 * not kill a second worker. Otherwise it stays in its queue.
 */
export function escalatesAfterDeath(retry: RetryPolicy | undefined, tries: AttemptCounts): boolean {
  if (retry === undefined || !hasOtherQueue(retry, tries) || retry.maxRetries === 0) return false;
  const again = shouldRetry(retry, poisonFailure, tries);
  return again.ok && again.value;
}

function hasOtherQueue({ escalateTo }: Pick<RetryPolicy, 'escalateTo'>, { retries }: AttemptCounts): boolean {
  return escalateTo !== undefined && retries === 0;
}

/**
 * Whether `for` and `when` of a retry policy allow another attempt after this failure. Without `for`, every exception
 * of the task allows one, but of the engine's own failures only the transient ones do. A task that kills its workers is
 * retried only if `escalateTo` names another queue for it. The error says why `when` could not be evaluated.
 */
export function shouldRetry(
  retry: Pick<RetryPolicy, 'for' | 'when' | 'escalateTo'>,
  failure: Failure,
  tries: AttemptCounts,
): Result<boolean, string> {
  const error = readFailure(failure);
  const isRetriedByDefault =
    !isEngineFailure(failure) ||
    transientFailures.has(error.type) ||
    (error.type === 'PoisonMessage' && hasOtherQueue(retry, tries));
  return matchesPolicy(retry, { error, attempt: tries.attempt }, isRetriedByDefault);
}

/** Like `shouldRetry`, for an element. Without `for`, any failure allows another attempt, because all its steps run anew. */
export function shouldRetryElement(
  retry: Pick<RetryPolicy, 'for' | 'when'>,
  failure: Failure,
  attempt: number,
): Result<boolean, string> {
  return matchesPolicy(retry, { error: readFailure(failure), attempt }, true);
}

/** Such a policy judges the failure of an element that aborted, and not the error that made it abort. */
export function namesTooManyFailures({ for: names = [], when = '' }: Pick<RetryPolicy, 'for' | 'when'>): boolean {
  return [...names, when].some((text) => /\bTooManyFailures\b/.test(text));
}

function matchesPolicy(
  { for: names, when }: Pick<RetryPolicy, 'for' | 'when'>,
  { error, attempt }: { readonly error: ParsedError; readonly attempt: number },
  isRetriedByDefault: boolean,
): Result<boolean, string> {
  const matchesFor =
    names?.some((name) => (catchAllExceptions.has(name) && isRetriedByDefault) || isDerivedFrom(error, name)) ??
    isRetriedByDefault;
  if (!matchesFor || when === undefined) return ok(matchesFor);
  const condition = parseRetryCondition(when);
  return condition.ok ? evaluateRetryCondition(condition.value, { error, attempt }) : fail(condition.error);
}
