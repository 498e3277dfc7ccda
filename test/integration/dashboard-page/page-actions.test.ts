import { randomUUID } from 'node:crypto';
import type { Locator, Page, Request } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { withBroker } from '../../support/connection.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { amqpMessage } from '../../support/rabbitmq/amqp-messages.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf } from '../../support/redis/clients.ts';
import { startWorker } from '../../support/worker-process.ts';
import { startPageLab, type PageLab } from './page-lab.ts';

const patiently = { timeout: 90_000, interval: 300 };
const rabbit = rabbitFixture();
let lab: PageLab;
const kubectl = (...words: string[]) => lab.admin(['-n', 'shop', ...words]);
const field = (object: string, path: string) => kubectl('get', object, '-o', `jsonpath={${path}}`).catch(() => '');
const untilState = (object: string, state: string) =>
  expect.poll(() => field(object, object.startsWith('awf') ? '.status.state' : '.state'), patiently).toBe(state);

beforeAll(async () => {
  lab = await startPageLab('127.7.1.69');
});
afterAll(() => lab.stop());

/** The clock can only pause at a later time. After a longer jump the page would drop its event stream as silent. */
async function stopClock(page: Page): Promise<void> {
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 15_000);
}

async function open(address: string): Promise<Page> {
  const page = await lab.open(address, 'admin');
  onTestFinished(() => page.context().close());
  return page;
}

async function send(queue: string, task: string, ...ids: string[]): Promise<void> {
  const call = { task, queue, argsText: '[]' as JsonText, kwargsText: '{}' as JsonText };
  await lab.brokerKeys.lpush(queue, ...ids.map((id) => encodeTaskMessage({ ...call, id, deliveryTag: id })));
}

async function queueWithDeadLetters(queue: string, count: number): Promise<void> {
  await lab.space.create('TaskQueue', queue, {});
  for (let at = 0; at < count; at += 1) await lab.bury(queue, { id: `${queue}-${at}`, task: 'charge' });
}

const untilDead = (queue: string, count: number) =>
  expect.poll(() => field(`taskqueue/${queue}`, '.status.dead'), patiently).toBe(String(count));
const buttonIn = (scope: Page | Locator, name: string) => scope.getByRole('button', { name, exact: true }).first();
const outcomeOf = (page: Page) => page.locator('.action-status');

interface ButtonCase {
  readonly address: string;
  readonly button: string;
  /** The button of the dialog that the first one opens. */
  readonly confirm?: string;
  /** The row to select before the click. */
  readonly row?: string;
  readonly outcome: RegExp;
  /** The number of requests that change something. */
  readonly writes?: number;
}

const runningId = randomUUID();
const canvasId = randomUUID();
const run = (name: string) => `workflows/shop/${name}`;
const buttons: readonly ButtonCase[] = [
  { address: 'dead-letters?queue=cards', button: 'Send again', outcome: /^Sent charge cards-\d to shop\/cards again/ },
  { address: 'dead-letters?queue=cards', button: 'Drop', confirm: 'Drop', outcome: /^Dropped charge cards-\d from/ },
  {
    address: 'dead-letters?queue=cards',
    button: 'Send all 2 again',
    confirm: 'Send all 2 again',
    outcome: /^Sent 2/,
    writes: 2,
  },
  { address: 'dead-letters?queue=junk', button: 'Drop all 2', confirm: 'Drop all 2', outcome: /^Dropped 2/, writes: 2 },
  { address: 'tasks?q=nap', button: 'Drop', confirm: 'Drop', outcome: /^Dropped 1 task from shop\/idle/ },
  { address: 'queues/shop/idle', button: 'Drop all', confirm: 'Drop all', outcome: /^Dropped 2 tasks from shop\/idle/ },
  { address: 'queues/shop/idle', button: 'Pause', outcome: /^Paused queue shop\/idle/ },
  { address: 'queues', row: 'idle', button: 'Resume (1)', confirm: 'Resume (1)', outcome: /done for 1 queue/ },
  { address: 'pools', row: 'cpu', button: 'Pause (1)', confirm: 'Pause (1)', outcome: /done for 1 pool/ },
  { address: 'pools/shop/cpu', button: 'Resume', outcome: /^Resumed pool shop\/cpu/ },
  { address: 'pools/shop/cpu', button: 'Scale', confirm: 'Scale', outcome: /^Scaled pool shop\/cpu/ },
  { address: `tasks/shop/${runningId}`, button: 'Revoke', confirm: 'Revoke', outcome: /^Revoked hold/ },
  { address: 'schedules', button: 'Suspend', outcome: /^Suspended schedule shop\/leap/ },
  { address: 'schedules', button: 'Start now', confirm: 'Start now', outcome: /^Started shop\/leap-now-/ },
  { address: 'templates/shop/monthly', button: 'Run', outcome: /^Started shop\/monthly-/ },
  { address: run('approval'), button: 'Send signal', confirm: 'Send', outcome: /^Sent .*approve/ },
  { address: run('refusal'), button: 'Send signal', confirm: 'Fail the step', outcome: /^Rejected .*approve/ },
  { address: run('stuck'), button: 'Suspend', outcome: /^Suspended shop\/stuck/ },
  { address: run('stuck'), button: 'Cancel', confirm: 'Cancel', outcome: /cancellation of shop\/stuck/ },
  {
    address: run('cleaning'),
    button: 'Cancel its handlers',
    confirm: 'Cancel its handlers',
    outcome: /handlers of shop\/cleaning/,
  },
  { address: run('broken'), button: 'Start again', confirm: 'Start again', outcome: /^Started shop\/broken-/ },
  { address: run('broken'), button: 'Retry what failed', outcome: /retry of shop\/broken/ },
  {
    address: run(`canvas-${canvasId}`),
    button: 'Create its Workflow',
    outcome: /^Requested a Workflow for shop\/canvas-/,
  },
  {
    address: 'workflows',
    row: 'late',
    button: 'Retry what failed (1)',
    confirm: 'Retry what failed (1)',
    outcome: /done for 1 run/,
  },
];

/** Starts a run without a Workflow object, as a Celery client does. */
async function startCanvasRun(): Promise<void> {
  await lab.space.create('TaskQueue', 'canvases', { canvases: { workflowAfter: '1h' } });
  const step = { task: 'load', args: [], kwargs: {}, options: { queue: 'nobody' } };
  const chain = { task: 'celery.chain', args: [], kwargs: { tasks: [step, step] }, options: {}, subtask_type: 'chain' };
  const call = {
    task: 'arpeggio.run',
    queue: 'canvases',
    argsText: stringifyJson([chain]),
    kwargsText: stringifyJson({}),
  };
  await lab.brokerKeys.lpush('canvases', encodeTaskMessage({ ...call, id: canvasId, deliveryTag: canvasId }));
  await expect.poll(() => field(`canvasrun/${canvasId}`, '.status.state'), patiently).toBe('Running');
}

async function createObjectsWithButtons(): Promise<void> {
  const { space } = lab;
  await queueWithDeadLetters('cards', 4);
  await queueWithDeadLetters('junk', 2);
  for (const name of ['idle', 'nobody']) await space.create('TaskQueue', name, {});
  await send('idle', 'nap', 'first', 'second', 'third');
  await space.create('WorkerPool', 'cpu', { queues: ['default'], image: 'none', replicas: 0 });
  await space.create('CronWorkflow', 'leap', { cron: ['0 0 29 2 *'], workflow: { task: 'load' } });
  await space.create('WorkflowTemplate', 'monthly', { task: 'load' });
  for (const name of ['approval', 'refusal']) await space.create('Workflow', name, { wait: 'approve' });
  const unserved = { task: 'load', queue: 'nobody' };
  await space.create('Workflow', 'stuck', unserved);
  await space.create('Workflow', 'late', { ...unserved, deadline: '1s' });
  await space.create('Workflow', 'cleaning', { task: 'load', finally: [unserved] });
  await startCanvasRun();
  await lab.space.run('broken', { task: 'make_thumbnail' });
  await untilState('awf/cleaning', 'Finalizing');
  await untilState('awf/late', 'DeadlineExceeded');
  await send('default', 'hold', runningId);
  await untilState(`taskattempt/${runningId}`, 'Running');
  await untilDead('junk', 2);
}

test('a double click on any button that changes something does it once, and the page says what was done', async () => {
  await createObjectsWithButtons();
  const page = await open('#/');
  // The page's clock stands still, so that the second click follows within 350 ms however slow the machine is.
  await stopClock(page);
  await page.reload();
  const writes: string[] = [];
  page.on('request', (request) => {
    if (request.method() !== 'GET') writes.push(request.url());
  });
  const dialog = page.getByRole('dialog');

  /** The second click comes when the first has had its effect, because only then can it hit something else. */
  async function doubleClick(button: Locator, effect: Locator): Promise<void> {
    await button.click();
    await effect.waitFor();
    await page.clock.runFor(350);
    await page.mouse.down();
    await page.mouse.up();
    await page.clock.runFor(1_000);
  }

  for (const { address, row, button, confirm, outcome, writes: expected = 1 } of buttons) {
    writes.length = 0;
    await page.mouse.move(0, 0);
    await page.goto(`${lab.dashboard.url}/#/${address}`);
    if (row !== undefined) await page.getByLabel(`Choose ${row}`, { exact: true }).check();
    const done = outcomeOf(page).getByText(outcome);
    if (confirm !== undefined) {
      await doubleClick(buttonIn(page, button), buttonIn(dialog, confirm).and(page.locator(':enabled')));
      expect(writes, `before ${confirm} is confirmed`).toEqual([]);
    }
    await doubleClick(buttonIn(confirm === undefined ? page : dialog, confirm ?? button), done);
    expect(await dialog.count(), `dialogs after ${button}`).toBe(0);
    expect(writes, `${button} on ${address}`).toHaveLength(expected);
  }
  expect(await field('awf/cleaning', '.spec.cancelHandlers')).toBe('true');
  expect(await field('awf/late', '.spec.retryFailed')).toBe('1');
}, 300_000);

test('a click at another place takes effect at once after a dialog has opened', async () => {
  await queueWithDeadLetters('hasty', 1);
  const page = await open('#/dead-letters?queue=hasty');
  await buttonIn(page, 'Drop').waitFor();
  await stopClock(page);
  await buttonIn(page, 'Drop').click();
  // Without `force`, Playwright would wait until the button accepts clicks.
  await buttonIn(page.getByRole('dialog'), 'Drop').click({ force: true });
  await outcomeOf(page).getByText('Dropped charge hasty-0 from shop/hasty.').waitFor();
});

test('a double tap whose touches are 40 px apart suspends once, and the button keeps the focus', async () => {
  await lab.space.create('Workflow', 'tapped', { wait: 'approve' });
  const page = await lab.open(`#/${run('tapped')}`, 'admin', { hasTouch: true });
  onTestFinished(() => page.context().close());
  const { x = 0, y = 0 } = (await buttonIn(page, 'Suspend').boundingBox()) ?? {};
  await stopClock(page);
  await page.touchscreen.tap(x + 15, y + 15);
  await buttonIn(page, 'Resume').and(page.locator(':focus')).waitFor();
  await page.touchscreen.tap(x + 55, y + 15);
  expect(await outcomeOf(page).innerText()).toBe('Suspended shop/tapped.');
});

describe('after an action, the page is up to date', () => {
  test('dropped dead letters have no live buttons while the pointer is over their list', async () => {
    await queueWithDeadLetters('spam', 6);
    const page = await open('#/dead-letters?queue=spam');
    await buttonIn(page, 'Drop all 6').click();
    await buttonIn(page.getByRole('dialog'), 'Drop all 6').focus();
    const held = Promise.withResolvers<undefined>();
    await page.route('**/deadletters?*', (route) => held.promise.then(() => route.continue()));
    await page.keyboard.press('Enter');
    await page.getByRole('article').first().hover();
    held.resolve(undefined);
    await expect.poll(() => page.getByRole('article').getByRole('button', { disabled: true }).count()).toBe(12);
    expect(await buttonIn(page, 'Drop all 6').count()).toBe(0);
  });

  test('the search for a short id shows its task as revoked once it is dropped', async () => {
    await lab.space.create('TaskQueue', 'scans', {});
    await send('scans', 'scan', 'scan-42');
    const page = await open('#/tasks?q=scan-42');
    await buttonIn(page, 'Drop').click();
    await buttonIn(page.getByRole('dialog'), 'Drop').click();
    await page.getByRole('definition').getByText('REVOKED').waitFor();
    expect(await page.getByRole('main').innerText()).not.toContain('No such task');
  });

  test('"Cancel" says that it did nothing if the run has succeeded since its dialog opened', async () => {
    await lab.space.create('Workflow', 'punctual', { task: 'load', suspend: true });
    const page = await open(`#/${run('punctual')}`);
    await buttonIn(page, 'Cancel').click();
    await kubectl('patch', 'awf', 'punctual', '--type=merge', '-p', '{"spec":{"suspend":false}}');
    await untilState('awf/punctual', 'Succeeded');
    await buttonIn(page.getByRole('dialog'), 'Cancel').click();
    expect(await page.getByRole('dialog').getByRole('alert').innerText()).toMatch(/^Nothing was done.* Succeeded now/);
    expect(await field('awf/punctual', '.spec')).not.toContain('cancel');
  });
});

describe('an action hits only what was chosen', () => {
  test('a dead letter that was sent again keeps its place until the pointer leaves the list', async () => {
    await queueWithDeadLetters('payments', 3);
    const page = await open('#/dead-letters?queue=payments');
    const cards = page.getByRole('article');
    await cards.nth(2).waitFor();
    const reloaded = Promise.withResolvers<undefined>();
    const ended = (request: Request): void => {
      if (request.url().includes('/deadletters?')) reloaded.resolve(undefined);
    };
    // `Response.finished` never resolves for a request that Chromium reports as aborted.
    page.on('requestfinished', ended).on('requestfailed', ended);
    await buttonIn(cards, 'Send again').click();
    await outcomeOf(page)
      .getByText(/^Sent charge/)
      .waitFor();
    await reloaded.promise;
    expect(await cards.count()).toBe(3);
    expect(await buttonIn(cards, 'Send again').isDisabled()).toBe(true);
    await page.mouse.move(0, 0);
    await expect.poll(() => cards.count()).toBe(2);
  });

  test("a queue's link to its dead letters leaves out those of a queue with a similar name", async () => {
    await queueWithDeadLetters('orders', 2);
    await queueWithDeadLetters('orders-eu', 1);
    const page = await open('#/queues/shop/orders');
    await page.getByRole('definition').getByRole('link', { name: '2', exact: true }).click();
    await buttonIn(page, 'Drop all 2').click();
    await buttonIn(page.getByRole('dialog', { name: 'Drop 2 dead letters of shop/orders?' }), 'Drop all 2').click();
    await outcomeOf(page).getByText('Dropped 2 dead letters of shop/orders.').waitFor();
    expect(await lab.brokerKeys.llen('arp:dead:orders')).toBe(0);
    expect(await lab.brokerKeys.llen('arp:dead:orders-eu')).toBe(1);
  });

  test('"Drop all" is not offered for one task, and spares a task that arrives after its dialog has counted', async () => {
    await lab.space.create('TaskQueue', 'invoices', {});
    await send('invoices', 'bill', ...Array.from({ length: 60 }, (_, at) => `invoice-${at}-of-60`));
    const page = await open('#/tasks?q=invoice-7-of-60');
    await buttonIn(page, 'Drop').waitFor();
    await page.locator('.loading').first().waitFor({ state: 'detached' });
    expect(await page.getByRole('main').innerText()).not.toMatch(/Drop all|No such task/);

    await page.goto(`${lab.dashboard.url}/#/queues/shop/invoices`);
    await buttonIn(page, 'Drop all').click();
    const dialog = page.getByRole('dialog', { name: 'Drop 60 bill tasks from shop/invoices?' });
    await dialog.waitFor();
    await send('invoices', 'bill', 'newcomer');
    await lab.brokerKeys.rpop('invoices');
    await buttonIn(dialog, 'Drop all').click();
    await outcomeOf(page).getByText('Dropped 59 tasks from shop/invoices. 1 had already left the queue.').waitFor();
    expect(await lab.brokerKeys.lrange('invoices', 0, -1)).toEqual([expect.stringContaining('newcomer')]);
  });

  test('"Drop all" takes only the matches of a search, and on the page of a queue no task that is scheduled for later', async () => {
    await lab.space.create('TaskQueue', 'rests', {});
    const call = { task: 'rest', queue: 'rests', argsText: '[]' as JsonText, kwargsText: '{}' as JsonText };
    const eta = new Date(Date.now() + 3_600_000).toISOString();
    await lab.brokerKeys.lpush('rests', encodeTaskMessage({ ...call, id: 'later', deliveryTag: 'later', eta }));
    // Only a worker moves a message from its queue to the schedule.
    const worker = await startWorker({
      connection: lab.connection,
      tasks: `${import.meta.dirname}/page-tasks.ts`,
      queues: 'rests',
    });
    await expect.poll(() => field('backlog/rests', '.scheduled'), patiently).toBe('1');
    await worker.stop('SIGTERM');
    await send('rests', 'rest', 'north-1', 'north-2', 'south-1', 'south-2', 'south-3');
    const page = await open('#/tasks?q=north-');
    await buttonIn(page, 'Drop all').click();
    await buttonIn(page.getByRole('dialog', { name: 'Drop 2 rest tasks from shop/rests?' }), 'Drop all').click();
    await outcomeOf(page).getByText('Dropped 2 tasks').waitFor();

    await page.goto(`${lab.dashboard.url}/#/queues/shop/rests`);
    await buttonIn(page, 'Drop all').click();
    const dialog = page.getByRole('dialog', { name: 'Drop 3 rest tasks from shop/rests?' });
    expect(await dialog.innerText()).toMatch(/scheduled for later stay: 1[^]*tasks drop south-1 south-2 south-3 /);
    await buttonIn(dialog, 'Drop all').click();
    await outcomeOf(page).getByText('Dropped 3 tasks').waitFor();
    expect(await kubectl('get', 'queuedtasks', '--field-selector=task=rest', '-o', 'jsonpath={.items[*].taskId}')).toBe(
      'later',
    );
  });

  test('"Drop all" says that it takes only the first 5,000 of a larger backlog', async () => {
    await lab.space.create('TaskQueue', 'flood', {});
    await send('flood', 'ping', ...Array.from({ length: 5_001 }, (_, at) => `ping-${at}`));
    const page = await open('#/queues/shop/flood');
    await buttonIn(page, 'Drop all').click();
    const dialog = page.getByRole('dialog', { name: 'Drop the first 5,000 ping tasks from shop/flood?' });
    expect(await dialog.innerText()).toContain('More are waiting');
    expect(await buttonIn(dialog, 'Drop 5,000').isEnabled()).toBe(true);
    await lab.brokerKeys.del('flood');
  });

  test('a run that was replaced by one of the same name is not cancelled by the open dialog', async () => {
    const spec = { wait: 'approve' };
    await lab.space.create('Workflow', 'twin', spec);
    const page = await open(`#/${run('twin')}`);
    await buttonIn(page, 'Cancel').click();
    await kubectl('delete', 'awf', 'twin');
    await lab.space.create('Workflow', 'twin', spec);
    await buttonIn(page.getByRole('dialog'), 'Cancel').click();
    await page.getByRole('dialog').getByRole('alert').waitFor();
    expect(await field('awf/twin', '.spec')).not.toContain('cancel');
  });
});

test('the open dialog does not scale another pool of the same name', async () => {
  await lab.space.create('WorkerPool', 'twin', { queues: ['default'], image: 'none', replicas: 0 });
  const page = await open('#/pools/shop/twin');
  await buttonIn(page, 'Scale').click();
  await page.route('**/workerpools/twin', async (route) => {
    const pool = (await (await route.fetch()).json()) as { metadata: object };
    await route.fulfill({ json: { ...pool, metadata: { ...pool.metadata, uid: randomUUID() } } });
  });
  await buttonIn(page.getByRole('dialog'), 'Scale').click();
  expect(await page.getByRole('dialog').getByRole('alert').innerText()).toMatch(
    /^The pool twin was deleted and created/,
  );
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('an action whose response is lost says that its outcome is not known', async () => {
  await lab.space.create('TaskQueue', 'remote', {});
  const page = await open('#/queues/shop/remote');
  await page.route('**/taskqueues/remote', async (route) => {
    await route.fetch();
    await route.abort();
  });
  await buttonIn(page, 'Pause').click();
  expect(await page.getByRole('dialog').getByRole('alert').innerText()).toBe(
    'The dashboard cannot be reached. It is not known whether this was done, so check before you try again.',
  );
});

test("a failed task's page advises keepFailed only while its queue lacks it, and its statistics link to its failures alone", async () => {
  const id = randomUUID();
  await send('default', 'make_thumbnail', id);
  await untilState(`taskattempt/${id}`, 'Failed');
  const page = await open(`#/tasks/shop/${id}`);
  await page.getByText(/no dead letter to send again. Set deadLetters.keepFailed/).waitFor();
  await kubectl('patch', 'taskqueue', 'default', '--type=merge', '-p', '{"spec":{"deadLetters":{"keepFailed":true}}}');
  await page.getByText(/no dead letter to send again. It may have been sent again or dropped/).waitFor();

  await lab.space.run('similar', { task: 'make_thumbnail_later' });
  await expect.poll(() => kubectl('get', 'taskfailures'), patiently).toContain('make_thumbnail_later');
  await page.getByRole('link', { name: 'Statistics of this task' }).click();
  await page.locator('.figures > div').filter({ hasText: 'Failed' }).getByRole('link').click();
  const failures = page.getByRole('table', { name: 'Failures' });
  expect(await failures.innerText()).not.toContain('make_thumbnail_later');
  await page.getByRole('link', { name: /^Only task make_thumbnail/ }).click();
  await failures.getByText('make_thumbnail_later').first().waitFor();
});

test('with RabbitMQ, the pages count the waiting tasks, do not call the queue empty, and resend a dead letter', async () => {
  const connection = withBroker(lab.redis.connection(1), rabbit.url);
  const space = await openTestNamespace(lab.cluster.api, 'post', connection);
  await space.create('TaskQueue', 'mail', {});
  await lab.admin(['-n', 'post', 'create', 'rolebinding', 'e', '--clusterrole=edit', '--serviceaccount=shop:edit']);
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  onTestFinished(() => transport.close());
  await transport.prepare({ queue: 'mail' });
  await transport.publish(['a', 'b'].map((id) => amqpMessage('mail', id)));
  const letter = { reason: 'Poison', message: '3 workers died', at: new Date().toISOString() };
  await brokerKeysOf(connection).lpush(
    'arp:dead:mail',
    JSON.stringify({ ...letter, text: amqpMessage('mail', 'c').text }),
  );

  const page = await lab.open('#/queues?namespace=post');
  onTestFinished(() => page.context().close());
  await page.getByRole('row').filter({ hasText: 'mail' }).locator('strong').getByText('2', { exact: true }).waitFor();
  await page.getByRole('link', { name: 'mail', exact: true }).click();
  await page
    .getByText(/RabbitMQ does not support listing waiting messages/)
    .first()
    .waitFor();
  expect(await page.getByRole('main').innerText()).not.toContain('No tasks are waiting');
  await page.getByRole('definition').getByRole('link', { name: '1', exact: true }).click();
  await buttonIn(page, 'Send again').click();
  await outcomeOf(page).getByText('Sent demo.add c to post/mail again.').waitFor();
  await expect.poll(async () => (await transport.waiting(['mail'])).get('mail'), patiently).toBe(3);
});
