// Aborts a group or map early once its collected results are too large for the step that will receive them. The run
// would fail at that step anyway, so the remaining members need not run. This applies only without a store for large
// values (S3 or a volume).
import { raiseLimitHint, valueStoreHint } from '#core/base/payload-limits.ts';
import { certainJoinsOf } from '#core/runs/canvas/certain-joins.ts';
import { maxJoinBytes, type PlannedJoin } from '#core/runs/canvas/joins.ts';
import { stepAt, type Plan, type PlanStep } from '#core/runs/canvas/plan.ts';
import { limits } from '#core/base/limits.ts';
import { parallelMembersOf } from '#core/runs/canvas/members.ts';
import { failedAs, isOver } from '../evaluate/element-state.ts';
import type { RunView } from '../evaluate/run-view.ts';
import type { SlotRecord } from '../state/advance.ts';
import { membersAt } from '../state/map-instance.ts';
import { stepMemberOfSlot, type StepMember } from '../state/expanded-map.ts';
import { encodeFailure, engineFailure } from '../state/failure.ts';
import { abortedSlot, isCancelledOrAborted } from '../state/aborted.ts';
import { slotCount, slotOf } from '../state/layout.ts';
import type { RunState } from '../state/run-state.ts';
import { hasEnded, slotStateAt } from '../state/slots.ts';
import { retainedLengthOf } from '../state/unfetched-texts.ts';

/** A result list that may have become too long. `at` is its state slot. */
export interface LongList {
  readonly join: PlannedJoin;
  readonly member: number;
  readonly at: number;
}

/**
 * An estimate of each list's length so far, by state slot. The key is the run's `items`, so an entry lives as long as
 * that cache. If the engine repeats a decision, a result is counted twice. So an estimate only says when to compute the
 * exact length.
 */
const tallies = new WeakMap<RunState['items'], Map<number, number>>();

/** Adds a new result to the length of its list, and returns the list if it may be too long now. */
export function trackListLength(
  plan: Plan,
  state: RunState,
  { at: taskSlot, slot, keep }: SlotRecord,
): LongList | undefined {
  if (state.hasValueStore === true || slot.state !== 'Succeeded' || keep === undefined) return undefined;
  const length = keep.length + ', '.length;
  // Fast path: in most runs, the list would fit even if every state slot had a result of this length.
  if (!tallies.has(state.items) && length * slotCount(plan, state.maps) <= listLimitOf(state)) return undefined;
  const { step, member } = stepMemberOfSlot(state.maps, taskSlot);
  const join = certainJoinsOf(plan).get(step);
  if (join === undefined) return undefined;
  const at = slotOf(plan, state.maps, join.list, member);
  const estimate = (talliesOf(state).get(at) ?? Infinity) + length;
  talliesOf(state).set(at, estimate);
  return estimate > maxJoinBytes(join, listLimitOf(state)) ? { join, member, at } : undefined;
}

function talliesOf({ items }: RunState): Map<number, number> {
  const byList = tallies.get(items) ?? new Map<number, number>();
  tallies.set(items, byList);
  return byList;
}

function listLimitOf({ listCharacters = limits.listBytes }: RunState): number {
  return listCharacters;
}

function lengthWithin(plan: Plan, state: RunState, join: PlannedJoin, at: StepMember): number {
  const step = stepAt(plan, at.step);
  if (step.kind === 'Task') return certainJoinsOf(plan).has(step.index) ? lengthOf(plan, state, join, at) : 0;
  const members = membersAt(plan, state.maps, at);
  let sum = 0;
  for (let nth = 0; nth < members.count; nth += 1) sum += lengthWithin(plan, state, join, members.at(nth));
  return sum;
}

function lengthOf(plan: Plan, state: RunState, join: PlannedJoin, { step, member }: StepMember): number {
  const at = slotOf(plan, state.maps, step, member);
  const isPart = certainJoinsOf(plan).get(step) === join && slotStateAt(state.slots, at) === 'Succeeded';
  const kept = isPart ? state.kept.get(at) : undefined;
  if (kept === undefined) return 0;
  // The list of a batch loses its two brackets, and gains two characters for the separator.
  const parent = stepAt(plan, stepAt(plan, step).parent);
  return retainedLengthOf(kept) + (parent.kind === 'Map' && parent.chunk !== undefined ? 0 : 2);
}

type View = Pick<RunView, 'plan' | 'state' | 'evaluation'>;

/**
 * Returns the record that aborts a list which is too long for the step that receives it. Returns undefined if it still
 * fits, or if no member is left to stop, in which case that step fails.
 */
export function overflowRecord(view: View, { join, member, at }: LongList, nowTicks: number): SlotRecord | undefined {
  const { plan, state } = view;
  const list = stepAt(plan, join.list);
  const element = { step: join.list, member };
  if (!isInProgress(view, list, member) || isCancelledOrAborted(plan, state, element)) return undefined;
  const length = lengthWithin(plan, state, join, element);
  const capacity = maxJoinBytes(join, listLimitOf(state));
  talliesOf(state).set(at, length);
  if (length <= capacity) return undefined;
  const size =
    `its results already total ${length} bytes, but ${stepAt(plan, join.taker).path} can receive at most ` +
    `${capacity}`;
  const remedy = join.isWhole ? `${valueStoreHint}, or ${raiseLimitHint('listBytes')}` : valueStoreHint;
  const keep = encodeFailure(engineFailure('ResultTooLarge', `${list.path}: ${size}; ${remedy}`));
  return { at, slot: abortedSlot(failedAs(list), nowTicks), keep };
}

function isInProgress({ plan, state, evaluation }: View, list: PlanStep, member: number): boolean {
  if (hasEnded(slotStateAt(state.slots, slotOf(plan, state.maps, list.index, member)))) return false;
  const steps = list.kind === 'Chord' ? parallelMembersOf(list) : [list.index];
  return steps.some((step) => !isOver(evaluation.states[slotOf(plan, state.maps, step, member)] ?? 'Waiting'));
}
