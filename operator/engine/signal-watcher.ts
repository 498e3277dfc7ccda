// Notices the signals that other processes store for the runs of an engine, and wakes those runs. Its cost does not
// depend on the number of waiting runs: it polls one set in Redis, and checks single runs in turn for what that missed.

import { errorText } from '#core/base/error-text.ts';
import type { RunHead } from '#core/runs/workflow/state/advance.ts';
import type { RunKey } from '#io/runs/run-store.ts';
import type { RunPorts } from './ports/run-ports.ts';

const pollIntervalMs = 500;

/** Normally one run is checked every this many polls. */
const pollsPerCheck = 10;

/** How many runs each poll checks while notices or data may have been lost. */
const urgentChecksPerPoll = 100;

/** A run with `wait` steps. The engine drives it, or has unloaded it. */
export interface WatchedRun {
  readonly key: RunKey;
  /** The head as the engine last knew it. */
  readonly head: () => Pick<RunHead, 'rev' | 'signalled'>;
  /** Makes the run read its state again. */
  readonly wake: () => void;
}

type WatcherPorts = Pick<RunPorts, 'store' | 'clock' | 'log' | 'isLeading' | 'fencing'>;

export class SignalWatcher {
  readonly #ports: WatcherPorts;
  /** By UID. The run that was checked longest ago comes first. */
  readonly #runs = new Map<string, WatchedRun>();
  #urgentChecks = 0;
  #polls = 0;
  #isPolling = false;
  #stopWatchingServer: (() => void) | undefined;

  constructor(ports: WatcherPorts) {
    this.#ports = ports;
  }

  watch(run: WatchedRun): void {
    this.#runs.set(run.key.uid, run);
    this.#stopWatchingServer ??= this.#ports.store.watchServer(() => (this.#urgentChecks = this.#runs.size));
    this.#pollLater();
  }

  forget(uid: string): void {
    this.#runs.delete(uid);
    if (this.#runs.size === 0) this.close();
  }

  close(): void {
    this.#runs.clear();
    this.#stopWatchingServer?.();
    this.#stopWatchingServer = undefined;
  }

  #pollLater(): void {
    if (this.#isPolling || this.#runs.size === 0) return;
    this.#isPolling = true;
    this.#ports.clock.after(pollIntervalMs, () => void this.#poll());
  }

  async #poll(): Promise<void> {
    try {
      // Each notice is returned once, so a former leader must leave them to its successor. One that is cut off
      // stops within a second of losing its tokens, and the successor's checks find the notices that it took.
      const { isLeading, fencing } = this.#ports;
      if (this.#runs.size === 0 || !(isLeading() || fencing?.isCutOff() === true)) return;
      for (const uid of await this.#ports.store.takeSignalled()) this.#runs.get(uid)?.wake();
      await this.#checkRuns();
    } catch (error) {
      // Redis may have removed notices from the set, although its reply did not arrive.
      if (this.#urgentChecks === 0 && this.#runs.size > 0)
        this.#ports.log.warn({ error: errorText(error) }, 'could not check for new signals; trying again');
      this.#urgentChecks = this.#runs.size;
    } finally {
      this.#isPolling = false;
      this.#pollLater();
    }
  }

  async #checkRuns(): Promise<void> {
    this.#polls += 1;
    const urgent = Math.min(this.#urgentChecks, urgentChecksPerPoll);
    this.#urgentChecks -= urgent;
    for (let left = urgent; left > 0; left -= 1) await this.#checkNext();
    if (urgent > 0 || this.#polls % pollsPerCheck !== 0) return;
    // Data that is deleted from a running server shows only here, and the other runs are probably lost too.
    if (await this.#checkNext()) this.#urgentChecks = this.#runs.size;
  }

  /** Wakes the next run if the store differs from what the engine knows. Returns whether the store has lost data. */
  async #checkNext(): Promise<boolean> {
    const [run] = this.#runs.values();
    if (run === undefined) return false;
    this.#runs.delete(run.key.uid);
    this.#runs.set(run.key.uid, run);
    const known = run.head();
    const stored = await this.#ports.store.read(run.key);
    const isLost = stored === undefined || stored.head.rev < known.rev;
    if (isLost || stored.head.signalled !== known.signalled) run.wake();
    return isLost;
  }
}
