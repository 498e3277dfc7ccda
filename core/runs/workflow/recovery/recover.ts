// Decides how a run continues after Redis has lost its state. The run is rebuilt from the operator's memory if it is
// there. Otherwise it is rebuilt from the checkpoint in the Workflow's status and from what is left in Redis. It then
// starts a new round (another try of the run), in which the unfinished tasks are sent again.
import { maxRound } from '#core/base/task-id.ts';
import { planVersion, type MapStep, type Plan } from '#core/runs/canvas/plan.ts';
import type { RunHead, StoredRun } from '../state/advance.ts';
import type { Checkpoint } from './checkpoint.ts';
import { evaluate } from '../evaluate/evaluate.ts';
import { groupingOf } from '../state/item-groups.ts';
import { forEachTaskSlot, slotCount } from '../state/layout.ts';
import { repairDraftOf, resetTasksWithMissingResults, paddedSlots, type RepairDraft } from './repair.ts';
import { keptSignalsOf } from '../signals/signal-use.ts';
import { nextRoundAt } from './new-round.ts';
import type { RunState } from '../state/run-state.ts';
import { encodeSlot, hasEnded, isInFlight, readSlot, slotBytes, slotStateAt } from '../state/slots.ts';
import {
  enclosingMapOf,
  isSameMember,
  mapsInOrder,
  stepMemberOfSlot,
  type ExpandedMap,
  type ExpandedMaps,
} from '../state/expanded-map.ts';

/** The run to write back after a data loss, and what the loss costs. */
export interface RecoveredRun {
  readonly run: StoredRun;
  /** Tasks that had been sent and had not finished. Nobody knows where their messages are, so they are sent again. */
  readonly sentAgain: number;
  /** Tasks that had finished and run again, because their result is needed and lost. */
  readonly runAgain: number;
  /** Nothing was lost: the user requested this round (`retry-items.ts`). */
  readonly isAsked?: true;
}

/**
 * Continues a run in a new round, from the last acknowledged state that an operator has in memory. What has ended stays
 * ended, except in the state slots `lost`, whose tasks run again. What was in flight is sent again. Returns undefined
 * if no further round is possible.
 */
export function recoveredRun(
  plan: Plan,
  remembered: StoredRun,
  nowTicks: number,
  lost: Iterable<number> = [],
): RecoveredRun | undefined {
  const { head } = remembered;
  if (head.round >= maxRound) return undefined;
  const atTicks = nextRoundAt(head, nowTicks);
  const draft = repairDraftOf(plan, remembered);
  const sentAgain = sendAgain(plan, draft, atTicks);
  const runAgain = resetTasksWithMissingResults(plan, draft, { ...head, isSameRound: false, nowTicks: atTicks, lost });
  const next = { rev: head.rev + 1, round: head.round + 1, roundsAt: [...head.roundsAt, atTicks] };
  // Messages in the outbox belong to the previous round. Their tasks are sent again.
  return { run: { ...remembered, ...draft, head: { ...head, ...next }, outbox: [] }, sentAgain, runAgain };
}

export interface StatusRecoveryInput {
  readonly uid: string;
  readonly digest: string;
  /** From status. */
  readonly rev: number;
  readonly round: number;
  /** The number of tasks in flight, from status. */
  readonly running: number;
  /** The checkpoint in status. Undefined if it was too large, or is not valid. */
  readonly checkpoint: Checkpoint | undefined;
  /** What Redis still has of the run, which is older than status. Undefined if it has nothing. */
  readonly stored: StoredRun | undefined;
  readonly nowTicks: number;
}

/**
 * Recovers a run that this operator never drove, from status and from what is left in Redis. A step has ended if either
 * of them says so. Returns undefined if neither has the run for this plan, or if no further round is possible.
 */
export function recoverFromStatus(plan: Plan, from: StatusRecoveryInput): RecoveredRun | undefined {
  const known = knownFromStatus(plan, from);
  const recovered = known === undefined ? undefined : recoveredRun(plan, known, from.nowTicks);
  if (recovered === undefined || from.stored !== undefined) return recovered;
  // Status is written rarely, so every task that is due now may have been sent since.
  const sentAgain = Math.max(from.running, countDue(plan, recovered.run, from.nowTicks) - recovered.runAgain);
  return { ...recovered, sentAgain };
}

function countDue(plan: Plan, { head, slots, kept, maps }: StoredRun, nowTicks: number): number {
  const { cancelled, begunAtMs } = head;
  const state: RunState = { slots, kept, maps, cancelled, begunAtMs, items: new Map(), admitted: new Set() };
  const { due } = evaluate(plan, state, { nowTicks, judge: () => 'Holds' });
  return due.size;
}

function knownFromStatus(plan: Plan, from: StatusRecoveryInput): StoredRun | undefined {
  const { uid, digest, checkpoint, stored } = from;
  if (checkpoint === undefined || !isOfPlan(plan, checkpoint, digest)) {
    return stored === undefined ? undefined : { ...stored, head: raised(stored.head, from) };
  }
  const { rev, round, roundsAt, retried, cancelled, begunAtMs, slots, maps } = checkpoint;
  const head: RunHead = { uid, rev, round, roundsAt, retried, planVersion, digest, cancelled, begunAtMs };
  const remembered: StoredRun = {
    head: raised(head, from),
    slots,
    kept: new Map(),
    maps,
    outbox: [],
    backlogCounts: new Map(),
  };
  return stored === undefined ? remembered : merged(plan, stored, remembered);
}

/** Raises revision and round to at least those in status, because ids of that round have been used. */
function raised(head: RunHead, { rev, round, nowTicks }: StatusRecoveryInput): RunHead {
  const more = Math.max(0, round - head.round);
  const roundsAt = [...head.roundsAt, ...Array.from({ length: more }, () => nowTicks)];
  return { ...head, rev: Math.max(head.rev, rev), round: head.round + more, roundsAt };
}

function isOfPlan(plan: Plan, checkpoint: Checkpoint, digest: string): boolean {
  const { maps, slots, roundsAt, round } = checkpoint;
  if (checkpoint.planVersion !== planVersion || checkpoint.digestStart !== digest.slice(0, 8)) return false;
  return roundsAt.length === round && isValidLayout(plan, maps) && slots.length <= slotCount(plan, maps) * slotBytes;
}

/** Whether these maps match the plan, and none of their state slots overlap. */
function isValidLayout(plan: Plan, maps: ExpandedMaps): boolean {
  let free = plan.steps.length;
  for (const slot of mapsInOrder(maps)) {
    const { base, count, width } = maps.get(slot) ?? { base: 0, count: 0, width: 0 };
    const step = plan.steps[stepMemberOfSlot(maps, slot).step];
    if (step?.kind !== 'Map' || step.width !== width || base < free || step.map !== enclosingMapStep(maps, slot))
      return false;
    if (!fitsGroups(step, maps.get(slot))) return false;
    free = base + count * width;
  }
  return true;
}

function fitsGroups(step: MapStep, expanded: ExpandedMap | undefined): boolean {
  const grouping = groupingOf(step, expanded);
  return grouping === undefined || grouping.count === expanded?.count;
}

function enclosingMapStep(maps: ExpandedMaps, slot: number): number {
  const enclosingMap = enclosingMapOf(maps, slot);
  return enclosingMap === undefined ? -1 : stepMemberOfSlot(maps, enclosingMap).step;
}

/** Marks state slots of the stored run as ended if they had ended according to status. Only stored results are used. */
function merged(plan: Plan, stored: StoredRun, remembered: StoredRun): StoredRun {
  const all = new Map([...remembered.maps, ...stored.maps]);
  // The state slot of an inner map refers to another member if an enclosing map is laid out differently in the stored
  // run.
  const both = new Map([...all].filter(([slot]) => stored.maps.has(slot) || isSameMember(slot, all, remembered.maps)));
  const maps = isValidLayout(plan, both) ? both : stored.maps;
  const slots = paddedSlots(plan, { ...stored, maps });
  for (let at = 0; at < remembered.slots.length / slotBytes; at += 1) {
    if (!hasEnded(slotStateAt(remembered.slots, at)) || hasEnded(slotStateAt(slots, at))) continue;
    if (!isSameMember(at, maps, remembered.maps)) continue;
    slots.set(remembered.slots.subarray(at * slotBytes, (at + 1) * slotBytes), at * slotBytes);
  }
  // A signal of an earlier round may have been withdrawn since.
  const signals =
    stored.signals && stored.head.round < remembered.head.round ? { signals: keptSignalsOf(plan, stored) } : {};
  return { ...stored, head: mergedHead(stored.head, remembered.head), maps, slots, ...signals };
}

function mergedHead(stored: RunHead, remembered: RunHead): RunHead {
  const { round, roundsAt, cancelled } = remembered.round >= stored.round ? remembered : stored;
  const rev = Math.max(remembered.rev, stored.rev);
  const retried = Math.max(remembered.retried, stored.retried);
  // An operator that had not seen the status yet may have created the stored run again. Times count from the original
  // start.
  return { ...stored, rev, round, roundsAt, cancelled, retried, begunAtMs: remembered.begunAtMs };
}

/**
 * Makes every task that was in flight due at once: it has waited for its countdown, and its condition was true. Returns
 * how many there are.
 */
function sendAgain(plan: Plan, { slots, maps }: RepairDraft, atTicks: number): number {
  let count = 0;
  forEachTaskSlot(plan, maps, (_step, _member, at) => {
    const slot = readSlot(slots, at);
    if (!isInFlight(slot.state)) return;
    slots.set(encodeSlot({ ...slot, state: 'Scheduled', carried: false, atTicks }), at * slotBytes);
    count += 1;
  });
  return count;
}
