import { describe, expect, test } from 'vitest';
import { Charges } from '#core/reports/cost/charges.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import { setClusterGauges, type ClusterObjects } from '#core/reports/telemetry/cluster-gauges.ts';
import { metricLabels, metrics } from '#core/reports/telemetry/metrics.ts';
import { setScheduleGauges } from '#core/reports/telemetry/schedule-gauges.ts';
import { setTroubleGauges } from '#core/reports/telemetry/trouble-gauges.ts';
import { PrometheusMetrics } from '#io/telemetry/prometheus.ts';

const nowMs = Date.parse('2026-01-01T00:10:00Z');

const attempt = {
  id: 'a',
  task: 'train',
  queue: 'gpu',
  retries: 0,
  at: { pod: 'p', pool: 'gpu', revision: 'r', image: 'i' },
  beganAtMs: 0,
  endedAtMs: 1_500,
  waitedMs: 20,
  isWaitEstimated: true,
  error: undefined,
  untilMs: undefined,
  state: 'Succeeded',
} as const;

const skip = { reason: 'Missed', count: 2, lastTime: '2026-01-01T00:00:00Z', skippedAt: '2026-01-01T00:05:00Z' };
const schedule = {
  metadata: { namespace: 'team', name: 'nightly' },
  status: { state: 'Scheduled', nextRun: '2026-01-01T01:09:00+01:00', lastSuccess: skip.lastTime, skips: [skip] },
} as CronWorkflow;

const objects = {
  taskQueues: [
    {
      metadata: { namespace: 'team', name: 'gpu' },
      spec: { connection: 'arpeggio', paused: true },
      status: {
        waiting: 3,
        held: 7,
        inFlight: 2,
        oldestSince: '2026-01-01T00:00:00Z',
        conditions: [
          { type: 'Ready', status: 'False' },
          { type: 'MessagesKept', status: 'Unknown' },
        ],
      },
    },
    { metadata: { namespace: 'team', name: 'new' }, spec: { connection: 'arpeggio' } },
  ],
  workerPools: [
    {
      metadata: { namespace: 'team', name: 'gpu' },
      spec: {},
      status: {
        replicas: 2,
        readyReplicas: 1,
        slots: { busy: 1, free: 3 },
        lastDecision: { replicas: 4, reason: 'Demand' },
        adaptive: { targetWait: '30s', p95Wait: '4.5s', busyPercent: 62 },
        podStart: { usual: '61.5s', latest: ['61.5s'] },
        deviceTime: { busySeconds: 90, idleSeconds: 10, unknownSeconds: 0 },
        beat: { entries: [{ missed: 2 }, { missed: 3 }] },
        conditions: [
          { type: 'PodsSchedulable', status: 'True' },
          { type: 'ScalingLimited', status: 'True', reason: 'TooManyReplicas' },
        ],
      },
    },
  ],
  workflows: ['Running', 'Running', undefined].map((state) => ({
    metadata: { namespace: 'team' },
    status: { state, total: 6, done: 1, running: 2 },
  })),
} as unknown as ClusterObjects;

const scraped = (of: PrometheusMetrics, what = objects): Promise<string> =>
  of.text((set) => setClusterGauges(what, nowMs, set));

/** The series of the product, without comments and the metrics of Node. */
const seriesIn = (text: string): string[] => text.split('\n').filter((line) => line.startsWith('arpeggio_'));

describe("the operator's Prometheus metrics", () => {
  test("report the same values as the objects' statuses, and omit unknown values", async () => {
    const series = seriesIn(await scraped(new PrometheusMetrics())).filter(
      (line) => !/^arpeggio_(leader|engine_status_bytes)/.test(line),
    );
    expect(series.toSorted()).toEqual(
      [
        'arpeggio_queue_messages{namespace="team",queue="gpu",state="waiting"} 3',
        'arpeggio_queue_messages{namespace="team",queue="gpu",state="held"} 7',
        'arpeggio_queue_messages{namespace="team",queue="gpu",state="in_flight"} 2',
        'arpeggio_queue_oldest_age_seconds{namespace="team",queue="gpu"} 600',
        'arpeggio_queue_paused{namespace="team",queue="gpu"} 1',
        'arpeggio_queue_paused{namespace="team",queue="new"} 0',
        'arpeggio_queue_condition{namespace="team",queue="gpu",condition="Ready"} 0',
        'arpeggio_pool_replicas{namespace="team",pool="gpu",kind="desired"} 4',
        'arpeggio_pool_replicas{namespace="team",pool="gpu",kind="existing"} 2',
        'arpeggio_pool_replicas{namespace="team",pool="gpu",kind="ready"} 1',
        'arpeggio_pool_slots{namespace="team",pool="gpu",state="busy"} 1',
        'arpeggio_pool_slots{namespace="team",pool="gpu",state="free"} 3',
        'arpeggio_pool_device_seconds{namespace="team",pool="gpu",state="busy"} 90',
        'arpeggio_pool_pod_start_seconds{namespace="team",pool="gpu"} 61.5',
        'arpeggio_pool_device_seconds{namespace="team",pool="gpu",state="idle"} 10',
        'arpeggio_pool_device_seconds{namespace="team",pool="gpu",state="unknown"} 0',
        'arpeggio_pool_condition{namespace="team",pool="gpu",condition="PodsSchedulable"} 1',
        'arpeggio_pool_condition{namespace="team",pool="gpu",condition="ScalingLimited"} 1',
        'arpeggio_beat_missed_runs{namespace="team",pool="gpu"} 5',
        'arpeggio_pool_wait_seconds{namespace="team",pool="gpu",kind="target"} 30',
        'arpeggio_pool_wait_seconds{namespace="team",pool="gpu",kind="p95"} 4.5',
        'arpeggio_pool_busy_ratio{namespace="team",pool="gpu"} 0.62',
        'arpeggio_pool_scaling_reason{namespace="team",pool="gpu",reason="Demand"} 1',
        'arpeggio_pool_at_limit{namespace="team",pool="gpu"} 1',
        'arpeggio_broker_up{namespace="team",connection="arpeggio"} 1',
        'arpeggio_workflow_nodes{namespace="team",state="done"} 3',
        'arpeggio_workflow_nodes{namespace="team",state="running"} 6',
        'arpeggio_workflow_nodes{namespace="team",state="pending"} 9',
        'arpeggio_workflows{namespace="team",state="Running"} 2',
        'arpeggio_workflows{namespace="team",state="Pending"} 1',
      ].toSorted(),
    );
  });

  test('count a loss of Redis data once, however often the status is written afterwards', async () => {
    const prometheus = new PrometheusMetrics();
    const status = { lost: { times: 1, sentAgain: 3, runAgain: 2 } };
    prometheus.statusWritten('team', status, {});
    prometheus.statusWritten('team', status, status);
    prometheus.statusWritten('team', {}, status);
    const series = seriesIn(await scraped(prometheus));
    expect(series).toContain('arpeggio_engine_data_losses_total{namespace="team"} 1');
    expect(series).toContain('arpeggio_engine_redispatch_total{namespace="team"} 5');
  });

  test('report a broker as down only when the depth of none of its queues is known', async () => {
    const unread = objects.taskQueues.map((queue) => ({ ...queue, status: {} }));
    const upOf = async (taskQueues: ClusterObjects['taskQueues']): Promise<string | undefined> =>
      /^arpeggio_broker_up.* (\d)$/m.exec(await scraped(new PrometheusMetrics(), { ...objects, taskQueues }))?.[1];
    expect([await upOf(unread), await upOf([...objects.taskQueues, ...unread])]).toEqual(['0', '1']);
  });

  test('drop the series of deleted objects, also while two Prometheus servers scrape at once', async () => {
    const prometheus = new PrometheusMetrics();
    const both = await Promise.all([scraped(prometheus), scraped(prometheus)]);
    expect(seriesIn(both[0])).toEqual(seriesIn(both[1]));
    expect(both[0]).toContain('queue="gpu"');
    const none = { taskQueues: [], workerPools: [], workflows: [] };
    expect(await scraped(prometheus, none)).not.toContain('queue="gpu"');
  });

  test('combine tasks into one series once the limit on distinct task names is reached', async () => {
    const prometheus = new PrometheusMetrics(1);
    for (const task of ['first', 'second', 'third']) prometheus.attemptsEnded('team', task, [attempt]);
    expect(seriesIn(await scraped(prometheus)).filter((line) => line.includes('attempt_run_seconds_sum'))).toEqual([
      'arpeggio_task_attempt_run_seconds_sum{namespace="team",task="first"} 1.5',
      'arpeggio_task_attempt_run_seconds_sum{namespace="team",task="(other)"} 3',
    ]);
  });

  test('never have labels outside the allowed set', async () => {
    const prometheus = new PrometheusMetrics();
    const queue = { namespace: 'team', name: 'gpu' };
    prometheus.tasksSent(queue, 2);
    prometheus.taskEnded(queue, 'retried', 0.2);
    prometheus.taskEnded(queue, 'lost', undefined);
    prometheus.workflowEnded('team', 'Failed', 3);
    prometheus.workDone(queue, { ended: 2, workedMs: 1_500 });
    prometheus.poolScaled(queue, 'up', 'Demand');
    prometheus.predictionEnded(queue, { isUsed: true, pods: 1, savedMs: 60_000, wastedMs: 5_000 });
    prometheus.reconciled('workflow', 'done', 0.01);
    prometheus.apiResponded('GET', 200);
    prometheus.apiResponded('GET', undefined);
    prometheus.watchFailed('workflows');
    prometheus.watchLagged('workflows', 0.1);
    prometheus.taskRan(queue, 1, 2);
    prometheus.attemptsEnded('team', 'train', [{ ...attempt, batch: { size: 2, limit: 4 } }]);
    prometheus.recordRead('team', 0);
    const charges = new Charges();
    charges.ofPool('gpu').gpus.runsIdle = 2_000;
    charges.ofStep('run', 1, 'train').gpuIdleMs = 2_000;
    prometheus.costCharged('team', charges);
    prometheus.cacheUsed('team', { hit: 1, miss: 1, bypassed: 0, stored: 1, refused: 0, evicted: 0 });
    prometheus.depthsRead('team', 0.001);
    prometheus.callsMerged(queue, 2);
    prometheus.keysMissing(queue, 4);
    prometheus.statusWritten('team', {}, undefined);
    const ofSchedules = await prometheus.text((set) => {
      setScheduleGauges([schedule], nowMs, set);
      const separatedByHeader = [{ task: 'train', header: 'sent_at', calls: 25 }];
      const keyed = objects.taskQueues.map((each) => ({
        ...each,
        status: { parked: 5, startable: 2, separatedByHeader },
      }));
      const ejection = {
        node: 'n1',
        state: 'Ejected',
        reason: 'FatalError',
        task: 'train',
        errorType: 'Boom',
      } as const;
      const ejections = ['a', 'b'].map((pod) => ({ ...ejection, pod, at: '', count: 1, restarts: 0 }));
      const gpuFaults = [{ pod: 'a', node: 'n1', reason: 'GpuLost' as const, error: 'lost', takesTasks: true }];
      const gpuUse = { meanPercent: 0, peakMemoryBytes: 0, sampledSeconds: 2, untouchedSeconds: 2, since: '' };
      const workerPools = objects.workerPools.map((each) => ({ ...each, status: { ejections, gpuFaults, gpuUse } }));
      setClusterGauges({ taskQueues: keyed, workerPools, workflows: [] }, nowMs, set);
      const counts = { failed: 5, total: 5 };
      const tasks = [{ name: 'train', errorType: 'Boom', lastFailedAt: '', ...counts, before: counts }];
      const releaseHealth = { release: 'b', image: 'model:2', verdict: 'Undone' as const, tasks };
      setTroubleGauges({ pools: workerPools.map((each) => ({ ...each, status: { releaseHealth } })) }, set);
      setTroubleGauges(
        { schedules: [{ ...schedule, spec: {}, status: { failing: { runs: 2, workflow: 'w', message: '' } } }] },
        set,
      );
    });
    const series = seriesIn(ofSchedules + (await scraped(prometheus)));
    expect(series).toContain('arpeggio_queue_parked{namespace="team",queue="gpu",state="blocked"} 3');
    expect(series).toContain('arpeggio_queue_missing_key_total{namespace="team",queue="gpu"} 4');
    expect(series).toContain('arpeggio_queue_separated_calls{namespace="team",queue="gpu",task="train"} 25');
    expect(series).toContain('arpeggio_schedule_overdue_seconds{namespace="team"} 60');
    expect(series).toContain('arpeggio_engine_dispatch_total{namespace="team",queue="gpu"} 2');
    expect(series).toContain('arpeggio_task_seconds_count{namespace="team",queue="gpu"} 1');
    expect(series).toContain('arpeggio_cost_gpu_seconds_total{namespace="team",pool="gpu",state="runs_idle"} 2');
    expect(series).toContain('arpeggio_cost_task_gpu_seconds_total{namespace="team",task="train",state="idle"} 2');
    expect(series).toContain('arpeggio_pool_busy_seconds_total{namespace="team",pool="gpu"} 1.5');
    expect(series).toContain('arpeggio_apiserver_requests_total{method="GET",code="none"} 1');
    const names = new Set(series.flatMap((line) => [...line.matchAll(/(\w+)="/g)].map(([, name = '']) => name)));
    expect([...names].filter((name) => name !== 'le' && !(name in metricLabels))).toEqual([]);
    const seen = new Set(series.map((line) => line.replace(/(_bucket|_sum|_count)?[{ ].*/, '')));
    // Only the program itself knows its namespaces, its connections and the sizes of its queues.
    expect(Object.keys(metrics).filter((name) => !seen.has(name))).toEqual([
      'arpeggio_operator_namespace',
      'arpeggio_queue_workers',
      'arpeggio_redis_memory_used_bytes',
      'arpeggio_redis_memory_limit_bytes',
      'arpeggio_redis_memory_full_in_seconds',
      'arpeggio_connection_writes_refused',
      'arpeggio_history_archive_up',
      'arpeggio_history_archive_waiting_runs',
      'arpeggio_history_lost_runs_total',
      'arpeggio_workqueue_depth',
      'arpeggio_workqueue_oldest_seconds',
    ]);
  });
});
