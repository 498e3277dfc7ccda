// Names the data API objects that represent an entry of a Redis list, such as a waiting task or a dead letter. A name
// is `<queue>-<digest of the entry>`, so the entry can be found again from the name alone.

/** Identifies a list entry: its TaskQueue, and its mark, which is a short digest of the entry. */
export interface EntryRef {
  readonly queue: string;
  readonly mark: string;
}

/** The length of a mark, which is the start of a SHA-1 in hexadecimal. */
export const markLength = 12;

const namePattern = new RegExp(`^(.+)-([0-9a-f]{${markLength}})$`);

/** Returns the name of the entry's object. It contains the queue, so that a lookup need not search other queues. */
export function entryNameOf({ queue, mark }: EntryRef): string {
  return `${queue}-${mark}`;
}

/** Inverse of `entryNameOf`. Returns undefined if no object can have this name. */
export function parseEntryName(name: string): EntryRef | undefined {
  const [, queue, mark] = namePattern.exec(name) ?? [];
  return queue === undefined || mark === undefined ? undefined : { queue, mark };
}

/** Returns a UID that is always the same for a name, because Kubernetes requires one. */
export function entryUidOf({ mark }: EntryRef): string {
  return `00000000-0000-8000-8000-${mark}`;
}
