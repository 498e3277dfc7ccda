// Computes the state and progress of every element of a local run, keyed by its path in the spec. The terminal display
// and the test APIs read them.
import { type Plan, type PlanStep, itemMapOf } from '#core/canvas/plan.ts';
import type { RunView } from '#core/workflow/evaluate/run-view.ts';
import { isOver, type ElementState } from '#core/workflow/evaluate/element-state.ts';
import { mapInstancesOf } from '#core/workflow/state/map-instance.ts';
import { forEachCurrentSlotOf } from '#core/workflow/state/passes.ts';
import { stateOfAll } from '#core/workflow/status/step-rows.ts';

/**
 * The state of one element. For an element within a map, this is the combined state of all members, and `progress` says
 * how many have ended.
 */
export interface ElementRow {
  readonly state: ElementState;
  readonly progress?: string;
}

/** Returns a row for every element of a plan, including handlers, keyed by path. */
export function elementRows(plan: Plan, view: RunView): ReadonlyMap<string, ElementRow> {
  const rows = new Map<string, ElementRow>();
  for (const step of plan.steps) {
    // An element with `retry` shares its path with the loop around it, whose state covers all attempts.
    if (rows.has(step.path)) continue;
    const row = itemMapOf(plan, step) === undefined ? { state: stateOfAll(view, step) } : membersRow(plan, view, step);
    rows.set(step.path, row);
    // A map over a single task can be written with `task` or with `each`, so its row is stored under both paths.
    if (step.map !== -1 && step.path.endsWith('.map')) rows.set(`${step.path}.each`, row);
  }
  return rows;
}

function membersRow(plan: Plan, view: RunView, step: PlanStep): ElementRow {
  const { maps } = view.state;
  if (mapInstancesOf(plan, maps, step.map).length === 0) return { state: stateOfAll(view, step) };
  let [ended, members] = [0, 0];
  forEachCurrentSlotOf(plan, view.state, step, (_step, _member, slot) => {
    const state = stateAt(view, slot);
    members += 1;
    if (isOver(state) && state !== 'Skipped') ended += 1;
  });
  return { state: stateOfAll(view, step), progress: `${ended}/${members}` };
}

function stateAt({ evaluation }: RunView, slot: number): ElementState {
  return evaluation.states[slot] ?? 'Waiting';
}
