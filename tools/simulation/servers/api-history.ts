// The event log of the fake Kubernetes API server. It delivers each write to the open watches, and replays earlier
// writes to a watch that starts from a resource version.
import { errorLine } from './api-response.ts';
import type { ApiPath } from './api-path.ts';
import { isSelected } from './label-selector.ts';
import type { StoredObject } from './object-rules.ts';

export type ChangeType = 'ADDED' | 'MODIFIED' | 'DELETED';

/** One write, as watches receive it. */
export interface RecordedWrite {
  readonly version: number;
  readonly at: ApiPath;
  readonly type: ChangeType;
  readonly object: StoredObject;
  readonly before: StoredObject | undefined;
  /** The object as JSON. */
  readonly text: string;
}

/** An open watch. */
export interface WatchSubscription {
  readonly at: ApiPath;
  readonly labelSelector: string;
  /** Called with each line: an event, or the error that the version has expired. */
  readonly listener: (line: string) => void;
  /** Called when the server breaks the connection. */
  readonly onKill: () => void;
}

export class ApiHistory {
  readonly #watches = new Set<WatchSubscription>();
  #writes: RecordedWrite[] = [];
  /** A watch cannot start before this version. */
  #compactedVersion = 0;

  /** Records a write, and sends it to all watches. */
  publish(write: RecordedWrite): void {
    this.#writes.push(write);
    for (const watch of [...this.#watches]) send(watch, write);
  }

  /**
   * Replays the writes after a version, and then sends new ones. Returns a function that ends the watch. An expired
   * version yields a single error line.
   */
  watch(from: number, watch: WatchSubscription): () => void {
    if (from < this.#compactedVersion) {
      watch.listener(errorLine(410, 'Expired', `too old resource version: ${from} (${this.#compactedVersion})`));
      return () => undefined;
    }
    for (const write of this.#writes) if (write.version > from) send(watch, write);
    this.#watches.add(watch);
    return () => void this.#watches.delete(watch);
  }

  /** Breaks the connection of every watch. */
  cut(): void {
    for (const watch of [...this.#watches]) watch.onKill();
  }

  /** Stops sending to the open watches, without closing them. */
  mute(): void {
    this.#watches.clear();
  }

  /** Compacts the history up to a version. */
  forget(version: number): void {
    this.#compactedVersion = version;
    this.#writes = [];
  }
}

/** An object that starts to match the selector is `ADDED` for the watch, and one that stops matching is `DELETED`. */
function send(
  { at, labelSelector, listener }: WatchSubscription,
  { type, object, before, text, at: where }: RecordedWrite,
): void {
  if (!isWithin(where, at)) return;
  const was = type !== 'ADDED' && isSelected(before?.metadata.labels, labelSelector);
  const is = type !== 'DELETED' && isSelected(object.metadata.labels, labelSelector);
  if (is || was) listener(`{"type":"${eventTypeOf(was, is)}","object":${text}}`);
}

function isWithin(where: ApiPath, { collection, namespace }: ApiPath): boolean {
  return where.collection === collection && (namespace === '' || where.namespace === namespace);
}

function eventTypeOf(was: boolean, is: boolean): ChangeType {
  if (was && is) return 'MODIFIED';
  return is ? 'ADDED' : 'DELETED';
}
