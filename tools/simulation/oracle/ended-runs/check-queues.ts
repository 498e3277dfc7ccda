import { slotOf } from '#core/runs/workflow/state/layout.ts';
import type { EndedRun } from './ended-run.ts';
import { keyOf } from '../reference/expectation.ts';
import type { SentMessage } from '../workflow-case.ts';

/**
 * Checks invariant P21 for an ended run: an attempt after a failure was sent to the queue that `escalateTo` names, and
 * every other attempt to the queue of its task.
 */
export function checkQueues(ended: EndedRun): void {
  for (const sent of ended.workflow.sent) {
    const queue = queueFor(ended, sent);
    const why = (): string =>
      `attempt ${sent.attempt} of ${keyOf(sent.step, sent.member)} was sent to queue ${sent.queue} and belongs in ${queue}`;
    // After a data loss, attempts may be made again under different numbers.
    ended.findings.assert('P21', sent.queue === queue, why, { CountsForgotten: ended.losses > 0 });
  }
}

function queueFor({ workflow, stored }: EndedRun, sent: SentMessage): string {
  const { step, member } = sent;
  const element = workflow.elements[step];
  const escalateTo = element?.kind === 'task' ? element.retry?.escalateTo : undefined;
  if (escalateTo === undefined) return workflow.queue;
  const slot = slotOf(workflow.plan, stored.maps, step, member);
  const before = workflow.causesOf(sent, slot);
  return before.some((each) => each?.isLost === false) ? escalateTo : workflow.queue;
}
