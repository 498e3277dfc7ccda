// The rules by which the run store saves a signal atomically. It does not change the run's revision, which only the
// engine advances. Instead it counts the signal in the head, and `advance` refuses a decision that did not know of it.
// So either the signal comes first and counts, or a timeout or cancel does and the signal is refused.

import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import { type SlotState, slotStateAt } from '#core/runs/workflow/state/slots.ts';
import type { Signal } from './signal.ts';

export interface SignalWrite {
  readonly key: string;
  readonly signal: Signal;
  /** What the decision relied on: the state of the step's slot, or the size of all slots if the step has none yet. */
  readonly guard: { readonly at: number; readonly state: SlotState } | { readonly slotsBytes: number };
}

/** Identifies the step, item, pass and round for which a signal counts. */
export function targetOf({ key, signal }: Pick<SignalWrite, 'key' | 'signal'>): string {
  return `${key}/${signal.round}`;
}

/** Returns undefined if the run has changed, and the sender must decide again. `store-signal.lua` has the same rules. */
export function storeSignal(stored: StoredRun | undefined, { key, signal, guard }: SignalWrite): StoredRun | undefined {
  if (stored === undefined || stored.signals?.has(key) === true) return undefined;
  const { head, slots, signals = [] } = stored;
  const holds =
    'slotsBytes' in guard ? slots.length === guard.slotsBytes : slotStateAt(slots, guard.at) === guard.state;
  if (!holds || head.round !== signal.round || head.cancelled !== '') return undefined;
  return {
    ...stored,
    head: { ...head, signalled: (head.signalled ?? 0) + 1 },
    signals: new Map([...signals, [key, signal]]),
  };
}
