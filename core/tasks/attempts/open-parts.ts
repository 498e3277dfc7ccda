// When a Celery task replaces itself with a canvas (`self.replace()`), workers record in Redis which tasks of the
// replacement are unfinished. This file has the key and the decoder of that hash, by which the operator finds those
// tasks.

/**
 * The *open parts* of a replacement are those of its tasks that a worker of a pool has sent, and that no such worker
 * has finished. They are stored in a hash under the results prefix, whose key is this string plus the id of the step.
 * `attempts/open_parts.py` writes it.
 *
 * - The id of a part → `1` if it stores a result or `0` if not, followed by its queue. The queue is empty if it is
 *   unknown.
 * - That id plus `partRanSuffix` → when a worker last reported that the part is running.
 */
export const openPartsKey = 'arp:parts:';
export const partRanSuffix = '\nran';

export interface OpenPart {
  readonly id: string;
  readonly queue: string;
  /**
   * Whether the operator would learn of its end. Workers outside pools do not close parts, so only a result shows that
   * they ran one.
   */
  readonly isEndKnown: boolean;
}

/**
 * Decodes the hash. Returns undefined if the queue of any part is unknown, because its message cannot be searched for.
 */
export function decodeOpenParts(fields: ReadonlyMap<string, string>): readonly OpenPart[] | undefined {
  const parts = [...fields].flatMap(([id, value]) => {
    if (id.endsWith(partRanSuffix)) return [];
    return [{ id, queue: value.slice(1), isEndKnown: value.startsWith('1') || fields.has(id + partRanSuffix) }];
  });
  return parts.every(({ queue }) => queue !== '') ? parts : undefined;
}
