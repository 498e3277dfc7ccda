// Finds the state slot (8 bytes of stored state) of a step in a run, and iterates over slots. A run has one slot for
// each step of its plan, followed by the slots of the members of its expanded maps.
import { stepAt, type Plan, type PlanStep, type TaskStep } from '#core/runs/canvas/plan.ts';
import { mapInstanceAt, mapInstancesOf, nthOf } from './map-instance.ts';
import { endOfMaps, memberOffset, type StepMember, type ExpandedMaps } from './expanded-map.ts';

/**
 * Returns the state slot of one member of a step. `member` may also be that of a step in an inner map, so a step that
 * runs once ignores it. Throws RangeError within a map that has not been expanded.
 */
export function slotOf(plan: Plan, maps: ExpandedMaps, step: number, member: number): number {
  const { map } = stepAt(plan, step);
  if (map === -1) return step;
  // Fast path: an outermost map can be looked up by its step, and most members belong to one.
  const outermost = maps.get(map);
  if (outermost !== undefined && member < outermost.count) return step + memberOffset(map, outermost, member);
  const instance = mapInstanceAt(plan, maps, { step: map, member });
  if (instance === undefined) throw new RangeError(`map ${map} has no members yet`);
  return step + memberOffset(map, instance, instance.count === 0 ? 0 : nthOf(instance, member));
}

/** Like `slotOf`, but undefined if the step has no member of exactly this number. */
export function memberSlotOf(plan: Plan, maps: ExpandedMaps, { step, member }: StepMember): number | undefined {
  const { map } = stepAt(plan, step);
  if (map === -1) return member === 0 ? step : undefined;
  const instance = mapInstanceAt(plan, maps, { step: map, member });
  if (instance === undefined || member >= instance.stride * instance.count) return undefined;
  return step + memberOffset(map, instance, nthOf(instance, member));
}

/**
 * Returns the state slot of a task's member, or undefined if there is none. The step and member may come from an
 * untrusted task id.
 */
export function taskSlotOf(plan: Plan, maps: ExpandedMaps, at: StepMember): number | undefined {
  return plan.steps[at.step]?.kind === 'Task' ? memberSlotOf(plan, maps, at) : undefined;
}

/** The number of state slots of a run: one for each step, and those of its maps' members. */
export function slotCount(plan: Plan, maps: ExpandedMaps): number {
  return Math.max(plan.steps.length, endOfMaps(maps));
}

/** Calls `visit` for every state slot of a task, in and outside of expanded maps, step by step and in item order. */
export function forEachTaskSlot(
  plan: Plan,
  maps: ExpandedMaps,
  visit: (step: TaskStep, member: number, slot: number) => void,
): void {
  for (const step of plan.steps) if (step.kind === 'Task') forEachSlotOf(plan, maps, step, visit);
}

/** Like `forEachTaskSlot`, but also for the state slots of composites. */
export function forEachSlot(
  plan: Plan,
  maps: ExpandedMaps,
  visit: (step: PlanStep, member: number, slot: number) => void,
): void {
  for (const step of plan.steps) forEachSlotOf(plan, maps, step, visit);
}

/** Calls `visit` for every state slot of one step. */
export function forEachSlotOf<S extends PlanStep>(
  plan: Plan,
  maps: ExpandedMaps,
  step: S,
  visit: (step: S, member: number, slot: number) => void,
): void {
  if (step.map === -1) {
    visit(step, 0, step.index);
    return;
  }
  for (const instance of mapInstancesOf(plan, maps, step.map)) {
    const { count, width, first, stride } = instance;
    const at = step.index + memberOffset(step.map, instance, 0);
    for (let nth = 0; nth < count; nth += 1) visit(step, first + nth * stride, at + nth * width);
  }
}
