// Computes the Prometheus gauges of TaskQueues, WorkerPools and Workflows from their current status, each time the
// operator's metrics are scraped.
import { isEjected } from '#core/tasks/attempts/ejection.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { msOf } from '#core/base/iso-date.ts';
import type { Condition } from '#core/resources/condition.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { CachedWorkflow, KeptStatus } from '#core/resources/trimmed.ts';
import { typicalStartMs } from '#core/pools/scaling/pod-start-time.ts';
import { failingNodesOf } from '../why/pools/ejected-pods.ts';
import type { LabelsOf, MetricOf } from './metrics.ts';

/** Sets one gauge. An undefined value means unknown, and the series is omitted. */
export type SetGauge = <Name extends MetricOf<'Gauge'>>(
  name: Name,
  labels: LabelsOf<Name>,
  value: number | undefined,
) => void;

export interface ClusterObjects {
  readonly taskQueues: readonly TaskQueue[];
  readonly workerPools: readonly WorkerPool[];
  readonly workflows: readonly CachedWorkflow[];
  /** Default: none. */
  readonly workerDriven?: readonly WorkerDrivenCounts[];
}

/** The number of live worker-driven runs in a namespace, and of their tasks. They count as running Workflows. */
export interface WorkerDrivenCounts {
  readonly namespace: string;
  readonly live: number;
  readonly total: number;
  readonly done: number;
  /** One for each run: the members of a group count once. */
  readonly inFlight: number;
}

/** A number of runs that have this status. */
interface RunsWithStatus {
  readonly namespace: string;
  readonly runs: number;
  readonly status: KeptStatus | undefined;
}

/** Sets the gauges of all objects in the cluster. */
export function setClusterGauges(
  { taskQueues, workerPools, workflows, workerDriven = [] }: ClusterObjects,
  nowMs: number,
  set: SetGauge,
): void {
  for (const queue of taskQueues) setQueueGauges(queue, nowMs, set);
  for (const queue of taskQueues) setParkedGauges(queue, set);
  for (const pool of workerPools) setPoolGauges(pool, set);
  for (const pool of workerPools) setBeatGauge(pool, set);
  for (const pool of workerPools) setPodStartGauge(pool, set);
  for (const pool of workerPools) setAdaptiveGauges(pool, set);
  for (const pool of workerPools) setEjectionGauges(pool, set);
  for (const pool of workerPools) setGpuGauges(pool, set);
  setBrokerGauges(taskQueues, set);
  const counted: readonly RunsWithStatus[] = [
    ...workflows.map(({ metadata: { namespace }, status }) => ({ namespace, runs: 1, status })),
    ...workerDriven.map(({ namespace, live: runs, total, done, inFlight: running }) => {
      return { namespace, runs, status: { state: 'Running', total, done, running } };
    }),
  ];
  countWorkflows(counted, set);
  countTasks(counted, set);
}

function setQueueGauges({ metadata, spec, status = {} }: TaskQueue, nowMs: number, set: SetGauge): void {
  const of = { namespace: metadata.namespace, queue: metadata.name };
  const { waiting, held, inFlight, scheduled, dead, oldestSince, workers, conditions } = status;
  const counts = { waiting, held, in_flight: inFlight, scheduled, dead };
  for (const [state, count] of Object.entries(counts)) set('arpeggio_queue_messages', { ...of, state }, count);
  const waitedMs = oldestSince === undefined ? undefined : Math.max(0, nowMs - msOf(oldestSince));
  set('arpeggio_queue_oldest_age_seconds', of, waitedMs === undefined ? undefined : waitedMs / 1_000);
  set('arpeggio_queue_workers', of, workers);
  set('arpeggio_queue_paused', of, spec.paused === true ? 1 : 0);
  for (const { type, status: conditionStatus } of conditions ?? [])
    set('arpeggio_queue_condition', { ...of, condition: type }, conditionValueOf(conditionStatus));
}

function setParkedGauges({ metadata: { namespace, name: queue }, status = {} }: TaskQueue, set: SetGauge): void {
  const { parked, startable, separatedByHeader = [] } = status;
  for (const { task, calls } of separatedByHeader)
    set('arpeggio_queue_separated_calls', { namespace, queue, task }, calls);
  if (parked === undefined || startable === undefined) return;
  set('arpeggio_queue_parked', { namespace, queue, state: 'startable' }, startable);
  set('arpeggio_queue_parked', { namespace, queue, state: 'blocked' }, parked - startable);
}

/**
 * A status has the queue's depth only while the broker can be read. A queue without a status gives no information yet.
 */
function setBrokerGauges(taskQueues: readonly TaskQueue[], set: SetGauge): void {
  const up = new Set<string>();
  for (const {
    metadata: { namespace },
    spec,
    status,
  } of taskQueues) {
    if (status === undefined) continue;
    const { connection } = spec;
    const key = `${namespace}/${connection}`;
    if (status.waiting !== undefined) up.add(key);
    set('arpeggio_broker_up', { namespace, connection }, Number(up.has(key)));
  }
}

function setPoolGauges({ metadata, status = {} }: WorkerPool, set: SetGauge): void {
  const of = { namespace: metadata.namespace, pool: metadata.name };
  const { lastDecision, replicas, readyReplicas, slots, deviceTime, conditions = [] } = status;
  const pods = { desired: lastDecision?.replicas, existing: replicas, ready: readyReplicas };
  for (const [kind, count] of Object.entries(pods)) set('arpeggio_pool_replicas', { ...of, kind }, count);
  for (const [state, count] of Object.entries(slots ?? {})) set('arpeggio_pool_slots', { ...of, state }, count);
  if (deviceTime !== undefined) {
    const { busySeconds: busy, idleSeconds: idle, unknownSeconds: unknown } = deviceTime;
    for (const [state, seconds] of Object.entries({ busy, idle, unknown }))
      set('arpeggio_pool_device_seconds', { ...of, state }, seconds);
  }
  const isAtLimit = conditions.some(({ type, reason }) => type === 'ScalingLimited' && reason === 'TooManyReplicas');
  set('arpeggio_pool_at_limit', of, Number(isAtLimit));
  for (const { type, status: conditionStatus } of conditions)
    set('arpeggio_pool_condition', { ...of, condition: type }, conditionValueOf(conditionStatus));
}

function setPodStartGauge({ metadata: { namespace, name }, status }: WorkerPool, set: SetGauge): void {
  const startMs = typicalStartMs(status?.podStart);
  if (startMs !== undefined) set('arpeggio_pool_pod_start_seconds', { namespace, pool: name }, startMs / 1_000);
}

function setAdaptiveGauges({ metadata: { namespace, name: pool }, status = {} }: WorkerPool, set: SetGauge): void {
  if (status.adaptive === undefined) return;
  const { targetWait: target, p95Wait: p95, busyPercent } = status.adaptive;
  for (const [kind, time = ''] of Object.entries({ target, p95 })) {
    const ms = parseDurationMs(time);
    if (ms !== undefined) set('arpeggio_pool_wait_seconds', { namespace, pool, kind }, ms / 1_000);
  }
  if (busyPercent !== undefined) set('arpeggio_pool_busy_ratio', { namespace, pool }, busyPercent / 100);
  const reason = status.lastDecision?.reason;
  if (reason !== undefined) set('arpeggio_pool_scaling_reason', { namespace, pool, reason }, 1);
}

/** Prometheus uses the labels `pod` and `node` for the operator's own pod. */
function setEjectionGauges({ metadata: { namespace, name: pool }, status }: WorkerPool, set: SetGauge): void {
  const { ejections = [] } = status ?? {};
  for (const each of ejections) {
    const labels = { namespace, pool, worker_pod: each.pod, worker_node: each.node, error_type: each.errorType };
    set('arpeggio_pool_pod_ejected', labels, Number(isEjected(each)));
  }
  for (const node of failingNodesOf(ejections).keys())
    set('arpeggio_pool_node_failing', { namespace, pool, worker_node: node }, 1);
}

function setGpuGauges({ metadata: { namespace, name: pool }, status = {} }: WorkerPool, set: SetGauge): void {
  for (const { pod, node, reason, error } of status.gpuFaults ?? [])
    set('arpeggio_pool_gpu_fault', { namespace, pool, worker_pod: pod, worker_node: node, reason, error }, 1);
  const { meanPercent, peakMemoryBytes } = status.gpuUse ?? {};
  set('arpeggio_pool_gpu_utilization_ratio', { namespace, pool }, meanPercent && meanPercent / 100);
  set('arpeggio_pool_gpu_memory_peak_bytes', { namespace, pool }, peakMemoryBytes);
}

function setBeatGauge({ metadata, status }: WorkerPool, set: SetGauge): void {
  const missed = status?.beat?.entries.reduce((sum, entry) => sum + entry.missed, 0);
  set('arpeggio_beat_missed_runs', { namespace: metadata.namespace, pool: metadata.name }, missed);
}

function conditionValueOf(conditionStatus: Condition['status']): number | undefined {
  return conditionStatus === 'Unknown' ? undefined : Number(conditionStatus === 'True');
}

function countWorkflows(workflows: readonly RunsWithStatus[], set: SetGauge): void {
  const counts = new Map<string, Map<string, number>>();
  for (const { namespace, runs, status } of workflows) {
    const ofNamespace = counts.get(namespace) ?? new Map<string, number>();
    const state = status?.state ?? 'Pending';
    counts.set(namespace, ofNamespace.set(state, (ofNamespace.get(state) ?? 0) + runs));
  }
  for (const [namespace, states] of counts)
    for (const [state, count] of states) set('arpeggio_workflows', { namespace, state }, count);
}

function countTasks(workflows: readonly RunsWithStatus[], set: SetGauge): void {
  for (const [namespace, all] of Map.groupBy(workflows, (each) => each.namespace)) {
    const live = all.filter(({ status }) => status?.finishedAt === undefined);
    const sumOf = (key: 'done' | 'running' | 'total'): number =>
      live.reduce((sum, { status }) => sum + (status?.[key] ?? 0), 0);
    const done = sumOf('done');
    const running = sumOf('running');
    const counts = { done, running, pending: Math.max(0, sumOf('total') - done - running) };
    for (const [state, count] of Object.entries(counts)) set('arpeggio_workflow_nodes', { namespace, state }, count);
  }
}
