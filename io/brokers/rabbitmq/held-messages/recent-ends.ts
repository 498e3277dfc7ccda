import { processTimers } from '../../../process-timers.ts';
import type { Finished } from './message-books.ts';

const MOST = 10_000;
/** A connection without an answer is given up by then. */
const UNSURE_MS = 120_000;

type End = Pick<Finished, 'tag' | 'call'>;

/** The messages that were acknowledged last. If the connection breaks, RabbitMQ may not have heard or stored that. */
export class RecentEnds {
  #ends: (End & { readonly atMs: number })[] = [];
  #next = 0;

  add({ tag, call }: End): void {
    this.#ends[this.#next] = { tag, call, atMs: processTimers.nowMs() };
    this.#next = (this.#next + 1) % MOST;
  }

  takeAll(): readonly End[] {
    const [ends, sinceMs] = [this.#ends, processTimers.nowMs() - UNSURE_MS];
    [this.#ends, this.#next] = [[], 0];
    return ends.filter(({ atMs }) => atMs > sinceMs);
  }
}
