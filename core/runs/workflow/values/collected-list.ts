// Describes a list that the engine collects from the results of several elements, such as the value of a group or map,
// or the input of a chord's body. It says which elements contribute, without reading their results.
import { stepAt, type Plan, type MapStep } from '#core/runs/canvas/plan.ts';
import { currentMembersAt, inputAt, referredAt } from '#core/runs/workflow/state/passes.ts';
import { nthIn } from '../state/map-instance.ts';
import { groupingOf, type Grouping } from '../state/item-groups.ts';
import { slotOf } from '../state/layout.ts';
import type { RunState } from '../state/run-state.ts';
import { slotStateAt } from '../state/slots.ts';
import type { StepMember } from '../state/expanded-map.ts';
import { hasToleratedFailure } from './completeness.ts';

/** The elements whose values form a list, in order. */
export interface CollectedList {
  readonly path: string;
  readonly count: number;
  readonly at: (index: number) => StepMember;
  /** Its values are lists themselves, and are joined into one list. */
  readonly isFlattened: boolean;
  /** The order in which their items are joined. If absent, list after list. */
  readonly grouping?: Grouping | undefined;
}

type Ended = Pick<RunState, 'slots' | 'maps'>;

/** Returns the list that is the value of a finished element, or undefined if its value is not collected from others. */
export function collectedListOf(
  plan: Plan,
  state: Ended,
  { step: index, member }: StepMember,
): CollectedList | undefined {
  const step = stepAt(plan, index);
  const own = slotStateAt(state.slots, slotOf(plan, state.maps, index, member));
  if (own === 'PassedOver') return collectedInputOf(plan, state, { step: index, member });
  if (own === 'Continued' || hasToleratedFailure(plan, state, step, member)) return undefined;
  return ownListOf(plan, state, { step: index, member });
}

function ownListOf(plan: Plan, state: Ended, { step: index, member }: StepMember): CollectedList | undefined {
  const step = stepAt(plan, index);
  switch (step.kind) {
    case 'Task':
    case 'Wait':
    case 'LoopTest':
      return undefined;
    case 'Chain': {
      const last = step.members.at(-1);
      if (last === undefined) return collectedInputOf(plan, state, { step: index, member });
      return collectedListOf(plan, state, { step: last, member });
    }
    case 'Group':
      return listOfMembers(step.path, step.members, member);
    case 'Chord':
      return collectedListOf(plan, state, { step: step.body, member });
    case 'Map':
      return listOfMap(plan, state, step, member);
  }
}

function listOfMap(plan: Plan, state: Ended, step: MapStep, member: number): CollectedList | undefined {
  const { count, at } = currentMembersAt(plan, state, { step: step.index, member });
  if (step.loop !== undefined) return count === 0 ? undefined : collectedListOf(plan, state, at(0));
  const grouping = groupingOf(step, state.maps.get(slotOf(plan, state.maps, step.index, member)));
  return { path: step.path, count, at, isFlattened: step.chunk !== undefined, grouping };
}

/** Like `collectedListOf`, for the input of an element. */
export function collectedInputOf(plan: Plan, state: Ended, { step, member }: StepMember): CollectedList | undefined {
  const { path } = stepAt(plan, step);
  const input = inputAt(plan, state.maps, { step, member });
  if (input.from === 'Step') return collectedListOf(plan, state, { step: input.step, member });
  if (input.from === 'Steps') return listOfMembers(path, input.steps, member);
  if (input.from === 'Item') return collectedItemOf(plan, state, { step: input.map, member });
  if (input.from !== 'Header') return undefined;
  const chord = stepAt(plan, input.chord);
  return chord.kind === 'Chord' ? listOfMembers(chord.path, chord.header, member) : undefined;
}

/** Like `collectedListOf`, for the list that a map iterates over. */
export function collectedItemsOf(plan: Plan, state: Ended, map: StepMember): CollectedList | undefined {
  const step = stepAt(plan, map.step);
  if (step.kind !== 'Map' || step.over.from !== 'Input') return undefined;
  const { named } = step.over;
  if (named === undefined) return collectedInputOf(plan, state, map);
  const at = named.field === undefined ? referredAt(plan, state, named.step, map) : undefined;
  return at && collectedListOf(plan, state, at);
}

/**
 * Like `collectedListOf`, for the item of a map's member. An inner map would otherwise build that list for each of its
 * items.
 */
function collectedItemOf(plan: Plan, state: Ended, map: StepMember): CollectedList | undefined {
  const items = collectedItemsOf(plan, state, map);
  if (items === undefined || items.isFlattened) return undefined;
  const item = items.at(nthIn(plan, state.maps, map));
  const isNull = slotStateAt(state.slots, slotOf(plan, state.maps, item.step, item.member)) === 'PassedOver';
  return isNull ? undefined : collectedListOf(plan, state, item);
}

function listOfMembers(path: string, members: readonly number[], member: number): CollectedList {
  return {
    path,
    count: members.length,
    at: (index) => ({ step: members[index] ?? -1, member }),
    isFlattened: false,
  };
}
