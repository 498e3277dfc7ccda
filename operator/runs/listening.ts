// Feeds task results to the runs of an engine. It subscribes to the result store's notifications, and because those can
// be lost, it also sweeps every five seconds for what was missed.
import { errorText } from '#core/base/error-text.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import type { Hearing } from '#io/results/result-store.ts';
import { deliver } from './deliver.ts';
import type { RunDriver } from './driver/run-driver.ts';
import { doubtLost } from './lost-runs.ts';
import { InboxBudget } from './memory/inbox-room.ts';
import { HoldersWord } from './missing-messages/holders-word.ts';
import { Sweep } from './missing-messages/sweep.ts';
import type { Router } from './ports/route.ts';
import type { RunPorts } from './ports/run-ports.ts';
import type { StoreClock } from './ports/store-clock.ts';

const usualSweepMs = 5_000;
/** Delay of a requested sweep. Many runs are resumed at about the same time, and one sweep serves them all. */
const takeOverMs = 100;

export interface ListeningOptions {
  /** The live runs by `run48`, the twelve hex digits that their task ids contain. */
  readonly drivers: ReadonlyMap<string, RunDriver>;
  readonly storeClock: StoreClock;
}

/** The result subscription and the sweep timer of one engine. */
export class Listening {
  /** The memory budget for unprocessed observations, shared by all runs of the engine. */
  readonly room: InboxBudget;
  readonly #ports: RunPorts;
  readonly #options: ListeningOptions;
  readonly #holders: HoldersWord;
  readonly #sweep: Sweep;
  #hearing: Hearing | undefined;
  #stopSweeping: () => void = () => undefined;
  #stopWatching: () => void = () => undefined;
  readonly #swept: (() => void)[] = [];
  #isSweepAsked = false;
  readonly #unknownListeners = new Set<(id: string) => void>();
  #isClosed = false;

  constructor(ports: RunPorts, options: ListeningOptions) {
    this.#ports = ports;
    this.#options = options;
    this.room = new InboxBudget(ports.seenBytes, ports.memory?.seen);
    const find = (run48: string): RunDriver | undefined => options.drivers.get(run48);
    this.#holders = new HoldersWord(ports, {
      find,
      deliver: (id, text) => deliver({ id, text }, find, ports),
      sweepSoon: () => this.sweepSoon(),
    });
    this.#sweep = new Sweep(ports, {
      drivers: () => options.drivers.values(),
      holders: this.#holders,
      room: this.room,
    });
  }

  begin(): void {
    this.#hearing = this.#ports.results.subscribe({
      onResult: (id, text) => this.#onResult(id, text),
      missed: () => void this.#sweep.run({ everything: true }),
    });
    this.#stopWatching = this.#ports.store.watchServer(() => void this.#sweepOnce({ everything: true }));
    this.#sweepLater();
  }

  close(): void {
    this.#isClosed = true;
    this.#hearing?.close();
    this.#sweep.close();
    this.#stopSweeping();
    this.#stopWatching();
  }

  /** Calls `listener` after each sweep, about every five seconds. */
  onSwept(listener: () => void): void {
    this.#swept.push(listener);
  }

  onUnknownRun(listener: (id: string) => void): () => void {
    this.#unknownListeners.add(listener);
    return () => this.#unknownListeners.delete(listener);
  }

  /** Wraps a router, so that its first route with `isAsked` starts the subscription to workers' shutdown notices. */
  listeningFor(router: Router): Router {
    return this.#sweep.listening(router);
  }

  /**
   * Schedules one sweep for all missed results: those announced before their run was resumed, and those that did not
   * fit into the inbox budget.
   */
  sweepSoon(): void {
    if (this.#isSweepAsked) return;
    this.#isSweepAsked = true;
    this.#ports.clock.after(takeOverMs, () => {
      this.#isSweepAsked = false;
      if (!this.#isClosed) void this.#sweep.run({ everything: true });
    });
  }

  /** Handles an announced result. If it does not fit into the inbox budget, a sweep finds it later. */
  #onResult(id: string, text: string): void {
    if (!this.#options.drivers.has(decodeTaskId(id)?.run48 ?? ''))
      for (const listener of this.#unknownListeners) listener(id);
    else if (!this.room.isFull && this.#sweep.mayFetch(text.length)) this.#holders.receive(id, text);
    else this.sweepSoon();
  }

  async #sweepOnce({ everything }: { readonly everything: boolean }): Promise<void> {
    const { drivers, storeClock } = this.#options;
    try {
      await storeClock.measure();
      await doubtLost([...drivers.values()], this.#ports.store);
    } catch (error) {
      const message = errorText(error);
      if (!this.#isClosed)
        this.#ports.log.warn({ error: message }, 'could not read the clock and the revisions of the store');
    }
    await this.#sweep.run({ everything });
    for (const driver of drivers.values()) if (driver.run.view.state.cancelled !== '') driver.schedule();
    if (!this.#isClosed) for (const listener of this.#swept) listener();
  }

  #sweepLater(): void {
    if (this.#isClosed) return;
    const { clock, sweepIntervalMs = usualSweepMs } = this.#ports;
    this.#stopSweeping = clock.after(sweepIntervalMs, () => {
      void this.#sweepOnce({ everything: false }).finally(() => {
        this.#sweepLater();
      });
    });
  }
}
