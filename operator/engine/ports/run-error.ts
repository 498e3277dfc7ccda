// Classifies an exception from driving a run as an unreachable or full server or as a bug in the operator, for the
// Workflow's conditions.
import { errorText } from '#core/base/error-text.ts';
import type { Verdict } from '#core/runs/workflow/status/verdict.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import { isRedisFull } from '#io/redis/full-redis.ts';

/** Why a run makes no progress for now. The operator retries by itself. */
export interface RunError extends Pick<Verdict, 'message'> {
  /**
   * `ConnectionNotReady`: the store or broker does not respond, or rejects writes. `OperatorError`: the operator itself
   * is at fault.
   */
  readonly reason: Extract<Verdict['reason'], 'ConnectionNotReady' | 'OperatorError'>;
}

/** Errors that no server causes: the operator has a defect, or was given more than it can hold. */
const defects = [TypeError, RangeError, ReferenceError, SyntaxError];

export function runErrorOf(error: unknown): RunError {
  const text = errorText(error);
  if (defects.some((defect) => error instanceof defect)) {
    return { reason: 'OperatorError', message: `the operator hit an internal error and will retry: ${text}` };
  }
  const isOfBroker = error instanceof BrokerUnavailable;
  // Redis can refuse a write before the connection is reported as not ready, or while part of the reserve remains.
  if (isRedisFull(error)) {
    const redis = isOfBroker ? "the Redis of the run's broker" : 'the Redis that stores the run';
    const message =
      `${redis} is full and rejects writes, and the run continues when it has room: raise its maxmemory, or delete ` +
      `unneeded keys (${text})`;
    return { reason: 'ConnectionNotReady', message };
  }
  const server = isOfBroker ? "the run's broker" : 'the Redis that stores the run';
  return {
    reason: 'ConnectionNotReady',
    message: `${server} is unavailable, and the run continues when it recovers: ${text}`,
  };
}
