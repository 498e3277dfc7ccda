// Executes the tasks of a worker and tracks those that are running. It picks the runner (inline, or thread or process),
// reports `STARTED` and custom states, captures logs and traces, stores large results, and stops tasks that are revoked
// or whose message was lost.
import { ChurnMap } from '#core/base/churn-map.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { referenceArgumentsHeader } from '#core/celery/values/large-value.ts';
import { decodeMapCall } from '#core/celery/map-call.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import { maxDeathsHeader, type TaskMessage } from '#core/celery/task-message.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { formatLogLine } from '../logs/format-log-line.ts';
import type { TaskCall } from '../tasks/calls/call.ts';
import { isMap } from '../tasks/calls/run-map.ts';
import type { TaskInfo } from '../tasks/task-options.ts';
import type { Overlap } from './batching/overlap.ts';
import type { CallSupport, RunsBatch } from './runners/call-runner.ts';
import { LargeValues } from './large-values.ts';
import { DeferredStartReports } from './reporting/deferred-start-reports.ts';
import { taskCallOf, TaskExecution } from './task-execution.ts';
import { StateWriter } from './state-writer.ts';
import { reportToThrottle, type ThrottlePorts } from './throttled-calls.ts';
import { TaskSpan } from './reporting/task-span.ts';
import { TaskCounters } from './reporting/task-counters.ts';
import type { WorkerPorts, WorkerSettings } from './worker-ports.ts';

export type TaskExecutorPorts = Pick<
  WorkerPorts,
  | 'results'
  | 'threads'
  | 'inline'
  | 'tasks'
  | 'tally'
  | 'log'
  | 'nowMs'
  | 'after'
  | 'values'
  | 'joins'
  | 'tracing'
  | 'newId'
  | 'logs'
> &
  ThrottlePorts;

interface StartReport {
  readonly message: TaskMessage;
  readonly states: StateWriter;
  /** When to store `STARTED`: true immediately, false never, undefined after the task has run for a second. */
  readonly isTracked: boolean | undefined;
}

export class TaskExecutor {
  readonly tally: TaskCounters;
  readonly #ports: TaskExecutorPorts;
  readonly #settings: WorkerSettings;
  readonly #running = new ChurnMap<string, TaskExecution>();
  /**
   * Tags of running tasks whose messages now belong to other workers. If such a task succeeds, its result is still
   * stored. Any other outcome is ignored.
   */
  readonly #lost = new Set<string>();
  #isDraining = false;
  readonly #deferredStarts: DeferredStartReports;
  readonly #values: LargeValues;
  readonly #overlap: Overlap | undefined;

  constructor(ports: TaskExecutorPorts, settings: WorkerSettings, overlap?: Overlap) {
    this.#overlap = overlap;
    this.tally = ports.tally ?? new TaskCounters();
    this.#ports = ports;
    this.#settings = settings;
    this.#deferredStarts = new DeferredStartReports(ports);
    this.#values = new LargeValues(ports);
  }

  get running(): readonly TaskExecution[] {
    return [...this.#running.values()];
  }

  /**
   * Runs a task in this worker. `message` is the delivery's own message, or a call that the delivery asks for, such as
   * an errback. Never rejects.
   */
  async run(delivery: Delivery, message: TaskMessage, calledBy = message.id, batch?: RunsBatch): Promise<Outcome> {
    const info = this.#infoOf(message);
    const running = new TaskExecution(message, calledBy, this.#ports);
    const states = new StateWriter((text) => this.#store(message.id, text));
    this.#running.set(delivery.tag, running);
    this.tally.began(message.task);
    const isTracked = message.ignoreResult === true ? false : (info?.trackStarted ?? this.#settings.trackStarted);
    this.#reportStart(delivery, { message, states, isTracked });
    try {
      const refused = this.#values.refusalOf(message);
      if (refused !== undefined) return refused;
      const outcome = await this.#call(delivery, info, {
        running,
        support: this.#supportOf(delivery, running, states, batch),
      });
      if (outcome.kind !== 'Succeeded') return this.#closeLog(running, escalated(message, outcome));
      if (this.#ports.values === undefined) return this.#closeLog(running, outcome);
      return this.#closeLog(
        running,
        await this.#values.store(message, outcome, this.#ports.nowMs() - running.startedMs),
      );
    } finally {
      this.#deferredStarts.ended(delivery.tag);
      running.end();
      // Wait for a state that is being stored: it would otherwise replace the result.
      const closing = states.close();
      if (closing !== undefined) await closing;
      this.#running.delete(delivery.tag);
      this.tally.ended();
    }
  }

  fetchAhead(delivery: Delivery, message: TaskMessage): void {
    void this.#overlap?.fetchAhead(delivery, message, (request) => this.#values.fetchFor(message, request));
  }

  /**
   * Converts the outcome of a primary call into that of a duplicate, whose own run gets a large result stored. Never
   * rejects.
   */
  async adopt(message: TaskMessage, outcome: Outcome): Promise<Outcome> {
    return outcome.kind === 'Succeeded' ? await this.#values.adopt(message, outcome) : outcome;
  }

  /** Ends the attempt's log. The task's code may keep running, but what it then writes is not stored. */
  #closeLog(running: TaskExecution, outcome: Outcome): Outcome {
    running.isLogClosed = true;
    this.#ports.logs?.ended(running, outcome);
    return outcome;
  }

  /** Makes the call within a span of its own, if tracing is enabled. */
  async #call(
    delivery: Delivery,
    info: TaskInfo | undefined,
    { running, support }: { readonly running: TaskExecution; readonly support: CallSupport },
  ): Promise<Outcome> {
    const { message } = running;
    const runner = info?.inline === true ? this.#ports.inline : this.#ports.threads;
    const span = TaskSpan.begin(message, this.#ports);
    const call = taskCallOf(span?.message ?? message, this.#settings.hostname, this.#ports.logs?.begin(running));
    this.#overlap?.began(delivery, message);
    const outcome = running.correctOutcome(await runner.run(call, support));
    if (running.isRevoked) await running.untilStopped();
    span?.end(outcome, this.#ports.nowMs());
    this.#overlap?.returned(delivery, running, outcome);
    return this.#reportToThrottle(delivery, { call, running, support }, outcome);
  }

  /** A batch reports its own runs, and an errback in a carrier has no message of its own. */
  #reportToThrottle(
    { queue }: Delivery,
    {
      call,
      running,
      support,
    }: { readonly call: TaskCall; readonly running: TaskExecution; readonly support: CallSupport },
    outcome: Outcome,
  ): Promise<Outcome> | Outcome {
    if (support.batch !== undefined || running.calledBy !== running.message.id) return outcome;
    return reportToThrottle({ queue, calls: [call], beganMs: running.startedMs }, outcome, this.#ports) ?? outcome;
  }

  /**
   * Call this when a message no longer belongs to this worker. Asks its task to stop. Returns true if the task runs
   * here.
   */
  lose(tag: string): boolean {
    const running = this.#running.get(tag);
    if (running === undefined) return false;
    this.#lost.add(tag);
    running.stop('MessageLost');
    if (this.#isDraining) running.killAfterGrace();
    return true;
  }

  /** The worker is draining. It does not wait for tasks whose messages now belong to other workers. */
  beginDrain(): void {
    this.#isDraining = true;
    for (const tag of this.#lost) this.#running.get(tag)?.killAfterGrace();
  }

  /**
   * Whether the message was lost to another worker while its task ran. This clears the flag, so call it only once, when
   * the task has ended.
   */
  takeLost(tag: string): boolean {
    return this.#lost.delete(tag);
  }

  /** Revokes the running tasks that these messages called. Returns the ids of the messages for which it found one. */
  terminate(ids: ReadonlySet<string>): readonly string[] {
    const found = this.running.filter(({ calledBy }) => ids.has(calledBy));
    for (const running of found) running.revoke();
    return found.map(({ calledBy }) => calledBy);
  }

  #reportStart({ tag }: Delivery, { message, states, isTracked }: StartReport): void {
    if (isTracked === false) return;
    const report = (): void => {
      // A state that the task itself reported says more than `STARTED`.
      if (!states.isUsed && !this.#lost.has(tag))
        void states.write(this.#stateText(message, 'STARTED', this.#startedMeta()));
    };
    if (isTracked === true) report();
    else this.#deferredStarts.began(tag, report);
  }

  /** The options of a task. For Celery's map they are those of the task that it calls. */
  #infoOf(message: TaskMessage): TaskInfo | undefined {
    const { tasks } = this.#ports;
    if (!isMap(message.task)) return tasks.get(message.task);
    const map = decodeMapCall(message.kwargsText);
    return map.ok ? tasks.get(map.value.call.task) : undefined;
  }

  #supportOf(delivery: Delivery, running: TaskExecution, states: StateWriter, batch?: RunsBatch): CallSupport {
    const { message } = running;
    const { log, logs } = this.#ports;
    return {
      batch,
      begin: () => (message.headers.has(referenceArgumentsHeader) ? undefined : running.begin()),
      hasValues: () => running.begin(),
      requestValues: (request) =>
        this.#overlap?.takeFetched(delivery, request) ?? this.#values.fetchFor(message, request),
      updateState: async (state, metaText) => {
        if (!this.#lost.has(delivery.tag)) await states.write(this.#stateText(message, state, metaText));
      },
      log: (level, text, fields) => {
        log[level]({ ...fields, task: message.task, taskId: message.id }, text);
        if (!running.isLogClosed) logs?.add(running, formatLogLine(level, text, fields));
      },
      print: (text) => {
        if (!running.isLogClosed) logs?.add(running, text);
      },
      signal: () => running.signal,
      isRevoked: () => running.isRevoked,
      onStop: (call) => running.onStop(call),
      onKill: (call) => running.onKill(call),
      runsUntil: (stopped) => void (running.codeStopped = stopped),
    };
  }

  async #store(id: string, text: string): Promise<void> {
    try {
      await this.#ports.results.store([{ id, text }]);
    } catch (error) {
      this.#ports.log.warn({ taskId: id, error: (error as Error).message }, 'the state of a task could not be stored');
    }
  }

  #startedMeta(): JsonText {
    return stringifyJson({ pid: process.pid, hostname: this.#settings.hostname });
  }

  #stateText({ id, group: groupId, parentId }: TaskMessage, status: string, resultText: JsonText): string {
    const worker = this.#settings.hostname;
    return encodeResultMeta({ id, status, resultText, children: [], dateDone: null, groupId, parentId, worker });
  }
}

/**
 * The outcome of a task that needs more memory than a thread may have. If its `retry.escalateTo` names other workers, they
 * try it next, as after the death of a whole worker. Otherwise it would only be lost here again.
 */
function escalated(message: TaskMessage, outcome: Outcome): Outcome {
  if (outcome.kind !== 'Lost' || outcome.isOutOfMemory !== true || !message.headers.has(maxDeathsHeader))
    return outcome;
  const { cause = 'out of memory (the heap limit of its thread)' } = outcome;
  return { kind: 'Poisonous', deaths: 1, cause, isTriedElsewhere: true };
}
