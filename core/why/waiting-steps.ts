// Part of `kubectl arpeggio why`: determines for each due step of a run whether it is running or waiting in its queue,
// and why it waits, by comparing the run's status with the counts of the queue.
import type { StepStatus, WorkflowStatus } from '#core/resources/workflow-status.ts';
import { blockersIn, causeIn, faultsBehind, unknown } from './cause.ts';
import { queueNamed } from './why-routing.ts';
import { holdsUp, waitingIn, type Cause, type QueueSeen, type Surroundings } from './why.ts';

/** A step or a handler in the status of a run. */
export type Row = Pick<
  StepStatus,
  'path' | 'name' | 'task' | 'state' | 'queue' | 'worker' | 'progress' | 'taskId' | 'heldBack' | 'waitsFor'
>;

/** What a due step is doing now. A map can be running and waiting at the same time. */
export interface Whereabouts {
  readonly row: Row;
  readonly runs: boolean;
  /** Why it waits, or why some tasks of its map do. */
  readonly cause?: Cause | undefined;
}

/**
 * Checks each due step against its queue. A run's status is written rarely and a queue is counted every few seconds, so
 * the queue decides where the two differ. A step that neither runs nor waits has left its queue.
 */
export function whereaboutsOf(status: WorkflowStatus, around: Surroundings): readonly Whereabouts[] {
  const rows: readonly Row[] = [...(status.steps ?? []), ...(status.handlers ?? [])];
  return rows.flatMap((row): Whereabouts[] => {
    if (row.state === 'Queued' || row.state === 'Held') return [{ row, runs: false, cause: waitOf(row, around) }];
    if (row.state !== 'Running' && row.state !== 'Retrying') return [];
    return [isMap(row) ? ofMap(row, status, around) : { row, runs: true }];
  });
}

/** Returns everything that keeps the waiting steps of a run from a worker, in all their queues. */
export function blockersOfRun(status: WorkflowStatus, around: Surroundings): readonly Cause[] {
  const waits = whereaboutsOf(status, around).filter(({ cause }) => cause !== undefined && cause.cause !== 'SameCall');
  return [...new Set(waits.map(({ row }) => row.queue))].flatMap((name) => {
    const queue = queueNamed(name, around);
    if (queue === undefined) return [];
    const blockers = [...blockersIn(queue, around), ...faultsBehind(queue, around)];
    // The state of the run already names its connection.
    return status.state === 'ConnectionNotReady'
      ? blockers.filter(({ cause }) => cause !== 'ConnectionNotReady')
      : blockers;
  });
}

/** A map has no task id of its own, and counts as running as soon as it begins. */
function isMap({ taskId, progress, worker }: Row): boolean {
  return taskId === undefined && progress !== undefined && worker === undefined;
}

export function sameCallIn(workflow: string): Cause {
  return { cause: 'SameCall', sentence: `Workflow ${workflow} runs the same call, and the cache will have its result` };
}

function waitOf(row: Row, around: Surroundings): Cause | undefined {
  if (row.waitsFor !== undefined) return sameCallIn(row.waitsFor);
  const queue = queueNamed(row.queue, around);
  if (queue === undefined) return unseen(row, around);
  const cause = causeOfStep(row, queue, around);
  if (row.state === 'Held' || waitingIn(queue) !== 0) return cause;
  // A task that was sent a moment ago is not counted yet.
  return (holdsUp(cause) || cause.cause === 'PodsStarting') && inFlightOf(queue) === 0 ? cause : undefined;
}

function causeOfStep({ taskId }: Row, queue: QueueSeen, around: Surroundings): Cause {
  const [cause, { heldTask }] = [causeIn(queue, around), around];
  return heldTask === undefined || heldTask.taskId !== taskId || holdsUp(cause) ? cause : heldTask.cause;
}

function ofMap(row: Row, { running = 0, held = 0 }: WorkflowStatus, around: Surroundings): Whereabouts {
  const queue = queueNamed(row.queue, around);
  if (queue === undefined) return { row, runs: running > 0, cause: held > 0 ? unseen(row, around) : undefined };
  const cause = causeIn(queue, around);
  const runs = running > 0 && (isAtWorkers(queue, running) || movesOn(row, cause));
  return { row, runs, cause: hasWaitingMembers(queue, running, held) ? cause : undefined };
}

/** Whether some of the run's sent tasks have left the queue. The tasks in flight may all belong to others. */
function isAtWorkers(queue: QueueSeen, sent: number): boolean {
  return inFlightOf(queue) > 0 && sent > (queue.status?.waiting ?? 0);
}

/** Whether a map is making progress. Between two short tasks, none is in flight. */
function movesOn({ progress = '' }: Row, cause: Cause): boolean {
  return !progress.startsWith('0/') && !holdsUp(cause);
}

/** `sent` and `held` count the tasks of the run. The waiting tasks of the queue may all belong to others. */
function hasWaitingMembers(queue: QueueSeen, sent: number, held: number): boolean {
  return waitingIn(queue) === 0 ? sent === 0 && held > 0 : held > 0 || sent > inFlightOf(queue);
}

function inFlightOf({ status }: QueueSeen): number {
  return status?.inFlight ?? 0;
}

function unseen({ queue }: Row, { queues }: Surroundings): Cause {
  if (queue === undefined) return unknown('status does not name its queue');
  return unknown(queues === undefined ? `TaskQueue ${queue} was not read` : `there is no TaskQueue ${queue} any more`);
}
