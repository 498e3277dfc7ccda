import { writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { runPython } from '../../support/celery/celery.ts';
import { buildPlugin, pluginOf } from '../../support/kubernetes/kubectl-plugin.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { sharedTempFolder } from '../../support/vitest/shared-temp-folder.ts';
import { startPageLab, type PageLab } from './page-lab.ts';

const app = new URL('../jobs/native_jobs.py', import.meta.url).pathname;
let lab: PageLab;

beforeAll(async () => {
  lab = await startPageLab('127.7.1.202');
  await lab.space.create('TaskQueue', 'celery', {});
});
afterAll(() => lab.stop());

test("looking up a plain Celery chord by its id in the dashboard shows the chord's failed task and that task's error", async () => {
  const env = { LEDGER: lab.connection.results, ARPEGGIO_POD_NAMESPACE: 'shop' };
  const options = { app, connection: lab.connection, env };
  const worker = await startLaunched({ ...options, podUid: 'ocr-1' });
  onTestFinished(() => worker.stop(0).then(() => undefined));
  const canvas = "s('split') | chord([s('recognise'), s('read_table'), s('read_scan')], s('index'))";
  const id = await runPython(
    options,
    `from native_jobs import *\ns = app.signature\nprint((${canvas}).apply_async().id)`,
  );
  const stateOfJob = () => lab.admin(['-n', 'shop', 'get', 'celeryjob', id, '-o', 'jsonpath={.state}']).catch(String);
  await expect.poll(stateOfJob).toBe('Failed');

  const page = await lab.open('#/tasks', 'editor', { viewport: { width: 1500, height: 860 } });
  onTestFinished(() => page.context().close());
  await page.getByLabel('Filter tasks').fill(id);
  await page.getByRole('link', { name: 'Show the job' }).click();
  await page.getByText(/the job has failed: index \S+ cannot run, because read_scan \S+ failed in pod ocr-1/).waitFor();
  const steps = page.getByRole('region', { name: 'Graph' }).getByRole('link');
  expect((await steps.allInnerTexts()).map((text) => text.split(/[\s,]+/, 2).join(' '))).toEqual([
    'split Succeeded',
    'recognise Succeeded',
    'read_table Succeeded',
    'read_scan Failed',
    'index Skipped',
  ]);
  await steps.filter({ hasText: 'Failed' }).click();
  await page
    .getByRole('complementary')
    .getByText(/the page is blank/)
    .waitFor();

  // `ARPEGGIO_SCREENSHOTS=docs/images` renews the picture of the manual.
  const folder = process.env['ARPEGGIO_SCREENSHOTS'];
  if (folder === undefined) return;
  // The traceback has the paths of this checkout.
  await page.getByText('Traceback', { exact: true }).click();
  await page.screenshot({ path: `${folder}/dashboard-job.png` });
});

test('the page of a chain whose ids contain a slash shows its steps as revoked after the first is dropped', async () => {
  await lab.space.create('TaskQueue', 'unserved', {});
  const options = { app, connection: lab.connection, env: { LEDGER: lab.connection.results } };
  const canvas = "succeed.s().set(queue='unserved', task_id='orders/7/load') | succeed.s().set(task_id='orders/7/sum')";
  await runPython(options, `from native_jobs import *\n(${canvas}).apply_async()`);
  const page = await lab.open('#/tasks');
  onTestFinished(() => page.context().close());
  await page.getByLabel('Filter tasks').fill('orders/7/sum ');
  await page.getByRole('link', { name: 'Show the job' }).click();
  await page.getByText(/orders\/7\/sum has not been sent/).waitFor();
  await lab.admin(['-n', 'shop', 'delete', 'queuedtasks', '--field-selector', 'queue=unserved']);
  const steps = page.getByRole('region', { name: 'Graph' }).getByRole('link');
  await expect.poll(() => steps.filter({ hasText: 'Revoked' }).count(), { timeout: 30_000 }).toBe(2);
});

test.each([
  { driver: 'workers', canvases: { workflowAfter: '1h' }, send: 'canvas.apply_async()' },
  { driver: 'engine', canvases: {}, send: 'canvas.apply_async()' },
  {
    driver: 'message',
    canvases: { workflowAfter: '1h' },
    send: "app.send_task('arpeggio.run', [canvas], queue=name, task_id=f'{name}-own')",
  },
])(
  'every id of a chain leads to its run, in the dashboard and the plugin: $driver',
  async ({ driver: name, canvases, send }) => {
    await lab.space.create('TaskQueue', name, { canvases });
    await lab.admin(['-n', 'shop', 'wait', '--for=jsonpath={.status.waiting}=0', `taskqueue/${name}`]);
    const file = `${sharedTempFolder()}/run-lookup-${name}`;
    onTestFinished(() => writeFileSync(file, ''));
    const options = {
      app,
      connection: lab.connection,
      env: { LEDGER: lab.connection.results, PYTHONPATH: `${REPOSITORY}/python`, PYTHONDONTWRITEBYTECODE: '1' },
    };
    const steps = `[app.signature(task, args, immutable=True, queue='default', task_id=f'{name}-{nth}') for nth, (task, args) in enumerate([('load', []), ('await_file', ['${file}']), ('load', []), ('load', [])])]`;
    const printed = await runPython(
      options,
      `from native_jobs import *\nimport arpeggio_celery\nname = '${name}'\narpeggio_celery.install(app, queue=name)\ncanvas = chain(${steps})\nresult = ${send}\nprint(result.id, arpeggio_celery.workflow_name(result) or '')`,
    );
    const read = (kind: string, each: string, field: string) =>
      lab.admin(['-n', 'shop', 'get', kind, each, '-o', `jsonpath={.${field}}`]).catch(String);
    const [id = '', run = workflowNameOf(id)] = printed.trim().split(' ');
    await expect.poll(() => read('taskattempt', `${name}-1`, 'workflow')).toBe(run);
    const plugin = pluginOf(lab.cluster, await buildPlugin());
    const page = await lab.open(`#/tasks/shop/${name}-1`, 'editor', {
      viewport: { width: name === 'engine' ? 390 : 1_280, height: 800 },
    });
    onTestFinished(() => page.context().close());
    await page.getByRole('heading', { name: 'Arguments' }).waitFor();
    expect(await page.getByRole('button', { name: 'Revoke' }).count()).toBe(0);

    async function expectLinks(): Promise<void> {
      // The steps have ended, run and wait for their turn.
      for (const each of [id, `${name}-0`, `${name}-1`, `${name}-2`]) {
        await page.goto('about:blank');
        await page.goto(`${lab.dashboard.url}/#/tasks?q=${each}`);
        expect(await page.getByRole('link', { name: 'Show the run' }).getAttribute('href')).toContain(run);
        expect(await page.getByText('No such task').count()).toBe(0);
      }
      expect((await plugin('tree', `${name}-2`, '-n', 'shop', '-o', 'name')).stdout).toContain(run);
      expect((await plugin('why', `${name}-2`, '-n', 'shop')).stdout).toContain(`belongs to the run ${run}`);
    }
    await expectLinks();
    writeFileSync(file, '');
    await expect.poll(() => read('taskattempt', `${name}-2`, 'state')).toBe('Succeeded');
    await expectLinks();
    await page.goto(`${lab.dashboard.url}/#/workflows?q=${name}-0`);
    await page.getByRole('link', { name: 'Show the run' }).click();
    await page.getByRole('region', { name: 'Graph' }).getByText('await_file').waitFor();
  },
);
