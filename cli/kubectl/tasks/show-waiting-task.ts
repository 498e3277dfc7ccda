// The part of `kubectl arpeggio tasks show ID` for a task that has no recorded attempt, or that waits for another one.
// Prints its position in the queue or its stored result, and the job that it belongs to.
import type { TaskAttempt } from '#core/tasks/attempts/show/show-attempt.ts';
import { defined } from '#core/base/defined.ts';
import { plainLine } from '#core/base/plain-text.ts';
import {
  aheadText,
  numberText,
  parkedText,
  positionText,
  waitText,
} from '#core/queues/contents/waiting/waiting-messages.ts';
import type { TaskResultFields } from '#core/resources/queue-contents/task-result.ts';
import { taskNotFoundText } from '#core/reports/why/queues/why-unqueued-task.ts';
import { isKubeError, type KubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { readObject } from '#io/kube/verbs.ts';
import { Unusable } from '../../exit-code.ts';
import type { Invocation } from '../invocation.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { printObjects } from '../print-objects.ts';
import { dataResources } from '../runs/read-run.ts';
import { findWaitingTask, type WaitingTask } from './find-waiting.ts';
import { findJobOrRun, printJob, printJobOf, type Job } from './show-job.ts';
import { taskViews } from './task-views.ts';

type Details = Readonly<Record<string, string | undefined>>;

/**
 * Shows a task that has no recorded attempt. `unavailable` is the error, if any, that prevented a complete read of the
 * attempt records.
 */
export async function showTaskWithoutAttempt(call: Invocation, id: string, unavailable?: KubeError): Promise<number> {
  const waiting = await findWaitingTask(call, id);
  if (typeof waiting === 'object') {
    if (printObjects(call, taskViews.waiting.resource, { objects: [waiting], isOne: true }))
      return pluginExitCodes.Succeeded;
    print(call, waitingTaskDetails(waiting));
    await printJobOf(call, waiting);
    return pluginExitCodes.Succeeded;
  }
  if (unavailable !== undefined) throw waiting === undefined ? unavailable : new Unusable(waiting);
  const [result, { job, run, unknown }] = await Promise.all([readTaskResultObject(call, id), findJobOrRun(call, id)]);
  if (result !== undefined)
    return showStoredResult(call, { id, result: { ...result, ...defined({ workflow: run }) }, job }, waiting);
  if (run !== undefined) throw new Unusable(`no attempt of task ${id} is recorded; it belongs to the run ${run}`);
  if (job === undefined)
    throw new Unusable(
      `no task ${id} is recorded in namespace ${call.cluster.namespace}; ${notFoundText(waiting, unknown)}`,
    );
  if (!printObjects(call, dataResources.celeryJobs, { objects: [job], isOne: true })) printJob(call, job);
  return pluginExitCodes.Succeeded;
}

/** `waiting` and `inJob` say why the queues could not be searched for the task itself, or for an earlier step. */
export function notFoundText(waiting: string | undefined, inJob: string | undefined): string {
  return waiting ?? (inJob === undefined ? taskNotFoundText : `${inJob}; otherwise ${taskNotFoundText}`);
}

function showStoredResult(
  call: Invocation,
  { id, result, job }: { id: string; result: TaskResultFields & KubeObject; job: Job | undefined },
  waiting: string | undefined,
): number {
  const { state, error, workflow, doneTime } = result;
  if (!printObjects(call, dataResources.taskResults, { objects: [result], isOne: true })) {
    print(call, { Id: id, State: state, Error: error, Workflow: workflow, Ended: doneTime });
    if (job !== undefined) printJob(call, job);
  }
  call.terminal.err(
    `this is the task's stored result; no attempt is recorded${waiting === undefined ? '' : `, and ${waiting}`}\n`,
  );
  return pluginExitCodes.Succeeded;
}

/**
 * Returns a 503 error as a value, and rethrows any other. One unavailable connection must not hide a task that waits on
 * another connection.
 */
export function catchUnavailable(error: unknown): KubeError {
  if (isKubeError(error) && error.status === 503) return error;
  throw error;
}

/** Prints where a task is waiting if its last attempt was retried, lost or requeued. */
export async function printNextAttempt(call: Invocation, { state, taskId }: TaskAttempt): Promise<void> {
  if (!['Retried', 'Lost', 'Requeued'].includes(state)) return;
  const waiting = await findWaitingTask(call, taskId);
  if (typeof waiting === 'object') print(call, { Next: positionText(waiting) });
  else if ((await readTaskResultObject(call, taskId))?.state === 'REVOKED')
    print(call, { Next: 'no further attempt, because the task is REVOKED' });
}

export async function readTaskResultObject(
  { cluster }: Invocation,
  name: string,
): Promise<(TaskResultFields & KubeObject) | undefined> {
  const { client, namespace } = cluster;
  return readObject<TaskResultFields & KubeObject>(client, dataResources.taskResults, { namespace, name }).catch(
    (error: unknown) => {
      if (!isKubeError(error, 'Forbidden')) catchUnavailable(error);
      return undefined;
    },
  );
}

function waitingTaskDetails(waiting: WaitingTask): Details {
  const { task, taskId, workflow, queue, scheduled, eta, expires, parked } = waiting;
  return {
    Task: task,
    Id: taskId,
    State: scheduled === true ? 'Scheduled' : 'Waiting',
    Workflow: workflow,
    Queue: waiting.stray === undefined ? queue : `${queue}, which has no TaskQueue`,
    ...(parked === undefined ? positionDetails(waiting) : { Waits: parkedText(parked) }),
    Eta: eta,
    Expires: expires,
    Args: waiting.args,
    Kwargs: waiting.kwargs,
  };
}

function positionDetails(waiting: WaitingTask): Details {
  const { taskId, queue, position, scheduled, expectedWaitSeconds: seconds } = waiting;
  return {
    Position: scheduled === true ? undefined : numberText(position),
    Ahead: aheadText(waiting),
    Begins:
      seconds === undefined
        ? `not known; kubectl arpeggio why ${waiting.stray === undefined ? `queue/${queue}` : `task/${taskId}`} ` +
          `-n ${waiting.metadata.namespace} explains what blocks the task`
        : `in ${waitText(seconds)}, at the queue's rate over the last minute`,
  };
}

function print({ terminal }: Invocation, facts: Details): void {
  for (const [title, value] of Object.entries(facts))
    if (value !== undefined) terminal.out(`${`${title}:`.padEnd(10)}${plainLine(value)}\n`);
}
