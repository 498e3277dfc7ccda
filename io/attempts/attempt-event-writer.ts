// Writes a worker's attempt events (a task has started or ended) to Redis. Batches go to a size-limited list, which the
// operator aggregates. The latest event of each Workflow task is also stored under its own key and published, because
// the engine acts on it.
import type { Redis } from 'ioredis';
import { eventTtlMs, type AttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import type { AttemptEventBatch } from '#core/tasks/attempts/event-batch.ts';
import { resultKeyPrefixesOf } from '#core/celery/results/result-key.ts';
import { resultKeyPrefix } from '#core/celery/results/result-meta.ts';
import { writeEventsLua } from '../brokers/lua-scripts.ts';
import { redisScript } from '../redis/redis-script.ts';

/** The attempt events that a worker writes in one script call. */
export interface AttemptEventWrite {
  /** The batch to append to the attempt event list. */
  readonly batch: AttemptEventBatch | undefined;
  /** The latest event of each Workflow task, by the id under which the operator looks it up. */
  readonly latest: ReadonlyMap<string, AttemptEvent>;
}

/**
 * Keys under the result prefix: the list of event batches (`AttemptEventBatch`), newest first, and their total size in bytes.
 */
export const attemptEventListKey = 'arp:record';
export const attemptEventListBytesKey = 'arp:record:bytes';

const writeAttemptEvents = redisScript(writeEventsLua);

/** Writes attempt events to the results Redis. */
export class AttemptEventWriter {
  readonly #client: Redis;
  readonly #prefix: string;

  /** `prefix` is the connection's `resultKeyPrefix`. */
  constructor(client: Redis, prefix: string) {
    this.#client = client;
    this.#prefix = prefix;
  }

  async write({ batch, latest }: AttemptEventWrite): Promise<void> {
    const keyPrefix = resultKeyPrefixesOf(this.#prefix)[0] + resultKeyPrefix;
    const keys = [
      this.#prefix + attemptEventListKey,
      this.#prefix + attemptEventListBytesKey,
      ...[...latest.keys()].map((id) => keyPrefix + id),
    ];
    const eventArgs = [...latest.values()].flatMap((event) => [
      JSON.stringify(event),
      event.beganAtMs,
      eventTtlMs[event.attempt],
    ]);
    await writeAttemptEvents.run(this.#client, keys, [batch === undefined ? '' : JSON.stringify(batch), ...eventArgs]);
  }
}
