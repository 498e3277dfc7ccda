// Withdraws the signals that a data loss makes stale. A signal approves what the steps before it produced, so it must
// be given again if one of them runs again. A wait with `keepSignal` uses the same signal again instead.

import { type Plan, stepAt, type WaitStep, enclosingMapsOf } from '#core/runs/canvas/plan.ts';
import { earlierElementsOf } from '#core/runs/canvas/prerequisites.ts';
import { stepMemberOfSlot, type StepMember, type ExpandedMaps } from '#core/runs/workflow/state/expanded-map.ts';
import { positionsOf } from '#core/runs/workflow/state/map-instance.ts';
import { forEachCurrentSlotOf } from '#core/runs/workflow/state/passes.ts';
import { slotStateAt, slotBytes, type Slots } from '#core/runs/workflow/state/slots.ts';
import { addressOfSignal, type Signal } from './signal.ts';

/** A mutable copy of a run's stored data. */
interface SignalledDraft {
  readonly slots: Slots;
  readonly maps: ExpandedMaps;
  readonly kept: Map<number, unknown>;
  readonly signals?: Map<string, Signal>;
}

/** `again` has the state slots of the tasks and maps that are about to be reset. */
export function withdrawSignalsAfter(plan: Plan, draft: SignalledDraft, again: Iterable<number>): void {
  if (plan.hasWaits !== true) return;
  const causes = [...again]
    .map((at) => stepMemberOfSlot(draft.maps, at))
    .filter(({ step }) => stepAt(plan, step).kind !== 'Wait');
  if (causes.length === 0) return;
  for (const wait of plan.steps.filter((step) => step.kind === 'Wait')) {
    const isStale = stalenessOf(plan, draft, wait, causes);
    if (wait.keepSignal !== true) deleteSignals(draft, wait, isStale);
    forEachCurrentSlotOf(plan, draft, wait, ({ index: step }, member, at) => {
      const state = slotStateAt(draft.slots, at);
      if ((state !== 'Succeeded' && state !== 'Scheduled') || !isStale(positionsOf(plan, draft.maps, { step, member })))
        return;
      draft.slots.fill(0, at * slotBytes, (at + 1) * slotBytes);
      draft.kept.delete(at);
    });
  }
}

function deleteSignals(
  { signals }: SignalledDraft,
  wait: WaitStep,
  isStale: (positions: readonly number[]) => boolean,
): void {
  for (const key of signals?.keys() ?? []) {
    const { step, positions } = addressOfSignal(key);
    if (step === wait.index && isStale(positions)) signals?.delete(key);
  }
}

/** Returns a test of a wait's positions: whether a cause comes before it or contains it, for the same item and pass. */
function stalenessOf(
  plan: Plan,
  { maps }: SignalledDraft,
  wait: WaitStep,
  causes: readonly StepMember[],
): (positions: readonly number[]) => boolean {
  const around = enclosingMapsOf(plan, wait);
  const earlier = earlierElementsOf(plan, wait);
  const isEarlier = (index: number): boolean =>
    index !== -1 && (earlier.has(index) || isEarlier(stepAt(plan, index).parent));
  const prefixes = new Set<string>();
  for (const cause of causes) {
    if (!isEarlier(cause.step) && !around.some(({ index }) => index === cause.step)) continue;
    const shared = enclosingMapsOf(plan, stepAt(plan, cause.step)).filter((map) => around.includes(map)).length;
    prefixes.add(positionsOf(plan, maps, cause).slice(0, shared).join());
  }
  return (positions) =>
    prefixes.has('') || positions.some((_, depth) => prefixes.has(positions.slice(0, depth + 1).join()));
}
