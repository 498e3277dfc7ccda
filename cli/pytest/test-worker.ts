// The worker behind Arpeggio's pytest fixture. It passes task messages from the in-memory broker to the pytest process,
// and simulates the durations of tasks on the virtual clock.
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import type { RequestHandlers, PythonRequest } from '../local/python/link-server.ts';
import type { BeginDecision, ExitCause, Job, JobBegin, JobJoin, JobProcesses } from '../local/python/python-job.ts';
import { PythonWorker, type PythonWorkerOptions } from '../local/python/python-worker.ts';
import { fieldsOf } from '../manifest/manifest.ts';

export interface TestWorkerOptions extends Pick<PythonWorkerOptions, 'local' | 'queues' | 'clock' | 'concurrency'> {
  /** The simulated duration of each task, by task name. */
  readonly durationsMs: ReadonlyMap<string, number>;
}

/** The task that pytest is running. */
export interface StartedTask extends JobBegin {
  readonly queue: string;
  readonly atMs: number;
  /** The soft time limit expired before the simulated duration. */
  readonly isOverdue: boolean;
}

/** A job for pytest. If `fate` is set, pytest does not run the task, and only reports that outcome. */
interface JobDelivery {
  readonly job: Job;
  readonly fate?: ExitCause;
}

/** A job that is waiting for its simulated duration to pass. */
interface DelayedJob {
  readonly release: (isOverdue: boolean) => void;
  readonly stop: () => void;
}

/**
 * Delivers jobs to pytest's single thread. A task with a duration counts as running for that time, but its function is
 * called only at the end, so many slow tasks can overlap. Each job gets a fake process id, on which time limits and
 * cancellation act.
 */
export class TestWorker {
  readonly answers: RequestHandlers;
  readonly #options: TestWorkerOptions;
  readonly #worker: PythonWorker;
  readonly #ready: JobDelivery[] = [];
  readonly #delayed = new Map<number, DelayedJob>();
  /** The jobs whose duration has passed, by job tag. */
  readonly #released = new Map<string, StartedTask>();
  readonly #delivered = new Map<string, { readonly job: Job; readonly pid: number }>();
  #begun: StartedTask | undefined;
  /** The further calls in the batch of that task, by task id. */
  readonly #joined = new Map<string, JobBegin>();
  #lastPid = 0;
  #hasIdleProcess = false;
  #resolveNext: ((delivery: JobDelivery | null) => void) | undefined;
  readonly #idleWaiters: (() => void)[] = [];

  constructor(options: TestWorkerOptions) {
    this.#options = options;
    this.#worker = new PythonWorker({ ...options, processes: this.#processes() });
    this.answers = {
      ...this.#worker.answers,
      next: () => this.#next(),
      begin: (begin: JobBegin) => this.#begin(begin),
      join: (join: JobJoin) => this.#join(join),
      // A test's tasks have no time limits.
      restartLimits: () => null,
    };
    this.#worker.start();
  }

  /** The task that pytest is running, or the call with this id in its batch. */
  begunAs(id: string): StartedTask | undefined {
    return this.#begun && { ...this.#begun, ...this.#joined.get(id) };
  }

  /** Whether pytest is waiting for a job and there is none. */
  get isIdle(): boolean {
    return this.#resolveNext !== undefined;
  }

  async whenIdle(): Promise<void> {
    while (!this.isIdle) await new Promise<void>((resolve) => this.#idleWaiters.push(resolve));
  }

  /** Returns control to the test once no job is left. */
  async dismiss(): Promise<void> {
    await this.whenIdle();
    this.#reply(null);
  }

  close(): void {
    this.#worker.close();
  }

  #next(): JobDelivery | Promise<JobDelivery | null> {
    const ready = this.#ready.shift();
    if (ready !== undefined) return ready;
    const { promise, resolve } = Promise.withResolvers<JobDelivery | null>();
    this.#resolveNext = resolve;
    if (!this.#hasIdleProcess) void this.#fetch();
    for (const notify of this.#idleWaiters.splice(0)) notify();
    return promise;
  }

  async #fetch(): Promise<void> {
    const pid = (this.#lastPid += 1);
    this.#hasIdleProcess = true;
    const job = (await this.#callWorker('next', { pid })) as Job | null;
    this.#hasIdleProcess = false;
    if (job === null) return;
    this.#delivered.set(job.tag, { job, pid });
    this.#deliver({ job });
  }

  #deliver(delivery: JobDelivery): void {
    if (this.#resolveNext === undefined) this.#ready.push(delivery);
    else this.#reply(delivery);
  }

  #reply(delivery: JobDelivery | null): void {
    this.#resolveNext?.(delivery);
    this.#resolveNext = undefined;
  }

  #begin(begin: JobBegin): BeginDecision {
    const { clock, durationsMs } = this.#options;
    const delivered = this.#delivered.get(begin.tag);
    this.#delivered.delete(begin.tag);
    this.#joined.clear();
    this.#begun = this.#released.get(begin.tag);
    if (this.#released.delete(begin.tag) || delivered === undefined) return { does: 'Run' };
    const order = this.#callWorker('begin', begin) as BeginDecision;
    const begun = { ...begin, queue: delivered.job.queue, atMs: clock.nowMs(), isOverdue: false };
    this.#begun = begun;
    const durationMs = durationsMs.get(begin.task);
    if (order.does !== 'Run' || durationMs === undefined) return order;
    const release = (isOverdue: boolean): void => {
      this.#drop(delivered.pid);
      this.#released.set(begin.tag, { ...begun, isOverdue });
      this.#deliver({ job: withoutExpiry(delivered.job) });
    };
    this.#delayed.set(delivered.pid, { release, stop: clock.after(durationMs, () => release(false)) });
    return { does: 'Wait' };
  }

  /** Each call of a task with a simulated duration takes that time by itself. */
  #join(join: JobJoin): BeginDecision {
    if (this.#options.durationsMs.has(join.task)) return { does: 'Wait' };
    this.#joined.set(join.id, join);
    return this.#callWorker('join', join) as BeginDecision;
  }

  /** Cancels the timer of a delayed job. Returns whether there was one. */
  #drop(pid: number): boolean {
    this.#delayed.get(pid)?.stop();
    return this.#delayed.delete(pid);
  }

  #processes(): JobProcesses {
    return {
      setDemand: () => undefined,
      onJobRequest: () => true,
      raiseSoftTimeLimit: (pid) => this.#delayed.get(pid)?.release(true),
      stop: (pid) => {
        if (this.#drop(pid)) this.#worker.onProcessExit(pid, 'signal 9 (SIGKILL)');
      },
      reportDeadJob: (job, fate) => this.#deliver({ job: withoutExpiry(job), fate }),
    };
  }

  #callWorker(name: string, request: Pick<PythonRequest, 'pid'> | JobBegin): unknown {
    return this.#worker.answers[name]?.(request as never);
  }
}

/**
 * Removes `expires`. The task started in time, but Celery would check the expiry only now, after the simulated
 * duration.
 */
function withoutExpiry(job: Job): Job {
  const message = fieldsOf(parseJson(job.text));
  return { ...job, text: stringifyJson({ ...message, headers: { ...fieldsOf(message['headers']), expires: null } }) };
}
