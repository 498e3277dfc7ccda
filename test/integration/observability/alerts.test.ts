import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { dump } from 'js-yaml';
import { afterAll, expect, test } from 'vitest';
import type { CauseName } from '#core/reports/why/why.ts';
import { alertsFile, readAlerts, readBoardQueries } from '../../support/metric-queries.ts';

/** Prometheus' own tool judges the alerts and the queries of the board. */

const folder = mkdtempSync(join(tmpdir(), 'arpeggio-rules-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function promtool(command: string, name: string, content: object): { status: number | null; output: string } {
  const file = join(folder, name);
  writeFileSync(file, dump(content, { lineWidth: -1 }));
  const { status, stdout, stderr } = spawnSync('promtool', [...command.split(' '), file], { encoding: 'utf8' });
  return { status, output: `${stdout}${stderr}` };
}

const queue = 'namespace="a",queue="q"';
const pool = 'namespace="a",pool="p"';
const connection = 'namespace="a",connection="c"';
const server = `${connection},server="r:6379"`;
const schedule = 'namespace="a",schedule="s"';

interface Row {
  readonly alert: string;
  /** Each series with its values, one a minute, in promtool's notation. */
  readonly fires: Readonly<Record<string, string>>;
  readonly silent: Readonly<Record<string, string>>;
  readonly labels?: Readonly<Record<string, string>>;
}

const ofQueue = { namespace: 'a', queue: 'q' };
const ofPool = { namespace: 'a', pool: 'p' };

function troubleRow(alert: string, fires: CauseName, silent: CauseName): Row {
  const seriesOf = (cause: CauseName) => ({ [`arpeggio_trouble{namespace="a",name="n",cause="${cause}"}`]: '1x100' });
  return { alert, fires: seriesOf(fires), silent: seriesOf(silent), labels: { namespace: 'a' } };
}

const rows: readonly Row[] = [
  {
    alert: 'ArpeggioNoLeader',
    fires: { 'arpeggio_leader{instance="1"}': '0x100', 'arpeggio_leader{instance="2"}': '0x100' },
    // Another pod takes over.
    silent: { 'arpeggio_leader{instance="1"}': '1x50 0x50', 'arpeggio_leader{instance="2"}': '0x50 1x50' },
  },
  {
    alert: 'ArpeggioQueueNotReady',
    fires: { [`arpeggio_queue_condition{${queue},condition="Ready"}`]: '0x100' },
    silent: { [`arpeggio_queue_condition{${queue},condition="MessagesKept"}`]: '0x100' },
    labels: ofQueue,
  },
  {
    alert: 'ArpeggioRedisNearlyFull',
    fires: {
      [`arpeggio_redis_memory_used_bytes{${server}}`]: '80x100',
      [`arpeggio_redis_memory_limit_bytes{${server}}`]: '100x100',
    },
    silent: {
      [`arpeggio_redis_memory_used_bytes{${server}}`]: '79x100',
      [`arpeggio_redis_memory_limit_bytes{${server}}`]: '100x100',
      [`arpeggio_redis_memory_used_bytes{${connection},server="without-limit"}`]: '900x100',
    },
    labels: { namespace: 'a' },
  },
  {
    alert: 'ArpeggioWritesRefused',
    // The refusal begins one minute before the alerts are judged.
    fires: { [`arpeggio_connection_writes_refused{${connection}}`]: '0x88 1x10' },
    silent: { [`arpeggio_connection_writes_refused{${connection}}`]: '1x88 0x10' },
    labels: { namespace: 'a' },
  },
  {
    alert: 'ArpeggioTasksWaitLong',
    fires: {
      [`arpeggio_queue_oldest_age_seconds{${queue}}`]: '3601x100',
      [`arpeggio_queue_paused{${queue}}`]: '0x100',
    },
    silent: {
      [`arpeggio_queue_oldest_age_seconds{${queue}}`]: '3601x100',
      [`arpeggio_queue_paused{${queue}}`]: '1x100',
    },
    labels: ofQueue,
  },
  {
    alert: 'ArpeggioTasksWaitLong',
    fires: {
      [`arpeggio_queue_oldest_age_seconds{${queue}}`]: '3601x100',
      [`arpeggio_queue_parked{${queue},state="startable"}`]: '5x100',
      [`arpeggio_queue_parked{${queue},state="blocked"}`]: '5x100',
    },
    silent: {
      [`arpeggio_queue_oldest_age_seconds{${queue}}`]: '3599x100',
      [`arpeggio_queue_parked{${queue},state="blocked"}`]: '5x100',
    },
    labels: ofQueue,
  },
  {
    alert: 'ArpeggioTasksBlockQueue',
    // A storm of retries with a countdown leaves the queue empty now and then.
    fires: { 'arpeggio_trouble{namespace="a",kind="TaskQueue",name="q",cause="RetryStorm"}': '1x86 stale 1x13' },
    silent: {
      'arpeggio_trouble{namespace="a",kind="TaskQueue",name="q",cause="TaskRunsLong"}': '1x100',
      'arpeggio_trouble{namespace="a",kind="TaskQueue",name="q",cause="TaskOverdue"}': '_x87 1x13',
    },
    labels: { namespace: 'a' },
  },
  {
    alert: 'ArpeggioDeadLetters',
    fires: { [`arpeggio_queue_messages{${queue},state="dead"}`]: '1x100' },
    silent: { [`arpeggio_queue_messages{${queue},state="waiting"}`]: '1x100' },
    labels: ofQueue,
  },
  {
    alert: 'ArpeggioTasksFail',
    fires: {
      [`arpeggio_tasks_total{${queue},outcome="succeeded"}`]: '0+1x100',
      [`arpeggio_tasks_total{${queue},outcome="lost"}`]: '0+2x100',
    },
    silent: {
      [`arpeggio_tasks_total{${queue},outcome="succeeded"}`]: '0+1x100',
      [`arpeggio_tasks_total{${queue},outcome="retried"}`]: '0+9x100',
    },
    labels: ofQueue,
  },
  {
    alert: 'ArpeggioTaskFailsOften',
    fires: {
      'arpeggio_task_attempts_total{namespace="a",task="busy",outcome="succeeded"}': '0+9000x100',
      'arpeggio_task_attempts_total{namespace="a",task="pay",outcome="succeeded"}': '0+7x100',
      'arpeggio_task_attempts_total{namespace="a",task="pay",outcome="failed"}': '0+3x100',
    },
    silent: {
      'arpeggio_task_attempts_total{namespace="a",task="pay",outcome="succeeded"}': '0+95x100',
      'arpeggio_task_attempts_total{namespace="a",task="pay",outcome="failed"}': '0+5x100',
      'arpeggio_task_attempts_total{namespace="a",task="pay",outcome="retried"}': '0+90x100',
      'arpeggio_task_attempts_total{namespace="a",task="rare",outcome="failed"}': '0x77 1x22',
    },
    labels: { namespace: 'a' },
  },
  {
    alert: 'ArpeggioPoolNotReady',
    fires: { [`arpeggio_pool_condition{${pool},condition="Ready"}`]: '0x100' },
    silent: { [`arpeggio_pool_condition{${pool},condition="Ready"}`]: '1x50 0x10 1x40' },
    labels: ofPool,
  },
  {
    alert: 'ArpeggioReleaseFails',
    fires: {
      [`arpeggio_pool_release_failures{${pool},task="t",release="i:2",failed_before="0 of 9",state="Undone"}`]: '5x100',
    },
    silent: {
      [`arpeggio_pool_release_failures{${pool},task="t",release="i:2",failed_before="0 of 9",state="Undone"}`]: '5x10',
    },
    labels: ofPool,
  },
  {
    alert: 'ArpeggioPodsUnschedulable',
    fires: { [`arpeggio_pool_condition{${pool},condition="PodsSchedulable"}`]: '0x100' },
    silent: { [`arpeggio_pool_condition{${pool},condition="PodsSchedulable"}`]: '1x100' },
    labels: ofPool,
  },
  {
    alert: 'ArpeggioGpuUnusable',
    fires: { [`arpeggio_pool_gpu_fault{${pool},worker_pod="p",worker_node="n",reason="GpuLost",error="e"}`]: '1x100' },
    silent: { [`arpeggio_pool_condition{${pool},condition="GpusUsable"}`]: '1x100' },
    labels: ofPool,
  },
  {
    alert: 'ArpeggioPoolAtLimit',
    fires: { [`arpeggio_pool_at_limit{${pool}}`]: '1x100' },
    silent: { [`arpeggio_pool_at_limit{${pool}}`]: '0x100' },
    labels: ofPool,
  },
  {
    alert: 'ArpeggioRunsSkipped',
    // The alerts are judged at second 5,400.
    fires: { [`arpeggio_schedule_last_skip_timestamp_seconds{${schedule},reason="Missed"}`]: '5000x100' },
    silent: {
      [`arpeggio_schedule_last_skip_timestamp_seconds{${schedule},reason="Missed"}`]: '1000x100',
      [`arpeggio_schedule_last_skip_timestamp_seconds{${schedule},reason="Overlap"}`]: '5000x100',
    },
    labels: { namespace: 'a' },
  },
  {
    alert: 'ArpeggioSchedulesNotReady',
    fires: { 'arpeggio_schedules{namespace="a",state="Invalid"}': '1x100' },
    silent: { 'arpeggio_schedules{namespace="a",state="Suspended"}': '1x100' },
    labels: { namespace: 'a' },
  },
  troubleRow('ArpeggioScheduleStuck', 'ScheduleStuck', 'TimesSkipped'),
  troubleRow('ArpeggioScheduleFails', 'RunsFail', 'TimesSkipped'),
  {
    alert: 'ArpeggioArchiveFails',
    fires: { 'arpeggio_history_archive_up{namespace="a"}': '0x100' },
    silent: { 'arpeggio_history_archive_up{namespace="a"}': '1x87 0x13' },
    labels: { namespace: 'a' },
  },
  {
    alert: 'ArpeggioPastRunsLost',
    fires: { 'arpeggio_history_lost_runs_total{namespace="a"}': '0x70 3x30' },
    silent: { 'arpeggio_history_lost_runs_total{namespace="a"}': '0x10 3x90' },
    labels: { namespace: 'a' },
  },
  troubleRow('ArpeggioTemplateInvalid', 'TemplateInvalid', 'TemplateNotReady'),
  {
    alert: 'ArpeggioWorkflowsWait',
    fires: { 'arpeggio_workflows{namespace="a",state="TemplateNotFound"}': '1x100' },
    silent: { 'arpeggio_workflows{namespace="a",state="Suspended"}': '1x100' },
    labels: { namespace: 'a' },
  },
  troubleRow('ArpeggioBeatFails', 'BeatEntryFails', 'BeatNotSending'),
  troubleRow('ArpeggioBeatTaskFails', 'BeatTaskFails', 'BeatEntryFails'),
  {
    alert: 'ArpeggioBeatNotSending',
    fires: { [`arpeggio_pool_condition{${pool},condition="BeatSending"}`]: '0x100' },
    silent: { [`arpeggio_pool_condition{${pool},condition="BeatSending"}`]: '1x85 0x15' },
    labels: ofPool,
  },
  {
    alert: 'ArpeggioBeatMissedRuns',
    // The count rises while another operator takes over.
    fires: {
      [`arpeggio_beat_missed_runs{${pool},instance="1"}`]: '2x60',
      [`arpeggio_beat_missed_runs{${pool},instance="2"}`]: '_x61 3x40',
    },
    silent: { [`arpeggio_beat_missed_runs{${pool}}`]: '0x10 3x90' },
    labels: ofPool,
  },
  {
    alert: 'ArpeggioOperatorFails',
    fires: { 'arpeggio_reconcile_seconds_count{controller="workflow",outcome="failed"}': '0+1x100' },
    silent: {
      'arpeggio_reconcile_seconds_count{controller="workflow",outcome="failed"}': '0+1x100',
      'arpeggio_reconcile_seconds_count{controller="workflow",outcome="done"}': '0+9x100',
    },
    labels: { controller: 'workflow' },
  },
  {
    alert: 'ArpeggioOperatorSlow',
    fires: { 'nodejs_eventloop_lag_p99_seconds{instance="1"}': '2x100', 'arpeggio_leader{instance="1"}': '1x100' },
    // Another program, or one that stands by.
    silent: { 'nodejs_eventloop_lag_p99_seconds{instance="1"}': '2x100', 'arpeggio_leader{instance="1"}': '0x100' },
  },
  {
    alert: 'ArpeggioOperatorFull',
    fires: { 'arpeggio_workflows{namespace="a",state="OperatorFull"}': '1x100' },
    silent: { 'arpeggio_workflows{namespace="a",state="OperatorFull"}': '0x80 500x20' },
    labels: { namespace: 'a' },
  },
  {
    alert: 'ArpeggioDataApiUnavailable',
    fires: { 'aggregator_unavailable_apiservice{name="v1alpha1.data.arpeggio.dev"}': '1x100' },
    silent: {
      'aggregator_unavailable_apiservice{name="v1alpha1.data.arpeggio.dev"}': '0x88 1x2 0x10',
      'aggregator_unavailable_apiservice{name="v1beta1.metrics.k8s.io"}': '1x100',
    },
  },
];

test('each Prometheus alert fires on its condition, and stays silent in a similar healthy situation', () => {
  expect([...new Set(rows.map(({ alert }) => alert))]).toEqual(readAlerts().map(({ alert }) => alert));
  const leads = { 'arpeggio_leader{instance="0"}': '1x100' };
  const tests = rows.flatMap(({ alert, fires, silent, labels = {} }) =>
    [true, false].map((isFiring) => {
      const series = { ...(alert === 'ArpeggioNoLeader' ? {} : leads), ...(isFiring ? fires : silent) };
      return {
        name: `${alert} ${isFiring ? 'fires' : 'is silent'}`,
        interval: '1m',
        input_series: Object.entries(series).map(([name, values]) => ({ series: name, values })),
        promql_expr_test: [
          {
            expr: `count by (namespace, queue, pool, controller) (ALERTS{alertname="${alert}",alertstate="firing"})`,
            eval_time: '90m',
            exp_samples: isFiring ? [{ labels: labelText(labels), value: 1 }] : [],
          },
        ],
      };
    }),
  );
  const judged = promtool('test rules', 'tests.yaml', { rule_files: [alertsFile], evaluation_interval: '1m', tests });
  expect(judged).toEqual({ status: 0, output: expect.stringContaining('SUCCESS') as string });
});

test.each([
  ['750x10', 'At the current growth rate it will be full in 12m 30s.'],
  ['_x10', 'Its memory usage is not growing.'],
])('the alert of a nearly full Redis says how much time is left: %s', (seconds, description) => {
  const series = { used_bytes: '85x10', limit_bytes: '100x10', full_in_seconds: seconds };
  const input = Object.entries(series).map(([name, values]) => ({
    series: `arpeggio_redis_memory_${name}{${server}}`,
    values,
  }));
  const summary = 'The Redis at r:6379 of connection c in a uses 85% of its maxmemory.';
  const expected = {
    exp_labels: { severity: 'warning', namespace: 'a', connection: 'c', server: 'r:6379' },
    exp_annotations: { summary, description },
  };
  const check = { eval_time: '5m', alertname: 'ArpeggioRedisNearlyFull', exp_alerts: [expected] };
  const tests = [{ interval: '1m', input_series: input, alert_rule_test: [check] }];
  const judged = promtool('test rules', 'time-left.yaml', { rule_files: [alertsFile], tests });
  expect(judged).toEqual({ status: 0, output: expect.stringContaining('SUCCESS') as string });
});

function labelText(labels: Readonly<Record<string, string>>): string {
  return `{${Object.entries(labels)
    .map(([name, value]) => `${name}="${value}"`)
    .join(',')}}`;
}

test('Prometheus accepts every query of the Grafana dashboard', () => {
  const rules = readBoardQueries().map((expr, index) => ({ record: `query_${index}`, expr }));
  expect(rules.length).toBeGreaterThan(12);
  const judged = promtool('check rules', 'board.yaml', { groups: [{ name: 'board', rules }] });
  expect(judged).toEqual({ status: 0, output: expect.stringContaining(`${rules.length} rules found`) as string });
});
