import type { WorkerClock } from '#worker/runtime/worker-clock.ts';
import type { Job, JobBegin } from './python-job.ts';

export interface DelayedPythonJob {
  readonly begin: JobBegin;
  readonly dueMs: number;
}

/**
 * Holds the Python task messages of a local run until their eta has come and their `rate_limit` allows them to start.
 * They occupy no process while they wait.
 */
export class DelayedPythonJobs {
  readonly #clock: WorkerClock;
  readonly #onDue: (job: Job) => void;
  readonly #waiting = new Map<Job, DelayedPythonJob & { readonly cancel: () => void }>();
  readonly #nextStartMs = new Map<string, number>();
  readonly #withReservedStart = new WeakSet<Job>();

  constructor(clock: WorkerClock, onDue: (job: Job) => void) {
    this.#clock = clock;
    this.#onDue = onDue;
  }

  get all(): readonly DelayedPythonJob[] {
    return [...this.#waiting.values()];
  }

  /** Holds a job until it is due. Returns false, without holding it, if it is due now. */
  holdUntilDue(job: Job, begin: JobBegin): boolean {
    const nowMs = this.#clock.nowMs();
    const etaMs = Math.floor(begin.etaMs ?? 0);
    const dueMs = etaMs > nowMs ? etaMs : this.#reserveStart(job, begin, nowMs);
    if (dueMs <= nowMs) return false;
    const cancel = this.#clock.after(dueMs - nowMs, () => this.#wake(job));
    this.#waiting.set(job, { begin, dueMs, cancel });
    return true;
  }

  /** Makes the matching jobs due immediately. */
  release(matches: (begin: JobBegin) => boolean): void {
    for (const [job, { begin }] of this.#waiting) if (matches(begin)) this.#wake(job);
  }

  close(): void {
    for (const { cancel } of this.#waiting.values()) cancel();
    this.#waiting.clear();
  }

  #wake(job: Job): void {
    this.#waiting.get(job)?.cancel();
    this.#waiting.delete(job);
    this.#onDue(job);
  }

  #reserveStart(job: Job, { task, perSecond }: JobBegin, nowMs: number): number {
    if (perSecond <= 0 || this.#withReservedStart.has(job)) return nowMs;
    const startMs = Math.max(nowMs, this.#nextStartMs.get(task) ?? 0);
    this.#nextStartMs.set(task, startMs + 1_000 / perSecond);
    this.#withReservedStart.add(job);
    return startMs;
  }
}
