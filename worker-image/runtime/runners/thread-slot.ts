// One thread or child process of the pool (`thread-runner.ts`). It sends the thread a batch of calls, relays their
// logs, states and outcomes, and takes back the calls that have not started if the thread stalls or dies.
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import type { TaskCall } from '../../tasks/calls/call.ts';
import type { BackgroundError } from '../../tasks/errors/background-error.ts';
import { SHUTDOWN_TIMEOUT_MS } from '../../tasks/shut-down-modules.ts';
import { BatchGate } from '../../tasks/threads/batch-gate.ts';
import { packCalls } from '../../tasks/threads/packed-call.ts';
import { SharedResults } from '../../tasks/threads/shared-results.ts';
import type { FromTaskThread, LoadedModules, ToTaskThread } from '../../tasks/threads/thread-message.ts';
import type { CallSupport } from './call-runner.ts';
import type { ThreadTerminator } from './thread-terminator.ts';
import { ProcessEnded } from './process-ended.ts';
import type { Replacement } from './replacement-schedule.ts';
import { startThread, type TaskChannel } from './task-channel.ts';
import { TaskProcess } from './task-process.ts';
import { formatError, waitUntilLoaded, errorTypeOf } from './thread-loading.ts';
import type { WorkerLog } from '../worker-ports.ts';

/** After this time the calls that still wait in a batch go to other threads, and the results so far are read. */
const BATCH_TIMEOUT_MS = 10;
/**
 * A thread has a second to claim its batch. The second is counted in steps, so that a pause of the whole process, which
 * is not the thread's fault, costs it only one of them.
 */
const CLAIM_STEP_MS = 200;
const CLAIM_STEPS = 5;
/** The time for the shutdown hooks of a thread in which a task's code still runs, and must stop soon. */
const BUSY_SHUTDOWN_TIMEOUT_MS = 2_000;
/** Buffers with fewer bytes are copied, because Node's cost grows with the square of the number of transfers. */
const MIN_TRANSFER = 32 * 1024;

export interface ThreadOptions {
  /** The thread's script. */
  readonly url: URL;
  readonly tasksPath: string;
  /** Whether each thread is a process of its own. Default: false. */
  readonly ownProcess?: boolean;
  /** Whether what a process prints outside JavaScript becomes lines of its task's log. Default: it is printed here. */
  readonly logsOutput?: boolean;
  /** Whether `tasks` have their `parameters`. Default: false. */
  readonly reportsParameters?: boolean;
  /** Receives uncaught errors that make no call fail. */
  readonly onBackgroundError: (error: BackgroundError) => void;
  /** Called when threads are replaced because of such an error. */
  readonly onReplacement?: (replacement: Replacement) => void;
  /** Default: no limits. */
  readonly limits?: ThreadLimits;
  /** Gets warnings about threads that cannot be used. Default: none are logged. */
  readonly log?: Pick<WorkerLog, 'warn'>;
  /** How many calls may run at once. Default: 1. */
  readonly concurrency?: number;
  /** Called when so many threads cannot be terminated that only restarting the process helps. */
  readonly onTooManyStuck?: () => void;
  /** Reports the loads of further threads. With it, a call for which none can load is requeued instead of lost. */
  readonly loads?: { track<T>(loading: Promise<T>): Promise<T> };
  /** Called when no thread is left, and new ones keep failing to load. */
  readonly onCannotLoad?: (() => void) | undefined;
}

/** The number of tasks, and the memory, at which a thread is replaced. That never happens in the middle of a call. */
export interface ThreadLimits {
  readonly tasks: number;
  readonly kibibytes: number;
}

/** A call that is to run in a thread. */
export interface ThreadCall {
  readonly call: TaskCall;
  readonly support: CallSupport;
  readonly end: (outcome: Outcome) => void;
}

/** What a thread reports about a batch of calls. */
export interface BatchEvents {
  onDuration(task: string, ms: number): void;
  /** These calls have not started, and will not run in this thread. They waited behind a call of the task `behind`. */
  onReturned(calls: readonly ThreadCall[], behind: string): void;
  /**
   * The thread has started none of its batch: it is dead, or other code blocks it. `done` follows when that is over.
   */
  onRefused(calls: readonly ThreadCall[], slot: ThreadSlot): void;
  /** No call remains. The thread may be dead. */
  done(slot: ThreadSlot): void;
}

type CallEnd = Omit<FromTaskThread & { readonly kind: 'Ended' }, 'kind' | 'n'>;

/** The memory that the main thread shares with a task thread. */
interface SharedMemory {
  readonly gate: BatchGate;
  readonly results: SharedResults;
}

/** One thread or process that has loaded the tasks and runs one call at a time. When it dies, only that call is lost. */
export class ThreadSlot {
  readonly modules: LoadedModules;
  readonly exited: Promise<unknown>;
  /** Set by an uncaught error, once the thread is to run no further batch. */
  isFaulty = false;
  readonly #worker: TaskChannel;
  readonly #gate: BatchGate;
  readonly #results: SharedResults;
  readonly #terminator: ThreadTerminator;
  /** The calls that have not ended. The first one has the number `#firstCallNumber`. */
  #batch: ThreadCall[] = [];
  #events: BatchEvents | undefined;
  #timer: NodeJS.Timeout | undefined;
  #firstCallNumber = 0;
  /** The number of the latest call that is known to have started. All calls before it have ended. */
  #latestStarted = 0;
  /** How many calls the thread was given. */
  #callCount = 0;
  #kibibytes = 0;
  #lastTask: string | undefined;
  /** Set once the thread has died: the outcome of the call that it was running. */
  #death: Outcome | undefined;
  #shutdown: Promise<void> | undefined;

  private constructor(
    worker: TaskChannel,
    { gate, results }: SharedMemory,
    modules: LoadedModules,
    terminator: ThreadTerminator,
  ) {
    this.#worker = worker;
    this.#terminator = terminator;
    this.#gate = gate;
    this.#results = results;
    this.modules = modules;
    this.exited = new Promise((resolve) => void worker.once('exit', resolve));
    worker.on('message', (message: FromTaskThread) => this.#onMessage(message));
    worker.on('error', (error) => {
      const isOutOfMemory = (error as { readonly code?: unknown }).code === 'ERR_WORKER_OUT_OF_MEMORY';
      const logMessage = `its thread ended with ${errorTypeOf(error)}`;
      if (error instanceof ProcessEnded) this.#death ??= error.lost;
      this.#markDead(`its thread ended with ${formatError(error)}`, { logMessage, isOutOfMemory });
      // An error may overtake the messages that end earlier calls. They all arrive before `exit`.
      if (this.#batch.length === 1) this.#loseCalls();
    });
    worker.on('exit', (code) => {
      this.#markDead(`its thread ended with code ${code}`);
      this.#loseCalls();
    });
  }

  /** Throws `TasksUnusable` when the modules cannot be loaded. */
  static async open(options: ThreadOptions, terminator: ThreadTerminator): Promise<ThreadSlot> {
    const {
      url,
      tasksPath,
      onBackgroundError,
      limits,
      reportsParameters,
      ownProcess = false,
      logsOutput = false,
    } = options;
    const gate = new BatchGate();
    const settings = { tasksPath, reportsMemory: Number.isFinite(limits?.kibibytes), reportsParameters };
    const results = new SharedResults();
    const worker: TaskChannel = ownProcess
      ? new TaskProcess({ url, settings, gate, logsOutput })
      : startThread(url, settings, gate, results);
    if (!ownProcess) terminator.watch(worker);
    worker.on('message', (message: FromTaskThread) => {
      if (message.kind === 'Left') onBackgroundError(message.error);
      if (message.kind === 'Printed' && message.stream !== undefined) process[message.stream].write(message.text);
    });
    try {
      return new ThreadSlot(worker, { gate, results }, await waitUntilLoaded(worker), terminator);
    } catch (error) {
      void terminator.end(worker, undefined);
      throw error;
    }
  }

  /** The task of the call that began last. */
  get lastTask(): string | undefined {
    return this.#lastTask;
  }

  get callCount(): number {
    return this.#callCount;
  }

  get isDead(): boolean {
    return this.#death !== undefined;
  }

  /** Whether the thread has reached a limit, and has to be replaced. */
  hasReachedLimits({ tasks, kibibytes }: ThreadLimits): boolean {
    return this.#callCount >= tasks || this.#kibibytes >= kibibytes;
  }

  /** Runs a batch of calls, which may be empty, one after the other. The thread has to be alive and free. */
  run(batch: readonly ThreadCall[], events: BatchEvents): void {
    this.#batch = [...batch];
    this.#events = events;
    if (batch.length === 0) {
      this.#advance();
      return;
    }
    // Whatever blocks or kills a new thread comes from the task modules, and would do the same to the next. So a new
    // thread's first call is never taken back.
    const isNew = this.#callCount === 0;
    this.#firstCallNumber = this.#callCount + 1;
    this.#callCount += batch.length;
    this.#results.clear();
    this.#gate.open(isNew ? this.#firstCallNumber + 1 : this.#firstCallNumber);
    this.#post({ kind: 'Line', n: this.#firstCallNumber, calls: packCalls(batch.map(({ call }) => call)) });
    if (isNew) this.#beginBatch();
    else this.#awaitClaim(CLAIM_STEPS);
  }

  /** Ends the thread after the clean-up of its modules. A call that still runs is lost. */
  async shutDown(why: string, isBusy = this.#events !== undefined): Promise<void> {
    if (!this.isDead) {
      this.#markDead(why);
      const timeoutMs = isBusy ? BUSY_SHUTDOWN_TIMEOUT_MS : SHUTDOWN_TIMEOUT_MS;
      this.#shutdown = this.#terminator.shutDown(this.#worker, this.#lastTask, timeoutMs);
    }
    await this.#shutdown;
    this.#loseCalls();
  }

  /** Terminates the thread, whatever it is doing. Its call is lost. */
  async kill(why: string): Promise<void> {
    this.#markDead(why);
    // A process dies immediately, so its call can wait for its last output. A thread may take long.
    if (!(this.#worker instanceof TaskProcess)) this.#loseCalls();
    await this.#terminator.end(this.#worker, this.#lastTask);
    this.#loseCalls();
  }

  #awaitClaim(steps: number): void {
    if (steps === 0) this.#reclaimUnstarted();
    else this.#timer = setTimeout(() => this.#awaitClaim(steps - 1), CLAIM_STEP_MS);
  }

  #beginBatch(): void {
    clearTimeout(this.#timer);
    if (this.#batch.length > 1) this.#timer = setTimeout(() => this.#reclaimUnstarted(), BATCH_TIMEOUT_MS);
    this.#advance();
  }

  /** Call this when the first call of the batch has started, or when none remains. */
  #advance(): void {
    const [first] = this.#batch;
    if (first === undefined) {
      clearTimeout(this.#timer);
      const events = this.#events;
      this.#events = undefined;
      events?.done(this);
      return;
    }
    const n = this.#firstCallNumber;
    this.#lastTask = first.call.request.task;
    first.support.begin();
    first.support.onStop((reason) => {
      if (this.#batch[0] === first) this.#post({ kind: 'Abort', n, reason });
    });
    first.support.onKill(() => {
      if (this.#batch[0] !== first) return;
      this.#reclaimUnstarted();
      // If a later call has started, this one has ended, and the thread belongs to that call.
      if (this.#batch[0] !== first || this.#batch.length > 1) return;
      first.support.runsUntil?.(this.exited);
      void this.kill('the task was terminated');
    });
  }

  /** Returns the calls that the thread has not started to the pool, and ends those that it has finished. */
  #reclaimUnstarted(): void {
    const unclaimed = this.#gate.close();
    if (unclaimed === Infinity) return;
    const unstarted = this.#batch.splice(unclaimed - this.#firstCallNumber);
    const before = this.#batch.at(-1);
    if (unstarted.length > 0) {
      if (before === undefined) this.#events?.onRefused(unstarted, this);
      else this.#events?.onReturned(unstarted, before.call.request.task);
    }
    this.#collectSharedResults(unclaimed - 1);
  }

  /** Ends the calls before `begun` whose results are in shared memory, up to the first that has sent a message instead. */
  #collectSharedResults(begun: number): void {
    this.#latestStarted = Math.max(this.#latestStarted, begun);
    while (this.#firstCallNumber < this.#latestStarted) {
      const [first] = this.#batch;
      const shared = first && this.#results.read(this.#firstCallNumber);
      if (first === undefined || shared === undefined) return;
      const outcome = { kind: 'Succeeded', resultText: shared.resultText } as const;
      this.#end(first, { outcome, goesOn: false, kibibytes: this.#kibibytes, tookMs: shared.tookMs });
    }
  }

  #post(message: ToTaskThread): void {
    this.#worker.postMessage(message);
  }

  #onMessage(message: FromTaskThread): void {
    if (message.kind === 'Free') this.#advance();
    if (!('n' in message)) return;
    const { n } = message;
    this.#collectSharedResults(n);
    const [first] = this.#batch;
    // Code that still runs after its call has ended may send messages. They are ignored.
    if (first === undefined || n !== this.#firstCallNumber) return;
    if (message.kind === 'Began') this.#beginBatch();
    if (message.kind === 'Ended') this.#end(first, message);
    else this.#relay(first, message);
    this.#collectSharedResults(n);
  }

  #relay({ support }: ThreadCall, message: FromTaskThread): void {
    if (message.kind === 'Log') support.log(message.level, message.message, message.fields);
    if (message.kind === 'Printed') support.print?.(message.text);
    if (message.kind === 'HasValues') support.hasValues?.();
    if (message.kind === 'Question') {
      const { n, question, request } = message;
      void support.requestValues?.(request).then((answer) => {
        const tensors = answer.kind === 'Stored' && 'tensors' in answer.content ? answer.content.tensors : [];
        const transfer = tensors.flatMap(({ data }) =>
          data.length < MIN_TRANSFER ? [] : (data.buffer as ArrayBuffer),
        );
        if (!this.isDead) this.#worker.postMessage({ kind: 'Answer', n, question, answer }, transfer);
      });
    }
    if (message.kind === 'State') {
      const { n, state, name, metaText } = message;
      void support.updateState(name, metaText).then(() => {
        if (!this.isDead) this.#post({ kind: 'Stored', n, state });
      });
    }
  }

  #end({ call, end }: ThreadCall, { outcome, goesOn, kibibytes, tookMs }: CallEnd): void {
    this.#kibibytes = kibibytes;
    this.#events?.onDuration(call.request.task, tookMs);
    if (goesOn) {
      this.isFaulty = true;
      void this.shutDown('a task in this thread failed, but its code kept running', true);
    }
    this.#batch.shift();
    this.#firstCallNumber += 1;
    end(outcome);
    this.#advance();
  }

  /** `logMessage` is the reason as the log may show it, without the user's data. Only the first reason counts. */
  #markDead(why: string, { logMessage = why, isOutOfMemory = false } = {}): void {
    this.#death ??= { kind: 'Lost', message: `Worker exited prematurely: ${why}`, logMessage, isOutOfMemory };
    this.#reclaimUnstarted();
  }

  #loseCalls(): void {
    if (this.#death === undefined) return;
    for (const { end } of this.#batch.splice(0)) end(this.#death);
    this.#advance();
  }
}
