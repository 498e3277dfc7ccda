// A long list of results is passed to a worker as references to the results that the run stores in Redis. This file
// finds the stored task result that is the value of an element in such a list, without reading the result.
import { stepAt, type Plan, type PlanStep } from '#core/canvas/plan.ts';
import type { StepMember } from '../state/expanded-map.ts';
import { slotOf } from '../state/layout.ts';
import type { RunState } from '../state/run-state.ts';
import { slotStateAt } from '../state/slots.ts';
import { hasToleratedFailure } from './completeness.ts';

/** A result that a run retains: its state slot and its approximate length. */
export interface RetainedSource {
  readonly slot: number;
  readonly length: number;
}

/**
 * Returns the retained result that is, unchanged, the value of a finished element within a list. Undefined if there is
 * none.
 */
export function retainedSourceOf(
  plan: Plan,
  state: RunState,
  { step: index, member }: StepMember,
): RetainedSource | undefined {
  for (let step = plan.steps[index]; step !== undefined;) {
    const slot = slotOf(plan, state.maps, step.index, member);
    const own = slotStateAt(state.slots, slot);
    if (own === 'PassedOver') step = step.index === index ? undefined : inputStep(plan, step);
    else if (own === 'Continued' || hasToleratedFailure(plan, state, step, member)) return undefined;
    else if (step.kind === 'Task') return sourceAt(state, slot);
    else step = lastStep(plan, step);
  }
  return undefined;
}

function sourceAt({ kept }: RunState, slot: number): RetainedSource | undefined {
  const text = kept.get(slot);
  return text === undefined ? undefined : { slot, length: typeof text === 'number' ? text : text.length };
}

function inputStep(plan: Plan, { input }: PlanStep): PlanStep | undefined {
  return input.from === 'Step' ? stepAt(plan, input.step) : undefined;
}

function lastStep(plan: Plan, step: PlanStep): PlanStep | undefined {
  if (step.kind === 'Chord') return stepAt(plan, step.body);
  return step.kind === 'Chain' ? plan.steps[step.members.at(-1) ?? -1] : undefined;
}
