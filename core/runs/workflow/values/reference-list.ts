// Builds a list of results by reference, for when it is too large for a message. The list names ranges of the hash
// fields in which the run retains the results, and the worker reads them from Redis itself.
import { rangeText, type ItemSpan } from '#core/celery/values/list-parts.ts';
import type { ExpandedMaps } from '../state/expanded-map.ts';
import { retainedFieldParts } from '../state/retained-field.ts';
import type { TextOrUnfetched } from '../state/unfetched-texts.ts';
import type { SizeLimitedList } from './size-limited-list.ts';

/** A worker reads a range in one call, which must not block Redis or fill the worker's memory. */
const rangeLimits = { fields: 1_000, length: 4 * 1024 * 1024 };

type Fields = [step: number, member: number, count: number, stepStride: number, memberStride: number];

/** Merges evenly spaced fields into ranges, and reads none of the results. */
export class ReferenceList {
  readonly #list: SizeLimitedList;
  readonly #maps: ExpandedMaps;
  readonly #isFlat: boolean;
  #openRange: Fields | undefined;
  #length = 0;

  constructor(list: SizeLimitedList, maps: ExpandedMaps, { isFlattened }: { readonly isFlattened: boolean }) {
    this.#list = list;
    this.#maps = maps;
    this.#isFlat = isFlattened;
  }

  /** Adds the result of this length that the run retains for a state slot, or `only` some of its items. */
  addRetained(slot: number, length: number, only?: ItemSpan): void {
    const { step, member } = retainedFieldParts(this.#maps, slot);
    this.#length += length;
    if (only === undefined && this.#length <= rangeLimits.length && this.#extend(step, member)) return;
    this.#close();
    this.#openRange = [step, member, 1, 0, 0];
    this.#length = length;
    if (only !== undefined) this.#close(only);
  }

  add(value: TextOrUnfetched): void {
    this.#close();
    this.#list.add(value);
  }

  build(): TextOrUnfetched {
    this.#close();
    return this.#list.build();
  }

  #extend(step: number, member: number): boolean {
    if (this.#openRange === undefined) return false;
    const [firstStep, firstMember, count, ...known] = this.#openRange;
    const [stepStride, memberStride] = count === 1 ? [step - firstStep, member - firstMember] : known;
    const isNext = step === firstStep + count * stepStride && member === firstMember + count * memberStride;
    if (!isNext || count >= rangeLimits.fields) return false;
    this.#openRange = [firstStep, firstMember, count + 1, stepStride, memberStride];
    return true;
  }

  #close(only?: ItemSpan): void {
    if (this.#openRange !== undefined)
      this.#list.add(rangeText({ fields: this.#openRange, isFlat: this.#isFlat, only }));
    this.#openRange = undefined;
  }
}
