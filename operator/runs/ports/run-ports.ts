import type { CacheBounds } from '#core/cache/cache-entry.ts';
import type { PayloadLimits } from '#core/base/payload-limits.ts';
import type { OperatorBroker } from '#io/brokers/operator-broker.ts';
import type { Telemetry } from '#core/telemetry/telemetry.ts';
import type { Tracing } from '#core/telemetry/trace.ts';
import type { ResultStore } from '#io/results/result-store.ts';
import type { RunStore } from '#io/runs/run-store.ts';
import type { CacheStore } from '#io/cache/cache-store.ts';
import type { RevokedIds } from '../given-ids/revoked-ids.ts';
import type { RunsMemory } from '../memory/runs-memory.ts';

/** The time and timers of the engine. Tests control them by hand. */
export interface Clock {
  /** Milliseconds since 1970. */
  nowMs(): number;
  /** Calls `call` once, after at least `delayMs`. The returned function cancels the call. */
  after(delayMs: number, call: () => void): () => void;
  /** Calls `call` once, after the events that have already arrived were handled. */
  soon(call: () => void): void;
}

export interface RunLog {
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
}

/** The part of its runs' broker that the engine uses. */
export type RunBroker = Pick<
  OperatorBroker,
  'find' | 'withdraw' | 'revoke' | 'ask' | 'hearShutdowns' | 'publish' | 'setAside'
>;

export interface RunsCache {
  readonly store: CacheStore;
  /** Those of the store. Default: the usual ones. */
  readonly bounds?: CacheBounds | undefined;
  /** Whether the large value at this URL can be read, as far as the operator can tell. Throws if the store is away. */
  readonly hasValue: (url: string) => Promise<boolean>;
  /** Default: no task has an image. */
  readonly images?: TaskImages | undefined;
}

/** The images behind TaskQueues, by the names of these. */
export interface TaskImages {
  /** Those that its pools ask for. */
  wanted(taskQueue: string | undefined): readonly string[];
  /** Those that may have run a task which has just ended, on this worker if that is known. */
  possible(taskQueue: string | undefined, worker: string | undefined): readonly string[];
}

export interface RunPorts {
  readonly store: RunStore;
  readonly results: ResultStore;
  readonly cache: RunsCache;
  readonly broker: RunBroker;
  readonly clock: Clock;
  readonly log: RunLog;
  /** Makes a delivery tag, unique for each publication. */
  readonly newTag: () => string;
  /**
   * The capacity of a queue, by its name on the wire: how many tasks its live workers can run at once. Undefined while
   * no worker is known.
   */
  readonly capacityOf: (queue: string) => number | undefined;
  readonly payloadLimits: PayloadLimits;
  /**
   * Time between two sweeps, which find what was not announced. Default 5,000. A store that loses no announcements can
   * do with a longer time.
   */
  readonly sweepEveryMs?: number;
  /**
   * About how many characters of results the runs of this home may have heard and not decided on yet. Default
   * `limits.seenBytes`.
   */
  readonly seenBytes?: number;
  /** Bounds the memory that runs use in this operator. Default: unbounded. */
  readonly memory?: RunsMemory;
  /**
   * True while this operator is certain that it is still the leader. Only then may it take back a shard that another
   * operator took. Two operators that lead at once would take it from each other without end, and both would send the
   * messages that the store keeps for other brokers.
   */
  readonly isLeading: () => boolean;
  /** What Celery clients have revoked. Default: nobody listens to them. */
  readonly revoked?: RevokedIds;
  /** Default: nobody observes the runs. */
  readonly telemetry?: Telemetry;
  /** Default: nobody collects traces, and messages name none. */
  readonly tracing?: Tracing;
}
