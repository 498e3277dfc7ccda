// Explains why an element may have run although the final record of its run says that it should have been skipped: it
// ran before a data loss or in an earlier round, and executions are never undone.
import type { Plan } from '#core/runs/canvas/plan.ts';
import { mapInstanceAt } from '#core/runs/workflow/state/map-instance.ts';
import type { StepMember } from '#core/runs/workflow/state/expanded-map.ts';
import { hasEnded, type SlotState } from '#core/runs/workflow/state/slots.ts';
import type { Allowed } from '../allowances.ts';
import { slotAt, type EndedRun } from './ended-run.ts';
import type { SentMessage } from '../workflow-case.ts';

/** Returns which of these allowances apply to one element. */
export function earlierExecutionAllowances(
  ended: EndedRun,
  step: number,
  member: number,
): Required<Pick<Allowed<'P5'>, 'HandlerStands' | 'StepStands' | 'NewRound'>> {
  return {
    NewRound: isHandlerOfEarlierRound(ended, step, member),
    HandlerStands: isHandlerFromBefore(ended, step, member),
    StepStands: followsForgottenSuccess(ended, step),
  };
}

/**
 * In a cancelled run, an empty element succeeds and its handlers run. When the run is retried, its condition is
 * evaluated.
 */
function isHandlerOfEarlierRound(
  { workflow: { plan, sent }, stored }: EndedRun,
  step: number,
  member: number,
): boolean {
  const isEarlier = (each: SentMessage): boolean =>
    each.step === step && each.member === member && each.round < stored.head.round;
  return stored.head.round > 0 && isHandler(plan.steps[step]!.role) && sent.some(isEarlier);
}

function isHandler(role: string): boolean {
  return role === 'Link' || role === 'LinkError';
}

/**
 * Whether this handler was sent before Redis lost the end of its element, and the element then ran again, or was
 * cancelled before it could. The handler is not undone, even if its element has ended differently since.
 */
function isHandlerFromBefore(ended: EndedRun, step: number, member: number): boolean {
  const { workflow, losses } = ended;
  const { plan, sent, executions } = workflow;
  const { role, parent, map } = plan.steps[step]!;
  if (losses === 0 || !isHandler(role)) return false;
  const own = sent.filter((each) => each.step === step && each.member === member);
  const { stride = 1, count = Infinity } =
    (map === -1 ? undefined : mapInstanceAt(plan, ended.stored.maps, { step: map, member })) ?? {};
  // Only the number of a member of an inner map contains that of the outer one.
  const outerOf = (each: StepMember): number =>
    plan.steps[each.step]!.map === map ? each.member : each.member % (stride * count);
  const belongsToElement = (each: StepMember): boolean =>
    isWithin(plan, each.step, parent) && (map === -1 || outerOf(each) === member);
  const sentForElement = sent.filter(belongsToElement);
  // The element had run, but the record has nothing of that.
  const isForgotten = executions.some(
    (each) => belongsToElement(each) && isOpen(slotAt(ended, each.step, each.member)?.state),
  );
  return own.some(
    (before) => (isForgotten && losses > before.losses) || sentForElement.some((again) => again.losses > before.losses),
  );
}

/**
 * Whether the element follows a task whose success Redis lost, and which failed when it ran again. What had begun after
 * the success is not undone.
 */
function followsForgottenSuccess(ended: EndedRun, step: number): boolean {
  const { workflow, losses } = ended;
  if (losses === 0) return false;
  return workflow.executions.some(
    (each) =>
      (each.step < step || waitsFor(workflow.plan, step, each.step)) &&
      each.succeeded &&
      slotAt(ended, each.step, each.member)?.state === 'Failed',
  );
}

/** Whether an element, or an enclosing one, waits for a task by `dependsOn`. That task may come later in the spec. */
function waitsFor(plan: Plan, step: number, task: number): boolean {
  const { parent, dependsOn = [] } = plan.steps[step]!;
  const isAwaited = dependsOn.some((each) => isWithin(plan, task, each) || waitsFor(plan, each, task));
  return isAwaited || (parent >= 0 && waitsFor(plan, parent, task));
}

function isOpen(state: SlotState | undefined): boolean {
  return state === 'Cancelled' || (state !== undefined && !hasEnded(state));
}

function isWithin(plan: Plan, step: number, element: number): boolean {
  const { role, parent } = plan.steps[step]!;
  return step === element || (role === 'Member' && parent >= 0 && isWithin(plan, parent, element));
}
