// The assignment of namespaces to operator replicas, and pure updates to it. Only its owner may work in a namespace, so
// a move has two phases: it is first requested, and completed only after the owner has stopped working there.

/**
 * The destination of a namespace that no longer has work. It leaves the partitions once its operator has released it.
 */
export const noOperator = '';

/** Which operator owns which namespace. */
export interface Partitions {
  /** The identities of the operators, the oldest first. */
  readonly operators: readonly string[];
  /** Namespace → one of `operators`. */
  readonly owners: ReadonlyMap<string, string>;
  /** Namespace → the operator that gets it once its owner has stopped working there, or `noOperator`. */
  readonly moves: ReadonlyMap<string, string>;
}

export const noPartitions: Partitions = { operators: [], owners: new Map(), moves: new Map() };

/** The namespaces that an operator owns, including those that it has been asked to release. */
export function ownedBy({ owners }: Partitions, operator: string): string[] {
  return [...owners].flatMap(([namespace, owner]) => (owner === operator ? [namespace] : []));
}

/** The owner of the namespace after any pending move. Undefined if it has no owner. */
export function eventualOwnerOf({ owners, moves }: Partitions, namespace: string): string | undefined {
  return moves.get(namespace) ?? owners.get(namespace);
}

export function withOperator(partitions: Partitions, operator: string): Partitions {
  return partitions.operators.includes(operator)
    ? partitions
    : { ...partitions, operators: [...partitions.operators, operator] };
}

/** Requests that the owners of these namespaces release them to `destination`. */
export function withMoves(partitions: Partitions, namespaces: readonly string[], destination: string): Partitions {
  if (namespaces.length === 0) return partitions;
  const moves = new Map(partitions.moves);
  for (const namespace of namespaces) {
    if (partitions.owners.get(namespace) === destination) moves.delete(namespace);
    else moves.set(namespace, destination);
  }
  return { ...partitions, moves };
}

/** Completes the moves of namespaces that their owner has released. One without a destination then has no owner. */
export function completeMoves(partitions: Partitions, namespaces: readonly string[]): Partitions {
  if (namespaces.length === 0) return partitions;
  const owners = new Map(partitions.owners);
  const moves = new Map(partitions.moves);
  for (const namespace of namespaces) {
    const destination = moves.get(namespace) ?? noOperator;
    moves.delete(namespace);
    if (destination === noOperator) owners.delete(namespace);
    else owners.set(namespace, destination);
  }
  return { ...partitions, owners, moves };
}
