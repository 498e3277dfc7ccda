// The scheduler for Python tasks in a local run. It takes messages from the in-memory broker, dispatches them to the
// Python processes that request a job, and enforces etas, rate limits, time limits and revokes.
import { constants } from 'node:os';
import type { ControlRequest } from '#core/celery/control-message.ts';
import { claimMessages } from '#io/brokers/memory/memory-claim.ts';
import type { WorkerClock } from '#worker/runtime/worker-clock.ts';
import type { LocalEngine } from '../local-engine.ts';
import type { LocalQueues } from '../local-queues.ts';
import type { Answers, Question } from './link-server.ts';
import type { BeginOrder, Fate, Job, JobBegin, JobEnd, JobProcesses } from './python-job.ts';
import { WaitingJobs } from './waiting-jobs.ts';

/** The time that a revoked task gets before it is killed, the same as for a TypeScript task. */
const revokedGraceMs = 5_000;
/** The time that a task gets after its hard time limit before it is killed, as in Celery's pool. */
const overdueGraceMs = 100;

export interface PythonWorkerOptions {
  readonly local: LocalEngine;
  readonly queues: LocalQueues;
  readonly clock: WorkerClock;
  /** Maximum number of jobs in flight. One process may have several. */
  readonly concurrency: number;
  readonly processes?: JobProcesses;
  /** Returns the result to replay for a task that already succeeded on a cluster. */
  readonly replayed?: (id: string) => string | undefined;
  readonly onEnd?: (end: JobEnd, about: { readonly pid: number; readonly ranMs: number }) => void;
}

/** A job that has been dispatched to a process. */
interface Out {
  readonly job: Job;
  readonly pid: number;
  begin?: JobBegin;
  beganAtMs?: number;
  fate?: Fate;
  isGone?: true;
  readonly timers: (() => void)[];
  /**
   * Messages with the same task id, such as its retry, which wait until this job ends. Otherwise they could overtake
   * it, and it would overwrite their result with RETRY.
   */
  readonly followers: Job[];
}

/** Dispatches due messages to Python processes. */
export class PythonWorker {
  readonly waiting: WaitingJobs;
  readonly answers: Answers = {
    next: ({ pid }: Question) => this.#next(pid),
    begin: (begin: JobBegin) => this.#begin(begin),
    end: (end: JobEnd) => this.#end(end),
  };
  readonly #options: PythonWorkerOptions;
  readonly #due: Job[] = [];
  readonly #out = new Map<string, Out>();
  /**
   * The processes that wait for a job. The last one gets the next job, because it has already loaded what the previous
   * tasks needed.
   */
  #idle: { readonly pid: number; readonly give: (job: Job | null) => void }[] = [];
  readonly #revoked = new Set<string>();
  #claimed = 0;
  #stop: (() => void)[] | undefined;
  #isClosed = false;

  constructor(options: PythonWorkerOptions) {
    this.#options = options;
    this.waiting = new WaitingJobs(options.clock, (job) => this.#makeDue([job]));
  }

  /** Whether no message is queued, due or in flight. */
  get isIdle(): boolean {
    return this.#out.size === 0 && this.#due.length === 0 && !this.#hasQueued();
  }

  /** The number of jobs in flight, and how many of them have started. */
  get handedOut(): { readonly all: number; readonly begun: number } {
    return { all: this.#out.size, begun: [...this.#out.values()].filter(({ begin }) => begin !== undefined).length };
  }

  get begunIds(): readonly string[] {
    return [...this.#out.values()].flatMap(({ begin }) => begin?.id ?? []);
  }

  /** Returns the task that a process is running. */
  runIn(pid: number): JobBegin | undefined {
    return [...this.#out.values()].findLast((out) => out.pid === pid && out.begin !== undefined)?.begin;
  }

  start(): void {
    const { python } = this.#options.local.broker;
    const answer = (request: ControlRequest): void => this.#obey(request);
    this.#stop ??= [python.onRing(() => this.#deal()), python.onControl({ nodename: 'celery@arpeggio', answer })];
    this.#deal();
  }

  /** Replies to all processes that wait for a job that there is none. */
  dismiss(): void {
    for (const { give } of this.#idle.splice(0)) give(null);
  }

  close(): void {
    this.#isClosed = true;
    for (const stop of [...(this.#stop ?? []), ...[...this.#out.values()].flatMap(({ timers }) => timers)]) stop();
    this.waiting.close();
    this.dismiss();
  }

  /** Handles the exit of a process, and reports its jobs as ended. `status` says how it exited. */
  lose(pid: number, status: string): void {
    this.#idle = this.#idle.filter((each) => each.pid !== pid);
    for (const out of this.#out.values()) {
      if (out.pid !== pid || out.isGone) continue;
      out.isGone = true;
      for (const stop of out.timers) stop();
      this.#options.processes?.announce(out.job, { ...(out.fate ?? { how: 'Lost' }), pid, status });
    }
    this.#deal();
  }

  #next(pid: number): Promise<Job | null> | null {
    if (this.#options.processes?.greet(pid) === false || this.#isClosed) return null;
    const { promise, resolve: give } = Promise.withResolvers<Job | null>();
    this.#idle.push({ pid, give });
    this.#deal();
    return promise;
  }

  #deal(): void {
    if (this.#stop === undefined || this.#isClosed) return;
    const freeSlots = (): number => this.#options.concurrency - this.#out.size;
    this.#claim(freeSlots() - this.#due.length);
    while (freeSlots() > 0 && this.#due.length > 0 && this.#idle.length > 0) {
      const [[job], [idle]] = [this.#due.splice(0, 1), this.#idle.splice(-1)];
      if (job === undefined || idle === undefined) break;
      this.#out.set(job.tag, { job, pid: idle.pid, timers: [], followers: [] });
      idle.give(job);
    }
    this.#options.processes?.need(Math.min(freeSlots(), this.#due.length));
  }

  #claim(most: number): void {
    if (most <= 0) return;
    const { local, queues } = this.#options;
    const request = { incarnation: 'python.1', queues: queues.names, most, atWork: 0, firstTag: this.#claimed };
    const deliveries = claimMessages(local.broker.python, request);
    this.#claimed += deliveries.length;
    this.#due.push(...deliveries.map(({ tag, queue, text }) => ({ tag, queue, text, requeues: 0 })));
    if (deliveries.length > 0) local.engine.recordWaiting(local.broker.depths(queues.names));
  }

  #hasQueued(): boolean {
    const { local, queues } = this.#options;
    return queues.names.some((queue) => local.broker.python.count(queue) > 0);
  }

  #makeDue(jobs: readonly Job[]): void {
    this.#due.push(...jobs);
    this.#deal();
  }

  #begin(begin: JobBegin): BeginOrder {
    const out = this.#outOf(begin);
    const twin = [...this.#out.values()].find((each) => each.begin?.id === begin.id);
    const result = this.#options.replayed?.(begin.id);
    const isRevoked = this.#isRevoked(begin);
    twin?.followers.push(out.job);
    if (twin !== undefined || (!isRevoked && result === undefined && this.waiting.keep(out.job, begin))) {
      this.#out.delete(begin.tag);
      return { does: 'Wait' };
    }
    out.begin = begin;
    if (isRevoked) return { does: 'Revoke' };
    if (result !== undefined) return { does: 'Replay', result };
    this.#watchTime(out, begin);
    return { does: 'Run' };
  }

  #watchTime(out: Out, { softSeconds, hardSeconds: seconds }: JobBegin): void {
    const { clock, processes } = this.#options;
    out.beganAtMs = clock.nowMs();
    if (processes === undefined) return;
    if (softSeconds !== null && softSeconds > 0)
      out.timers.push(clock.after(softSeconds * 1_000, () => processes.warn(out.pid)));
    if (seconds !== null && seconds > 0)
      out.timers.push(clock.after(seconds * 1_000, () => this.#cut(out, { how: 'TimedOut', seconds }, overdueGraceMs)));
  }

  #cut(out: Out, fate: Fate, graceMs: number): void {
    if (out.isGone) return;
    out.fate ??= fate;
    this.#options.processes?.stop(out.pid, graceMs);
  }

  #end(end: JobEnd): void {
    const { local, clock, onEnd } = this.#options;
    const { job, pid, timers, followers, beganAtMs = clock.nowMs() } = this.#outOf(end);
    for (const stop of timers) stop();
    this.#out.delete(end.tag);
    if (end.requeue === true) followers.push({ ...job, requeues: job.requeues + 1 });
    else local.broker.python.release(end.tag);
    onEnd?.(end, { pid, ranMs: clock.nowMs() - beganAtMs });
    this.#makeDue(followers);
  }

  #obey({ method, arguments: { task_id: ids, terminate } }: ControlRequest): void {
    if (method !== 'revoke') return;
    const meant = new Set(ids as readonly string[]);
    for (const id of meant) this.#revoked.add(id);
    this.waiting.release((begin) => this.#isRevoked(begin));
    if (terminate === true) this.#terminate(meant);
  }

  #terminate(meant: ReadonlySet<string>): void {
    for (const out of this.#out.values()) {
      const { id = '', stepId } = out.begin ?? {};
      if (out.beganAtMs !== undefined && (meant.has(id) || meant.has(stepId ?? id)))
        this.#cut(out, { how: 'Terminated', signal: constants.signals.SIGTERM }, revokedGraceMs);
    }
  }

  #isRevoked({ id, stepId }: JobBegin): boolean {
    return this.#revoked.has(id) || this.#revoked.has(stepId ?? id);
  }

  #outOf({ tag }: { readonly tag: string }): Out {
    const out = this.#out.get(tag);
    if (out === undefined) throw new Error(`no process has the message ${tag}`);
    return out;
  }
}
