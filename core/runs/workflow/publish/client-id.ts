// Reads the client ids of a sent canvas: the task ids that the Celery client chose, and under which it expects the
// results.
import { decodeTaskId } from '#core/base/task-id.ts';
import { decodeString } from '#core/celery/signature.ts';
import { sentMessageOf, type Plan, type TaskStep } from '#core/runs/canvas/plan.ts';
import type { StepMember } from '../state/expanded-map.ts';
import type { Slot } from '../state/slots.ts';

/**
 * Returns the client id of a task, if it has a usable one. Two kinds of id are not usable. One is the id of the message
 * that carried the whole canvas, because the state of the canvas is stored under it. The other is an id in the engine's
 * own format, because that belongs to another run.
 */
export function clientIdOf(plan: Plan, at: StepMember): string | undefined {
  const id = plan.sent === undefined ? undefined : sentMessageOf(plan, at)?.id;
  return id === undefined || id === plan.sent?.id || id === '' || decodeTaskId(id) !== undefined ? undefined : id;
}

/** Calls `visit` for each task with a client id, including members of maps that have not been expanded. */
export function forEachClientId(plan: Plan, visit: (id: string, step: TaskStep, member: number) => void): void {
  if (plan.sent === undefined) return;
  for (const step of plan.steps) {
    if (step.kind !== 'Task') continue;
    for (let member = 0, count = sentMembersOf(plan, step); member < count; member += 1) {
      const id = clientIdOf(plan, { step: step.index, member });
      if (id !== undefined) visit(id, step, member);
    }
  }
}

/** Whether the client chose this id for a task or for a group. The last task of each member has the group's id. */
export function hasClientId(plan: Plan, id: string): boolean {
  let isFound = false;
  forEachClientId(plan, (each, step, member) => {
    const group = sentMessageOf(plan, { step: step.index, member })?.headers?.['group'];
    isFound ||= each === id || (group !== undefined && decodeString(group) === id);
  });
  return isFound;
}

/**
 * Returns how many members may have client ids. The members of a collapsed group may share one id. Other maps have no
 * ids.
 */
function sentMembersOf(plan: Plan, { map, byMember }: TaskStep): number {
  const outer = plan.steps[map];
  if (outer?.kind !== 'Map') return 1;
  return byMember?.ids?.length ?? (outer.over.from === 'Range' ? outer.over.stop : 0);
}

/** Whether the task's worker has stored a SUCCESS under the client id. */
export function succeededUnderClientId({ state, given, attempt }: Slot): boolean {
  return state === 'Succeeded' && given === true && attempt === 0;
}
