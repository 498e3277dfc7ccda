// The worker behind Arpeggio's pytest fixture. It passes task messages from the in-memory broker to the pytest process,
// and simulates the durations of tasks on the virtual clock.
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import type { Answers, Question } from '../local/python/link-server.ts';
import type { BeginOrder, Fate, Job, JobBegin, JobProcesses } from '../local/python/python-job.ts';
import { PythonWorker, type PythonWorkerOptions } from '../local/python/python-worker.ts';
import { fieldsOf } from '../manifest/manifest.ts';

export interface TestWorkerOptions extends Pick<PythonWorkerOptions, 'local' | 'queues' | 'clock' | 'concurrency'> {
  /** The simulated duration of each task, by task name. */
  readonly durationsMs: ReadonlyMap<string, number>;
}

/** The task that pytest is running. */
export interface Begun extends JobBegin {
  readonly queue: string;
  readonly atMs: number;
  /** The soft time limit expired before the simulated duration. */
  readonly isOverdue: boolean;
}

/** A job for pytest. If `fate` is set, pytest does not run the task, and only reports that outcome. */
interface Handed {
  readonly job: Job;
  readonly fate?: Fate;
}

/** A job that is waiting for its simulated duration to pass. */
interface Held {
  readonly release: (isOverdue: boolean) => void;
  readonly stop: () => void;
}

/**
 * Delivers jobs to pytest's single thread. A task with a duration counts as running for that time, but its function is
 * called only at the end, so many slow tasks can overlap. Each job gets a fake process id, on which time limits and
 * cancellation act.
 */
export class TestWorker {
  readonly answers: Answers;
  readonly #options: TestWorkerOptions;
  readonly #worker: PythonWorker;
  readonly #ready: Handed[] = [];
  readonly #held = new Map<number, Held>();
  /** The jobs whose duration has passed, by job tag. */
  readonly #released = new Map<string, Begun>();
  readonly #delivered = new Map<string, { readonly job: Job; readonly pid: number }>();
  #begun: Begun | undefined;
  #lastPid = 0;
  #hasIdleProcess = false;
  #give: ((handed: Handed | null) => void) | undefined;
  readonly #rested: (() => void)[] = [];

  constructor(options: TestWorkerOptions) {
    this.#options = options;
    this.#worker = new PythonWorker({ ...options, processes: this.#processes() });
    this.answers = {
      ...this.#worker.answers,
      next: () => this.#next(),
      begin: (begin: JobBegin) => this.#begin(begin),
    };
    this.#worker.start();
  }

  get begun(): Begun | undefined {
    return this.#begun;
  }

  /** Whether pytest is waiting for a job and there is none. */
  get isIdle(): boolean {
    return this.#give !== undefined;
  }

  async rest(): Promise<void> {
    while (!this.isIdle) await new Promise<void>((resolve) => this.#rested.push(resolve));
  }

  /** Returns control to the test once no job is left. */
  async dismiss(): Promise<void> {
    await this.rest();
    this.#answer(null);
  }

  close(): void {
    this.#worker.close();
  }

  #next(): Handed | Promise<Handed | null> {
    const ready = this.#ready.shift();
    if (ready !== undefined) return ready;
    const { promise, resolve } = Promise.withResolvers<Handed | null>();
    this.#give = resolve;
    if (!this.#hasIdleProcess) void this.#fetch();
    for (const notify of this.#rested.splice(0)) notify();
    return promise;
  }

  async #fetch(): Promise<void> {
    const pid = (this.#lastPid += 1);
    this.#hasIdleProcess = true;
    const job = (await this.#ask('next', { pid })) as Job | null;
    this.#hasIdleProcess = false;
    if (job === null) return;
    this.#delivered.set(job.tag, { job, pid });
    this.#hand({ job });
  }

  #hand(handed: Handed): void {
    if (this.#give === undefined) this.#ready.push(handed);
    else this.#answer(handed);
  }

  #answer(handed: Handed | null): void {
    this.#give?.(handed);
    this.#give = undefined;
  }

  #begin(begin: JobBegin): BeginOrder {
    const { clock, durationsMs } = this.#options;
    const given = this.#delivered.get(begin.tag);
    this.#delivered.delete(begin.tag);
    this.#begun = this.#released.get(begin.tag);
    if (this.#released.delete(begin.tag) || given === undefined) return { does: 'Run' };
    const order = this.#ask('begin', begin) as BeginOrder;
    const begun = { ...begin, queue: given.job.queue, atMs: clock.nowMs(), isOverdue: false };
    this.#begun = begun;
    const durationMs = durationsMs.get(begin.task);
    if (order.does !== 'Run' || durationMs === undefined) return order;
    const release = (isOverdue: boolean): void => {
      this.#drop(given.pid);
      this.#released.set(begin.tag, { ...begun, isOverdue });
      this.#hand({ job: withoutExpiry(given.job) });
    };
    this.#held.set(given.pid, { release, stop: clock.after(durationMs, () => release(false)) });
    return { does: 'Wait' };
  }

  /** Cancels the timer of a delayed job. Returns whether there was one. */
  #drop(pid: number): boolean {
    this.#held.get(pid)?.stop();
    return this.#held.delete(pid);
  }

  #processes(): JobProcesses {
    return {
      need: () => undefined,
      greet: () => true,
      warn: (pid) => this.#held.get(pid)?.release(true),
      stop: (pid) => {
        if (this.#drop(pid)) this.#worker.lose(pid, 'signal 9 (SIGKILL)');
      },
      announce: (job, fate) => this.#hand({ job: withoutExpiry(job), fate }),
    };
  }

  #ask(name: string, question: Pick<Question, 'pid'> | JobBegin): unknown {
    return this.#worker.answers[name]?.(question as never);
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
