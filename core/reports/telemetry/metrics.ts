import { aheadMetrics } from './ahead-metrics.ts';
import { costMetrics } from './cost-metrics.ts';
import { historyMetrics } from './history-metrics.ts';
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
 * The labels that metrics may have, and what each means. All have low cardinality. There is none for the id of a task
 * or a Workflow, because each of those would leave series behind forever. Only the few pods with a fault are named.
 */
export const metricLabels = {
  namespace: 'The namespace of the object.',
  queue: 'The name of the TaskQueue.',
  pool: 'The name of the WorkerPool.',
  task:
    'The name of the task. At most `metrics.taskNames` names (a Helm chart value, default 100) are reported ' +
    'for each namespace, and all further ones are reported as `(other)`. After a task has not run for an hour, ' +
    'its name can be dropped in favour of a new one.',
  worker_pod: 'The name of a pod that was ejected or has a GPU fault. At most 20 are reported for each pool.',
  worker_node: 'The node of that pod.',
  error_type: 'The class of the error for which it was ejected.',
  error: "The error of that pod's GPU driver.",
  release: 'The image of the release, with its id if the release before it has the same image.',
  failed_before: 'How many attempts of the task failed before the release, such as `2 of 400`.',
  schedule: 'The name of the CronWorkflow.',
  state: 'The state or category that is counted; see the metric for its values.',
  kind: 'Which pods are counted, or the kind of the object; see the metric.',
  name: 'The name of the object of that kind.',
  cause: 'The cause, as in `kubectl arpeggio why -o json`.',
  connection: 'The name of the connection Secret.',
  server: 'The host and port of a Redis of the connection.',
  outcome: 'The outcome of what is counted; see the metric for its values.',
  condition: 'The type of the condition, such as Ready.',
  direction: '`up` or `down`.',
  reason: 'The reason, as in `status.lastDecision` of the WorkerPool, or in `status.skips` of the CronWorkflow.',
  controller: "The operator's controller, which reconciles one kind of object.",
  method: 'The HTTP method.',
  code: 'The HTTP status, or `none` when there was no response.',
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
    help:
      '1 if this operator is a leader, 0 if it is on standby. When the namespaces are partitioned among several ' +
      'operators, each partition has a leader. Only the leader for a namespace reports the metrics of its ' +
      'queues, pools and workflows.',
  },
  arpeggio_operator_namespace: {
    type: 'Gauge',
    labels: ['namespace'],
    help:
      '1 for each namespace for which this operator is the leader, if the namespace has a TaskQueue, a ' +
      'WorkerPool, a Workflow or a CronWorkflow.',
  },
  arpeggio_queue_messages: {
    type: 'Gauge',
    labels: ['namespace', 'queue', 'state'],
    help:
      'Tasks in a queue by state, as shown in its status. `waiting`: in the broker. `held`: ready to run, but ' +
      'held in the operator until the queue is shorter (backpressure). `in_flight`: claimed by workers. ' +
      '`scheduled`: waiting for their countdown or eta. `dead`: dead letters. Absent while unknown.',
  },
  ...keyMetrics,
  arpeggio_queue_oldest_age_seconds: {
    type: 'Gauge',
    labels: ['namespace', 'queue'],
    help:
      'How long the oldest task of the queue has been waiting, in the broker or held back by the operator. ' +
      'Absent when no task is waiting, or when the age is unknown. After another operator pod has become the ' +
      'leader, the age is counted from that moment.',
  },
  arpeggio_queue_workers: {
    type: 'Gauge',
    labels: ['namespace', 'queue'],
    help: 'Workers of WorkerPools that are online and serve the queue. Absent while unknown.',
  },
  arpeggio_queue_paused: {
    type: 'Gauge',
    labels: ['namespace', 'queue'],
    help: "1 while the TaskQueue's `spec.paused` is true, else 0.",
  },
  arpeggio_queue_condition: {
    type: 'Gauge',
    labels: ['namespace', 'queue', 'condition'],
    help:
      "1 while the TaskQueue's condition in the label `condition` is True, 0 while it is False. Absent while it " +
      'is Unknown.',
  },
  ...redisMetrics,
  arpeggio_broker_poll_seconds: {
    type: 'Histogram',
    labels: ['namespace'],
    buckets: passSeconds,
    help:
      'Time that the operator took to read the lengths of all queues of one broker connection. Failed reads are ' +
      'not counted.',
  },
  arpeggio_pool_replicas: {
    type: 'Gauge',
    labels: ['namespace', 'pool', 'kind'],
    help:
      'Pods of a pool. `desired`: the number that the operator requests. `existing`: pods that exist. `ready`: ' +
      'pods whose worker has started.',
  },
  arpeggio_pool_slots: {
    type: 'Gauge',
    labels: ['namespace', 'pool', 'state'],
    help:
      'Worker slots over all pods of a pool: `busy` or `free`. Each slot runs one task at a time. Absent while ' +
      'unknown.',
  },
  arpeggio_pool_wait_seconds: {
    type: 'Gauge',
    labels: ['namespace', 'pool', 'kind'],
    help:
      'For a pool with the adaptive policy: the time within which 95% of its recent tasks began (`p95`), and its ' +
      '`targetWait` (`target`).',
  },
  arpeggio_pool_busy_ratio: {
    type: 'Gauge',
    labels: ['namespace', 'pool'],
    help: 'For a pool with the adaptive policy: the share of its recent pod time that tasks used, from 0 to 1.',
  },
  arpeggio_pool_scaling_reason: {
    type: 'Gauge',
    labels: ['namespace', 'pool', 'reason'],
    help: 'For a pool with the adaptive policy: 1, with the reason for its current size, as in `status.lastDecision`.',
  },
  arpeggio_pool_pod_ejected: {
    type: 'Gauge',
    labels: ['namespace', 'pool', 'worker_pod', 'worker_node', 'error_type'],
    help: '1 while a pod is ejected, and 0 for up to a day afterwards.',
  },
  arpeggio_pool_node_failing: {
    type: 'Gauge',
    labels: ['namespace', 'pool', 'worker_node'],
    help: '1 for a node on which several pods of a pool were ejected within a day, and have not recovered.',
  },
  arpeggio_pool_release_failures: {
    type: 'Gauge',
    labels: ['namespace', 'pool', 'task', 'release', 'failed_before', 'state'],
    help:
      'How often a task has failed since the release of a pool, for up to ten tasks. Absent unless the release is ' +
      '`Failing` or `Undone`, as `state` says.',
  },
  arpeggio_pool_condition: {
    type: 'Gauge',
    labels: ['namespace', 'pool', 'condition'],
    help:
      "1 while the WorkerPool's condition in the label `condition` is True, 0 while it is False. Absent while it " +
      'is Unknown.',
  },
  arpeggio_pool_at_limit: {
    type: 'Gauge',
    labels: ['namespace', 'pool'],
    help: '1 while the load needs more pods than `autoscaling.maxReplicas` allows, else 0.',
  },
  arpeggio_pool_device_seconds: {
    type: 'Gauge',
    labels: ['namespace', 'pool', 'state'],
    help:
      'How long GPUs and other devices of the pool were `busy`, `idle` or `unknown`, summed over all devices, as ' +
      'shown in `status.deviceTime`. Updated every five minutes.',
  },
  arpeggio_pool_gpu_fault: {
    type: 'Gauge',
    labels: ['namespace', 'pool', 'worker_pod', 'worker_node', 'reason', 'error'],
    help: '1 for each pod in `status.gpuFaults`.',
  },
  arpeggio_pool_gpu_utilization_ratio: {
    type: 'Gauge',
    labels: ['namespace', 'pool'],
    help: 'Mean GPU utilization while tasks ran, as in `status.gpuUse`. Absent if unknown.',
  },
  arpeggio_pool_gpu_memory_peak_bytes: {
    type: 'Gauge',
    labels: ['namespace', 'pool'],
    help: 'Peak memory on one GPU, as in `status.gpuUse`. Absent if unknown.',
  },
  arpeggio_workflows: {
    type: 'Gauge',
    labels: ['namespace', 'state'],
    help:
      'Existing Workflows and unfinished CanvasRuns (runs that have no Workflow object), by the state that ' +
      '`kubectl get workflows` shows, such as `Running` or `OperatorFull`. The states `TemplateNotFound`, ' +
      '`NoQueue`, `RouteConflict`, `QueuesWithDifferentResults` and `QueueMoved` need manual intervention.',
  },
  arpeggio_workflow_nodes: {
    type: 'Gauge',
    labels: ['namespace', 'state'],
    help:
      'Tasks of unfinished Workflows. `done`: finished, successfully or not. `running`: sent and not finished. ' +
      '`pending`: all other tasks that are known so far.',
  },
  ...scheduleMetrics,
  ...cacheMetrics,
  ...historyMetrics,
  arpeggio_engine_dispatch_total: {
    type: 'Counter',
    labels: ['namespace', 'queue'],
    help: 'Task messages that the operator sent to a queue for Workflows. An attempt that is repeated counts again.',
  },
  arpeggio_engine_data_losses_total: {
    type: 'Counter',
    labels: ['namespace'],
    help: 'Number of times that the operator found that Redis had lost data of a Workflow.',
  },
  arpeggio_engine_redispatch_total: {
    type: 'Counter',
    labels: ['namespace'],
    help: 'Workflow tasks that the operator sent again because Redis had lost data.',
  },
  arpeggio_engine_status_bytes: {
    type: 'Histogram',
    labels: [],
    buckets: [1_024, 4_096, 16_384, 32_768, 65_536],
    help: 'The size of each Workflow status that the operator wrote.',
  },
  arpeggio_tasks_total: {
    type: 'Counter',
    labels: ['namespace', 'queue', 'outcome'],
    help:
      'Ended attempts of Workflow tasks, by outcome: `succeeded`, `failed` (will not be retried), `retried` ' +
      '(failed and will be retried), `lost` (its worker died) or `cancelled`.',
  },
  arpeggio_task_seconds: {
    type: 'Histogram',
    labels: ['namespace', 'queue'],
    buckets: taskSeconds,
    help:
      'Time from when an attempt of a Workflow task was sent until it ended, which includes its wait in the ' +
      'queue and its running time. Attempts that ran while another operator pod became the leader are not ' +
      'counted.',
  },
  arpeggio_task_wait_seconds: {
    type: 'Histogram',
    labels: ['namespace', 'queue'],
    buckets: taskSeconds,
    help:
      'Time from when an attempt of a Workflow task was sent until its worker reported the start: the first ' +
      'part of `arpeggio_task_seconds`. Covers only tasks whose start is reported: workers of pools report the ' +
      'start once a task has run for a second, and any worker reports it immediately with `trackStarted` or ' +
      '`task_track_started`.',
  },
  arpeggio_task_run_seconds: {
    type: 'Histogram',
    labels: ['namespace', 'queue'],
    buckets: taskSeconds,
    help:
      "Time from when a worker reported the start of a Workflow task's attempt until the attempt ended: the " +
      'second part of `arpeggio_task_seconds`. Covers the same tasks as `arpeggio_task_wait_seconds`.',
  },
  arpeggio_task_attempts_total: {
    type: 'Counter',
    labels: ['namespace', 'task', 'outcome'],
    help:
      'Attempts that ended on workers of pools, whether a Workflow or a client sent the task. The outcome is ' +
      '`succeeded`, `failed` (failed without a retry, or rejected), `retried`, `lost` (its worker died) or ' +
      '`other` (revoked, requeued, ignored, replaced or unknown).',
  },
  arpeggio_task_attempt_run_seconds: {
    type: 'Histogram',
    labels: ['namespace', 'task'],
    buckets: attemptSeconds,
    help: 'Running time of the attempts that succeeded on workers of pools.',
  },
  arpeggio_task_attempt_wait_seconds: {
    type: 'Histogram',
    labels: ['namespace', 'task'],
    buckets: taskSeconds,
    help:
      'How long attempts on workers of pools waited before they started, counted from their eta. Without an eta, ' +
      'the wait is estimated from the depth of the queue. Attempts whose wait is unknown are not counted.',
  },
  arpeggio_task_batches_total: {
    type: 'Counter',
    labels: ['namespace', 'task', 'outcome'],
    help:
      'Batches of single calls, including those of one call. The outcome is `split` if the run of the batch failed ' +
      'and its calls ran again, and otherwise `whole`. Each call that ends adds its share, so the value may be a fraction.',
  },
  arpeggio_task_batch_calls_total: {
    type: 'Counter',
    labels: ['namespace', 'task'],
    help: 'The calls in those batches. Divide its rate by that of `arpeggio_task_batches_total` for the average size.',
  },
  arpeggio_task_batch_capacity_total: {
    type: 'Counter',
    labels: ['namespace', 'task'],
    help:
      'The calls that those batches had room for. Divide the rate of `arpeggio_task_batch_calls_total` by its rate ' +
      'to see how full batches are.',
  },
  arpeggio_task_record_gaps_total: {
    type: 'Counter',
    labels: ['namespace'],
    help:
      "Number of times that workers' reports of started and ended tasks were lost before the operator read " +
      'them. The metrics `arpeggio_task_attempt*` and `arpeggio_task_batch*` then undercount.',
  },
  arpeggio_pool_tasks_ended_total: {
    type: 'Counter',
    labels: ['namespace', 'pool'],
    help: 'Tasks that ended on the workers of a pool, whether a Workflow or a client sent them.',
  },
  arpeggio_pool_busy_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'pool'],
    help:
      'Time that the worker slots of a pool spent running tasks, summed over all slots. Divide it by ' +
      '`arpeggio_pool_tasks_ended_total` to get the average running time of a task.',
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
    help:
      'Duration of ended Workflows from start to end, by their final state in lower case. A Workflow that runs ' +
      'again because of `retryFailed` is counted again.',
  },
  arpeggio_reconcile_seconds: {
    type: 'Histogram',
    labels: ['controller', 'outcome'],
    buckets: passSeconds,
    help:
      'Time taken to reconcile one object. `done`: the reconcile succeeded. `failed`: it failed and will be ' +
      'retried.',
  },
  arpeggio_workqueue_depth: {
    type: 'Gauge',
    labels: ['controller', 'state'],
    help: 'Objects that are queued for reconciliation (`waiting`), or are being reconciled (`working`).',
  },
  arpeggio_workqueue_oldest_seconds: {
    type: 'Gauge',
    labels: ['controller'],
    help: 'How long the oldest object in the work queue has been waiting to be reconciled; 0 when the queue is empty.',
  },
  arpeggio_apiserver_requests_total: {
    type: 'Counter',
    labels: ['method', 'code'],
    help: 'Requests from the operator to the Kubernetes API server.',
  },
  arpeggio_watch_lag_seconds: {
    type: 'Histogram',
    labels: ['resource'],
    buckets: passSeconds,
    help: "Delay between the API server's response to a write by the operator and the watch event for that write.",
  },
  arpeggio_watch_restarts_total: {
    type: 'Counter',
    labels: ['resource'],
    help:
      'Watch and list requests to the API server that failed and were restarted. A watch that ends at its normal ' +
      'timeout is not counted.',
  },
} as const satisfies Readonly<Record<string, MetricDefinition>>;

export type MetricName = keyof typeof metrics;

/** The names of the metrics of one type. */
export type MetricOf<Type extends MetricDefinition['type']> = {
  [Name in MetricName]: (typeof metrics)[Name]['type'] extends Type ? Name : never;
}[MetricName];

/** One value for each label of a metric. */
export type LabelsOf<Name extends MetricName> = Readonly<Record<(typeof metrics)[Name]['labels'][number], string>>;
