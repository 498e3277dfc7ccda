// Batches the calls that are made in the same tick into one Redis command or script call, because the socket write
// costs more than everything else in a small call.

/** A script blocks all other clients of Redis, so one call is kept short. */
const maxBatchItems = 500;
const maxCharacters = 1024 * 1024;

interface Batch<Reply, Item> {
  readonly items: Item[];
  characters: number;
  readonly answer: PromiseWithResolvers<Reply>;
}

/**
 * Collects items and passes them to one call. The batch is sent before the event loop continues, so a lone item does
 * not wait.
 */
export class CallBatcher<BatchReply, Item extends string | readonly string[] = string> {
  readonly #call: (items: readonly Item[]) => Promise<BatchReply>;
  readonly #maxItems: number;
  #pending: Batch<BatchReply, Item> | undefined;

  /** `call` must reject on failure, and never throw synchronously. */
  constructor(call: (items: readonly Item[]) => Promise<BatchReply>, maxItems: number = maxBatchItems) {
    this.#call = call;
    this.#maxItems = maxItems;
  }

  /** Adds an item. Returns the reply for the whole batch, and the item's index in it. */
  add(item: Item): { readonly answer: Promise<BatchReply>; readonly at: number } {
    const length = typeof item === 'string' ? item.length : item.reduce((sum, text) => sum + text.length, 0);
    if (this.#pending?.items.length === this.#maxItems || (this.#pending?.characters ?? 0) + length > maxCharacters)
      this.flush();
    if (this.#pending === undefined) process.nextTick(this.flush);
    const batch = (this.#pending ??= { items: [], characters: 0, answer: Promise.withResolvers() });
    batch.characters += length;
    return { answer: batch.answer.promise, at: batch.items.push(item) - 1 };
  }

  /** Sends the pending batch now, so that no later command overtakes it. */
  readonly flush = (): void => {
    const batch = this.#pending;
    this.#pending = undefined;
    batch?.answer.resolve(this.#call(batch.items));
  };
}
