// Buffers the row changes of one topic, such as Workflows, for one connected browser, and filters them by the user's
// permissions. `RowStream` takes the events to send from it.
import type { Topic } from '../../messages.ts';
import type { NamespaceScope } from '../callers/authorizer.ts';
import type { ClusterRows, RowChange } from './cluster-rows.ts';

/** Maximum number of rows in one event of a snapshot, so that the page can show the first rows early. */
const maxRowsPerEvent = 2_000;
/** If the pending changes of a slow client outnumber the rows by more than this, it gets a new snapshot instead. */
const maxExcessChanges = 4_000;

type Rows = Pick<ClusterRows, 'list' | 'size'>;

/** Keeps only the latest change of each row, so its size is bounded however slow the client is. */
export class TopicChanges {
  readonly #topic: Topic;
  readonly #rows: Rows;
  readonly #pending = new Map<string, RowChange>();
  /** The unsent remainder of the snapshot that is being sent. */
  #snapshotRemainder: readonly string[] = [];
  #needsSnapshot = true;
  #scope: NamespaceScope = { isWhole: false, namespaces: new Set() };
  #reviewed: ReadonlySet<string> | undefined = new Set();
  #hasUncheckedNamespace = false;

  constructor(topic: Topic, rows: Rows) {
    this.#topic = topic;
    this.#rows = rows;
  }

  /** Whether rows have arrived from a namespace for which the user's permission has not been checked. */
  get hasUnknown(): boolean {
    return this.#hasUncheckedNamespace;
  }

  /**
   * `reviewed` lists the namespaces that were checked for this scope. Undefined if the client is interested in no
   * others.
   */
  setScope(scope: NamespaceScope, reviewed: readonly string[] | undefined): void {
    if (!isSameScope(scope, this.#scope)) this.#needsSnapshot = true;
    this.#scope = scope;
    this.#reviewed = reviewed === undefined ? undefined : new Set(reviewed);
    this.#hasUncheckedNamespace = false;
  }

  /** Records a change. Returns whether the stream has something to do. */
  record(change: RowChange): boolean {
    if (!this.#isVisible(change.namespace)) {
      this.#hasUncheckedNamespace ||= this.#reviewed?.has(change.namespace) === false;
      return this.#hasUncheckedNamespace;
    }
    if (this.#needsSnapshot) return true;
    this.#pending.set(change.uid, change);
    if (this.#pending.size > this.#rows.size(this.#topic) + maxExcessChanges) this.#needsSnapshot = true;
    return true;
  }

  /** The next event for the client, as the JSON of a `Change`. Undefined if the client is up to date. */
  next(): string | undefined {
    if (this.#needsSnapshot) return this.#startSnapshot();
    if (this.#snapshotRemainder.length > 0) return this.#nextSnapshotEvent(false);
    if (this.#pending.size === 0) return undefined;
    const changes = [...this.#pending.values()];
    this.#pending.clear();
    const texts = changes.flatMap(({ text }) => (text === undefined ? [] : [text]));
    const gone = changes.flatMap(({ uid, text }) => (text === undefined ? [uid] : []));
    return this.#event(false, texts, gone);
  }

  #startSnapshot(): string {
    this.#needsSnapshot = false;
    this.#pending.clear();
    const visible = this.#rows.list(this.#topic).filter(({ metadata }) => this.#isVisible(metadata.namespace ?? ''));
    this.#snapshotRemainder = visible.map(({ rowText }) => rowText);
    return this.#nextSnapshotEvent(true);
  }

  #nextSnapshotEvent(isWhole: boolean): string {
    const part = this.#snapshotRemainder.slice(0, maxRowsPerEvent);
    this.#snapshotRemainder = this.#snapshotRemainder.slice(maxRowsPerEvent);
    return this.#event(isWhole, part, []);
  }

  #event(isWhole: boolean, texts: readonly string[], gone: readonly string[]): string {
    return `{"topic":"${this.#topic}","isWhole":${isWhole},"rows":[${texts.join(',')}],"gone":${JSON.stringify(gone)}}`;
  }

  #isVisible(namespace: string): boolean {
    return this.#scope.isWhole || this.#scope.namespaces.has(namespace);
  }
}

function isSameScope(one: NamespaceScope, other: NamespaceScope): boolean {
  if (one.isWhole || other.isWhole) return one.isWhole === other.isWhole;
  return (
    one.namespaces.size === other.namespaces.size && [...one.namespaces].every((name) => other.namespaces.has(name))
  );
}
