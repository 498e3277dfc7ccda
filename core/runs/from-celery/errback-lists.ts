// Compares, deduplicates and counts the errbacks of a canvas that a client sent. Celery's client copies an errback to
// many tasks, and the translation must recognize those copies.
import type { Element } from '#core/runs/canvas/element.ts';
import { Untranslatable } from './untranslatable.ts';

const keys = new WeakMap<Element, string>();

/** A key that is equal for all copies of one errback, whichever chord body they were taken from. */
function keyOf(errback: Element): string {
  const key = keys.get(errback) ?? JSON.stringify(errback, (name, value: unknown) => omitBodyCall(name, value));
  keys.set(errback, key);
  return key;
}

function omitBodyCall(name: string, value: unknown): unknown {
  if (name !== 'sent') return value;
  const { inPlaceOf: _, ...rest } = value as Readonly<Record<string, unknown>>;
  return Object.keys(rest).length === 0 ? undefined : rest;
}

/** Removes duplicates, as Celery's `link_error` does not add an errback that a signature already has. */
export function distinctErrbacks(errbacks: readonly Element[]): readonly Element[] {
  return errbacks.length < 2 ? errbacks : [...new Map(errbacks.map((errback) => [keyOf(errback), errback])).values()];
}

/** Returns a test for whether an errback is one of these. */
export function errbackMatcher(errbacks: readonly Element[]): (errback: Element) => boolean {
  const known = new Set(errbacks.map(keyOf));
  return (errback) => known.has(keyOf(errback));
}

export function withErrbacks(element: Element, linkError: readonly Element[]): Element {
  return linkError.length === 0 && element.linkError.length === 0 ? element : { ...element, linkError };
}

const maxCopiedCharacters = 100_000_000;

/**
 * Limits the total size of copied errbacks. Errbacks of errbacks multiply, so a message of a few kilobytes can expand
 * without limit.
 */
export class ErrbackCopyLimit {
  #characters = 0;

  /**
   * `extraCharacters` charges for work that makes no copy. Throws `Untranslatable` once the canvas exceeds the limit.
   */
  count(errbacks: readonly Element[], extraCharacters = 0): void {
    this.#characters += errbacks.reduce((sum, errback) => sum + keyOf(errback).length, extraCharacters);
    if (this.#characters <= maxCopiedCharacters) return;
    throw new Untranslatable(
      'canvas',
      `exceeds ${maxCopiedCharacters} characters when its errbacks are copied to its tasks; attach errbacks to ` +
        'fewer tasks, or give them smaller arguments',
    );
  }
}
