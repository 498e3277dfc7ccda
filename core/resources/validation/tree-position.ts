// The position of an element in the tree of a Workflow's spec, and the happens-before relation between positions.
// Validation uses it to prove that a step has ended before another one reads its result or state.

/**
 * Of two children of one parent, the one with the lower `order` is certain to end before the other begins. If their
 * order is equal, only `parents` can order them.
 */
export interface TreePosition {
  /** Absent for the run itself. */
  readonly parent?: TreePosition;
  /** 0 for the run, 1 for its root element. */
  readonly depth: number;
  readonly order: number;
  /** Whether this is the `each` of a map. */
  readonly isEach: boolean;
  /** The siblings that this element waits for by `dependsOn`. Set once all siblings are known. */
  parents?: readonly TreePosition[];
  /** The visited marker of `waitsFor`: the last search that reached this position. */
  seenBy?: object;
}

/** A reference to a step by its name. */
export interface Reference {
  readonly name: string;
  readonly path: string;
  readonly spot: TreePosition;
}

export const runPosition: TreePosition = { depth: 0, order: 0, isEach: false };

/** Handlers begin after everything else in their element has ended. */
export const handlerOrder = Number.POSITIVE_INFINITY;

/** The `finally` tasks of an element begin after its members, but before the element itself has ended. */
export const finallyOrder = Number.MAX_SAFE_INTEGER;

export function childPosition(parent: TreePosition, order: number, isEach = false): TreePosition {
  return { parent, depth: parent.depth + 1, order, isEach };
}

/**
 * Whether `step` is certain to have ended when `later` begins. That is the case when:
 * - `step` comes first in a chain,
 * - `step` is in the header of a chord and `later` in the body,
 * - `later` waits for `step` by `dependsOn`, or
 * - `later` is a handler of `step`, of an enclosing element, or of the run.
 *
 * `InMap` means that `step` has ended but has one result for every item of a map, and `later` is outside that map.
 */
export function relationOf(step: TreePosition, later: TreePosition): 'Before' | 'InMap' | 'Uncertain' {
  const towardsLater = childrenTowards(later);
  let isInMap = false;
  let child: TreePosition | undefined;
  for (let position: TreePosition | undefined = step; position !== undefined; position = position.parent) {
    if (towardsLater.has(position))
      return isInMap ? 'InMap' : isBefore(child, towardsLater.get(position)) ? 'Before' : 'Uncertain';
    isInMap ||= position.isEach;
    child = position;
  }
  return 'Uncertain';
}

/** Compares two children of one element. Undefined stands for that element itself. */
function isBefore(child: TreePosition | undefined, later: TreePosition | undefined): boolean {
  if (later === undefined) return false;
  // The members of an element end with it, so only its handlers come after it.
  if (child === undefined) return later.order === handlerOrder;
  return later.order > child.order || waitsFor(later, child);
}

/**
 * Whether a member depends on another one, directly or transitively. It may be called thousands of times, so it
 * allocates little.
 */
function waitsFor(later: TreePosition, member: TreePosition): boolean {
  const search = {};
  const pending = [later];
  for (let each = pending.pop(); each !== undefined; each = pending.pop()) {
    for (const parent of each.parents ?? []) {
      if (parent === member) return true;
      if (parent.seenBy !== search) pending.push(parent);
      parent.seenBy = search;
    }
  }
  return false;
}

/** Maps each ancestor of `from` to its child on the path to `from`, and `from` itself to undefined. */
function childrenTowards(from: TreePosition): ReadonlyMap<TreePosition, TreePosition | undefined> {
  const children = new Map<TreePosition, TreePosition | undefined>();
  let child: TreePosition | undefined;
  for (let position: TreePosition | undefined = from; position !== undefined; position = position.parent) {
    children.set(position, child);
    child = position;
  }
  return children;
}
