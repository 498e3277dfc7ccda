// Loads on demand the results that a run has evicted from memory. A pass (one decide-and-write cycle of the engine)
// registers the texts that it lacks; they are then fetched from Redis within the memory budget, and the next pass uses
// them.
import { limits } from '#core/base/limits.ts';
import type { UnfetchedTexts } from '#core/runs/workflow/state/unfetched-texts.ts';
import type { RunKey, RunStore } from '#io/runs/run-store.ts';
import { WorkReservation } from '../memory/work-reservation.ts';
import { batchByBytes } from '../memory/batch-by-bytes.ts';
import type { RunStateCache } from './run-state-cache.ts';
import { isPassAccepted, type PassOutcome } from './pass.ts';
import type { WorkBudget } from '../memory/work-budget.ts';

export interface TextFetcherOptions {
  readonly key: RunKey;
  readonly memory: RunStateCache;
  readonly store: Pick<RunStore, 'texts'>;
  readonly workBudget: WorkBudget;
}

/** Fetches the evicted texts of one run. */
export class TextFetcher {
  /** The run's reservation in the memory budget for large texts. */
  readonly work: WorkReservation;
  readonly #options: TextFetcherOptions;
  /** The texts that the current pass lacked. */
  #needs: readonly UnfetchedTexts[] = [];
  #hasFetched = false;

  constructor(options: TextFetcherOptions) {
    this.#options = options;
    this.work = new WorkReservation(options.workBudget, options.memory.texts.namespace);
    options.memory.texts.count(true);
  }

  /** Runs a pass, and then fetches the texts that it requested with `need`. The next pass continues with them. */
  async wrapPass(pass: () => Promise<PassOutcome>): Promise<PassOutcome> {
    const { texts } = this.#options.memory;
    texts.count(true);
    texts.beginPass();
    this.#needs = [];
    this.#hasFetched = false;
    try {
      const done = await pass();
      if (this.#needs.length > 0) texts.evictUnused();
      this.#hasFetched = isPassAccepted(done) && this.#needs.length > 0 && (await this.fetch(this.#needs));
      return this.#hasFetched ? { ...done, did: 'Something' } : done;
    } finally {
      if (!this.#hasFetched) this.releaseUnneeded();
    }
  }

  /** True when the texts that the last pass lacked have been fetched. */
  get hasFetched(): boolean {
    return this.#hasFetched;
  }

  need(needs: readonly UnfetchedTexts[]): void {
    if (needs.length > 0) this.#needs = [...this.#needs, ...needs];
  }

  /**
   * Fetches the texts of the first need, and of as many further needs as fit into the same fetch. Returns false while
   * the memory budget does not allow it. A text that the store no longer has counts as lost from then on.
   */
  async fetch(needs: readonly UnfetchedTexts[]): Promise<boolean> {
    const { key, memory, store } = this.#options;
    const { slots, length } = firstBatchOf(needs);
    if (!this.work.covers(length)) return false;
    const evicted = slots.flatMap((slot) => {
      const kept = memory.texts.get(slot);
      return typeof kept === 'number' ? [{ slot, bytes: kept }] : [];
    });
    memory.texts.use(true);
    // All texts of a long list in one reply could exceed the maximum size of a reply.
    for (const part of batchByBytes(evicted, ({ bytes }) => bytes, limits.fetchedBytes)) {
      const wanted = part.map(({ slot }) => slot);
      const texts = await store.texts(key, memory.state.maps, wanted);
      wanted.forEach((slot, index) => memory.texts.setFetched(slot, texts[index]));
    }
    return true;
  }

  /** Whether texts may have to be fetched before a value can be built. */
  get mayLack(): boolean {
    return this.#options.memory.texts.hasEvicted;
  }

  /** Releases the memory budget of texts and messages that are no longer needed. */
  releaseUnneeded(): void {
    this.work.releaseAfterPass();
    this.#options.memory.texts.use(false);
  }

  /** Releases the whole memory budget, because the run is over or another operator drives it. */
  drop(): void {
    this.work.end();
    this.#options.memory.texts.count(false);
  }
}

function firstBatchOf(needs: readonly UnfetchedTexts[]): UnfetchedTexts {
  const slots = new Set<number>();
  let length = 0;
  for (const need of needs) {
    if (need.slots.every((slot) => slots.has(slot))) continue;
    if (length > 0 && length + need.length > limits.fetchedBytes) break;
    length += need.length;
    for (const slot of need.slots) slots.add(slot);
  }
  return { slots: [...slots], length };
}
