// Finds the joins of a plan (a canvas compiled into a list of steps): the points where the engine collects several
// results into one list for a later step, such as the body of a chord. Used to check such lists against their size
// limit.
import { limits } from '#core/base/limits.ts';
import { inputSteps, valueSourcesOf, isList } from './read-values.ts';
import { isOverInput, namedValuesOf, stepAt, type Plan, type PlanStep } from './plan.ts';

/** A list that the engine builds from several results, for a later step. */
export interface PlannedJoin {
  /**
   * The index of the group or map whose value it is, the chord whose header it is, or the step that depends on its
   * members.
   */
  readonly list: number;
  /** The index of the step that consumes the list. */
  readonly taker: number;
  /** True if one message must carry the entire list. False if a map iterates over it. */
  readonly isWhole: boolean;
}

/** The maximum size of the list without a value store. */
export function maxJoinBytes({ isWhole }: PlannedJoin, listBytes: number): number {
  return isWhole ? listBytes : limits.itemsBytes;
}

const memo = new WeakMap<Plan, ReadonlyMap<number, PlannedJoin>>();

/**
 * For each task, the join that its result becomes part of. Of several, the last one that a single message must carry is
 * preferred.
 */
export function joinsOf(plan: Plan): ReadonlyMap<number, PlannedJoin> {
  const found = memo.get(plan) ?? findJoins(plan);
  memo.set(plan, found);
  return found;
}

type Reached = readonly [step: number, list: number | undefined];

function findJoins(plan: Plan): ReadonlyMap<number, PlannedJoin> {
  const joins = new Map<number, PlannedJoin>();
  const seen = new Set<number>();
  const consumers = plan.steps.toReversed();
  for (const isWhole of [true, false])
    for (const taker of consumers) {
      if (taker.kind === (isWhole ? 'Task' : 'Map')) follow(plan, { taker, isWhole }, { joins, seen });
    }
  return joins;
}

/**
 * Traces a consumer's inputs back to tasks. Iterative, because a long chain of conditional elements would overflow the
 * stack.
 */
function follow(
  plan: Plan,
  { taker, isWhole }: { readonly taker: PlanStep; readonly isWhole: boolean },
  { joins, seen }: { readonly joins: Map<number, PlannedJoin>; readonly seen: Set<number> },
): void {
  const pending = [...consumedBy(plan, taker, seen)];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const step = stepAt(plan, next[0]);
    const outer = next[1];
    if (!isNew(seen, step.index * 2 + (outer === undefined ? 0 : 1))) continue;
    const list = outer ?? listOf(step);
    if (step.kind === 'Task' && list !== undefined && isListPerResult(plan, step, list))
      joins.set(step.index, { list, taker: taker.index, isWhole });
    for (const each of valueSourcesOf(plan, step)) pending.push([each, list]);
  }
}

function isNew(seen: Set<number>, key: number): boolean {
  return seen.size < seen.add(key).size;
}

function listOf(step: PlanStep): number | undefined {
  return isList(step) ? step.index : undefined;
}

function consumedBy(plan: Plan, step: PlanStep, seen: Set<number>): readonly Reached[] {
  const { input } = step;
  const named = namedValuesOf(step).map((each): Reached => [each.step, undefined]);
  // Visit each chord header once. Otherwise every task of a wide body would traverse the entire header.
  if (!takesInput(step) || input.from === 'Item' || (input.from === 'Header' && !isNew(seen, -1 - input.chord)))
    return named;
  const list = input.from === 'Header' ? input.chord : input.from === 'Steps' ? step.index : undefined;
  return [...named, ...inputSteps(plan, input).map((each): Reached => [each, list])];
}

export function takesInput(step: PlanStep): boolean {
  return step.kind === 'Task' ? !step.immutable : step.kind === 'Map' && isOverInput(step.over);
}

/**
 * Whether the list exists once for each result of the task. It does not if a step inside a map only passes that result
 * on.
 */
function isListPerResult(plan: Plan, { map }: PlanStep, list: number): boolean {
  return map === stepAt(plan, list).map || (map !== -1 && isListPerResult(plan, stepAt(plan, map), list));
}
