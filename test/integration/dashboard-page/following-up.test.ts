/** From an id, a count or a name, the dashboard leads to what it stands for, and states only what it knows. */
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { isSealed } from '#core/resources/sealing/sealed-run.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { runPython } from '../../support/celery/celery.ts';
import { withBroker, type TestConnection } from '../../support/connection.ts';
import { buildPlugin, pluginOf } from '../../support/kubernetes/kubectl-plugin.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { startPostgres, type RunningPostgres } from '../../support/servers/postgres.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';
import { startPageLab, type PageLab, type Person } from './page-lab.ts';

const app = new URL('../jobs/native_jobs.py', import.meta.url).pathname;
const rabbit = rabbitFixture();
let lab: PageLab;
let postgres: RunningPostgres;

beforeAll(async () => {
  postgres = await startPostgres();
  lab = await startPageLab('127.7.1.231', 'shop', postgres.url);
});
afterAll(async () => {
  await lab.stop();
  await postgres.stop();
});

async function open(address: string, person: Person = 'editor', width = 1_280): Promise<Page> {
  const page = await lab.open(address, person, { viewport: { width, height: 800 } });
  onTestFinished(async ({ task }) => {
    const folder = process.env['ARPEGGIO_SCREENSHOTS'];
    if (folder !== undefined) await page.screenshot({ path: `${folder}/${task.id}-${person}.png` });
    await page.context().close();
  });
  return page;
}

const field = (namespace: string, object: string, path: string) =>
  lab.admin(['-n', namespace, 'get', object, '-o', `jsonpath={${path}}`]).catch(String);

describe.each([
  { broker: 'Redis', namespace: 'on-redis', db: 1, canvases: { workflowAfter: '1h' } },
  { broker: 'RabbitMQ', namespace: 'on-rabbit', db: 2, canvases: {} },
])('with $broker', ({ broker, namespace, db, canvases }) => {
  let connection: TestConnection;
  let space: TestNamespace;
  let worker: WorkerProcess;

  beforeAll(async () => {
    connection = withBroker(lab.redis.connection(db), broker === 'Redis' ? undefined : rabbit.url);
    space = await openTestNamespace(lab.cluster.api, namespace, connection);
    for (const role of ['edit', 'view'])
      await lab.admin(
        `-n ${namespace} create rolebinding ${role} --clusterrole=${role} --serviceaccount=shop:${role}`.split(' '),
      );
    await space.create('TaskQueue', 'default', {});
    await space.create('TaskQueue', 'keeping', { deadLetters: { keepFailed: true } });
    await space.create('TaskQueue', 'canvases', { canvases });
    const env = { ARPEGGIO_POD_NAME: 'cpu-1', ARPEGGIO_POD_NAMESPACE: namespace };
    worker = await startWorker({
      connection,
      tasks: join(import.meta.dirname, 'page-tasks.ts'),
      queues: 'default',
      env,
    });
    const readiness = () => field(namespace, 'taskqueue/canvases', '.status.conditions[?(@.type=="Ready")].status');
    await until('the canvas queue is ready', 90_000, async () => (await readiness()) === 'True');
  });
  afterAll(() => worker.stop('SIGTERM'));

  /** With Redis the runs are CanvasRuns, and with RabbitMQ sealed Workflows. */
  async function send(canvas: string, group: string): Promise<Readonly<Record<'groupId' | 'run', string>>> {
    const env = { LEDGER: connection.results, PYTHONPATH: `${REPOSITORY}/python`, PYTHONDONTWRITEBYTECODE: '1' };
    const printed = await runPython(
      { app, connection, env },
      `import arpeggio_celery
from celery import chord, group
arpeggio_celery.install(app, queue='canvases', fallback=False)
load = lambda *args: app.signature('load', args, queue='default')
result = (${canvas}).apply_async()
print(${group}.id, arpeggio_celery.workflow_name(result))`,
    );
    const [groupId = '', run = ''] = printed.split(' ');
    const object = broker === 'Redis' ? `canvasrun/${run}` : `workflow/${run}`;
    await expect.poll(() => field(namespace, object, '.status.state')).toBe('Succeeded');
    if (broker !== 'Redis') expect(isSealed(JSON.parse(await field(namespace, object, '.spec')))).toBe(true);
    return { groupId, run };
  }

  test.each([
    ['a wide group', 'group(load(n) for n in range(300))', 'result'],
    ['a chain that ends in a group', 'load() | group(load(1), load(2) | load())', 'result'],
    ["a chord's header", 'chord([load(1), load(2)], load())', 'result.parent'],
  ])('the id of %s leads to its run in `runlookups` and `tasks show`', async (_, canvas, group) => {
    const { groupId, run } = await send(canvas, group);
    expect(await field(namespace, `runlookup/${groupId}`, '.run')).toBe(run);
    const plugin = pluginOf(lab.cluster, await buildPlugin());
    expect((await plugin('tasks', 'show', groupId, '-n', namespace)).stderr).toContain(`belongs to the run ${run}`);
  });

  test.each(['editor', 'viewer'] as const)(
    "a search in Tasks for a group's id gives the %s its run",
    async (person) => {
      const { groupId, run } = await send('group(load(1), load(2))', 'result');
      const page = await open(`#/tasks?namespace=${namespace}&q=${groupId}`, person);
      await expect.poll(() => page.getByRole('main').innerHTML()).toContain(`#/workflows/${namespace}/${run}`);
    },
  );

  test("a run's filters find a tolerated failure and a skipped task", async () => {
    const sweep = { map: { over: [{ depth: 2 }, { depth: 4 }], task: 'fit', maxFailures: 1 } };
    await space.run('sweep', { chain: [sweep, { task: 'make_thumbnail' }, { task: 'load' }] });
    const page = await open(`#/workflows/${namespace}/sweep?view=tasks&state=Failed`);
    const rows = () => page.getByRole('table', { name: 'Tasks' }).locator('.cell-name').allInnerTexts();
    await expect.poll(rows).toEqual(['Task', expect.stringMatching(/^fit/), 'make_thumbnail']);
    await page.getByRole('link', { name: 'Skipped', exact: true }).click();
    await expect.poll(rows).toEqual(['Task', 'load']);
  });

  test("a failure's page advises keepFailed for its own queue, although another queue has that setting", async () => {
    await space.run('failing', { task: 'open_file', args: ['/missing'] });
    await expect.poll(() => field(namespace, 'taskfailures', '.items[*].task')).toContain('open_file');
    const name = await field(namespace, 'taskfailures', '.items[?(@.task=="open_file")].metadata.name');
    const page = await open(`#/failures/${namespace}/${name}`);
    await expect
      .poll(() => page.getByText(/no dead letter to send/).innerText())
      .toContain('Set deadLetters.keepFailed');
  });
});

test('while CanvasRuns load, the overview and the list of Workflows give no count, and do not say that all is well', async () => {
  await lab.space.create('TaskQueue', 'uploads', { canvases: { workflowAfter: '1h' } });
  const page = await open('#/queues?namespace=shop');
  await page.getByRole('link', { name: 'uploads' }).waitFor();
  const loading = Promise.withResolvers<undefined>();
  await page.route(/\/canvasruns/, (route) => loading.promise.then(() => route.continue()));
  await page.goto(`${lab.dashboard.url}/#/?namespace=shop`);
  expect(await page.locator('.tile-succeeded').innerText()).toMatch(/^–/);
  expect(await page.getByText('Nothing needs you').count()).toBe(0);
  await page.locator('.tile-succeeded').click();
  expect(await page.locator('.chip-all').innerText()).toMatch(/–/);
  expect(await page.getByText(/^No workflow/).count()).toBe(0);
  loading.resolve(undefined);
  await expect.poll(() => page.locator('.chip-all').innerText()).toMatch(/\d/);
});

test.each([
  ['Compare runs', '#/compare/shop/template/growing', 'newer-a'],
  ['Past runs', '#/past-runs?q=growing', 'newer-b'],
])('the page %s shows a run that ends while it is open', async (_, address, workflow) => {
  await lab.remember([{ hoursAgo: 1, template: 'growing', workflow: 'growing-first' }]);
  const page = await open(address);
  await page.getByRole('table').waitFor();
  await lab.remember([{ hoursAgo: 0, template: 'growing', workflow: `growing-${workflow}` }]);
  await expect.poll(() => page.getByRole('table').innerText()).toContain(workflow);
});

test.each([390, 1_280])(
  'at %d px, a wide table opens at its sorted column, and shows no value without its beginning',
  async (width) => {
    const result = Object.fromEntries('abcdefghi'.split('').map((name) => [name, 54.266666666666666]));
    await lab.remember([{ hoursAgo: 1, template: `wide-${width}`, result }]);
    const page = await open(`#/compare/shop/template/wide-${width}?sort=h`, 'editor', width);
    const boxOf = async (selector: string) => (await page.locator(selector).first().boundingBox())!;
    const sorted = await boxOf('[aria-sort]');
    const fixed = await boxOf('.table-head .cell-label');
    expect(sorted.x + 1).toBeGreaterThanOrEqual(fixed.x + fixed.width);
    expect(sorted.x + sorted.width).toBeLessThanOrEqual(width);
    const firstVisibleX = () =>
      page.evaluate<number>(`Math.min(...[...document.querySelectorAll('.table-row .value-number')]
        .map((cell) => cell.firstElementChild ?? cell)
        .filter((value) => value.checkVisibility({ opacityProperty: true }))
        .map((value) => value.getBoundingClientRect().left))`);
    for (const left of [400, 500]) {
      await page.evaluate(`document.querySelector('.table-body').scrollTo(${left}, 0)`);
      await expect
        .poll(firstVisibleX)
        .toSatisfy((x: number) => x + 1 >= fixed.x + fixed.width && x < fixed.x + fixed.width + 220);
    }
  },
);

test('a schedule whose Workflows were deleted leads to its past runs', async () => {
  await lab.space.create('CronWorkflow', 'nightly', { every: '24h', suspend: true, workflow: { task: 'load' } });
  const labels = { 'arpeggio.dev/cron-workflow': 'nightly' };
  await lab.remember([
    { hoursAgo: 300, labels, workflow: 'nightly-1' },
    { hoursAgo: 1, workflow: 'unrelated' },
  ]);
  const page = await open('#/schedules', 'viewer');
  await page.getByRole('link', { name: 'nightly', exact: true }).click();
  await expect.poll(() => page.getByRole('main').innerText()).toContain('past runs');
  await page.getByRole('link', { name: 'the past runs of this schedule' }).click();
  expect(await page.getByRole('table', { name: 'Past runs' }).getAttribute('aria-rowcount')).toBe('2');
  await page.getByText('nightly-1').first().waitFor();
});

describe("a template's form", () => {
  beforeAll(async () => {
    const parameters = [{ name: 'prefix', type: 'string' }];
    await lab.space.create('WorkflowTemplate', 'list', { parameters, task: 'same', args: [{ $parameter: 'prefix' }] });
  });

  test('asks about a required text that was not touched, and then passes on the empty text', async () => {
    const page = await open('#/templates/shop/list');
    await page.getByRole('button', { name: 'Run' }).click();
    await expect.poll(() => page.getByRole('form').innerText()).toMatch(/prefix needs a value\s+Use an empty text/);
    await page.getByRole('button', { name: 'Use an empty text' }).click();
    await page.getByRole('button', { name: 'Run' }).click();
    await page.waitForURL(/#\/workflows\/shop\/list-/);
    await expect.poll(() => field('shop', `awf/${/list-\w+/.exec(page.url())?.[0] ?? ''}`, '.spec.args')).toBe('[""]');
  });

  test('has its values again after Back, and not on a new visit', async () => {
    const page = await open('#/templates/shop/list');
    await page.getByLabel('prefix').fill('2027/');
    await page.getByRole('button', { name: 'Run' }).click();
    await page.getByRole('region', { name: 'Graph' }).waitFor();
    await page.goBack();
    expect(await page.getByLabel('prefix').inputValue()).toBe('2027/');
    await page.getByRole('main').getByRole('link', { name: 'Templates' }).click();
    await page.getByRole('link', { name: 'list', exact: true }).click();
    expect(await page.getByLabel('prefix').inputValue()).toBe('');
  });
});

test('"Send all again" sends the other dead letters if somebody has just sent one, and says so', async () => {
  await lab.space.create('TaskQueue', 'billing', {});
  for (const id of ['bill-1', 'bill-2', 'bill-3']) await lab.bury('billing', { id, task: 'charge' });
  await expect.poll(() => field('shop', 'deadletters', '.items[*].taskId')).toContain('bill-3');
  const page = await open('#/dead-letters?namespace=shop');
  await page.getByRole('button', { name: 'Send all 3 again' }).click();
  const name = await field('shop', 'deadletters', '.items[0].metadata.name');
  await lab.admin(['-n', 'shop', 'label', 'deadletter', name, 'send=again']);
  await page.getByRole('dialog').getByRole('button', { name: 'Send all 3 again' }).click();
  await expect.poll(() => page.locator('.action-status').innerText()).toContain('succeeded for 2 of 3. Already gone');
  expect(await lab.brokerKeys.llen('billing')).toBe(3);
});

test("a queue's next tasks have their ids, which lead to each task", async () => {
  await lab.space.create('TaskQueue', 'unserved', {});
  const call = { task: 'charge', queue: 'unserved', argsText: '[7]' as JsonText, kwargsText: '{}' as JsonText };
  await lab.brokerKeys.lpush('unserved', encodeTaskMessage({ ...call, id: 'order-7', deliveryTag: 'tag' }));
  const page = await open('#/queues/shop/unserved');
  await expect.poll(() => page.getByRole('main').innerText()).toContain('order-7');
  await page.getByRole('link', { name: 'order-7' }).click();
  await page.getByText('This task is waiting in a queue.').waitFor();
});
