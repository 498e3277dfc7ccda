// Converts running, scheduled and ended task attempts into the TaskAttempt objects of the data API, and defines their
// sort order and their columns in `kubectl get`.
import { defined } from '#core/base/defined.ts';
import { msOf } from '#core/base/iso-date.ts';
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import { messageOfEntry, parseObjectOrUndefined, type ListEntry } from '#core/queues/contents/list-entry.ts';
import { messageFactsOf } from '#core/queues/contents/message-facts.ts';
import { ageText, type Column } from '#core/queues/contents/table.ts';
import type { TaskAttemptFields } from '#core/resources/queue-contents/task-attempt.ts';
import { attemptName, type AttemptPod, type BegunAttempt, type EndedAttempt } from '../aggregate/recorded-attempt.ts';
import { secondsOf, secondsText, shownRelease, taskObject, timeOf } from './task-object.ts';

export type TaskAttempt = ApiObject<'TaskAttempt'> & TaskAttemptFields;

export function showRunningAttempt(
  attempt: BegunAttempt,
  at: AttemptPod,
  namespace: string,
  nowMs: number,
): TaskAttempt {
  return { ...showBegun(attempt, at, namespace), state: 'Running', runSeconds: secondsOf(nowMs - attempt.beganAtMs) };
}

/**
 * Matches the errors of a task that is failed because earlier workers died with it. The worker that reports such an
 * error has not run the task.
 */
const failedWithoutRunning = /^PoisonMessage\(.*died while they ran|^WorkerLostError\(.*the worker that had it before/;

export function hasFailedWithoutRunning({ error = '' }: EndedAttempt): boolean {
  return failedWithoutRunning.test(error);
}

export function showEndedAttempt(attempt: EndedAttempt, namespace: string): TaskAttempt {
  const { at, state, beganAtMs, endedAtMs, error, untilMs, mergedInto } = attempt;
  const isTimed = !['Lost', 'Unknown', 'Merged'].includes(state) && !hasFailedWithoutRunning(attempt);
  const runSeconds = isTimed ? secondsOf(endedAtMs - beganAtMs) : undefined;
  return {
    ...showBegun(attempt, at, namespace),
    state,
    endTime: timeOf(endedAtMs),
    ...defined({ runSeconds, error, mergedInto, dueTime: untilMs === undefined ? undefined : timeOf(untilMs) }),
  };
}

/** Converts a message that waits in the schedule. Returns undefined if it has no eta. */
export function showScheduledAttempt(entry: ListEntry, queue: string, namespace: string): TaskAttempt | undefined {
  const message = messageOfEntry(entry);
  const { task, id, eta } = messageFactsOf({ ...message, isCut: true }, { maxCharacters: 0 });
  const dueAtMs = Math.floor(msOf(eta ?? ''));
  if (Number.isNaN(dueAtMs)) return undefined;
  const { retries: retriesHeader } = (parseObjectOrUndefined(message.text)?.['headers'] ?? {}) as {
    readonly retries?: unknown;
  };
  const retries = typeof retriesHeader === 'number' ? retriesHeader : 0;
  return {
    ...taskObject('TaskAttempt', namespace, attemptName({ id, retries, beganAtMs: dueAtMs })),
    task,
    taskId: id,
    state: 'Scheduled',
    queue,
    retries,
    dueTime: timeOf(dueAtMs),
  };
}

function showBegun(attempt: BegunAttempt, at: AttemptPod, namespace: string): Omit<TaskAttempt, 'state'> {
  const { task, id, queue, retries, beganAtMs, waitedMs, isWaitEstimated, batch } = attempt;
  return {
    ...taskObject('TaskAttempt', namespace, attemptName(attempt)),
    task,
    taskId: id,
    queue,
    retries,
    pod: at.pod,
    ...shownRelease(at),
    startTime: timeOf(beganAtMs),
    ...(waitedMs === undefined ? {} : { waitSeconds: secondsOf(waitedMs), waitEstimated: isWaitEstimated }),
    ...(batch && { batch: { size: batch.size, limit: batch.limit, split: batch.isSplit === true } }),
  };
}

/**
 * Returns the sort key of an attempt, which is also the cursor for pagination. Running attempts come first (longest
 * running first), then scheduled ones (next due first), then ended ones (latest first).
 */
export function attemptSortKeyOf({ state, startTime, dueTime, endTime, metadata }: TaskAttempt): string {
  const fullName = `${metadata.namespace}/${metadata.name}`;
  if (state === 'Running') return `0 ${startTime ?? ''} ${fullName}`;
  if (state === 'Scheduled') return `1 ${dueTime ?? ''} ${fullName}`;
  return `2 ${farFutureMs - msOf(endTime ?? '')} ${fullName}`;
}

/**
 * End times are subtracted from this to sort in descending order. The difference has sixteen digits for any time up to
 * the year 9999.
 */
const farFutureMs = 2e15;

/** Extracts the end time from a sort key. Returns undefined if the attempt has not ended. */
export function endTimeOfSortKey(sortKey: string): number | undefined {
  const [, difference] = /^2 (\d{16}) /.exec(sortKey) ?? [];
  return difference === undefined ? undefined : farFutureMs - Number(difference);
}

function whenText({ state, startTime, dueTime, endTime }: TaskAttempt, nowMs: number): string {
  if (state !== 'Scheduled') return `${ageText(endTime ?? startTime, nowMs)} ago`;
  return `in ${secondsText(Math.ceil((msOf(dueTime ?? '') - nowMs) / 1_000)) ?? ''}`;
}

function waitText({ waitSeconds, waitEstimated }: TaskAttempt): string | undefined {
  return waitSeconds === undefined
    ? undefined
    : `${waitEstimated === true ? '~' : ''}${secondsText(waitSeconds) ?? ''}`;
}

/** `48 of 64, split` */
export function batchText({ batch }: Pick<TaskAttemptFields, 'batch'>): string | undefined {
  return batch && `${batch.size} of ${batch.limit}${batch.split ? ', split' : ''}`;
}

export const taskAttemptColumns: readonly Column<TaskAttempt>[] = [
  { name: 'Task', description: 'The name of the task.', cell: ({ task }) => task },
  {
    name: 'State',
    description: 'The state of the attempt: scheduled, running, or how it ended.',
    cell: ({ state }) => state,
  },
  { name: 'When', description: 'When the attempt ended, started or is due.', cell: whenText },
  { name: 'Waited', description: 'How long the attempt waited in the queue. ~ marks an estimate.', cell: waitText },
  { name: 'Ran', description: 'How long the attempt ran.', cell: ({ runSeconds }) => secondsText(runSeconds) },
  { name: 'Queue', description: 'The TaskQueue.', cell: ({ queue }) => queue },
  { name: 'Pod', description: 'The pod that ran the attempt.', cell: ({ pod }) => pod },
  { name: 'Error', description: 'The exception.', cell: ({ error }) => error },
  {
    name: 'Retries',
    priority: 1,
    type: 'integer',
    description: 'The number of retries before this attempt.',
    cell: ({ retries }) => retries,
  },
  { name: 'Image', priority: 1, description: 'The image of the pod.', cell: ({ image }) => image },
  { name: 'Batch', priority: 1, description: 'The size of the batch of single calls.', cell: batchText },
];
