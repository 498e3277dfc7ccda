// Queries about the structure of a plan (a canvas compiled into a list of steps): the members of a step, and whether a
// step is a callback or errback.
import { stepAt, type Plan, type PlanStep, type TaskStep } from './plan.ts';

/** The direct members of an element: a chord's header before its body; for a map, what runs for each item. */
export function membersOf(step: PlanStep): readonly number[] {
  switch (step.kind) {
    case 'Task':
    case 'Wait':
    case 'LoopTest':
      return [];
    case 'Chord':
      return [...step.header, step.body];
    case 'Map':
      return [step.each];
    default:
      return step.members;
  }
}

/** The members that run in parallel, which `maxFailures` counts: all but the body of a chord. */
export function parallelMembersOf(step: PlanStep): readonly number[] {
  return step.kind === 'Chord' ? step.header : membersOf(step);
}

/** The callbacks, errbacks and `finally` tasks of an element. */
export function handlersOf({ links, linkErrors, finally: last = [] }: PlanStep): readonly number[] {
  return [...last, ...links, ...linkErrors];
}

/** Whether a step is a callback, errback or `finally` task of its parent. False for the members of such a handler. */
export function isHandler(plan: Plan, { index, role, parent }: PlanStep): boolean {
  if (role === 'Member') return false;
  if (role === 'Finally') return parent !== -1;
  const { links, linkErrors } = stepAt(plan, parent);
  // Handlers are numbered after the members.
  return index >= (links[0] ?? linkErrors[0] ?? Infinity);
}

/** Whether a task is an entire errback with no handlers of its own. No step depends on the outcome of such a task. */
export function isLoneErrback({ input, parent, links, linkErrors }: TaskStep): boolean {
  return input.from === 'Failure' && input.step === parent && links.length + linkErrors.length === 0;
}
