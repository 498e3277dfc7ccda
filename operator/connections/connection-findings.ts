// An observable map from each connection to the latest finding of a background job, such as unresponsive workers or the
// memory use of Redis. Jobs write to it, and controllers read it and subscribe to changes.
import { Listeners } from '#core/base/listeners.ts';
import type { ConnectionRef } from './connection-state.ts';

/** Accepts a job's finding for a connection. Undefined clears the finding. */
export interface FindingSink<T> {
  record(ref: ConnectionRef, finding: T | undefined): void;
}

/** The latest finding of one background job for each connection. */
export class ConnectionFindings<T> implements FindingSink<T> {
  readonly #byNamespace = new Map<string, Map<string, T>>();
  readonly #listeners = new Listeners<[ref: ConnectionRef]>();

  get({ namespace, name }: ConnectionRef): T | undefined {
    return this.#byNamespace.get(namespace)?.get(name);
  }

  in(namespace: string): readonly T[] {
    return [...(this.#byNamespace.get(namespace)?.values() ?? [])];
  }

  record(ref: ConnectionRef, finding: T | undefined): void {
    if (finding === this.get(ref)) return;
    const byName = this.#byNamespace.get(ref.namespace) ?? new Map<string, T>();
    if (finding === undefined) byName.delete(ref.name);
    else byName.set(ref.name, finding);
    if (byName.size === 0) this.#byNamespace.delete(ref.namespace);
    else this.#byNamespace.set(ref.namespace, byName);
    this.#listeners.notify(ref);
  }

  /** Calls the listener with each connection whose finding has changed. */
  subscribe(listener: (ref: ConnectionRef) => void): () => void {
    return this.#listeners.add(listener);
  }
}
