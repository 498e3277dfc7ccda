// Captures the tail of what each task attempt logs and prints, and stores it in Redis: when the attempt fails (or
// always, if the pool says so), and periodically while it runs. After a crash it recovers the output from the journal
// file (`journal.ts`).
import { ChurnMap } from '#core/base/churn-map.ts';
import type { Outcome } from '#core/execution/outcome.ts';
import { logLimits, type KeptLog, type LogState } from '#core/logs/kept-log.ts';
import { logTaskFailure } from '../runtime/log-failure.ts';
import { pause, type WorkerClock } from '../runtime/worker-clock.ts';
import type { LoggedRun, RunLogs } from '../runtime/worker-ports.ts';
import type { CallLogging, LogLevel } from '../tasks/call.ts';
import { journalEnd, type LoggedAttempt, type Rescued } from './journal.ts';
import { formatLogLine } from './kept-line.ts';
import { LogSender, type SenderPorts } from './log-sender.ts';
import { LogTail } from './log-tail.ts';

export interface AttemptLogsOptions extends WorkerClock, Pick<SenderPorts, 'write' | 'log'> {
  readonly pod: string;
  readonly pool: string;
  readonly keepsSuccesses: boolean;
}

interface Written {
  readonly tail: LogTail;
  hasGrown: boolean;
  wasSaved: boolean;
}

/** An unreachable Redis must not keep the worker from starting or exiting. */
const FLUSH_MS = 2_000;
/** Shorter tasks skip the journal, whose writes would slow them noticeably. */
const QUICK_MS = 50;

/** An attempt that writes nothing and succeeds costs only one map lookup. */
export class AttemptLogs implements RunLogs {
  readonly #options: AttemptLogsOptions;
  readonly #sender: LogSender;
  readonly #written = new ChurnMap<LoggedRun, Written>();
  /** The names of tasks whose last call with any output succeeded quickly. */
  readonly #quick = new Set<string>();
  #isSaveDue = false;

  constructor(options: AttemptLogsOptions) {
    this.#options = options;
    const onDone = (log: KeptLog): void => {
      if (log.state !== 'Unfinished') journalEnd(log);
    };
    this.#sender = new LogSender({ ...options, onDone });
  }

  /** If a quick task kills its worker after all, its message is redelivered, and that attempt uses the journal. */
  begin(run: LoggedRun): CallLogging {
    run.isJournaled = run.message.redelivered || !this.#quick.has(run.message.task);
    return run.isJournaled ? Math.floor(run.startedMs) : 'InMemory';
  }

  add(run: LoggedRun, text: string): void {
    if (text === '') return;
    const written = this.#written.get(run) ?? { tail: new LogTail(), hasGrown: true, wasSaved: false };
    this.#written.set(run, written);
    written.tail.add(text);
    written.hasGrown = true;
    this.#saveLater();
  }

  ended(run: LoggedRun, outcome: Outcome): void {
    if (outcome.kind !== 'Succeeded') this.#addFailure(run, outcome);
    const written = this.#written.get(run);
    if (written === undefined) return;
    this.#written.delete(run);
    const [attempt, state] = [attemptOf(run), stateOf(outcome, run.message.retries)];
    if (state === 'Succeeded' && this.#options.nowMs() - run.startedMs < QUICK_MS) this.#quick.add(attempt.task);
    else this.#quick.delete(attempt.task);
    if (state !== 'Succeeded' || this.#options.keepsSuccesses) {
      this.#send(attempt, state, written.tail.read());
      return;
    }
    if (run.isJournaled === true) journalEnd(attempt);
    if (written.wasSaved) this.#send(attempt, state, { text: '', isCut: false });
  }

  /** Stores the output of attempts that were running when an earlier process of this pod died. */
  rescue(all: readonly Rescued[]): void {
    for (const { text, hasStart, ...attempt } of all) {
      const tail = new LogTail();
      tail.add(text);
      const end = tail.read();
      // A short remainder must not replace the earlier lines that were saved while the attempt ran.
      const beganAtMs = attempt.beganAtMs + Number(!hasStart && !end.isCut);
      this.#send({ ...attempt, beganAtMs }, 'Lost', { text: end.text, isCut: end.isCut || !hasStart });
    }
  }

  /** Stores all captured output, including that of running attempts. */
  async flush(): Promise<void> {
    this.#saveRunning(Infinity);
    await Promise.race([this.#sender.flush(), pause(this.#options, FLUSH_MS)]);
  }

  /** Appends the worker's own log line about the failure, as it appears in the pod's log. */
  #addFailure(run: LoggedRun, outcome: Outcome): void {
    const at =
      (level: LogLevel) =>
      ({ task: _task, taskId: _id, key: _key, ...fields }: Readonly<Record<string, unknown>>, text: string) =>
        this.add(run, formatLogLine(level, text, fields));
    logTaskFailure({ debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') }, run.message, outcome);
  }

  #saveLater(): void {
    if (this.#isSaveDue) return;
    this.#isSaveDue = true;
    this.#options.after(logLimits.saveRunningMs, () => {
      this.#isSaveDue = false;
      this.#saveRunning(this.#options.nowMs() - logLimits.saveRunningMs / 2);
    });
  }

  /** Saves the output of running attempts, in case the whole pod disappears without warning. */
  #saveRunning(beganBeforeMs: number): void {
    for (const [run, written] of this.#written) {
      if (!written.hasGrown) continue;
      if (run.startedMs > beganBeforeMs) this.#saveLater();
      else {
        [written.hasGrown, written.wasSaved] = [false, true];
        this.#send(attemptOf(run), 'Unfinished', written.tail.read());
      }
    }
  }

  #send(attempt: LoggedAttempt, state: LogState, end: Pick<KeptLog, 'text' | 'isCut'>): void {
    const { pod, pool, nowMs } = this.#options;
    this.#sender.add({ ...attempt, savedAtMs: Math.floor(nowMs()), pod, pool, state, ...end });
  }
}

function attemptOf({ message: { id, task, retries }, startedMs }: LoggedRun): LoggedAttempt {
  return { id, task, retries, beganAtMs: Math.floor(startedMs) };
}

const states: Readonly<Record<Outcome['kind'], LogState>> = {
  ...{ Succeeded: 'Succeeded', Ignored: 'Succeeded', Retried: 'Retried', Requeued: 'Requeued', Revoked: 'Revoked' },
  ...{ Failed: 'Failed', NotRegistered: 'Failed', TimedOut: 'Failed', Lost: 'Lost', Poisonous: 'Lost' },
};

function stateOf(outcome: Outcome, retries: number): LogState {
  return outcome.kind === 'Retried' && retries >= (outcome.maxRetries ?? Infinity) ? 'Failed' : states[outcome.kind];
}
