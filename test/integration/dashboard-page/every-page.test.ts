import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { pageNames, parseRoute } from '../../../dashboard/page/address/routes.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { tourDashboard, type TourObjects } from '../../support/dashboard/dashboard-tour.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';
import { layoutFaultsIn } from './layout-faults.ts';
import { startPageLab, type PageLab } from './page-lab.ts';
import { coloursOf, tooWideIn } from './page-appearance.ts';

const namespace = 'accounting-of-the-northern-subsidiaries-staging';
/** Of a queue, its pool, a template and a schedule. */
const name = 'invoices-of-the-autumn-catalogue-by-region';
const task = 'reconcile_the_invoices_of_all_subsidiaries_with_their_ledgers';
const patiently = { timeout: 90_000, interval: 500 };

let lab: PageLab;
let worker: WorkerProcess | undefined;
const kubectl = (...words: string[]) => lab.admin(['-n', namespace, ...words]);
const dataPath = (path: string, home = namespace) => `/apis/data.arpeggio.dev/v1alpha1/namespaces/${home}/${path}`;
const stateOf = async (path: string): Promise<unknown> =>
  ((await lab.cluster.api.expect('GET', dataPath(path)).catch(() => ({}))) as { readonly state?: unknown }).state;

beforeAll(async () => {
  lab = await startPageLab('127.7.1.67', namespace);
});
afterAll(async () => {
  await worker?.stop('SIGKILL');
  await lab.stop();
});

async function open(...words: Parameters<PageLab['open']>): Promise<Page> {
  const page = await lab.open(...words);
  const complaints: string[] = [];
  page.on('pageerror', ({ message }) => complaints.push(message));
  page.on('console', (message) => {
    if (/Content Security Policy|TrustedHTML/.test(message.text())) complaints.push(message.text());
  });
  // The simulated nodes have no logs, so the worker's own output stands in for them.
  await page.route('**/pods/*/log*', (route) => route.fulfill({ body: lab.worker.output() }));
  onTestFinished(async () => {
    await page.context().close();
    expect(complaints).toEqual([]);
  });
  return page;
}

/** Sends a task that never ends as a Celery client does, and waits until it runs. Returns its id. */
async function hang(queue: string): Promise<string> {
  const id = randomUUID();
  const argsText = '["order 7"]' as JsonText;
  const kwargsText = '{"card":"<b>4242</b>"}' as JsonText;
  await lab.brokerKeys.lpush(
    queue,
    encodeTaskMessage({ id, task: 'hold', queue, deliveryTag: id, argsText, kwargsText }),
  );
  await expect.poll(() => stateOf(`taskattempts/${id}`), patiently).toBe('Running');
  return id;
}

const confirm = async (page: Page, label: string | RegExp): Promise<void> => {
  await page.getByRole('button', { name: label }).click();
  await page.getByRole('dialog').getByRole('button', { name: label }).click();
};

describe('a hanging task that belongs to no Workflow', () => {
  test('can be inspected and revoked in the dashboard, but not by a user who may only read task attempts', async () => {
    const id = await hang('default');
    await kubectl('create', 'role', 'attempts', '--verb=get,list', '--resource=taskattempts.data.arpeggio.dev');
    await kubectl('create', 'rolebinding', 'attempts', '--role=attempts', `--serviceaccount=${namespace}:view`);
    const viewer = await open(`#/tasks/${namespace}/${id}`, 'viewer');
    await viewer.getByText(/Your account may not get runningtasks; ask an administrator for the role edit/).waitFor();
    expect(await viewer.getByRole('main').innerText()).not.toMatch(/4242|Revoke/);
    expect(await kubectl('get', 'taskattempt', id, '-o', 'json')).not.toContain('order 7');
    expect((await lab.cluster.api.call('DELETE', dataPath(`runningtasks/${id}`, 'default'))).status).toBe(404);

    const page = await open(`#/tasks/${namespace}/${id}`);
    expect(await page.getByLabel('Arguments').innerText()).toBe('["order 7"]\n{"card":"<b>4242</b>"}');
    await confirm(page, 'Revoke');
    await page.locator('.run-facts').getByText('Revoked').waitFor();
    // The page was drawn again, and nothing of the running task may stay behind.
    expect(await page.getByLabel('Arguments').count()).toBe(0);
    await expect.poll(() => stateOf(`taskresults/${id}`), patiently).toBe('REVOKED');
  });

  test('can be inspected and revoked with kubectl', async () => {
    const id = await hang('default');
    expect(await kubectl('get', 'runningtask', id)).toMatch(/hold +cpu-1 +\["order 7"\]/);
    expect(await kubectl('delete', 'runningtask', '--', id)).toContain('deleted');
    await expect.poll(() => stateOf(`taskresults/${id}`), patiently).toBe('REVOKED');
  });
});

test('the dashboard can suspend, resume and start a CronWorkflow, and shows a read-only user no buttons', async () => {
  const workflow = { task: 'same', kwargs: { value: { $schedule: 'time' } } };
  await lab.space.create('CronWorkflow', 'leap', { cron: ['0 0 29 2 *'], timeZone: 'Asia/Tokyo', workflow });
  const viewer = await open('#/schedules', 'viewer');
  await viewer.getByRole('link', { name: 'leap' }).waitFor();
  expect(await viewer.getByRole('table').getByRole('button').count()).toBe(0);

  const page = await open('#/schedules');
  await page.getByRole('button', { name: 'Suspend' }).click();
  await page.getByText('Suspended', { exact: true }).waitFor();
  await page.getByRole('button', { name: 'Resume' }).click();
  await page.getByText('Scheduled', { exact: true }).waitFor();
  await confirm(page, 'Start now');
  await page.getByRole('heading', { level: 1, name: /^leap-now-/ }).waitFor();
  await page.getByText('Succeeded').first().waitFor();
  const given = ['-l', 'arpeggio.dev/cron-workflow=leap', '-o', 'jsonpath={.items[*].spec.kwargs.value}'];
  expect(await kubectl('get', 'awf', ...given)).toMatch(/^[\d-]+T[\d:]+\+09:00$/);
});

test('when the dashboard resends many dead letters, it shows the progress and an equivalent kubectl command that selects them by filter', async () => {
  await lab.space.create('TaskQueue', 'parked', {});
  await Promise.all([1, 2, 3].map(() => lab.bury('parked', { id: randomUUID(), task: 'load' })));
  const page = await open('#/dead-letters');
  const seen = Promise.withResolvers<undefined>();
  let sent = 0;
  await page.route('**/deadletters/*', async (route) => {
    sent += 1;
    if (sent === 3) await seen.promise;
    await route.continue();
  });
  await confirm(page, 'Send all 3 again');
  await page
    .getByRole('dialog')
    .getByText(/^2 of 3 done/)
    .waitFor();
  expect(await page.getByRole('dialog').locator('code').innerText()).toBe(
    `kubectl arpeggio dead send -n ${namespace} --queue=parked --task=load --reason=Poison`,
  );
  await page.getByRole('button', { name: 'Hide' }).click();
  await page
    .getByRole('status')
    .getByText(/^2 of 3 done/)
    .waitFor();
  seen.resolve(undefined);
  await page.mouse.move(0, 0);
  await page.getByText('No dead letters').waitFor();
});

/** A pool whose only worker is busy, so that its queue, a run and the pool itself each have something to say. */
async function crowdThePool(): Promise<string> {
  await lab.space.create('TaskQueue', name, {});
  await lab.space.create('WorkerPool', name, { queues: [name], image: 'none', replicas: 1 });
  const podLine = async () =>
    (await kubectl('get', 'pods', '-o', 'custom-columns=:.metadata.name,:.metadata.uid')).trim();
  await until('the pool has a pod', 120_000, async () => (await podLine()).startsWith(name));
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
  const id = await hang(name);
  await lab.space.create('Workflow', `${name}-crowd`, { group: [1, 2, 3].map(() => ({ task, queue: name })) });
  await lab.space.create('TaskQueue', `${name}-unserved`, {});
  await lab.space.create('Workflow', `${name}-held-up`, { task, queue: `${name}-unserved` });
  return id;
}

/** Something with long values for every page. */
async function fill(page: Page): Promise<TourObjects> {
  const main = page.getByRole('main');
  const hanging = await crowdThePool();
  const workflow = `${name}-of-last-night`;
  const first = { name: 'load_all_the_pictures_of_the_autumn_catalogue_at_once', task: 'load' };
  const { failures } = await lab.space.run(workflow, { chain: [first, { task }] });
  await lab.space.run(`${name}-twice`, { group: [{ task }, { task }] });
  const tasks = ['load', task];
  const steps = tasks.map((each, at) => ({ path: `spec.chain[${at}]`, task: each, seconds: 754 }));
  await lab.remember([{ hoursAgo: 1, tasks, steps }]);
  await lab.bury(name, { id: randomUUID(), task: `accounting.tasks.${task}` });
  await lab.space.create('WorkflowTemplate', name, { task });
  const times = { cron: ['0,15,30,45 0-6 29 2 *'], timeZone: 'America/Argentina/Buenos_Aires' };
  await lab.space.create('CronWorkflow', name, { ...times, workflow: { template: { name: `${name}-gone` } } });
  const failureOf = async () =>
    await kubectl(
      'get',
      'taskfailures',
      `--field-selector=task=${task}`,
      '-o',
      'jsonpath={.items[0].metadata.name}',
    ).catch(() => '');
  await expect.poll(failureOf, patiently).not.toBe('');
  const sender = randomUUID();
  const sent = randomUUID();
  const argsText = '[]' as JsonText;
  const kwargsText = '{}' as JsonText;
  const queue = `${name}-unserved`;
  await lab.brokerKeys.lpush(
    queue,
    encodeTaskMessage({ id: sent, parentId: sender, task, queue, deliveryTag: sent, argsText, kwargsText }),
  );
  const more = [
    [`jobs/${namespace}/${sent}?step=${sent}`, 'Job', main.getByRole('region', { name: 'Graph' })],
    ['', 'Overview', main.getByText(/no WorkerPool serves/)],
    ['workflows', 'Workflows', main.getByText(/no WorkerPool serves/)],
    ['workflows?group=shape', 'Workflows', main.getByRole('link', { name: `[${task}]`, exact: true }).first()],
    [`workflows/${namespace}/${name}-twice`, `${name}-twice`, main.getByText('2 tasks failed')],
    ['queues', 'Queues', main.getByText(/no WorkerPool serves/)],
    ['tasks', 'Tasks', main.getByText(/books are closed/)],
    [`tasks/${namespace}/${hanging}`, 'hold', main.getByLabel('Arguments')],
    [`failures/${namespace}/${await failureOf()}`, task, main.getByText(/^Full traceback, with \d+ more frames/)],
    ['schedules', 'Schedules', main.getByText('Template not ready')],
    ['templates', 'Templates', main.getByRole('link', { name })],
    [`templates/${namespace}/${name}`, name],
  ] as const;
  return { namespace, workflow, queue: name, pool: name, task, taskId: failures?.[0]?.taskId ?? '', more };
}

/** A phone, a tablet, and the narrowest screen on which tables have all their columns. */
const screens = [
  { width: 360, colorScheme: 'light' },
  { width: 768, colorScheme: 'light' },
  { width: 1210, colorScheme: 'dark' },
] as const;

test('with long values, no text overlaps and no sentence is cut off, on any dashboard page or screen size', async () => {
  const page = await open('#/', 'admin');
  const visited = new Set<string>();
  await tourDashboard(page, await fill(page), async (address) => {
    visited.add(parseRoute(address).page);
    for (const { width, colorScheme } of screens) {
      await page.setViewportSize({ width, height: 900 });
      await page.emulateMedia({ colorScheme });
      const where = `#/${address} at ${width} pixels`;
      // A row that the page has just changed may not have its place yet.
      const faults = async () => [...(await layoutFaultsIn(page)), ...(await tooWideIn(page))];
      await expect.poll(faults, { message: where, timeout: 30_000 }).toEqual([]);
      expect.soft(await coloursOf(page), where).toBe(colorScheme);
    }
  });
  expect([...visited].toSorted()).toEqual(pageNames.toSorted());
}, 900_000);

test("a traceback in the dashboard shows the stack frames of the user's code, and all frames on request", async () => {
  await lab.space.run('thumbnail', { task: 'make_thumbnail' });
  const page = await open(`#/workflows/${namespace}/thumbnail`);
  const texts = page
    .getByRole('article')
    .locator('pre')
    .filter({ hasText: /^TypeError/ });
  expect(await texts.innerText()).toMatch(/^TypeError: .*\n +at make_thumbnail \(.*page-tasks.ts.*\)\s*$/);
  await page.getByText(/^Full traceback, with \d+ more frames from libraries/).click();
  await texts.filter({ hasText: 'at calledByWorker' }).waitFor();
});

test("on a phone, the dashboard's menu lists all sections but expands only the current one", async () => {
  const page = await open('#/', 'viewer', { viewport: { width: 360, height: 800 } });
  const links = page.getByRole('navigation', { name: 'Pages' }).getByRole('link');
  const shown = async () => (await links.allInnerTexts()).map((text) => text.split('\n')[0]);
  expect(await shown()).toEqual(['Overview', 'Work', 'Runs', 'Capacity']);
  await links.getByText('Capacity').click();
  await expect.poll(shown).toEqual(['Overview', 'Work', 'Runs', 'Capacity', 'Queues', 'Pools', 'Workers', 'Costs']);
});

test('the dashboard warns a read-only user when no operator is running, and when two Celery apps consume one queue', async () => {
  await lab.space.create('TaskQueue', 'shared', {});
  for (const app of ['blog', 'site']) {
    const spec = { queues: ['shared'], runtime: 'Celery', image: 'a:1', autoscaling: { maxReplicas: 1 } };
    await lab.space.create('WorkerPool', app, { ...spec, celery: { app } });
  }
  const page = await open('#/', 'viewer');
  const main = page.getByRole('main');
  await main.getByText(/different Celery apps: blog \(app blog\), site \(app site\)/).waitFor();
  expect(await main.innerText()).not.toContain('no operator');
  // The operator goes on renewing it, so it is aged just before each read.
  const renewTime = new Date(Date.now() - 7_200_000).toISOString().replace('Z', '000Z');
  await page.route('**/leases?*', async (route) => {
    await kubectl('patch', 'lease', 'arpeggio-heartbeat', '-p', JSON.stringify({ spec: { renewTime } }));
    await route.continue();
  });
  await page.reload();
  await main.getByText(/no operator is running for namespace \S+ the status of .* is 2h\w* old/).waitFor();
});
