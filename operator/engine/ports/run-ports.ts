// The interfaces through which the run engine reaches the outside: run store, result store, cache, broker, clock and
// log. The operator passes Redis-backed ones; `arpeggio run` and the tests pass in-memory ones.
import type { KnownRelease } from '#core/tasks/cache/entry-release.ts';
import type { CacheLimits } from '#core/tasks/cache/cache-entry.ts';
import type { PayloadLimits } from '#core/base/payload-limits.ts';
import type { OperatorBroker } from '#io/brokers/operator-broker.ts';
import type { Telemetry } from '#core/reports/telemetry/telemetry.ts';
import type { Tracing } from '#core/reports/telemetry/trace.ts';
import type { ResultStore } from '#io/results/result-store.ts';
import type { RunStore } from '#io/runs/run-store.ts';
import type { CacheStore } from '#io/cache/cache-store.ts';
import type { RevokedIds } from '../client-ids/revoked-ids.ts';
import type { RunsMemory } from '../memory/runs-memory.ts';
import type { Route } from './route.ts';

/** The engine's clock and timers. Tests control them manually. */
export interface Clock {
  /** Milliseconds since 1970. */
  nowMs(): number;
  /** Milliseconds that no change of the machine's clock moves. Default: `nowMs`, for a clock that never jumps. */
  monotonicMs?(): number;
  /** Calls `call` once, after at least `delayMs`. The returned function cancels the call. */
  after(delayMs: number, call: () => void): () => void;
  /** Calls `call` once, after the events that have already arrived were handled. */
  soon(call: () => void): void;
}

export interface RunLog {
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
}

/** The part of the broker that the engine uses. */
export type RunBroker = Pick<
  OperatorBroker,
  'find' | 'withdraw' | 'revoke' | 'queryWorkers' | 'subscribeToShutdowns' | 'publish' | 'setAside' | 'setKillTimes'
>;

export interface RunsCache {
  readonly store: CacheStore;
  /** The size limits of the store. Default: the default limits. */
  readonly bounds?: CacheLimits | undefined;
  /**
   * Whether the large value at this URL can be read, as far as the operator knows. Throws if the store is unreachable.
   */
  readonly hasValue: (url: string) => Promise<boolean>;
  /** Default: no task has an image. */
  readonly images?: TaskImages | undefined;
  /** Default: the code of tasks never changes. */
  readonly releases?: TaskReleases | undefined;
}

/** Identifies the code and configuration that serve a TaskQueue, by the TaskQueue's name. */
export interface TaskReleases {
  /** The release that would run a task now. */
  current(taskQueue: string | undefined): Promise<KnownRelease>;
  /** The release of the worker that has just ended a task. */
  ofWorker(taskQueue: string | undefined, worker: string | undefined): Promise<KnownRelease>;
}

/** Looks up the container images that serve a TaskQueue, by the TaskQueue's name. */
export interface TaskImages {
  /** The images that the queue's pools specify. */
  wanted(taskQueue: string | undefined): readonly string[];
  /** The images that may have run a task which has just ended, narrowed to its worker if that is known. */
  possible(taskQueue: string | undefined, worker: string | undefined): readonly string[];
}

/** What an engine needs to continue while its operator is cut off from the API server. */
export interface Fencing {
  /** Identifies the leadership term as the holder of fencing tokens. */
  readonly holder: string;
  /** While true, another operator may lead. The engine then takes no token and restores no run. */
  readonly isCutOff: () => boolean;
  /** Called when the engine finds, while it is cut off, that the store has lost data. */
  readonly onDataLoss: () => void;
}

export interface RunPorts {
  readonly store: RunStore;
  readonly results: ResultStore;
  readonly cache: RunsCache;
  readonly broker: RunBroker;
  readonly clock: Clock;
  /** The API server's time, if it is known. Default: the store's clock counts as right. */
  readonly apiServerNowMs?: () => number | undefined;
  readonly log: RunLog;
  /** Generates a delivery tag that is unique for each publication. */
  readonly newTag: () => string;
  /**
   * The capacity of a queue, by its name on the wire: how many tasks its live workers can run at once. Undefined while
   * no worker is known.
   */
  readonly capacityOf: (queue: string) => number | undefined;
  readonly payloadLimits: PayloadLimits;
  /**
   * The interval between sweeps, which find results whose notification was lost. Default: 5,000. A store that loses no
   * notifications can use a longer one.
   */
  readonly sweepIntervalMs?: number;
  /** False if every signal is sent from this process, whose sender then wakes the run. Default: true. */
  readonly pollsSignals?: boolean;
  /**
   * Approximate limit on the characters of results that this engine's runs have received and not processed yet.
   * Default: `limits.unprocessedResultBytes`.
   */
  readonly unprocessedResultBytes?: number;
  /** Limits the memory that runs use in this operator. Default: unlimited. */
  readonly memory?: RunsMemory;
  /**
   * True while this operator is certain that it is still the leader. Only then may it retake a shard from another
   * operator. Otherwise two operators that lead at once would take it from each other forever, and both would publish
   * the messages of its outboxes.
   */
  readonly isLeading: () => boolean;
  /** Default: the operator is never cut off. */
  readonly fencing?: Fencing;
  /** The ids that Celery clients have revoked. Default: revokes are ignored. */
  readonly revoked?: RevokedIds;
  /** Is called for each message that the engine has withdrawn from its queue because it expired. */
  readonly onExpired?: (route: Route) => void;
  /** Default: no metrics are recorded. */
  readonly telemetry?: Telemetry;
  /** Default: no traces are recorded, and messages carry no trace headers. */
  readonly tracing?: Tracing;
}
