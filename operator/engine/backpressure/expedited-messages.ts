// Limits queue jumping. The next task of a narrow run, such as a chain, may go to the front of a queue that a wide run
// has filled. This counts those expedited messages, so that they cannot starve the messages behind them.
import { maxExpeditedMessages, maxExpeditedSlots } from '#core/workflow/decide/backpressure.ts';
import type { RunUsage } from './bid.ts';

/** An expedited message of this age has been claimed, unless every worker is busy with long tasks. */
const YOUNG_MS = 1_000;

/**
 * With only one worker slot, none can be kept free for ordinary messages. Instead, one ordinary task runs after this
 * many consecutive expedited ones.
 */
const MAX_CONSECUTIVE = 3;

interface ExpeditedMessage {
  readonly part: RunUsage;
  readonly atMs: number;
}

/** The expedited messages of one queue whose tasks have not ended. */
export class ExpeditedMessages {
  /** The oldest first. */
  #messages: ExpeditedMessage[] = [];
  /** How many messages were expedited since an ordinary task last ended. */
  #consecutive = 0;

  /**
   * How many more messages may be expedited. Together they never fill all worker slots: otherwise, under steady load,
   * each task that ends would be followed by an expedited one, and the messages behind would wait forever. `isSingle`
   * means that the run has no other task in flight, as in a chain.
   */
  allowanceFor(isSingle: boolean, slots: number | undefined, nowMs: number): number {
    if (slots === 1 && this.#consecutive >= MAX_CONSECUTIVE) return 0;
    const young = this.#messages.filter(({ atMs }) => nowMs - atMs < YOUNG_MS).length;
    const free = maxExpeditedSlots(slots, isSingle) - this.#messages.length;
    return Math.max(0, Math.min(free, maxExpeditedMessages(slots) - young));
  }

  add(part: RunUsage, count: number, atMs: number): void {
    for (let at = 0; at < count; at += 1) this.#messages.push({ part, atMs });
    this.#consecutive += count;
  }

  /**
   * Records that `count` tasks of a run have ended, and that at most `stillAhead` of its remaining ones were expedited.
   */
  end(part: RunUsage, count: number, stillAhead: number): void {
    let ended = Math.max(0, this.#messages.filter((message) => message.part === part).length - stillAhead);
    if (count > ended) this.#consecutive = 0;
    if (ended > 0) this.#messages = this.#messages.filter((message) => message.part !== part || (ended -= 1) < 0);
  }
}
