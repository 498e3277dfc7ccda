import { afterAll, beforeAll, expect, test } from 'vitest';
import { apiVersion } from '#core/resources/api-group.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { runMetadata } from '#core/runs/schedules/scheduled-run.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { startTestOperator } from '../../support/operator.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

let lab: WorkflowLab;
let operator: RunningOperator;

beforeAll(async () => {
  lab = await openWorkflowLab('schedules');
  operator = await startTestOperator(lab.chart, { environment: { ARPEGGIO_METRICS_PORT: '0' } });
});
afterAll(async () => {
  await operator.stop();
  await lab.stop();
});

const pathOf = (kind: string): string => `/apis/${apiVersion}/namespaces/schedules/${kind.toLowerCase()}s`;
const post = (kind: string, metadata: object, spec: object) =>
  lab.cluster.api.call('POST', pathOf(kind), { apiVersion, kind, metadata, spec });
const read = async (name: string) =>
  (await lab.cluster.api.expect('GET', `${pathOf('CronWorkflow')}/${name}`)) as CronWorkflow;
const statusOf = async (name: string) => (await read(name)).status ?? {};

async function create(kind: string, name: string, spec: object): Promise<void> {
  expect(await post(kind, { name }, spec)).toMatchObject({ status: 201 });
}

async function edit(name: string, spec: object): Promise<void> {
  const path = `${pathOf('CronWorkflow')}/${name}`;
  expect(await lab.cluster.api.call('PATCH', path, { spec }, 'application/merge-patch+json')).toMatchObject({
    status: 200,
  });
}

async function runsOf(name: string): Promise<readonly Workflow[]> {
  const path = `${pathOf('Workflow')}?labelSelector=arpeggio.dev/cron-workflow=${name}`;
  return ((await lab.cluster.api.expect('GET', path)) as { items: Workflow[] }).items;
}

/** It has no time during the test: its next one is half a year away. */
const never = { every: '8760h', offset: `${Math.floor((Date.now() / 3_600_000 + 4_380) % 8_760)}h` };

test('a CronWorkflow starts runs, skips those that would overlap, and shows both in its status, events and metrics', async () => {
  await create('CronWorkflow', 'busy', { every: '1s', overlap: 'Skip', workflow: { task: 'gate', args: ['busy'] } });
  await lab.untilCalled('busy');
  await expect.poll(() => lab.eventsOf('busy')).toContain('Warning Overlap');
  await edit('busy', { suspend: true });
  await expect.poll(() => statusOf('busy')).toMatchObject({ state: 'Suspended', started: 1, running: 1 });
  lab.open('busy');
  await expect.poll(() => statusOf('busy')).toMatchObject({ running: 0, lastOutcome: { state: 'Succeeded' } });
  expect(lab.calls('busy')).toHaveLength(1);
  const metrics = async () => (await fetch(`http://127.0.0.1:${String(operator.metricsPort)}/metrics`)).text();
  await expect.poll(metrics).toMatch(/^arpeggio_schedule_skipped_runs\{.*schedule="busy",reason="Overlap"\} [1-9]/m);
  await expect.poll(metrics).toMatch(/^arpeggio_schedule_last_success_timestamp_seconds\{.*schedule="busy"\} \d{10}$/m);
  await lab.cluster.api.expect('DELETE', `${pathOf('CronWorkflow')}/busy`);
});

test('a CronWorkflow with the policy Replace cancels its previous run, which the history limit then deletes', async () => {
  const workflow = { task: 'gate', args: ['replaced'] };
  await create('CronWorkflow', 'fresh', { every: '2s', overlap: 'Replace', history: { failed: 1 }, workflow });
  await expect.poll(async () => (await statusOf('fresh')).started).toBeGreaterThanOrEqual(3);
  await edit('fresh', { suspend: true });
  await expect.poll(() => statusOf('fresh')).toMatchObject({ state: 'Suspended', lastOutcome: { state: 'Cancelled' } });
  const ended = async () => (await runsOf('fresh')).filter(({ status }) => status?.state === 'Cancelled');
  await expect.poll(ended).toHaveLength(1);
  lab.open('replaced');
});

test("a CronWorkflow's backfill passes each run its scheduled time in the CronWorkflow's time zone", async () => {
  const parameters = { day: { $schedule: 'time' }, since: { $schedule: 'previousTime' } };
  const backfill = { from: '2025-03-29T00:00:00Z', to: '2025-03-30T12:00:00Z' };
  const timing = { cron: ['30 2 29,30 3 *'], timeZone: 'Europe/Berlin' };
  await create('CronWorkflow', 'past', { ...timing, backfill, workflow: { template: { name: 'days', parameters } } });
  await expect.poll(() => statusOf('past')).toMatchObject({ state: 'TemplateNotReady', backfill: { started: 0 } });
  lab.open('days');
  await create('WorkflowTemplate', 'days', {
    parameters: Object.keys(parameters).map((name) => ({ name, type: 'string' })),
    task: 'fickle',
    args: [{ $parameter: 'since' }, { $parameter: 'day' }, 'days'],
  });
  await expect.poll(() => statusOf('past')).toMatchObject({ backfill: { state: 'Done', started: 2, failed: 0 } });
  expect((await runsOf('past')).map(({ spec }) => (spec as { args: unknown }).args).slice(0, 2)).toEqual([
    ['2024-03-30T02:30:00+01:00', '2025-03-29T02:30:00+01:00', 'days'],
    ['2025-03-29T02:30:00+01:00', '2025-03-30T03:00:00+02:00', 'days'],
  ]);
});

test("a duplicate Workflow that a stalled operator creates for a CronWorkflow's past scheduled time is deleted, and its task does not run", async () => {
  const workflow = { task: 'fickle', args: ['double'] };
  await create('CronWorkflow', 'settled', { ...never, workflow });
  await expect.poll(() => statusOf('settled')).toMatchObject({ state: 'Scheduled' });
  const metadata = runMetadata(await read('settled'), { time: '2025-01-01T00:00:00Z' });
  expect(await post('Workflow', metadata, workflow)).toMatchObject({ status: 201 });
  await expect.poll(() => runsOf('settled')).toEqual([]);
  lab.open('after');
  await lab.space.run('after', { task: 'fickle', args: ['after'] });
  expect(lab.calls('double')).toEqual([]);
});

test("a CronWorkflow's run that the API server refuses to create waits, and begins when the cause is gone", async () => {
  lab.open('refused');
  const spec = { every: '1s', overlap: 'Wait', workflow: { task: 'fickle', args: ['refused'] } };
  await create('CronWorkflow', 'refused', { ...spec, workflowLabels: { team: 'no label' } });
  const ready = { status: 'False', reason: 'Refused', message: expect.stringContaining('metadata.labels') as string };
  await expect.poll(() => statusOf('refused')).toMatchObject({ conditions: [ready], started: 0 });
  await edit('refused', { workflowLabels: { team: 'data' } });
  await lab.untilCalled('refused');
  await lab.cluster.api.expect('DELETE', `${pathOf('CronWorkflow')}/refused`);
});

test('mistakes in a CronWorkflow are refused by the API server, or reported in its Ready condition', async () => {
  const workflow = { task: 'a' };
  for (const [spec, words] of [
    [{ workflow }, 'exactly one of cron and every'],
    [{ every: '1w', workflow }, 'must be a duration'],
    [{ every: '1h', timeZone: 'UTC', workflow }, 'are valid only with cron'],
    [{ every: '1h', missed: 'All', overlap: 'Skip', workflow }, 'needs overlap: Allow or Wait'],
    [{ every: '1h', workflow: { template: 5 } }, 'spec.workflow.template in body must be of type object'],
  ] as const)
    expect(JSON.stringify((await post('CronWorkflow', { name: 'wrong' }, spec)).body)).toContain(words);
  await create('CronWorkflow', 'wrong', { cron: ['0 24 * * *'], workflow: { chain: 5 } });
  const message = expect.stringMatching(/^spec.cron\[0\]: has "24" as its hour.*; spec.workflow.chain: /) as string;
  await expect.poll(() => statusOf('wrong')).toMatchObject({ conditions: [{ reason: 'Invalid', message }] });
});
