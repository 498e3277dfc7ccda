// Repairs the stored state of a run whose results are partly lost: resets the finished tasks whose results are still
// needed, so that they run again, and deletes the members of maps that must be expanded again.
import { defined } from '#core/base/defined.ts';
import { type Plan, enclosingMapsOf, stepAt, isLoop, testOf } from '#core/runs/canvas/plan.ts';
import type { Signal } from '#core/runs/workflow/signals/signal.ts';
import { withdrawSignalsAfter } from '#core/runs/workflow/signals/withdraw-signals.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { slotOf } from '#core/runs/workflow/state/layout.ts';
import type { RunHead, StoredRun } from '../state/advance.ts';
import { slotCount } from '../state/layout.ts';
import type { RetainedText } from '../state/unfetched-texts.ts';
import { missingValues, type MissingValues } from './missing-values.ts';
import type { RunState } from '../state/run-state.ts';
import { encodeSlot, hasEnded, readSlot, slotBytes, slotStateAt, type Slots } from '../state/slots.ts';
import { endOf, mapsWithin, type ExpandedMap } from '../state/expanded-map.ts';

/** A mutable copy of a run's stored data, for use while it is repaired. */
export interface RepairDraft {
  slots: Slots;
  readonly kept: Map<number, RetainedText>;
  readonly maps: Map<number, ExpandedMap>;
  readonly signals?: Map<string, Signal>;
}

export function repairDraftOf(plan: Plan, run: StoredRun): RepairDraft {
  return {
    slots: paddedSlots(plan, run),
    kept: new Map(run.kept),
    maps: new Map(run.maps),
    ...defined({ signals: run.signals && new Map(run.signals) }),
  };
}

/** Returns the state slots of a run, padded with zeros to their full length. */
export function paddedSlots(plan: Plan, { slots, maps }: Pick<StoredRun, 'slots' | 'maps'>): Slots {
  const padded = new Uint8Array(slotCount(plan, maps) * slotBytes);
  padded.set(slots.subarray(0, padded.length));
  return padded;
}

export interface RerunOptions extends Pick<RunHead, 'cancelled' | 'begunAtMs'> {
  /** Whether the run stays in its round. Then a task that runs again needs a new attempt to get a new id. */
  readonly isSameRound: boolean;
  readonly nowTicks: number;
  /** State slots of finished tasks that must run again in any case. */
  readonly lost: Iterable<number>;
}

/**
 * Resets finished tasks until every needed value is present or will be recomputed. Returns how many were reset. In a
 * cancelled run nothing runs again, so none is reset.
 */
export function resetTasksWithMissingResults(plan: Plan, draft: RepairDraft, again: RerunOptions): number {
  if (again.cancelled !== '') return 0;
  const lost = [...again.lost].filter((at) => !invalidatePastPass(plan, draft, at));
  withdrawSignalsAfter(plan, draft, lost);
  let count = resetTasks(draft, lost, again.isSameRound);
  for (;;) {
    const { cancelled, begunAtMs, nowTicks } = again;
    const state: RunState = { ...draft, cancelled, begunAtMs, items: new Map(), admitted: new Set() };
    const missing = missingValues(plan, state, { nowTicks, isSameRound: again.isSameRound });
    if (missing.again.size + missing.mapsToReset.size + missing.callLost.size === 0) return count;
    count += reset(plan, draft, missing, again);
  }
}

/**
 * Nothing in an earlier pass of a loop can run again. If this state slot is in one, the value of that pass is deleted
 * instead, so that `missingValues` restarts the loop if it needs that value. Returns whether it is.
 */
function invalidatePastPass(plan: Plan, draft: RepairDraft, at: number): boolean {
  if (plan.hasLoops !== true) return false;
  const { step, member } = stepMemberOfSlot(draft.maps, at);
  const tests = enclosingMapsOf(plan, stepAt(plan, step))
    .filter((map) => isLoop(map))
    .map((loop) => slotOf(plan, draft.maps, testOf(loop), member));
  const passed = tests.find((test) => slotStateAt(draft.slots, test) === 'Succeeded');
  if (passed !== undefined) draft.kept.delete(passed);
  return passed !== undefined;
}

function reset(
  plan: Plan,
  draft: RepairDraft,
  { again, mapsToReset, callLost }: MissingValues,
  { isSameRound }: RerunOptions,
): number {
  withdrawSignalsAfter(plan, draft, [...again, ...mapsToReset]);
  const count = unexpandMaps(plan, draft, mapsToReset) + resetTasks(draft, again, isSameRound);
  for (const at of callLost) {
    if (at * slotBytes >= draft.slots.length) continue;
    draft.slots.set(encodeSlot({ ...readSlot(draft.slots, at), state: 'Waiting', atTicks: 0 }), at * slotBytes);
  }
  return count;
}

function resetTasks(draft: RepairDraft, finished: Iterable<number>, isSameRound: boolean): number {
  let count = 0;
  for (const at of finished) {
    const { state, attempt, lost } = readSlot(draft.slots, at);
    // The state slot may belong to a map whose members were just deleted. It is zero then.
    if (!hasEnded(state)) continue;
    const next = isSameRound ? { attempt: attempt + 1, lost: Math.min(lost + 1, 15) } : { attempt: 0, lost: 0 };
    draft.slots.set(encodeSlot({ state: 'Waiting', carried: false, atTicks: 0, ...next }), at * slotBytes);
    draft.kept.delete(at);
    count += 1;
  }
  return count;
}

/**
 * Deletes the members of maps, so that they are expanded again later. Returns how many of their tasks had succeeded.
 */
export function unexpandMaps(plan: Plan, draft: RepairDraft, mapsToReset: ReadonlySet<number>): number {
  if (mapsToReset.size === 0) return 0;
  let count = 0;
  const before = new Map(draft.maps);
  const isTaskSlot = (at: number): boolean => plan.steps[stepMemberOfSlot(before, at).step]?.kind === 'Task';
  for (const map of mapsWithin(draft.maps, mapsToReset)) {
    const expanded = draft.maps.get(map);
    const base = expanded?.base ?? 0;
    const end = endOf(expanded);
    for (let at = base; at < end; at += 1) {
      if (slotStateAt(draft.slots, at) === 'Succeeded' && isTaskSlot(at)) count += 1;
      draft.kept.delete(at);
    }
    draft.slots.fill(0, base * slotBytes, end * slotBytes);
    draft.maps.delete(map);
  }
  draft.slots = draft.slots.slice(0, slotCount(plan, draft.maps) * slotBytes);
  return count;
}
