// Which stored signal a `wait` step uses, and what has become of each stored signal.
//
// A signal is normally stored under the address of its wait. With `keepSignal`, the attempts of the enclosing `retry`
// loops share one address until one of them uses the signal. That address has the number of earlier uses in place of
// the outermost attempt, and 0 for the inner ones.

import { enclosingMapsOf, isLoop, type MapStep, type Plan, stepAt } from '#core/runs/canvas/plan.ts';
import { type ElementState, isOver } from '#core/runs/workflow/evaluate/element-state.ts';
import { currentPassOf } from '#core/runs/workflow/state/passes.ts';
import type { RunState } from '#core/runs/workflow/state/run-state.ts';
import { hasEnded, readSlot, type Slot, slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { addressOfSignal, type SignalAddress, type Signals, slotOfSignal } from './signal.ts';

type SignalledState = Pick<RunState, 'slots' | 'maps' | 'signals'>;

export interface SignalView {
  readonly plan: Plan;
  readonly state: SignalledState;
  readonly evaluation: { readonly states: readonly ElementState[] };
}

export function isRetryLoop(map: MapStep | undefined): boolean {
  return map?.loop?.kind === 'Retry';
}

function keepsSignal(plan: Plan, address: SignalAddress): boolean {
  const step = stepAt(plan, address.step);
  return step.kind === 'Wait' && step.keepSignal === true;
}

/** The address under which the signal for the wait at `address` is stored. */
export function storedAddressOf(plan: Plan, state: SignalledState, address: SignalAddress): SignalAddress {
  if (!keepsSignal(plan, address)) return address;
  const around = enclosingMapsOf(plan, stepAt(plan, address.step));
  const own = slotOfSignal(plan, state.maps, address);
  const earlierUses = usesOf(plan, state, address).filter((at) => at !== own).length;
  const positions = address.positions.map((nth, depth) => (isRetryLoop(around[depth]) ? 0 : nth));
  const outermost = around.findIndex(isRetryLoop);
  return outermost === -1 ? address : { ...address, positions: positions.with(outermost, earlierUses) };
}

/** The state slots in which a wait with `keepSignal` has used a signal for this item, in any attempt. */
function usesOf(plan: Plan, { slots, maps }: SignalledState, { step, positions }: SignalAddress): readonly number[] {
  let attempts: (readonly number[])[] = [[]];
  for (const [depth, map] of enclosingMapsOf(plan, stepAt(plan, step)).entries())
    attempts = attempts.flatMap((outer) => {
      if (!isRetryLoop(map)) return [[...outer, positions[depth] ?? 0]];
      const loop = maps.get(slotOfSignal(plan, maps, { step: map.index, positions: outer }) ?? -1);
      const length = loop === undefined ? 0 : currentPassOf(slots, loop) + 1;
      return Array.from({ length }, (_, nth) => [...outer, nth]);
    });
  return attempts
    .flatMap((each) => slotOfSignal(plan, maps, { step, positions: each }) ?? [])
    .filter((at) => hasEndedBySignal(readSlot(slots, at)));
}

function hasEndedBySignal({ state, carried: isRejected }: Slot): boolean {
  return state === 'Succeeded' || isRejected;
}

/** Whether a wait has ended by the signal with this key. */
export function isSignalUsed(plan: Plan, state: SignalledState, key: string): boolean {
  const address = addressOfSignal(key);
  if (keepsSignal(plan, address)) {
    const outermost = enclosingMapsOf(plan, stepAt(plan, address.step)).findIndex(isRetryLoop);
    return usesOf(plan, state, address).length > (address.positions[outermost] ?? 0);
  }
  const ends = state.signals?.get(key)?.failure === undefined ? ['Succeeded'] : ['Failed', 'Continued'];
  const at = slotOfSignal(plan, state.maps, address);
  return at !== undefined && ends.includes(slotStateAt(state.slots, at));
}

/** Whether a step may still use the stored signal with this key. Undefined if one has used it. */
export function unusedStateOf(view: SignalView, key: string): 'Kept' | 'Dropped' | undefined {
  if (isSignalUsed(view.plan, view.state, key)) return undefined;
  const address = addressOfSignal(key);
  // `keepSignal` also keeps it for a manual retry of the run.
  const isKept = keepsSignal(view.plan, address) ? view.evaluation.states[0] !== 'Succeeded' : isOpen(view, address);
  return isKept ? 'Kept' : 'Dropped';
}

/** Whether the step at this address is running, or may still begin in this round. */
export function isOpen({ plan, state, evaluation }: SignalView, { step, positions }: SignalAddress): boolean {
  const own = stepAt(plan, step);
  for (const [depth, each] of [...enclosingMapsOf(plan, own), own].entries()) {
    const at = slotOfSignal(plan, state.maps, { step: each.index, positions: positions.slice(0, depth) });
    if (at === undefined || isOver(evaluation.states[at] ?? 'Waiting')) return false;
    const expanded = state.maps.get(at);
    const nth = positions[depth];
    if (expanded === undefined || nth === undefined) break;
    const current = isLoop(each) ? currentPassOf(state.slots, expanded) : nth;
    if (nth !== current) return nth > current;
  }
  return true;
}

/** The keys of the signals that a new round makes stale, because their steps run again. */
export function staleSignalsOf(plan: Plan, before: SignalledState, after: SignalledState): readonly string[] {
  return [...(after.signals?.keys() ?? [])].filter((key) => {
    const address = addressOfSignal(key);
    if (keepsSignal(plan, address)) return isSignalUsed(plan, before, key) && !isSignalUsed(plan, after, key);
    const at = slotOfSignal(plan, after.maps, address);
    return at === undefined || !hasEnded(slotStateAt(after.slots, at));
  });
}

/** The signals that every new round keeps. */
export function keptSignalsOf(plan: Plan, state: SignalledState): Signals {
  const isKept = (key: string): boolean => keepsSignal(plan, addressOfSignal(key)) && !isSignalUsed(plan, state, key);
  return new Map([...(state.signals ?? [])].filter(([key]) => isKept(key)));
}
