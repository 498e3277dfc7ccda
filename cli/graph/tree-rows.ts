// Flattens the graph of a Workflow into the rows of a text tree with box-drawing characters. Long lists of children are
// truncated.
import type { GraphElement } from '#core/runs/canvas/graph-element.ts';

/**
 * One row of a tree: its prefix of branch characters (`lead`), and either an element or the number of siblings omitted
 * there.
 */
export interface TreeRow {
  readonly lead: string;
  readonly element?: GraphElement;
  readonly hidden?: number;
  /** The omitted elements that `hidden` counts. */
  readonly others?: readonly GraphElement[];
}

export interface TreeOptions {
  /** Maximum number of children shown for one element. The others are counted. */
  readonly maxChildren: number;
  /** Ranks children when not all fit: those with higher values are shown. By default the first ones in the file are. */
  readonly priorityOf?: (element: GraphElement) => number;
}

/** Returns the rows of a graph, starting with the root. */
export function treeRows(root: GraphElement, options: TreeOptions): readonly TreeRow[] {
  return [{ lead: '', element: root }, ...rowsBelow(root, '', options)];
}

/** A graph in at most `maxRows` lines, with as many children of each element as fit. One child is shown in any case. */
export function fittingRows(
  root: GraphElement,
  maxRows: number,
  priorityOf: (element: GraphElement) => number,
): readonly TreeRow[] {
  let rows: readonly TreeRow[] = [];
  for (const maxChildren of [64, 32, 16, 8, 4, 2, 1]) {
    rows = treeRows(root, { maxChildren, priorityOf });
    if (rows.length <= maxRows) break;
  }
  return rows;
}

function rowsBelow(element: GraphElement, indent: string, options: TreeOptions): readonly TreeRow[] {
  const shown = selectChildren(element.children, options);
  const hidden = element.children.length - shown.length;
  const others = hidden === 0 ? [] : element.children.filter((child) => !shown.includes(child));
  return [
    ...shown.flatMap((child, index) => {
      const isLast = index === shown.length - 1 && hidden === 0;
      const row: TreeRow = { lead: `${indent}${isLast ? '└─ ' : '├─ '}`, element: child };
      return [row, ...rowsBelow(child, `${indent}${isLast ? '   ' : '│  '}`, options)];
    }),
    ...(hidden === 0 ? [] : [{ lead: `${indent}└─ `, hidden, others }]),
  ];
}

function selectChildren(
  children: readonly GraphElement[],
  { maxChildren, priorityOf }: TreeOptions,
): readonly GraphElement[] {
  if (children.length <= maxChildren) return children;
  const rank = priorityOf ?? (() => 0);
  const ranked = children.map((child, index) => ({ child, index, rank: rank(child) }));
  return ranked
    .sort((a, b) => b.rank - a.rank || a.index - b.index)
    .slice(0, maxChildren)
    .sort((a, b) => a.index - b.index)
    .map(({ child }) => child);
}
