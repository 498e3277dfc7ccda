// Computes which steps of a plan (a canvas compiled into a list of steps) must end before a given step can begin.
import { isHandler } from './members.ts';
import { stepAt, type Plan, type PlanStep } from './plan.ts';

const memo = new WeakMap<Plan, ReadonlyMap<number, readonly number[]>>();

/** The elements that must have ended before a step begins. Empty for a step that begins with its parent. */
export function prerequisitesOf(plan: Plan, step: PlanStep): readonly number[] {
  if (step.dependsOn !== undefined) return step.dependsOn;
  if (step.role === 'Finally' && step.parent === -1) return [0];
  if (isHandler(plan, step)) return [step.parent];
  const prerequisites = memo.get(plan) ?? prerequisitesOfMembers(plan);
  memo.set(plan, prerequisites);
  return prerequisites.get(step.index) ?? [];
}

function prerequisitesOfMembers({ steps }: Plan): ReadonlyMap<number, readonly number[]> {
  const prerequisites = new Map<number, readonly number[]>();
  for (const step of steps) {
    if (step.kind === 'Chord') prerequisites.set(step.body, step.header);
    if (step.kind !== 'Chain') continue;
    step.members.forEach((member, at) => prerequisites.set(member, at === 0 ? [] : step.members.slice(at - 1, at)));
  }
  return prerequisites;
}

/** The outermost map that contains a step, or the step itself if it is not inside a map. */
export function outermostOf(plan: Plan, step: PlanStep): PlanStep {
  return step.map === -1 ? step : outermostOf(plan, stepAt(plan, step.map));
}

/** The elements that end before a step begins: the prerequisites of it and of the elements around it, transitively. */
export function earlierElementsOf(plan: Plan, step: PlanStep): ReadonlySet<number> {
  const found = new Set<number>();
  for (let outer: PlanStep | undefined = step; outer !== undefined; outer = plan.steps[outer.parent])
    for (const each of prerequisitesOf(plan, outer)) found.add(each);
  // A set's iterator also visits the entries that are added meanwhile.
  for (const index of found) for (const each of prerequisitesOf(plan, stepAt(plan, index))) found.add(each);
  return found;
}
