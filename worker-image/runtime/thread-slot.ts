// One thread or child process of the pool (`thread-runner.ts`). It sends the thread a batch of calls, relays their
// logs, states and outcomes, and takes back the calls that have not started if the thread stalls or dies.
import type { Outcome } from '#core/execution/outcome.ts';
import type { TaskCall } from '../tasks/call.ts';
import type { LeftError } from '../tasks/left-error.ts';
import { BatchGate } from '../tasks/line-gate.ts';
import { packCall } from '../tasks/packed-call.ts';
import { SharedResults } from '../tasks/shared-results.ts';
import type { TaskInfo } from '../tasks/task-options.ts';
import type { FromTaskThread, ToTaskThread } from '../tasks/thread-message.ts';
import type { CallSupport } from './call-runner.ts';
import type { EndingThreads } from './ending-threads.ts';
import { ProcessEnded } from './process-ended.ts';
import { startThread, type TaskChannel } from './task-channel.ts';
import { TaskProcess } from './task-process.ts';
import { describe, firstWord, typeOf } from './thread-loading.ts';
import type { WorkerLog } from './worker-ports.ts';

/** After this time the calls that still wait in a batch go to other threads, and the results so far are read. */
const PATIENCE_MS = 10;
/**
 * A thread has a second to claim its batch. The second is counted in steps, so that a pause of the whole process, which
 * is not the thread's fault, costs it only one of them.
 */
const CLAIM_STEP_MS = 200;
const CLAIM_STEPS = 5;

export interface ThreadOptions {
  /** The thread's script. */
  readonly url: URL;
  readonly tasksPath: string;
  /** Whether each thread is a process of its own. Default: false. */
  readonly ownProcess?: boolean;
  /** Whether what a process prints outside JavaScript becomes lines of its task's log. Default: it is printed here. */
  readonly logsOutput?: boolean;
  /** Receives uncaught errors that make no call fail. */
  readonly onLeft: (error: LeftError) => void;
  /** Default: no limits. */
  readonly limits?: ThreadLimits;
  /** Gets warnings about threads that cannot be used. Default: none are logged. */
  readonly log?: Pick<WorkerLog, 'warn'>;
  /** How many calls may run at once. Default: 1. */
  readonly concurrency?: number;
  /** Called when so many threads cannot be terminated that only restarting the process helps. */
  readonly onClogged?: () => void;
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
  took(task: string, ms: number): void;
  /** These calls have not started, and will not run in this thread. They waited behind a call of the task `behind`. */
  returned(calls: readonly ThreadCall[], behind: string): void;
  /**
   * The thread has started none of its batch: it is dead, or other code blocks it. `done` follows when that is over.
   */
  refused(calls: readonly ThreadCall[], slot: ThreadSlot): void;
  /** No call remains. The thread may be dead. */
  done(slot: ThreadSlot): void;
}

type Ended = Omit<FromTaskThread & { readonly kind: 'Ended' }, 'kind' | 'n'>;

/** The memory that the main thread shares with a task thread. */
interface Shared {
  readonly gate: BatchGate;
  readonly results: SharedResults;
}

/** One thread or process that has loaded the tasks and runs one call at a time. When it dies, only that call is lost. */
export class ThreadSlot {
  readonly tasks: readonly TaskInfo[];
  readonly #worker: TaskChannel;
  readonly #gate: BatchGate;
  readonly #results: SharedResults;
  readonly #ending: EndingThreads;
  /** The calls that have not ended. The first one has the number `#n`. */
  #batch: ThreadCall[] = [];
  #events: BatchEvents | undefined;
  #patience: NodeJS.Timeout | undefined;
  #n = 0;
  /** The number of the latest call that is known to have started. All calls before it have ended. */
  #begun = 0;
  /** How many calls the thread was given. */
  #calls = 0;
  #kibibytes = 0;
  #lastTask: string | undefined;
  /** Set once the thread has died: the outcome of the call that it was running. */
  #death: Outcome | undefined;

  private constructor(
    worker: TaskChannel,
    { gate, results }: Shared,
    tasks: readonly TaskInfo[],
    ending: EndingThreads,
  ) {
    this.#worker = worker;
    this.#ending = ending;
    this.#gate = gate;
    this.#results = results;
    this.tasks = tasks;
    worker.on('message', (message: FromTaskThread) => this.#onMessage(message));
    worker.on('error', (error) => {
      const isOutOfMemory = (error as { readonly code?: unknown }).code === 'ERR_WORKER_OUT_OF_MEMORY';
      const told = `its thread ended with ${typeOf(error)}`;
      if (error instanceof ProcessEnded) this.#death ??= error.lost;
      this.#die(`its thread ended with ${describe(error)}`, { told, isOutOfMemory });
      // An error may overtake the messages that end earlier calls. They all arrive before `exit`.
      if (this.#batch.length === 1) this.#loseCalls();
    });
    worker.on('exit', (code) => {
      this.#die(`its thread ended with code ${code}`);
      this.#loseCalls();
    });
  }

  /** Throws `TasksUnusable` when the modules cannot be loaded. */
  static async open(options: ThreadOptions, ending: EndingThreads): Promise<ThreadSlot> {
    const { url, tasksPath, onLeft, limits, ownProcess = false, logsOutput = false } = options;
    const [gate, settings] = [new BatchGate(), { tasksPath, tellsMemory: Number.isFinite(limits?.kibibytes) }];
    const results = new SharedResults();
    const worker: TaskChannel = ownProcess
      ? new TaskProcess({ url, settings, gate, logsOutput })
      : startThread(url, settings, gate, results);
    if (!ownProcess) ending.watch(worker);
    worker.on('message', (message: FromTaskThread) => {
      if (message.kind === 'Left') onLeft(message.error);
      if (message.kind === 'Printed' && message.stream !== undefined) process[message.stream].write(message.text);
    });
    try {
      return new ThreadSlot(worker, { gate, results }, await firstWord(worker), ending);
    } catch (error) {
      void ending.end(worker, undefined);
      throw error;
    }
  }

  /** The task of the call that began last. */
  get lastTask(): string | undefined {
    return this.#lastTask;
  }

  get isDead(): boolean {
    return this.#death !== undefined;
  }

  /** Whether the thread has reached a limit, and has to be replaced. */
  isSpent({ tasks, kibibytes }: ThreadLimits): boolean {
    return this.#calls >= tasks || this.#kibibytes >= kibibytes;
  }

  /** Runs a batch of calls, which may be empty, one after the other. The thread has to be alive and free. */
  run(batch: readonly ThreadCall[], events: BatchEvents): void {
    this.#batch = [...batch];
    this.#events = events;
    if (batch.length === 0) {
      this.#goOn();
      return;
    }
    // Whatever blocks or kills a new thread comes from the task modules, and would do the same to the next. So a new
    // thread's first call is never taken back.
    const isNew = this.#calls === 0;
    this.#n = this.#calls + 1;
    this.#calls += batch.length;
    this.#results.clear();
    this.#gate.open(isNew ? this.#n + 1 : this.#n);
    this.#post({ kind: 'Line', n: this.#n, calls: batch.map(({ call }) => packCall(call)) });
    if (isNew) this.#beginBatch();
    else this.#awaitClaim(CLAIM_STEPS);
  }

  /** Terminates the thread, whatever it is doing. Its call is lost. */
  async kill(why: string): Promise<void> {
    this.#die(why);
    // A process dies immediately, so its call can wait for its last output. A thread may take long.
    if (!(this.#worker instanceof TaskProcess)) this.#loseCalls();
    await this.#ending.end(this.#worker, this.#lastTask);
    this.#loseCalls();
  }

  #awaitClaim(steps: number): void {
    if (steps === 0) this.#takeBack();
    else this.#patience = setTimeout(() => this.#awaitClaim(steps - 1), CLAIM_STEP_MS);
  }

  #beginBatch(): void {
    clearTimeout(this.#patience);
    if (this.#batch.length > 1) this.#patience = setTimeout(() => this.#takeBack(), PATIENCE_MS);
    this.#goOn();
  }

  /** Call this when the first call of the batch has started, or when none remains. */
  #goOn(): void {
    const [first] = this.#batch;
    if (first === undefined) {
      clearTimeout(this.#patience);
      const events = this.#events;
      this.#events = undefined;
      events?.done(this);
      return;
    }
    const n = this.#n;
    this.#lastTask = first.call.request.task;
    first.support.begin();
    first.support.onStop((reason) => {
      if (this.#batch[0] === first) this.#post({ kind: 'Abort', n, reason });
    });
    first.support.onCut(() => {
      if (this.#batch[0] !== first) return;
      this.#takeBack();
      // If a later call has started, this one has ended, and the thread belongs to that call.
      if (this.#batch[0] === first && this.#batch.length === 1) void this.kill('its time was over');
    });
  }

  /** Returns the calls that the thread has not started to the pool, and ends those that it has finished. */
  #takeBack(): void {
    const unclaimed = this.#gate.close();
    if (unclaimed === Infinity) return;
    const left = this.#batch.splice(unclaimed - this.#n);
    const before = this.#batch.at(-1);
    if (left.length > 0) {
      if (before === undefined) this.#events?.refused(left, this);
      else this.#events?.returned(left, before.call.request.task);
    }
    this.#endBefore(unclaimed - 1);
  }

  /** Ends the calls before `begun` whose results are in shared memory, up to the first that has sent a message instead. */
  #endBefore(begun: number): void {
    this.#begun = Math.max(this.#begun, begun);
    while (this.#n < this.#begun) {
      const [first] = this.#batch;
      const shared = first && this.#results.read(this.#n);
      if (first === undefined || shared === undefined) return;
      const outcome = { kind: 'Succeeded', resultText: shared.resultText } as const;
      this.#end(first, { outcome, goesOn: false, kibibytes: this.#kibibytes, tookMs: shared.tookMs });
    }
  }

  #post(message: ToTaskThread): void {
    this.#worker.postMessage(message);
  }

  #onMessage(message: FromTaskThread): void {
    if (message.kind === 'Free') this.#goOn();
    if (!('n' in message)) return;
    const { n } = message;
    this.#endBefore(n);
    const [first] = this.#batch;
    // Code that still runs after its call has ended may send messages. They are ignored.
    if (first === undefined || n !== this.#n) return;
    if (message.kind === 'Began') this.#beginBatch();
    if (message.kind === 'Ended') this.#end(first, message);
    else this.#passOn(first, message);
    this.#endBefore(n);
  }

  #passOn({ support }: ThreadCall, message: FromTaskThread): void {
    if (message.kind === 'Log') support.log(message.level, message.message, message.fields);
    if (message.kind === 'Printed') support.print?.(message.text);
    if (message.kind === 'HasValues') support.hasValues?.();
    if (message.kind === 'Question') {
      const { n, question, asked } = message;
      void support.askForValues?.(asked).then((answer) => {
        if (!this.isDead) this.#post({ kind: 'Answer', n, question, answer });
      });
    }
    if (message.kind === 'State') {
      const { n, state, name, metaText } = message;
      void support.updateState(name, metaText).then(() => {
        if (!this.isDead) this.#post({ kind: 'Stored', n, state });
      });
    }
  }

  #end({ call, end }: ThreadCall, { outcome, goesOn, kibibytes, tookMs }: Ended): void {
    this.#kibibytes = kibibytes;
    this.#events?.took(call.request.task, tookMs);
    if (goesOn) this.#die('its call had failed and went on');
    this.#batch.shift();
    this.#n += 1;
    end(outcome);
    this.#goOn();
    if (goesOn) void this.#ending.end(this.#worker, this.#lastTask);
  }

  /** `told` is the reason as the log may show it, without the user's data. Only the first reason counts. */
  #die(why: string, { told = why, isOutOfMemory = false } = {}): void {
    this.#death ??= { kind: 'Lost', message: `Worker exited prematurely: ${why}`, told, isOutOfMemory };
    this.#takeBack();
  }

  #loseCalls(): void {
    if (this.#death === undefined) return;
    for (const { end } of this.#batch.splice(0)) end(this.#death);
    this.#goOn();
  }
}
