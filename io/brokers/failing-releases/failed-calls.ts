// Calls `failed-calls.lua`, which keeps the calls that a pool's release fails.
import type { Redis } from 'ioredis';
import { redisScript, type ScriptArgument } from '../../redis/redis-script.ts';
import type { DeadLetter } from '../broker.ts';
import type { PoolReleaseRecord } from '../broker-records.ts';
import { failedCallsLua, wakeHeldCallsLua } from '../lua-scripts.ts';
import { withBrokerErrors } from '../redis/broker-errors.ts';
import { encodeDeadLetter } from '../redis/settlement-call.ts';

const failedCalls = redisScript(failedCallsLua);
const wakeHeldCalls = redisScript(wakeHeldCallsLua);

/** Methods throw `BrokerUnavailable` and nothing else. */
export class FailedCalls {
  readonly #run: (script: typeof failedCalls, ...args: ScriptArgument[]) => Promise<unknown>;

  /** `pool` is `<namespace>:<name>`. */
  constructor(client: Redis, prefix: string, pool: string) {
    this.#run = (script, ...args) => withBrokerErrors(script.run(client, [], [prefix, pool, ...args]));
  }

  /** Resolves to false for an ordinary failure, whose dead letter stays with the caller. */
  async keep(podUid: string, task: string, letter: DeadLetter): Promise<boolean> {
    const isUnknown = letter.needsKeepFailed !== true;
    const text = encodeDeadLetter({ hasRunErrbacks: false, ...letter });
    return (await this.#run(failedCalls, 'keep', podUid, letter.queue, task, +isUnknown, text)) === 1;
  }

  async review(record: PoolReleaseRecord): Promise<void> {
    while ((await this.#run(wakeHeldCalls)) === 1);
    await this.#run(failedCalls, 'review', JSON.stringify(record));
  }
}
