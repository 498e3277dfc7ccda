import type { Timers } from '#core/base/timers.ts';
import { connectionKeyOf, type ConnectionRef, type OpenConnection } from '../connections/connection-state.ts';
import type { DepthReading } from '../depths/depth-reading.ts';
import { linesFactsOf, waitingForWorkers } from '../depths/keyed-queues.ts';
import type { RunDriver } from '../runs/driver/run-driver.ts';
import { RevokedIds } from '../runs/given-ids/revoked-ids.ts';
import type { RememberedRun } from '../runs/recovery/recovery.ts';
import type { RunEngine } from '../runs/run-engine.ts';
import type { RunsCache } from '../runs/ports/run-ports.ts';
import type { engineOnRedis, EngineOnRedisOptions } from './engine-on-redis.ts';

/** If an engine could not be opened, `get` tries again after this long. */
const openAgainMs = 1_000;

/** An engine that is open, or the reason why it is not yet. */
export type RegisteredEngine = { readonly engine: RunEngine } | { readonly waiting: string };

export interface EngineRegistryOptions extends EngineOnRedisOptions {
  /** Makes the engine of a connection. */
  readonly engineOn: typeof engineOnRedis;
  readonly timers: Timers;
}

type Reading = Pick<DepthReading, 'waiting' | 'held' | 'lines' | 'rules'>;
type OpenListener = (connection: OpenConnection, engine: RunEngine) => void;

/** One engine for each open connection. A connection that was opened anew gets a new engine, and its runs begin again. */
export class EngineRegistry {
  readonly #options: EngineRegistryOptions;
  readonly #engines = new Map<OpenConnection, { readonly engine: RunEngine; isOpen: boolean }>();
  /** The connection of each name that got an engine last. Every reading of depths asks by name. */
  readonly #latest = new Map<string, OpenConnection>();
  /** A new engine has to know the queues with lines before it sends anything. */
  readonly #readings = new WeakMap<OpenConnection, Reading>();
  readonly #listeners = new Set<OpenListener>();
  /** What closed engines knew of their runs, by UID. It is kept because a server that comes back may have lost data. */
  readonly #remembered = new Map<string, RememberedRun>();
  readonly #revoked = new Map<string, RevokedIds>();

  constructor(options: EngineRegistryOptions) {
    this.#options = options;
  }

  /** The engine of a connection; the first call begins to open it. */
  get(connection: OpenConnection): RegisteredEngine {
    const entry = this.#engines.get(connection) ?? this.#open(connection);
    return entry.isOpen ? { engine: entry.engine } : { waiting: 'the runs of the connection are being taken over' };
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

  /** What Celery clients have revoked in a namespace. Its engines stop the tasks that were given these ids. */
  revokedIn(namespace: string): RevokedIds {
    const revoked = this.#revoked.get(namespace) ?? new RevokedIds();
    this.#revoked.set(namespace, revoked);
    return revoked;
  }

  /** What a closed engine knew of a run that had not ended. */
  rememberedRun(uid: string): RememberedRun | undefined {
    return this.#remembered.get(uid);
  }

  /** Call it when the run goes on, or when nobody will ask for it again. */
  forgetRun(uid: string): void {
    this.#remembered.delete(uid);
  }

  /** Makes the runs of a namespace that wait for a queue or a connection look again. Returns how many runs it has. */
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
   * How many due messages the engine of a connection holds back, by queue. Undefined until it has taken over all its
   * runs.
   */
  held(ref: ConnectionRef): ReadonlyMap<string, number> | undefined {
    const entry = this.#entryOf(ref);
    return entry?.isOpen === true ? entry.engine.heldBack() : undefined;
  }

  /** How many tasks of a connection's runs wait for their time, by queue. Undefined as for `held`. */
  scheduled(ref: ConnectionRef): ReadonlyMap<string, number> | undefined {
    const entry = this.#entryOf(ref);
    return entry?.isOpen === true ? entry.engine.scheduled() : undefined;
  }

  /**
   * Takes in what was read of a connection's queues. If the ledger in Redis shows messages that are held back, an
   * engine is opened even if no Workflow asks for one, for example because the Workflows were deleted. Otherwise those
   * messages would count as demand for ever.
   */
  see(connection: OpenConnection, reading: Reading): void {
    const entry = this.#engines.get(connection);
    this.#readings.set(connection, reading);
    if (entry?.isOpen === true) show(entry.engine, reading);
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
        if (reading !== undefined) show(engine, reading);
        for (const listener of this.#listeners) listener(connection, engine);
      },
      (error: unknown) => {
        this.#options.log.warn({ ...connection.ref, err: error }, 'the runs of a connection could not be taken over');
        engine.close();
        timers.after(openAgainMs, () => this.#engines.delete(connection));
      },
    );
    return entry;
  }
}

function show(engine: RunEngine, reading: Reading): void {
  const lines = linesFactsOf(reading);
  const byKey = [...lines.keys()].map((queue) => [queue, waitingForWorkers(reading, queue)] as const);
  engine.noteWaiting(byKey.length === 0 ? reading.waiting : new Map([...reading.waiting, ...byKey]), lines);
}
