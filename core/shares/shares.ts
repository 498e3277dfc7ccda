// The assignment of namespaces to operator replicas, and pure updates to it. Only its owner may work in a namespace, so
// a move has two phases: it is first requested, and completed only after the owner has stopped working there.

/**
 * The destination of a namespace that no longer has work. It leaves the partitions once its operator has released it.
 */
export const nobody = '';

/** Which operator owns which namespace. */
export interface Shares {
  /** The identities of the operators, the oldest first. */
  readonly operators: readonly string[];
  /** Namespace → one of `operators`. */
  readonly owners: ReadonlyMap<string, string>;
  /** Namespace → the operator that gets it once its owner has stopped working there, or `noOperator`. */
  readonly moves: ReadonlyMap<string, string>;
}

export const noShares: Shares = { operators: [], owners: new Map(), moves: new Map() };

/** The namespaces that an operator owns, including those that it has been asked to release. */
export function ownedBy({ owners }: Shares, operator: string): string[] {
  return [...owners].flatMap(([namespace, owner]) => (owner === operator ? [namespace] : []));
}

/** The owner of the namespace after any pending move. Undefined if it has no owner. */
export function destinationOf({ owners, moves }: Shares, namespace: string): string | undefined {
  return moves.get(namespace) ?? owners.get(namespace);
}

export function withOperator(shares: Shares, operator: string): Shares {
  return shares.operators.includes(operator) ? shares : { ...shares, operators: [...shares.operators, operator] };
}

/** Requests that the owners of these namespaces release them to `destination`. */
export function withMoves(shares: Shares, namespaces: readonly string[], destination: string): Shares {
  if (namespaces.length === 0) return shares;
  const moves = new Map(shares.moves);
  for (const namespace of namespaces) {
    if (shares.owners.get(namespace) === destination) moves.delete(namespace);
    else moves.set(namespace, destination);
  }
  return { ...shares, moves };
}

/** Completes the moves of namespaces that their owner has released. One without a destination then has no owner. */
export function handedOver(shares: Shares, namespaces: readonly string[]): Shares {
  if (namespaces.length === 0) return shares;
  const [owners, moves] = [new Map(shares.owners), new Map(shares.moves)];
  for (const namespace of namespaces) {
    const destination = moves.get(namespace) ?? nobody;
    moves.delete(namespace);
    if (destination === nobody) owners.delete(namespace);
    else owners.set(namespace, destination);
  }
  return { ...shares, owners, moves };
}
