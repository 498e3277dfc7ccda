// Queries the workers on a Redis broker for the tasks that they hold, through Celery's remote control. The operator
// uses it before it treats a task's message as lost.
import type { Redis } from 'ioredis';
import { isNotPermitted } from '../../redis/not-permitted.ts';
import type { Census } from '../census.ts';
import { Inquiry } from '../inquiry.ts';
import { WorkerQuestions } from './worker-questions.ts';

export interface RedisInquiryOptions {
  readonly client: Redis;
  /** The connection's `keyPrefix`, `''` for none. */
  readonly prefix: string;
  /** See `InquiryOptions`. */
  readonly settleMs?: number | undefined;
}

/** Redis reports how many workers received a command, which is the number of replies to expect. */
export class RedisInquiry {
  readonly #inquiry: Inquiry;

  constructor({ client, prefix, settleMs }: RedisInquiryOptions) {
    const questions = new WorkerQuestions({ client, prefix });
    const refusalIn = (error: unknown): string | undefined =>
      isNotPermitted(error)
        ? `the operator's account may not ask the workers of the broker: it needs ${questions.rightsWanted()}`
        : undefined;
    this.#inquiry = new Inquiry({ questions, settleMs, refusalIn });
    client.on('ready', () => this.#inquiry.markConnected());
  }

  ask(ids: ReadonlySet<string>): Promise<Census> {
    return this.#inquiry.ask(ids);
  }
}
