// Finds the joins (lists of results that a later step consumes) whose exceeding the size limit is certain to fail the
// run. The engine can abort such a list early, instead of running its remaining tasks, without changing the outcome.
import { membersOf } from './members.ts';
import { namedValuesOf, stepAt, type Plan, type PlanStep, isLoop } from './plan.ts';
import { takesInput, type PlannedJoin } from './joins.ts';

const memo = new WeakMap<Plan, ReadonlyMap<number, PlannedJoin>>();

/**
 * For each task, a join that certainly contains its result and certainly fails the run if it is too large: no condition
 * and no `onFailure: Continue` lies between the list and its consumer.
 */
export function certainJoinsOf(plan: Plan): ReadonlyMap<number, PlannedJoin> {
  const found = memo.get(plan) ?? findJoins(plan);
  memo.set(plan, found);
  return found;
}

function findJoins(plan: Plan): ReadonlyMap<number, PlannedJoin> {
  const lists = new Map<number, PlannedJoin>();
  for (const taker of plan.steps) {
    const isWhole = taker.kind === 'Task';
    for (const list of listsConsumedBy(plan, taker)) {
      if (lists.get(list.index)?.isWhole === true || !failureEndsCommonAncestor(plan, list, taker)) continue;
      lists.set(list.index, { list: list.index, taker: taker.index, isWhole });
    }
  }
  const joins = new Map<number, PlannedJoin>();
  // Later entries win. An outer list has the lower index and is the larger one, but a list that one message must carry
  // takes precedence, because the limit for a list that a map iterates over is higher.
  const inOrder = [...lists.values()].sort((a, b) => Number(a.isWhole) - Number(b.isWhole) || b.list - a.list);
  for (const join of inOrder) for (const task of tasksIn(plan, stepAt(plan, join.list))) joins.set(task, join);
  return joins;
}

function listsConsumedBy(plan: Plan, taker: PlanStep): readonly PlanStep[] {
  const { input } = taker;
  const named = namedValuesOf(taker).flatMap(({ step, field }) =>
    field === undefined ? listAtEnd(plan, stepAt(plan, step)) : [],
  );
  if (!takesInput(taker)) return named;
  if (input.from === 'Header') return [...named, stepAt(plan, input.chord)];
  return input.from === 'Step' ? [...named, ...listAtEnd(plan, stepAt(plan, input.step))] : named;
}

/** The group or map whose list is the value of a step, if there is one. */
function listAtEnd(plan: Plan, step: PlanStep): readonly PlanStep[] {
  if (isLoop(step)) return [];
  if (step.kind === 'Group' || step.kind === 'Map') return [step];
  return lastOf(plan, step).flatMap((last) => listAtEnd(plan, last));
}

function lastOf(plan: Plan, step: PlanStep): readonly PlanStep[] {
  return membersOf(step)
    .slice(-1)
    .map((index) => stepAt(plan, index));
}

/** Whether the consumer is certain to run after the list, and a failure of either ends their common ancestor. */
function failureEndsCommonAncestor(plan: Plan, list: PlanStep, taker: PlanStep): boolean {
  const ofList = selfAndAncestors(plan, list);
  const ofTaker = selfAndAncestors(plan, taker);
  const propagatesFailure = ({ onFailure, role }: PlanStep): boolean => onFailure === 'Fail' && role === 'Member';
  // A map that encloses the consumer may have no items.
  const isReached = (step: PlanStep): boolean => step.when === undefined && (step.kind !== 'Map' || step === taker);
  return (
    ofList.every((step) => ofTaker.includes(step) || propagatesFailure(step)) &&
    ofTaker.every((step) => ofList.includes(step) || (propagatesFailure(step) && isReached(step)))
  );
}

function selfAndAncestors(plan: Plan, step: PlanStep): readonly PlanStep[] {
  return step.parent === -1 ? [step] : [step, ...selfAndAncestors(plan, stepAt(plan, step.parent))];
}

function tasksIn(plan: Plan, list: PlanStep): readonly number[] {
  const members = list.kind === 'Chord' ? list.header : membersOf(list);
  return members.flatMap((index) => certainTasks(plan, stepAt(plan, index), true));
}

/**
 * The tasks whose results are certain to be in the value of a step. `isCertain`: no failure within the step can turn
 * that value into null.
 */
function certainTasks(plan: Plan, step: PlanStep, isCertain: boolean): readonly number[] {
  if (step.kind === 'Task') return [step.index];
  // Only the last pass of a loop is in its value, and which one that is shows later.
  if (isLoop(step)) return [];
  const staysCertain = isCertain && step.onFailure === 'Fail';
  if (step.kind === 'Group' || step.kind === 'Map') return staysCertain ? tasksIn(plan, step) : [];
  return lastOf(plan, step).flatMap((last) => certainTasks(plan, last, staysCertain));
}
