import type { JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { wayOutOfList } from '#core/base/payload-limits.ts';
import type { Found, LeftTexts } from '../state/left-texts.ts';
import type { RunState } from '../state/run-state.ts';
import { ResultTooLarge } from '../state/value-errors.ts';

/**
 * Builds the JSON list of the results of a group or map, within a size limit. A list that is too long is rejected by
 * the lengths of its parts, before they are joined, because the list of a wide map may exceed the longest possible
 * string.
 */
export class BoundedList {
  readonly #maxLength: number;
  readonly #hasStore: boolean;
  readonly #path: string;
  readonly #values: string[] = [];
  readonly #left: number[] = [];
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
  add(value: Found): void {
    this.#length += value.length + 2;
    if (this.#length > this.#maxLength) {
      const wayOut = wayOutOfList(this.#hasStore);
      throw new ResultTooLarge(`${this.#path}: its list of results is more than ${this.#maxLength} bytes; ${wayOut}`);
    }
    if (typeof value === 'string') this.#values.push(value);
    else for (const slot of value.slots) this.#left.push(slot);
  }

  found(): Found {
    const left: LeftTexts = { slots: this.#left, length: this.#length };
    return this.#left.length > 0 ? left : (`[${this.#values.join(', ')}]` as JsonText);
  }
}
