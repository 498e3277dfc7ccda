// Finds the steps of a plan (a canvas compiled into a list of steps) that a task's arguments come from. The cache key
// of a call depends on their results.
import { namedValuesOf, stepAt, type Plan, type TaskStep } from '#core/runs/canvas/plan.ts';
import { inputSteps, valueSourcesOf } from '#core/runs/canvas/read-values.ts';

/** The indexes of the elements whose values the task receives as arguments. */
export function argumentSourcesOf(plan: Plan, step: TaskStep): readonly number[] {
  const map = step.input.from === 'Item' ? stepAt(plan, step.input.map) : undefined;
  const hasLiteralItems = map?.kind === 'Map' && map.over.from !== 'Input';
  const input = step.immutable || hasLiteralItems ? [] : inputSteps(plan, step.input);
  return [...input, ...namedValuesOf(step).map((each) => each.step)];
}

/** The tasks whose results make up the arguments of `step`, including those nested in other elements. */
export function sourceTasksOf(plan: Plan, step: TaskStep): readonly TaskStep[] {
  // Iterating over a Set also visits the entries that are added during the loop.
  const found = new Set(argumentSourcesOf(plan, step));
  for (const index of found) for (const inner of valueSourcesOf(plan, stepAt(plan, index))) found.add(inner);
  return [...found].map((index) => stepAt(plan, index)).filter((each) => each.kind === 'Task');
}
