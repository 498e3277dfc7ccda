// The control state of one running task: its abort signal, its soft and hard time limits, and its revocation. It also
// builds the call, with the request that the task's code sees.
import { limits } from '#core/base/limits.ts';
import { uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { replacedCallsHeader } from '#core/celery/headers/running-primary.ts';
import { keyHeader, type TaskMessage } from '#core/celery/task-message.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import { decodeString } from '#core/celery/signature.ts';
import type { CallLogging, TaskCall } from '../tasks/calls/call.ts';
import { stopError, type StopReason } from '../tasks/errors/stop-error.ts';
import { decodeValue } from '../tasks/values/typed-value.ts';
import type { WorkerClock } from './worker-clock.ts';

/** How long a task whose result is no longer needed may take to stop by itself. */
const STOP_GRACE_MS = 5_000;

/** One running task, and everything that can stop it. */
export class TaskExecution {
  readonly message: TaskMessage;
  /** The id of the message that called the task. For an errback this is the id of its carrier, not its own. */
  readonly calledBy: string;
  readonly startedMs: number;
  isLogClosed = false;
  /** Set if the code can outlast a kill: it runs inline, or its thread may be in a call into native code. */
  codeStopped: Promise<unknown> | undefined;
  #abort: AbortController | undefined;
  #reason: StopReason | undefined;
  #isKilled = false;
  #isTimedOut = false;
  #isRevoked = false;
  #onStop: ((reason: StopReason) => void) | undefined;
  #onKill: (() => void) | undefined;
  readonly #after: WorkerClock['after'];
  readonly #timers: (() => void)[] = [];

  constructor(message: TaskMessage, calledBy: string, { nowMs, after }: WorkerClock) {
    this.message = message;
    this.calledBy = calledBy;
    this.startedMs = nowMs();
    this.#after = after;
  }

  /** Created on first use, because most tasks never need it. */
  get signal(): AbortSignal {
    this.#abort ??= new AbortController();
    if (this.#reason !== undefined) this.#abort.abort(stopError(this.#reason));
    return this.#abort.signal;
  }

  get isRevoked(): boolean {
    return this.#isRevoked;
  }

  get isOverTime(): boolean {
    return this.#isTimedOut || this.#reason === 'SoftTimeLimitExceeded';
  }

  /** Asks the task to stop. Only the first reason counts. */
  stop(reason: StopReason): void {
    if (this.#reason !== undefined) return;
    this.#reason = reason;
    this.#abort?.abort(stopError(reason));
    this.#onStop?.(reason);
  }

  /** Asks the task to stop, and kills it if it does not. Its outcome is `Revoked`, however it ends. */
  revoke(): void {
    if (this.#isRevoked) return;
    this.#isRevoked = true;
    this.stop('TaskRevoked');
    this.killAfterGrace();
  }

  /** Kills the task unless it stops by itself within `STOP_GRACE_MS`. */
  killAfterGrace(): void {
    this.#timers.push(this.#after(STOP_GRACE_MS, () => this.kill()));
  }

  /** Waits for the code of a revoked task, so that nothing which its limits exclude starts beside it. */
  async untilStopped(): Promise<void> {
    const seconds = limits.workerStopWaitSeconds - STOP_GRACE_MS / 1_000;
    await Promise.race([this.codeStopped, new Promise<void>((resolve) => this.#afterSeconds(seconds, resolve))]);
  }

  onStop(call: (reason: StopReason) => void): void {
    this.#onStop = call;
    if (this.#reason !== undefined) call(this.#reason);
  }

  onKill(call: () => void): void {
    this.#onKill = call;
    if (this.#isKilled) call();
  }

  /** Starts the task's time limits. The task is asked to stop at the soft limit, and killed at the hard limit. */
  begin(): void {
    const [hard, soft] = this.message.timelimit;
    if (soft !== null && soft > 0) this.#afterSeconds(soft, () => this.stop('SoftTimeLimitExceeded'));
    if (hard !== null && hard > 0) this.#afterSeconds(hard, () => this.#onHardLimit());
  }

  /** Corrects the outcome of a task that the worker killed: it was revoked or ran out of time, and was not lost. */
  correctOutcome(outcome: Outcome): Outcome {
    if (this.#isRevoked) return { kind: 'Revoked', reason: 'terminated' };
    const [hard] = this.message.timelimit;
    return outcome.kind === 'Lost' && hard !== null && this.#isTimedOut
      ? { kind: 'TimedOut', hardSeconds: hard }
      : outcome;
  }

  end(): void {
    for (const stop of this.#timers) stop();
  }

  #onHardLimit(): void {
    this.#isTimedOut = true;
    this.stop('TimeLimitExceeded');
    this.kill();
  }

  kill(): void {
    this.#isKilled = true;
    this.#onKill?.();
  }

  #afterSeconds(seconds: number, call: () => void): void {
    this.#timers.push(this.#after(seconds * 1_000, call));
  }
}

/** The call that a message makes, as its task sees it. */
export function taskCallOf(message: TaskMessage, hostname: string, logging?: CallLogging): TaskCall {
  const { argsText, kwargsText, headers } = message;
  const request = {
    id: message.id,
    task: message.task,
    retries: message.retries,
    rootId: message.rootId,
    parentId: message.parentId,
    group: message.group,
    groupIndex: message.groupIndex,
    eta: message.eta,
    expires: message.expires,
    queue: message.routingKey,
    priority: message.priority,
    redelivered: message.redelivered,
    headers: headers.size === 0 ? {} : visibleHeadersOf(headers),
    key: decodeString(headers.get(keyHeader)),
    hostname,
  };
  return { request, argsText, kwargsText, logging };
}

function visibleHeadersOf(headers: TaskMessage['headers']): Readonly<Record<string, unknown>> {
  const values: [string, unknown][] = [];
  // The headers of deduplication are hidden, because a task may pass its headers on to the tasks that it sends.
  for (const [name, text] of headers)
    if (name !== uniqueHeader && name !== replacedCallsHeader) values.push([name, decodeValue(text)]);
  return Object.fromEntries(values);
}
