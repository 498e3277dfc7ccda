import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import type { Change, WorkflowRow } from '../../../dashboard/messages.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';
import { startPageLab, type PageLab } from './page-lab.ts';
import { coloursOf, tooWideIn } from './page-appearance.ts';

const HTML_TASK = '<b/onclick=alert(1)>';

let lab: PageLab;
const pages: Page[] = [];
/** What the browser's console says of refused scripts and broken code. */
const complaints: string[] = [];

beforeAll(async () => {
  lab = await startPageLab();
});
afterAll(() => lab.stop());
afterEach(async () => {
  await Promise.all(pages.splice(0).map((page) => page.context().close()));
  expect(complaints.splice(0)).toEqual([]);
});

async function open(...words: Parameters<PageLab['open']>): Promise<Page> {
  const page = await lab.open(...words);
  page.on('pageerror', ({ message }) => complaints.push(message));
  page.on('console', (message) => {
    if (/Content Security Policy|TrustedHTML/.test(message.text())) complaints.push(message.text());
  });
  pages.push(page);
  return page;
}

/** Waits until somebody sees the text on the page. */
const seen = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();

describe('signing in to the dashboard', () => {
  test('a link with a token signs the user in, and the token is then removed from the URL', async () => {
    const page = await open('#/workflows');
    await page.getByRole('heading', { name: 'Workflows', exact: true }).waitFor();
    expect(page.url()).not.toContain('token');
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.getByLabel('Token').fill('nonsense');
    await page.getByRole('button', { name: 'Sign in' }).click();
    await seen(page, /does not accept this token/);
    await page.getByLabel('Token').fill(lab.tokens.viewer);
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'Workflows', exact: true }).waitFor();
  });
});

test("the dashboard's list of schedules shows a read-only user the next run time, and an invalid schedule's error as plain text", async () => {
  const workflow = { task: 'load' };
  await lab.space.create('CronWorkflow', 'leap', { cron: ['0 0 29 2 *'], timeZone: 'Asia/Tokyo', workflow });
  await lab.space.create('CronWorkflow', 'wrong', { cron: ['<b> * * * *'], workflow });
  const page = await open('#/schedules', 'viewer');
  const rowOf = (name: string) => page.getByRole('row').filter({ hasText: name });
  await rowOf('0 0 29 2 * Asia/Tokyo').locator('time[datetime$="-02-29T00:00:00+09:00"]').waitFor();
  await rowOf('Invalid').getByText('spec.cron[0]: has "<b>" as its minute').waitFor();
  expect(await tooWideIn(page)).toEqual([]);

  // A schedule needs half a minute to get stuck, so the test gives the page that status.
  const conditions = [{ type: 'Ready', message: 'a scheduled run is waiting, because the run leap-1 has not ended' }];
  const status = { state: 'Stuck', conditions, behind: { workflow: 'leap-1', skipped: 0 } };
  const items = [{ metadata: { name: 'leap', namespace: 'shop', uid: 'u' }, spec: {}, status }];
  await page.route(/\/cronworkflows\?/, (route) => route.fulfill({ json: { metadata: {}, items } }));
  await page.reload();
  expect(await page.getByRole('link', { name: 'leap-1' }).getAttribute('href')).toBe('#/workflows/shop/leap-1');
});

describe('the dashboard', () => {
  test('shows a run appear and end without a reload', async () => {
    const page = await open('#/workflows');
    await page.getByRole('heading', { name: 'Workflows', exact: true }).waitFor();
    await lab.space.create('Workflow', 'live', { chain: [{ task: 'load' }, { task: 'add' }] });
    const row = page.getByRole('row').filter({ has: page.getByRole('link', { name: 'live', exact: true }) });
    await row.getByText('Succeeded').waitFor();
    await row.getByText('2/2').waitFor();
  });

  test("shows a failed run's task, message, traceback and log, all as plain text", async () => {
    await lab.space.run('broken', { chain: [{ task: 'load' }, { task: HTML_TASK }, { task: 'add' }] });
    // The simulated nodes have no logs, so the worker's own output stands in for them.
    const page = await open('#/');
    await page.route('**/pods/cpu-1/log*', (route) => route.fulfill({ body: lab.worker.output() }));
    await page.getByRole('link', { name: 'broken' }).click();
    const failure = page.getByRole('article');
    await failure.getByRole('heading', { name: HTML_TASK }).waitFor();
    await failure.getByText('TypeError: <img src=x onerror="document.title=1"> & <b>bold</b>').first().waitFor();
    await failure
      .getByText(/at fail .*page-tasks\.ts/)
      .first()
      .waitFor();
    await failure.getByText(/info {2}this line is in the log of the task/).waitFor();
    await page
      .getByRole('region', { name: 'Graph' })
      .getByRole('link', { name: /Skipped/ })
      .waitFor();
    expect(await page.locator('img, main b').count()).toBe(0);
    expect(await page.title()).toContain('Arpeggio');
  });

  test('does not claim that everything is healthy before the queues and pools have loaded', async () => {
    const page = await open('#/');
    const workflows: Change<'workflows'> = { topic: 'workflows', isWhole: true, rows: [], gone: [] };
    await page.route('**/api/changes*', (route) => route.fulfill({ body: `data: ${JSON.stringify(workflows)}\n\n` }));
    await page.reload();
    await seen(page, /Loading runs, queues and pools/);
    expect(await page.getByText('Nothing needs you').count()).toBe(0);
  });

  test('shows the log of a task whose pod is not recorded, even if the list of pods loads late', async () => {
    await lab.space.run('nameless', { task: HTML_TASK });
    const page = await open('#/');
    await page.route('**/k8s/**/workflows/nameless', async (route) => {
      const json: unknown = await (await route.fetch()).json();
      await route.fulfill({
        body: JSON.stringify(json, (key, value: unknown) => (key === 'worker' ? undefined : value)),
      });
    });
    await page.getByRole('link', { name: 'nameless' }).click();
    const told = Promise.withResolvers<Change<'workers'>>();
    await page.route('**/api/changes*', async (route) =>
      route.fulfill({ body: `data: ${JSON.stringify(await told.promise)}\n\n` }),
    );
    await page.route('**/pods/cpu-1/log*', (route) => route.fulfill({ body: lab.worker.output() }));
    await seen(page, /No log was found/);
    await page.reload();
    await seen(page, /No log was found/);
    const pod = { uid: 'u', namespace: 'shop', name: 'cpu-1', createdAt: '', pool: 'cpu', phase: 'Running' };
    told.resolve({ topic: 'workers', isWhole: true, rows: [{ ...pod, isReady: true, restarts: 0 }], gone: [] });
    await seen(page, 'Found in cpu-1');
    await seen(page, /this line is in the log of the task/);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  });

  test('shows what a run waits for, and the command that unblocks it', async () => {
    await lab.space.create('TaskQueue', 'nobody', {});
    await lab.space.create('Workflow', 'waits', { task: 'load', queue: 'nobody' });
    const page = await open('#/workflows/shop/waits');
    await seen(page, /no WorkerPool serves TaskQueue nobody/);
    await page.getByText('kubectl arpeggio pools -n shop').waitFor();
  });

  test('shows a run of ten thousand parallel tasks as one box and a scrolling list', async () => {
    const group = Array.from({ length: 10_000 }, () => ({ task: 'load' }));
    await lab.space.create('Workflow', 'wide', { chain: [{ group }, { task: 'add' }], suspend: true });
    const page = await open('#/workflows/shop/wide');
    await seen(page, '10,000 in parallel');
    expect(await page.getByRole('region', { name: 'Graph' }).getByRole('link').count()).toBe(1);
    await page.getByRole('button', { name: 'Open' }).click();
    await page.getByRole('button', { name: '9,940 more' }).waitFor();
    await page.getByRole('main').getByRole('link', { name: 'Tasks', exact: true }).click();
    await page.getByRole('button', { name: /Load more/ }).click();
    const table = page.getByRole('table', { name: 'Tasks' });
    await expect.poll(() => table.getAttribute('aria-rowcount')).toBe('10002');
    await table.getByRole('link').first().focus();
    await page.keyboard.press('End');
    await table.getByText('spec.chain[1]').waitFor();
    expect(await table.getByRole('row').count()).toBeLessThan(100);
  });

  test('lets only permitted users cancel and retry a run', async () => {
    await lab.space.create('Workflow', 'steered', { task: 'load', suspend: true });
    const viewer = await open('#/workflows/shop/steered', 'viewer');
    await viewer.getByRole('heading', { name: 'steered' }).waitFor();
    expect(await viewer.getByRole('button', { name: 'Cancel' }).count()).toBe(0);
    const page = await open('#/workflows/shop/steered');
    await page.getByRole('button', { name: 'Cancel' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText(/kubectl patch/).waitFor();
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await page.getByRole('button', { name: 'Retry what failed' }).click();
    await page.getByRole('button', { name: 'Resume' }).click();
    await seen(page, 'Succeeded');
  });
});

describe('in the dashboard', () => {
  test('a finished run can still be found after its Workflow is deleted', async () => {
    await lab.space.run('gone', { task: 'load' });
    await lab.admin(['-n', 'shop', 'delete', 'workflow', 'gone']);
    const page = await open('#/workflows/shop/gone');
    await page.getByRole('link', { name: 'Look for it among the past runs' }).click();
    await page.getByRole('heading', { name: 'gone' }).waitFor();
    await seen(page, 'How long each step took');
    await page.getByRole('link', { name: 'Past runs' }).first().click();
    await page.getByRole('table', { name: 'Past runs' }).getByRole('link', { name: 'gone' }).waitFor();
  });

  test('a queue can be paused and resumed, and the overview shows the change', async () => {
    await lab.space.create('TaskQueue', 'mail', {});
    const page = await open('#/queues', 'admin');
    await page.getByRole('link', { name: 'mail' }).click();
    await page.getByRole('button', { name: 'Pause' }).click();
    await seen(page, /TaskQueue mail is paused/);
    await page.getByRole('link', { name: /^Overview/ }).click();
    await seen(page, /TaskQueue mail is paused/);
    await page.goBack();
    await page.getByRole('button', { name: 'Resume' }).click();
    await page.getByRole('button', { name: 'Pause' }).waitFor();
  });

  test('a pool shows its pods and its last scaling decision, and can be scaled', async () => {
    await lab.space.create('TaskQueue', 'gpu', {});
    await lab.space.create('WorkerPool', 'gpu', { queues: ['gpu'], image: 'none', replicas: 1 });
    const page = await open('#/pools/shop/gpu');
    await seen(page, /1 pod: The number of pods is fixed by spec\.replicas/);
    await page.getByRole('button', { name: 'Scale' }).click();
    await page.getByRole('spinbutton', { name: 'Pods' }).fill('2');
    await page.getByRole('dialog').getByRole('button', { name: 'Scale' }).click();
    await seen(page, /2 pods: The number of pods is fixed by spec\.replicas/);
    const sizes = page.getByRole('list', { name: 'Sizes' }).getByRole('listitem');
    await expect.poll(async () => (await sizes.allInnerTexts()).join()).toMatch(/2 pods.*1 pod/s);
    await page.getByRole('link', { name: 'Workers' }).click();
    await expect.poll(() => page.getByRole('row').filter({ hasText: 'gpu-' }).count()).toBe(2);
  });

  test("a WorkerPool's page shows each Celery beat entry with its last and next run", async () => {
    const celery = { app: 'shop', beat: {} };
    await lab.space.create('TaskQueue', 'timed', {});
    await lab.space.create('WorkerPool', 'timed', {
      queues: ['timed'],
      runtime: 'Celery',
      image: 'none',
      celery,
      replicas: 0,
    });
    const page = await open('#/pools/shop/timed');
    await seen(page, /No pod is running Celery beat yet/);
    const [sent_at, next_at] = [-2.2, 5.2].map((hours) => (Date.now() + hours * 3_600_000) * 1_000);
    const cursor = { task: 'report', rule: 'every 1d', sent: 7, missed: 2, sent_at, next_at, missed_at: sent_at };
    await lab.brokerKeys.hset('arp:beat:shop:cursors', 'nightly', JSON.stringify(cursor));
    const cells = page.getByRole('row').filter({ hasText: 'nightly' }).getByRole('cell');
    await cells.first().waitFor();
    expect((await cells.allInnerTexts()).join('|')).toMatch(/^every 1d\|2 h.* ago\|in 5 h.*\|7\|2, last 2 h.* ago$/);
    await page.getByRole('link', { name: 'Schedules' }).click();
    await page.getByRole('heading', { name: /^Celery beat of pool timed/ }).waitFor();
    await cells.first().waitFor();
    expect(await page.getByText('No schedules yet').count()).toBe(0);
  });

  test("a user can resend a dead letter, and then find that task's result by its id", async () => {
    const id = '11111111-2222-4333-8444-555555555555';
    await lab.bury('default', { id, task: 'load' });
    const finder = await open('#/tasks');
    await finder.getByLabel('Filter tasks').fill(id);
    await finder.getByRole('link', { name: 'Look for this id among the results' }).click();
    await seen(finder, 'No result backend has this task id');
    const page = await open('#/dead-letters');
    const letter = page.getByRole('article').filter({ hasText: id });
    await letter.getByText('3 workers died').waitFor();
    await letter.getByRole('button', { name: 'Send again' }).click();
    await page.mouse.move(0, 0);
    await letter.waitFor({ state: 'detached' });
    await expect
      .poll(async () => {
        await finder.getByRole('button', { name: 'Find' }).click();
        return finder.getByText('SUCCESS').count();
      })
      .toBeGreaterThan(0);
  });
});

describe('the task durations of a run in the dashboard', () => {
  test('are shown as bars on a timeline, each of which opens its task', async () => {
    await lab.space.run('timed', { chain: [{ task: 'load' }, { task: 'make_thumbnail' }] });
    const page = await open('#/workflows/shop/timed');
    await page.getByRole('link', { name: 'Timeline' }).click();
    const bars = page.locator('.timeline').getByRole('link');
    await expect
      .poll(async () => (await bars.allTextContents()).join())
      .toMatch(/^load waited \d.*, ran \d.*Succeeded,make_thumbnail waited \d.*, ran \d.*Failed$/);
    await bars.last().click();
    await page
      .locator('.panel')
      .getByText(/unknown format/)
      .first()
      .waitFor();
  });

  test('are shown beside those of earlier successful runs with the same steps', async () => {
    const tasks = ['add', 'load'];
    const took = (seconds: number, kind = 'chain') => {
      return { hoursAgo: 1, tasks, steps: tasks.map((task, at) => ({ path: `spec.${kind}[${at}]`, task, seconds })) };
    };
    await lab.remember([took(10), took(50), took(20), took(1, 'group'), { ...took(2), state: 'Failed' }]);
    // A step that ends in the first hundredth of a second has no duration.
    await lab.space.run('compared', { chain: [{ task: 'add', args: [1], countdown: '20ms' }, { task: 'load' }] });
    const page = await open('#/workflows/shop/compared', 'viewer');
    await page.getByRole('link', { name: 'Durations' }).click();
    const cells = page.getByRole('row', { name: /^load/ }).getByRole('cell');
    await expect.poll(() => cells.allInnerTexts()).toEqual([expect.stringMatching(/^\d/), '20 s', '10 s – 50 s']);
    await page.goto(`${lab.dashboard.url}/#/past-runs/shop/compared`);
    await seen(page, 'The Workflow of this name');
    await seen(page, /3 earlier runs/);
  });
});

describe("the dashboard, when a WorkerPool's only worker is busy,", () => {
  const name = 'thumbnails-of-the-autumn-catalogue';
  let worker: WorkerProcess | undefined;
  beforeAll(async () => {
    await lab.space.create('TaskQueue', name, {});
    await lab.space.create('WorkerPool', name, { queues: [name], image: 'none', replicas: 1 });
    const listing = ['-n', 'shop', 'get', 'pods', '-o', 'custom-columns=:.metadata.name,:.metadata.uid'];
    const podLine = async () => (await lab.admin(listing)).split('\n').find((line) => line.startsWith(name)) ?? '';
    await until('the pool has a pod', 120_000, async () => (await podLine()) !== '');
    const [pod = '', podUid = ''] = (await podLine()).split(/\s+/);
    // Nothing runs in the pods of the simulated nodes, so a process stands in for this one.
    worker = await startWorker({
      connection: lab.connection,
      podUid,
      tasks: join(import.meta.dirname, 'page-tasks.ts'),
      queues: name,
      concurrency: 1,
      env: { ARPEGGIO_POD_NAME: pod, ARPEGGIO_POOL: name },
    });
    const group = Array.from({ length: 5 }, () => ({ task: 'hold', queue: name }));
    await lab.space.create('Workflow', 'crowd', { group });
  });
  afterAll(() => worker?.stop('SIGKILL'));

  test('does not advise that the pool is "Too small" while it is still unknown why tasks are waiting', async () => {
    const page = await open('#/pools');
    const row = page.getByRole('row').filter({ hasText: name });
    // After 20 seconds, the task that has never ended is named.
    await row
      .getByText(/\d tasks wait: (WorkerPool .* the cause is not known yet|task hold .* hung or just long)/)
      .waitFor();
    expect(await row.getByText('Too small', { exact: true }).count()).toBe(0);
    await page.getByRole('link', { name: 'Workers' }).click();
    await row.getByText('hold of crowd').getByRole('link', { name: 'crowd' }).click();
    await page.getByRole('heading', { name: 'crowd' }).waitFor();
  });
});

test("the colour scheme that a dashboard user chose overrides the system's, also after a reload", async () => {
  const page = await open('#/', 'viewer', { colorScheme: 'light' });
  await page.getByLabel('Colours').selectOption('dark');
  await expect.poll(() => coloursOf(page)).toBe('dark');
  await page.reload();
  await expect.poll(() => coloursOf(page)).toBe('dark');
});

test("the dashboard's search finds a past run that is older than all the runs in the displayed list", async () => {
  const old = { workflow: 'stocktaking', state: 'Cancelled', tasks: ['count_shelves'], queues: ['cellar'] };
  await lab.remember([{ ...old, hoursAgo: 72 }, ...Array.from({ length: 2_000 }, () => ({ hoursAgo: 2 }))]);
  const page = await open('#/past-runs', 'viewer');
  const table = page.getByRole('table', { name: 'Past runs' });
  await seen(page, /There may be older runs/);
  for (const words of ['Stock shelves', 'state=Cancelled queue=cellar until=48h']) {
    await page.getByLabel('Filter past runs').fill(words);
    await expect.poll(() => table.getByRole('link').allInnerTexts()).toEqual(['stocktaking']);
    await page.getByLabel('Filter past runs').fill(`${words} since=60h`);
    await seen(page, 'No such run');
  }
});

describe('ten thousand Workflows in the dashboard', () => {
  const rowOf = (n: number): WorkflowRow => ({
    uid: `u${n}`,
    namespace: 'shop',
    name: `run-${n}`,
    createdAt: new Date(1_700_000_000_000 - n).toISOString(),
    state: n % 100 === 0 ? 'Failed' : 'Succeeded',
    done: 5,
    total: 5,
    running: 0,
    failed: 0,
    labels: [],
  });

  test('are rendered with few DOM elements, can be navigated by keyboard, and are filtered by the URL', async () => {
    const rows = Array.from({ length: 10_000 }, (_, n) => rowOf(n));
    const change: Change = { topic: 'workflows', isWhole: true, rows, gone: [] };
    const page = await open('#/');
    await page.route('**/api/changes*', (route) =>
      route.fulfill({ contentType: 'text/event-stream', body: `data: ${JSON.stringify(change)}\n\n` }),
    );
    await page.goto(`${lab.dashboard.url}/#/workflows?show=failed`);
    await page.reload();
    const table = page.getByRole('table', { name: 'Workflows' });
    await expect.poll(() => table.getAttribute('aria-rowcount')).toBe('101');
    await page.getByRole('link', { name: /^All/ }).click();
    await expect.poll(() => table.getAttribute('aria-rowcount')).toBe('10001');
    expect(await table.getByRole('row').count()).toBeLessThan(100);
    await table.getByRole('link', { name: 'run-0', exact: true }).focus();
    await page.keyboard.press('End');
    await expect.poll(() => page.locator('a:focus').textContent()).toBe('run-9999');
    await page.keyboard.press('/');
    await page.keyboard.type('run-123');
    await expect.poll(() => table.getAttribute('aria-rowcount')).toBe('12');
    expect(page.url()).toContain('q=run-123');
  });
});

test('the dashboard draws a Workflow with `dependsOn` as columns of tasks, with a line for each dependency', async () => {
  const step = (name: string, ...dependsOn: string[]) => ({ name, dependsOn, task: 'load' });
  const clean = { name: 'clean', dependsOn: ['orders'], chain: [{ task: 'add' }, { task: 'add' }] };
  const audit = { ...step('audit', 'orders'), task: 'make_thumbnail' };
  const group = [step('join', 'users', 'clean'), step('users'), step('orders'), clean, audit, step('sign', 'audit')];
  await lab.space.create('Workflow', 'no-tree', { group });
  const page = await open('#/workflows/shop/no-tree');
  const names = (stage: number) => page.getByLabel(`stage ${stage}`).locator('.task-name').allTextContents();
  await page.getByLabel('stage 3').getByText('Skipped').waitFor();
  expect([await names(1), await names(3)]).toEqual([
    ['users', 'orders'],
    ['join', 'sign'],
  ]);
  // The line from users to join has two parts, because it passes a column.
  await expect
    .poll(async () => (await page.locator('.member-graph > svg path').getAttribute('d'))?.split('M').length)
    .toBe(7);
});

test('the dashboard shows the failure limits of a `map` step, and the failed items that those limits tolerate', async () => {
  await lab.space.run('allowed', { map: { task: 'make_thumbnail', range: 5, batch: 4, maxFailures: 2 } });
  const page = await open('#/workflows/shop/allowed');
  const graph = page.getByRole('region', { name: 'Graph' });
  for (const text of ['for each batch of 4', '2 may fail', '2 failed']) await graph.getByText(text).waitFor();
  await page.getByText('0–3').waitFor();
});

test("a WorkerPool's dashboard page shows for which upcoming Workflow step a pod was started in advance", async () => {
  await lab.space.create('TaskQueue', 'early', {});
  await lab.space.create('WorkerPool', 'early', {
    queues: ['early'],
    autoscaling: { maxReplicas: 1, startAhead: '2h' },
  });
  await lab.space.create('Workflow', 'in-an-hour', { task: 'train', queue: 'early', countdown: '1h' });
  const guesses = (await open('#/pools/shop/early')).getByRole('list', { name: 'Expected work' });
  await guesses.getByText(/1 pod was started in advance for step train of Workflow in-an-hour, due at/).waitFor();
});
