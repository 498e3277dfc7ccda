// Holds messages that RabbitMQ has redelivered while another worker still runs their task (the verdict `Held` of
// `claim.lua`). Such a copy must not run. It cannot be dropped either, because the task would be lost if the other
// worker died. So each copy is checked again after a short delay, or requeued.
import { processTimers, abortableSleep } from '../../../process-timers.ts';

const RECHECK_MS = 500;
/** A worker that has not rechecked a copy by then is full or cordoned. Another worker may have a free slot. */
const REQUEUE_AFTER_MS = 2_000;

export class WaitingCopies<Message> {
  /** The oldest first. */
  readonly #waiting = new Map<Message, { readonly dueMs: number; readonly cancel: () => void }>();
  readonly #requeue: (message: Message) => void;

  constructor(requeue: (message: Message) => void) {
    this.#requeue = requeue;
  }

  get isEmpty(): boolean {
    return this.#waiting.size === 0;
  }

  add(message: Message): void {
    const cancel = processTimers.after(REQUEUE_AFTER_MS, () => {
      this.#waiting.delete(message);
      this.#requeue(message);
    });
    this.#waiting.set(message, { dueMs: processTimers.nowMs() + RECHECK_MS, cancel });
  }

  /** Removes and returns the copies that are due for a recheck. */
  takeDue(maxMessages: number, nowMs = processTimers.nowMs()): readonly Message[] {
    const due = [...this.#waiting].filter(([, { dueMs }]) => dueMs <= nowMs).slice(0, maxMessages);
    for (const [message, { cancel }] of due) {
      cancel();
      this.#waiting.delete(message);
    }
    return due.map(([message]) => message);
  }

  /** Resolves when the first is due, or when the signal aborts. */
  async untilDue(signal: AbortSignal): Promise<void> {
    const [first] = this.#waiting.values();
    const ms = Math.max(0, (first?.dueMs ?? 0) - processTimers.nowMs());
    await abortableSleep(processTimers, Math.ceil(ms), signal).catch(() => undefined);
  }

  clear(): void {
    this.takeDue(Infinity, Infinity);
  }
}
