// The `kubectl arpeggio tasks show ID` subcommand: prints the latest attempt of a task, with its job, traceback and
// log.
import { batchText, type TaskAttempt } from '#core/tasks/attempts/show/show-attempt.ts';
import { secondsText } from '#core/tasks/attempts/show/task-object.ts';
import { plainLine, plainText } from '#core/base/plain-text.ts';
import { adviceFor } from '#core/reports/why/runs/attempt-advice.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { readObject } from '#io/kube/verbs.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { printObjects } from '../print-objects.ts';
import { printJobOf } from './show-job.ts';
import { catchUnavailable, printNextAttempt, showTaskWithoutAttempt } from './show-waiting-task.ts';
import { printTaskLog } from './task-log.ts';
import { taskViews } from './task-views.ts';

/** Runs `tasks show ID`. If no attempt is recorded, falls back to the waiting task or its stored result. */
export async function showTask(call: Invocation, name: string | undefined): Promise<number> {
  const { cluster, terminal } = call;
  const { namespace } = cluster;
  const { resource } = taskViews.list;
  if (name === undefined) throw new Unusable('specify a task id; tasks list and tasks failures show the ids');
  if (isSet(call, 'allNamespaces')) throw new Unusable('tasks show does not support -A; name one namespace with -n');
  const attempt = await readObject<TaskAttempt & KubeObject>(cluster.client, resource, { namespace, name }).catch(
    catchUnavailable,
  );
  if (attempt === undefined || attempt instanceof Error) return showTaskWithoutAttempt(call, name, attempt);
  if (printObjects(call, resource, { objects: [attempt], isOne: true })) return pluginExitCodes.Succeeded;
  for (const [title, value] of Object.entries(attemptDetails(attempt)))
    if (value !== undefined) terminal.out(`${`${title}:`.padEnd(10)}${plainLine(String(value))}\n`);
  await printNextAttempt(call, attempt);
  await printJobOf(call, attempt);
  const { traceback, tracebackOf } = attempt;
  const whose = tracebackOf === undefined ? '' : ` of task ${plainLine(tracebackOf)}, which had the same kind of error`;
  if (traceback !== undefined) terminal.out(`\nTraceback${whose}:\n${plainText(traceback).trimEnd()}\n`);
  await printTaskLog(call, attempt);
  return pluginExitCodes.Succeeded;
}

function attemptDetails(attempt: TaskAttempt): Readonly<Record<string, string | number | undefined>> {
  const { task, taskId, state, error, workflow, queue, pod, image, retries, startTime, endTime, dueTime } = attempt;
  const waited = secondsText(attempt.waitSeconds);
  return {
    Task: task,
    Id: taskId,
    State: state,
    Into: attempt.mergedInto,
    Error: error,
    Advice: adviceFor(attempt),
    Workflow: workflow,
    Queue: queue,
    Pod: pod,
    Image: image,
    Retries: retries,
    Began: startTime,
    Ended: endTime,
    Due: dueTime,
    Waited: waited && `${waited}${attempt.waitEstimated === true ? ', estimated from the depth of the queue' : ''}`,
    Ran: secondsText(attempt.runSeconds),
    Batch: batchText(attempt),
  };
}
