// Loads on demand the results that a run has evicted from memory. A pass registers the texts that it lacks; they are
// then fetched from Redis within the memory budget, and the next pass uses them.
import { limits } from '#core/base/limits.ts';
import type { LeftTexts } from '#core/workflow/state/left-texts.ts';
import type { RunKey, RunStore } from '#io/runs/run-store.ts';
import { HeavyWork } from '../memory/heavy-work.ts';
import { partsByBytes } from '../memory/parts-by-bytes.ts';
import type { RunMemory } from './run-memory.ts';
import { isDone, type PassOutcome } from './turn.ts';
import type { WorkBudget } from '../memory/work-room.ts';

export interface SuppliesOptions {
  readonly key: RunKey;
  readonly memory: RunMemory;
  readonly store: Pick<RunStore, 'texts'>;
  readonly room: WorkBudget;
}

/** Fetches the evicted texts of one run. */
export class Supplies {
  /** The run's reservation in the memory budget for large texts. */
  readonly work: HeavyWork;
  readonly #options: SuppliesOptions;
  /** The texts that the current pass lacked. */
  #needs: readonly LeftTexts[] = [];
  #areHere = false;

  constructor(options: SuppliesOptions) {
    this.#options = options;
    this.work = new HeavyWork(options.room, options.memory.texts.namespace);
    options.memory.texts.count(true);
  }

  /** Runs a pass, and then fetches the texts that it requested with `need`. The next pass continues with them. */
  async around(pass: () => Promise<PassOutcome>): Promise<PassOutcome> {
    const { texts } = this.#options.memory;
    texts.count(true);
    texts.beginPass();
    this.#needs = [];
    this.#areHere = false;
    try {
      const done = await pass();
      if (this.#needs.length > 0) texts.leaveUnused();
      this.#areHere = isDone(done) && this.#needs.length > 0 && (await this.fetch(this.#needs));
      return this.#areHere ? { ...done, did: 'Something' } : done;
    } finally {
      if (!this.#areHere) this.putDown();
    }
  }

  /** True when the texts that the last pass lacked have been fetched. */
  get areHere(): boolean {
    return this.#areHere;
  }

  need(needs: readonly LeftTexts[]): void {
    if (needs.length > 0) this.#needs = [...this.#needs, ...needs];
  }

  /**
   * Fetches the texts of the first need, and of as many further needs as fit into the same fetch. Returns false while
   * the memory budget does not allow it. A text that the store no longer has counts as lost from then on.
   */
  async fetch(needs: readonly LeftTexts[]): Promise<boolean> {
    const { key, memory, store } = this.#options;
    const { slots, length } = firstOf(needs);
    if (!this.work.covers(length)) return false;
    const left = slots.flatMap((slot) => {
      const kept = memory.texts.get(slot);
      return typeof kept === 'number' ? [{ slot, bytes: kept }] : [];
    });
    memory.texts.use(true);
    // All texts of a long list in one reply could exceed the maximum size of a reply.
    for (const part of partsByBytes(left, ({ bytes }) => bytes, limits.fetchedBytes)) {
      const wanted = part.map(({ slot }) => slot);
      const texts = await store.texts(key, memory.state.maps, wanted);
      wanted.forEach((slot, index) => memory.texts.bring(slot, texts[index]));
    }
    return true;
  }

  /** Whether texts may have to be fetched before a value can be built. */
  get mayLack(): boolean {
    return this.#options.memory.texts.hasLeft;
  }

  /** Releases the memory budget of texts and messages that are no longer needed. */
  putDown(): void {
    this.work.settle();
    this.#options.memory.texts.use(false);
  }

  /** Releases the whole memory budget, because the run is over or another operator drives it. */
  drop(): void {
    this.work.end();
    this.#options.memory.texts.count(false);
  }
}

function firstOf(needs: readonly LeftTexts[]): LeftTexts {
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
