// The scheduler for Python tasks in a local run. It takes messages from the in-memory broker, dispatches them to the
// Python processes that request a job, and enforces etas, rate limits, time limits and revokes.
import { constants } from 'node:os';
import type { ControlRequest } from '#core/celery/control/control-message.ts';
import { claimMessages } from '#io/brokers/memory/memory-claim.ts';
import type { WorkerClock } from '#worker/runtime/worker-clock.ts';
import type { LocalEngine } from '../local-engine.ts';
import type { LocalQueues } from '../local-queues.ts';
import type { RequestHandlers, PythonRequest } from './link-server.ts';
import type { BeginDecision, ExitCause, Job, JobBegin, JobEnd, JobJoin, JobProcesses } from './python-job.ts';
import { DelayedPythonJobs } from './delayed-jobs.ts';

/** The time that a revoked task gets before it is killed, the same as for a TypeScript task. */
const revokedGraceMs = 5_000;
/** The time that a task gets after its hard time limit before it is killed, as in Celery's pool. */
const hardTimeLimitGraceMs = 100;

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
interface InFlightJob {
  readonly job: Job;
  readonly pid: number;
  begin?: JobBegin;
  beganAtMs?: number;
  /** The first job of its batch, which has the slot and the time limits. */
  first?: InFlightJob;
  fate?: ExitCause;
  isGone?: true;
  readonly timers: (() => void)[];
  /**
   * Messages with the same task id, such as its retry, which wait until this job ends. Otherwise they could overtake
   * it, and it would overwrite their result with RETRY.
   */
  readonly deferred: Job[];
}

/** Dispatches due messages to Python processes. */
export class PythonWorker {
  readonly waiting: DelayedPythonJobs;
  readonly answers: RequestHandlers = {
    next: ({ pid }: PythonRequest) => this.#next(pid),
    begin: (begin: JobBegin) => this.#begin(begin),
    due: (request: { readonly tag: string; readonly count: number }) => this.#dueBeside(request),
    join: (join: JobJoin) => this.#join(join),
    restartLimits: (request: { readonly tag: string }) => this.#restartTimeLimits(this.#inFlightJobOf(request)),
    end: (end: JobEnd) => this.#end(end),
  };
  readonly #options: PythonWorkerOptions;
  readonly #due: Job[] = [];
  readonly #inFlight = new Map<string, InFlightJob>();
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
    this.waiting = new DelayedPythonJobs(options.clock, (job) => this.#makeDue([job]));
  }

  /** Whether no message is queued, due or in flight. */
  get isIdle(): boolean {
    return this.#inFlight.size === 0 && this.#due.length === 0 && !this.#hasQueued();
  }

  /** The number of jobs in flight, and how many of them have started. */
  get inFlightCounts(): { readonly all: number; readonly begun: number } {
    return {
      all: this.#inFlight.size,
      begun: [...this.#inFlight.values()].filter(({ begin }) => begin !== undefined).length,
    };
  }

  get begunIds(): readonly string[] {
    return [...this.#inFlight.values()].flatMap(({ begin }) => begin?.id ?? []);
  }

  /** Returns the task that a process is running. */
  taskRunningIn(pid: number): JobBegin | undefined {
    return [...this.#inFlight.values()].findLast((inFlight) => inFlight.pid === pid && inFlight.begin !== undefined)
      ?.begin;
  }

  start(): void {
    const { python } = this.#options.local.broker;
    const answer = (request: ControlRequest): void => this.#onControlRequest(request);
    this.#stop ??= [python.onWake(() => this.#dispatch()), python.onControl({ nodename: 'celery@arpeggio', answer })];
    this.#dispatch();
  }

  /** Replies to all processes that wait for a job that there is none. */
  releaseIdleProcesses(): void {
    for (const { give } of this.#idle.splice(0)) give(null);
  }

  close(): void {
    this.#isClosed = true;
    for (const stop of [...(this.#stop ?? []), ...[...this.#inFlight.values()].flatMap(({ timers }) => timers)]) stop();
    this.waiting.close();
    this.releaseIdleProcesses();
  }

  /** Handles the exit of a process, and reports its jobs as ended. `status` says how it exited. */
  onProcessExit(pid: number, status: string): void {
    this.#idle = this.#idle.filter((each) => each.pid !== pid);
    const lost = [...this.#inFlight.values()].filter((each) => each.pid === pid && !each.isGone);
    for (const inFlight of lost) {
      inFlight.isGone = true;
      for (const stop of inFlight.timers) stop();
      const { fate } = inFlight;
      if (fate?.how !== 'Terminated' && lost.length > 1) {
        // As in a pool, the calls of a batch run again one by one, so that only the guilty one fails.
        this.#inFlight.delete(inFlight.job.tag);
        this.#due.push({ ...inFlight.job, runsAlone: true }, ...inFlight.deferred);
      } else this.#options.processes?.reportDeadJob(inFlight.job, { ...(fate ?? { how: 'Lost' }), pid, status });
    }
    this.#dispatch();
  }

  #next(pid: number): Promise<Job | null> | null {
    if (this.#options.processes?.onJobRequest(pid) === false || this.#isClosed) return null;
    const { promise, resolve: give } = Promise.withResolvers<Job | null>();
    this.#idle.push({ pid, give });
    this.#dispatch();
    return promise;
  }

  #dispatch(): void {
    if (this.#stop === undefined || this.#isClosed) return;
    const freeSlots = (): number =>
      this.#options.concurrency -
      this.#inFlight
        .values()
        .filter(({ first }) => !first)
        .toArray().length;
    this.#claim(freeSlots() - this.#due.length);
    while (freeSlots() > 0 && this.#due.length > 0 && this.#idle.length > 0) {
      const [job] = this.#due.splice(0, 1);
      const [idle] = this.#idle.splice(-1);
      if (job === undefined || idle === undefined) break;
      this.#inFlight.set(job.tag, { job, pid: idle.pid, timers: [], deferred: [] });
      idle.give(job);
    }
    this.#options.processes?.setDemand(Math.min(freeSlots(), this.#due.length));
  }

  /** Up to `count` due jobs from the queue of a job. Python decides which of them join its batch. */
  #dueBeside({ tag, count }: { readonly tag: string; readonly count: number }): readonly Job[] {
    const { queue } = this.#inFlightJobOf({ tag }).job;
    const due = (): readonly Job[] => this.#due.filter((job) => job.queue === queue && !job.runsAlone);
    this.#claim(count - due().length, [queue]);
    return due().slice(0, count);
  }

  #join(join: JobJoin): BeginDecision {
    const first = this.#inFlightJobOf({ tag: join.first });
    const at = this.#due.findIndex(({ tag }) => tag === join.tag);
    const [job] = at === -1 ? [] : this.#due.splice(at, 1);
    if (job === undefined) return { does: 'Wait' }; // Another process has taken it.
    this.#inFlight.set(job.tag, { job, pid: first.pid, first, timers: [], deferred: [] });
    return this.#begin({ ...join, softSeconds: null, hardSeconds: null });
  }

  #claim(maxMessages: number, names = this.#options.queues.names): void {
    if (maxMessages <= 0) return;
    const { local, queues } = this.#options;
    const request = {
      incarnation: 'python.1',
      queues: names,
      maxMessages,
      atWork: 0,
      firstTag: this.#claimed,
    };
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
    this.#dispatch();
  }

  #begin(begin: JobBegin): BeginDecision {
    const inFlight = this.#inFlightJobOf(begin);
    const sameIdJob = [...this.#inFlight.values()].find((each) => each.begin?.id === begin.id);
    const result = this.#options.replayed?.(begin.id);
    const isRevoked = this.#isRevoked(begin);
    sameIdJob?.deferred.push(inFlight.job);
    if (
      sameIdJob !== undefined ||
      (!isRevoked && result === undefined && this.waiting.holdUntilDue(inFlight.job, begin))
    ) {
      this.#inFlight.delete(begin.tag);
      return { does: 'Wait' };
    }
    inFlight.begin = begin;
    if (isRevoked) return { does: 'Revoke' };
    if (result !== undefined) return { does: 'Replay', result };
    this.#startTimeLimits(inFlight, begin);
    return { does: 'Run' };
  }

  #startTimeLimits(inFlight: InFlightJob, { softSeconds, hardSeconds: seconds }: JobBegin): void {
    const { clock, processes } = this.#options;
    inFlight.beganAtMs ??= clock.nowMs();
    if (processes === undefined) return;
    if (softSeconds !== null && softSeconds > 0)
      inFlight.timers.push(clock.after(softSeconds * 1_000, () => processes.raiseSoftTimeLimit(inFlight.pid)));
    if (seconds !== null && seconds > 0)
      inFlight.timers.push(
        clock.after(seconds * 1_000, () => this.#stopJob(inFlight, { how: 'TimedOut', seconds }, hardTimeLimitGraceMs)),
      );
  }

  /** Each stage of a batch has the whole time limits. */
  #restartTimeLimits(inFlight: InFlightJob): void {
    for (const stop of inFlight.timers.splice(0)) stop();
    if (inFlight.begin !== undefined) this.#startTimeLimits(inFlight, inFlight.begin);
  }

  #stopJob(inFlight: InFlightJob, fate: ExitCause, graceMs: number): void {
    if (inFlight.isGone) return;
    inFlight.fate ??= fate;
    this.#options.processes?.stop(inFlight.pid, graceMs);
  }

  #end(end: JobEnd): void {
    const { local, clock, onEnd } = this.#options;
    const { job, pid, timers, deferred, beganAtMs = clock.nowMs() } = this.#inFlightJobOf(end);
    for (const stop of timers) stop();
    this.#inFlight.delete(end.tag);
    if (end.requeue === true) deferred.push({ ...job, requeues: job.requeues + 1 });
    else local.broker.python.release(end.tag);
    onEnd?.(end, { pid, ranMs: clock.nowMs() - beganAtMs });
    this.#makeDue(deferred);
  }

  #onControlRequest({ method, arguments: { task_id: ids, terminate } }: ControlRequest): void {
    if (method !== 'revoke') return;
    const revokedIds = new Set(ids as readonly string[]);
    for (const id of revokedIds) this.#revoked.add(id);
    this.waiting.release((begin) => this.#isRevoked(begin));
    if (terminate === true) this.#terminate(revokedIds);
  }

  #terminate(revokedIds: ReadonlySet<string>): void {
    for (const inFlight of this.#inFlight.values()) {
      const { id = '', stepId } = inFlight.begin ?? {};
      if (inFlight.beganAtMs !== undefined && (revokedIds.has(id) || revokedIds.has(stepId ?? id)))
        this.#stopJob(inFlight, { how: 'Terminated', signal: constants.signals.SIGTERM }, revokedGraceMs);
    }
  }

  #isRevoked({ id, stepId }: JobBegin): boolean {
    return this.#revoked.has(id) || this.#revoked.has(stepId ?? id);
  }

  #inFlightJobOf({ tag }: { readonly tag: string }): InFlightJob {
    const inFlight = this.#inFlight.get(tag);
    if (inFlight === undefined) throw new Error(`no Python process is running the message with delivery tag ${tag}`);
    return inFlight;
  }
}
