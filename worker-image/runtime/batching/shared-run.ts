// Runs the function of a task with `batchSize` for the calls of one batch, and halves the batch until a bad call fails
// alone. Everything else treats each call by itself. `batching/shared_runs.py` of the launcher has the same rules.
import { readyStatuses } from '#core/celery/results/result-meta.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import { formatLogLine } from '../../logs/format-log-line.ts';
import { isBatchOutcome, type TaskCall } from '../../tasks/calls/call.ts';
import { needsPreparing } from '../../tasks/calls/prepare-call.ts';
import type { CallRunner, CallSupport, RunsBatch } from '../runners/call-runner.ts';
import { TaskExecution } from '../task-execution.ts';
import type { WorkerClock } from '../worker-clock.ts';

/** If this many single calls fail alike, and none has succeeded, the others fail with that error too. */
const ALIKE_FAILURES = 3;

interface Member {
  readonly call: TaskCall;
  readonly support: CallSupport;
  readonly end: (outcome: Outcome) => void;
  /** Its outcome in the latest run that has thrown. */
  failure?: Outcome | undefined;
  isStopped?: boolean;
}

interface SharedRunOptions {
  /** One of the calls. They all have the same time limits. */
  readonly message: TaskMessage;
  readonly clock: WorkerClock;
  /** Reports a failure after which this worker can run nothing. Undefined for any other outcome. */
  readonly reportIfFatal: (outcome: Outcome) => Promise<void> | undefined;
}

export class SharedRun implements RunsBatch {
  #failureReport: Promise<void> | undefined;
  readonly #options: SharedRunOptions;
  readonly #members: Member[] = [];
  /** The parts that were split off, and have yet to run. */
  readonly #later: (readonly Member[])[] = [];
  /** The errors of single calls. Undefined once a run has succeeded. */
  #errors: string[] | undefined = [];

  constructor(options: SharedRunOptions) {
    this.#options = options;
  }

  join(call: TaskCall, support: CallSupport, run: CallRunner['run']): Promise<Outcome> {
    if (this.#members.length === 0) queueMicrotask(() => void this.#runAll(run));
    return new Promise((end) => {
      this.#members.push({ call, support, end });
    });
  }

  /** For the pod's health, all calls of a batch are one attempt. So `report` is called for only one failure. */
  reportOnce(outcome: Outcome, report: () => Promise<void> | undefined): Promise<void> | undefined {
    return outcome.kind === 'Succeeded' ? report() : (this.#failureReport ??= report());
  }

  /** The largest part is the likeliest to tell an outage from bad calls in a row. */
  async #runAll(run: CallRunner['run']): Promise<void> {
    let part: readonly Member[] | undefined = this.#members;
    while (part !== undefined) {
      const next: readonly Member[] | undefined = await this.#runPart(
        part.filter((each) => this.#mayRun(each)),
        run,
      );
      part = next ?? this.#later.sort((one, other) => other.length - one.length).shift();
    }
  }

  #mayRun({ support, end, failure, isStopped }: Member): boolean {
    const error = errorOf(failure);
    const isOutage = (this.#errors?.filter((each) => each === error).length ?? 0) >= ALIKE_FAILURES;
    if (isStopped === true || support.isRevoked()) end({ kind: 'Revoked', reason: 'terminated' });
    else if (isOutage && failure !== undefined) end(failure);
    else return true;
    return false;
  }

  /** Ends the calls of the part, or returns those that run next. */
  async #runPart(part: readonly Member[], run: CallRunner['run']): Promise<readonly Member[] | undefined> {
    const [first, ...others] = part;
    if (first === undefined) return undefined;
    const execution = new TaskExecution(this.#options.message, first.call.request.id, this.#options.clock);
    const call = { ...first.call, others: others.map((each) => each.call) };
    const outcome = execution.correctOutcome(await run(call, supportOf(first, part, execution)));
    execution.end();
    const outcomes = isBatchOutcome(outcome) ? outcome.calls : part.map(() => outcome);
    const hasThrown = isBatchOutcome(outcome) ? outcome.maySplit : outcome.kind === 'Lost' || outcome.kind === 'Failed';
    if (hasThrown && !execution.isOverTime) return this.#split(part, outcomes);
    if (outcomes.some(({ kind }) => kind === 'Succeeded')) this.#errors = undefined;
    for (const [at, { end }] of part.entries()) end(outcomes[at] ?? outcome);
    return undefined;
  }

  async #split(part: readonly Member[], outcomes: readonly Outcome[]): Promise<readonly Member[] | undefined> {
    const [failure = { kind: 'Requeued' }] = outcomes;
    const [only, second] = part;
    if (only !== undefined && second === undefined) this.#fail(only, failure);
    const reporting = this.#options.reportIfFatal(failure);
    if (reporting !== undefined) {
      this.#failureReport = reporting;
      await reporting;
      // A call that has failed alone keeps that outcome.
      for (const { end } of [...part, ...this.#later.splice(0).flat()]) end({ kind: 'Requeued' });
    }
    if (second === undefined || reporting !== undefined) return undefined;
    for (const [at, member] of part.entries()) member.failure = outcomes[at];
    // A call that was terminated explains the end of the thread.
    if (part.some(({ isStopped }) => isStopped)) return part;
    const middle = Math.ceil(part.length / 2);
    this.#later.push(part.slice(middle));
    return part.slice(0, middle);
  }

  #fail({ end }: Member, failure: Outcome): void {
    const error = errorOf(failure);
    if (error !== undefined) this.#errors?.push(error);
    end(failure);
  }
}

/** Undefined for a lost call: nobody knows why its thread has died, so no other call fails for it. */
function errorOf(outcome: Outcome | undefined): string | undefined {
  return outcome !== undefined && 'exception' in outcome
    ? outcome.exception.type + outcome.exception.messageText
    : undefined;
}

/** Each run of the function has the whole time limit. Its signal aborts only once no call needs a result. */
function supportOf(first: Member, part: readonly Member[], execution: TaskExecution): CallSupport {
  for (const member of part) {
    member.support.onStop((reason) => {
      member.isStopped = true;
      if (part.every(({ isStopped }) => isStopped)) execution.stop(reason);
    });
    member.support.onKill(() => {
      execution.kill();
      // Inline code cannot be killed.
      execution.stop('TaskRevoked');
    });
  }
  return {
    ...first.support,
    batch: undefined,
    begin: () => (needsPreparing(first.call) ? undefined : execution.begin()),
    hasValues: () => execution.begin(),
    updateState: async (state, metaText) => {
      // A client that waits would take a final state for its outcome. The bad call stores it when it runs alone.
      if (part.length > 1 && readyStatuses.has(state)) return;
      await Promise.all(part.map(({ support }) => support.updateState(state, metaText)));
    },
    log(level, text, fields) {
      first.support.log(level, text, fields);
      const line = formatLogLine(level, text, fields);
      for (const { support } of part.slice(1)) support.print?.(line);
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
