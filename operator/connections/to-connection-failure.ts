import type { ServerFailure } from '#io/server-failure.ts';
import type { ConnectionFailure } from './connection-state.ts';

/**
 * Converts a failure of the broker or the result backend into the reason and message of a TaskQueue's Ready condition.
 */
export function toConnectionFailure(side: 'broker' | 'results', failure: ServerFailure): ConnectionFailure {
  const unreachable = side === 'broker' ? 'BrokerUnreachable' : 'ResultsUnreachable';
  return {
    reason: failure.reason === 'Unreachable' ? unreachable : failure.reason,
    message: `${side}: ${failure.message}`,
  };
}
