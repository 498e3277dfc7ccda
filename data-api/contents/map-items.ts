// Finds the input items of the tasks of a map, so that the data API can show which items failed, and the table of a
// map. The items are read from Redis on demand, out of the results from which the maps took them.
import type { JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import type { MapItemView } from '#core/resources/queue-contents/workflow-task.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { TextsLeft } from '#core/runs/workflow/state/unfetched-texts.ts';
import { itemsWithoutValues, itemsWithValues, type InMap } from '#core/runs/workflow/status/member-items.ts';
import { isUnavailable } from '#core/runs/workflow/values/value-failure.ts';

/** The limits for one page on what is read and what is shown. Beyond them, items are shown without their values. */
const maxReadLength = limits.listBytes;
const maxShownLength = 4 * 2 ** 20;
const readBatchSize = 16;

export type ReadTexts = (slots: readonly number[]) => Promise<ReadonlyMap<number, JsonText>>;

/** One instance serves one page of tasks. */
export class MapItemReader {
  readonly #view: Pick<RunView, 'plan' | 'state'>;
  readonly #read: ReadTexts;
  /** Undefined for a text that Redis does not have. */
  readonly #texts = new Map<number, JsonText | undefined>();
  #readLength = 0;
  #shownLength = 0;

  constructor({ plan, state }: Pick<RunView, 'plan' | 'state'>, read: ReadTexts) {
    // A number is a placeholder for a text that has to be fetched.
    const kept = { get: (slot: number) => (this.#texts.has(slot) ? this.#texts.get(slot) : 1) };
    this.#view = { plan, state: { ...state, kept, items: new Map() } };
    this.#read = read;
  }

  async of(task: InMap, maxCharacters: number): Promise<readonly MapItemView[]> {
    while (this.#shownLength < maxShownLength) {
      try {
        const items = itemsWithValues(this.#view, task, maxCharacters);
        this.#shownLength += items.reduce((sum, { value = '' }) => sum + value.length, 0);
        return items;
      } catch (error) {
        if (!isUnavailable(error)) throw error;
        if (!(error instanceof TextsLeft && (await this.#fetch(error.slots)))) break;
      }
    }
    return itemsWithoutValues(this.#view, task);
  }

  /** Returns whether any further text is known now. */
  async #fetch(slots: readonly number[]): Promise<boolean> {
    const known = this.#texts.size;
    const wanted = slots.filter((slot) => !this.#texts.has(slot));
    for (let from = 0; from < wanted.length && this.#readLength < maxReadLength; from += readBatchSize) {
      const batch = wanted.slice(from, from + readBatchSize);
      const found = await this.#read(batch);
      for (const slot of batch) this.#texts.set(slot, found.get(slot));
      for (const text of found.values()) this.#readLength += text.length;
    }
    return this.#texts.size > known;
  }
}
