// How the graph of a run shows large groups: when a group is collapsed, and the order and page size of its members once
// it is expanded. Also finds a graph element by its path.
import type { GraphElement } from '#core/runs/canvas/graph-element.ts';
import type { ElementStatus } from './element-statuses.ts';

/** A group with more members than this is drawn as one box until the user expands it. */
export const MAX_UNCOLLAPSED_MEMBERS = 12;
/** How many members of an expanded group are drawn at a time. */
export const MEMBERS_PAGE_SIZE = 60;

const urgency: Readonly<Record<string, number>> = {
  Failed: 0,
  Lost: 0,
  Continued: 1,
  Running: 2,
  Retrying: 2,
  Scheduled: 3,
  Held: 3,
  Queued: 3,
  Cancelled: 4,
};
const DEFAULT_RANK = 5;

/**
 * Sorts the members of an expanded group: failed ones first, then running ones, and otherwise in their original order.
 */
export function byUrgency(
  members: readonly GraphElement[],
  statuses: ReadonlyMap<string, ElementStatus>,
): readonly GraphElement[] {
  const rank = ({ path }: GraphElement): number => urgency[statuses.get(path)?.state ?? ''] ?? DEFAULT_RANK;
  return members
    .map((member, index) => ({ member, index, rank: rank(member) }))
    .sort((a, b) => a.rank - b.rank || a.index - b.index)
    .map(({ member }) => member);
}

/** Finds the element with this path in the graph. */
export function elementAt(root: GraphElement, path: string): GraphElement | undefined {
  if (root.path === path) return root;
  for (const child of root.children) {
    const containsPath = path === child.path || path.startsWith(`${child.path}.`);
    const found = containsPath ? elementAt(child, path) : undefined;
    if (found !== undefined) return found;
  }
  return undefined;
}
