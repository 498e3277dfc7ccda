// The operator's Prometheus metrics: implements `Telemetry` with counters and histograms, and renders them for a scrape
// together with gauges that are computed at that moment.
import type { KeptStatus } from '#core/resources/trimmed.ts';
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from 'prom-client';
import { addBatchCounts, batchCountsOf, type BatchCounts } from '#core/tasks/attempts/aggregate/batch-counts.ts';
import type { EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { countedOutcomeOf, countedOutcomes } from '#core/tasks/attempts/aggregate/tally.ts';
import { costParts, type Charges, type CostPart } from '#core/reports/cost/charges.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { PredictionOutcome } from '#core/pools/scaling/ahead/prediction.ts';
import type { SetGauge } from '#core/reports/telemetry/cluster-gauges.ts';
import { cacheCalls, cacheEntries, type InitSeries } from '#core/reports/telemetry/initial-series.ts';
import { metrics, type LabelsOf, type MetricLabel, type MetricOf } from '#core/reports/telemetry/metrics.ts';
import { TaskLabels } from '#core/reports/telemetry/task-labels.ts';
import type { CacheUsage, NamespacedName, TaskOutcome, Telemetry } from '#core/reports/telemetry/telemetry.ts';

/**
 * How often Node samples the lag of its event loop. The measured lag is never below this, and a shorter interval would
 * wake an idle operator more often.
 */
const LAG_SAMPLE_INTERVAL_MS = 20;

/** The labels of one series, such as the names of a namespace and a queue. */
export type SeriesLabels = Partial<Record<MetricLabel, string | number>>;

type TaskSeries = LabelsOf<'arpeggio_task_attempt_run_seconds'>;

const taskCosts = ['arpeggio_cost_task_slot_seconds_total', 'arpeggio_cost_task_gpu_seconds_total'] as const;

/** The response codes of the API server on which people set alerts. */
const failureCodes = ['none', '401', '403', '429', '500', '503', '504'];

const costStates: Readonly<Record<CostPart, string>> = {
  runs: 'runs',
  runsIdle: 'runs_idle',
  plainTasks: 'plain_tasks',
  unclaimed: 'unclaimed',
  unknown: 'unknown',
};

export class PrometheusMetrics implements Telemetry {
  readonly #registry = new Registry();
  readonly #gauges = new Map<string, Gauge>();
  readonly #counters = new Map<string, Counter>();
  readonly #histograms = new Map<string, Histogram>();
  readonly #taskLabels: TaskLabels;
  /** The histogram series that `begin` has created. The library would reset one that is created again. */
  readonly #initialisedSeries = new Map<string, SeriesLabels>();
  readonly #methods = new Set<string>();

  /** `taskNames`: how many distinct task names each namespace may have in labels. */
  constructor(taskNames?: number) {
    this.#taskLabels = new TaskLabels(taskNames);
    const registers = [this.#registry];
    for (const [name, metric] of Object.entries(metrics)) {
      const options = { name, help: metric.help, labelNames: [...metric.labels], registers };
      if (metric.type === 'Gauge') this.#gauges.set(name, new Gauge(options));
      else if (metric.type === 'Counter') this.#counters.set(name, new Counter(options));
      else this.#histograms.set(name, new Histogram({ ...options, buckets: [...metric.buckets] }));
    }
    collectDefaultMetrics({ register: this.#registry, eventLoopMonitoringPrecision: LAG_SAMPLE_INTERVAL_MS });
  }

  get contentType(): string {
    return this.#registry.contentType;
  }

  /**
   * Renders all metrics in the text format of Prometheus. `fill` sets the gauges; those that it does not set are
   * omitted.
   */
  async text(fill: (set: SetGauge) => void): Promise<string> {
    for (const gauge of this.#gauges.values()) gauge.reset();
    fill((name, labels, value) => {
      if (value !== undefined) this.#gauges.get(name)?.set(labels, value);
    });
    return this.#registry.metrics();
  }

  /** Creates a series with the value 0. For a histogram, call it before each observation too. */
  readonly begin: InitSeries = (name, labels) => {
    this.#counters.get(name)?.inc(labels, 0);
    const histogram = this.#histograms.get(name);
    if (histogram === undefined) return;
    const key = [name, ...Object.values(labels)].join(' ');
    if (!this.#initialisedSeries.has(key)) histogram.zero(labels);
    this.#initialisedSeries.set(key, labels);
  };

  /** Removes the series of deleted objects. Otherwise they would pile up forever, since names come and go. */
  async forget(isDeleted: (labels: SeriesLabels) => boolean): Promise<void> {
    for (const metric of [...this.#counters.values(), ...this.#histograms.values()]) {
      const { name, values } = await metric.get();
      // A histogram has several series with the same labels. Take one of them.
      const series = values.filter((each) => !('metricName' in each) || each.metricName === `${name}_count`);
      for (const { labels } of series) if (isDeleted(labels)) metric.remove(labels);
    }
    for (const [key, labels] of this.#initialisedSeries) if (isDeleted(labels)) this.#initialisedSeries.delete(key);
  }

  tasksSent({ namespace, name }: NamespacedName, count: number): void {
    this.#count('arpeggio_engine_dispatch_total', { namespace, queue: name }, count);
  }

  taskEnded({ namespace, name }: NamespacedName, outcome: TaskOutcome, seconds: number | undefined): void {
    this.#count('arpeggio_tasks_total', { namespace, queue: name, outcome }, 1);
    if (seconds !== undefined) this.#observe('arpeggio_task_seconds', { namespace, queue: name }, seconds);
  }

  taskRan({ namespace, name }: NamespacedName, waitedSeconds: number, ranSeconds: number): void {
    this.#observe('arpeggio_task_wait_seconds', { namespace, queue: name }, waitedSeconds);
    this.#observe('arpeggio_task_run_seconds', { namespace, queue: name }, ranSeconds);
  }

  attemptsEnded(namespace: string, name: string, attempts: readonly EndedAttempt[]): void {
    const labels = this.#labelsOfTask(namespace, name);
    const byOutcome = Map.groupBy(attempts, ({ state }) => countedOutcomeOf(state));
    // Also increments by 0: Prometheus sees no increase in a series that begins with the first failure.
    for (const outcome of countedOutcomes)
      this.#count('arpeggio_task_attempts_total', { ...labels, outcome }, byOutcome.get(outcome)?.length ?? 0);
    let batching: BatchCounts | undefined;
    for (const { state, beganAtMs, endedAtMs, waitedMs, batch } of attempts) {
      if (state === 'Succeeded')
        this.#observe('arpeggio_task_attempt_run_seconds', labels, (endedAtMs - beganAtMs) / 1_000);
      if (waitedMs !== undefined) this.#observe('arpeggio_task_attempt_wait_seconds', labels, waitedMs / 1_000);
      if (batch !== undefined) batching = addBatchCounts(batching, batchCountsOf(batch));
    }
    if (batching !== undefined) this.#countBatches(labels, batching);
  }

  #countBatches(labels: TaskSeries, { batches, split, calls, capacity }: BatchCounts): void {
    this.#count('arpeggio_task_batches_total', { ...labels, outcome: 'whole' }, batches - split);
    this.#count('arpeggio_task_batches_total', { ...labels, outcome: 'split' }, split);
    this.#count('arpeggio_task_batch_calls_total', labels, calls);
    this.#count('arpeggio_task_batch_capacity_total', labels, capacity);
  }

  recordRead(namespace: string, gaps: number): void {
    this.#count('arpeggio_task_record_gaps_total', { namespace }, gaps);
  }

  costCharged(namespace: string, charges: Charges): void {
    for (const [pool, { slots, gpus }] of charges.pools) {
      const hasGpus = costParts.some((part) => gpus[part] > 0);
      for (const part of pool === '' ? [] : costParts) {
        const labels = { namespace, pool, state: costStates[part] };
        this.#count('arpeggio_cost_slot_seconds_total', labels, slots[part] / 1_000);
        if (hasGpus) this.#count('arpeggio_cost_gpu_seconds_total', labels, gpus[part] / 1_000);
      }
    }
    for (const [name, { slotMs, slotIdleMs, gpuMs, gpuIdleMs }] of charges.byTask()) {
      const labels = this.#labelsOfTask(namespace, name);
      this.#countTaskCost('arpeggio_cost_task_slot_seconds_total', labels, slotMs, slotIdleMs);
      if (gpuMs + gpuIdleMs > 0) this.#countTaskCost('arpeggio_cost_task_gpu_seconds_total', labels, gpuMs, gpuIdleMs);
    }
  }

  cacheUsed(namespace: string, use: CacheUsage): void {
    for (const outcome of cacheCalls) this.#count('arpeggio_cache_calls_total', { namespace, outcome }, use[outcome]);
    for (const outcome of cacheEntries)
      this.#count('arpeggio_cache_entries_total', { namespace, outcome }, use[outcome]);
  }

  statusWritten(namespace: string, status: WorkflowStatus, earlier: KeptStatus | undefined): void {
    this.#observe('arpeggio_engine_status_bytes', {}, Buffer.byteLength(JSON.stringify(status)));
    const increase = (key: keyof NonNullable<WorkflowStatus['lost']>): number =>
      Math.max(0, (status.lost?.[key] ?? 0) - (earlier?.lost?.[key] ?? 0));
    // Also increments by 0: Prometheus sees no increase in a series that begins with the first loss.
    this.#count('arpeggio_engine_data_losses_total', { namespace }, increase('times'));
    this.#count('arpeggio_engine_redispatch_total', { namespace }, increase('sentAgain') + increase('runAgain'));
  }

  depthsRead(namespace: string, seconds: number): void {
    this.#observe('arpeggio_broker_poll_seconds', { namespace }, seconds);
  }

  callsMerged({ namespace, name: queue }: NamespacedName, count: number): void {
    this.#count('arpeggio_queue_merged_total', { namespace, queue }, count);
  }

  keysMissing({ namespace, name: queue }: NamespacedName, count: number): void {
    this.#count('arpeggio_queue_missing_key_total', { namespace, queue }, count);
  }

  workflowEnded(namespace: string, state: string, seconds: number): void {
    const labels = { namespace, outcome: state.toLowerCase() };
    this.begin('arpeggio_workflow_duration_seconds', labels);
    this.#observe('arpeggio_workflow_duration_seconds', labels, seconds);
  }

  pastRunsLost(namespace: string, count: number): void {
    this.#count('arpeggio_history_lost_runs_total', { namespace }, count);
  }

  workDone(
    { namespace, name: pool }: NamespacedName,
    { ended, workedMs }: { readonly ended: number; readonly workedMs: number },
  ): void {
    this.#count('arpeggio_pool_tasks_ended_total', { namespace, pool }, ended);
    this.#count('arpeggio_pool_busy_seconds_total', { namespace, pool }, workedMs / 1_000);
  }

  poolScaled({ namespace, name: pool }: NamespacedName, direction: 'up' | 'down', reason: string): void {
    this.#count('arpeggio_pool_scale_decisions_total', { namespace, pool, direction, reason }, 1);
  }

  predictionEnded({ namespace, name: pool }: NamespacedName, { isUsed, savedMs, wastedMs }: PredictionOutcome): void {
    this.#count('arpeggio_pool_ahead_guesses_total', { namespace, pool, outcome: 'used' }, Number(isUsed));
    this.#count('arpeggio_pool_ahead_guesses_total', { namespace, pool, outcome: 'unused' }, Number(!isUsed));
    this.#count('arpeggio_pool_ahead_saved_seconds_total', { namespace, pool }, savedMs / 1_000);
    this.#count('arpeggio_pool_ahead_wasted_seconds_total', { namespace, pool }, wastedMs / 1_000);
  }

  reconciled(controller: string, outcome: 'done' | 'failed', seconds: number): void {
    for (const each of ['done', 'failed']) this.begin('arpeggio_reconcile_seconds', { controller, outcome: each });
    this.#observe('arpeggio_reconcile_seconds', { controller, outcome }, seconds);
  }

  apiResponded(method: string, code: number | undefined): void {
    if (!this.#methods.has(method))
      for (const each of failureCodes) this.begin('arpeggio_apiserver_requests_total', { method, code: each });
    this.#methods.add(method);
    this.#count('arpeggio_apiserver_requests_total', { method, code: code === undefined ? 'none' : String(code) }, 1);
  }

  watchBegan(resource: string): void {
    this.begin('arpeggio_watch_restarts_total', { resource });
  }

  watchFailed(resource: string): void {
    this.#count('arpeggio_watch_restarts_total', { resource }, 1);
  }

  watchLagged(resource: string, seconds: number): void {
    this.#observe('arpeggio_watch_lag_seconds', { resource }, seconds);
  }

  #labelsOfTask(namespace: string, name: string): TaskSeries {
    const { task, replaced } = this.#taskLabels.labelOf(namespace, name, performance.now());
    if (replaced !== undefined) this.#forgetTask({ namespace, task: replaced });
    return { namespace, task };
  }

  #countTaskCost(name: (typeof taskCosts)[number], labels: TaskSeries, runningMs: number, idleMs: number): void {
    this.#count(name, { ...labels, state: 'running' }, runningMs / 1_000);
    this.#count(name, { ...labels, state: 'idle' }, idleMs / 1_000);
  }

  #forgetTask(labels: TaskSeries): void {
    for (const name of taskCosts)
      for (const state of ['running', 'idle']) this.#counters.get(name)?.remove({ ...labels, state });
    for (const outcome of countedOutcomes)
      this.#counters.get('arpeggio_task_attempts_total')?.remove({ ...labels, outcome });
    this.#histograms.get('arpeggio_task_attempt_run_seconds')?.remove(labels);
    this.#histograms.get('arpeggio_task_attempt_wait_seconds')?.remove(labels);
    this.#forgetBatches(labels);
  }

  #forgetBatches(labels: TaskSeries): void {
    for (const outcome of ['whole', 'split'])
      this.#counters.get('arpeggio_task_batches_total')?.remove({ ...labels, outcome });
    this.#counters.get('arpeggio_task_batch_calls_total')?.remove(labels);
    this.#counters.get('arpeggio_task_batch_capacity_total')?.remove(labels);
  }

  #count<Name extends MetricOf<'Counter'>>(name: Name, labels: LabelsOf<Name>, by: number): void {
    this.#counters.get(name)?.inc(labels, by);
  }

  #observe<Name extends MetricOf<'Histogram'>>(name: Name, labels: LabelsOf<Name>, value: number): void {
    this.#histograms.get(name)?.observe(labels, value);
  }
}
