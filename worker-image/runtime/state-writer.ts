// Writes the intermediate states of one running task (`STARTED`, or a custom state with progress) to the result store,
// in order, and skips those that are already superseded.

interface PendingState {
  readonly text: string;
  readonly done: () => void;
}

/**
 * One state is stored at a time. Meanwhile, a newer state replaces one that still waits. Nothing is stored after
 * `close`: the last state of a task is its result.
 */
export class StateWriter {
  readonly #store: (text: string) => Promise<void>;
  #pending: PendingState | undefined;
  #sending: Promise<void> | undefined;
  #isClosed = false;
  #isUsed = false;

  /** `store` never rejects. */
  constructor(store: (text: string) => Promise<void>) {
    this.#store = store;
  }

  /** Whether any state was written. */
  get isUsed(): boolean {
    return this.#isUsed;
  }

  /**
   * Resolves when this state is stored, or when it never will be: a newer one replaced it, or the writer was closed.
   */
  write(text: string): Promise<void> {
    if (this.#isClosed) return Promise.resolve();
    this.#isUsed = true;
    this.#pending?.done();
    const { promise, resolve } = Promise.withResolvers<undefined>();
    this.#pending = { text, done: () => resolve(undefined) };
    this.#sending ??= this.#send();
    return promise;
  }

  /** Stops storing. Resolves when the state that is being stored is written. Returns undefined if there is none. */
  close(): Promise<void> | undefined {
    this.#isClosed = true;
    this.#pending?.done();
    this.#pending = undefined;
    return this.#sending;
  }

  async #send(): Promise<void> {
    while (this.#pending !== undefined) {
      const { text, done } = this.#pending;
      this.#pending = undefined;
      await this.#store(text);
      done();
    }
    this.#sending = undefined;
  }
}
