import { MemoryResultStore } from '#io/results/memory/memory-result-store.ts';

/**
 * The task results in a simulated Redis. It extends the product's in-memory store, so that checkers can read the raw
 * texts and a fault can delete one.
 */
export class FakeResults extends MemoryResultStore {
  readonly texts: Map<string, string>;

  constructor(texts: Map<string, string> = new Map()) {
    super(texts);
    this.texts = texts;
  }

  /** Deletes the newest result, as an eviction or a manual command would. */
  deleteLatest(): void {
    const id = [...this.texts.keys()].at(-1);
    if (id !== undefined) this.texts.delete(id);
  }
}
