// Balances namespaces across the operator replicas: assigns new namespaces, reassigns those of operators that are gone,
// and plans moves to even out the load. Namespaces that may share a Redis always stay with one operator.
import { eventualOwnerOf, completeMoves, noOperator, ownedBy, withMoves, type Partitions } from './partitions.ts';

/** The inputs that decide where a namespace goes. */
export interface NamespaceDemand {
  /** The namespaces that have work. */
  readonly inUse: ReadonlySet<string>;
  /** The namespaces that must have the same operator as this one, including itself. */
  readonly groupOf: (namespace: string) => readonly string[];
  /** The namespaces that get a dedicated operator, as long as another one remains for the rest. */
  readonly busy: readonly string[];
}

/** A busy namespace outweighs any number of others. */
const busyWeight = 1_000_000;

/** Builds `NamespaceDemand.groupOf`. Groups that share a namespace may lead to the same Redis, so they are merged. */
export function mergeNamespaceGroups(groups: readonly (readonly string[])[]): NamespaceDemand['groupOf'] {
  const joined = new Map<string, readonly string[]>();
  for (const group of groups) {
    const all = [...new Set(group.flatMap((namespace) => joined.get(namespace) ?? namespace))].toSorted();
    for (const namespace of all) joined.set(namespace, all);
  }
  return (namespace) => joined.get(namespace) ?? [namespace];
}

/**
 * Assigns each of these namespaces that has no owner to the least loaded operator, and reunites groups that are split.
 * Returns the same object if nothing changes.
 */
export function assignNamespaces(
  partitions: Partitions,
  namespaces: Iterable<string>,
  demand: NamespaceDemand,
): Partitions {
  const isSettled = (namespace: string): boolean =>
    partitions.owners.has(namespace) &&
    demand
      .groupOf(namespace)
      .every((each) => eventualOwnerOf(partitions, each) === eventualOwnerOf(partitions, namespace));
  const unsettled = [...namespaces].filter((namespace) => !isSettled(namespace));
  if (unsettled.length === 0 || partitions.operators.length === 0) return partitions;
  return withGroups(partitions, unitsOf(unsettled, demand).toReversed(), loadsOf(partitions, demand));
}

function withGroups(partitions: Partitions, units: readonly Unit[], loads: Map<string, number>): Partitions {
  const owners = new Map(partitions.owners);
  let next: Partitions = { ...partitions, owners };
  for (const { group, weight } of units) {
    const isNew = !group.some((namespace) => owners.has(namespace));
    const first = group.find((namespace) => owners.has(namespace)) ?? group[0] ?? '';
    const owner = owners.get(first) ?? leastLoadedOperator(loads);
    if (isNew) loads.set(owner, (loads.get(owner) ?? 0) + weight);
    for (const namespace of group.filter((each) => !owners.has(each))) owners.set(namespace, owner);
    next = withMoves(next, group, next.moves.get(first) ?? owner);
  }
  return next;
}

/**
 * Removes operators that have stopped or are unresponsive. Their namespaces go to the others, and no other namespace
 * moves.
 */
export function withoutOperators(
  partitions: Partitions,
  removed: readonly string[],
  demand: NamespaceDemand,
): Partitions {
  if (removed.length === 0) return partitions;
  const operators = partitions.operators.filter((operator) => !removed.includes(operator));
  const moves = new Map([...partitions.moves].filter(([, destination]) => !removed.includes(destination)));
  const orphaned = removed.flatMap((operator) => ownedBy(partitions, operator));
  const needed = orphaned.filter((namespace) => moves.get(namespace) !== noOperator);
  return assignNamespaces(completeMoves({ ...partitions, operators, moves }, orphaned), needed, demand);
}

/**
 * Requests moves until no further one would make the partitions more even. Returns the same object if none is needed.
 */
export function rebalancePartitions(partitions: Partitions, demand: NamespaceDemand): Partitions {
  const units = unitsOf([...partitions.owners.keys()], demand).filter(({ weight }) => weight > 0);
  const loads = loadsOf(partitions, demand);
  for (let next = partitions; ;) {
    const to = leastLoadedOperator(loads);
    const minLoad = loads.get(to) ?? 0;
    const [best] = units
      .map((unit) => ({ ...unit, from: eventualOwnerOf(next, unit.group[0] ?? '') ?? noOperator }))
      .map((unit) => ({ ...unit, load: loads.get(unit.from) ?? 0 }))
      .filter(({ weight, load }) => weight < load - minLoad)
      .toSorted((one, other) => other.load - one.load);
    if (best === undefined) return next;
    loads.set(best.from, best.load - best.weight).set(to, minLoad + best.weight);
    const owned = best.group.filter((namespace) => partitions.owners.has(namespace));
    next = withMoves(next, owned, to);
  }
}

/** Namespaces that move together. */
interface Unit {
  readonly group: readonly string[];
  readonly weight: number;
}

/** The groups of these namespaces, each once, the lightest first. */
function unitsOf(namespaces: readonly string[], { inUse, groupOf, busy }: NamespaceDemand): Unit[] {
  const groups = new Map(namespaces.toSorted().map((namespace) => [groupOf(namespace)[0], groupOf(namespace)]));
  const units = [...groups.values()].map((group) => {
    const used = group.filter((namespace) => inUse.has(namespace));
    return { group, weight: used.some((namespace) => busy.includes(namespace)) ? busyWeight : used.length };
  });
  return units.toSorted((one, other) => one.weight - other.weight);
}

/** The load of each operator once all moves are done. */
function loadsOf(partitions: Partitions, demand: NamespaceDemand): Map<string, number> {
  const loads = new Map(partitions.operators.map((operator) => [operator, 0]));
  for (const { group, weight } of unitsOf([...partitions.owners.keys()], demand)) {
    const operator = eventualOwnerOf(partitions, group[0] ?? '') ?? noOperator;
    if (loads.has(operator)) loads.set(operator, (loads.get(operator) ?? 0) + weight);
  }
  return loads;
}

/** Prefers the newest operator on a tie, because a rollout replaces the oldest next. */
function leastLoadedOperator(loads: ReadonlyMap<string, number>): string {
  const minLoad = Math.min(...loads.values());
  return [...loads].findLast(([, load]) => load === minLoad)?.[0] ?? noOperator;
}
