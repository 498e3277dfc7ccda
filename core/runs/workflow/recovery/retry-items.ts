// Starts a new round (another try) of an ended run in which steps that succeeded run again. With `retryItems`, those are
// the steps after the failed items of maps. With `retrySetup`, they are the steps of an element whose `finally` has run.
import { maxRound } from '#core/base/task-id.ts';
import { handlersOf, membersOf, parallelMembersOf } from '#core/runs/canvas/members.ts';
import {
  stepAt,
  type ChordStep,
  type GroupStep,
  type Plan,
  type PlanStep,
  itemMapOf,
  isLoop,
  testOf,
} from '#core/runs/canvas/plan.ts';
import { staleSignalsOf } from '#core/runs/workflow/signals/signal-use.ts';
import { currentMembersAt, forEachCurrentSlotOf } from '#core/runs/workflow/state/passes.ts';
import type { RunView } from '../evaluate/run-view.ts';
import type { StoredRun } from '../state/advance.ts';
import type { StepMember } from '../state/expanded-map.ts';
import { slotOf } from '../state/layout.ts';
import type { RunState } from '../state/run-state.ts';
import { hasEnded, slotBytes, slotStateAt, type Slots } from '../state/slots.ts';
import { repairDraftOf, unexpandMaps } from './repair.ts';
import { newRoundSlots, nextRoundAt } from './new-round.ts';

export interface RoundRequest {
  readonly nowTicks: number;
  /** The value of `retryFailed` for which the round is started. */
  readonly retried: number;
  readonly retryItems: boolean;
  readonly retrySetup: boolean;
}

/**
 * Returns the run in its new round, or undefined if the run has no rounds left. Besides what `newRoundSlots` resets, it
 * resets what the request asks for. A map among those steps is expanded again, because its input list may differ.
 * The store's `advance` cannot undo an expansion, so the caller must write the whole run.
 */
export function extendedRound(
  view: RunView,
  stored: StoredRun,
  { nowTicks, retried, retryItems, retrySetup }: RoundRequest,
): StoredRun | undefined {
  const { plan, state } = view;
  const { head } = stored;
  if (head.round >= maxRound) return undefined;
  const search: Search = { plan, state, cleared: [], mapsToReset: new Set() };
  if (retryItems) renew(search, { step: 0, member: 0 });
  const draft = repairDraftOf(plan, { ...stored, slots: newRoundSlots(view) });
  if (retrySetup) restartCleanedUp(search, draft.slots);
  for (const at of search.cleared) draft.slots.fill(0, at * slotBytes, (at + 1) * slotBytes);
  unexpandMaps(plan, draft, search.mapsToReset);
  for (const at of draft.kept.keys()) if (!hasEnded(slotStateAt(draft.slots, at))) draft.kept.delete(at);
  for (const key of staleSignalsOf(plan, state, draft)) draft.signals?.delete(key);
  const next = { rev: head.rev + 1, round: head.round + 1, roundsAt: [...head.roundsAt, nextRoundAt(head, nowTicks)] };
  return { ...stored, ...draft, head: { ...head, ...next, retried, cancelled: '' }, outbox: [] };
}

interface Search {
  readonly plan: Plan;
  readonly state: Pick<RunState, 'slots' | 'maps'>;
  readonly cleared: number[];
  /** State slots of maps whose members are deleted. */
  readonly mapsToReset: Set<number>;
}

/** Collects every element whose `finally` has run and will run again. `renewed` has the slots of a plain new round. */
function restartCleanedUp(search: Search, renewed: Slots): void {
  const { plan, state } = search;
  const cleared = new Set(search.cleared);
  for (const step of plan.steps) {
    const [cleanUp] = step.finally ?? [];
    if (cleanUp === undefined) continue;
    forEachCurrentSlotOf(plan, state, stepAt(plan, cleanUp), (_, member, at) => {
      const runsAgain = cleared.has(at) || !hasEnded(slotStateAt(renewed, at));
      if (runsAgain && hasEnded(slotStateAt(state.slots, at))) clearSubtree(search, { step: step.index, member });
    });
  }
}

/**
 * Collects what runs again within an element. Returns whether there is any, in which case the element may end
 * differently.
 */
function renew(search: Search, at: StepMember): boolean {
  const { plan, state } = search;
  const step = stepAt(plan, at.step);
  const slot = slotOf(plan, state.maps, at.step, at.member);
  const own = slotStateAt(state.slots, slot);
  const hasFailed = itemMapOf(plan, step) !== undefined && hasEnded(own) && own !== 'Succeeded' && own !== 'PassedOver';
  if (!renewMembers(search, step, at.member) && !hasFailed) return false;
  search.cleared.push(slot);
  for (const handler of handlersOf(step)) clearSubtree(search, { step: handler, member: at.member });
  return true;
}

function renewMembers(search: Search, step: PlanStep, member: number): boolean {
  switch (step.kind) {
    case 'Task':
    case 'Wait':
    case 'LoopTest':
      return false;
    case 'Chain':
      return step.members.reduce((isLater, each) => visit(search, { step: each, member }, isLater), false);
    case 'Group':
      return renewParallel(search, step, member);
    case 'Chord':
      return visit(search, { step: step.body, member }, renewParallel(search, step, member));
    case 'Map': {
      const { plan, state } = search;
      const { count, at } = currentMembersAt(plan, state, { step: step.index, member });
      const isRenewed = Array.from({ length: count }, (_, nth) => renew(search, at(nth))).includes(true);
      if (isRenewed && isLoop(step)) search.cleared.push(slotOf(plan, state.maps, testOf(step), at(0).member));
      return isRenewed;
    }
  }
}

function renewParallel(search: Search, step: GroupStep | ChordStep, member: number): boolean {
  const renewed = new Set<number>();
  for (const each of step.order ?? parallelMembersOf(step)) {
    const isLater = stepAt(search.plan, each).dependsOn?.some((parent) => renewed.has(parent)) ?? false;
    if (visit(search, { step: each, member }, isLater)) renewed.add(each);
  }
  return renewed.size > 0;
}

/** `isLater` says that the element comes after one that runs again. */
function visit(search: Search, at: StepMember, isLater: boolean): boolean {
  if (isLater) clearSubtree(search, at);
  return isLater || renew(search, at);
}

function clearSubtree(search: Search, { step: index, member }: StepMember): void {
  const step = stepAt(search.plan, index);
  const slot = slotOf(search.plan, search.state.maps, index, member);
  search.cleared.push(slot);
  if (step.kind === 'Map') search.mapsToReset.add(slot);
  for (const inner of [...(step.kind === 'Map' ? [] : membersOf(step)), ...handlersOf(step)])
    clearSubtree(search, { step: inner, member });
}
