// The passes of a loop: a `repeat`, or an element with `retry`. A loop is a map with one member for each possible pass,
// so each pass has state slots and task ids of its own. The last slot of a pass, its test, records what follows:
//
//   Waiting      nothing is decided yet
//   Scheduled    another pass begins at this time
//   Succeeded    the next pass has begun; the slot retains the value that it receives
//   PassedOver   the loop ends with this pass
//
// The current pass is the first one whose test has not succeeded.

import {
  type Plan,
  stepAt,
  isLoop,
  type PlanStep,
  enclosingMapsOf,
  testOf,
  type StepInput,
  type LoopStep,
} from '#core/runs/canvas/plan.ts';
import type { ExpandedMap, StepMember, ExpandedMaps } from './expanded-map.ts';
import { forEachSlotOf, slotOf } from './layout.ts';
import { mapInstanceAt, memberAt, type Members, membersAt, nthOf, nthIn } from './map-instance.ts';
import type { RunState } from './run-state.ts';
import { type Slots, slotStateAt } from './slots.ts';

type Layout = Pick<RunState, 'slots' | 'maps'>;

/** The index of the current pass, from 0. */
export function currentPassOf(slots: Slots, { base, count, width }: ExpandedMap): number {
  let from = 0;
  let to = count - 1;
  while (from < to) {
    const middle = (from + to) >> 1;
    if (slotStateAt(slots, base + (middle + 1) * width - 1) === 'Succeeded') from = middle + 1;
    else to = middle;
  }
  return from;
}

/** Whether a loop is in the pause or backoff before its next pass. */
export function isBetweenPasses(slots: Slots, loop: ExpandedMap): boolean {
  return slotStateAt(slots, loop.base + (currentPassOf(slots, loop) + 1) * loop.width - 1) === 'Scheduled';
}

/** The member number of the current pass of a loop. Undefined if the loop has not begun. */
export function currentMemberOf(plan: Plan, { slots, maps }: Layout, loop: StepMember): number | undefined {
  const instance = mapInstanceAt(plan, maps, loop);
  return instance && memberAt(instance, currentPassOf(slots, instance));
}

/** Like `membersAt`, but a loop has only its current pass. */
export function currentMembersAt(plan: Plan, state: Layout, element: StepMember): Members {
  const step = stepAt(plan, element.step);
  const member = isLoop(step) ? currentMemberOf(plan, state, element) : undefined;
  if (member === undefined) return membersAt(plan, state.maps, element);
  return { count: 1, at: () => ({ step: step.index + 1, member }) };
}

/** Like `forEachSlotOf`, but only for the current pass of each loop. */
export function forEachCurrentSlotOf<S extends PlanStep>(
  plan: Plan,
  state: Layout,
  step: S,
  visit: (step: S, member: number, slot: number) => void,
): void {
  if (plan.hasLoops !== true || step.map === -1) {
    forEachSlotOf(plan, state.maps, step, visit);
    return;
  }
  forEachCurrentSlotOf(plan, state, stepAt(plan, step.map), (map, outer) => {
    const { count, at } = currentMembersAt(plan, state, { step: map.index, member: outer });
    for (let nth = 0; nth < count; nth += 1) {
      const { member } = at(nth);
      visit(step, member, slotOf(plan, state.maps, step.index, member));
    }
  });
}

/** Negative if a step's member is in an earlier pass of a loop around it, positive in a later one, and otherwise 0. */
export function distanceFromCurrentPass(plan: Plan, { slots, maps }: Layout, { step, member }: StepMember): number {
  if (plan.hasLoops !== true) return 0;
  for (const { index, loop } of enclosingMapsOf(plan, stepAt(plan, step))) {
    const instance = loop && mapInstanceAt(plan, maps, { step: index, member });
    const distance = instance === undefined ? 0 : nthOf(instance, member) - currentPassOf(slots, instance);
    if (distance !== 0) return distance;
  }
  return 0;
}

/**
 * The member of a step that `by` means when it refers to that step. From outside a loop, that is the current pass.
 * Undefined if that loop has not begun.
 */
export function referredAt(plan: Plan, state: Layout, step: number, by: StepMember): StepMember | undefined {
  const map = plan.steps[stepAt(plan, step).map];
  if (map === undefined || !isLoop(map) || (by.step > map.index && by.step <= testOf(map)))
    return { step, member: by.member };
  const loop = referredAt(plan, state, map.index, by);
  const member = loop && currentMemberOf(plan, state, loop);
  return member === undefined ? undefined : { step, member };
}

/** The state slot that a step outside maps has now. Undefined within a loop that has not begun. */
export function currentSlotOf(
  plan: Plan,
  state: Layout,
  step: number,
): { readonly member: number; readonly at: number } | undefined {
  const found = referredAt(plan, state, step, { step: -1, member: 0 });
  return found && { member: found.member, at: slotOf(plan, state.maps, step, found.member) };
}

/** Where the input of a step's member comes from. `Pass` remains only after the first pass of a `repeat`. */
export function inputAt(plan: Plan, maps: ExpandedMaps, { step, member }: StepMember): StepInput {
  const { input } = stepAt(plan, step);
  if (input.from !== 'Pass') return input;
  const loop = { step: input.loop, member };
  return nthIn(plan, maps, loop) === 0 ? inputAt(plan, maps, loop) : input;
}

/** The test of the pass before this member's, which retains the input of this pass. */
export function previousTestOf(plan: Plan, maps: ExpandedMaps, loop: StepMember): StepMember {
  const instance = mapInstanceAt(plan, maps, loop);
  if (instance === undefined) throw new RangeError(`loop ${loop.step} has not begun`);
  return { step: loop.step + instance.width, member: memberAt(instance, nthOf(instance, loop.member) - 1) };
}

/** The current pass of one instance of a loop. */
export interface Pass {
  readonly step: LoopStep;
  readonly expanded: ExpandedMap;
  readonly nth: number;
  readonly member: number;
  readonly loopSlot: number;
  readonly testSlot: number;
}

/** Calls `visit` for the state slots of the passes from `first` up to, not including, `end`, and of the maps in them. */
export function forEachSlotOfPasses(
  maps: ExpandedMaps,
  { base, width }: ExpandedMap,
  [first, end]: readonly [number, number],
  visit: (at: number) => void,
): void {
  for (let at = base + first * width; at < base + end * width; at += 1) {
    visit(at);
    const inner = maps.get(at);
    if (inner !== undefined) forEachSlotOfPasses(maps, inner, [0, inner.count], visit);
  }
}
