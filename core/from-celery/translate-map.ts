import type { Element } from '#core/resources/element.ts';
import { numberOf } from './celery-time.ts';
import { checkValue } from './check-value.ts';
import { nothingGiven, translateCall, translateHandlers, type Place } from './translate-task.ts';
import { Untranslatable } from './untranslatable.ts';
import { readSignature, type WireSignature } from './wire-signature.ts';

/**
 * `task.map(items)`, `task.starmap(items)` and `task.chunks(items, n)`. As in Celery, one worker runs all items of a map
 * in turn, and chunks give a list for each chunk.
 */
export function translateMap(found: WireSignature, place: Place): Element {
  const { path, reading } = place;
  const { task, it, n } = found.kwargs;
  if (!Array.isArray(it)) throw new Untranslatable(`${path}.it`, 'is no list');
  checkValue(it, `${path}.it`, reading.notes);
  const items = it as readonly unknown[];
  const inner = readSignature(task, `${path}.task`);
  // The options of the map itself say how its message is sent; those of the task do nothing in Celery.
  const call = { ...inner, args: [], kwargs: {}, options: found.options, immutable: false };
  const fields = translateCall(call, path, { ...nothingGiven, options: place.options, reading });
  const mapOf = (over: readonly unknown[]): Element => ({
    map: {
      ...fields,
      over,
      ...(found.task === 'celery.map' ? {} : { unpack: true }),
      ...(over.length > 1 ? { chunk: over.length } : {}),
    },
  });
  const handlers = translateHandlers(found.options, path, reading);
  if (found.task !== 'celery.chunks') return { ...mapOf(items), ...handlers };
  return { group: chunksOf(items, Math.max(1, numberOf(n) ?? 1)).map(mapOf), ...handlers };
}

function chunksOf(items: readonly unknown[], size: number): readonly (readonly unknown[])[] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, at) => items.slice(at * size, (at + 1) * size));
}
