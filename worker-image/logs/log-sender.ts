// A bounded queue that writes the logs of task attempts to Redis in the background, and retries. No task waits for it,
// or fails because of it.
import { chunksOf } from '#core/base/chunks.ts';
import { errorText } from '#core/base/error-text.ts';
import { logLimits, type StoredLog } from '#core/tasks/logs/stored-log.ts';
import type { WorkerClock } from '../runtime/worker-clock.ts';
import type { WorkerLog } from '../runtime/worker-ports.ts';

export interface LogSenderPorts extends Pick<WorkerClock, 'after'> {
  /** Resolves to false if Redis is too full for logs. */
  readonly write: (logs: readonly StoredLog[]) => Promise<boolean>;
  readonly log: Pick<WorkerLog, 'warn'>;
  /** Called for each log that was stored or dropped. */
  readonly onDone: (log: StoredLog) => void;
}

const RETRY_DELAY_MS = 5_000;

export class LogSender {
  readonly #ports: LogSenderPorts;
  /** The latest log of each attempt. */
  readonly #waiting = new Map<string, StoredLog>();
  #sending: Promise<unknown> = Promise.resolve();
  #isScheduled = false;
  #hasWarned = false;

  constructor(ports: LogSenderPorts) {
    this.#ports = ports;
  }

  add(log: StoredLog): void {
    this.#waiting.set(keyOf(log), log);
    if (this.#waiting.size > logLimits.waiting) {
      this.#warn('too many task logs are waiting to be written to Redis');
      const logs = [...this.#waiting.values()];
      this.#done(logs.find(isDroppable) ?? logs[0] ?? log);
    }
    this.#sendAfter(logLimits.sendMs);
  }

  /** Sends the queued logs. Resolves to whether Redis has accepted them. */
  flush(): Promise<boolean> {
    const sent = this.#sending.then(() => this.#send());
    this.#sending = sent;
    return sent;
  }

  #sendAfter(delayMs: number): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#ports.after(delayMs, () => {
      void this.flush().then((isSent) => {
        this.#isScheduled = false;
        if (this.#waiting.size > 0) this.#sendAfter(isSent ? logLimits.sendMs : RETRY_DELAY_MS);
      });
    });
  }

  async #send(): Promise<boolean> {
    const logs = [...this.#waiting.values()];
    try {
      for (const part of chunksOf(logs, logLimits.inWrite)) {
        if (!(await this.#ports.write(part))) throw new Error('Redis has less than a tenth of its memory left');
        for (const log of part) this.#done(log);
      }
      return true;
    } catch (error) {
      this.#warn(errorText(error));
      return false;
    }
  }

  #done(log: StoredLog): void {
    if (this.#waiting.get(keyOf(log)) === log) this.#waiting.delete(keyOf(log));
    this.#ports.onDone(log);
  }

  #warn(error: string): void {
    if (!this.#hasWarned) this.#ports.log.warn({ error }, 'task logs could not be stored');
    this.#hasWarned = true;
  }
}

/** When the queue is full, these logs are dropped before those of failures. */
function isDroppable({ state }: StoredLog): boolean {
  return state === 'Unfinished' || state === 'Succeeded';
}

function keyOf({ id, beganAtMs }: StoredLog): string {
  return `${id} ${beganAtMs}`;
}
