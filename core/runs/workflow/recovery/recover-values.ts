// Recovers a run of which Redis has lost only results, while its state slots (the stored state of each task) are
// intact. Results that the operator still has in memory are written back, and tasks whose results are gone but still
// needed run again.
import { type Plan, stepAt } from '#core/runs/canvas/plan.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { distanceFromCurrentPass } from '#core/runs/workflow/state/passes.ts';
import { mayBeConsumed } from '../state/consumed-results.ts';
import type { StoredRun } from '../state/advance.ts';
import { forEachTaskSlot } from '../state/layout.ts';
import { repairDraftOf, resetTasksWithMissingResults, type RepairDraft } from './repair.ts';
import { recoveredRun, type RecoveredRun } from './recover.ts';
import { hasEnded, slotBytes, slotStateAt, type Slots } from '../state/slots.ts';
import { isSameMember } from '../state/expanded-map.ts';

export interface ValueLoss {
  readonly nowTicks: number;
  /** The operator's in-memory copy of the run. Results that it still has are written back. */
  readonly remembered?: StoredRun | undefined;
  /** State slots of tasks whose results are known to be lost. By default, every needed result is checked. */
  readonly lost?: ReadonlySet<number>;
}

/**
 * Tasks run again in the same round, each at most `limits.lostAttempts` times. If that changes the list of a map, the
 * run continues in a new round instead, because the map's new members would reuse the ids of the old ones. Returns
 * undefined if nothing is missing, or if no further round is possible.
 */
export function recoverValues(
  plan: Plan,
  known: StoredRun,
  { nowTicks, remembered, lost = new Set() }: ValueLoss,
): RecoveredRun | undefined {
  if (lost.size === 0 && !lacksResults(plan, known)) return undefined;
  const draft = repairDraftOf(plan, known);
  const restoredCount = remembered === undefined ? 0 : restoreResults(plan, draft, remembered);
  const kept = new Map(draft.kept);
  const runAgain = resetTasksWithMissingResults(plan, draft, { ...known.head, isSameRound: true, nowTicks, lost });
  if (draft.maps.size < known.maps.size) return recoveredRun(plan, { ...known, kept }, nowTicks, lost);
  if (runAgain + restoredCount === 0) return undefined;
  const head = { ...known.head, rev: known.head.rev + 1 };
  return { run: { ...known, ...draft, head }, runAgain, sentAgain: 0 };
}

/** Whether any result is missing that should be retained. A quick check, because most runs need no full search. */
function lacksResults(plan: Plan, { slots, kept, maps }: StoredRun): boolean {
  let lacks = plan.hasLoops === true || plan.hasWaits === true;
  forEachTaskSlot(plan, maps, ({ isValueNeeded }, _member, at) => {
    lacks ||= isValueNeeded && slotStateAt(slots, at) === 'Succeeded' && !kept.has(at);
  });
  return lacks;
}

/** Writes back the in-memory results of tasks whose state slots have not changed since. Returns how many. */
function restoreResults(plan: Plan, draft: RepairDraft, remembered: StoredRun): number {
  let count = 0;
  for (const [at, text] of remembered.kept) {
    // A number is only the length of a text that was never fetched, so that text is lost with the store.
    if (typeof text === 'number' || draft.kept.has(at) || !isSameSlot(draft.slots, remembered.slots, at)) continue;
    if (!isSameMember(at, draft.maps, remembered.maps) || mayBeDiscarded(plan, draft, at)) continue;
    draft.kept.set(at, text);
    count += 1;
  }
  return count;
}

/** A large map deletes used results, and a loop what its earlier passes retained, except for the current input. */
function mayBeDiscarded(plan: Plan, draft: RepairDraft, at: number): boolean {
  if (mayBeConsumed(plan, draft, at)) return true;
  if (plan.hasLoops !== true) return false;
  const { step, member } = stepMemberOfSlot(draft.maps, at);
  const isTest = stepAt(plan, step).kind === 'LoopTest';
  // The slot after a test is the first one of the next pass.
  return distanceFromCurrentPass(plan, draft, isTest ? stepMemberOfSlot(draft.maps, at + 1) : { step, member }) < 0;
}

/**
 * Merges the operator's in-memory copy of a run that lost data with what Redis still has. A text that was never fetched
 * survives only if the store still has it.
 */
export function withSurvivingTexts(known: StoredRun, found: StoredRun | undefined): StoredRun {
  const kept = new Map(known.kept);
  for (const [at, text] of known.kept) {
    if (typeof text === 'string') continue;
    const surviving = found?.kept.get(at);
    const isSame =
      found !== undefined && isSameSlot(known.slots, found.slots, at) && isSameMember(at, known.maps, found.maps);
    if (surviving === undefined || !isSame) kept.delete(at);
    else kept.set(at, surviving);
  }
  return { ...known, kept, ...signalsOfBoth(known, found) };
}

/** The store may have accepted signals that the operator had not seen yet. */
function signalsOfBoth(known: StoredRun, found: StoredRun | undefined): Pick<StoredRun, 'signals'> {
  if (found?.signals === undefined || found.head.round !== known.head.round) return {};
  return { signals: new Map([...found.signals, ...(known.signals ?? [])]) };
}

function isSameSlot(one: Slots, other: Slots, at: number): boolean {
  if (!hasEnded(slotStateAt(one, at))) return false;
  for (let byte = at * slotBytes; byte < (at + 1) * slotBytes; byte += 1) if (one[byte] !== other[byte]) return false;
  return true;
}
