// The schema of a Workflow's status: the state and progress that users see, and the fields from which an operator finds
// the run in Redis or recovers it.
import { z } from 'zod';
import { limits } from '#core/base/limits.ts';
import { conditionsSchema, observedGeneration } from '../condition.ts';
import { statusCostSchema } from './cost.ts';
import { ticketSchema } from './limit.ts';
import { awaitedReleasesSchema, runImagesSchema } from './releases.ts';
import { count, timestamp } from '../scalar-schemas.ts';
import {
  handlerStatusSchema,
  notStoppedSchema,
  stageStatusSchema,
  stateNameSchema,
  stepFailureSchema,
  stepStatusSchema,
  taskId,
  waitingForSchema,
  maxWaitRows,
  signalStatusSchema,
} from './workflow-status-rows.ts';

/**
 * The schema of the entry in a Workflow's status for an unresponsive worker: one that holds a task of the run, but has
 * stopped reporting that it is alive.
 */
const unresponsiveWorkerSchema = z.strictObject({
  path: z.string().max(512).describe("The path of the task's element in spec."),
  pod: z.string().max(253).describe('The pod of the worker.'),
  node: z.string().max(253).describe('The node of the worker.'),
  since: timestamp().describe('When the worker last reported that it is alive.'),
  stoppedContainer: z
    .string()
    .max(63)
    .exactOptional()
    .describe('An injected container, such as a mesh proxy, that was told to stop while the worker drains.'),
  againAt: timestamp()
    .exactOptional()
    .describe(
      "When the worker's tasks are requeued, unless the worker or its node responds before then. Absent while " +
        'the node is responding.',
    ),
});

const objectName = () => z.string().max(253);

const lostStatusSchema = z.strictObject({
  times: count().describe('How often Redis was found to have lost data of this run.'),
  sentAgain: count().describe('Tasks that were sent again because they were unfinished when Redis lost the data.'),
  runAgain: count().describe('Finished tasks that ran again because their result was lost and still needed.'),
});

const homeSchema = z.strictObject({
  connection: z.string().max(253).describe('Name of the connection Secret whose result store holds the run.'),
  runId: z
    .string()
    .max(64)
    .describe('The run_id that Redis reported in INFO when the run began. It changes when Redis restarts.'),
});

export const workflowStatusSchema = z
  .strictObject({
    observedGeneration: observedGeneration(),
    conditions: conditionsSchema
      .exactOptional()
      .describe('Succeeded is Unknown while the Workflow runs, and then True or False. Its reason is the state.'),
    state: stateNameSchema().exactOptional().describe('The reason of the condition Succeeded.'),
    blockedBy: stateNameSchema()
      .exactOptional()
      .describe('Why tasks get no worker, such as Unschedulable. The STATE column shows it instead of state.'),
    progress: z.string().max(64).exactOptional().describe('Finished tasks out of all tasks, such as 3/5.'),
    detailedProgress: z
      .string()
      .max(64)
      .exactOptional()
      .describe(
        'status.progress, followed by the mean percentage that running tasks report, such as 3/5 40%. Absent ' +
          'while no running task reports progress. The value is at most 30 s old, unless very many Workflows ' +
          'report at once.',
      ),
    done: count().exactOptional().describe('Tasks that have finished, successfully or not.'),
    total: count().exactOptional().describe('The total number of tasks.'),
    running: count().exactOptional().describe('Tasks that are sent and not finished.'),
    failed: count().exactOptional().describe('Tasks that failed.'),
    cached: count()
      .exactOptional()
      .describe('Tasks that did not run, because the cache had their results. Absent if 0.'),
    cachedByOtherImage: count()
      .exactOptional()
      .describe('Cached tasks whose results came from a different or unknown image. Absent if 0.'),
    held: count()
      .exactOptional()
      .describe(
        'Tasks that are ready to run, but that the operator has not sent yet. The causes: no worker can start ' +
          'them soon, maxParallel is reached, spec.suspend is true, no queue accepts them, or they are waiting ' +
          'for the cache.',
      ),
    nextDueAt: timestamp()
      .exactOptional()
      .describe(
        'When the next task starts. Present only if nothing runs, and the Workflow waits for a countdown, an eta or a retry.',
      ),
    expectedEnd: timestamp()
      .exactOptional()
      .describe(
        'The expected end, estimated from earlier runs with the same steps. Absent while it is not known, and once it has passed.',
      ),
    silentWorker: unresponsiveWorkerSchema
      .exactOptional()
      .describe('The first unresponsive worker that holds a task of this Workflow.'),
    pausedQueue: objectName()
      .exactOptional()
      .describe('A TaskQueue in which tasks of this Workflow wait because its spec.paused is true.'),
    unservedQueue: objectName()
      .exactOptional()
      .describe(
        'A TaskQueue in which tasks of this Workflow wait for a worker. No WorkerPool serves the queue, and no ' +
          'worker has consumed from it for 10 s.',
      ),
    stuckPool: objectName()
      .exactOptional()
      .describe(
        'A WorkerPool that cannot run its pods, while tasks of this Workflow wait for them. Set only if no ' +
          "worker has consumed from the tasks' queue for 10 s, and no other pool of that queue can run pods. The " +
          'condition Succeeded says why.',
      ),
    step: z
      .string()
      .max(512)
      .exactOptional()
      .describe('The step that is running now: its name if it has one, otherwise its task.'),
    shape: z
      .string()
      .max(limits.shapeCharacters)
      .exactOptional()
      .describe(
        'The tasks of the run in their order, such as "fetch → [resize] → notify". Tasks that run in parallel ' +
          'are in brackets. A long shape is abbreviated.',
      ),
    tasks: z
      .array(z.string().max(255))
      .max(limits.statusTaskNames)
      .exactOptional()
      .describe('The full names of the tasks, each once. A long list is truncated.'),
    startedAt: timestamp().exactOptional().describe('When the operator started the Workflow.'),
    finishedAt: timestamp()
      .exactOptional()
      .describe('When the Workflow ended. It is removed when retryFailed restarts the run.'),
    failedHandler: z
      .string()
      .max(512)
      .exactOptional()
      .describe(
        'The name of a failed task in `link`, `linkError` or `finally`, and how many more of them failed, such ' +
          'as "clean_up +1". These failures do not change the outcome of the Workflow. See status.handlers for ' +
          'details.',
      ),
    duration: z
      .string()
      .max(32)
      .exactOptional()
      .describe('The time from start to end, such as 1m3s. It is set at the end.'),
    cost: statusCostSchema
      .exactOptional()
      .describe(
        'The worker and GPU time that the run has used, including retries. Only cost.settled is set if no ' +
          "worker has reported the run's tasks, or if the run's duration or usage is under a second; kubectl get " +
          'pastworkflows then has the numbers.',
      ),
    result: z
      .unknown()
      .meta({ 'x-kubernetes-preserve-unknown-fields': true, nullable: true })
      .exactOptional()
      .describe('The final result, if it is small. Use resultTaskId to get a larger one.'),
    resultJson: z
      .string()
      .max(limits.shownResultBytes)
      .exactOptional()
      .describe('The exact result as JSON text. Set only if result cannot hold one of its values, such as 2.0 or NaN.'),
    sealedResult: z
      .string()
      .max(16 * limits.shownResultBytes)
      .exactOptional()
      .describe('The encrypted result of a run that an app sent. kubectl arpeggio result prints it.'),
    resultTaskId: taskId()
      .exactOptional()
      .describe("The Celery task id of the final result. Pass it to Celery's AsyncResult."),
    ticket: ticketSchema
      .exactOptional()
      .describe('The position of the run among those that wait for a permit of spec.limit. The lowest starts first.'),
    releases: awaitedReleasesSchema,
    images: runImagesSchema.describe(
      'The images that the steps ran, one entry for each release of a pool. It is written with status.cost, and ' +
        'whenever a pool has two entries. kubectl arpeggio get also shows those of shorter runs.',
    ),
    home: homeSchema.exactOptional().describe('The Redis that stores the live run. A run never moves to another one.'),
    run: z
      .string()
      .max(12)
      .regex(/^[0-9a-f]{12}$/)
      .exactOptional()
      .describe('The first twelve hex digits of every task id of this run.'),
    runUid: z
      .string()
      .max(36)
      .exactOptional()
      .describe(
        'The UID of the run, if it began as a canvas from a Celery client before this Workflow was created. ' +
          "Otherwise the run has the Workflow's UID.",
      ),
    round: count()
      .exactOptional()
      .describe(
        'How often the run was restarted, by retryFailed or after a loss of data. This number is part of the ' +
          'task ids.',
      ),
    retried: count()
      .exactOptional()
      .describe(
        'The value of spec.retryFailed that the operator last acted on. A greater value in spec requests ' +
          'another retry.',
      ),
    rev: z
      .number()
      .int()
      .min(0)
      .exactOptional()
      .describe("A counter of the changes to the run's state, as of when this status was written."),
    steps: z
      .array(stepStatusSchema)
      .max(limits.statusSteps)
      .meta({ 'x-kubernetes-list-type': 'atomic' })
      .exactOptional()
      .describe('The steps of the run. A large Workflow shows only some, preferring running and failed steps.'),
    stages: z
      .array(stageStatusSchema)
      .max(limits.statusSteps)
      .exactOptional()
      .describe(
        'The steps within maps, each with the number of its items in each state. A chunk or batch counts as one ' +
          'item, and a count of 0 is absent. A long list is truncated.',
      ),
    failures: z
      .array(stepFailureSchema)
      .max(limits.statusFailures)
      .exactOptional()
      .describe('The failures, in the order of their tasks in spec. A long list is truncated.'),
    notStopped: z
      .array(notStoppedSchema)
      .max(limits.statusFailures)
      .exactOptional()
      .describe(
        `Tasks that were still running ${limits.stopGraceSeconds} s after they were asked to stop because of ` +
          'spec.cancel, spec.deadline or maxFailures. A long list is truncated.',
      ),
    waitingFor: z
      .array(waitingForSchema)
      .max(maxWaitRows)
      .exactOptional()
      .describe('The wait steps that are due. A long list is truncated.'),
    signals: z
      .array(signalStatusSchema)
      .max(maxWaitRows)
      .exactOptional()
      .describe(`Up to ${maxWaitRows} accepted signals, oldest first: the latest, and dropped ones.`),
    lost: lostStatusSchema
      .exactOptional()
      .describe('The work that was repeated because Redis lost data. Absent if no data was lost.'),
    handlers: z
      .array(handlerStatusSchema)
      .max(limits.statusSteps)
      .exactOptional()
      .describe(
        'The states of the callbacks (`link`), errbacks (`linkError`) and clean-up tasks (`finally`). Inside a ' +
          'map, only failed ones and one in progress are shown.',
      ),
    checkpoint: z
      .string()
      .max(limits.checkpointBytes)
      .exactOptional()
      .describe(
        'An internal record of which tasks had ended, and how, when this status was written. The operator ' +
          'continues from it if Redis has lost the run.',
      ),
  })
  .describe('The state of the Workflow.');

export type StepStatus = z.output<typeof stepStatusSchema>;
export type StageStatus = z.output<typeof stageStatusSchema>;
export type StepFailure = z.output<typeof stepFailureSchema>;
export type HandlerStatus = z.output<typeof handlerStatusSchema>;
export type NotStopped = z.output<typeof notStoppedSchema>;
export type WaitingFor = z.output<typeof waitingForSchema>;
export type SignalStatus = z.output<typeof signalStatusSchema>;
export type LostStatus = z.output<typeof lostStatusSchema>;
export type WorkflowStatus = z.output<typeof workflowStatusSchema>;
