// Classifies an exception from driving a run as an unreachable server or as a bug in the operator, for the Workflow's
// conditions.
import { errorText } from '#core/base/error-text.ts';
import type { Verdict } from '#core/workflow/status/verdict.ts';
import { isRedisFull } from '#io/redis/full-redis.ts';

/** Why a run makes no progress for now. The operator retries by itself. */
export interface RunError extends Pick<Verdict, 'message'> {
  /** `ConnectionNotReady`: the store or broker does not respond. `OperatorError`: the operator itself is at fault. */
  readonly reason: Extract<Verdict['reason'], 'ConnectionNotReady' | 'OperatorError'>;
}

/** Errors that no server causes: the operator has a defect, or was given more than it can hold. */
const defects = [TypeError, RangeError, ReferenceError, SyntaxError];

export function runErrorOf(error: unknown): RunError {
  const text = errorText(error);
  if (defects.some((defect) => error instanceof defect)) {
    return { reason: 'OperatorError', message: `the operator hit an internal error and will retry: ${text}` };
  }
  // A run can find its Redis full before the connection reports that, or while the connection still has a reserve.
  if (isRedisFull(error)) {
    const message =
      'the Redis that stores the run is full and rejects writes, and the run continues when it has room: raise its ' +
      `maxmemory, or delete unneeded keys (server reply: ${text})`;
    return { reason: 'ConnectionNotReady', message };
  }
  return {
    reason: 'ConnectionNotReady',
    message: `the Redis that stores the run is unavailable, and the run continues when it recovers: ${text}`,
  };
}
