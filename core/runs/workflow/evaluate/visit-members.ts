// Evaluates the members of a large group, map or chain in blocks, as part of the tree walk in `evaluate.ts`. Blocks
// whose state slots (the stored state of each task) have not changed are taken from the cache. Adjacent blocks form
// larger ones, so that one change costs about the logarithm of the number of members.
import { readinessInChain, type Readiness } from './readiness.ts';
import type { EvaluatedBlock, EvaluationCache } from './evaluation-cache.ts';
import { DueTasks } from './due-tasks.ts';
import { mergeSummary, newMemberSummary, type MemberSummary } from './element-state.ts';
import { maxChangesPerEvaluation, maxFetchesPerEvaluation, type EvaluationWalk } from './walk.ts';

/** The members of an element from `first` up to, not including, `end`. */
export interface MemberRange {
  readonly first: number;
  readonly end: number;
  readonly admission: Readiness;
  /** How many of them may be in progress at once. */
  readonly permits: number;
}

/** The members of one element. Their state slots are in the same order as they are. */
export interface MemberRow {
  /** The first state slot of a member. For the end of the range, it is the first slot after all members. */
  readonly slotOf: (member: number) => number;
  /** Whether each member waits for the one before it. By default they run in parallel. */
  readonly isChain?: boolean;
  /** Whether this is an inner map. There may be thousands of these, so even a small one forms a block. */
  readonly isInner?: boolean;
  readonly evaluateRange: (walk: EvaluationWalk, range: MemberRange) => MemberSummary;
}

/** Returns the summary of the members' states, and adds their due tasks to the walk. */
export function visitMembers(walk: EvaluationWalk, row: MemberRow, range: MemberRange): MemberSummary {
  const { blocks } = walk;
  const count = range.end - range.first;
  const slots = row.slotOf(range.end) - row.slotOf(range.first);
  if (blocks === undefined || slots < (row.isInner === true ? 1 : blocks.pageSlots))
    return row.evaluateRange(walk, range);
  const smallest = Math.ceil((blocks.pageSlots * count) / slots);
  let level = 0;
  while (smallest * blocks.fanOut ** (level + 1) < count) level += 1;
  return visitBlocks(walk, { blocks, row, smallest, level }, range);
}

/** The blocks of one size. Those of level 0 have `smallest` members, and each level has `fanOut` times as many. */
interface BlockLevel {
  readonly blocks: EvaluationCache;
  readonly row: MemberRow;
  readonly smallest: number;
  readonly level: number;
}

function visitBlocks(walk: EvaluationWalk, within: BlockLevel, range: MemberRange): MemberSummary {
  const size = within.smallest * within.blocks.fanOut ** within.level;
  const summary = newMemberSummary();
  for (let { first } = range; first < range.end; first += size) {
    const block = blockAt(walk, within, {
      first,
      end: Math.min(range.end, first + size),
      admission: within.row.isChain === true ? readinessInChain(range.admission, summary) : range.admission,
      permits: Math.max(0, range.permits - summary.unfinished),
    });
    if (block.due !== undefined) walk.due.addAll(block.due);
    walk.openHandlers += block.openHandlers;
    walk.stopping += block.stopping;
    walk.nextDueTicks = earlier(walk.nextDueTicks, block.nextDueTicks);
    mergeSummary(summary, block.summary);
  }
  return summary;
}

/**
 * Takes a block from the cache if it is still valid, and evaluates it otherwise. A block is not cached while something
 * in it has to change, be expanded, be fetched or run again.
 */
function blockAt(walk: EvaluationWalk, within: BlockLevel, range: MemberRange): EvaluatedBlock {
  const { blocks, row, level } = within;
  const { admission, permits } = range;
  const from = row.slotOf(range.first);
  const to = row.slotOf(range.end);
  const cache = blocks.evaluatedAt(level);
  const known = cache.find(from, to);
  if (known !== undefined && isBlockValid(walk, known, admission) && admitsSameMembers(known, permits)) return known;
  const blockWalk: EvaluationWalk = {
    ...walk,
    due: new DueTasks(),
    nextDueTicks: undefined,
    openHandlers: 0,
    stopping: 0,
  };
  const unfinished = pendingWorkOf(walk);
  const summary =
    level === 0 ? row.evaluateRange(blockWalk, range) : visitBlocks(blockWalk, { ...within, level: level - 1 }, range);
  const block: EvaluatedBlock = {
    summary,
    admission,
    isCancelled: walk.state.cancelled !== '',
    sinceTicks: walk.nowTicks,
    openHandlers: blockWalk.openHandlers,
    nextDueTicks: blockWalk.nextDueTicks,
    abortedStep: walk.abortedStep,
    stopping: blockWalk.stopping,
    permits,
    ...(blockWalk.due.size === 0 ? {} : { due: blockWalk.due }),
  };
  if (pendingWorkOf(walk) === unfinished && !hasReachedLimit(walk)) cache.store(from, to, block);
  else cache.delete(from);
  return block;
}

function pendingWorkOf({ changes, toExpand, fetch, runAgain }: EvaluationWalk): number {
  return changes.length + toExpand.length + fetch.length + runAgain.length;
}

/** Whether the evaluation has reached a limit, and so may have left something for the next one. */
function hasReachedLimit({ changes, toExpand, fetch }: EvaluationWalk): boolean {
  return (
    Math.max(changes.length, toExpand.length) >= maxChangesPerEvaluation || fetch.length >= maxFetchesPerEvaluation
  );
}

/**
 * Whether this number of permits admits the same members as that of the cached block. Unused permits make no
 * difference.
 */
function admitsSameMembers(block: EvaluatedBlock, permits: number): boolean {
  return permits === block.permits || Math.min(permits, block.permits) > block.summary.unfinished;
}

function isBlockValid(
  { state, nowTicks, abortedStep }: EvaluationWalk,
  block: EvaluatedBlock,
  admission: Readiness,
): boolean {
  if (block.abortedStep !== abortedStep) return false;
  if (block.admission !== admission || block.isCancelled !== (state.cancelled !== '')) return false;
  return nowTicks >= block.sinceTicks && nowTicks < (block.nextDueTicks ?? Infinity);
}

function earlier(one: number | undefined, other: number | undefined): number | undefined {
  return one === undefined || other === undefined ? (one ?? other) : Math.min(one, other);
}
