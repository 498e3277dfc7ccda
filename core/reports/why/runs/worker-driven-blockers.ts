// Adds to the status of a worker-driven run (a small canvas whose workers send each next step) why no worker takes its
// tasks, such as a paused queue or a missing pool. The operator writes this for other runs, but a worker-driven run
// stores no status, so the data API derives it from the TaskQueues.
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { findCause } from '../status-causes.ts';
import { queueCauseOf } from '../queues/queue-cause.ts';
import { causeFields, causeText, waitCausesOf, type QueueCause } from './cause-in-status.ts';
import { combineWhys } from '../combine-explanations.ts';
import { queueNamed } from './why-routing.ts';
import { conditionOf, type Cause, type ObservedQueue } from '../why.ts';

/** `queues` are all TaskQueues of the run's namespace. */
export function withQueueBlockers(status: WorkflowStatus, queues: readonly ObservedQueue[]): WorkflowStatus {
  const rows = [...(status.steps ?? []), ...(status.handlers ?? [])];
  const causes = rows.flatMap(({ state, queue: name }): QueueCause[] => {
    const queue = state === 'Queued' || state === 'Held' ? queueNamed(name, { queues }) : undefined;
    const cause = queue && blockerOf(queue, queues);
    return queue === undefined || cause === undefined ? [] : [{ ...cause, queue: queue.metadata.name }];
  });
  const first = combineWhys(causes);
  if (first === undefined) return status;
  const conditions = (status.conditions ?? []).map((each) => ({
    ...each,
    message: each.message + causeText(first),
    causes: waitCausesOf(first),
  }));
  return { ...status, ...causeFields(causes), conditions };
}

function blockerOf(queue: ObservedQueue, queues: readonly ObservedQueue[]): Cause | undefined {
  const cause = queueCauseOf(queue, { queues });
  if (cause.cause === 'QueuePaused' || cause.cause === 'NoWorkerPool') return cause;
  const { detail: sentence, pool } = { ...findCause(conditionOf(queue, 'Ready'), 'PoolBroken') };
  return sentence === undefined || pool === undefined ? undefined : { cause: 'PoolBroken', sentence, pool };
}
