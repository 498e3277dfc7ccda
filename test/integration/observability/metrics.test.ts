import { spawnSync } from 'node:child_process';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { startTestOperator } from '../../support/operator.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

let lab: WorkflowLab;
let operator: RunningOperator;

beforeAll(async () => {
  lab = await openWorkflowLab('metrics');
  operator = await startTestOperator(lab.chart, { environment: { ARPEGGIO_METRICS_PORT: '0' } });
});
afterAll(async () => {
  await operator.stop();
  await lab.stop();
});

const scrape = async (path = '/metrics'): Promise<string> =>
  (await fetch(`http://127.0.0.1:${String(operator.metricsPort)}${path}`)).text();

test("the operator's metrics count the tasks of a Workflow by queue and outcome, and pass promtool's checks", async () => {
  await lab.space.create('Workflow', 'counted', {
    chain: [
      {
        group: [
          { task: 'square', args: [2] },
          { task: 'square', args: [3] },
        ],
      },
      { task: 'fail', immutable: true, retry: { maxRetries: 1, backoff: '1ms' } },
    ],
  });
  await lab.untilState('counted', 'Failed');
  const of = 'namespace="metrics",queue="default"';
  const series = [
    'arpeggio_leader 1',
    'arpeggio_broker_up{namespace="metrics",connection="arpeggio"} 1',
    'arpeggio_engine_data_losses_total{namespace="metrics"} 0',
    `arpeggio_engine_dispatch_total{${of}} 4`,
    `arpeggio_tasks_total{${of},outcome="succeeded"} 2`,
    `arpeggio_tasks_total{${of},outcome="retried"} 1`,
    `arpeggio_tasks_total{${of},outcome="failed"} 1`,
    `arpeggio_tasks_total{${of},outcome="lost"} 0`,
    `arpeggio_task_seconds_count{${of}} 4`,
    'arpeggio_workflow_duration_seconds_count{namespace="metrics",outcome="failed"} 1',
    'arpeggio_workflows{namespace="metrics",state="Failed"} 1',
  ];
  let text = '';
  const missing = async (): Promise<string[]> => {
    text = await scrape();
    return series.filter((line) => !text.includes(`${line}\n`));
  };
  await expect.poll(missing).toEqual([]);
  const valueOf = (name: string): number => Number(text.split(`\n${name} `)[1]?.split('\n')[0]);
  // At most two tasks ran at a time.
  expect(
    valueOf('arpeggio_workflow_duration_seconds_sum{namespace="metrics",outcome="failed"}'),
  ).toBeGreaterThanOrEqual(valueOf(`arpeggio_task_seconds_sum{${of}}`) / 2);
  expect(text).toMatch(/arpeggio_apiserver_requests_total\{method="PATCH",code="200"\} [1-9]/);
  expect(text).toMatch(/arpeggio_reconcile_seconds_count\{controller="workflow",outcome="done"\} [1-9]/);
  for (const name of ['broker_poll_seconds', 'watch_lag_seconds', 'engine_status_bytes'])
    await expect.poll(() => scrape()).toMatch(new RegExp(`^arpeggio_${name}_count\\S* [1-9]`, 'm'));
  const checked = spawnSync('promtool', ['check', 'metrics'], { input: text, encoding: 'utf8' });
  // 3: it read them, and would name some differently. Those are the metrics of Node.
  expect([0, 3]).toContain(checked.status);
  expect(checked.stderr.split('\n').filter((line) => line.startsWith('arpeggio_'))).toEqual([]);
  expect(await scrape('/')).toContain('/metrics');
});

test("the metrics for a task's wait time and run time add up to the metric for its total time", async () => {
  await lab.space.create('Workflow', 'timed', { task: 'gate', args: ['timed'], queue: 'nobody' });
  await lab.untilStatus('timed', ({ running }) => running === 1);
  const worker = await lab.startWorker({ queues: 'nobody' });
  onTestFinished(async () => {
    await worker.stop('SIGKILL');
  });
  await lab.untilStatus('timed', ({ steps }) => steps?.[0]?.state === 'Running');
  lab.open('timed');
  await lab.untilState('timed', 'Succeeded');
  const text = await scrape();
  const sumOf = (name: string): number =>
    Number(new RegExp(`^arpeggio_${name}_sum.*queue="nobody"} (.*)$`, 'm').exec(text)?.[1]);
  expect(sumOf('task_wait_seconds')).toBeGreaterThan(0);
  expect(sumOf('task_wait_seconds') + sumOf('task_run_seconds')).toBeCloseTo(sumOf('task_seconds'));
});
