/** What a user types into a form reaches the task, and tables and figures can be read as what they are. */
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { withFailures } from '#core/tasks/attempts/aggregate/failure-groups.ts';
import type { EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { dayMs, dayOf } from '#core/reports/cost/cost-limits.ts';
import type { RedisWrite } from '#io/attempts/attempt-event-reader.ts';
import { aggregateCost } from '#io/cost/aggregate-cost.ts';
import { CostStore } from '#io/cost/cost-store.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { resultsOf } from '../../support/redis/clients.ts';
import { startPageLab, type PageLab, type Person } from './page-lab.ts';

let lab: PageLab;

beforeAll(async () => {
  lab = await startPageLab('127.7.1.214');
  const parameters = [
    { name: 'suffix', type: 'string', enum: ['', '-eu'] },
    { name: 'query', type: 'string', default: 'select 1' },
    { name: 'rate', type: 'float', default: 1 },
    { name: 'limit', type: 'number', default: 1 },
    ...Array.from({ length: 15 }, (_, at) => ({ name: `unused${at}`, type: 'integer', default: at })),
  ];
  const args = [parameters.slice(0, 4).map(({ name }) => ({ $parameter: name }))];
  await lab.space.create('WorkflowTemplate', 'report', { parameters, task: 'same', args });
  await lab.admin([
    '-n',
    'shop',
    'create',
    'rolebinding',
    'signal',
    '--clusterrole=arpeggio-signal',
    '--serviceaccount=shop:edit',
  ]);
});
afterAll(() => lab.stop());

async function open(address: string, width = 1_280, person: Person = 'editor'): Promise<Page> {
  const page = await lab.open(address, person, { viewport: { width, height: 800 } });
  onTestFinished(() => page.context().close());
  return page;
}

async function keepScreenshot(page: Page, name: string): Promise<void> {
  const folder = process.env['ARPEGGIO_SCREENSHOTS'];
  if (folder !== undefined) await page.screenshot({ path: `${folder}/${name}.png` });
}

const fieldOfRun = (name: string, field: string) =>
  lab.admin(['-n', 'shop', 'get', 'awf', name, '-o', `jsonpath={${field}}`]);

test("a template's form shows its first invalid field, and passes on line breaks, the empty choice and `.5`", async () => {
  const page = await open('#/templates/shop/report', 390);
  const query = 'select *\n-- only the open ones\nfrom orders';
  await page.getByLabel('query').focus();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(query);
  await page.getByLabel('rate').fill('.5');
  await page.getByLabel('limit').fill('1e400');
  await page.getByRole('button', { name: 'Run' }).click();
  const error = await page.getByText('suffix needs a value').boundingBox();
  expect(error?.y).toBeGreaterThan(0);
  await keepScreenshot(page, 'form-error');
  await page.getByLabel('suffix').selectOption({ label: '""' });
  await page.getByRole('button', { name: 'Run' }).click();
  await page.waitForURL(/#\/workflows\/shop\/report-/);
  const name = /report-\w+/.exec(page.url())?.[0] ?? '';
  await expect
    .poll(() => fieldOfRun(name, '.spec.args'))
    .toBe(JSON.stringify([['', query, 0.5, { $float: 'Infinity' }]]));
});

test("a user who may not create Workflows cannot submit a template's form", async () => {
  const page = await open('#/templates/shop/report', 740, 'viewer');
  expect(await page.getByRole('button', { name: 'Run' }).isDisabled()).toBe(true);
});

test.each([
  { name: 'whole-float', wait: { type: 'number' }, typed: '2.0', result: '2.0' },
  { name: 'marked-float', wait: {}, typed: '{"$float": 2}', result: '2.0' },
  { name: 'short-float', wait: { type: 'number' }, typed: '.5', result: '0.5' },
  { name: 'empty-choice', wait: { type: 'string', enum: ['', 'a'] }, typed: '""', result: '""' },
])('the form of a signal turns $typed into the result $result', async ({ name, wait, typed, result }) => {
  await lab.space.create('Workflow', name, { wait: 'rate', ...wait });
  const page = await open(`#/workflows/shop/${name}`);
  await page.getByRole('button', { name: /^Send/ }).click();
  const field = page.getByRole('dialog').getByLabel('Value');
  await ('enum' in wait ? field.selectOption({ label: typed }) : field.fill(typed));
  await page.getByRole('dialog').getByLabel('Note').press('Enter');
  const exactResult = async () => {
    const status = JSON.parse(await fieldOfRun(name, '.status')) as { result?: unknown; resultJson?: string };
    return status.resultJson ?? JSON.stringify(status.result);
  };
  await expect.poll(exactResult).toBe(result);
});

test('the form of a signal says how a value will be read, and malformed JSON can be corrected', async () => {
  await lab.space.create('Workflow', 'tuning', {
    chain: [{ wait: 'rate' }, { task: 'same', args: [{ $float: 1 }], immutable: true }],
  });
  const page = await open('#/workflows/shop/tuning?step=spec.chain[1]');
  await page.getByRole('complementary').getByText('[1.0]').waitFor();
  await page.getByRole('button', { name: /^Send/ }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Value').fill('True');
  await dialog.getByText('This will be read as the text "True"').waitFor();
  await dialog.getByLabel('Value').fill('{"lr": 0.1,}');
  await dialog.getByLabel('Value').press('Enter');
  expect(await dialog.getByRole('alert').innerText()).toContain('is not valid JSON; correct it');
  await keepScreenshot(page, 'signal');
  await dialog.getByLabel('Value').fill('{"lr": 0.1}');
  await dialog.getByText('This will be read as the JSON value {"lr":0.1}').waitFor();
  await dialog.getByLabel('Value').press('Enter');
  await expect.poll(() => fieldOfRun('tuning', '.status.state')).toBe('Succeeded');
});

test.each([390, 740, 1_280])(
  'at %d px, a table of runs has titles, and says that it goes on to the right',
  async (width) => {
    const names = [
      'learning_rate',
      'batch_size',
      'validation_accuracy',
      'validation_loss',
      'training_seconds',
      'steps',
    ];
    const runs = [48, 'n/a', 10_000].map((value, at) => ({
      hoursAgo: at,
      template: `wide-${width}`,
      workflow: 'nightly-training-of-the-model-2027-01-08',
      parameters: { dataset: 's3://models/images/2027', optimizer: 'adam_with_weight_decay', seed: 7 },
      result: Object.fromEntries([...names, 'epochs', 'samples'].map((name) => [name, value])),
    }));
    await lab.remember(runs);
    const page = await open(`#/compare/shop/template/wide-${width}`, width);
    const table = page.getByRole('table', { name: 'Runs' });
    await table.scrollIntoViewIfNeeded();
    expect((await table.getByRole('row').first().boundingBox())?.width).toBeGreaterThan(width / 2);
    const hintOpacity = () =>
      page.evaluate(`getComputedStyle(document.querySelector('.table-values'), '::after').opacity`);
    await expect.poll(hintOpacity).toBe('1');
    const isOnScreen = async (cell: Locator) => {
      const { x = -1, width: own = 0 } = (await cell.first().boundingBox()) ?? {};
      return x >= 0 && x + own <= width;
    };
    expect(await isOnScreen(table.getByRole('cell', { name: '48' }))).toBe(true);
    await keepScreenshot(page, `compare-${width}`);
    await page.evaluate(`document.querySelector('.table-body').scrollTo(10000, 0)`);
    await expect.poll(hintOpacity).toBe('0');
    expect(await isOnScreen(table.getByRole('link', { name: /^nightly/ }))).toBe(true);
    await keepScreenshot(page, `compare-end-${width}`);
    const latestEnd = await table.getByRole('cell', { name: /Z$/ }).first().innerText();
    expect(await page.getByRole('figure').innerText()).toContain(`${latestEnd.slice(11, 16)} UTC`);
  },
);

test("a pool's page links to the calls that its release has failed, without the other dead letters", async () => {
  await lab.space.create('TaskQueue', 'uploads', {});
  await lab.bury('uploads', { id: 'poison', task: 'scan' });
  for (const id of ['upload-1', 'upload-2']) await lab.bury('uploads', { id, task: 'scan' }, '5d41402a');
  await lab.space.create('WorkerPool', 'scanners', { queues: ['uploads'], image: 'none', replicas: 0 });
  const page = await open('#/pools/shop/scanners');
  const link = page.getByText('Calls that failed on the release 5d41402a').getByRole('link');
  await link.click();
  await page.getByRole('button', { name: 'Drop all 2' }).waitFor();
});

test('the page of a past run names the item of a map that failed', async () => {
  await lab.space.run('sweep', { map: { over: [{ depth: 2 }, { depth: 4 }], task: 'fit' } });
  await expect.poll(() => lab.admin(['-n', 'shop', 'get', 'pastworkflows', '-o', 'name'])).toContain('sweep');
  const page = await open('#/past-runs/shop/sweep');
  await page.getByText(/· item 1\b/).waitFor();
});

test('the costs of a pod that ran across midnight add up, and remain in a namespace without TaskQueues', async () => {
  const connection = lab.redis.connection(1);
  await openTestNamespace(lab.cluster.api, 'emptied', connection);
  const namespaceUid = await lab.admin(['get', 'namespace', 'emptied', '-o', 'jsonpath={.metadata.uid}']);
  const location = { ...resultsOf(connection), namespaceUid };
  const midnightMs = (dayOf(Date.now()) - 3) * dayMs;
  const hourMs = dayMs / 24;
  const pod = { pool: 'cpu', slots: 1, gpus: 0, gpusPerTask: 0, mayBeBusy: false, hasWorked: false };
  for (const hours of [-1, -0.001, 0.5, 1.1]) {
    const endedAtMs = hours > 1 ? midnightMs + hourMs : undefined;
    const context = {
      kept: new CostStore(location),
      podNamed: () => ({ ...pod, sinceMs: midnightMs - 2 * hourMs, endedAtMs }),
      idle: { pods: ['cpu-1'], isAll: true },
      history: { maxRuns: 10, maxAgeMs: dayMs },
      overflowedAtMs: 0,
      holdsOf: () => [],
      isLive: () => false,
      startOfRun: () => undefined,
      rememberedOf: () => undefined,
    };
    const writes: RedisWrite[] = [];
    await aggregateCost(context, new Map(), { nowMs: midnightMs + hours * hourMs, maxAgeMs: dayMs, writes });
    for (const [command, ...args] of writes) await location.client.call(String(command), ...args);
  }
  const hoursIn = async (selector: string) => {
    const output = 'jsonpath={.items[*].slotSeconds.total}';
    return (
      Number(await lab.admin(['-n', 'emptied', 'get', 'poolcosts', '--field-selector', selector, '-o', output])) / 3_600
    );
  };
  const midnight = new Date(midnightMs).toISOString();
  expect(await hoursIn('pool=cpu')).toBe(3);
  // Idle time that a run may still claim counts for the next day.
  expect(await hoursIn(`until=${midnight}`)).toBeCloseTo(1.5);
  expect(await hoursIn(`since=${midnight}`)).toBeCloseTo(1.5);
});

test("the page of a failure group does not give one error's text the count of all others", async () => {
  const namespaceUid = await lab.admin(['get', 'namespace', 'shop', '-o', 'jsonpath={.metadata.uid}']);
  const nowMs = Date.now();
  const at = { pod: 'cpu-1', pool: '', revision: '', image: '' };
  const attempt = { at, queue: 'default', retries: 0, beganAtMs: nowMs, endedAtMs: nowMs, state: 'Failed' };
  const groupsOf = (task: string, keys: readonly string[]) => {
    const ended = keys.map((id) => ({ ...attempt, task, id, error: `KeyError('${id}')` }) as EndedAttempt);
    return JSON.stringify(withFailures([], ended, { tracebacks: new Map(), nowMs }));
  };
  await lab.resultKeys.hset(`arp:tasks:${namespaceUid}:failures`, {
    charge: groupsOf('charge', 'ghijklm'.split('')),
    charge_refund: groupsOf('charge_refund', ['z']),
  });
  const page = await open('#/failures?task=charge');
  await page.getByRole('row').filter({ hasText: 'KeyError…' }).waitFor();
  expect(await page.getByText('charge_refund').count()).toBe(0);
  await page.getByRole('row').filter({ hasText: 'KeyError…' }).getByRole('link').click();
  await page.getByText("These errors differ in their text. One of them: KeyError('m')").waitFor();
  expect(await page.locator('.why').innerText()).toBe('KeyError…');
  await keepScreenshot(page, 'failure-group');
});

test('the 7 days of the page Costs are today and the six days before it', async () => {
  const namespaceUid = await lab.admin(['get', 'namespace', 'shop', '-o', 'jsonpath={.metadata.uid}']);
  const today = dayOf(Date.now());
  for (const daysAgo of [5, 7])
    await lab.resultKeys.hset(
      `arp:cost:${namespaceUid}:day:${today - daysAgo}`,
      `ago-${daysAgo}`,
      '{"slots":{"runs":9000}}',
    );
  const page = await open('#/costs');
  await page.getByText('ago-7').waitFor();
  await page.getByRole('link', { name: '7 days' }).click();
  await page.getByText('ago-7').waitFor({ state: 'detached' });
  await page.getByText('ago-5').waitFor();
});
