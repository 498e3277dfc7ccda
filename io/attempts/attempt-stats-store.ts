// Reads the aggregated attempt statistics of one namespace from Redis, and names their keys: running attempts per
// worker, per-task profiles, failure groups, counts over time, and ring buffers of recent attempts. Only `runAggregationPass`
// writes them.
import type { Redis } from 'ioredis';
import type { FailureGroup } from '#core/tasks/attempts/aggregate/failure-groups.ts';
import type { TrackedWorker } from '#core/tasks/attempts/aggregate/track-worker.ts';
import type { RingName } from '#core/tasks/attempts/aggregate/retention-limits.ts';
import type { Tally } from '#core/tasks/attempts/aggregate/tally.ts';
import type { TaskProfile } from '#core/tasks/attempts/aggregate/task-profile.ts';
import type { RingEntry, TimeBucket } from '#core/tasks/attempts/aggregate/time-buckets.ts';
import { chunksOf } from '#core/base/chunks.ts';
import { jsonIn } from '#core/base/json-fields.ts';
import { withBrokerErrors } from '../brokers/redis/broker-errors.ts';
import { CostStore } from '../cost/cost-store.ts';
import { DroppedSteps } from './dropped-steps.ts';

export interface AttemptStatsLocation {
  readonly client: Redis;
  /** The connection's `resultKeyPrefix`. */
  readonly prefix: string;
  /**
   * Keeps a later namespace of the same name from seeing this one's data. A caller that may not read namespaces passes
   * the name.
   */
  readonly namespaceUid: string;
}

/** The Redis hashes, and the type of their JSON values. `workers` is keyed by pod, the others by task name. */
interface Hashes {
  readonly workers: TrackedWorker;
  readonly profiles: TaskProfile;
  readonly failures: readonly FailureGroup[];
}

/** A value that lacks this field is corrupt, and is treated as absent. */
const requiredField = { workers: 'running', profiles: 'releases', failures: 'length' } as const;

/** How many ring buffer entries, and how many hash fields, one command fetches. */
const entryPageSize = 100;
const fieldBatchSize = 50;

/** The aggregated attempts of one namespace. Its methods throw `BrokerUnavailable`. */
export class AttemptStatsStore {
  readonly costs: CostStore;
  readonly dropped: DroppedSteps;
  readonly #client: Redis;
  readonly #keyPrefix: string;

  constructor({ client, prefix, namespaceUid }: AttemptStatsLocation) {
    this.costs = new CostStore({ client, prefix, namespaceUid });
    this.#client = client;
    this.#keyPrefix = `${prefix}arp:tasks:${namespaceUid}:`;
    this.dropped = new DroppedSteps(client, `${this.#keyPrefix}dropped`);
  }

  /**
   * `names` is a sorted set of task names, scored by when each was last seen. `sizes` has the sizes of the ring
   * buffers.
   */
  keyOf(part: keyof Hashes | RingName | 'names' | 'sizes' | TimeBucket): string {
    return this.#keyPrefix + (typeof part === 'string' ? part : `${part.stepMs / 1_000}s:${part.startMs / 1_000}`);
  }

  /** The key of the set of this pod's attempts that were declared lost. It outlives the worker's field in `workers`. */
  lostAttemptsKeyOf(pod: string): string {
    return `${this.#keyPrefix}given-up:${pod}`;
  }

  lostAttemptsIn(pod: string): Promise<readonly string[]> {
    return withBrokerErrors(this.#client.smembers(this.lostAttemptsKeyOf(pod)));
  }

  /** Reads the given fields of a hash, or all of them. */
  read<Name extends keyof Hashes>(name: Name, fields?: readonly string[]): Promise<Map<string, Hashes[Name]>> {
    return this.#readHash(this.keyOf(name), requiredField[name], fields);
  }

  /** Reads the counts of one time bucket, for the given task names or for all. */
  tallies(step: TimeBucket, names?: readonly string[]): Promise<Map<string, Tally>> {
    return this.#readHash(this.keyOf(step), 'ran', names);
  }

  /** The task names, and when each was last seen. */
  async names(): Promise<ReadonlyMap<string, number>> {
    const pairs = pairsOf(await withBrokerErrors(this.#client.zrange(this.keyOf('names'), '0', '-1', 'WITHSCORES')));
    return new Map(pairs.map(({ text, atMs }) => [text, atMs]));
  }

  /** Yields the entries of a ring buffer between two times, newest first. */
  async *entries(ring: RingName, fromMs: number, untilMs: number): AsyncGenerator<RingEntry> {
    const key = this.keyOf(ring);
    const minScore = Math.max(0, fromMs);
    // Entries are added and removed while we read, so pages are addressed by time. `offset` entries with that time were
    // already read.
    for (let maxScore = Math.min(untilMs, Number.MAX_SAFE_INTEGER), offset = 0; ;) {
      const page = pairsOf(
        await withBrokerErrors(
          this.#client.zrevrangebyscore(key, maxScore, minScore, 'WITHSCORES', 'LIMIT', offset, entryPageSize),
        ),
      );
      yield* page;
      const lastMs = page[entryPageSize - 1]?.atMs;
      if (lastMs === undefined) return;
      offset = (lastMs === maxScore ? offset : 0) + page.filter(({ atMs }) => atMs === lastMs).length;
      maxScore = lastMs;
    }
  }

  /** The time up to which a ring buffer has dropped entries. Undefined if it has dropped none. */
  async trimmedUntilMs(ring: RingName): Promise<number | undefined> {
    return Number(await withBrokerErrors(this.#client.hget(this.keyOf('sizes'), `${ring}:cut`))) || undefined;
  }

  async #readHash<Value>(key: string, needed: string, wanted?: readonly string[]): Promise<Map<string, Value>> {
    const fields = wanted ?? (await withBrokerErrors(this.#client.hkeys(key)));
    const values = new Map<string, Value>();
    for (const part of chunksOf(fields, fieldBatchSize)) {
      for (const [index, text] of (await withBrokerErrors(this.#client.hmget(key, ...part))).entries()) {
        const value = text === null ? null : jsonIn(text);
        if (typeof value === 'object' && value !== null && needed in value)
          values.set(part[index] ?? '', value as Value);
      }
    }
    return values;
  }
}

function pairsOf(flat: readonly string[]): readonly RingEntry[] {
  return flat.flatMap((text, at) => (at % 2 === 0 ? [{ text, atMs: Number(flat[at + 1]) }] : []));
}
