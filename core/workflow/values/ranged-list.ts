// Builds a list of results by reference, for when it is too large for a message. The list names ranges of the hash
// fields in which the run retains the results, and the worker reads them from Redis itself.
import { rangeText, type Stretch } from '#core/celery/list-parts.ts';
import type { ExpandedMaps } from '../state/expanded-map.ts';
import { retainedFieldParts } from '../state/kept-field.ts';
import type { Found } from '../state/left-texts.ts';
import type { BoundedList } from './bounded-list.ts';

/** A worker reads a range in one call, which must not block Redis or fill the worker's memory. */
const rangeLimits = { fields: 1_000, length: 4 * 1024 * 1024 };

type Fields = [step: number, member: number, count: number, stepStride: number, memberStride: number];

/** Merges evenly spaced fields into ranges, and reads none of the results. */
export class RangedList {
  readonly #list: BoundedList;
  readonly #maps: ExpandedMaps;
  readonly #isFlat: boolean;
  #open: Fields | undefined;
  #length = 0;

  constructor(list: BoundedList, maps: ExpandedMaps, { isFlattened }: { readonly isFlattened: boolean }) {
    this.#list = list;
    this.#maps = maps;
    this.#isFlat = isFlattened;
  }

  /** Adds the result of this length that the run retains for a slot, or `only` some of its items. */
  addKept(slot: number, length: number, only?: Stretch): void {
    const { step, member } = retainedFieldParts(this.#maps, slot);
    this.#length += length;
    if (only === undefined && this.#length <= rangeLimits.length && this.#extend(step, member)) return;
    this.#close();
    [this.#open, this.#length] = [[step, member, 1, 0, 0], length];
    if (only !== undefined) this.#close(only);
  }

  add(value: Found): void {
    this.#close();
    this.#list.add(value);
  }

  found(): Found {
    this.#close();
    return this.#list.found();
  }

  #extend(step: number, member: number): boolean {
    if (this.#open === undefined) return false;
    const [firstStep, firstMember, count, ...known] = this.#open;
    const [stepStride, memberStride] = count === 1 ? [step - firstStep, member - firstMember] : known;
    const isNext = step === firstStep + count * stepStride && member === firstMember + count * memberStride;
    if (!isNext || count >= rangeLimits.fields) return false;
    this.#open = [firstStep, firstMember, count + 1, stepStride, memberStride];
    return true;
  }

  #close(only?: Stretch): void {
    if (this.#open !== undefined) this.#list.add(rangeText({ fields: this.#open, isFlat: this.#isFlat, only }));
    this.#open = undefined;
  }
}
