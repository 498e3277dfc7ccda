// Feeds task results to the runs of an engine. It subscribes to the result store's notifications, and because those can
// be lost, it also sweeps every five seconds for what was missed.
import { errorText } from '#core/base/error-text.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import type { ResultSubscription } from '#io/results/result-store.ts';
import { deliver } from './deliver.ts';
import type { RunDriver } from './driver/run-driver.ts';
import { markLostRunsStale } from './lost-runs.ts';
import { InboxBudget } from './memory/inbox-budget.ts';
import { WorkerReports } from './missing-messages/worker-reports.ts';
import { Sweep } from './missing-messages/sweep.ts';
import type { Router } from './ports/route.ts';
import type { RunPorts } from './ports/run-ports.ts';
import type { StoreClock } from './ports/store-clock.ts';

const defaultSweepIntervalMs = 5_000;
/** Delay of a requested sweep. Many runs are resumed at about the same time, and one sweep serves them all. */
const sweepDebounceMs = 100;

export interface ResultDispatcherOptions {
  /** The live runs by `run48`, the twelve hex digits that their task ids contain. */
  readonly drivers: ReadonlyMap<string, RunDriver>;
  readonly storeClock: StoreClock;
}

/** The result subscription and the sweep timer of one engine. */
export class ResultDispatcher {
  /** The memory budget for unprocessed observations, shared by all runs of the engine. */
  readonly inboxBudget: InboxBudget;
  readonly #ports: RunPorts;
  readonly #options: ResultDispatcherOptions;
  readonly #workerReports: WorkerReports;
  readonly #sweep: Sweep;
  #subscription: ResultSubscription | undefined;
  #stopSweeping: () => void = () => undefined;
  #stopWatching: () => void = () => undefined;
  readonly #sweepListeners: (() => void)[] = [];
  #isSweepScheduled = false;
  readonly #unknownListeners = new Set<(id: string) => void>();
  #isClosed = false;

  constructor(ports: RunPorts, options: ResultDispatcherOptions) {
    this.#ports = ports;
    this.#options = options;
    this.inboxBudget = new InboxBudget(ports.unprocessedResultBytes, ports.memory?.seen);
    const find = (run48: string): RunDriver | undefined => options.drivers.get(run48);
    this.#workerReports = new WorkerReports(ports, {
      find,
      deliver: (id, text) => deliver({ id, text }, find, ports),
      sweepSoon: () => this.sweepSoon(),
    });
    this.#sweep = new Sweep(ports, {
      drivers: () => options.drivers.values(),
      holders: this.#workerReports,
      inboxBudget: this.inboxBudget,
    });
  }

  begin(): void {
    this.#subscription = this.#ports.results.subscribe({
      onResult: (id, text) => this.#onResult(id, text),
      missed: () => void this.#sweep.run({ everything: true }),
    });
    this.#stopWatching = this.#ports.store.watchServer(() => void this.#sweepOnce({ everything: true }));
    this.#sweepLater();
  }

  close(): void {
    this.#isClosed = true;
    this.#subscription?.close();
    this.#sweep.close();
    this.#stopSweeping();
    this.#stopWatching();
  }

  /** Calls `listener` after each sweep, about every five seconds. */
  onSwept(listener: () => void): void {
    this.#sweepListeners.push(listener);
  }

  onUnknownRun(listener: (id: string) => void): () => void {
    this.#unknownListeners.add(listener);
    return () => this.#unknownListeners.delete(listener);
  }

  /**
   * Wraps a router, so that the subscription to workers' shutdown notices starts with the first route to a queue that
   * may have unmodified Celery workers.
   */
  withShutdownSubscription(router: Router): Router {
    return this.#sweep.withShutdownSubscription(router);
  }

  /**
   * Schedules one sweep for all missed results: those announced before their run was resumed, and those that did not
   * fit into the inbox budget.
   */
  sweepSoon(): void {
    if (this.#isSweepScheduled) return;
    this.#isSweepScheduled = true;
    this.#ports.clock.after(sweepDebounceMs, () => {
      this.#isSweepScheduled = false;
      if (!this.#isClosed) void this.#sweep.run({ everything: true });
    });
  }

  /** Handles an announced result. If it does not fit into the inbox budget, a sweep finds it later. */
  #onResult(id: string, text: string): void {
    if (!this.#options.drivers.has(decodeTaskId(id)?.run48 ?? ''))
      for (const listener of this.#unknownListeners) listener(id);
    else if (!this.inboxBudget.isFull && this.#sweep.mayFetch(text.length)) this.#workerReports.receive(id, text);
    else this.sweepSoon();
  }

  async #sweepOnce({ everything }: { readonly everything: boolean }): Promise<void> {
    const { drivers, storeClock } = this.#options;
    try {
      await storeClock.measure();
      await markLostRunsStale([...drivers.values()], this.#ports.store);
    } catch (error) {
      const message = errorText(error);
      if (!this.#isClosed)
        this.#ports.log.warn({ error: message }, 'could not read the server time and the revisions of runs from Redis');
    }
    await this.#sweep.run({ everything });
    for (const driver of drivers.values()) if (driver.run.view.state.cancelled !== '') driver.schedule();
    if (!this.#isClosed) for (const listener of this.#sweepListeners) listener();
  }

  #sweepLater(): void {
    if (this.#isClosed) return;
    const { clock, sweepIntervalMs = defaultSweepIntervalMs } = this.#ports;
    this.#stopSweeping = clock.after(sweepIntervalMs, () => {
      void this.#sweepOnce({ everything: false }).finally(() => {
        this.#sweepLater();
      });
    });
  }
}
