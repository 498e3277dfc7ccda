// Consumes the Redis list of attempt events (workers' reports of task starts and ends) in chunks for the operator's
// aggregator. A chunk is removed in the same script that stores its aggregates, so each batch is counted exactly once,
// even after a crash or with two readers.
import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import { ringBytes, type RingName } from '#core/tasks/attempts/aggregate/retention-limits.ts';
import type { RecordProgress } from '#core/tasks/attempts/aggregate/record-gaps.ts';
import type { RingEntry } from '#core/tasks/attempts/aggregate/time-buckets.ts';
import { sentinelBatch } from '#core/tasks/attempts/event-batch.ts';
import { jsonIn } from '#core/base/json-fields.ts';
import { withBrokerErrors } from '../brokers/redis/broker-errors.ts';
import { redisScript, type ScriptArgument } from '../redis/redis-script.ts';
import { finishEventChunkLua, takeEventChunkLua } from '../brokers/lua-scripts.ts';
import { attemptEventListBytesKey, attemptEventListKey } from './attempt-event-writer.ts';

const take = redisScript(takeEventChunkLua);

const finish = redisScript(finishEventChunkLua);

/** A Redis command with its arguments. */
export type RedisWrite = readonly ScriptArgument[];

/**
 * Builds the command that adds an optional entry to a ring buffer (a sorted set), and trims it to its maximum size and
 * age. The hash `sizes` has the bytes of each ring buffer, and under `<name>:cut` the time of the last dropped entry.
 */
export function ringWrite(
  { key, sizes, name }: { readonly key: string; readonly sizes: string; readonly name: RingName },
  entry: RingEntry | undefined,
  oldestMs: number,
): RedisWrite {
  const added = entry === undefined ? [] : [entry.atMs, entry.text];
  return ['RING', key, sizes, name, ringBytes[name], oldestMs, ...added];
}

export interface EventChunk {
  readonly token: string;
  /** Oldest first. */
  readonly batches: readonly string[];
  /** False if batches may have been dropped since the previous chunk. */
  readonly isWhole: boolean;
  readonly hasMore: boolean;
  /** True if the chunk was taken earlier and never finished. More batches may have arrived since. */
  readonly isRepeated: boolean;
  /** Undefined until the first chunk is finished. */
  readonly progress: RecordProgress | undefined;
}

type Texts = readonly (string | null)[];

/**
 * Reads the attempt event list chunk by chunk. An unfinished chunk is delivered again to the next reader. If two
 * readers have the same chunk, only the first can finish it.
 */
export class AttemptEventReader {
  readonly #client: Redis;
  readonly #newToken: () => string;
  readonly #keys: readonly [record: string, bytes: string, taken: string, reader: string];

  /** `prefix` is the connection's `resultKeyPrefix`. */
  constructor(client: Redis, prefix: string, newToken: () => string = randomUUID) {
    this.#client = client;
    this.#newToken = newToken;
    const record = prefix + attemptEventListKey;
    this.#keys = [record, prefix + attemptEventListBytesKey, `${record}:taken`, `${record}:reader`];
  }

  /** Whether any batches are waiting. Costs one command. */
  async hasBatches(): Promise<boolean> {
    return ((await this.#client.lindex(this.#keys[0], 0)) ?? sentinelBatch) !== sentinelBatch;
  }

  /** Whether any reader has taken a chunk from this list. */
  async wasRead(): Promise<boolean> {
    return (await this.#client.exists(this.#keys[3])) === 1;
  }

  async take(): Promise<EventChunk> {
    const newToken = this.#newToken();
    const reply = (await take.run(this.#client, this.#keys, [newToken])) as readonly [Texts, readonly string[]];
    const [[token, sealed, left, progress], batches] = reply;
    const facts = { isWhole: sealed === '1', hasMore: left !== '0', isRepeated: token !== newToken };
    return { token: token ?? '', batches, ...facts, progress: parseProgress(progress) };
  }

  /** Commits the chunk with its writes. Resolves to false, and writes nothing, if another reader was first. */
  async finish({ token }: EventChunk, progress: RecordProgress, writes: readonly RedisWrite[]): Promise<boolean> {
    const args = writes.flatMap((write) => [write.length, ...write]);
    return (await finish.run(this.#client, this.#keys.slice(2), [token, JSON.stringify(progress), ...args])) === 1;
  }

  /** Reads the progress without consuming anything. `unreadSinceMs` is when the oldest waiting batch was written. */
  async peek(): Promise<{ readonly progress: RecordProgress | undefined; readonly unreadSinceMs: number | undefined }> {
    const [record, , , reader] = this.#keys;
    const [progress, oldest] = await withBrokerErrors(
      Promise.all([this.#client.hget(reader, 'progress'), this.#client.lrange(record, -2, -1)]),
    );
    const [, atMs] =
      /"(?:atMs|beganAtMs)":(\d{1,13})\b/.exec(oldest.findLast((batch) => batch !== sentinelBatch) ?? '') ?? [];
    return { progress: parseProgress(progress), unreadSinceMs: atMs === undefined ? undefined : Number(atMs) };
  }
}

function parseProgress(text: string | null | undefined): RecordProgress | undefined {
  const progress = jsonIn(text) as RecordProgress | null | undefined;
  return Array.isArray(progress?.gaps) ? progress : undefined;
}
