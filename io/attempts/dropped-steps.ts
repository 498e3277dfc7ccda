// Stores the steps of jobs that a user has dropped from a queue. No worker reports them, and their messages, which
// linked them to their jobs, are gone.
import { packAttemptsWithLinks, unpackAttempts } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { attemptRetention } from '#core/tasks/attempts/aggregate/retention-limits.ts';
import type { JobRecord } from '#core/tasks/attempts/jobs/job-records.ts';
import type { Redis } from 'ioredis';
import { withBrokerErrors } from '../brokers/redis/broker-errors.ts';

const maxDroppedSteps = 2_000;
const notStarted = { at: { pod: '', pool: '', revision: '', image: '' }, waitedMs: undefined, isWaitEstimated: false };

/** A list in the format of the task history, newest first. Its methods throw `BrokerUnavailable`. */
export class DroppedSteps {
  readonly #client: Redis;
  readonly #key: string;

  constructor(client: Redis, key: string) {
    this.#client = client;
    this.#key = key;
  }

  /** `messages` are the records of the messages, as they were seen when they were dropped. */
  async add(messages: readonly JobRecord[]): Promise<void> {
    if (messages.length === 0) return;
    const end = { state: 'Revoked', error: 'dropped', untilMs: undefined } as const;
    const texts = messages
      .slice(-maxDroppedSteps)
      .map((message) => packAttemptsWithLinks([{ ...message, ...notStarted, ...end, endedAtMs: message.beganAtMs }]));
    await withBrokerErrors(
      Promise.all([
        this.#client.lpush(this.#key, ...texts),
        this.#client.ltrim(this.#key, 0, maxDroppedSteps - 1),
        this.#client.pexpire(this.#key, attemptRetention.ageMs),
      ]),
    );
  }

  /** Steps that were dropped before `trimmedUntilMs` may be missing. It is 0 if none is. */
  async read(): Promise<{ readonly records: readonly JobRecord[]; readonly trimmedUntilMs: number }> {
    const texts = await withBrokerErrors(this.#client.lrange(this.#key, 0, maxDroppedSteps - 1));
    const records = texts.flatMap(unpackAttempts).map(({ at: _at, ...record }) => record);
    return { records, trimmedUntilMs: records[maxDroppedSteps - 1]?.endedAtMs ?? 0 };
  }
}
