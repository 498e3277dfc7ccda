// Finds the problems of a live run that need a person, for `kubectl arpeggio doctor` and the dashboard. Either its
// state says so, as with a missing template, or its tasks wait in a queue that is blocked.
import type { WorkflowReason } from '#core/resources/reasons.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { findCause } from '../status-causes.ts';
import { queueBlockersOf } from '../queues/queue-cause.ts';
import { queuesByName } from '../object-indexes.ts';
import { blamedRootOf, troubleOf } from './root-cause.ts';
import { isRunBlocked } from '../runs/cause-in-status.ts';
import { rootCauseOf } from '../queues/why-queue.ts';
import { whyWorkflow } from '../runs/why-workflow.ts';
import { conditionOf, type ObservedRun, type WhyContext, type Trouble } from '../why.ts';

export function observedRunOf(workflow: Workflow, context: WhyContext): ObservedRun {
  const { metadata, status = {} } = workflow;
  const why = whyWorkflow(workflow, context);
  return {
    metadata,
    state: status.state ?? 'Pending',
    why,
    causes: conditionOf(workflow, 'Succeeded')?.causes,
    isHeldUp: isRunBlocked(status),
    heldIn: queuesBlocking(status),
  };
}

/**
 * Returns the TaskQueues in which the run's tasks wait, if its status says that it is blocked, and not by an
 * unresponsive worker.
 */
export function queuesBlocking(status: WorkflowStatus): readonly string[] | undefined {
  if (!isRunBlocked(status) || status.silentWorker !== undefined) return undefined;
  const { steps = [], handlers = [], pausedQueue, unservedQueue } = status;
  // A map counts as running as soon as it begins, and has no worker of its own.
  const waiting = [...steps, ...handlers].filter(
    (row) => row.state === 'Queued' || row.state === 'Held' || (row.state === 'Running' && row.worker === undefined),
  );
  const names = [pausedQueue, unservedQueue, ...waiting.map(({ queue }) => queue)].filter((name) => name !== undefined);
  return [...new Set(names)];
}

/** In these states a run waits for a person. */
const waitingStates: ReadonlySet<string> = new Set<WorkflowReason>([
  'TemplateNotFound',
  'SealKeyMissing',
  'NoQueue',
  'RouteConflict',
  'QueuesWithDifferentResults',
  'QueueMoved',
  'ConnectionNotReady',
  'OperatorFull',
  'OperatorError',
  'UnknownPlanVersion',
]);

/** Returns what a live run waits for that will not resolve itself. */
export function runTroubles(run: ObservedRun, context: WhyContext): readonly Trouble[] {
  if (waitingStates.has(run.state) || findCause(run, 'RequiredReleaseFailed') !== undefined) return [ownTrouble(run)];
  return run.isHeldUp === true ? blockedRunTroubles(run, context) : [];
}

/** The sentence of a routing error has a path in the spec, which differs from run to run, but its causes do not. */
function ownTrouble(run: ObservedRun): Trouble {
  const { state, why, causes } = run;
  const key = causes !== undefined && waitingStates.has(state) ? JSON.stringify(causes) : why.sentence;
  return troubleOf(why, blamedRootOf(run) ?? `${state} ${key}`);
}

/** The status of a run may be older than that of its queues and pools, so those decide. */
function blockedRunTroubles(run: ObservedRun, context: WhyContext): readonly Trouble[] {
  const queues = queuesByName(context.queues ?? [], run.heldIn ?? []);
  const blockers = queues.flatMap((queue) =>
    queueBlockersOf(queue, context).map((cause) => troubleOf(cause, rootCauseOf(cause, queue))),
  );
  if (blockers.length > 0) return blockers;
  // Without the pools, the only recovery that can be detected is the end of a pause.
  const wasPaused = run.causes?.every(({ reason }) => reason === 'QueuePaused') === true;
  const isResolved = queues.length > 0 && (context.pools !== undefined || wasPaused);
  return isResolved ? [] : [ownTrouble(run)];
}
