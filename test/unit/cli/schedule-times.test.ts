import { expect, test } from 'vitest';
import { checkManifests } from '#cli/check/check-manifests.ts';
import { chooseWorkflow, type WorkflowSelector } from '#cli/local/choose-workflow.ts';
import { parseManifests } from '#cli/manifest/parse-manifests.ts';

const object = (kind: string, name: string, spec: object) => ({
  apiVersion: 'arpeggio.dev/v1alpha1',
  kind,
  metadata: { name },
  spec,
});
const workflow = { task: 'report', args: [{ $schedule: 'previousTime' }, { $schedule: 'time' }] };
const schedule = (timing: object) => object('CronWorkflow', 'nightly', { ...timing, workflow });
const berlin = schedule({ cron: ['30 2 * * *'], timeZone: 'Europe/Berlin' });
const nowMs = Date.parse('2027-01-10T01:30:00.400Z');

function choose(objects: readonly object[], at?: string, more: Partial<WorkflowSelector> = {}) {
  const text = objects.map((each) => JSON.stringify(each)).join('\n');
  const checked = checkManifests(parseManifests({ name: 'f', text }).manifests);
  const firing = { at, nowMs, option: '--at' };
  return chooseWorkflow(checked, { file: 'f', name: undefined, option: '--name ', firing, ...more });
}

test.each([
  [undefined, '2027-01-09T02:30:00+01:00', '2027-01-10T02:30:00+01:00', true],
  ['2027-01-31', '2027-01-30T02:30:00+01:00', '2027-01-31T02:30:00+01:00', true],
  ['2027-01-31 02:30', '2027-01-30T02:30:00+01:00', '2027-01-31T02:30:00+01:00', true],
  ['2027-01-31t01:30:00.000z', '2027-01-30T02:30:00+01:00', '2027-01-31T02:30:00+01:00', true],
  ['2027-01-30T20:30:00-05', '2027-01-30T02:30:00+01:00', '2027-01-31T02:30:00+01:00', true],
  ['2027-01-31T02:30:00Z', '2027-01-31T02:30:00+01:00', '2027-01-31T03:30:00+01:00', false],
  ['2027-03-28', '2027-03-27T02:30:00+01:00', '2027-03-28T03:00:00+02:00', true],
  ['2027-10-31', '2027-10-30T02:30:00+02:00', '2027-10-31T02:30:00+02:00', true],
])(
  'running a CronWorkflow locally with `--at %s` passes it the previous time %s and the scheduled time %s',
  (at, previousTime, time, isOnSchedule) => {
    expect(choose([berlin], at)).toMatchObject({ spec: { args: [previousTime, time] }, firing: { isOnSchedule } });
  },
);

test('for `arpeggio run --at`, a day whose midnight is skipped by daylight saving time begins when the gap ends', () => {
  const havana = schedule({ cron: ['0 * * * *'], timeZone: 'America/Havana' });
  expect(choose([havana], '2027-03-14').firing?.time).toBe('2027-03-14T01:00:00-04:00');
});

test.each([
  ['yesterday', '--at is yesterday; give a day or a time'],
  ['01/02/2027', 'such as 2027-01-31'],
  ['2027-02-30', 'such as 2027-01-31'],
  ['2027-01-31T25:00', 'such as 2027-01-31'],
  ['1969-12-31', 'since 1970'],
  ['2027-03-28T02:30', "does not exist in the schedule's time zone"],
  ['2027-10-31T02:30', 'give 2027-10-31T02:30:00+02:00 or 2027-10-31T02:30:00+01:00'],
])('`arpeggio run --at` rejects an invalid or ambiguous time: %s gives %s', (at, said) => {
  expect(() => choose([berlin], at)).toThrow(said);
});

test('`arpeggio run --at` rejects a day on which the CronWorkflow does not run, and names its next run', () => {
  expect(() => choose([schedule({ cron: ['0 6 * * mon'] })], '2027-01-31')).toThrow(
    'next run is at 2027-02-01T06:00:00Z',
  );
});

test('running a CronWorkflow locally passes the scheduled time to its WorkflowTemplate, and `-p` overrides its parameter values', () => {
  const template = object('WorkflowTemplate', 'report', {
    parameters: [
      { name: 'day', type: 'string' },
      { name: 'rows', type: 'integer' },
    ],
    task: 'report',
    args: [{ $parameter: 'day' }, { $parameter: 'rows' }],
  });
  const call = { name: 'report', parameters: { day: { $schedule: 'time' }, rows: 1 } };
  const objects = [template, object('CronWorkflow', 'daily', { every: '24h', workflow: { template: call } })];
  expect(choose(objects, '2027-01-31', { parameters: ['rows=2'] }).spec.args).toEqual(['2027-01-31T00:00:00Z', 2]);
  expect(choose(objects, undefined, { name: 'daily' }).spec.args).toEqual(['2027-01-10T00:00:00Z', 1]);
  expect(() => choose(objects.slice(1))).toThrow('does not contain WorkflowTemplate report');
});

test('`arpeggio run` prefers a Workflow over a CronWorkflow in the same file, unless `--at` is given', () => {
  const plain = object('Workflow', 'once', { task: 'once' });
  expect([undefined, '2027-01-31'].map((at) => choose([berlin, plain], at).manifest.name)).toEqual(['once', 'nightly']);
  expect(() => choose([plain], '2027-01-31')).toThrow(
    'f contains no CronWorkflow, and --at applies only to a CronWorkflow',
  );
});
