// Part of `kubectl arpeggio why`: determines for each due step of a run whether it is running or waiting in its queue,
// and why it waits, by comparing the run's status with the counts of the queue.
import type { StepStatus, WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { queueBlockersOf, queueCauseOf, poolFaultsOfQueue, unknownCauseOf } from '../queues/queue-cause.ts';
import { clientLimitCause } from '../queues/queue-trouble.ts';
import { queueNamed } from './why-routing.ts';
import { isBlockingCause, waitingIn, type Cause, type ObservedQueue, type WhyContext } from '../why.ts';

/** A step or a handler in the status of a run. */
export type StepSummary = Pick<
  StepStatus,
  'path' | 'name' | 'task' | 'state' | 'queue' | 'worker' | 'progress' | 'taskId' | 'heldBack' | 'waitsFor'
>;

/** What a due step is doing now. A map can be running and waiting at the same time. */
export interface StepActivity {
  readonly row: StepSummary;
  readonly runs: boolean;
  /** Why it waits, or why some tasks of its map do. */
  readonly cause?: Cause | undefined;
}

/**
 * Checks each due step against its queue. A run's status is written rarely and a queue is counted every few seconds, so
 * the queue decides where the two differ. A step that neither runs nor waits has left its queue.
 */
export function stepActivitiesOf(status: WorkflowStatus, context: WhyContext): readonly StepActivity[] {
  // The row of a loop says `Running` while the steps within it wait.
  const steps = (status.steps ?? []).filter(({ maxPasses }) => maxPasses === undefined);
  const rows: readonly StepSummary[] = [...steps, ...(status.handlers ?? [])];
  return rows.flatMap((row): StepActivity[] => {
    if (row.state === 'Queued' || row.state === 'Held') return [{ row, runs: false, cause: waitOf(row, context) }];
    if (row.state !== 'Running' && row.state !== 'Retrying') return [];
    return [isMap(row) ? mapActivityOf(row, status, context) : { row, runs: true }];
  });
}

/** Returns everything that keeps the waiting steps of a run from a worker, in all their queues. */
export function blockersOfRun(status: WorkflowStatus, context: WhyContext): readonly Cause[] {
  const activities = stepActivitiesOf(status, context);
  // A running task may be waiting for a connection too.
  const refusals = activities
    .flatMap(({ row }) => queueNamed(row.queue, context) ?? [])
    .flatMap((queue) => clientLimitCause(queue) ?? []);
  const waits = activities.filter(({ cause }) => cause !== undefined && cause.cause !== 'SameCall');
  const ofQueues = [...new Set(waits.map(({ row }) => row.queue))].flatMap((name) => {
    const queue = queueNamed(name, context);
    if (queue === undefined) return [];
    const blockers = [...queueBlockersOf(queue, context), ...poolFaultsOfQueue(queue, context)];
    // The state of the run already names its connection.
    return status.state === 'ConnectionNotReady'
      ? blockers.filter(({ cause }) => cause !== 'ConnectionNotReady')
      : blockers;
  });
  return [...refusals.slice(0, 1), ...ofQueues];
}

/** A map has no task id of its own, and counts as running as soon as it begins. */
function isMap({ taskId, progress, worker }: StepSummary): boolean {
  return taskId === undefined && progress !== undefined && worker === undefined;
}

export function sameCallCause(workflow: string): Cause {
  return {
    cause: 'SameCall',
    sentence: `Workflow ${workflow} is already running the same call, and its cached result will be reused`,
  };
}

function waitOf(row: StepSummary, context: WhyContext): Cause | undefined {
  if (row.waitsFor !== undefined) return sameCallCause(row.waitsFor);
  const queue = queueNamed(row.queue, context);
  if (queue === undefined) return missingQueueCause(row, context);
  const cause = causeOfStep(row, queue, context);
  if (row.state === 'Held' || waitingIn(queue) !== 0) return cause;
  // A task that was sent a moment ago is not counted yet.
  return (isBlockingCause(cause) || cause.cause === 'PodsStarting') && inFlightOf(queue) === 0 ? cause : undefined;
}

function causeOfStep({ taskId }: StepSummary, queue: ObservedQueue, context: WhyContext): Cause {
  const cause = queueCauseOf(queue, context);
  const { heldTask } = context;
  return heldTask === undefined || heldTask.taskId !== taskId || isBlockingCause(cause) ? cause : heldTask.cause;
}

function mapActivityOf(row: StepSummary, { running = 0, held = 0 }: WorkflowStatus, context: WhyContext): StepActivity {
  const queue = queueNamed(row.queue, context);
  if (queue === undefined)
    return { row, runs: running > 0, cause: held > 0 ? missingQueueCause(row, context) : undefined };
  const cause = queueCauseOf(queue, context);
  const runs = running > 0 && (isAtWorkers(queue, running) || isProgressing(row, cause));
  return { row, runs, cause: hasWaitingMembers(queue, running, held) ? cause : undefined };
}

/** Whether some of the run's sent tasks have left the queue. The tasks in flight may all belong to others. */
function isAtWorkers(queue: ObservedQueue, sent: number): boolean {
  return inFlightOf(queue) > 0 && sent > (queue.status?.waiting ?? 0);
}

/** Whether a map is making progress. Between two short tasks, none is in flight. */
function isProgressing({ progress = '' }: StepSummary, cause: Cause): boolean {
  return !progress.startsWith('0/') && !isBlockingCause(cause);
}

/** `sent` and `held` count the tasks of the run. The waiting tasks of the queue may all belong to others. */
function hasWaitingMembers(queue: ObservedQueue, sent: number, held: number): boolean {
  return waitingIn(queue) === 0 ? sent === 0 && held > 0 : held > 0 || sent > inFlightOf(queue);
}

function inFlightOf({ status }: ObservedQueue): number {
  return status?.inFlight ?? 0;
}

function missingQueueCause({ queue }: StepSummary, { queues }: WhyContext): Cause {
  if (queue === undefined) return unknownCauseOf("the run's status does not name the queue of the step");
  return unknownCauseOf(
    queues === undefined ? `TaskQueue ${queue} was not read` : `TaskQueue ${queue} no longer exists`,
  );
}
