// Derives from a plan (a canvas compiled into a list of steps) what Celery would embed in the message of a task: the
// rest of its chain, its callbacks, and whether it is in a chord.
import { isHandler } from './members.ts';
import { stepAt, type Plan, type PlanStep } from './plan.ts';

/** The steps that follow a task, by index. */
export interface TaskContinuation {
  /**
   * The elements after the task, including those in enclosing chains. The list stops at the end of a group's member.
   */
  readonly rest: readonly number[];
  /** The callbacks that get the task's value. */
  readonly links: readonly number[];
  /** The callbacks that get the value of something in `rest`. */
  readonly laterLinks: readonly number[];
  /** Whether the task's value goes into a list that a later step gets. */
  readonly isInChord: boolean;
}

export function continuationOf(plan: Plan, task: PlanStep): TaskContinuation {
  const rest: number[] = [];
  const links: number[] = [...task.links];
  const laterLinks: number[] = [];
  let inner = task;
  for (let outer = enclosingOf(plan, inner); outer !== undefined; outer = enclosingOf(plan, inner)) {
    if (outer.kind === 'Chain') for (const later of membersAfter(outer.members, inner)) rest.push(later);
    else if (outer.kind !== 'Chord' || outer.body !== inner.index)
      return { rest, links, laterLinks, isInChord: rest.length === 0 && isJoined(plan, outer) };
    (rest.length === 0 ? links : laterLinks).push(...outer.links);
    inner = outer;
  }
  return { rest, links, laterLinks, isInChord: false };
}

/** The composite that an element is a member of. A handler is not a member of its element. */
function enclosingOf(plan: Plan, step: PlanStep): PlanStep | undefined {
  return step.parent === -1 || isHandler(plan, step) ? undefined : stepAt(plan, step.parent);
}

function membersAfter(members: readonly number[], { index }: PlanStep): readonly number[] {
  return members.slice(members.indexOf(index) + 1);
}

/**
 * Whether Celery would treat this element as a chord header, as it does for a group that has a step after it. The items
 * of a chunk run inside one built-in Celery task instead.
 */
function isJoined(plan: Plan, parallel: PlanStep): boolean {
  // With `dependsOn`, entries that a member added to the chord would also reach the members that wait for it.
  if ('order' in parallel) return false;
  if (parallel.kind === 'Chord') return true;
  if (parallel.kind === 'Map' && (parallel.chunk ?? parallel.loop) !== undefined) return false;
  const { rest, isInChord } = continuationOf(plan, parallel);
  return rest.length > 0 || isInChord;
}
