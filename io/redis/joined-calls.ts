/** A script blocks all other clients of Redis, so one call is kept short. */
const mostItems = 500;
const mostCharacters = 1024 * 1024;

interface Batch<Answer, Item> {
  readonly items: Item[];
  characters: number;
  readonly answer: PromiseWithResolvers<Answer>;
}

/**
 * Joins the calls that a program makes at the same moment: a write to a socket costs more than all else in a small call.
 * They leave before the event loop goes on, so a lone call does not wait.
 */
export class JoinedCalls<Answer, Item extends string | readonly string[] = string> {
  readonly #call: (items: readonly Item[]) => Promise<Answer>;
  #open: Batch<Answer, Item> | undefined;

  /** `call` must reject, and not throw. */
  constructor(call: (items: readonly Item[]) => Promise<Answer>) {
    this.#call = call;
  }

  /** Returns the answer for all items of the call, and the place of this one among them. */
  add(item: Item): { readonly answer: Promise<Answer>; readonly at: number } {
    const length = typeof item === 'string' ? item.length : item.reduce((sum, text) => sum + text.length, 0);
    if (this.#open?.items.length === mostItems || (this.#open?.characters ?? 0) + length > mostCharacters) this.flush();
    if (this.#open === undefined) process.nextTick(this.flush);
    const batch = (this.#open ??= { items: [], characters: 0, answer: Promise.withResolvers() });
    batch.characters += length;
    return { answer: batch.answer.promise, at: batch.items.push(item) - 1 };
  }

  /** Makes the call now, so that no later command overtakes it. */
  readonly flush = (): void => {
    const batch = this.#open;
    this.#open = undefined;
    batch?.answer.resolve(this.#call(batch.items));
  };
}
