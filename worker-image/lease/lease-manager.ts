// The main thread's side of the worker's lease: starts the thread that renews it (`lease-thread.ts`), and keeps that
// thread informed of which messages the worker holds.
import { Worker } from 'node:worker_threads';
import { errorText } from '#core/base/error-text.ts';
import type { StartupReport } from '#core/tasks/execution/startup-report.ts';
import type { GpuReport } from '#core/pools/gpu-report.ts';
import type { DownServer } from '#core/pools/server-checks.ts';
import type { Heartbeat, LeaseTracker, WorkerLog } from '../runtime/worker-ports.ts';
import type { FromLeaseThread, LeaseThreadData, ToLeaseThread } from './lease-message.ts';

const SHUTDOWN_TIMEOUT_MS = 2_000;
/** Changes are sent to the lease thread after this delay. A message that is released meanwhile is never sent to it. */
const FLUSH_DELAY_MS = 20;

/** The script of the lease thread is next to this file, both in the sources and in the bundle. */
const leaseThreadUrl = new URL(
  import.meta.url.endsWith('.ts') ? './lease-thread.ts' : './lease-thread.mjs',
  import.meta.url,
);

export interface LeaseEvents {
  /** These messages no longer belong to this worker. Another one may have claimed them. */
  readonly onLost: (tags: readonly string[]) => void;
  /** The lease thread has ended, so nothing renews the lease any more. */
  readonly onEnd: (why: string) => void;
  /**
   * Whether a task runs in the main thread. It could block the timer, so new claims are then sent without the delay.
   */
  readonly mayBlock: () => boolean;
}

export class LeaseManager implements LeaseTracker, Heartbeat {
  readonly #worker: Worker;
  readonly #started = Promise.withResolvers<undefined>();
  #isOnline = false;
  #isEnding = false;
  readonly #mayBlock: () => boolean;
  #claimed = new Set<string>();
  #released: string[] = [];
  #isFlushScheduled = false;
  #isCheckDue = false;

  constructor(data: LeaseThreadData, log: WorkerLog, events: LeaseEvents) {
    this.#mayBlock = events.mayBlock;
    this.#worker = new Worker(leaseThreadUrl, { workerData: data, name: 'arpeggio-lease' });
    this.#worker.on('message', (message: FromLeaseThread) => {
      if (message.kind === 'Begun') this.#started.resolve(undefined);
      else if (message.kind === 'Gone') events.onLost(message.tags);
      else log.warn({ error: message.message }, "the worker's lease in Redis could not be renewed; trying again");
    });
    this.#worker.on('error', (error: unknown) => this.#onThreadExit(events, errorText(error)));
    this.#worker.on('exit', (code) => this.#onThreadExit(events, `code ${code}`));
  }

  /** Whether the worker has reached its broker, and has begun to claim messages. */
  get isOnline(): boolean {
    return this.#isOnline;
  }

  /** Resolves when the lease thread runs. From then on it renews every message that this worker claims. */
  async begun(): Promise<void> {
    await this.#started.promise;
  }

  claimed(tags: readonly string[]): void {
    for (const tag of tags) this.#claimed.add(tag);
    this.#scheduleFlush();
    if (this.#isCheckDue) return;
    this.#isCheckDue = true;
    setImmediate(() => {
      this.#isCheckDue = false;
      if (this.#mayBlock()) this.#flush();
    });
  }

  released(tags: readonly string[]): void {
    for (const tag of tags) if (!this.#claimed.delete(tag)) this.#released.push(tag);
    this.#scheduleFlush();
  }

  #scheduleFlush(): void {
    if (this.#isFlushScheduled) return;
    this.#isFlushScheduled = true;
    setTimeout(() => {
      this.#isFlushScheduled = false;
      this.#flush();
    }, FLUSH_DELAY_MS).unref();
  }

  reportCapacity(capacity: number | undefined, cause: 'Suspect' | 'Restart' = 'Suspect'): void {
    this.#post({ kind: 'Room', capacity, isolatesSuspect: cause === 'Suspect' });
  }

  reportBatchSizes(sizes: Readonly<Record<string, number>> | undefined): void {
    this.#post({ kind: 'BatchSizes', sizes });
  }

  reportGpu(report: GpuReport): void {
    this.#post({ kind: 'Gpu', report });
  }

  reportServer(down: DownServer | undefined): void {
    this.#post({ kind: 'Server', down });
  }

  reportRefusal(reply: string): void {
    this.#post({ kind: 'Refusal', reply });
  }

  reportStartup(report: StartupReport): void {
    this.#post({ kind: 'Startup', report });
  }

  goOnline(): void {
    this.#isOnline = true;
    this.#post({ kind: 'Online' });
  }

  beat(): void {
    this.#post({ kind: 'Beat' });
  }

  /** Ends the lease. Resolves when the thread has ended, after 2 s at the latest. */
  async end(): Promise<void> {
    this.#isEnding = true;
    const ended = new Promise<void>((resolve) => {
      this.#worker.once('exit', () => resolve());
      setTimeout(resolve, SHUTDOWN_TIMEOUT_MS).unref();
    });
    this.#post({ kind: 'End' });
    await ended;
    await this.#worker.terminate();
  }

  #flush(): void {
    const took = [...this.#claimed];
    const released = this.#released;
    this.#claimed = new Set();
    this.#released = [];
    if (took.length + released.length > 0) this.#post({ kind: 'Held', took, released });
  }

  #post(message: ToLeaseThread): void {
    this.#worker.postMessage(message);
  }

  #onThreadExit(events: LeaseEvents, why: string): void {
    if (this.#isEnding) return;
    this.#isEnding = true;
    events.onEnd(why);
  }
}
