import { errorText } from '#core/base/error-text.ts';
import type { Host } from '../runs/guest-runs.ts';
import type { OutboxMessage } from '../runs/run/outbox.ts';
import type { SmallRun } from './small-run.ts';

/**
 * Sends the messages of small runs to a broker on another server, once their records have them. Each gets one try. After a
 * failure nobody knows whether the broker has it, and such doubts are the engine's.
 */
export class SmallOutboxes {
  readonly #host: Pick<Host, 'broker' | 'log'>;
  readonly #after: (run: SmallRun, isSent: boolean) => void;
  /** By queue, because a queue that refuses its messages fails the whole call. */
  #waiting = new Map<string, Map<OutboxMessage, SmallRun>>();

  constructor(host: Pick<Host, 'broker' | 'log'>, after: (run: SmallRun, isSent: boolean) => void) {
    [this.#host, this.#after] = [host, after];
  }

  /** Call it when the store has all that the run has decided. */
  send(run: SmallRun): void {
    for (const message of run.open.outbox.messages) {
      if (message.progress !== 'Waiting' || message.isWithheld) continue;
      message.progress = 'Leaving';
      if (this.#waiting.size === 0) queueMicrotask(() => this.#flush());
      const { destination } = message.entry;
      const queue = 'queue' in destination ? destination.queue : '';
      this.#waiting.set(queue, (this.#waiting.get(queue) ?? new Map<OutboxMessage, SmallRun>()).set(message, run));
    }
  }

  #flush(): void {
    const all = this.#waiting;
    this.#waiting = new Map();
    for (const messages of all.values()) void this.#publish(messages);
  }

  async #publish(messages: ReadonlyMap<OutboxMessage, SmallRun>): Promise<void> {
    const { broker, log } = this.#host;
    let isSent = true;
    try {
      await broker.publish([...messages.keys()].map(({ entry }) => entry));
    } catch (error) {
      isSent = false;
      log.warn({ error: errorText(error) }, 'the messages of small runs wait until their broker takes them');
    }
    for (const [message, run] of messages) {
      message.progress = isSent ? 'Sent' : 'Unknown';
      if (isSent) run.opened?.outbox.remove([message]);
    }
    for (const run of new Set(messages.values())) this.#after(run, isSent);
  }
}

/** Whether a message of the run is on its way to its broker. The engine would send it a second time. */
export function isSending(run: SmallRun): boolean {
  return run.opened?.outbox.messages.some(({ progress }) => progress === 'Leaving') === true;
}
