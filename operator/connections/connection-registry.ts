// The operator's pool of connections to brokers and result backends, one for each connection Secret. Controllers and
// jobs get connections here. Each is opened on first use and closed when it has been idle for a while.
import { Listeners } from '#core/base/listeners.ts';
import type { Timers } from '#core/base/timers.ts';
import { processTimers } from '#io/process-timers.ts';
import type { Partition } from '../partitions/partition.ts';
import { ConnectionSupervisor, type ConnectionSupervisorOptions } from './connection-supervisor.ts';
import { connectionKeyOf, type ConnectionRef, type ConnectionState, type OpenConnection } from './connection-state.ts';

/**
 * A connection that no TaskQueue names is closed if it has not been requested for this long. Jobs request every open
 * connection.
 */
const idleTimeoutMs = 10 * 60_000;
const sweepIntervalMs = 60_000;

interface RegistryOptions extends ConnectionSupervisorOptions {
  /**
   * This operator's partition. Connections of other namespaces stay `Opening`, because another operator leads there.
   * Default: all namespaces.
   */
  readonly partition?: Partition | undefined;
}

interface Entry {
  readonly keeper: ConnectionSupervisor;
  requestedAtMs: number;
}

/** All connections in use, with one pair of Redis clients for each Secret. */
export class ConnectionRegistry {
  readonly #options: RegistryOptions;
  readonly #entries = new Map<string, Entry>();
  readonly #listeners = new Listeners<[ref: ConnectionRef]>();
  readonly #isNeeded: (ref: ConnectionRef) => boolean;
  readonly #timers: Timers;
  #stopSweeping: () => void = () => undefined;
  #isClosed = false;

  /** `isNeeded` tells whether some object still names the connection. */
  constructor(options: RegistryOptions, isNeeded: (ref: ConnectionRef) => boolean) {
    this.#options = options;
    this.#isNeeded = isNeeded;
    this.#timers = options.timers ?? processTimers;
    this.#sweepLater();
  }

  /**
   * Returns the state of a connection. The first call starts opening it, and listeners are notified of every later
   * change.
   */
  get(ref: ConnectionRef): ConnectionState {
    if (this.#isClosed || this.#options.partition?.has(ref.namespace) === false) return { state: 'Opening' };
    const entry = this.#entries.get(connectionKeyOf(ref)) ?? this.#open(ref);
    entry.requestedAtMs = this.#timers.nowMs();
    return entry.keeper.state;
  }

  /** The namespaces that have a connection here, whether it works or not. */
  namespaces(): ReadonlySet<string> {
    return new Set([...this.#entries.values()].map(({ keeper }) => keeper.ref.namespace));
  }

  /** Lists the connections that are `Ready`. */
  listReady(): OpenConnection[] {
    return [...this.#entries.values()].flatMap(({ keeper }) =>
      keeper.state.state === 'Ready' ? [keeper.state.connection] : [],
    );
  }

  /** Calls `listener` whenever the state of a connection changes. Returns a function that unsubscribes. */
  subscribe(listener: (ref: ConnectionRef) => void): () => void {
    return this.#listeners.add(listener);
  }

  /** Closes every connection. */
  close(): void {
    this.#isClosed = true;
    this.#stopSweeping();
    for (const { keeper } of this.#entries.values()) keeper.close();
    this.#entries.clear();
  }

  #open({ namespace, name }: ConnectionRef): Entry {
    const ref = { namespace, name };
    const keeper = new ConnectionSupervisor(ref, this.#options, () => {
      this.#listeners.notify(ref);
    });
    const entry = { keeper, requestedAtMs: this.#timers.nowMs() };
    this.#entries.set(connectionKeyOf(ref), entry);
    void keeper.run();
    return entry;
  }

  #sweepLater(): void {
    this.#stopSweeping = this.#timers.after(sweepIntervalMs, () => {
      this.#sweep();
      this.#sweepLater();
    });
  }

  #sweep(): void {
    for (const [key, { keeper, requestedAtMs }] of this.#entries) {
      if (this.#timers.nowMs() - requestedAtMs < idleTimeoutMs || this.#isNeeded(keeper.ref)) continue;
      keeper.close();
      this.#entries.delete(key);
    }
  }
}
