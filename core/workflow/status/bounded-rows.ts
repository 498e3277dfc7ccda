// Enumerates the tasks of a run that have a time limit (`waitLimit`, `expires` or `timeLimit`, and all handlers), so
// that `overdue.ts` need not scan the others.
import type { Plan, TaskStep } from '#core/canvas/plan.ts';
import { begunMapsOf, memberAt } from '../state/begun-map.ts';
import { memberOffset, type ExpandedMaps } from '../state/expanded-map.ts';

/** A sequence of tasks with a time limit, in the order of their slots. */
export interface BoundedRow {
  readonly count: number;
  readonly taskAt: (ordinal: number) => { readonly step: TaskStep; readonly member: number; readonly at: number };
}

/** The tasks of a row from `first` up to, not including, `end`. */
export interface PartOfRow {
  readonly row: BoundedRow;
  readonly first: number;
  readonly end: number;
}

/** Returns one row for all tasks outside maps, and one for each task step within an expanded map. */
export function boundedRows(plan: Plan, maps: ExpandedMaps): readonly BoundedRow[] {
  const { literal, folded } = boundedSteps(plan);
  const rows = folded.flatMap((step) =>
    begunMapsOf(plan, maps, step.map).map((begun) => {
      const { count, width } = begun;
      const firstAt = step.index + memberOffset(step.map, begun, 0);
      return { count, placeOf: (nth: number) => ({ step, member: memberAt(begun, nth), at: firstAt + nth * width }) };
    }),
  );
  const taskAt = (ordinal: number) => {
    const step = literal[ordinal];
    if (step === undefined) throw new RangeError(`${ordinal} is none of ${literal.length} bounded tasks`);
    return { step, member: 0, at: step.index };
  };
  return [{ count: literal.length, taskAt }, ...rows];
}

interface BoundedSteps {
  readonly literal: readonly TaskStep[];
  /** Tasks within maps. */
  readonly folded: readonly TaskStep[];
}

const known = new WeakMap<Plan, BoundedSteps>();

function boundedSteps(plan: Plan): BoundedSteps {
  const found = known.get(plan);
  if (found !== undefined) return found;
  const bounded = plan.steps.filter((step) => step.kind === 'Task').filter(isBounded);
  const steps = { literal: bounded.filter(({ map }) => map === -1), folded: bounded.filter(({ map }) => map !== -1) };
  known.set(plan, steps);
  return steps;
}

function isBounded({ role, waitLimitMs, expires, timeLimitMs }: TaskStep): boolean {
  return role !== 'Member' || waitLimitMs !== undefined || expires !== undefined || timeLimitMs !== undefined;
}
