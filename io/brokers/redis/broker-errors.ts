import { withoutCredentials } from '#core/connection/credentials.ts';
import { refusalIn } from '#core/tasks/execution/refused-write.ts';
import { isRedisFull } from '../../redis/full-redis.ts';
import { isNotPermitted } from '../../redis/not-permitted.ts';
import { isWrongType } from '../../redis/wrong-type.ts';
import { BrokerUnavailable } from '../broker.ts';

/**
 * Awaits a Redis call, and turns any error into `BrokerUnavailable`, the only error that broker methods may throw. Its
 * flags distinguish a refusal (wrong key type, or no permission) from a server that did not reply.
 */
export async function withBrokerErrors<T>(call: Promise<T>): Promise<T> {
  try {
    return await call;
  } catch (error) {
    const isRefusal = isWrongType(error);
    const isForbidden = isNotPermitted(error);
    const isRejected = isRefusal || isForbidden || isRedisFull(error) || refusalIn(error) !== undefined;
    const what = isRejected ? 'the broker rejected the command' : 'the broker did not respond';
    throw new BrokerUnavailable(`${what}: ${withoutCredentials((error as Error).message)}`, {
      cause: error,
      isRefusal,
      isForbidden,
    });
  }
}
