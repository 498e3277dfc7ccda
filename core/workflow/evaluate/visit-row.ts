// Evaluates the parallel members of a wide group or map in blocks, as part of the tree walk in `evaluate.ts`. Blocks
// whose slots have not changed are taken from the cache.
import type { Plan } from '#core/canvas/plan.ts';
import type { Admission } from './admission.ts';
import type { Block, Blocks } from './blocks.ts';
import { DueTasks } from './due-tasks.ts';
import { mergeSummary, newMemberSummary, type MemberSummary } from './element-state.ts';
import { maxChangesPerEvaluation, maxFetchesPerEvaluation, type Walk } from './walk.ts';

/** The members of one element that run in parallel. Their slots are in the same order as they are. */
export interface Row {
  readonly count: number;
  /** The first slot of a member. */
  readonly slotOf: (member: number) => number;
  /** How many members may be in progress at once. Default: all. */
  readonly places?: number | undefined;
  /** Whether this is an inner map. There may be thousands of these, so even their last members form a block. */
  readonly isInner?: boolean;
  /** Evaluates the members from `first` up to, not including, `end`, with the permits that earlier ones have left. */
  readonly evaluateRange: (walk: Walk, first: number, end: number, places: number) => MemberSummary;
}

/** Returns the summary of the members' states, and adds their due tasks to the walk. */
export function visitRow(walk: Walk, row: Row, admission: Admission): MemberSummary {
  const { blocks } = walk;
  const { places = Infinity } = row;
  if (blocks === undefined) return row.evaluateRange(walk, 0, row.count, places);
  const fold = newMemberSummary();
  let first = 0;
  // A block ends at the first slot of the next member, which a group does not know for its last members.
  for (
    const end = row.isInner === true ? row.count : row.count - blocks.members;
    first < end;
    first += blocks.members
  ) {
    const block = blockAt(walk, blocks, { row, first, admission, places: Math.max(0, places - fold.unfinished) });
    if (block.due !== undefined) walk.due.addAll(block.due);
    walk.openHandlers += block.openHandlers;
    walk.stopping += block.stopping;
    walk.nextDueTicks = earlier(walk.nextDueTicks, block.nextDueTicks);
    mergeSummary(fold, block.fold);
  }
  if (first < row.count) mergeSummary(fold, row.evaluateRange(walk, first, row.count, places - fold.unfinished));
  return fold;
}

interface BlockRequest {
  readonly row: Row;
  readonly first: number;
  readonly admission: Admission;
  readonly places: number;
}

/**
 * Takes a block from the cache if it is still valid, and evaluates it otherwise. A block is not cached while something
 * in it has to change, be expanded, be fetched or run again.
 */
function blockAt(walk: Walk, blocks: Blocks, { row, first, admission, places }: BlockRequest): Block {
  const end = Math.min(row.count, first + blocks.members);
  const [from, to] = [row.slotOf(first), row.slotOf(end)];
  const known = blocks.evaluated.find(from, to);
  if (known !== undefined && holds(walk, known, admission) && admitsAlike(known, places)) return known;
  const own: Walk = { ...walk, due: new DueTasks(), nextDueTicks: undefined, openHandlers: 0, stopping: 0 };
  const unfinished = unfinishedOf(walk);
  const fold = row.evaluateRange(own, first, end, places);
  const block: Block = {
    ...{ fold, admission, isCancelled: walk.state.cancelled !== '', sinceTicks: walk.nowTicks },
    ...{ openHandlers: own.openHandlers, nextDueTicks: own.nextDueTicks },
    ...{ givenUp: walk.givenUp, stopping: own.stopping, places },
    ...(own.due.slots.length === 0 ? {} : { due: own.due }),
  };
  if (unfinishedOf(walk) === unfinished && !isFull(walk)) blocks.evaluated.keep(from, to, block);
  return block;
}

function unfinishedOf({ changes, toExpand, fetch, runAgain }: Walk): number {
  return changes.length + toExpand.length + fetch.length + runAgain.length;
}

/** Whether the evaluation has reached a limit, and so may have left something for the next one. */
function isFull({ changes, toExpand, fetch }: Walk): boolean {
  return Math.max(changes.length, toExpand.length) >= maxChangesPerEvaluation || fetch.length >= maxFetchesPerEvaluation;
}

/**
 * Whether this number of permits admits the same members as that of the cached block. Unused permits make no
 * difference.
 */
function admitsAlike(block: Block, places: number): boolean {
  return places === block.places || Math.min(places, block.places) > block.fold.unfinished;
}

function holds({ state, nowTicks, givenUp }: Walk, block: Block, admission: Admission): boolean {
  if (block.givenUp !== givenUp) return false;
  if (block.admission !== admission || block.isCancelled !== (state.cancelled !== '')) return false;
  return nowTicks >= block.sinceTicks && nowTicks < (block.nextDueTicks ?? Infinity);
}

function earlier(one: number | undefined, other: number | undefined): number | undefined {
  return one === undefined || other === undefined ? (one ?? other) : Math.min(one, other);
}

const withMaps = new WeakMap<readonly number[], boolean>();

/**
 * Whether there is a map within these members of an element. The slots of the map's own members lie elsewhere, so a
 * block would not notice their changes.
 */
export function holdMap(plan: Plan, members: readonly number[]): boolean {
  const known = withMaps.get(members);
  if (known !== undefined) return known;
  // The last member is never part of a block.
  const found = plan.steps.slice(members[0], members.at(-1)).some(({ kind }) => kind === 'Map');
  withMaps.set(members, found);
  return found;
}
