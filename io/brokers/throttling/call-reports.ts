// Calls `report-call.lua` for a TypeScript worker, which learns from its claims which queues have `spec.throttle`.
import type { Redis } from 'ioredis';
import type { CallReport } from '#core/queues/traffic/throttle.ts';
import { redisScript } from '../../redis/redis-script.ts';
import type { Throttle } from '../broker.ts';
import { reportCallLua } from '../lua-scripts.ts';
import { withBrokerErrors } from '../redis/broker-errors.ts';

const reportCall = redisScript(reportCallLua);

export class CallReports implements Throttle {
  /** A queue stays here when a claim no longer covers it, because its tasks may still run. */
  readonly queues: Set<string> = new Set();
  readonly #client: Redis;
  readonly #prefix: string;

  constructor({ client, prefix }: { readonly client: Redis; readonly prefix: string }) {
    this.#client = client;
    this.#prefix = prefix;
  }

  learn(queues: readonly string[] = []): void {
    for (const queue of queues) this.queues.add(queue);
  }

  async report(report: CallReport): Promise<number | undefined> {
    const reply = await withBrokerErrors(reportCall.run(this.#client, [], [this.#prefix, JSON.stringify(report)]));
    return Number(reply) < 0 ? undefined : Number(reply);
  }
}
