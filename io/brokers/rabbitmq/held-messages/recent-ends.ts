// A ring buffer of the messages that a worker acknowledged most recently. If the connection breaks, RabbitMQ may have
// missed those acknowledgements and redeliver the messages, so the worker then marks them as ended for longer in Redis.
import { processTimers } from '../../../process-timers.ts';
import type { Finished } from './message-books.ts';

const CAPACITY = 10_000;
/** An unresponsive connection is closed within this time. */
const UNSURE_MS = 120_000;

type End = Pick<Finished, 'tag' | 'call'>;

export class RecentEnds {
  #ends: (End & { readonly atMs: number })[] = [];
  #next = 0;

  add({ tag, call }: End): void {
    this.#ends[this.#next] = { tag, call, atMs: processTimers.nowMs() };
    this.#next = (this.#next + 1) % CAPACITY;
  }

  takeAll(): readonly End[] {
    const [ends, sinceMs] = [this.#ends, processTimers.nowMs() - UNSURE_MS];
    [this.#ends, this.#next] = [[], 0];
    return ends.filter(({ atMs }) => atMs > sinceMs);
  }
}
