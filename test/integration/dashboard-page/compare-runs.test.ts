/** The table and the plot of a template's past runs, in the dashboard and in `kubectl arpeggio compare`. */
import { Client } from 'pg';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { buildPlugin, pluginOf, type Plugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { startPostgres, type RunningPostgres } from '../../support/servers/postgres.ts';
import { startPageLab, type PageLab } from './page-lab.ts';

let lab: PageLab;
let plugin: Plugin;
let postgres: RunningPostgres;

const screenshots = process.env['ARPEGGIO_SCREENSHOTS'];

beforeAll(async () => {
  postgres = await startPostgres();
  lab = await startPageLab('127.7.1.105', 'shop', postgres.url);
  plugin = pluginOf(lab.cluster, await buildPlugin());
  const parameters = [
    { name: 'depth', type: 'integer' },
    { name: 'share', type: 'float', default: 1 },
  ];
  const args = [{ depth: { $parameter: 'depth' }, share: { $parameter: 'share' } }];
  await lab.space.create('WorkflowTemplate', 'train', { parameters, task: 'fit', args });
  for (const [at, depth] of [2, 8, 4, 16].entries()) {
    await lab.space.run(`night-${at + 1}`, { template: { name: 'train', parameters: { depth } } });
    await lab.admin(['-n', 'shop', 'delete', 'awf', `night-${at + 1}`]);
  }
});
afterAll(async () => {
  await lab.stop();
  await postgres.stop();
});

test('a read-only dashboard user finds a value in the result of an earlier run after its Workflow is deleted', async () => {
  const page = await lab.open('#/templates/shop/train', 'viewer');
  onTestFinished(() => page.context().close());
  await page.getByRole('link', { name: 'Compare its runs' }).click();
  const row = page.getByRole('table', { name: 'Runs' }).getByRole('row').filter({ hasText: 'night-2' });
  await expect
    .poll(async () => (await row.getByRole('cell').allInnerTexts()).slice(2))
    .toEqual(['0.92', '16', '[100 items]', expect.stringMatching(/Z$/), '8', '1.0']);
  const dots = page.getByRole('figure', { name: 'accuracy over time' }).locator('circle');
  expect((await dots.allTextContents()).map((text) => text.split(':')[0])).toEqual([
    '0.5 in night-1',
    '0.92 in night-2',
    '0.9 in night-4',
  ]);
  if (screenshots !== undefined) await page.screenshot({ path: `${screenshots}/dashboard-compare.png` });
  await dots.nth(1).click();
  await page.getByText('{"depth":8,"share":1.0}').waitFor();
  await page.getByText('"accuracy":0.92').waitFor();
  if (screenshots !== undefined) await page.screenshot({ path: `${screenshots}/dashboard-past-values.png` });
});

test('`kubectl arpeggio compare` sorts the runs of a template by a field of their results, and plots that field', async () => {
  const { stdout } = await plugin(
    'compare',
    'template/train',
    '-n',
    'shop',
    '--sort',
    'accuracy',
    '--plot',
    'accuracy',
  );
  const lines = stdout.split('\n').map((line) =>
    line
      .replace(/:\w{8}|\S+Z/g, '')
      .trim()
      .split(/ +/)
      .join(' '),
  );
  expect(lines.slice(0, 5)).toEqual([
    'RUN STATE Ended depth share accuracy size.leaves losses',
    'night-2 Succeeded 8 1.0 0.92 16 [100 items]',
    'night-4 Succeeded 16 1.0 0.9 32 [100 items]',
    'night-1 Succeeded 2 1.0 0.5 4 [100 items]',
    'night-3 Failed 4 1.0',
  ]);
  expect(stdout).toMatch(/^accuracy\n0\.92 │ *●[^]*\n 0\.5 │●\n/m);
  const refused = await plugin('compare', 'template/train', '-n', 'shop', '--plot', 'loss');
  expect(refused.stderr).toContain('the columns with numbers are accuracy, size.leaves, depth, share');
});

test('`kubectl arpeggio result` without a name prints the result of the latest run in the history once no Workflow is left', async () => {
  const { stdout, stderr } = await plugin('result', '-n', 'shop');
  expect(JSON.parse(stdout)).toMatchObject({ accuracy: 0.9 });
  expect(stderr).toMatch(/^night-4:\w{8} is a past run/m);
});

test('a run that is resubmitted from the history keeps a float parameter a float', async () => {
  await plugin('resubmit', 'night-2', '-n', 'shop', '--name', 'again', '--wait');
  const args = await lab.admin(['-n', 'shop', 'get', 'awf', 'again', '-o', 'jsonpath={.spec.args}']);
  expect(args).toBe('[{"depth":8,"share":{"$float":1}}]');
});

test('the dashboard lists, compares and opens runs that only PostgreSQL has, and finds them by the id of a task', async () => {
  await lab.space.run('archived', { template: { name: 'train', parameters: { depth: 4 } } });
  const taskId = await lab.admin([
    '-n',
    'shop',
    'get',
    'awf',
    'archived',
    '-o',
    'jsonpath={.status.failures[0].taskId}',
  ]);
  await lab.admin(['-n', 'shop', 'delete', 'awf', 'archived']);
  const client = new Client(postgres.url);
  await client.connect();
  onTestFinished(() => client.end());
  const archivedRuns = () =>
    client.query('SELECT workflow FROM arpeggio_past_runs').then(({ rows }) => JSON.stringify(rows), String);
  await expect.poll(archivedRuns).toContain('archived');
  await lab.resultKeys.del(...(await lab.resultKeys.keys('arp:past:*')));

  const page = await lab.open('#/past-runs?q=night-2', 'viewer');
  onTestFinished(() => page.context().close());
  await page.getByRole('table', { name: 'Past runs' }).getByRole('link').click();
  await page.getByText('"accuracy":0.92').waitFor();
  await page.goto(`${lab.dashboard.url}/#/compare/shop/template/train`);
  await page
    .getByRole('table', { name: 'Runs' })
    .getByRole('link', { name: /^night-1/ })
    .waitFor();
  await page.getByRole('figure').getByText('none (Failed)').waitFor();
  await page.goto(`${lab.dashboard.url}/#/workflows?q=${taskId}`);
  await page.getByRole('link', { name: 'Show the run' }).click();
  await page
    .getByText(/the fit diverged/)
    .first()
    .waitFor();
  expect((await plugin('tree', taskId, '-n', 'shop')).stdout).toContain('archived:');
});

test('the dashboard page of a CronWorkflow says that it shows only the latest 2,000 runs', async () => {
  await lab.space.create('CronWorkflow', 'hourly', { every: '1h', suspend: true, workflow: { task: 'load' } });
  const labels = { 'arpeggio.dev/cron-workflow': 'hourly' };
  await lab.remember(
    Array.from({ length: 2_001 }, (_, at) => ({ hoursAgo: at / 4, labels, result: Math.sin(at / 99) })),
  );
  const page = await lab.open('#/schedules', 'viewer');
  onTestFinished(() => page.context().close());
  const link = page.getByRole('link', { name: 'Compare runs' });
  await link.waitFor();
  if (screenshots !== undefined) await page.screenshot({ path: `${screenshots}/dashboard-schedules.png` });
  await link.click();
  await page.getByText('Only the latest 2,000 runs are shown.').waitFor();
  expect(await page.getByRole('figure', { name: 'result over time' }).locator('circle').count()).toBe(2_000);
});
