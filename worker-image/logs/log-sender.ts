// A bounded queue that writes the logs of task attempts to Redis in the background, and retries. No task waits for it,
// or fails because of it.
import { chunksOf } from '#core/base/chunks.ts';
import { errorText } from '#core/base/error-text.ts';
import { logLimits, type KeptLog } from '#core/logs/kept-log.ts';
import type { WorkerClock } from '../runtime/worker-clock.ts';
import type { WorkerLog } from '../runtime/worker-ports.ts';

export interface SenderPorts extends Pick<WorkerClock, 'after'> {
  /** Resolves to false if Redis is too full for logs. */
  readonly write: (logs: readonly KeptLog[]) => Promise<boolean>;
  readonly log: Pick<WorkerLog, 'warn'>;
  /** Called for each log that was stored or dropped. */
  readonly onDone: (log: KeptLog) => void;
}

const AGAIN_MS = 5_000;

export class LogSender {
  readonly #ports: SenderPorts;
  /** The latest log of each attempt. */
  readonly #waiting = new Map<string, KeptLog>();
  #sending: Promise<unknown> = Promise.resolve();
  #isDue = false;
  #hasWarned = false;

  constructor(ports: SenderPorts) {
    this.#ports = ports;
  }

  add(log: KeptLog): void {
    this.#waiting.set(keyOf(log), log);
    if (this.#waiting.size > logLimits.waiting) {
      this.#warn('too many logs wait for Redis');
      const logs = [...this.#waiting.values()];
      this.#done(logs.find(isSpare) ?? logs[0] ?? log);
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
    if (this.#isDue) return;
    this.#isDue = true;
    this.#ports.after(delayMs, () => {
      void this.flush().then((isSent) => {
        this.#isDue = false;
        if (this.#waiting.size > 0) this.#sendAfter(isSent ? logLimits.sendMs : AGAIN_MS);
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

  #done(log: KeptLog): void {
    if (this.#waiting.get(keyOf(log)) === log) this.#waiting.delete(keyOf(log));
    this.#ports.onDone(log);
  }

  #warn(error: string): void {
    if (!this.#hasWarned) this.#ports.log.warn({ error }, 'logs of tasks could not be kept');
    this.#hasWarned = true;
  }
}

/** When the queue is full, these logs are dropped before those of failures. */
function isSpare({ state }: KeptLog): boolean {
  return state === 'Unfinished' || state === 'Succeeded';
}

function keyOf({ id, beganAtMs }: KeptLog): string {
  return `${id} ${beganAtMs}`;
}
