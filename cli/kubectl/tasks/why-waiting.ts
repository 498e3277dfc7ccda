// The parts of `kubectl arpeggio why` that query the data API. They explain a single task, and add queue positions,
// per-key details and the names of waiting tasks to the explanation of a run or queue.
import type { TaskAttempt } from '#core/tasks/attempts/show/show-attempt.ts';
import { escapeSelectorValue } from '#core/tasks/attempts/show/selector-value.ts';
import { strayBacklogName, strayLabel } from '#core/queues/contents/show-backlog.ts';
import { isKeyed } from '#core/queues/contents/waiting/expected-wait.ts';
import { namesText, numberText, parkedText, positionText } from '#core/queues/contents/waiting/waiting-messages.ts';
import type { BacklogFields } from '#core/resources/queue-contents/backlog.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { longTaskAmong } from '#core/reports/why/backlog/explain-backlog.ts';
import { parkedCauseOf, adviceForParked } from '#core/reports/why/queues/key-waits.ts';
import { queuesByName } from '#core/reports/why/object-indexes.ts';
import { combineWhys } from '#core/reports/why/combine-explanations.ts';
import { busiestText, keyRuleWarnings, whyCycle } from '#core/reports/why/queues/why-keys.ts';
import { whyStray } from '#core/reports/why/queues/why-stray.ts';
import { taskNotFoundText, whyAttempt, whyResult } from '#core/reports/why/queues/why-unqueued-task.ts';
import { whyWaitingTask, withLongHolder } from '#core/reports/why/queues/why-waiting-task.ts';
import { stoppingText } from '#core/reports/why/runs/interruptions.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import { pluginCommand, shellQuote } from '#core/reports/why/suggested-commands.ts';
import { isBlockingCause, type ObservedQueue, type WhyContext, type Why } from '#core/reports/why/why.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { collectionPath } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { Unusable } from '../../exit-code.ts';
import type { Invocation } from '../invocation.ts';
import { isUuid } from '../find-objects.ts';
import { formatCommandError } from '../format-error.ts';
import { backlogs, readKeys } from '../fleet/read-keys.ts';
import { readStopDeadline } from '../runs/stopping-pods.ts';
import { findWaitingTask, type WaitingTask } from './find-waiting.ts';
import { findJobOrRun, type Job } from './show-job.ts';
import { notFoundText, readTaskResultObject } from './show-waiting-task.ts';
import { taskViews } from './task-views.ts';

/**
 * Runs `why task/ID`: explains where the task waits, or else what happened to it. Throws `Unusable` if it is not found.
 */
export async function whyTask(call: Invocation, id: string, context: WhyContext): Promise<Why> {
  const why = await lookUpTask(call, id, context);
  if (typeof why === 'object') return why;
  throw new Unusable(`task ${id} was not found in namespace ${call.cluster.namespace}; ${why}`);
}

/**
 * Like `whyTask`, for an argument that matches no object. If no task is found either, adds to `notFound` what is not
 * known about such a task, and throws it.
 */
export async function whyIfTask(call: Invocation, id: string, context: WhyContext, notFound: Unusable): Promise<Why> {
  if (isUuid(id)) return whyTask(call, id, context);
  const why = await lookUpTask(call, id, context);
  if (typeof why === 'object') return why;
  throw why === taskNotFoundText ? notFound : new Unusable(`${notFound.message}; if ${id} is a task's id, ${why}`);
}

/** Explains a task and the job or run that it belongs to. Returns a message if neither is found. */
async function lookUpTask(call: Invocation, id: string, context: WhyContext): Promise<Why | string> {
  const [own, { job, run, unknown }] = await Promise.all([lookUpOneTask(call, id, context), findJobOrRun(call, id)]);
  if (run !== undefined) {
    const ofRun = {
      sentence: `the task belongs to the run ${run}`,
      command: pluginCommand('why', { namespace: call.cluster.namespace, name: run }),
    };
    return combineWhys([own, ofRun].filter((why) => typeof why === 'object')) ?? ofRun;
  }
  if (job === undefined) return own === taskNotFoundText ? notFoundText(undefined, unknown) : own;
  return whyInJob(call, { id, own, job }, context);
}

async function whyInJob(
  call: Invocation,
  { id, own, job }: { readonly id: string; readonly own: Why | string; readonly job: Job },
  context: WhyContext,
): Promise<Why> {
  const { message, causeTaskId = id, elements, gaps } = job;
  const command = `kubectl arpeggio tree ${shellQuote(id)} -n ${call.cluster.namespace}`;
  // The explanation of a queued step says why no worker takes it.
  const isQueued = elements.some(({ taskId, state }) => taskId === causeTaskId && state === 'Queued');
  const cause = isQueued && causeTaskId !== id ? await lookUpOneTask(call, causeTaskId, context) : undefined;
  const ofJob = {
    sentence: [typeof own === 'object' ? `in its job, ${message}` : message, ...gaps].join('; '),
    command,
  };
  // The success of one step must not read as that of its job.
  const isDone = elements.some(({ taskId, state }) => taskId === id && (state === 'Succeeded' || state === 'Replaced'));
  const whys = isDone && job.state !== 'Succeeded' ? [ofJob, cause, own] : [own, ofJob, cause];
  return combineWhys(whys.filter((why) => typeof why === 'object')) ?? ofJob;
}

/** Searches the queues, then the attempts, then the results. Returns a message if the task is not found. */
export async function lookUpOneTask(call: Invocation, id: string, context: WhyContext): Promise<Why | string> {
  const waiting = await findWaitingTask(call, id);
  const { client, namespace } = call.cluster;
  if (typeof waiting === 'object')
    return combineWhys([
      whyWaitingTask(waiting, context, namespace),
      ...(await deadlocksOf(call, id, waiting.queue, context)),
    ]);
  const read = readObject<TaskAttempt & KubeObject>(client, taskViews.list.resource, { namespace, name: id });
  const attempt = await read.catch((error: unknown) => {
    if (!isKubeError(error)) throw error;
    return `its attempts cannot be read: ${formatCommandError(error) ?? error.message}`;
  });
  if (typeof attempt === 'object')
    return combineWhys([
      whyAttempt(attempt, namespace),
      await whyPodStops(call, attempt),
      attempt.state === 'Running' ? longTaskAmong([id], context) : undefined,
      ...(await deadlocksOf(call, id, attempt.queue, context)),
    ]);
  if (attempt !== undefined) return waiting ?? attempt;
  const result = await readTaskResultObject(call, id);
  return result === undefined ? (waiting ?? taskNotFoundText) : whyResult(id, result);
}

async function whyPodStops(call: Invocation, { state, pod }: TaskAttempt): Promise<Why | undefined> {
  if (state !== 'Running' || pod === undefined) return undefined;
  const deadline = await readStopDeadline(call, call.cluster.namespace, pod);
  return deadline === undefined ? undefined : { sentence: `pod ${pod} ${stoppingText(deadline)}` };
}

/** Explains the possible deadlocks that involve a task. */
async function deadlocksOf(
  call: Invocation,
  id: string,
  queueName: string,
  context: WhyContext,
): Promise<readonly Why[]> {
  const [queue] = queuesByName(context.queues ?? [], [queueName]);
  if (queue === undefined || !isKeyed(queue)) return [];
  const { cycles = [] } = (await readKeys(call, queue.metadata).catch(ignoreKubeError)) ?? {};
  return cycles
    .filter(({ running, waiting }) => id === running || id === waiting)
    .map((cycle) => whyCycle(cycle, queue.metadata));
}

/**
 * Explains why a run waits. Adds the position of its first queued step if the user is allowed to list waiting tasks.
 */
export async function whyWithStep(call: Invocation, workflow: Workflow, context: WhyContext): Promise<Why> {
  const why = whyWorkflow(workflow, context);
  const step = workflow.status?.steps?.find(({ state, taskId }) => state === 'Queued' && taskId !== undefined);
  if (why.cause === undefined || step?.taskId === undefined) return why;
  const found = await findWaitingTask(call, step.taskId, step.queue);
  if (typeof found !== 'object') return why;
  const heldTask = isBlockingCause(why) ? undefined : heldTaskOf(found, context);
  const held = heldTask && whyWorkflow(workflow, { ...context, heldTask });
  const withPosition = { ...why, sentence: `${why.sentence}; ${found.task} ${positionText(found)}` };
  return combineWhys([held ?? withPosition, adviceForParked(found.parked)]);
}

function heldTaskOf(
  { metadata: { namespace }, queue, taskId, parked }: WaitingTask,
  context: WhyContext,
): WhyContext['heldTask'] {
  const hold = parked && parkedCauseOf(parked, { namespace, name: queue });
  if (parked === undefined || hold === undefined) return undefined;
  const cause = { ...hold, sentence: `in TaskQueue ${queue} ${parkedText(parked)}` };
  return { taskId, cause: withLongHolder(cause, parked, context) };
}

/** Adds the busiest key of a keyed queue, and any problems with its keys, to an explanation. */
export async function withKeyDetails(call: Invocation, queue: ObservedQueue, why: Why): Promise<Why> {
  const keys = isKeyed(queue) ? await readKeys(call, queue.metadata).catch(ignoreKubeError) : undefined;
  if (keys === undefined) return why;
  const sentence = [why.sentence, busiestText(keys) ?? []].flat().join('; ');
  return combineWhys([{ ...why, sentence }, ...keyRuleWarnings(queue, keys)]);
}

/** Adds the names of the tasks that wait in a queue to an explanation. */
export async function withWaitingNames({ cluster }: Invocation, name: string, why: Why): Promise<Why> {
  if (why.cause === undefined) return why;
  const read = readObject<BacklogFields & KubeObject>(cluster.client, backlogs, { namespace: cluster.namespace, name });
  const { tasks = [], counted, waiting = 0 } = (await read.catch(ignoreKubeError)) ?? {};
  if (counted === undefined) return why;
  const which = counted < waiting ? `the next ${numberText(counted)} waiting tasks are` : 'the waiting tasks are';
  return { ...why, sentence: `${why.sentence}; ${which} ${namesText(tasks, counted)}` };
}

/** Explains a queue of the broker that has no TaskQueue. Returns undefined unless tasks are known to wait in it. */
export async function whyStrayQueue({ cluster, signal }: Invocation, name: string): Promise<Why | undefined> {
  const { client, namespace } = cluster;
  const fieldSelector = `metadata.name=${strayBacklogName(name)}`;
  const scope = { resource: backlogs, namespace, labelSelector: strayLabel, fieldSelector };
  const strays = await listObjects<BacklogFields & KubeObject>(client, scope, signal).catch(ignoreKubeError);
  const stray = strays?.objects.find(({ queueName }) => queueName === name)?.stray;
  if (stray === undefined) return undefined;
  const why = whyStray(name, stray, namespace);
  const query = { fieldSelector: `queue=${escapeSelectorValue(name)}`, limit: String(strayTasksRead) };
  const path = collectionPath(taskViews.waiting.resource, namespace);
  const page = await client.call({ method: 'GET', path, query, signal }).catch(ignoreKubeError);
  const { items = [] } = JSON.parse(page ?? '{}') as { readonly items?: readonly WaitingTask[] };
  if (items.length === 0) return why;
  const counts = [...Map.groupBy(items, ({ task }) => task)].map(([task, { length }]) => ({ task, count: length }));
  const names = namesText(counts.sort((one, other) => other.count - one.count).slice(0, 5), items.length);
  const which = items.length < stray.waiting ? `the next ${numberText(items.length)}` : 'the';
  return { ...why, sentence: `${why.sentence}; ${which} waiting tasks are ${names}` };
}

const strayTasksRead = 500;

function ignoreKubeError(error: unknown): undefined {
  if (!isKubeError(error)) throw error;
  return undefined;
}
