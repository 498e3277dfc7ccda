// Captures the tail of what each task attempt logs and prints, and stores it in Redis: when the attempt fails or was
// a long step (or always, if the pool says so), and periodically while it runs. After a crash it recovers the output
// from the journal file (`journal.ts`).
import { replacesHeader } from '#core/tasks/attempts/attempt-event.ts';
import { ChurnMap } from '#core/base/churn-map.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { truncateStart } from '#core/base/truncate.ts';
import { stepIdOf } from '#core/celery/headers/step-id-header.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import { logLimits, type KeepLogsMode, type StoredLog, type LogState } from '#core/tasks/logs/stored-log.ts';
import { logTaskFailure } from '../runtime/reporting/log-failure.ts';
import { pause, type WorkerClock } from '../runtime/worker-clock.ts';
import type { LoggedCall, CallLogCapture } from '../runtime/worker-ports.ts';
import type { CallLogging, LogLevel } from '../tasks/calls/call.ts';
import { journalEnd, type LoggedAttempt, type RecoveredLog } from './journal.ts';
import { formatLogLine } from './format-log-line.ts';
import { LogSender, type LogSenderPorts } from './log-sender.ts';

const maxBytes = logLimits.attemptBytes;

export interface AttemptLogsOptions extends WorkerClock, Pick<LogSenderPorts, 'write' | 'log'> {
  readonly pod: string;
  readonly pool: string;
  readonly keepLogs: KeepLogsMode | undefined;
}

interface CapturedOutput {
  readonly tail: LogTail;
  hasGrown: boolean;
  wasSaved: boolean;
}

/** An unreachable Redis must not keep the worker from starting or exiting. */
const FLUSH_TIMEOUT_MS = 2_000;
/** Shorter tasks skip the journal, whose writes would slow them noticeably. */
const QUICK_TASK_MS = 50;

/** An attempt that writes nothing and succeeds costs only one map lookup. */
export class AttemptLogs implements CallLogCapture {
  readonly #options: AttemptLogsOptions;
  readonly #sender: LogSender;
  readonly #outputs = new ChurnMap<LoggedCall, CapturedOutput>();
  /** The names of tasks whose last call with any output succeeded quickly. */
  readonly #quickTasks = new Set<string>();
  #isSaveDue = false;

  constructor(options: AttemptLogsOptions) {
    this.#options = options;
    const onDone = (log: StoredLog): void => {
      if (log.state !== 'Unfinished') journalEnd(log);
    };
    this.#sender = new LogSender({ ...options, onDone });
  }

  /** If a quick task kills its worker after all, its message is redelivered, and that attempt uses the journal. */
  begin(run: LoggedCall): CallLogging {
    run.isJournaled = run.message.redelivered || !this.#quickTasks.has(run.message.task);
    return run.isJournaled ? Math.floor(run.startedMs) : 'InMemory';
  }

  add(run: LoggedCall, text: string): void {
    if (text === '') return;
    const output = this.#outputs.get(run) ?? { tail: new LogTail(), hasGrown: true, wasSaved: false };
    this.#outputs.set(run, output);
    output.tail.add(text);
    output.hasGrown = true;
    this.#saveLater();
  }

  ended(run: LoggedCall, outcome: Outcome): void {
    if (outcome.kind !== 'Succeeded') this.#addFailure(run, outcome);
    const output = this.#outputs.get(run);
    if (output === undefined) return;
    this.#outputs.delete(run);
    const attempt = attemptOf(run);
    const state = stateOf(outcome, run.message.retries);
    if (state === 'Succeeded' && this.#options.nowMs() - run.startedMs < QUICK_TASK_MS)
      this.#quickTasks.add(attempt.task);
    else this.#quickTasks.delete(attempt.task);
    if (state !== 'Succeeded' || this.#keepsSuccess(run)) {
      this.#send(attempt, state, output.tail.read());
      return;
    }
    if (run.isJournaled === true) journalEnd(attempt);
    if (output.wasSaved) this.#send(attempt, state, { text: '', isCut: false });
  }

  /** Stores the output of attempts that were running when an earlier process of this pod died. */
  storeRecovered(all: readonly RecoveredLog[]): void {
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
    await Promise.race([this.#sender.flush(), pause(this.#options, FLUSH_TIMEOUT_MS)]);
  }

  #keepsSuccess({ message, startedMs }: LoggedCall): boolean {
    const { keepLogs, nowMs } = this.#options;
    if (keepLogs !== undefined || nowMs() - startedMs <= logLimits.longStepMs) return keepLogs === 'All';
    return decodeTaskId(stepIdOf(message))?.kind === 'Message' || message.headers.has(replacesHeader);
  }

  /** Appends the worker's own log line about the failure, as it appears in the pod's log. */
  #addFailure(run: LoggedCall, outcome: Outcome): void {
    const at =
      (level: LogLevel) =>
      ({ task: _task, taskId: _id, key: _key, ...fields }: Readonly<Record<string, unknown>>, text: string) =>
        this.add(run, formatLogLine(level, text, fields));
    logTaskFailure(
      { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') },
      run.message,
      outcome,
    );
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
    for (const [run, output] of this.#outputs) {
      if (!output.hasGrown) continue;
      if (run.startedMs > beganBeforeMs) this.#saveLater();
      else {
        output.hasGrown = false;
        output.wasSaved = true;
        this.#send(attemptOf(run), 'Unfinished', output.tail.read());
      }
    }
  }

  #send(attempt: LoggedAttempt, state: LogState, end: Pick<StoredLog, 'text' | 'isCut'>): void {
    const { pod, pool, nowMs } = this.#options;
    this.#sender.add({ ...attempt, savedAtMs: Math.floor(nowMs()), pod, pool, state, ...end });
  }
}

function attemptOf({ message: { id, task, retries }, startedMs }: LoggedCall): LoggedAttempt {
  return { id, task, retries, beganAtMs: Math.floor(startedMs) };
}

const states: Readonly<Record<Outcome['kind'], LogState>> = {
  Succeeded: 'Succeeded',
  Ignored: 'Succeeded',
  Retried: 'Retried',
  Requeued: 'Requeued',
  Revoked: 'Revoked',
  Failed: 'Failed',
  NotRegistered: 'Failed',
  TimedOut: 'Failed',
  Lost: 'Lost',
  Poisonous: 'Lost',
};

function stateOf(outcome: Outcome, retries: number): LogState {
  return outcome.kind === 'Retried' && retries >= (outcome.maxRetries ?? Infinity) ? 'Failed' : states[outcome.kind];
}

/** A bounded buffer that retains the last bytes of one task attempt's log output. */
class LogTail {
  #text = '';

  add(text: string): void {
    this.#text += text;
    // Slightly more than fits is retained, so that `read` detects the truncation.
    if (this.#text.length > 2 * maxBytes) this.#text = truncateStart(this.#text, maxBytes + 2);
  }

  read(): Pick<StoredLog, 'text' | 'isCut'> {
    const bytes = Buffer.from(this.#text);
    if (bytes.length <= maxBytes) return { text: bytes.toString(), isCut: false };
    // The cut may fall within a character.
    return { text: bytes.toString('utf8', bytes.length - maxBytes).replace(/^\uFFFD+/, ''), isCut: true };
  }
}
