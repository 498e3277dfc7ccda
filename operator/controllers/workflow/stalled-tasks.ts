// Explains, for the status of a Workflow, why no worker takes its tasks from their queue: for example, no WorkerPool
// serves the queue, or the pool is stuck.
import { knownStatusOf, type CachedWorkflow } from '#core/resources/trimmed.ts';
import { causeFields, isRunBlocked, type QueueCause } from '#core/why/runs/cause-in-status.ts';
import { causeOfStall } from '../../observed/diagnoses/stall-cause.ts';
import type { Route } from '../../engine/ports/route.ts';
import type { RunDriver } from '../../engine/driver/run-driver.ts';
import type { ControllerDeps } from '../controller-deps.ts';

/**
 * Returns a function that gives the cause for a task's state slot. It considers only stalled queues on the home
 * connection, and is undefined if there are none. A cause that an earlier operator reported stays until this one has
 * observed the queue long enough.
 */
export function stallCauseOf(
  workflow: CachedWorkflow,
  { run }: RunDriver,
  deps: Pick<ControllerDeps, 'stalled' | 'reflectors' | 'stuckPools'>,
): ((slot: number) => QueueCause | undefined) | undefined {
  const [{ namespace }, status] = [workflow.metadata, knownStatusOf(workflow) ?? {}];
  const name = status.home?.connection;
  if (name === undefined || (!isRunBlocked(status) && deps.stalled.in(namespace).length === 0)) return undefined;
  const wasReported = (cause: QueueCause): boolean =>
    Object.entries(causeFields([cause])).some(([field, value]) => status[field as keyof typeof status] === value);
  return (slot) => {
    const route = run.routeOf(slot);
    if (route === undefined || !isOnHomeBroker(route)) return undefined;
    const brokerQueue = { ref: { namespace, name }, queueName: route.queue };
    const isStalled = deps.stalled.isStalled(brokerQueue);
    const cause = isStalled === false ? undefined : causeOfStall(deps, brokerQueue);
    return cause !== undefined && (isStalled === true || wasReported(cause)) ? cause : undefined;
  };
}

/** Missing messages can be detected only in the home's own broker. */
function isOnHomeBroker({ isWatched, queriesWorkers }: Route): boolean {
  return isWatched || queriesWorkers;
}
