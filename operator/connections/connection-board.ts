import type { ConnectionRef } from './connection-state.ts';

/** Takes what was found on a connection. Undefined: it is no longer known. */
export interface Noting<T> {
  note(ref: ConnectionRef, found: T | undefined): void;
}

/** What a background job has found on each connection, for controllers to read. */
export class ConnectionBoard<T> implements Noting<T> {
  readonly #byNamespace = new Map<string, Map<string, T>>();
  readonly #listeners = new Set<(ref: ConnectionRef) => void>();

  get({ namespace, name }: ConnectionRef): T | undefined {
    return this.#byNamespace.get(namespace)?.get(name);
  }

  in(namespace: string): readonly T[] {
    return [...(this.#byNamespace.get(namespace)?.values() ?? [])];
  }

  note(ref: ConnectionRef, found: T | undefined): void {
    if (found === this.get(ref)) return;
    const byName = this.#byNamespace.get(ref.namespace) ?? new Map<string, T>();
    if (found === undefined) byName.delete(ref.name);
    else byName.set(ref.name, found);
    if (byName.size === 0) this.#byNamespace.delete(ref.namespace);
    else this.#byNamespace.set(ref.namespace, byName);
    for (const listener of this.#listeners) listener(ref);
  }

  /** Calls the listener with each connection that has another finding than before. */
  subscribe(listener: (ref: ConnectionRef) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
