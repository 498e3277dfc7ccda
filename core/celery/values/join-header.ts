// The message header of a task whose result becomes part of a list, such as a member of a chord's header. Nobody knows
// in advance whether the list will fit into a message, and many members finish before the operator sees the first
// result. So workers add up their result sizes in Redis, and switch to the value store (S3 or a volume) once the list
// certainly does not fit.
import type { JsonText } from '../../base/json-text.ts';
import { parsePythonJson } from '../../base/python-json.ts';

/** Its value is a `Join`, whose format must never change. */
export const joinHeader = 'arpeggio_join';

export interface Join {
  /** Identifies the list within its run. */
  readonly key: string;
  /** A result of up to this many bytes is passed through Redis, and is not counted. */
  readonly above: number;
  /** Once the counted results total this many bytes, further ones go to the value store. */
  readonly room: number;
  /** A result of more than this many bytes always goes to the value store. */
  readonly most: number;
  /**
   * Set if the result is that of a batch or chunk. It goes to the value store only if it is a list, and its reference
   * has `items`.
   */
  readonly isList: boolean;
}

/** Undefined if the header is absent or has another form. */
export function joinOf(header: JsonText | undefined): Join | undefined {
  const { key, above, room, most, isList } = (parsePythonJson(header ?? 'null') ?? {}) as Record<string, unknown>;
  const areNumbers = typeof above === 'number' && typeof room === 'number' && typeof most === 'number';
  return typeof key === 'string' && areNumbers ? { key, above, room, most, isList: isList === true } : undefined;
}

/**
 * Whether a result of this size goes to the value store. `count` adds it to the shared counter, and returns the
 * previous total.
 */
export async function shouldUseValueStore(join: Join, bytes: number, count: () => Promise<number>): Promise<boolean> {
  if (bytes > join.most || bytes <= join.above) return bytes > join.most;
  // The list is the same wherever its parts are stored, so a failed count only costs memory in Redis.
  return (await count().catch(() => 0)) >= join.room;
}
