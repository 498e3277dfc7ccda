// Buffers the row changes of one topic, such as Workflows, for one connected browser, and filters them by the user's
// permissions. `RowStream` takes the events to send from it.
import type { Topic } from '../../messages.ts';
import type { Scope } from '../callers/rights.ts';
import type { ClusterRows, RowChange } from './cluster-rows.ts';

/** Maximum number of rows in one event of a snapshot, so that the page can show the first rows early. */
const partRows = 2_000;
/** If the pending changes of a slow client outnumber the rows by more than this, it gets a new snapshot instead. */
const maxMoreThanRows = 4_000;

type Rows = Pick<ClusterRows, 'list' | 'size'>;

/** Keeps only the latest change of each row, so its size is bounded however slow the client is. */
export class TopicChanges {
  readonly #topic: Topic;
  readonly #rows: Rows;
  readonly #waiting = new Map<string, RowChange>();
  /** The unsent remainder of the snapshot that is being sent. */
  #parts: readonly string[] = [];
  #isWholeDue = true;
  #scope: Scope = { isWhole: false, namespaces: new Set() };
  #reviewed: ReadonlySet<string> | undefined = new Set();
  #hasUnknown = false;

  constructor(topic: Topic, rows: Rows) {
    this.#topic = topic;
    this.#rows = rows;
  }

  /** Whether rows have arrived from a namespace for which the user's permission has not been checked. */
  get hasUnknown(): boolean {
    return this.#hasUnknown;
  }

  /**
   * `reviewed` lists the namespaces that were checked for this scope. Undefined if the client is interested in no
   * others.
   */
  setScope(scope: Scope, reviewed: readonly string[] | undefined): void {
    if (!isSame(scope, this.#scope)) this.#isWholeDue = true;
    this.#scope = scope;
    this.#reviewed = reviewed === undefined ? undefined : new Set(reviewed);
    this.#hasUnknown = false;
  }

  /** Records a change. Returns whether the stream has something to do. */
  record(change: RowChange): boolean {
    if (!this.#isVisible(change.namespace)) {
      this.#hasUnknown ||= this.#reviewed?.has(change.namespace) === false;
      return this.#hasUnknown;
    }
    if (this.#isWholeDue) return true;
    this.#waiting.set(change.uid, change);
    if (this.#waiting.size > this.#rows.size(this.#topic) + maxMoreThanRows) this.#isWholeDue = true;
    return true;
  }

  /** The next event for the client, as the JSON of a `Change`. Undefined if the client is up to date. */
  next(): string | undefined {
    if (this.#isWholeDue) return this.#beginAgain();
    if (this.#parts.length > 0) return this.#nextPart(false);
    if (this.#waiting.size === 0) return undefined;
    const changes = [...this.#waiting.values()];
    this.#waiting.clear();
    const texts = changes.flatMap(({ text }) => (text === undefined ? [] : [text]));
    const gone = changes.flatMap(({ uid, text }) => (text === undefined ? [uid] : []));
    return this.#event(false, texts, gone);
  }

  #beginAgain(): string {
    this.#isWholeDue = false;
    this.#waiting.clear();
    const seen = this.#rows.list(this.#topic).filter(({ metadata }) => this.#isVisible(metadata.namespace ?? ''));
    this.#parts = seen.map(({ rowText }) => rowText);
    return this.#nextPart(true);
  }

  #nextPart(isWhole: boolean): string {
    const part = this.#parts.slice(0, partRows);
    this.#parts = this.#parts.slice(partRows);
    return this.#event(isWhole, part, []);
  }

  #event(isWhole: boolean, texts: readonly string[], gone: readonly string[]): string {
    return `{"topic":"${this.#topic}","isWhole":${isWhole},"rows":[${texts.join(',')}],"gone":${JSON.stringify(gone)}}`;
  }

  #isVisible(namespace: string): boolean {
    return this.#scope.isWhole || this.#scope.namespaces.has(namespace);
  }
}

function isSame(one: Scope, other: Scope): boolean {
  if (one.isWhole || other.isWhole) return one.isWhole === other.isWhole;
  return (
    one.namespaces.size === other.namespaces.size && [...one.namespaces].every((name) => other.namespaces.has(name))
  );
}
