import type { JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { listTooLargeHint } from '#core/base/payload-limits.ts';
import type { TextOrUnfetched, UnfetchedTexts } from '../state/unfetched-texts.ts';
import type { RunState } from '../state/run-state.ts';
import { ResultTooLarge } from '../state/value-errors.ts';

/**
 * Builds the JSON list of the results of a group or map, within a size limit. A list that is too long is rejected by
 * the lengths of its parts, before they are joined, because the list of a wide map may exceed the longest possible
 * string.
 */
export class SizeLimitedList {
  readonly #maxLength: number;
  readonly #hasStore: boolean;
  readonly #path: string;
  readonly #values: string[] = [];
  readonly #unfetchedSlots: number[] = [];
  #length = 0;

  constructor(
    { listCharacters = limits.listBytes, hasValueStore = false }: Pick<RunState, 'listCharacters' | 'hasValueStore'>,
    path: string,
  ) {
    this.#hasStore = hasValueStore;
    this.#maxLength = listCharacters;
    this.#path = path;
  }

  /** Throws `ResultTooLarge`. */
  add(value: TextOrUnfetched): void {
    this.#length += value.length + 2;
    if (this.#length > this.#maxLength) {
      const remedy = listTooLargeHint(this.#hasStore);
      throw new ResultTooLarge(`${this.#path}: its list of results is more than ${this.#maxLength} bytes; ${remedy}`);
    }
    if (typeof value === 'string') this.#values.push(value);
    else for (const slot of value.slots) this.#unfetchedSlots.push(slot);
  }

  build(): TextOrUnfetched {
    const unfetched: UnfetchedTexts = { slots: this.#unfetchedSlots, length: this.#length };
    return this.#unfetchedSlots.length > 0 ? unfetched : (`[${this.#values.join(', ')}]` as JsonText);
  }
}
