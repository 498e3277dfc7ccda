// Reads `maxFailures`, `maxParallel` and `batch`, which `arpeggio/client` writes into the `kwargs` of a group, chord or
// map signature.
import { parseLosslessJson } from '#core/base/json-part.ts';
import type { MapElement } from '#core/runs/canvas/element.ts';
import { isNonNull, type WireSignature } from '../wire-signature.ts';

type CompositeLimits = Pick<MapElement, 'maxFailures' | 'maxParallel' | 'batch'>;

/** The values are not validated here, but later, as part of the spec that displays the canvas. */
export function readCompositeLimits(
  { kwargs }: WireSignature,
  names: readonly (keyof CompositeLimits)[] = ['maxFailures'],
): CompositeLimits {
  return Object.fromEntries(
    names.flatMap((name) => {
      const part = kwargs.get(name);
      return isNonNull(part) ? [[name, parseLosslessJson(part.text)]] : [];
    }),
  );
}
