// The pool of worker threads (or child processes) that run task calls. It queues calls, starts threads on demand,
// reuses idle ones, and replaces those that die, reach their limits or have had an uncaught error.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import { withJournal } from '../../logs/call-output.ts';
import type { TaskCall } from '../../tasks/calls/call.ts';
import type { BackgroundError } from '../../tasks/errors/background-error.ts';
import type { TaskInfo } from '../../tasks/task-options.ts';
import { BlockedThreads } from './blocked-threads.ts';
import { QuickCallBatcher } from './quick-call-batcher.ts';
import type { CallRunner, CallSupport } from './call-runner.ts';
import { RECENT_REPLACEMENT_MS, ReplacementSchedule } from './replacement-schedule.ts';
import { ThreadTerminator } from './thread-terminator.ts';
import { ThreadSlot, type BatchEvents, type ThreadCall, type ThreadOptions } from './thread-slot.ts';

const shutdownReason = 'the worker is shutting down';
/** The delay before each retry. The modules have loaded before, so a failure may be transient. */
const LOAD_RETRY_DELAYS_MS = [500, 2_000];
/** The same after an uncaught error, whose cause may be a server that is down for minutes. */
const RECOVERY_RETRY_DELAYS_MS = [500, 2_000, 4_000, 8_000];
/** How often a worker without any thread tries to load while no call waits, so that its pod becomes ready again. */
const IDLE_RETRY_MS = 8_000;
/** How often a runner that cannot load at all requeues one call, and how many calls. */
const REQUEUE_LIMITS = { times: 3, calls: 1_000 };
/**
 * A new thread costs as much CPU time as thousands of quick calls, so calls first wait for a busy one. After one step,
 * one thread starts. While calls keep waiting, the number that may start at once doubles every `STEPS_TO_DOUBLE` steps.
 * A pause of the whole process counts as one step.
 */
const START_STEP_MS = 10;
const STEPS_TO_DOUBLE = 5;

/**
 * Runs each call in a thread that runs nothing else at the same time. Quick calls that arrive together share a thread,
 * one after the other (`QuickCallBatcher`). With `ownProcess` the same holds for processes, except that calls are never
 * batched.
 */
export class ThreadRunner implements CallRunner {
  tasks: readonly TaskInfo[] = [];
  readonly #options: ThreadOptions;
  /** All threads that have loaded and not exited, also those that are shutting down. */
  readonly #slots = new Set<ThreadSlot>();
  #idle: ThreadSlot[] = [];
  readonly #busy = new Set<ThreadSlot>();
  /** Blocked threads also count as busy. */
  readonly #blocked: BlockedThreads;
  readonly #terminator: ThreadTerminator;
  readonly #replacements: ReplacementSchedule;
  /** When a thread last ended because of an uncaught error. */
  #lastFaultMs = 0;
  /** How many threads are loading their tasks. */
  #starting = 0;
  readonly #batcher = new QuickCallBatcher();
  /** The calls that have no thread yet, oldest first. They get whichever thread is ready first, old or new. */
  #waiting: ThreadCall[] = [];
  #isDispatchScheduled = false;
  /** In how many steps in a row a call had to wait, however briefly. Short waits that recur need more threads too. */
  #waitedSteps = 0;
  #hasWaitedInStep = false;
  #stepTimer: NodeJS.Timeout | undefined;
  #isClosed = false;
  /** Set while the latest load has failed. */
  #idleRetry: NodeJS.Timeout | undefined;
  /** How often each call has been requeued since the last successful load, by task id. */
  readonly #requeues = new Map<string, number>();

  readonly #events: BatchEvents = {
    onDuration: (task, ms) => this.#batcher.recordDuration(task, ms),
    onReturned: (calls, behind) => {
      this.#batcher.recordStall(behind);
      this.#waiting.unshift(...calls);
      this.#dispatchSoon();
    },
    onRefused: (calls, slot) => {
      if (!slot.isDead) this.#blocked.add(slot);
      this.#waiting.unshift(...calls);
      this.#dispatchSoon();
    },
    done: (slot) => {
      this.#busy.delete(slot);
      this.#blocked.release(slot);
      if (slot.isFaulty) this.#lastFaultMs = Date.now();
      if (!slot.isDead && (slot.isFaulty || this.#hasReachedLimits(slot))) void this.#replace(slot);
      else if (!slot.isDead) this.#idle.push(slot);
      this.#dispatchSoon();
    },
  };

  private constructor(options: ThreadOptions, terminator: ThreadTerminator) {
    this.#options = options;
    this.#blocked = new BlockedThreads({ log: options.log, maxBlocked: Math.max(4, options.concurrency ?? 1) });
    this.#terminator = terminator;
    this.#replacements = new ReplacementSchedule(options.onReplacement);
  }

  /** Starts the first thread, which reports the available tasks. Throws `TasksUnusable`. */
  static async open(options: ThreadOptions): Promise<ThreadRunner> {
    const terminator = new ThreadTerminator({ log: options.log, onTooManyStuck: options.onTooManyStuck });
    const runner = new ThreadRunner(options, terminator);
    runner.tasks = (await runner.#addFirstThread()).modules.tasks;
    return runner;
  }

  /** A runner of the same tasks with other options. It starts nothing before its first call. */
  withOptions(options: ThreadOptions): ThreadRunner {
    return Object.assign(new ThreadRunner(options, this.#terminator), { tasks: this.tasks });
  }

  /** Any thread, even an idle one, may be in a call into native code, for which the exit of the process would wait. */
  get mayBlockExit(): boolean {
    return !this.#terminator.haveAllEnded;
  }

  /** Whether no thread is left, and the latest load has failed. */
  get isDown(): boolean {
    return this.#idleRetry !== undefined && this.#slots.size === 0;
  }

  run(call: TaskCall, originalSupport: CallSupport): Promise<Outcome> {
    const { batch } = originalSupport;
    if (batch !== undefined) return batch.join(call, originalSupport, (...all) => this.run(...all));
    // A child process cannot write to the journal, so its output is journaled here. What it writes after the end of its
    // call does not get here.
    const support =
      this.#options.ownProcess === true ? withJournal(originalSupport, call, () => false) : originalSupport;
    return new Promise((end) => {
      this.#waiting.push({ call, support, end });
      this.#dispatchSoon();
    });
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#dispatch();
    await Promise.all([...this.#slots].map((slot) => slot.shutDown(shutdownReason)));
  }

  /** Waits for the other calls of this tick, which may share a batch. */
  #dispatchSoon(): void {
    if (this.#isDispatchScheduled || this.#waiting.length === 0) return;
    this.#isDispatchScheduled = true;
    queueMicrotask(() => {
      this.#isDispatchScheduled = false;
      this.#dispatch();
    });
  }

  /** Gives waiting calls to idle threads, and starts threads for the rest. */
  #dispatch(): void {
    if (this.#isClosed) {
      for (const { end } of this.#waiting.splice(0))
        end({ kind: 'Lost', message: `Worker exited prematurely: ${shutdownReason}`, logMessage: shutdownReason });
    }
    const unserved: (readonly ThreadCall[])[] = [];
    this.#idle.sort((one, other) => one.callCount - other.callCount);
    for (const batch of this.#batchesOf(this.#waiting.splice(0))) {
      const slot = this.#takeIdle();
      if (slot === undefined) unserved.push(batch);
      else {
        this.#busy.add(slot);
        slot.run(withoutRevoked(batch), this.#events);
      }
    }
    this.#waiting = [...this.#waiting, ...unserved.flat()];
    if (unserved.length > 0) this.#startThreads(unserved.length);
  }

  #batchesOf(calls: readonly ThreadCall[]): readonly (readonly ThreadCall[])[] {
    const { tasks = Infinity, kibibytes = Infinity } = this.#options.limits ?? {};
    // The limits of a thread are only checked between batches, but must hold for each call.
    const areSingle = this.#options.ownProcess === true || Math.min(tasks, kibibytes) < Infinity;
    return areSingle ? calls.map((each) => [each]) : this.#batcher.split(calls);
  }

  #startThreads(waitingBatches: number): void {
    if (this.#blocked.isFull) return;
    const mayGetFreeSoon = this.#waitedSteps === 0 && this.#busy.size > this.#blocked.size;
    const allowed = mayGetFreeSoon ? 0 : 2 ** Math.floor(this.#waitedSteps / STEPS_TO_DOUBLE);
    while (this.#starting < Math.min(allowed, waitingBatches)) void this.#startThread();
    this.#hasWaitedInStep = true;
    this.#stepTimer ??= setTimeout(() => this.#endStep(), START_STEP_MS);
  }

  #endStep(): void {
    this.#waitedSteps = this.#hasWaitedInStep ? this.#waitedSteps + 1 : 0;
    this.#stepTimer = this.#hasWaitedInStep ? setTimeout(() => this.#endStep(), START_STEP_MS) : undefined;
    this.#hasWaitedInStep = false;
    this.#dispatch();
  }

  /** If the thread cannot load the tasks, the calls of the batch that has waited longest are requeued or lost. */
  async #startThread(): Promise<void> {
    this.#starting += 1;
    try {
      await this.#openWithRetries();
    } catch (error) {
      const { name, message } = error as Error;
      const noThread = `no ${this.#options.ownProcess === true ? 'process' : 'thread'} could be started for the task`;
      const [batch = [], ...others] = this.#batchesOf(this.#waiting);
      this.#waiting = others.flat();
      const lost = { kind: 'Lost', message: `${noThread}: ${message}`, logMessage: `${noThread} (${name})` } as const;
      const hasNoThread = this.#starting === 1 && this.#idle.length + this.#busy.size === 0;
      if (hasNoThread && !this.#isRecovering) this.#options.onCannotLoad?.();
      for (const { call, end } of withoutRevoked(batch)) end(this.#allowRequeue(call) ? { kind: 'Requeued' } : lost);
    }
    this.#starting -= 1;
    this.#dispatch();
  }

  /** Whether a load probably fails for the same reason as the recent uncaught error, which a restart would not cure. */
  get #isRecovering(): boolean {
    return Date.now() - this.#lastFaultMs < RECENT_REPLACEMENT_MS;
  }

  /** Without `onCannotLoad` the worker keeps taking calls that it cannot run, so they would circulate for ever. */
  #allowRequeue({ request: { id } }: TaskCall): boolean {
    if (this.#options.loads === undefined) return false;
    if (this.#isRecovering) return true;
    if (this.#options.onCannotLoad !== undefined || this.#idle.length + this.#busy.size > 0) return true;
    const times = this.#requeues.get(id) ?? 0;
    if (times >= REQUEUE_LIMITS.times || this.#requeues.size >= REQUEUE_LIMITS.calls) return false;
    this.#requeues.set(id, times + 1);
    return true;
  }

  async #openWithRetries(): Promise<void> {
    for (const pauseMs of this.#isRecovering ? RECOVERY_RETRY_DELAYS_MS : LOAD_RETRY_DELAYS_MS) {
      try {
        await this.#open();
        return;
      } catch {
        this.#options.log?.warn({}, 'an additional thread could not load the task modules; trying again');
      }
      await sleep(pauseMs);
      if (this.#waiting.length === 0) return;
    }
    await this.#open();
  }

  async #open(): Promise<void> {
    const opening = this.#addThread();
    try {
      await (this.#options.loads?.track(opening) ?? opening);
    } catch (error) {
      clearInterval(this.#idleRetry);
      this.#idleRetry = setInterval(() => this.#retryWhileIdle(), IDLE_RETRY_MS).unref();
      throw error;
    }
    clearInterval(this.#idleRetry);
    this.#idleRetry = undefined;
    this.#requeues.clear();
  }

  #retryWhileIdle(): void {
    const isNeeded = this.isDown && this.#options.onCannotLoad !== undefined && !this.#isClosed;
    if (isNeeded && this.#starting === 0) void this.#startThread();
  }

  /**
   * A thread has only a copy of the environment, and its time zone is that of the process when the thread starts. So if
   * the modules set `TZ`, the process takes it over, and the thread is replaced.
   */
  async #addFirstThread(): Promise<ThreadSlot> {
    const slot = await this.#addThread();
    const { timeZone } = slot.modules;
    if (timeZone === undefined || timeZone === process.env['TZ']) return slot;
    process.env['TZ'] = timeZone;
    if (this.#options.ownProcess === true) return slot;
    await slot.shutDown('the thread is being replaced');
    return this.#addThread();
  }

  async #addThread(): Promise<ThreadSlot> {
    const watch = this.#replacements.watch();
    const onBackgroundError = (error: BackgroundError): void => {
      this.#options.onBackgroundError(error);
      watch.onError(error);
    };
    const slot = await ThreadSlot.open({ ...this.#options, onBackgroundError }, this.#terminator);
    this.#slots.add(slot);
    void slot.exited.then(() => {
      this.#slots.delete(slot);
      watch.end();
    });
    // The runner may have been closed while the thread loaded its tasks.
    if (this.#isClosed) void slot.shutDown(shutdownReason);
    else this.#idle.push(slot);
    watch.onLoaded(() => this.#retire(slot));
    return slot;
  }

  /** Replaces a thread that has had an uncaught error, as soon as it has no call. False if it has ended already. */
  #retire(slot: ThreadSlot): boolean {
    if (slot.isDead) return false;
    slot.isFaulty = true;
    this.#idle = this.#idle.filter((each) => each !== slot);
    if (!this.#busy.has(slot)) this.#events.done(slot);
    return true;
  }

  #hasReachedLimits(slot: ThreadSlot): boolean {
    const { limits } = this.#options;
    return !this.#isClosed && limits !== undefined && slot.hasReachedLimits(limits);
  }

  /**
   * The new thread loads its tasks now, so that the next call need not wait. If that fails, the thread started for that
   * call reports why. The old thread ends first, because its modules may hold a port, a lock or a GPU's memory.
   */
  async #replace(slot: ThreadSlot): Promise<void> {
    this.#starting += 1;
    await slot.shutDown('the thread is being replaced');
    if (!this.#isClosed) await this.#open().catch(() => undefined);
    this.#starting -= 1;
    this.#dispatch();
  }

  /**
   * The thread that has run the most calls, whose code is the most likely to be compiled. A newer thread is slower at
   * first, so if it took over, calls would wait and start yet another.
   */
  #takeIdle(): ThreadSlot | undefined {
    let slot = this.#idle.pop();
    while (slot?.isDead === true) slot = this.#idle.pop();
    return slot;
  }
}

/** Ends the calls that were revoked while they waited for a thread, which may take seconds, and returns the others. */
function withoutRevoked(batch: readonly ThreadCall[]): readonly ThreadCall[] {
  const revoked = batch.filter(({ support }) => support.isRevoked());
  for (const { end } of revoked) end({ kind: 'Revoked', reason: 'terminated' });
  return revoked.length === 0 ? batch : batch.filter((each) => !revoked.includes(each));
}
