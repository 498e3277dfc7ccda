// Single-flight for cached tasks: while one run has a call in flight, other runs of the same engine with an equal call
// wait for its result instead of publishing it again.
import type { Clock } from '../ports/run-ports.ts';

/** A run that uses the cache. */
export interface Caller {
  readonly uid: string;
  /** The name of its Workflow. */
  readonly name: string;
  /** Invalidates the run's lookup of this key. */
  forget(key: string): void;
  /** Notifies the run that a call with this key was published. */
  contest(key: string): void;
}

export interface SharedCallsOptions {
  readonly clock: Pick<Clock, 'after' | 'nowMs'>;
  /** Schedules a pass of a run. */
  readonly wake: (uid: string) => void;
  /** Whether the engine has resumed all runs that an earlier engine drove. */
  readonly hasAllRuns: () => boolean;
}

/** Maximum time that a new engine waits to learn which calls are in flight. One of its runs may never be resumed. */
const warmUpTimeoutMs = 30_000;
const pollIntervalMs = 100;

/**
 * The cached calls in flight, and the runs that wait for them. None of this is stored: it is derived from the state
 * slots of live runs. So no lock can outlive its holder, and a new engine rebuilds it.
 */
export class SharedCalls {
  readonly #options: SharedCallsOptions;
  /**
   * The runs that have each key in flight, once per attempt. Only runs with `noCache` publish a call that is already in
   * flight.
   */
  readonly #senders = new Map<string, Caller[]>();
  readonly #watchers = new Map<string, readonly Caller[]>();
  /** Runs with cached calls in flight whose keys are not known yet. */
  readonly #unindexed = new Set<Caller>();
  /** The UIDs of the runs that wait until all calls in flight are known. */
  readonly #waitingForWarmUp = new Set<string>();
  readonly #warmUpEndsAtMs: number;
  #stopPolling: (() => void) | undefined;

  constructor(options: SharedCallsOptions) {
    this.#options = options;
    this.#warmUpEndsAtMs = options.clock.nowMs() + warmUpTimeoutMs;
  }

  /** The run that has a call with this key in flight. */
  senderOf(key: string): Caller | undefined {
    return this.#senders.get(key)?.[0];
  }

  sent(key: string, caller: Caller): void {
    this.#senders.set(key, [...(this.#senders.get(key) ?? []), caller]);
    for (const watcher of this.#watchers.get(key) ?? []) {
      watcher.contest(key);
      // An equal call that waits under backpressure must stop counting as demand.
      if (watcher !== caller) this.#options.wake(watcher.uid);
    }
  }

  /** Ends an attempt, whatever its outcome. The runs that wait for it look up the cache again. */
  ended(key: string, caller: Caller): void {
    const senders = this.#senders.get(key) ?? [];
    const others = senders.filter((_, at) => at !== senders.indexOf(caller));
    if (others.length === 0) this.#senders.delete(key);
    else this.#senders.set(key, others);
    for (const watcher of this.#watchers.get(key) ?? []) {
      watcher.forget(key);
      this.#options.wake(watcher.uid);
    }
  }

  watch(key: string, caller: Caller): void {
    this.#watchers.set(key, (this.#watchers.get(key) ?? []).concat(caller));
  }

  unwatch(key: string, caller: Caller): void {
    const others = this.#watchers.get(key)?.filter((each) => each !== caller) ?? [];
    if (others.length === 0) this.#watchers.delete(key);
    else this.#watchers.set(key, others);
  }

  /** Sets whether the run has calls in flight that it has not registered with `sent`. */
  setUnindexed(caller: Caller, isUnindexed: boolean): void {
    if (isUnindexed) this.#unindexed.add(caller);
    else this.#unindexed.delete(caller);
  }

  /** Whether `senderOf` knows every call in flight. If not, the run is woken when it does. */
  areKnownTo({ uid }: Caller): boolean {
    if (this.#areKnown) return true;
    this.#waitingForWarmUp.add(uid);
    this.#stopPolling ??= this.#schedulePoll();
    return false;
  }

  close(): void {
    this.#stopPolling?.();
  }

  get #areKnown(): boolean {
    const { hasAllRuns, clock } = this.#options;
    return (hasAllRuns() && this.#unindexed.size === 0) || clock.nowMs() >= this.#warmUpEndsAtMs;
  }

  #schedulePoll(): () => void {
    return this.#options.clock.after(pollIntervalMs, () => {
      this.#stopPolling = this.#areKnown ? undefined : this.#schedulePoll();
      if (this.#stopPolling !== undefined) return;
      for (const uid of this.#waitingForWarmUp) this.#options.wake(uid);
      this.#waitingForWarmUp.clear();
    });
  }
}
