import { fail, ok, type Result } from './result.ts';

/** The parents of each node of a graph. Nodes are numbered from 0. */
export type Parents = readonly (readonly number[])[];

/**
 * Sorts the nodes so that parents come first: by the length of their longest chain of ancestors, then by number. Fails
 * with a cycle, in which each node has the next as a parent and the last has the first. Iterative, because a chain may
 * have thousands of nodes.
 */
export function topologicalSort(parents: Parents): Result<readonly number[], readonly number[]> {
  const depths = new Map<number, number>();
  const depthOf = (node: number): number => depths.get(node) ?? 0;
  /** For each node on the path, how many of its parents have been visited. */
  const visitedParents = new Map<number, number>();
  const path: number[] = [];
  for (let start = 0; start < parents.length; start += 1) {
    if (!depths.has(start)) path.push(start);
    for (let node = path.at(-1); node !== undefined; node = path.at(-1)) {
      const nth = visitedParents.get(node) ?? 0;
      visitedParents.set(node, nth + 1);
      const nodeParents = parents[node] ?? [];
      const parent = nodeParents[nth];
      if (parent === undefined) {
        depths.set(node, Math.max(-1, ...nodeParents.map(depthOf)) + 1);
        path.pop();
      } else if (!visitedParents.has(parent)) path.push(parent);
      else if (!depths.has(parent)) return fail(path.slice(path.indexOf(parent)));
    }
  }
  return ok([...parents.keys()].sort((one, other) => depthOf(one) - depthOf(other)));
}
