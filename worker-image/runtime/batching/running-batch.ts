// Runs a batch of single calls. A shared run of their function can only give each call its entry of the returned list.
// If it ends in any other way, the calls run again in smaller parts, so that a call fails only in a run of its own.
import { readyStatuses } from '#core/celery/results/result-meta.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import { formatLogLine } from '../../logs/format-log-line.ts';
import { isBatchOutcome, type TaskCall } from '../../tasks/calls/call.ts';
import { needsPreparing } from '../../tasks/calls/prepare-call.ts';
import { sharedCallOf } from '../../tasks/calls/shared-call.ts';
import { Splitter } from '../../tasks/calls/splitter.ts';
import type { CallRunner, CallSupport, RunsBatch } from '../runners/call-runner.ts';
import { TaskExecution } from '../task-execution.ts';
import type { EndedCalls } from '../throttled-calls.ts';
import type { WorkerPorts } from '../worker-ports.ts';
import { HOLD_MS } from './waiting-batches.ts';

interface Member {
  readonly call: TaskCall;
  readonly support: CallSupport;
  readonly run: CallRunner['run'];
  readonly end: (outcome: Outcome) => void;
}

type Part = readonly [Member, ...Member[]];

/** What a shared run has done with `updateState`. Inline code may go on after its run has ended. */
interface States {
  areOpen: boolean;
  hasFinal: boolean;
}

interface RunningBatchOptions {
  /** One of the calls. They all have the same time limits. */
  readonly message: TaskMessage;
  readonly ports: Pick<WorkerPorts, 'nowMs' | 'after' | 'newId'>;
  /** Reports a failure after which this worker can run nothing. */
  readonly reportIfFatal: (outcome: Outcome) => Promise<void> | undefined;
  /** See `reportToThrottle`. */
  readonly reportToThrottle: (ended: Omit<EndedCalls, 'queue'>, outcome: Outcome) => Promise<Outcome> | undefined;
  /** False while the worker drains, or its pod is ejected. */
  readonly mayContinue: () => boolean;
  /** Called after each run that leaves calls without an outcome. */
  readonly onRerun: () => void;
}

export class RunningBatch {
  /** The size of a run that exceeded a time limit. Undefined unless the calls that then ran alone have all succeeded. */
  tooLargeSize: number | undefined;
  /** Whether the first run has given every call a success. */
  hasSucceeded = false;
  /** Resolves when all calls are acknowledged. */
  handled: Promise<unknown> | undefined;
  #size = 0;
  readonly #options: RunningBatchOptions;
  /** The calls that neither run nor have an outcome. */
  readonly #waiting = new Set<Member>();
  #cancelRequeue: (() => void) | undefined;

  constructor(options: RunningBatchOptions) {
    this.#options = options;
  }

  /** Resolves after the last run. `handle` takes one call from its start to its acknowledgement, and never rejects. */
  async run<Call>(calls: readonly Call[], handle: (call: Call, batch: RunsBatch) => Promise<void>): Promise<void> {
    const handled = new Map<Member | undefined, Promise<void>>();
    const all = calls.map((each) => {
      let member: Member | undefined;
      const join: RunsBatch['join'] = (call, support, run) =>
        new Promise((end) => this.#wait((member = { call, support: { ...support, batch: undefined }, run, end })));
      const done = handle(each, { join });
      handled.set(member, done);
      return done;
    });
    this.handled = Promise.all(all);
    this.#size = calls.length;
    const splitter = new Splitter([...this.#waiting]);
    for (const part of splitter) {
      if (!this.#options.mayContinue()) this.#requeueWaiting();
      const [first, ...others] = part.filter((member) => this.#waiting.delete(member));
      if (first === undefined) continue;
      if (others.length > 0) await this.#runShared([first, ...others], splitter);
      // As in any slot, the outcome is stored and counts for the pod's health before the next call starts.
      else await Promise.all([this.#runAlone(first), handled.get(first)]);
      if (this.#waiting.size > 0) this.#options.onRerun();
    }
    this.#cancelRequeue?.();
  }

  #wait(member: Member): void {
    this.#waiting.add(member);
    member.support.onStop(() => {
      if (this.#waiting.delete(member)) member.end({ kind: 'Revoked', reason: 'terminated' });
    });
  }

  /** In reverse, because each goes to the front of its queue. */
  #requeueWaiting(): void {
    for (const { end } of [...this.#waiting].reverse()) end({ kind: 'Requeued', isFromBatch: true });
    this.#waiting.clear();
  }

  async #runAlone({ call, support, run, end }: Member): Promise<void> {
    const beganMs = this.#options.ports.nowMs();
    const outcome = await run(call, support);
    if (outcome.kind !== 'Succeeded' || support.signal().aborted) this.tooLargeSize = undefined;
    end(await (this.#options.reportToThrottle({ calls: [call], beganMs }, outcome) ?? outcome));
  }

  /** An entry of the returned list may be an error that means "too many requests". */
  #endWithEntries(part: Part, entries: readonly Outcome[], beganMs: number): void {
    const { reportToThrottle } = this.#options;
    const success = entries.find(({ kind }) => kind === 'Succeeded');
    const accepted = part.filter((_member, at) => entries[at]?.kind === 'Succeeded').map(({ call }) => call);
    this.hasSucceeded = accepted.length === this.#size;
    if (success !== undefined) void reportToThrottle({ calls: accepted, beganMs }, success);
    for (const [at, entry] of entries.entries()) {
      const { call, end } = part[at] ?? part[0];
      const reported = entry.kind === 'Succeeded' ? undefined : reportToThrottle({ calls: [call], beganMs }, entry);
      if (reported === undefined) end(entry);
      else void reported.then(end);
    }
  }

  async #runShared(part: Part, splitter: Splitter<Member>): Promise<void> {
    const { message, ports, reportIfFatal } = this.#options;
    const calls = part.map(({ call }) => call);
    const call = sharedCallOf(calls, ports.newId());
    const execution = new TaskExecution(message, call.request.id, ports);
    const states = { areOpen: true, hasFinal: false };
    const outcome = await part[0].run(call, supportOf(part, execution, states));
    execution.end();
    states.areOpen = false;
    // A function that catches its signal may return before its work is done.
    const { aborted } = execution.signal;
    const outcomes = aborted ? undefined : outcomesOfCalls(outcome, states);
    const beganMs = execution.startedMs;
    if (outcomes !== undefined) {
      this.#endWithEntries(part, outcomes, beganMs);
      return;
    }
    if ('exception' in outcome && (await this.#returnIfRefused(part, outcome, beganMs))) return;
    // The run has decided nothing. Only here is its failure seen.
    for (const member of part) this.#wait(member);
    if (execution.isOverTime) this.tooLargeSize = part.length;
    // Each further shared run could take the whole limit again, or another thread.
    if (execution.isOverTime || (outcome.kind === 'Lost' && !aborted)) {
      splitter.separate(part);
      this.#cancelRequeue = ports.after(HOLD_MS, () => this.#requeueWaiting());
    } else splitter.halve(part);
    this.#options.onRerun();
    await reportIfFatal(execution.correctOutcome(outcome));
  }

  /** A batch that an API has refused returns whole. Its queue halves it if that happens again (`report-call.lua`). */
  async #returnIfRefused(part: Part, failure: Outcome, beganMs: number): Promise<boolean> {
    const outcome = await this.#options.reportToThrottle({ calls: part.map(({ call }) => call), beganMs }, failure);
    if (outcome?.kind !== 'Requeued') return false;
    for (const { end } of part.toReversed()) end(outcome);
    return true;
  }
}

/** Undefined unless the function has returned. An ignored call's outcome may be the final state that was withheld. */
function outcomesOfCalls(outcome: Outcome, { hasFinal }: States): readonly Outcome[] | undefined {
  if (!isBatchOutcome(outcome)) return undefined;
  return hasFinal && outcome.calls.some(({ kind }) => kind === 'Ignored') ? undefined : outcome.calls;
}

/** A shared run has the whole time limit. Its signal aborts only once no call needs a result. */
function supportOf(part: Part, execution: TaskExecution, states: States): CallSupport {
  const [first, ...others] = part;
  let needed = part.length;
  for (const { support } of part) {
    support.onStop((reason) => {
      needed -= 1;
      if (needed === 0) execution.stop(reason);
    });
    support.onKill(() => {
      execution.kill();
      // Inline code cannot be killed.
      execution.stop('TaskRevoked');
    });
  }
  return {
    ...first.support,
    begin: () => (needsPreparing(first.call) ? undefined : execution.begin()),
    hasValues: () => execution.begin(),
    updateState: async (state, metaText) => {
      // A client that waits would take a final state for its outcome. The bad call stores it when it runs alone.
      if (readyStatuses.has(state)) states.hasFinal = true;
      else if (states.areOpen) await Promise.all(part.map(({ support }) => support.updateState(state, metaText)));
    },
    log(level, text, fields) {
      first.support.log(level, text, fields);
      const line = formatLogLine(level, text, fields);
      for (const { support } of others) support.print?.(line);
    },
    print(text) {
      for (const { support } of part) support.print?.(text);
    },
    signal: () => execution.signal,
    isRevoked: () => part.every(({ support }) => support.isRevoked()),
    onStop: (call) => execution.onStop(call),
    onKill: (call) => execution.onKill(call),
    runsUntil(stopped) {
      for (const { support } of part) support.runsUntil?.(stopped);
    },
  };
}
