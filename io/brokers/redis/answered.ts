import { isRedisFull } from '../../redis/full-redis.ts';
import { isNotPermitted } from '../../redis/not-permitted.ts';
import { isWrongType } from '../../redis/wrong-type.ts';
import { BrokerUnavailable } from '../broker.ts';

/** Turns every error of Redis into `BrokerUnavailable`. */
export async function answered<T>(call: Promise<T>): Promise<T> {
  try {
    return await call;
  } catch (error) {
    const isRefusal = isWrongType(error);
    const isForbidden = isNotPermitted(error);
    const what = isRefusal || isForbidden || isRedisFull(error) ? 'the broker refused' : 'the broker did not answer';
    throw new BrokerUnavailable(`${what}: ${(error as Error).message}`, { cause: error, isRefusal, isForbidden });
  }
}
