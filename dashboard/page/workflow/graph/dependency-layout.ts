// Computes the layered layout of a group whose members have `dependsOn`: the column and row of each member.
// `dependency-graph.tsx` draws the result.
import { topologicalSort } from '#core/base/topological-sort.ts';
import { parentsAmong } from '#core/runs/canvas/depends-on.ts';
import type { GraphElement } from '#core/runs/canvas/graph-element.ts';

/**
 * A position in a column. It holds either a member, or a lane: a placeholder through which the edges from a member in
 * an earlier column pass.
 */
export interface LayoutCell {
  readonly key: string;
  /** The index of that member in its group. */
  readonly member: number;
  readonly isLane: boolean;
  /** The keys of the cells in the previous column that have an edge to this one. */
  readonly from: readonly string[];
}

/**
 * Puts each member in a column to the right of its parents. Edges connect only adjacent columns, so none passes behind
 * a member. Undefined if no member has dependencies, or if the spec has a cycle or an unknown name.
 */
export function layOutColumns(members: readonly GraphElement[]): readonly (readonly LayoutCell[])[] | undefined {
  if (members.every(({ dependsOn }) => dependsOn === undefined)) return undefined;
  const parents = parentsAmong(members);
  const order = topologicalSort(parents);
  if (!order.ok || parents.flat().includes(-1)) return undefined;
  const columnOf = new Map<number, number>();
  const columns: Map<string, LayoutCell>[] = [];
  const addCell = (member: number, column: number, from: readonly number[]): void => {
    const key = `${member}/${column}`;
    const cell = {
      key,
      member,
      isLane: column !== columnOf.get(member),
      from: from.map((at) => `${at}/${column - 1}`),
    };
    (columns[column] ??= new Map()).set(key, cell);
  };
  for (const member of order.value) {
    const memberParents = parents[member] ?? [];
    const after = (parent: number): number => (columnOf.get(parent) ?? 0) + 1;
    const column = Math.max(0, ...memberParents.map(after));
    columnOf.set(member, column);
    for (const parent of memberParents)
      for (let lane = after(parent); lane < column; lane += 1) addCell(parent, lane, [parent]);
    addCell(member, column, memberParents);
  }
  return reduceCrossings(columns.map((cells) => [...cells.values()]));
}

/** Sorts each column by the average row of its incoming edges, to reduce crossings. */
function reduceCrossings(columns: readonly (readonly LayoutCell[])[]): readonly (readonly LayoutCell[])[] {
  const rows = new Map<string, number>();
  const meanParentRow = ({ from }: LayoutCell): number =>
    from.reduce((sum, key) => sum + (rows.get(key) ?? 0) / from.length, 0);
  return columns.map((cells) => {
    const sorted = cells.toSorted(
      (one, other) => meanParentRow(one) - meanParentRow(other) || one.member - other.member,
    );
    sorted.forEach(({ key }, row) => rows.set(key, row));
    return sorted;
  });
}
