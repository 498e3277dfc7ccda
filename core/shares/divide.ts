// Balances namespaces across the operator replicas: assigns new namespaces, reassigns those of operators that are gone,
// and plans moves to even out the load. Namespaces that may share a Redis always stay with one operator.
import { destinationOf, handedOver, nobody, ownedBy, withMoves, type Partitions } from './shares.ts';

/** The inputs that decide where a namespace goes. */
export interface Demand {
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
export function joinedGroups(groups: readonly (readonly string[])[]): Demand['groupOf'] {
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
export function placed(partitions: Partitions, namespaces: Iterable<string>, demand: Demand): Partitions {
  const isSettled = (namespace: string): boolean =>
    partitions.owners.has(namespace) &&
    demand.groupOf(namespace).every((each) => destinationOf(partitions, each) === destinationOf(partitions, namespace));
  const open = [...namespaces].filter((namespace) => !isSettled(namespace));
  if (open.length === 0 || partitions.operators.length === 0) return partitions;
  return withGroups(partitions, unitsOf(open, demand).toReversed(), loadsOf(partitions, demand));
}

function withGroups(partitions: Partitions, units: readonly Unit[], loads: Map<string, number>): Partitions {
  const owners = new Map(partitions.owners);
  let next: Partitions = { ...partitions, owners };
  for (const { group, weight } of units) {
    const isNew = !group.some((namespace) => owners.has(namespace));
    const first = group.find((namespace) => owners.has(namespace)) ?? group[0] ?? '';
    const owner = owners.get(first) ?? lightest(loads);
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
export function withoutOperators(partitions: Partitions, gone: readonly string[], demand: Demand): Partitions {
  if (gone.length === 0) return partitions;
  const operators = partitions.operators.filter((operator) => !gone.includes(operator));
  const moves = new Map([...partitions.moves].filter(([, destination]) => !gone.includes(destination)));
  const left = gone.flatMap((operator) => ownedBy(partitions, operator));
  const needed = left.filter((namespace) => moves.get(namespace) !== nobody);
  return placed(handedOver({ ...partitions, operators, moves }, left), needed, demand);
}

/**
 * Requests moves until no further one would make the partitions more even. Returns the same object if none is needed.
 */
export function spread(partitions: Partitions, demand: Demand): Partitions {
  const units = unitsOf([...partitions.owners.keys()], demand).filter(({ weight }) => weight > 0);
  const loads = loadsOf(partitions, demand);
  for (let next = partitions; ;) {
    const to = lightest(loads);
    const minLoad = loads.get(to) ?? 0;
    const [best] = units
      .map((unit) => ({ ...unit, from: destinationOf(next, unit.group[0] ?? '') ?? nobody }))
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
function unitsOf(namespaces: readonly string[], { inUse, groupOf, busy }: Demand): Unit[] {
  const groups = new Map(namespaces.toSorted().map((namespace) => [groupOf(namespace)[0], groupOf(namespace)]));
  const units = [...groups.values()].map((group) => {
    const used = group.filter((namespace) => inUse.has(namespace));
    return { group, weight: used.some((namespace) => busy.includes(namespace)) ? busyWeight : used.length };
  });
  return units.toSorted((one, other) => one.weight - other.weight);
}

/** The load of each operator once all moves are done. */
function loadsOf(partitions: Partitions, demand: Demand): Map<string, number> {
  const loads = new Map(partitions.operators.map((operator) => [operator, 0]));
  for (const { group, weight } of unitsOf([...partitions.owners.keys()], demand)) {
    const operator = destinationOf(partitions, group[0] ?? '') ?? nobody;
    if (loads.has(operator)) loads.set(operator, (loads.get(operator) ?? 0) + weight);
  }
  return loads;
}

/** Prefers the newest operator on a tie, because a rollout replaces the oldest next. */
function lightest(loads: ReadonlyMap<string, number>): string {
  const minLoad = Math.min(...loads.values());
  return [...loads].findLast(([, load]) => load === minLoad)?.[0] ?? nobody;
}
