import type { MapStep, Plan } from '#core/runs/canvas/plan.ts';
import { forEachCurrentSlotOf } from '#core/runs/workflow/state/passes.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { memberCount, literalItems } from '../state/items.ts';

/**
 * Counts the tasks in those maps of a run that are not expanded yet, but whose size the spec determines. With this, the
 * task total in a Workflow's status includes them from the start.
 */
export function expectedTasks({ plan, state }: Pick<RunView, 'plan' | 'state'>): number {
  let tasks = 0;
  for (const step of plan.steps) {
    if (step.kind !== 'Map' || step.over.from === 'Input' || state.maps.has(step.index)) continue;
    const ofOne = tasksOf(plan, step);
    forEachCurrentSlotOf(plan, state, step, (_step, _member, at) => (tasks += state.maps.has(at) ? 0 : ofOne));
  }
  return tasks;
}

function tasksOf(plan: Plan, map: MapStep): number {
  const own = plan.steps.slice(map.each, map.each + map.width).filter((step) => step.map === map.index);
  const tasks = own.filter(({ kind, role }) => kind === 'Task' && role === 'Member').length;
  const inner = own.reduce((sum, step) => sum + (step.kind === 'Map' ? tasksOf(plan, step) : 0), 0);
  if (map.loop !== undefined) return tasks + inner;
  return map.over.from === 'Input' ? 0 : (tasks + inner) * memberCount(map, literalItems(map));
}
