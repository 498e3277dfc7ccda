// Initializes the counters and histograms of each queue, pool and namespace to zero. Prometheus sees no increase in a
// series that first appears with its first event, so `rate()` and alerts would miss that event.
import { scalingDecisionReasons } from '#core/resources/reasons.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { ClusterObjects } from './cluster-gauges.ts';
import type { LabelsOf, MetricOf } from './metrics.ts';
import { taskOutcomes } from './telemetry.ts';

/** Creates a series with the value 0, unless it exists. */
export type InitSeries = <Name extends MetricOf<'Counter'> | MetricOf<'Histogram'>>(
  name: Name,
  labels: LabelsOf<Name>,
) => void;

export const cacheCalls = ['hit', 'miss', 'bypassed'] as const;
export const cacheEntries = ['stored', 'refused', 'evicted'] as const;

const workflowOutcomes = ['succeeded', 'failed', 'cancelled', 'deadlineexceeded', 'invalid', 'specchanged', 'datalost'];

/** Initializes the series of all objects in the cluster. */
export function initSeries({ taskQueues, workerPools }: ClusterObjects, init: InitSeries): void {
  for (const { metadata, spec } of taskQueues) {
    const of = { namespace: metadata.namespace, queue: metadata.name };
    init('arpeggio_engine_dispatch_total', of);
    if (spec.unique !== undefined) init('arpeggio_queue_merged_total', of);
    if ((spec.perKey ?? spec.unique) !== undefined) init('arpeggio_queue_missing_key_total', of);
    for (const outcome of taskOutcomes) init('arpeggio_tasks_total', { ...of, outcome });
  }
  for (const namespace of new Set(taskQueues.map(({ metadata }) => metadata.namespace))) initNamespace(namespace, init);
  for (const pool of workerPools) initPool(pool, init);
}

function initNamespace(namespace: string, init: InitSeries): void {
  init('arpeggio_engine_data_losses_total', { namespace });
  init('arpeggio_engine_redispatch_total', { namespace });
  init('arpeggio_task_record_gaps_total', { namespace });
  init('arpeggio_history_lost_runs_total', { namespace });
  for (const outcome of cacheCalls) init('arpeggio_cache_calls_total', { namespace, outcome });
  for (const outcome of cacheEntries) init('arpeggio_cache_entries_total', { namespace, outcome });
  for (const outcome of workflowOutcomes) init('arpeggio_workflow_duration_seconds', { namespace, outcome });
}

function initPool({ metadata, spec }: WorkerPool, init: InitSeries): void {
  const of = { namespace: metadata.namespace, pool: metadata.name };
  init('arpeggio_pool_tasks_ended_total', of);
  init('arpeggio_pool_busy_seconds_total', of);
  const reasons = spec.autoscaling === undefined ? ['Fixed', 'Paused'] : Object.keys(scalingDecisionReasons);
  for (const reason of reasons)
    for (const direction of ['up', 'down']) init('arpeggio_pool_scale_decisions_total', { ...of, direction, reason });
  if (spec.autoscaling?.startAhead === undefined) return;
  for (const outcome of ['used', 'unused']) init('arpeggio_pool_ahead_guesses_total', { ...of, outcome });
  init('arpeggio_pool_ahead_saved_seconds_total', of);
  init('arpeggio_pool_ahead_wasted_seconds_total', of);
}
