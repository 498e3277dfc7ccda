import { slotOf } from '#core/workflow/state/layout.ts';
import type { EndedRun } from './ended-run.ts';
import { keyOf } from './expectation.ts';
import type { Sent } from './workflow-case.ts';

/** P21: after a failure an attempt goes to the queue that `escalateTo` names, and to its task's own without one. */
export function judgeQueues(ended: EndedRun): void {
  for (const sent of ended.workflow.sent) {
    const queue = queueFor(ended, sent);
    const why = (): string =>
      `attempt ${sent.attempt} of ${keyOf(sent.step, sent.member)} was sent to queue ${sent.queue} and belongs in ${queue}`;
    // What was forgotten may be made again under other numbers.
    ended.findings.hold('P21', sent.queue === queue, why, { CountsForgotten: ended.losses > 0 });
  }
}

function queueFor({ workflow, stored }: EndedRun, sent: Sent): string {
  const { step, member } = sent;
  const element = workflow.elements[step];
  const escalateTo = element?.kind === 'task' ? element.retry?.escalateTo : undefined;
  if (escalateTo === undefined) return workflow.queue;
  const slot = slotOf(workflow.plan, stored.maps, step, member);
  const before = workflow.causesOf(sent, slot);
  return before.some((each) => each?.isLost === false) ? escalateTo : workflow.queue;
}
