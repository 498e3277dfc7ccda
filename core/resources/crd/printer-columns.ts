// The columns that `kubectl get` shows for each of Arpeggio's kinds: the `additionalPrinterColumns` of the CRDs.
import { costCells } from '#core/reports/cost/cost-columns.ts';
import type { ResourceKind } from '../api-group.ts';
import { titleAnnotation } from '../workflow/run-title.ts';

/** A column of `kubectl get`. With priority 1, it appears only with `-o wide`. */
export interface PrinterColumn {
  readonly name: string;
  readonly type: 'string' | 'integer' | 'number' | 'date';
  readonly jsonPath: string;
  readonly description: string;
  readonly priority?: 1;
}

const age: PrinterColumn = {
  name: 'Age',
  type: 'date',
  jsonPath: '.metadata.creationTimestamp',
  description: 'Time since it was created.',
};

const conditionPath = (type: string, field: 'reason' | 'message') =>
  `.status.conditions[?(@.type=="${type}")].${field}`;

const text = (name: string, jsonPath: string, description: string) =>
  ({ name, type: 'string', jsonPath, description }) as const;

const titlePath = `.metadata.annotations.${titleAnnotation.replaceAll('.', '\\.')}`;

const costs = costCells.map(
  ([name, unit, part, description]) =>
    ({ name, type: 'number', jsonPath: `.status.cost.${unit}.${part}`, description, priority: 1 }) as const,
);

export const printerColumns: Readonly<Record<ResourceKind, readonly PrinterColumn[]>> = {
  TaskQueue: [
    {
      name: 'State',
      type: 'string',
      jsonPath: conditionPath('Ready', 'reason'),
      description: 'The reason of the condition Ready.',
    },
    {
      name: 'Waiting',
      type: 'integer',
      jsonPath: '.status.waiting',
      description: 'Messages in the broker that no worker has received yet.',
    },
    {
      name: 'Held',
      type: 'integer',
      jsonPath: '.status.held',
      description: 'Workflow tasks that are due, but that the operator holds back until a worker can start them soon.',
    },
    {
      name: 'In-Flight',
      type: 'integer',
      jsonPath: '.status.inFlight',
      description: 'Messages that workers have received and not finished.',
    },
    {
      name: 'Dead',
      type: 'integer',
      jsonPath: '.status.dead',
      description: 'Dead letters: messages that will never run, stored with the reason.',
    },
    {
      name: 'Oldest',
      type: 'date',
      jsonPath: '.status.oldestSince',
      description: 'A lower bound on how long the oldest task has waited, in the broker or held back by the operator.',
    },
    {
      name: 'In',
      type: 'string',
      jsonPath: '.status.rateIn',
      description: 'The rate at which tasks arrived over the last minute.',
    },
    {
      name: 'Out',
      type: 'string',
      jsonPath: '.status.rateOut',
      description: 'The rate at which tasks were consumed by workers or withdrawn over the last minute.',
    },
    age,
    {
      name: 'Scheduled',
      type: 'integer',
      jsonPath: '.status.scheduled',
      description: 'Tasks that wait for their countdown, their eta or a retry.',
      priority: 1,
    },
    {
      name: 'Workers',
      type: 'integer',
      jsonPath: '.status.workers',
      description: 'Workers of WorkerPools that are online and serve the queue.',
      priority: 1,
    },
    {
      name: 'Queue',
      type: 'string',
      jsonPath: '.status.queueName',
      description: 'The name of the queue in the broker.',
      priority: 1,
    },
    {
      name: 'Connection',
      type: 'string',
      jsonPath: '.spec.connection',
      description: 'The Secret with the connection settings of the broker.',
      priority: 1,
    },
    {
      name: 'Message',
      type: 'string',
      jsonPath: conditionPath('Ready', 'message'),
      description: 'The message of the condition Ready.',
      priority: 1,
    },
  ],
  WorkerPool: [
    {
      name: 'State',
      type: 'string',
      jsonPath: conditionPath('Ready', 'reason'),
      description: 'The reason of the condition Ready.',
    },
    {
      name: 'Desired',
      type: 'integer',
      jsonPath: '.status.lastDecision.replicas',
      description: 'The number of pods in the latest scaling decision.',
    },
    {
      name: 'Ready',
      type: 'integer',
      jsonPath: '.status.readyReplicas',
      description: 'Pods whose worker has started.',
    },
    {
      name: 'Busy',
      type: 'integer',
      jsonPath: '.status.slots.busy',
      description: 'Worker slots that are running a task. A slot runs one task at a time.',
    },
    {
      name: 'Free',
      type: 'integer',
      jsonPath: '.status.slots.free',
      description: 'Idle worker slots: how many more tasks the pods could run now.',
    },
    {
      name: 'Why',
      type: 'string',
      jsonPath: '.status.why',
      description:
        'Why the pool is missing pods, what is wrong with its Celery beat pod, or else the reason for the ' +
        'latest scaling decision.',
    },
    age,
    { name: 'Queues', type: 'string', jsonPath: '.spec.queues', description: 'The TaskQueues it serves.', priority: 1 },
    {
      name: 'Min',
      type: 'integer',
      jsonPath: '.spec.autoscaling.minReplicas',
      description: 'The minimum number of pods.',
      priority: 1,
    },
    {
      name: 'Max',
      type: 'integer',
      jsonPath: '.spec.autoscaling.maxReplicas',
      description: 'The maximum number of pods.',
      priority: 1,
    },
    { name: 'Image', type: 'string', jsonPath: '.spec.image', description: 'The image of the workers.', priority: 1 },
    {
      name: 'Follows',
      type: 'string',
      jsonPath: '.spec.workloadRef.name',
      description: 'The Deployment from which the pool takes its pod.',
      priority: 1,
    },
    {
      name: 'Message',
      type: 'string',
      jsonPath: conditionPath('Ready', 'message'),
      description: 'The message of the condition Ready.',
      priority: 1,
    },
  ],
  Workflow: [
    // A path with two fields shows the first that is present.
    text('State', ".status['blockedBy','state']", 'What blocks the run, or else its state.'),
    {
      name: 'Progress',
      type: 'string',
      jsonPath: ".status['detailedProgress','progress']",
      description: 'Finished tasks out of all tasks, with the progress that running tasks report.',
    },
    { name: 'Failed', type: 'integer', jsonPath: '.status.failed', description: 'Tasks that failed.' },
    { name: 'Step', type: 'string', jsonPath: '.status.step', description: 'The step that is running now.' },
    {
      name: 'Failed-Handler',
      type: 'string',
      jsonPath: '.status.failedHandler',
      description: 'The callback, errback or clean-up that failed. It does not change the outcome.',
    },
    {
      name: 'Duration',
      type: 'string',
      jsonPath: '.status.duration',
      description: 'The time from start to end, once the Workflow has ended.',
    },
    age,
    {
      name: 'Expected-End',
      type: 'string',
      jsonPath: '.status.expectedEnd',
      description: 'The expected end, estimated from earlier runs.',
      priority: 1,
    },
    ...costs,
    { ...text('Title', titlePath, 'The title that the sender gave the run.'), priority: 1 },
    { ...text('Shape', '.status.shape', 'The tasks of the run in their order.'), priority: 1 },
    {
      name: 'Message',
      type: 'string',
      jsonPath: conditionPath('Succeeded', 'message'),
      description: 'The message of the condition Succeeded.',
      priority: 1,
    },
  ],
  WorkflowTemplate: [
    {
      name: 'State',
      type: 'string',
      jsonPath: conditionPath('Ready', 'reason'),
      description: 'The reason of the condition Ready.',
    },
    {
      name: 'Parameters',
      type: 'string',
      jsonPath: '.status.parameters',
      description: 'The names of the parameters. Those with a default are in brackets.',
    },
    age,
    {
      name: 'Message',
      type: 'string',
      jsonPath: conditionPath('Ready', 'message'),
      description: 'The message of the condition Ready.',
      priority: 1,
    },
  ],
  CronWorkflow: [
    text('Schedule', '.status.schedule', 'The cron expressions or the interval.'),
    text('State', '.status.state', 'The reason of the condition Ready.'),
    // kubectl cannot show a date that lies in the future.
    text('Next-Run', '.status.nextRun', 'When the next run is due.'),
    { ...text('Last-Run', '.status.lastRun.time', 'Time since the latest run was scheduled.'), type: 'date' },
    text('Last-Outcome', '.status.lastOutcome.state', 'The outcome of the latest finished run.'),
    { ...text('Running', '.status.running', 'Runs that have not ended.'), type: 'integer' },
    { ...text('Skipped', '.status.skipped', 'The number of scheduled runs that were skipped.'), type: 'integer' },
    age,
    { ...text('Time-Zone', '.spec.timeZone', 'The time zone of the cron expressions.'), priority: 1 },
    { ...text('Backfill', '.status.backfill.state', 'The state of the backfill.'), priority: 1 },
    { ...text('Message', conditionPath('Ready', 'message'), 'The message of the condition Ready.'), priority: 1 },
  ],
};
