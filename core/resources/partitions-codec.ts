// Encodes and parses the assignment of namespaces to operators, as it is stored in an annotation of the operators'
// Lease.
import { noOperator, ownedBy, type Partitions } from './partitions.ts';

/**
 * Writes one human-readable line for each operator: `<identity>: ml shop>next-identity`. A namespace that is moving has
 * its destination after `>`. No pod or namespace name contains these characters.
 */
export function encodePartitions(partitions: Partitions): string {
  const { operators, moves } = partitions;
  const word = (namespace: string): string =>
    moves.has(namespace) ? `${namespace}>${moves.get(namespace) ?? noOperator}` : namespace;
  const line = (operator: string): string =>
    [`${operator}:`, ...ownedBy(partitions, operator).toSorted().map(word)].join(' ');
  return operators.map((operator) => `${line(operator)}\n`).join('');
}

/** Inverse of `encodePartitions`. Ignores lines that name no operator, and moves to an unknown one. */
export function parsePartitions(text: string): Partitions {
  const lines = text
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .filter(([first = '']) => /.:$/.test(first))
    .map(([first = '', ...words]) => ({ operator: first.slice(0, -1), words }));
  const operators = [...new Set(lines.map(({ operator }) => operator))];
  const owners = new Map<string, string>();
  const moves = new Map<string, string>();
  for (const { operator, words } of lines) {
    for (const [namespace = '', destination] of words.map((word) => word.split('>'))) {
      owners.set(namespace, operator);
      if (destination !== undefined && [noOperator, ...operators].includes(destination))
        moves.set(namespace, destination);
    }
  }
  return { operators, owners, moves };
}
