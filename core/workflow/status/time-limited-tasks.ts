// Enumerates the tasks of a run that have a time limit (`waitLimit`, `expires` or `timeLimit`, and all handlers), so
// that `overdue.ts` need not scan the others.
import type { Plan, TaskStep } from '#core/canvas/plan.ts';
import { mapInstancesOf, memberAt } from '../state/map-instance.ts';
import { memberOffset, type ExpandedMaps } from '../state/expanded-map.ts';

/** A sequence of tasks with a time limit, in the order of their state slots. */
export interface TimeLimitedRow {
  readonly count: number;
  readonly taskAt: (ordinal: number) => { readonly step: TaskStep; readonly member: number; readonly at: number };
}

/** The tasks of a row from `first` up to, not including, `end`. */
export interface RowSlice {
  readonly row: TimeLimitedRow;
  readonly first: number;
  readonly end: number;
}

/** Returns one row for all tasks outside maps, and one for each task step within an expanded map. */
export function timeLimitedRows(plan: Plan, maps: ExpandedMaps): readonly TimeLimitedRow[] {
  const { literal, inMaps } = timeLimitedSteps(plan);
  const rows = inMaps.flatMap((step) =>
    mapInstancesOf(plan, maps, step.map).map((instance) => {
      const { count, width } = instance;
      const firstAt = step.index + memberOffset(step.map, instance, 0);
      return { count, taskAt: (nth: number) => ({ step, member: memberAt(instance, nth), at: firstAt + nth * width }) };
    }),
  );
  const taskAt = (ordinal: number) => {
    const step = literal[ordinal];
    if (step === undefined)
      throw new RangeError(`index ${ordinal} is out of range for ${literal.length} tasks with time limits`);
    return { step, member: 0, at: step.index };
  };
  return [{ count: literal.length, taskAt }, ...rows];
}

interface TimeLimitedSteps {
  readonly literal: readonly TaskStep[];
  /** Tasks within maps. */
  readonly inMaps: readonly TaskStep[];
}

const stepsByPlan = new WeakMap<Plan, TimeLimitedSteps>();

function timeLimitedSteps(plan: Plan): TimeLimitedSteps {
  const found = stepsByPlan.get(plan);
  if (found !== undefined) return found;
  const limited = plan.steps.filter((step) => step.kind === 'Task').filter(hasTimeLimit);
  const steps = { literal: limited.filter(({ map }) => map === -1), inMaps: limited.filter(({ map }) => map !== -1) };
  stepsByPlan.set(plan, steps);
  return steps;
}

function hasTimeLimit({ role, waitLimitMs, expires, timeLimitMs }: TaskStep): boolean {
  return role !== 'Member' || waitLimitMs !== undefined || expires !== undefined || timeLimitMs !== undefined;
}
