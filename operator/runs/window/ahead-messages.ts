// Limits queue jumping. The next task of a narrow run, such as a chain, may go to the front of a queue that a wide run
// has filled. This counts those expedited messages, so that they cannot starve the messages behind them.
import { allowedAhead, slotsForAhead } from '#core/workflow/decide/share-window.ts';
import type { Part } from './bid.ts';

/** After this time a message has been claimed, or every worker is busy with long tasks. */
const YOUNG_MS = 1_000;

/** A single worker slot cannot be divided. There, one ordinary task runs after this many consecutive expedited ones. */
const MAX_CONSECUTIVE = 3;

interface Ahead {
  readonly part: Part;
  readonly atMs: number;
}

/** The expedited messages of one queue whose tasks have not ended. */
export class AheadMessages {
  /** The oldest first. */
  #messages: Ahead[] = [];
  /** How many messages were expedited since an ordinary task last ended. */
  #inARow = 0;

  /**
   * How many more messages may be expedited. Together they never fill all worker slots: otherwise, under steady load,
   * each task that ends would be followed by an expedited one, and the messages behind would wait forever. `isSingle`
   * means that the run has no other task in flight, as in a chain.
   */
  allowanceFor(isSingle: boolean, slots: number | undefined, nowMs: number): number {
    if (slots === 1 && this.#inARow >= MAX_CONSECUTIVE) return 0;
    const young = this.#messages.filter(({ atMs }) => nowMs - atMs < YOUNG_MS).length;
    const free = slotsForAhead(slots, isSingle) - this.#messages.length;
    return Math.max(0, Math.min(free, allowedAhead(slots) - young));
  }

  add(part: Part, count: number, atMs: number): void {
    for (let at = 0; at < count; at += 1) this.#messages.push({ part, atMs });
    this.#inARow += count;
  }

  /**
   * Records that `count` tasks of a run have ended, and that at most `stillAhead` of its remaining ones were expedited.
   */
  end(part: Part, count: number, stillAhead: number): void {
    let ended = Math.max(0, this.#messages.filter((message) => message.part === part).length - stillAhead);
    if (count > ended) this.#inARow = 0;
    if (ended > 0) this.#messages = this.#messages.filter((message) => message.part !== part || (ended -= 1) < 0);
  }
}
