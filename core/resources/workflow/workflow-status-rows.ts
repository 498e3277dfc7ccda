// The schemas of the list entries in a Workflow's status: steps, stages, failures, tasks that did not stop when
// cancelled, and handlers.
import { z } from 'zod';
import { limits } from '#core/base/limits.ts';
import { count, timestamp } from '../scalar-schemas.ts';

/**
 * The schemas of the fields in a Workflow's status that say where a task waits, runs or ran: its queue, pool and pod.
 */
const taskLocationFields = () => ({
  queue: z
    .string()
    .max(253)
    .exactOptional()
    .describe('The TaskQueue in which the task waits or waited. Absent if the task succeeded.'),
  pool: z.string().max(253).exactOptional().describe('The WorkerPool that runs or ran the task.'),
  worker: z
    .string()
    .max(limits.nodenameCharacters)
    .exactOptional()
    .describe(
      'The pod that runs or ran the task, for kubectl logs. Outside WorkerPools, it may be the Celery nodename. ' +
        'Absent if unknown, as for a task that succeeded within a second.',
    ),
});

export const stateNameSchema = () =>
  z
    .string()
    .max(64)
    .regex(/^[A-Z][A-Za-z]*$/);
const path = () => z.string().max(512);
export const taskId = () => z.string().max(255);
const member = () => count().exactOptional().describe("In a map: the index of the task's item, chunk or batch.");
export const itemPath = () =>
  z
    .array(count())
    .max(limits.canvasDepth)
    .exactOptional()
    .describe('Inside a map within a map: the index of the item in each of these maps, the outermost first.');
const taskNameField = () => z.string().max(255);
const elementNameField = () => z.string().max(63).exactOptional().describe("The element's `name` in spec.");

const pass = () =>
  count().exactOptional().describe('Inside a repeat or a retried element: the pass of the innermost one, from 1.');
const signalName = () => z.string().max(253);
const signalItem = () =>
  z
    .array(count())
    .max(limits.canvasDepth)
    .exactOptional()
    .describe('Inside maps: the index of the item in each, the outermost first.');

/** The maximum length of `status.waitingFor` and of `status.signals`. */
export const maxWaitRows = 32;
export const maxChoiceLength = 80;

export const waitingForSchema = z.strictObject({
  signal: signalName().describe('The name of the signal.'),
  step: count().describe("The step's number, as in status.steps[].id."),
  path: path().describe('The path of the element in spec.'),
  since: timestamp().describe('When the step began to wait.'),
  expiresAt: timestamp().exactOptional().describe('When its waitLimit ends.'),
  type: z.string().max(16).exactOptional().describe('The type that the value must have.'),
  item: signalItem(),
  pass: pass(),
});

export const signalStatusSchema = z.strictObject({
  signal: signalName().describe('The name of the signal.'),
  sender: z.string().max(253).describe('Who sent it.'),
  verified: z.boolean().describe('Whether Kubernetes authenticated the sender. False for a signal through the broker.'),
  at: timestamp().describe('When it was accepted.'),
  choice: z
    .string()
    .max(maxChoiceLength)
    .exactOptional()
    .describe('The value, if the step has `enum` or the type boolean, and status may show results.'),
  note: z.string().max(1024).exactOptional().describe("The sender's note."),
  rejected: z.boolean().exactOptional().describe('True if the sender made the step fail.'),
  unused: z
    .enum(['Kept', 'Dropped'])
    .exactOptional()
    .describe('Set if no step has used it. Kept: one still may. Dropped: none will.'),
  item: signalItem(),
  pass: pass(),
  round: count().exactOptional().describe('The value of status.round at that time. Absent if 0.'),
});

export const stepStatusSchema = z.strictObject({
  id: count().describe("The step's number: the position of its element in the tree as written, counted from the root."),
  path: path().describe('The path of the element in spec, such as spec.chain[2].group[0].'),
  name: elementNameField(),
  task: taskNameField().exactOptional().describe("The task's name. Absent if the element is not a task."),
  signal: signalName()
    .exactOptional()
    .describe('For a wait: the name of its signal. Its state is WaitingForSignal while it is due.'),
  pass: count()
    .exactOptional()
    .describe('For a repeat or a retried element: its latest pass, from 1. The steps in it show that pass.'),
  maxPasses: count().exactOptional().describe('For a repeat or a retried element: how many passes it may have.'),
  state: stateNameSchema().describe(
    'The state of the step. Waiting: it waits for earlier steps. Scheduled: it is not due yet. Held: it is ' +
      'due, but the operator has not sent it yet. Queued: it was sent and not seen to start. Running: a worker ' +
      'runs it. Retrying: its worker is retrying it. Succeeded and Failed: it has ended. Continued: it failed, ' +
      'and onFailure or maxFailures allows that. Lost: it was lost with its worker. PassedOver: its `when` ' +
      'condition was false, or a task ended its chain. Skipped: a step that it needs failed, maxFailures was ' +
      'exceeded before it began, or an enclosing element was passed over or had no items. Cancelled: it was ' +
      'cancelled.',
  ),
  member: member().describe(
    'For a map with only one unfinished task: the index of its item, chunk or batch. The field `worker` then ' +
      'refers to that task.',
  ),
  attempt: count().exactOptional().describe('How often the task was started again. It is 0 for the first attempt.'),
  taskId: taskId()
    .exactOptional()
    .describe("The Celery task id of the latest attempt. Pass it to Celery's AsyncResult."),
  dueAt: timestamp()
    .exactOptional()
    .describe('For a scheduled task: when it is due, by countdown, eta or the backoff of a retry.'),
  lastError: z
    .string()
    .max(limits.shownErrorCharacters)
    .exactOptional()
    .describe(
      'For a task that is retried: the type and message of its last error. It is lost when the operator ' +
        'restarts. A step that has succeeded keeps it only if a process was killed for memory.',
    ),
  report: z
    .string()
    .max(64)
    .exactOptional()
    .describe('The last state that the running task reported with update_state, such as PROGRESS.'),
  progress: z
    .string()
    .max(64)
    .exactOptional()
    .describe(
      'The progress, such as 30/100. For a running task: the values `done` (or `current`) and `total` that it ' +
        'reported. For a map: how many of its items, chunks or batches have ended, out of all.',
    ),
  failed: count()
    .exactOptional()
    .describe('For a map: the items, chunks or batches that failed, even if maxFailures allows it.'),
  cancelled: count().exactOptional().describe('For a map: the items, chunks or batches that were cancelled.'),
  heldBack: count()
    .exactOptional()
    .describe('For a map: the items, chunks or batches that wait because of its maxParallel.'),
  cached: count()
    .exactOptional()
    .describe('How many tasks of the step took their result from the cache: 1 for a task, and up to all for a map.'),
  cachedFrom: z
    .string()
    .max(253)
    .exactOptional()
    .describe(
      'The Workflow that produced the cached result. For a map, this refers to the latest cache hit. Absent if ' +
        'it is not known.',
    ),
  cachedItems: count()
    .exactOptional()
    .describe('For a map that sets `chunk` or `batch`: the number of items in the cached tasks.'),
  cachedByOtherImage: count()
    .exactOptional()
    .describe("How many of the cached results came from an image that the queue's pools do not use."),
  otherImage: z.string().max(512).exactOptional().describe('The latest image counted in cachedByOtherImage.'),
  waitsFor: z
    .string()
    .max(253)
    .exactOptional()
    .describe(
      "A Workflow that is running an equal call now. This step waits to take that call's result from the cache.",
    ),
  ...taskLocationFields(),
});

const stageCount = (which: string) => count().exactOptional().describe(`The items ${which}.`);

export const stageStatusSchema = z.strictObject({
  id: count().describe("The step's number, as in status.steps[].id."),
  path: path().describe('The path of the element in spec.'),
  name: elementNameField(),
  task: taskNameField().exactOptional().describe("The task's name. Absent for a wait and for an inner map."),
  signal: signalName().exactOptional().describe('For a wait: the name of its signal.'),
  state: stateNameSchema().describe('The state of the step for all items together, as in status.steps[].state.'),
  succeeded: stageCount('for which the step succeeded'),
  failed: stageCount('for which the step failed, even if that is allowed'),
  cancelled: stageCount('for which the step was cancelled'),
  skipped: stageCount('for which the step was skipped or passed over'),
  running: stageCount('that a worker was seen to start'),
  queued: stageCount('that are due: held, or sent and not seen to start, as a task is in its first second'),
  waiting: stageCount('that wait for an earlier step, maxParallel, a time or a signal'),
  queue: z.string().max(253).exactOptional().describe("The task's TaskQueue, until the stage has ended."),
});

export const stepFailureSchema = z.strictObject({
  step: count().describe("The step's number, as in status.steps[].id."),
  path: path().describe('The path of the element in spec.'),
  name: elementNameField(),
  task: taskNameField().exactOptional().describe("The task's name."),
  attempt: count().exactOptional().describe('How often the task had been started again. Absent for the first attempt.'),
  member: member(),
  item: count()
    .exactOptional()
    .describe(
      "The index of the map's item that failed, counted from 0. For a chunk or a batch, it is the index of its first item.",
    ),
  items: count().exactOptional().describe('For a chunk or a batch: its number of items.'),
  pass: pass(),
  itemPath: itemPath(),
  taskId: taskId().exactOptional().describe('The Celery task id of the attempt that failed.'),
  type: z.string().max(255).describe('The type of the error, such as ValueError.'),
  message: z
    .string()
    .max(limits.shownErrorCharacters * 4)
    .exactOptional()
    .describe('The beginning of the error message.'),
  ...taskLocationFields(),
});

export const notStoppedSchema = z.strictObject({
  step: count().describe("The step's number, as in status.steps[].id."),
  path: path().describe('The path of the element in spec.'),
  name: elementNameField(),
  task: taskNameField().describe("The task's name."),
  member: member(),
  taskId: taskId().describe('The Celery task id of the attempt that is still running.'),
  ...taskLocationFields(),
});

export const handlerStatusSchema = z.strictObject({
  kind: z
    .enum(['Link', 'LinkError', 'Finally'])
    .describe('The field of spec that defines the task: `link`, `linkError` or `finally`.'),
  path: path().describe('The path of the handler in spec.'),
  task: taskNameField().describe("The task's name."),
  member: member(),
  state: stateNameSchema().describe('The state of the handler.'),
  taskId: taskId().exactOptional().describe("The handler's Celery task id."),
  type: z
    .string()
    .max(255)
    .exactOptional()
    .describe('If the handler failed: the type of the error, such as ValueError.'),
  message: z.string().max(1024).exactOptional().describe('Why the handler did not run or did not succeed.'),
  ...taskLocationFields(),
});
