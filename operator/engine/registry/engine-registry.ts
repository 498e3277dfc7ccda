// Holds one `RunEngine` for each open connection. It opens engines on demand, closes them with their connection, and
// remembers their unfinished runs for the next engine.
import { Listeners } from '#core/base/listeners.ts';
import type { Timers } from '#core/base/timers.ts';
import { connectionKeyOf, type ConnectionRef, type OpenConnection } from '../../connections/connection-state.ts';
import type { DepthReading } from '../../maintenance/depths/depth-reading.ts';
import { keyedQueueFactsOf, waitingForWorkers } from '../../maintenance/depths/keyed-queues.ts';
import type { RunDriver } from '../driver/run-driver.ts';
import { RevokedIds } from '../client-ids/revoked-ids.ts';
import type { RememberedRun } from '../recovery/recovery.ts';
import type { RunEngine } from '../run-engine.ts';
import type { RunsCache } from '../ports/run-ports.ts';
import type { FenceState } from '../ports/shards.ts';
import type { engineOnRedis, EngineOnRedisOptions } from './engine-on-redis.ts';

/** If an engine could not be opened, `get` tries again after this long. */
const reopenDelayMs = 1_000;

/** An engine that is open, or the reason why it is not yet. */
export type RegisteredEngine = { readonly engine: RunEngine } | { readonly waiting: string };

export interface EngineRegistryOptions extends EngineOnRedisOptions {
  /** Makes the engine of a connection. */
  readonly engineOn: typeof engineOnRedis;
  readonly timers: Timers;
}

type Reading = Pick<DepthReading, 'waiting' | 'held' | 'keyQueues' | 'rules' | 'takenEver'>;
type OpenListener = (connection: OpenConnection, engine: RunEngine) => void;

/** When a connection is reopened it gets a new engine, which loads the runs again. */
export class EngineRegistry {
  readonly #options: EngineRegistryOptions;
  readonly #engines = new Map<OpenConnection, { readonly engine: RunEngine; isOpen: boolean }>();
  /**
   * The most recent connection with an engine, by connection key. Every reading of depths looks the engine up by that
   * key.
   */
  readonly #latest = new Map<string, OpenConnection>();
  /**
   * The latest reading of each connection. A new engine must know which queues are keyed before it publishes anything.
   */
  readonly #readings = new WeakMap<OpenConnection, Reading>();
  readonly #listeners = new Listeners<Parameters<OpenListener>>();
  /**
   * What closed engines knew about their runs, by UID. It is retained because a server that comes back may have lost
   * data.
   */
  readonly #remembered = new Map<string, RememberedRun>();
  readonly #revoked = new Map<string, RevokedIds>();

  constructor(options: EngineRegistryOptions) {
    this.#options = options;
  }

  /** Returns the engine of a connection. The first call starts opening it. */
  get(connection: OpenConnection): RegisteredEngine {
    const entry = this.#engines.get(connection) ?? this.#open(connection);
    return entry.isOpen
      ? { engine: entry.engine }
      : { waiting: 'the operator is still loading the runs of the connection' };
  }

  /** Checks the fencing tokens of a connection's engine. Undefined if it has none. Throws `RunStoreUnavailable`. */
  async checkFences(connection: OpenConnection): Promise<FenceState | undefined> {
    return this.#engines.get(connection)?.engine.checkFences();
  }

  /** Closes the engines of all other connections. */
  keepOnly(connections: readonly OpenConnection[]): void {
    const kept = new Set(connections);
    for (const [connection, { engine }] of this.#engines) {
      if (kept.has(connection)) continue;
      for (const [uid, run] of engine.close()) this.#remembered.set(uid, run);
      this.#engines.delete(connection);
    }
    for (const [key, connection] of this.#latest) if (!kept.has(connection)) this.#latest.delete(key);
  }

  /**
   * The task ids that Celery clients have revoked in a namespace. Its engines stop the tasks that have these client
   * ids.
   */
  revokedIn(namespace: string): RevokedIds {
    const revoked = this.#revoked.get(namespace) ?? new RevokedIds();
    this.#revoked.set(namespace, revoked);
    return revoked;
  }

  /** What a closed engine knew of a run that had not ended. */
  rememberedRun(uid: string): RememberedRun | undefined {
    return this.#remembered.get(uid);
  }

  /** Drops the remembered state of a run. Call it when the run has resumed, or will not be needed again. */
  forgetRun(uid: string): void {
    this.#remembered.delete(uid);
  }

  /**
   * Retries routing for the namespace's runs that wait for a queue or a connection. Returns the number of runs in the
   * namespace.
   */
  reroute(namespace: string): number {
    let runs = 0;
    for (const [{ ref }, { engine }] of this.#engines) if (ref.namespace === namespace) runs += engine.reroute();
    return runs;
  }

  /** The drivers of all live runs of a namespace. */
  driversIn(namespace: string): readonly RunDriver[] {
    return [...this.#engines].flatMap(([{ ref }, { engine }]) =>
      ref.namespace === namespace ? [...engine.drivers()] : [],
    );
  }

  cacheOf(ref: ConnectionRef): RunsCache | undefined {
    return this.#entryOf(ref)?.engine.ports.cache;
  }

  engines(): readonly RunEngine[] {
    return [...this.#engines.values()].map(({ engine }) => engine);
  }

  /**
   * How many due messages the engine of a connection holds back, by queue. Undefined until it has loaded all its runs.
   */
  held(ref: ConnectionRef): ReadonlyMap<string, number> | undefined {
    const entry = this.#entryOf(ref);
    return entry?.isOpen === true ? entry.engine.heldBack() : undefined;
  }

  /** How many tasks of a connection's runs are not due yet, by queue. Undefined in the same cases as `held`. */
  scheduled(ref: ConnectionRef): ReadonlyMap<string, number> | undefined {
    const entry = this.#entryOf(ref);
    return entry?.isOpen === true ? entry.engine.scheduled() : undefined;
  }

  /**
   * Passes a reading of queue depths to the connection's engine. If the backlog counts in Redis show held messages, an
   * engine is opened even if no Workflow needs one, for example because the Workflows were deleted. Otherwise those
   * messages would count as demand forever.
   */
  observeDepths(connection: OpenConnection, reading: Reading): void {
    const entry = this.#engines.get(connection);
    this.#readings.set(connection, reading);
    if (entry?.isOpen === true) passReading(entry.engine, reading);
    if (entry === undefined && [...reading.held.values()].some((count) => count > 0)) this.#open(connection);
  }

  /** Calls `listener` each time an engine has opened. The runs of its connection may then begin. */
  onOpen(listener: OpenListener): void {
    this.#listeners.add(listener);
  }

  close(): void {
    this.#listeners.clear();
    this.keepOnly([]);
    this.#remembered.clear();
  }

  #entryOf(ref: ConnectionRef): { readonly engine: RunEngine; readonly isOpen: boolean } | undefined {
    const connection = this.#latest.get(connectionKeyOf(ref));
    return connection && this.#engines.get(connection);
  }

  #open(connection: OpenConnection): { readonly engine: RunEngine; isOpen: boolean } {
    const { engineOn, timers } = this.#options;
    const engine = engineOn(connection, this.#options, this.revokedIn(connection.ref.namespace));
    const entry = { engine, isOpen: false };
    this.#engines.set(connection, entry);
    this.#latest.set(connectionKeyOf(connection.ref), connection);
    engine.open().then(
      () => {
        entry.isOpen = true;
        if (this.#engines.get(connection) !== entry) return;
        const reading = this.#readings.get(connection);
        if (reading !== undefined) passReading(engine, reading);
        this.#listeners.notify(connection, engine);
      },
      (error: unknown) => {
        this.#options.log.warn({ ...connection.ref, err: error }, 'could not load the runs of a connection');
        engine.close();
        timers.after(reopenDelayMs, () => this.#engines.delete(connection));
      },
    );
    return entry;
  }
}

function passReading(engine: RunEngine, reading: Reading): void {
  const keyedFacts = keyedQueueFactsOf(reading);
  const byKey = [...keyedFacts.keys()].map((queue) => [queue, waitingForWorkers(reading, queue)] as const);
  const waiting = byKey.length === 0 ? reading.waiting : new Map([...reading.waiting, ...byKey]);
  engine.recordWaiting(waiting, keyedFacts, reading.takenEver);
}
