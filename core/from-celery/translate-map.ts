// Translates Celery's `task.map(items)`, `task.starmap(items)` and `task.chunks(items, n)` into map elements of a
// canvas.
import { chunksOf } from '#core/base/chunks.ts';
import { parseLosslessJson } from '#core/base/json-part.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { Element, TaskElement } from '#core/canvas/element.ts';
import { numberOf } from './options/celery-time.ts';
import { noHandlers, nothingInherited, translateTaskSignature, type SignatureScope } from './translate-task.ts';
import { Untranslatable } from './untranslatable.ts';
import { noRawFields, readSignature, type WireSignature } from './wire-signature.ts';

/** As in Celery, one worker runs all items of a map sequentially, and `chunks` returns one list for each chunk. */
export function translateMap(sig: WireSignature, scope: SignatureScope): Element {
  const { path, reading } = scope;
  const items = sig.kwargs.get('it')?.items();
  if (items === undefined) throw new Untranslatable(`${path}.it`, 'is not a list');
  const texts = items.map(({ text }) => text);
  const { task } = readSignature(sig.kwargs.get('task'), `${path}.task`);
  // The options of the map itself say how its message is sent. Those of the task have no effect in Celery.
  const call = { task, args: [], kwargs: noRawFields, options: sig.options, immutable: false };
  const each = translateTaskSignature(call, {
    ...nothingInherited,
    options: scope.options,
    ofLast: scope.ofLast,
    path,
    reading,
  });
  const unpack = sig.task !== 'celery.map';
  if (sig.task !== 'celery.chunks') return mapOf(each, texts, unpack);
  const size = Math.max(1, Math.trunc(numberOf(parseLosslessJson(sig.kwargs.get('n')?.text ?? '1')) ?? 1));
  const members = chunksOf(texts, size).map((chunk) => mapOf(withoutId(each), chunk, unpack));
  return { kind: 'Group', members, ...noHandlers };
}

/** A single item needs no chunk, unless the caller expects the list under an id. */
function mapOf(each: TaskElement, items: readonly JsonText[], unpack: boolean): Element {
  const isChunk = items.length > (each.sent?.id === undefined ? 1 : 0);
  return {
    kind: 'Map',
    each,
    over: { from: 'List', items },
    unpack,
    ...(isChunk ? { chunk: items.length } : {}),
    ...noHandlers,
  };
}

/** The id of `chunks()` belongs to the group, not to its tasks. */
function withoutId(task: TaskElement): TaskElement {
  if (task.sent?.id === undefined) return task;
  const { id: _, ...sent } = task.sent;
  return { ...task, sent };
}
