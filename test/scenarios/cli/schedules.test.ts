import { expect, test } from 'vitest';
import { startCli } from './bundled-cli.ts';

const piped = (stdin: string, ...words: readonly string[]) => startCli([...words, '-'], { stdin }).ended;

test('`arpeggio from-celery --beat` prints CronWorkflows for which `arpeggio check` shows the next five run times', async () => {
  const entries = {
    friday: { task: 'report', schedule: '<crontab: */30 7 13 * fri (m/h/dM/MY/d)>' },
    dusk: { task: 'report', schedule: '<solar: sunset at latitude 1, longitude: 2>' },
  };
  const printed = await piped(
    JSON.stringify({ timezone: 'Asia/Tokyo', beat_schedule: entries }),
    'from-celery',
    '--beat',
  );
  expect(printed).toMatchObject({
    code: 2,
    err: expect.stringMatching(/^error: the entry dusk is skipped/) as string,
  });
  const argo =
    'apiVersion: argoproj.io/v1alpha1\nkind: CronWorkflow\nmetadata: { name: friday }\nspec: { schedules: [] }\n';
  const { code, out, err } = await piped(`${printed.out}---\n${argo}`, 'check');
  expect({ code, err }).toEqual({
    code: 0,
    err: expect.stringMatching(/^0 errors, 0 warnings .*1 CronWorkflow/) as string,
  });
  expect(out).toMatch(/friday: \*\/30 7 13 \* fri, Asia\/Tokyo\n( {2}Fri \d{4}-\d\d-13T07:[03]0:00\+09:00\n){5}$/);
});

test('`arpeggio check` names the line of each mistake in a CronWorkflow, including wrong parameters for its template', async () => {
  const head = (kind: string, name: string) =>
    `apiVersion: arpeggio.dev/v1alpha1\nkind: ${kind}\nmetadata: { name: ${name} }\nspec:\n`;
  const file = [
    `${head('CronWorkflow', 'one')}  cron: ["0 25 * * *"]\n  workflow:\n    chain: [{ task: a, args: 5 }]\n`,
    `${head('CronWorkflow', 'two')}  every: 1h\n  workflow:\n    template: { name: t, parameters: { rows: { $schedule: time } } }\n`,
    `${head('WorkflowTemplate', 't')}  parameters: [{ name: rows, type: integer }]\n  task: a\n  args: [{ $parameter: rows }]\n`,
  ];
  const { code, err } = await piped(file.join('---\n'), 'check');
  expect(code).toBe(2);
  expect(err.match(/\d+:\d+: error: \S+/g)?.map((each) => each.replace(/:\d+/, ''))).toEqual([
    '5: error: spec.cron[0]:',
    '7: error: spec.workflow.chain[0].args:',
    '15: error: spec.workflow.template.parameters.rows:',
  ]);
});

test('`arpeggio check` warns of a step value in a cron expression that is larger than the range of its field', async () => {
  const spec = { cron: ['*/60 * * * *', '*/90 * * * *', '0 */24 * * *', '0 */36 * * *'], workflow: { task: 'a' } };
  const schedule = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'CronWorkflow', metadata: { name: 'one' }, spec };
  const { code, err } = await piped(JSON.stringify(schedule), 'check');
  expect([code, err.match(/warning: \S+ the cron step \d+/g)]).toEqual([
    0,
    ['warning: spec.cron[1]: the cron step 90', 'warning: spec.cron[3]: the cron step 36'],
  ]);
});

test('`arpeggio run` runs a CronWorkflow once, for the scheduled time given with `--at`', async () => {
  const words = 'run examples/scheduled/cron-workflow.yaml -t examples/scheduled -n every-minute --at 2026-01-31T02:30';
  const { code, out, err } = await startCli(words.split(' ')).ended;
  expect([code, JSON.parse(out)]).toMatchObject([0, { startedAt: '2026-01-31T02:30:00Z' }]);
  expect(err).toContain(
    'every-minute: running for the scheduled time 2026-01-31T02:30:00Z; previousTime is 2026-01-31T02:29:00Z\n',
  );
});
