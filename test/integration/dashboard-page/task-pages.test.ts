import { randomUUID } from 'node:crypto';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { TrendStore } from '#io/trends/trend-store.ts';
import { seedAttempts, slowerTask } from '../../support/seed-attempts.ts';
import { whatGotSlower, whatRunsNow, whyDidItFail } from '../../support/dashboard/flower-questions.ts';
import { brokerKeysOf, resultsOf } from '../../support/redis/clients.ts';
import { redisClient } from '../../support/runs/run-stores.ts';
import { startPageLab, type PageLab } from './page-lab.ts';

let lab: PageLab;

beforeAll(async () => {
  lab = await startPageLab('127.7.1.65');
  // The operator would fold the made-up notes without their releases. It learns of this database only afterwards.
  const connection = lab.redis.connection(1);
  const namespaceUid = await lab.admin(['get', 'namespace', 'shop', '-o', 'jsonpath={.metadata.uid}']);
  await seedAttempts({ ...resultsOf(connection), namespace: 'shop', namespaceUid, count: 2_000 });
  const keys = Object.entries(connection).map(([key, value]) => `--from-literal=${key}=${value}`);
  await lab.admin(['-n', 'shop', 'create', 'secret', 'generic', 'filled', '--type=arpeggio.dev/connection', ...keys]);
  await lab.space.create('TaskQueue', 'mail', { connection: 'filled' });
  await lab.space.create('WorkerPool', 'senders', { queues: ['mail'], image: 'none', replicas: 2 });
  await brokerKeysOf(connection).lpush('mail', '{}', '{}', '{}');
});
afterAll(async () => {
  // It would wait for the task that never ends.
  await lab.worker.stop('SIGKILL');
  await lab.stop();
});

async function open(...words: Parameters<PageLab['open']>): Promise<Page> {
  const page = await lab.open(...words);
  const thrown: string[] = [];
  page.on('pageerror', ({ message }) => thrown.push(message));
  onTestFinished(async () => {
    await page.context().close();
    expect(thrown).toEqual([]);
  });
  return page;
}

/** Sends a task as a Celery client does, without a Workflow. Returns its id. */
async function send(task: string): Promise<string> {
  const id = randomUUID();
  const argsText = '[]' as JsonText;
  const kwargsText = '{}' as JsonText;
  await lab.brokerKeys.lpush(
    'default',
    encodeTaskMessage({ id, task, queue: 'default', deliveryTag: id, argsText, kwargsText }),
  );
  return id;
}

const rowsOf = (page: Page, name: string) => page.getByRole('table', { name }).locator('.table-row');
const tasksIn = async (page: Page, name: string) => [
  ...new Set(await rowsOf(page, name).locator('.row-link').allInnerTexts()),
];

describe("one click from the dashboard's first page shows", () => {
  test('which tasks failed in the last ten minutes, with their traceback, log and dead letters', async () => {
    const keeping = JSON.stringify({ spec: { deadLetters: { keepFailed: true } } });
    await lab.admin(['-n', 'shop', 'patch', 'taskqueue', 'default', '--type=merge', '-p', keeping]);
    await expect.poll(() => lab.brokerKeys.hexists('arp:traffic:failed', 'default')).toBe(1);
    // It has the same task and another error, so the group does not send it.
    await lab.bury('default', { id: randomUUID(), task: 'make_thumbnail' });
    await Promise.all([send('make_thumbnail'), send('make_thumbnail')]);
    const page = await open('#/');
    await page.route('**/pods/cpu-1/log*', (route) => route.fulfill({ body: lab.worker.output() }));
    const { line, traceback } = await whyDidItFail(page, /^make_thumbnail2×/);
    expect(line).toMatch(/^make_thumbnail 2× shop · TypeError/);
    expect(traceback).toContain('page-tasks.ts');
    await page.getByText(/reading the image/).waitFor();
    await page.getByRole('button', { name: 'Send all 2 again' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Send all 2 again' }).click();
    await page.getByRole('link', { name: 'Failures' }).first().click();
    await expect
      .poll(() => rowsOf(page, 'Failures').filter({ hasText: 'unknown format' }).locator('.cell-count').allInnerTexts())
      .toEqual(['4']);
  });

  test('which tasks are running now, and for how long', async () => {
    const id = await send('hold');
    const page = await open('#/');
    expect(await whatRunsNow(page, 'hold')).toMatch(new RegExp(`^Running hold ${id} default cpu-1 .*\\d (s|min)`));
  });

  test('which task got slower since the last rollout', async () => {
    const { tasks, sentence } = await whatGotSlower(await open('#/', 'viewer'));
    expect(tasks).toEqual([slowerTask]);
    expect(sentence).toMatch(
      /runs (2\.\d|3|3\.\d)× slower: .* in registry.example\/shop:1.42, .* in registry.example\/shop:1.41/,
    );
  });
});

/** `ARPEGGIO_SCREENSHOTS=docs/images` renews the pictures of the documentation. */
const folder = process.env['ARPEGGIO_SCREENSHOTS'];

test.runIf(folder !== undefined)(
  "the dashboard's overview renders failures, running tasks and slowdowns for the documentation's screenshot",
  async () => {
    const page = await open('#/', 'editor', { viewport: { width: 1360, height: 720 } });
    for (const text of [/unknown format/, /^shop · in cpu-1/, /× slower/]) await page.getByText(text).waitFor();
    await page.screenshot({ path: `${folder ?? ''}/dashboard-overview.png` });
  },
);

describe("the dashboard's list of tasks", () => {
  test('is filtered by state, name, pod and text, and loads older tasks', async () => {
    const page = await open('#/tasks');
    await page.getByRole('link', { name: 'Older' }).click();
    await page.getByRole('link', { name: 'Newest' }).click();
    await page.getByRole('link', { name: 'Retried' }).click();
    await expect.poll(() => tasksIn(page, 'Tasks')).toEqual(['shop.send_email']);
    await page.getByRole('link', { name: 'Recent' }).click();
    await page.getByLabel('Task', { exact: true }).selectOption('shop.update_stock');
    await expect.poll(() => tasksIn(page, 'Tasks')).toEqual(['shop.update_stock']);
    await page.goto(`${lab.dashboard.url}/#/tasks?pod=nowhere`);
    await page.getByText('No such task is recorded').waitFor();
    await page.getByLabel('Pod').selectOption('Any pod');
    await page.getByLabel('Filter tasks').fill("CardDeclined('order");
    await expect.poll(() => tasksIn(page, 'Tasks')).toEqual(['shop.charge_card']);
  });

  test('finds a task by its id in the result backend, even if no worker ever ran that task', async () => {
    const id = randomUUID();
    const result = { exc_type: 'ChordError', exc_message: ['a member failed'], exc_module: 'celery.exceptions' };
    await lab.resultKeys.set(`celery-task-meta-${id}`, JSON.stringify({ task_id: id, status: 'FAILURE', result }));
    const page = await open(`#/tasks?q=${id}`);
    await page.getByRole('heading', { name: /ChordError.*a member failed/ }).waitFor();
    await page.getByLabel('Filter tasks').fill(randomUUID());
    await page.getByText('No such task is recorded').waitFor();
  });

  test('finds waiting tasks with their position in the queue, and lets only permitted users delete them', async () => {
    await lab.space.create('TaskQueue', 'parked', {});
    const argsText = '[]' as JsonText;
    const kwargsText = '{}' as JsonText;
    const textOf = (id: string, task: string): string =>
      encodeTaskMessage({ id, task, queue: 'parked', deliveryTag: id, argsText, kwargsText });
    const naps = Array.from({ length: 2_100 }, (_, at) => textOf(`nap-${at}`, 'nap'));
    await lab.brokerKeys.lpush('parked', ...naps, textOf('urgent', 'bill'), textOf('stays', 'bill'));
    const page = await open('#/tasks?q=URGENT');
    const waiting = page.getByRole('region', { name: 'Waiting tasks' });
    await waiting.getByText('waits at position 2,101 in TaskQueue parked; tasks ahead of it: nap (2,100)').waitFor();
    await waiting.getByRole('button', { name: 'Drop', exact: true }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Drop', exact: true }).click();
    // The other queue has messages without a name.
    await waiting.getByText('Not all waiting tasks could be searched.').waitFor();
    await page.getByText('Dropped 1 task from shop/parked.').waitFor();
    expect(await lab.resultKeys.get('celery-task-meta-urgent')).toContain('"REVOKED"');

    const viewer = await open('#/queues/shop/parked', 'viewer');
    await viewer.getByRole('listitem').filter({ hasText: '2,100 nap' }).waitFor();
    expect(await viewer.getByRole('button', { name: 'Drop all' }).count()).toBe(0);

    const seen = Promise.withResolvers<undefined>();
    let batches = 0;
    await page.route(/queuedtasks.*metadata\.name/, async (route) => {
      batches += 1;
      if (batches > 1) await seen.promise;
      await route.continue();
    });
    await page.goto(`${lab.dashboard.url}/#/queues/shop/parked`);
    await waiting.getByRole('listitem').filter({ hasText: '2,100 nap' }).getByRole('button').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Drop all' }).click();
    await page
      .getByRole('dialog')
      .getByText(/^[\d,]+ dropped so far/)
      .waitFor();
    await lab.brokerKeys.lpush('parked', textOf('newcomer', 'nap'));
    seen.resolve(undefined);
    await page.getByText('Dropped 2,100 tasks from shop/parked.').waitFor();
    expect(await lab.brokerKeys.lrange('parked', 0, -1)).toEqual([
      expect.stringContaining('newcomer'),
      expect.stringContaining('stays'),
    ]);
    await lab.admin(['-n', 'shop', 'delete', 'taskqueue', 'parked']);
  });

  test('shows an unusual task name and its error as plain text, and links to the statistics for that name', async () => {
    const task = '<b/onclick=alert(1)>';
    const page = await open(`#/tasks?q=${await send(task)}`);
    await page.getByRole('link', { name: task }).click();
    await page.getByText('<b>bold</b>').first().waitFor();
    await page.getByRole('link', { name: 'Statistics of this task' }).click();
    await page.getByRole('figure', { name: 'Running time' }).waitFor();
    expect(await page.getByRole('heading', { level: 1 }).innerText()).toBe(task);
  });
});

test('a dashboard user with the `view` role sees how many tasks failed, but not their errors', async () => {
  const page = await open('#/', 'viewer');
  const failed = page.getByRole('region', { name: 'Failed in the last 10 minutes' });
  await failed.getByText(/Reading errors requires the ClusterRole "edit"/).waitFor();
  await failed.getByRole('link').click();
  await page.getByRole('link', { name: '7 days' }).click();
  await expect
    .poll(async () => (await tasksIn(page, 'Statistics')).slice(0, 2).toSorted())
    .toEqual(['images.make_thumbnail', 'shop.charge_card']);
  await page.getByRole('link', { name: 'Failures', exact: true }).click();
  await page.getByText('You may not see this').waitFor();
});

describe("the dashboard's charts", () => {
  const kubectl = (...words: string[]) => lab.admin(['-n', 'shop', ...words]);
  const legendOf = async (page: Page, name: string) =>
    (await page.getByRole('figure', { name }).locator('figcaption').innerText()).replaceAll(/\s+/g, ' ');

  test('show a user with the view role what the operator measured for a queue and a pool', async () => {
    // The operator stores a minute when it is over.
    const patiently = { timeout: 170_000, interval: 2_000 };
    const most = async (...named: string[]) => (await kubectl('get', ...named, '--no-headers')).trim().split(/\s+/)[2];
    await expect.poll(() => most('queuetrend', 'mail'), patiently).toBe('3');
    await expect.poll(() => most('pooltrend', 'senders'), patiently).toBe('2');
    const page = await open('#/queues/shop/mail', 'viewer');
    await expect.poll(() => legendOf(page, 'Depth')).toBe('Depth highest waiting 3 in flight 0');
    await page.getByRole('link', { name: 'senders' }).click();
    await expect.poll(() => legendOf(page, 'Pods')).toMatch(/^Pods highest ready \d desired 2$/);
  }, 400_000);

  test('have a gap where no data exists, and show the values of a single minute', async () => {
    const uid = await kubectl('get', 'taskqueue', 'default', '-o', 'jsonpath={.metadata.uid}');
    const results = redisClient(lab.redis.url);
    const ref = { namespace: 'shop', name: 'arpeggio' };
    const store = new TrendStore({ results, settings: lab.connection, ref });
    const now = Math.floor(Date.now() / 60_000);
    // Both numbers are above any that the operator may have seen of the earlier tests' tasks.
    for (const ago of [900, 600]) {
      for (let minute = now - ago; minute < now - ago + 120; minute += 1)
        await store.add({ minute, samples: new Map([[uid, [ago, 70]]]) });
    }
    results.disconnect();
    const page = await open('#/queues/shop/default', 'viewer');
    await page.getByRole('link', { name: '24 hours' }).click();
    await expect.poll(() => legendOf(page, 'Depth')).toBe('Depth highest waiting 900 in flight 70');
    const plot = page.getByRole('figure', { name: 'Depth' }).locator('.chart-plot');
    const { width = 0 } = (await plot.boundingBox()) ?? {};
    const pointAt = (hoursAgo: number) => plot.hover({ position: { x: width * (1 - hoursAgo / 24), y: 20 } });
    await pointAt(9);
    await expect.poll(() => legendOf(page, 'Depth')).toMatch(/^Depth \d\d:\d\d waiting 600 in flight 70$/);
    await pointAt(11.5);
    await expect.poll(() => legendOf(page, 'Depth')).toMatch(/waiting not known/);
    expect(await plot.locator('.chart-gap').count()).toBeGreaterThanOrEqual(3);
  });
});

test("the dashboard's overview shows read-only users a broker queue that has no TaskQueue", async () => {
  const id = 'astray';
  const argsText = '[]' as JsonText;
  const kwargsText = '{}' as JsonText;
  const text = encodeTaskMessage({ id, task: 'nap', queue: 'defualt', deliveryTag: id, argsText, kwargsText });
  await lab.brokerKeys
    .multi()
    .sadd('_kombu.binding.defualt', 'defualt\x06\x16\x06\x16defualt')
    .lpush('defualt', text)
    .exec();
  const page = await open('#/', 'viewer');
  await page.getByText(/1 task waits in queue defualt .*did the sender mean default/).waitFor();
});
