// Finds the problems of a live run that need a person, for `kubectl arpeggio doctor` and the dashboard. Either its
// state says so, as with a missing template, or its tasks wait in a queue that is blocked.
import type { WorkflowReason } from '#core/resources/reasons.ts';
import type { WorkflowStatus } from '#core/resources/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { blockersIn } from './cause.ts';
import { queuesByName } from './look-up.ts';
import { rootIn, troubleOf } from './root.ts';
import { isHeldUp } from './shown-cause.ts';
import { rootOf } from './why-queue.ts';
import { whyWorkflow } from './why-workflow.ts';
import type { RunSeen, Surroundings, Trouble } from './why.ts';

export function runSeenOf(workflow: Workflow, around: Surroundings): RunSeen {
  const { metadata, status = {} } = workflow;
  const why = whyWorkflow(workflow, around);
  return { metadata, state: status.state ?? 'Pending', why, isHeldUp: isHeldUp(status), heldIn: queuesHolding(status) };
}

/**
 * Returns the TaskQueues in which the run's tasks wait, if its status says that it is blocked, and not by an
 * unresponsive worker.
 */
export function queuesHolding(status: WorkflowStatus): readonly string[] | undefined {
  if (!isHeldUp(status) || status.silentWorker !== undefined) return undefined;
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
export function runTroubles(run: RunSeen, around: Surroundings): readonly Trouble[] {
  if (waitingStates.has(run.state)) return [ownTrouble(run)];
  return run.isHeldUp === true ? heldTroubles(run, around) : [];
}

/** The path in the spec is removed from the root cause key, because it differs from run to run. */
function ownTrouble({ state, why }: RunSeen): Trouble {
  return troubleOf(why, rootIn(why.sentence) ?? `${state} ${why.sentence.replace(/^spec\S*: /, '')}`);
}

/** The status of a run may be older than that of its queues and pools, so those decide. */
function heldTroubles(run: RunSeen, around: Surroundings): readonly Trouble[] {
  const queues = queuesByName(around.queues ?? [], run.heldIn ?? []);
  const blockers = queues.flatMap((queue) =>
    blockersIn(queue, around).map((cause) => troubleOf(cause, rootOf(cause, queue))),
  );
  if (blockers.length > 0) return blockers;
  // Without the pools, the only recovery that can be detected is the end of a pause.
  const isOver = queues.length > 0 && (around.pools !== undefined || /TaskQueue \S+ is paused$/.test(run.why.sentence));
  return isOver ? [] : [ownTrouble(run)];
}
