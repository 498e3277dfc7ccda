// Lazy loading of the results that a run retains. Long results stay in the run's store, and the engine holds only their
// length. Code that needs one throws `TextsLeft`, and the caller fetches it and tries again.
import type { JsonText } from '#core/base/json-text.ts';

/** The JSON text of a retained result or failure, or only its approximate length if it has not been fetched. */
export type RetainedText = JsonText | number;

/** The texts that a value needs and that have not been fetched. */
export interface UnfetchedTexts {
  readonly slots: readonly number[];
  /** The approximate length of the value that they are part of. */
  readonly length: number;
}

/** A value, or what must be fetched from the store to build it. */
export type TextOrUnfetched = JsonText | UnfetchedTexts;

/** Thrown when texts must be fetched from the run's store before a value can be built. This is not a failure. */
export class TextsLeft extends Error implements UnfetchedTexts {
  override readonly name = 'TextsLeft';
  readonly slots: readonly number[];
  readonly length: number;

  constructor({ slots, length }: UnfetchedTexts) {
    super(`${slots.length} results must be fetched from the store first`);
    this.slots = slots;
    this.length = length;
  }
}

/** Returns the value, or throws `TextsLeft` if it must be fetched first. */
export function requireText(found: TextOrUnfetched): JsonText {
  if (typeof found === 'string') return found;
  throw new TextsLeft(found);
}

/** The length of a retained text, whether or not it was fetched. 0 if there is none. */
export function retainedLengthOf(text: RetainedText = 0): number {
  return typeof text === 'number' ? text : text.length;
}
