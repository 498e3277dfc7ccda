// Initializes the counters and histograms of each queue, pool and namespace to zero. Prometheus sees no increase in a
// series that first appears with its first event, so `rate()` and alerts would miss that event.
import { scalingDecisionReasons } from '../resources/reasons.ts';
import type { WorkerPool } from '../resources/worker-pool.ts';
import type { ClusterObjects } from './cluster-gauges.ts';
import type { LabelsOf, MetricOf } from './metrics.ts';
import { taskOutcomes } from './telemetry.ts';

/** Creates a series with the value 0, unless it exists. */
export type BeginSeries = <Name extends MetricOf<'Counter'> | MetricOf<'Histogram'>>(
  name: Name,
  labels: LabelsOf<Name>,
) => void;

export const cacheCalls = ['hit', 'miss', 'bypassed'] as const;
export const cacheEntries = ['stored', 'refused', 'evicted'] as const;

const workflowEnds = ['succeeded', 'failed', 'cancelled', 'deadlineexceeded', 'invalid', 'specchanged', 'datalost'];

/** Initializes the series of all objects in the cluster. */
export function beginSeries({ taskQueues, workerPools }: ClusterObjects, begin: BeginSeries): void {
  for (const { metadata, spec } of taskQueues) {
    const of = { namespace: metadata.namespace, queue: metadata.name };
    begin('arpeggio_engine_dispatch_total', of);
    if (spec.unique !== undefined) begin('arpeggio_queue_merged_total', of);
    if ((spec.perKey ?? spec.unique) !== undefined) begin('arpeggio_queue_missing_key_total', of);
    for (const outcome of taskOutcomes) begin('arpeggio_tasks_total', { ...of, outcome });
  }
  for (const namespace of new Set(taskQueues.map(({ metadata }) => metadata.namespace)))
    beginNamespace(namespace, begin);
  for (const pool of workerPools) beginPool(pool, begin);
}

function beginNamespace(namespace: string, begin: BeginSeries): void {
  begin('arpeggio_engine_data_losses_total', { namespace });
  begin('arpeggio_engine_redispatch_total', { namespace });
  begin('arpeggio_task_record_gaps_total', { namespace });
  for (const outcome of cacheCalls) begin('arpeggio_cache_calls_total', { namespace, outcome });
  for (const outcome of cacheEntries) begin('arpeggio_cache_entries_total', { namespace, outcome });
  for (const outcome of workflowEnds) begin('arpeggio_workflow_duration_seconds', { namespace, outcome });
}

function beginPool({ metadata, spec }: WorkerPool, begin: BeginSeries): void {
  const of = { namespace: metadata.namespace, pool: metadata.name };
  begin('arpeggio_pool_tasks_ended_total', of);
  begin('arpeggio_pool_busy_seconds_total', of);
  const reasons = spec.autoscaling === undefined ? ['Fixed', 'Paused'] : Object.keys(scalingDecisionReasons);
  for (const reason of reasons)
    for (const direction of ['up', 'down']) begin('arpeggio_pool_scale_decisions_total', { ...of, direction, reason });
  if (spec.autoscaling?.startAhead === undefined) return;
  for (const outcome of ['used', 'unused']) begin('arpeggio_pool_ahead_guesses_total', { ...of, outcome });
  begin('arpeggio_pool_ahead_saved_seconds_total', of);
  begin('arpeggio_pool_ahead_wasted_seconds_total', of);
}
