// Calls `failed-calls.lua`, which keeps the calls that a pool's release fails.
import type { Redis } from 'ioredis';
import { redisScript, type ScriptArgument } from '../../redis/redis-script.ts';
import type { DeadLetter } from '../broker.ts';
import type { PoolReleaseRecord } from '../broker-records.ts';
import { failedCallsLua } from '../lua-scripts.ts';
import { withBrokerErrors } from '../redis/broker-errors.ts';
import { encodeDeadLetter } from '../redis/settlement-call.ts';

const failedCalls = redisScript(failedCallsLua);

/** Methods throw `BrokerUnavailable` and nothing else. */
export class FailedCalls {
  readonly #run: (...args: ScriptArgument[]) => Promise<unknown>;

  /** `pool` is `<namespace>:<name>`. */
  constructor(client: Redis, prefix: string, pool: string) {
    this.#run = (...args) => withBrokerErrors(failedCalls.run(client, [], [prefix, pool, ...args]));
  }

  /** Resolves to false for an ordinary failure, whose dead letter stays with the caller. */
  async keep(podUid: string, task: string, letter: DeadLetter): Promise<boolean> {
    const isUnknown = letter.needsKeepFailed !== true;
    const text = encodeDeadLetter({ hasRunErrbacks: false, ...letter });
    return (await this.#run('keep', podUid, letter.queue, task, +isUnknown, text)) === 1;
  }

  async review(record: PoolReleaseRecord): Promise<void> {
    await this.#run('review', JSON.stringify(record));
  }
}
