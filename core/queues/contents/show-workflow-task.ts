// Converts the state of one task of a run into a WorkflowTask object of the data API, with its times, error and result,
// and defines its columns in `kubectl get`.
import { memberAndPassOf } from '#core/runs/workflow/status/item-path.ts';
import { readableJson } from '#core/base/plain-text.ts';
import { shorten } from '#core/base/truncate.ts';
import { defined } from '#core/base/defined.ts';
import { formatDuration } from '#core/base/format-duration.ts';
import { isoOf, msOf } from '#core/base/iso-date.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskId } from '#core/base/task-id.ts';
import type { TaskStep } from '#core/runs/canvas/plan.ts';
import type { StoredResult } from '#core/celery/results/result-meta.ts';
import { decodeString } from '#core/celery/signature.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { MapItemView, WorkflowTaskFields } from '#core/resources/queue-contents/workflow-task.ts';
import { positionsOf } from '#core/runs/workflow/state/map-instance.ts';
import { decodeFailure, readFailure, type Failure } from '#core/runs/workflow/state/failure.ts';
import { clusterStartOf } from '#core/runs/workflow/state/run-state.ts';
import { hasEnded, readSlot, tickMs, type Slot } from '#core/runs/workflow/state/slots.ts';
import { itemPathOf } from '#core/runs/workflow/status/item-path.ts';
import { taskStatusFieldsOf, type TaskSlot } from '#core/runs/workflow/status/step-rows.ts';
import type { TaskTimes } from '#core/runs/workflow/status/task-times.ts';
import { workerFieldsOf } from '#core/runs/workflow/status/task-locations.ts';
import { validLabels, type ApiObject } from './api-object.ts';
import type { ShownRun } from './find-tasks.ts';
import type { Column } from './table.ts';
import { workflowTaskName } from './workflow-task-name.ts';

export type WorkflowTask = ApiObject<'WorkflowTask'> & WorkflowTaskFields;

/** What is known about a task in addition to its state slot. */
export interface TaskDetails {
  readonly times: TaskTimes;
  readonly queueOf: (step: TaskStep, attempt: number) => string | undefined;
  /** The failure that is stored in the run's state. */
  readonly failure?: JsonText | undefined;
  /** The items of a failed task within a map. */
  readonly items?: readonly MapItemView[] | undefined;
  /** The entry of the result store for the task's id. */
  readonly stored?: StoredResult | undefined;
  /** Maximum number of characters of the error that are shown. */
  readonly maxCharacters: number;
  /** Whether the task was requested on its own. Only then are its result and traceback shown. */
  readonly isAlone: boolean;
}

export function showWorkflowTask(run: ShownRun, task: TaskSlot, details: TaskDetails): WorkflowTask {
  const { namespace, workflow, identity, view } = run;
  const { step, member } = task;
  const slot = readSlot(view.state.slots, task.at);
  const shown = taskStatusFieldsOf(identity, view, task);
  const times = timesOf(run, task, slot, { state: shown.state, times: details.times });
  const uid = encodeTaskId({ ...identity, step: step.index, member, round: 0, attempt: 0, kind: 'Message' });
  return {
    apiVersion: dataApiGroupVersion,
    kind: 'WorkflowTask',
    metadata: {
      name: workflowTaskName(workflow, step, positionsOf(view.plan, view.state.maps, { step: step.index, member })),
      namespace,
      uid,
      creationTimestamp: times.dueAt?.replace(/\.\d+Z$/, 'Z') ?? null,
      labels: validLabels({ workflow, task: step.task, state: shown.state }),
    },
    workflow,
    step: step.index,
    path: step.path,
    ...defined({ name: step.name }),
    task: step.task,
    ...memberAndPassOf(view, { step: step.index, member }),
    ...itemPathOf(view, { step: step.index, member }),
    ...defined({ failedItems: details.items && [...details.items] }),
    state: shown.state,
    attempt: slot.attempt,
    ...defined({ taskId: shown.taskId, queue: details.queueOf(step, slot.attempt) }),
    ...times,
    ...outcomeOf(details),
  };
}

const notDueStates: ReadonlySet<string> = new Set(['Waiting', 'Skipped', 'PassedOver']);
const startedStates: ReadonlySet<string> = new Set(['Running', 'Retrying']);

function timesOf(
  { view }: ShownRun,
  { step, member }: TaskSlot,
  slot: Slot,
  { state, times }: { readonly state: string; readonly times: TaskTimes },
): Pick<WorkflowTaskFields, 'dueAt' | 'startedAt' | 'finishedAt'> {
  if (hasEnded(slot.state) && !times.isKnownEnd(slot.atTicks)) return {};
  const timeAt = (ticks: number): string => timeText(clusterStartOf(view.state) + ticks * tickMs);
  const wasDue = !notDueStates.has(state) && (state !== 'Cancelled' || slot.attempt > 0);
  const dueTicks = state === 'Scheduled' ? slot.atTicks : wasDue ? times.dueAt(step, member) : undefined;
  return defined({
    dueAt: dueTicks === undefined ? undefined : timeAt(dueTicks),
    startedAt: startedStates.has(state) ? timeAt(slot.atTicks) : undefined,
    finishedAt: hasEnded(slot.state) ? timeAt(slot.atTicks) : undefined,
  });
}

function timeText(ms: number): string {
  return isoOf(ms).replace(/000\+00:00$/, 'Z');
}

type Outcome = Pick<WorkflowTaskFields, 'pool' | 'worker' | 'errorType' | 'errorMessage' | 'result' | 'traceback'>;

function outcomeOf(details: TaskDetails): Outcome {
  const { failure, stored, maxCharacters, isAlone } = details;
  const decodedFailure = failure === undefined ? undefined : decodeFailure(failure);
  const nodename = decodedFailure?.worker ?? stored?.worker;
  return {
    ...(nodename === undefined ? {} : workerFieldsOf(nodename)),
    ...(decodedFailure === undefined ? {} : errorOf(decodedFailure, maxCharacters)),
    ...(isAlone ? resultAndTracebackOf(decodedFailure, details) : {}),
  };
}

function errorOf(failure: Failure, maxCharacters: number): Pick<Outcome, 'errorType' | 'errorMessage'> {
  const { type, message } = readFailure(failure);
  return { errorType: type, errorMessage: shorten(message, maxCharacters) };
}

function resultAndTracebackOf(
  decodedFailure: Failure | undefined,
  { stored, maxCharacters }: TaskDetails,
): Pick<Outcome, 'result' | 'traceback'> {
  const traceback = stored?.traceback ?? decodeString(decodedFailure?.traceback);
  const result = stored?.status === 'SUCCESS' ? stored.resultText : undefined;
  return defined({
    result: result && readableJson(result, maxCharacters),
    traceback: traceback && shorten(traceback, maxCharacters),
  });
}

export const workflowTaskColumns: readonly Column<WorkflowTask>[] = [
  { name: 'State', description: 'The current state of the task.', cell: ({ state }) => state },
  { name: 'Task', description: 'The name of the task.', cell: ({ task }) => task },
  {
    name: 'Duration',
    description: 'Time from when the task was ready to run until it ended, or until now.',
    cell: ({ dueAt, finishedAt }, nowMs) => {
      const spanMs = (finishedAt === undefined ? nowMs : msOf(finishedAt)) - msOf(dueAt ?? '');
      return spanMs >= 0 ? formatDuration(spanMs) : undefined;
    },
  },
  {
    name: 'Error',
    description: 'Why the task failed.',
    cell: ({ errorType, errorMessage = '' }) =>
      errorType === undefined ? undefined : shorten(`${errorType}${errorMessage && `: ${errorMessage}`}`, 80),
  },
  {
    name: 'Attempt',
    type: 'integer',
    priority: 1,
    description: 'How many times the task was started again. It is 0 for the first attempt.',
    cell: ({ attempt }) => attempt,
  },
  { name: 'Queue', priority: 1, description: 'The TaskQueue to which the task is routed.', cell: ({ queue }) => queue },
  {
    name: 'Worker',
    priority: 1,
    description: 'The pod that is running the task, or that ran it.',
    cell: ({ worker }) => worker,
  },
  { name: 'Task-Id', priority: 1, description: "Celery's id of the latest attempt.", cell: ({ taskId }) => taskId },
  {
    name: 'Waited',
    priority: 1,
    description: 'Time from when the task was ready to run until its latest attempt started.',
    cell: ({ dueAt, startedAt }) =>
      dueAt === undefined || startedAt === undefined
        ? undefined
        : formatDuration(Math.max(0, msOf(startedAt) - msOf(dueAt))),
  },
  {
    name: 'Ran',
    priority: 1,
    description: 'How long the latest attempt ran. Empty until that attempt has ended.',
    cell: ({ runSeconds }) => (runSeconds === undefined ? undefined : formatDuration(runSeconds * 1_000)),
  },
];
