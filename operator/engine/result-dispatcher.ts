// Feeds task results to the runs of an engine. It subscribes to the result store's notifications, and because those can
// be lost, it also sweeps every five seconds for what was missed.
import { Listeners } from '#core/base/listeners.ts';
import { errorText } from '#core/base/error-text.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { decodeResultMeta, isFinalResult } from '#core/celery/results/result-meta.ts';
import { observeResult, observeUnreadable, type ObservedResult } from '#core/runs/workflow/decide/observe-result.ts';
import { resultLimitOf } from '#core/runs/workflow/decide/result-limit.ts';
import type { ResultSubscription } from '#io/results/result-store.ts';
import type { RunStore } from '#io/runs/run-store.ts';
import type { RunDriver } from './driver/run-driver.ts';
import { InboxBudget } from './memory/inbox-budget.ts';
import { WorkerReports } from './missing-messages/worker-reports.ts';
import { Sweep } from './missing-messages/sweep.ts';
import type { Router } from './ports/route.ts';
import type { RunPorts } from './ports/run-ports.ts';
import type { StoreClock } from './ports/store-clock.ts';
import type { RunHandle } from './run/run-handle.ts';
import { endNewerAttempt } from './stopping/newer-attempt.ts';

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
  readonly #sweepListeners = new Listeners();
  #isSweepScheduled = false;
  readonly #unknownListeners = new Listeners<[id: string]>();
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
    this.#sweepListeners.add(listener);
  }

  onUnknownRun(listener: (id: string) => void): () => void {
    return this.#unknownListeners.add(listener);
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
    if (!this.#options.drivers.has(decodeTaskId(id)?.run48 ?? '')) this.#unknownListeners.notify(id);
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
    if (!this.#isClosed) this.#sweepListeners.notify();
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

type DeliveryPorts = Pick<RunPorts, 'broker' | 'results' | 'log' | 'payloadLimits'>;

/**
 * Decodes a stored result and passes it to the run that its task id names. Ignores it if this engine does not drive
 * that run, or the run is in another round (one try of the run).
 */
function deliver(
  { id, text }: { readonly id: string; readonly text: string },
  find: (run48: string) => RunHandle | undefined,
  ports: DeliveryPorts,
): void {
  const seen = observationOf(id, text, ports);
  const driver = seen === undefined ? undefined : find(seen.run48);
  if (seen === undefined || driver?.run.identity.round !== seen.round) return;
  const { observation } =
    seen.observation.seen === 'TooLarge' ? byLimitOfStep(seen, { id, text }, driver, ports) : seen;
  void endNewerAttempt(driver, observation, ports);
  driver.observe(observation);
}

/**
 * Decodes a result that exceeds the default size limit again, with the limit of its step. A batch, or a task of a sent
 * canvas, may return more.
 */
function byLimitOfStep(
  seen: ObservedResult,
  { id, text }: { readonly id: string; readonly text: string },
  { run }: RunHandle,
  { payloadLimits }: DeliveryPorts,
): ObservedResult {
  const resultBytes = resultLimitOf(run.plan, seen.observation.step, payloadLimits);
  if (resultBytes === payloadLimits.resultBytes) return seen;
  return observationOf(id, text, { payloadLimits: { ...payloadLimits, resultBytes } }) ?? seen;
}

function observationOf(
  id: string,
  text: string,
  { payloadLimits }: Pick<RunPorts, 'payloadLimits'>,
): ObservedResult | undefined {
  const stored = decodeResultMeta(text);
  if (stored.ok) return observeResult(id, stored.value, payloadLimits);
  return isFinalResult(text) ? observeUnreadable(id, stored.error.message) : undefined;
}

/**
 * Makes runs reload if Redis has lost them or has an older revision, as after a failover. A run that only waits writes
 * nothing, so it would not notice by itself. Throws `RunStoreUnavailable`.
 */
async function markLostRunsStale(drivers: readonly RunHandle[], store: Pick<RunStore, 'revisions'>): Promise<void> {
  const known = drivers.map(({ run }) => run.rev);
  const found = await store.revisions(drivers.map(({ run }) => run.key));
  for (const [at, driver] of drivers.entries()) {
    if ((found[at] ?? -1) >= (known[at] ?? 0)) continue;
    driver.run.markStale();
    driver.schedule();
  }
}
