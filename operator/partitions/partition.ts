// A partition is the set of namespaces in which one of several operator replicas leads. Controllers are woken, and
// connections are opened, only for these namespaces.

/**
 * The namespaces in which a term works. A term may gain namespaces. It loses only those in which it has no work: to
 * give up others, the operator ends the term and begins a new one.
 *
 * The watch caches can be read for all namespaces, so that a run or a pod of another operator never appears to be
 * deleted.
 */
export interface Partition {
  has(namespace: string): boolean;
  /**
   * Calls `listener` with gained namespaces, before the watch caches report their objects as new. Another operator may
   * have worked there until now. Returns a function that unsubscribes.
   */
  onGain(listener: (namespaces: ReadonlySet<string>) => void): () => void;
  /** Reports a namespace that has work although it may have no objects, so that some operator gets it. */
  needs(namespace: string): void;
}

/** The partition of an operator that leads alone. */
export const allNamespaces: Partition = { has: () => true, onGain: () => () => undefined, needs: () => undefined };
