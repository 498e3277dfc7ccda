import { aheadMetrics } from './ahead-metrics.ts';
import { costMetrics } from './cost-metrics.ts';
import { keyMetrics } from './key-metrics.ts';
import { redisMetrics } from './redis-metrics.ts';
import { scheduleMetrics } from './schedule-metrics.ts';
import { cacheMetrics } from './cache-metrics.ts';

/**
 * The definitions of all Prometheus metrics of the operator. `docs/watch/metrics.md` is generated from this table, and
 * the types of events and adapters are derived from it. Users' alerts and dashboards depend on these names, so a
 * released metric is never removed and never changes its meaning.
 */

/**
 * The labels that metrics may have, and what each means. All have low cardinality. There is none for the id of a task,
 * a pod or a Workflow, because each of those would leave series behind forever.
 */
export const metricLabels = {
  namespace: 'The namespace of the object.',
  queue: 'The name of the TaskQueue.',
  pool: 'The name of the WorkerPool.',
  task: 'The name of the task. Each namespace has `metrics.taskNames` of them at most (100). All further ones are `(other)`. A name that has not run for an hour makes room for a new one.',
  schedule: 'The name of the CronWorkflow.',
  state: 'Which part of the whole is counted; see the metric.',
  kind: 'Which pods are counted, or the kind of the object; see the metric.',
  name: 'The name of the object of that kind.',
  cause: 'The cause, as in `kubectl arpeggio why -o json`.',
  connection: 'The name of the connection Secret.',
  server: 'The host and port of a Redis of the connection.',
  outcome: 'How it ended; see the metric.',
  condition: 'The type of the condition, such as Ready.',
  direction: '`up` or `down`.',
  reason: 'The reason, as in `status.lastDecision` of the WorkerPool, or in `status.skips` of the CronWorkflow.',
  controller: 'The part of the operator that looks after one kind of object.',
  method: 'The HTTP method.',
  code: 'The HTTP status, or `none` when there was no answer.',
  resource: 'The kind of object, such as `workflows`.',
} as const;

export type MetricLabel = keyof typeof metricLabels;

interface MetricDefinition {
  readonly type: 'Counter' | 'Gauge' | 'Histogram';
  readonly labels: readonly MetricLabel[];
  readonly help: string;
  /** For a histogram: the upper bounds of its buckets. */
  readonly buckets?: readonly number[];
}

/** A quantile can be off by as much as the distance between two bucket bounds. */
const taskSeconds = [0.1, 0.3, 1, 2.5, 5, 15, 30, 60, 120, 300, 600, 1_200, 3_600, 7_200, 21_600] as const;
const attemptSeconds = [0.01, 0.03, ...taskSeconds] as const;
const workflowSeconds = [...taskSeconds, 43_200, 86_400, 172_800] as const;
const passSeconds = [0.005, 0.05, 0.5, 5, 30] as const;

export const metrics = {
  arpeggio_leader: {
    type: 'Gauge',
    labels: [],
    help: '1 for each operator that leads, 0 for one that stands by. Operators that divide the namespaces all lead. Only the leader of a namespace has the metrics of its queues, pools and workflows.',
  },
  arpeggio_operator_namespace: {
    type: 'Gauge',
    labels: ['namespace'],
    help: '1 for each namespace in which this operator leads, if it has a TaskQueue, a WorkerPool, a Workflow or a CronWorkflow.',
  },
  arpeggio_queue_messages: {
    type: 'Gauge',
    labels: ['namespace', 'queue', 'state'],
    help: 'Tasks of a queue, as its status shows them. `waiting`: in the broker. `held`: due, and kept back until workers are near. `in_flight`: at workers. `scheduled`: their time has not come. `dead`: dead letters. Absent while unknown.',
  },
  ...keyMetrics,
  arpeggio_queue_oldest_age_seconds: {
    type: 'Gauge',
    labels: ['namespace', 'queue'],
    help: 'For how long the oldest waiting or held task has waited. Absent when none waits, or when it is unknown. A new leader counts from when it took over.',
  },
  arpeggio_queue_workers: {
    type: 'Gauge',
    labels: ['namespace', 'queue'],
    help: 'Workers of WorkerPools that are online and serve the queue. Absent while unknown.',
  },
  arpeggio_queue_paused: {
    type: 'Gauge',
    labels: ['namespace', 'queue'],
    help: '1 while `paused` of the TaskQueue is true, else 0.',
  },
  arpeggio_queue_condition: {
    type: 'Gauge',
    labels: ['namespace', 'queue', 'condition'],
    help: '1 while a condition of the TaskQueue is True, 0 while it is False. Absent while it is Unknown.',
  },
  ...redisMetrics,
  arpeggio_broker_poll_seconds: {
    type: 'Histogram',
    labels: ['namespace'],
    buckets: passSeconds,
    help: 'How long it took to read the depths of all queues of one connection. Readings that failed are not counted.',
  },
  arpeggio_pool_replicas: {
    type: 'Gauge',
    labels: ['namespace', 'pool', 'kind'],
    help: 'Pods of a pool. `desired`: as many as the operator asks for. `existing`: those that exist. `ready`: those whose worker has started.',
  },
  arpeggio_pool_slots: {
    type: 'Gauge',
    labels: ['namespace', 'pool', 'state'],
    help: 'Places for running tasks over all pods: `busy` or `free`. Absent while unknown.',
  },
  arpeggio_pool_condition: {
    type: 'Gauge',
    labels: ['namespace', 'pool', 'condition'],
    help: '1 while a condition of the WorkerPool is True, 0 while it is False. Absent while it is Unknown.',
  },
  arpeggio_pool_at_limit: {
    type: 'Gauge',
    labels: ['namespace', 'pool'],
    help: '1 while the work asks for more pods than `autoscaling.maxReplicas` allows, else 0.',
  },
  arpeggio_pool_device_seconds: {
    type: 'Gauge',
    labels: ['namespace', 'pool', 'state'],
    help: 'For how long GPUs and other devices of the pool were `busy`, `idle` or `unknown`, added up over all devices, as `status.deviceTime` shows it. Renewed every five minutes.',
  },
  arpeggio_workflows: {
    type: 'Gauge',
    labels: ['namespace', 'state'],
    help: 'Workflows that exist, and live runs without an object, by the state that `kubectl get workflows` shows, such as `Running` or `OperatorFull`. With `TemplateNotFound`, `NoQueue`, `RouteConflict`, `QueuesWithDifferentResults` and `QueueMoved` they wait for a person.',
  },
  arpeggio_workflow_nodes: {
    type: 'Gauge',
    labels: ['namespace', 'state'],
    help: 'Tasks of Workflows that have not ended. `done`: finished, well or not. `running`: sent and not finished. `pending`: all others, as far as they are known.',
  },
  ...scheduleMetrics,
  ...cacheMetrics,
  arpeggio_engine_dispatch_total: {
    type: 'Counter',
    labels: ['namespace', 'queue'],
    help: 'Messages for tasks of Workflows that were sent to a queue. An attempt that is repeated counts again.',
  },
  arpeggio_engine_data_losses_total: {
    type: 'Counter',
    labels: ['namespace'],
    help: 'How often a Workflow found that its Redis had lost data of it.',
  },
  arpeggio_engine_redispatch_total: {
    type: 'Counter',
    labels: ['namespace'],
    help: 'Tasks that were sent again because Redis had lost data.',
  },
  arpeggio_engine_status_bytes: {
    type: 'Histogram',
    labels: [],
    buckets: [1_024, 4_096, 16_384, 32_768, 65_536],
    help: 'The size of each status of a Workflow that was written.',
  },
  arpeggio_tasks_total: {
    type: 'Counter',
    labels: ['namespace', 'queue', 'outcome'],
    help: 'Attempts of tasks of Workflows that ended. `succeeded`, `failed`: for good. `retried`: it failed, and is tried again. `lost`: with its worker. `cancelled`.',
  },
  arpeggio_task_seconds: {
    type: 'Histogram',
    labels: ['namespace', 'queue'],
    buckets: taskSeconds,
    help: 'Of tasks of Workflows: the time from when an attempt was sent until it ended, so its wait in the queue and its run. An attempt that ran while the leader changed is missing.',
  },
  arpeggio_task_wait_seconds: {
    type: 'Histogram',
    labels: ['namespace', 'queue'],
    buckets: taskSeconds,
    help: 'The part of `arpeggio_task_seconds` before the worker said that it runs the task. Only of tasks of which it says so: workers of pools do after a second, and any worker at once with `trackStarted` or `task_track_started`.',
  },
  arpeggio_task_run_seconds: {
    type: 'Histogram',
    labels: ['namespace', 'queue'],
    buckets: taskSeconds,
    help: 'Of the same tasks, the part after that.',
  },
  arpeggio_task_attempts_total: {
    type: 'Counter',
    labels: ['namespace', 'task', 'outcome'],
    help: 'Attempts that ended at the workers of pools, whoever sent them. `succeeded`. `failed`: for good, or rejected. `retried`. `lost`: with its worker. `other`: revoked, requeued, ignored, replaced or unknown.',
  },
  arpeggio_task_attempt_run_seconds: {
    type: 'Histogram',
    labels: ['namespace', 'task'],
    buckets: attemptSeconds,
    help: 'Of those attempts that succeeded: how long they ran.',
  },
  arpeggio_task_attempt_wait_seconds: {
    type: 'Histogram',
    labels: ['namespace', 'task'],
    buckets: taskSeconds,
    help: 'Of those attempts: how long they waited after their eta. Without an eta it is an estimate from the depth of the queue. Attempts whose wait is unknown are missing.',
  },
  arpeggio_task_record_gaps_total: {
    type: 'Counter',
    labels: ['namespace'],
    help: 'How often notes of workers were lost. The three metrics of attempts are then too low.',
  },
  arpeggio_pool_tasks_ended_total: {
    type: 'Counter',
    labels: ['namespace', 'pool'],
    help: 'Tasks that ended at the workers of a pool, whoever sent them.',
  },
  arpeggio_pool_busy_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'pool'],
    help: 'For how long tasks kept slots of a pool busy, added up over all slots. Divided by `arpeggio_pool_tasks_ended_total` it is how long a task runs on average.',
  },
  ...costMetrics,
  arpeggio_pool_scale_decisions_total: {
    type: 'Counter',
    labels: ['namespace', 'pool', 'direction', 'reason'],
    help: 'How often the operator changed the number of pods of a pool.',
  },
  ...aheadMetrics,
  arpeggio_workflow_duration_seconds: {
    type: 'Histogram',
    labels: ['namespace', 'outcome'],
    buckets: workflowSeconds,
    help: 'Of Workflows that ended: the time from their begin to their end, by the state in which they ended, in small letters. Another round of `retryFailed` counts again.',
  },
  arpeggio_reconcile_seconds: {
    type: 'Histogram',
    labels: ['controller', 'outcome'],
    buckets: passSeconds,
    help: 'How long the operator looked at one object: `done`, or `failed` and then tried again.',
  },
  arpeggio_workqueue_depth: {
    type: 'Gauge',
    labels: ['controller', 'state'],
    help: 'Objects that the operator has to look at (`waiting`), and at which it looks now (`working`).',
  },
  arpeggio_workqueue_oldest_seconds: {
    type: 'Gauge',
    labels: ['controller'],
    help: 'For how long the first of the waiting objects has waited; 0 when none waits.',
  },
  arpeggio_apiserver_requests_total: {
    type: 'Counter',
    labels: ['method', 'code'],
    help: 'Requests to the API server of Kubernetes.',
  },
  arpeggio_watch_lag_seconds: {
    type: 'Histogram',
    labels: ['resource'],
    buckets: passSeconds,
    help: 'How much later a watch reported a write of the operator than the API server answered it.',
  },
  arpeggio_watch_restarts_total: {
    type: 'Counter',
    labels: ['resource'],
    help: 'Watches and lists of the API server that failed and were begun anew. An end after the usual time does not count.',
  },
} as const satisfies Readonly<Record<string, MetricDefinition>>;

export type MetricName = keyof typeof metrics;

/** The names of the metrics of one type. */
export type MetricOf<Type extends MetricDefinition['type']> = {
  [Name in MetricName]: (typeof metrics)[Name]['type'] extends Type ? Name : never;
}[MetricName];

/** One value for each label of a metric. */
export type LabelsOf<Name extends MetricName> = Readonly<Record<(typeof metrics)[Name]['labels'][number], string>>;
