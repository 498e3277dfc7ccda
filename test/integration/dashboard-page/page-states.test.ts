import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { pageHref, pageNames, type PageName, type Query } from '../../../dashboard/page/address/routes.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { tokenIn } from '../../../tools/cluster/service-account.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startRedis, type RunningRedis } from '../../support/redis.ts';
import { layoutFaultsIn } from './layout-faults.ts';
import { tooWideIn } from './page-appearance.ts';
import { startPageLab, type PageLab } from './page-lab.ts';

interface PageCase {
  /** The last parameter of the route, for the page of one object. */
  readonly object?: () => string;
  /** A text that the page shows while all is well. */
  readonly shows: string;
  /** Whether the page reads only from Kubernetes, and so stays complete without Redis. */
  readonly needsNoRedis?: true;
}

const TIMEOUT_MS = 90_000;
const failingTask = 'make_thumbnail';
const failedId = randomUUID();
const waitingId = randomUUID();
let failureName = '';

/** A new route fails the type check, and every test below, until it has a row here. */
const pages: Readonly<Record<PageName, PageCase>> = {
  overview: { shows: failingTask },
  workflows: { shows: 'report', needsNoRedis: true },
  workflow: { object: () => 'report', shows: 'Succeeded', needsNoRedis: true },
  templates: { shows: 'monthly', needsNoRedis: true },
  template: { object: () => 'monthly', shows: 'Compare its runs', needsNoRedis: true },
  queues: { shows: 'unserved', needsNoRedis: true },
  queue: { object: () => 'unserved', shows: 'Waiting tasks by name' },
  pools: { shows: 'cpu', needsNoRedis: true },
  pool: { object: () => 'cpu', shows: 'Busy slots' },
  workers: { shows: 'cpu-' },
  tasks: { shows: 'beach.heic' },
  task: { object: () => failedId, shows: 'beach.heic' },
  job: { object: () => waitingId, shows: waitingId },
  failures: { shows: 'beach.heic' },
  failure: { object: () => failureName, shows: 'Latest attempts' },
  statistics: { shows: failingTask },
  taskName: { object: () => failingTask, shows: 'Retried' },
  costs: { shows: 'Slots' },
  letters: { shows: '3 workers died' },
  pastRuns: { shows: 'report' },
  pastRun: { object: () => 'report', shows: 'How long each step took' },
  compare: { object: () => 'monthly', shows: 'report' },
  schedules: { shows: 'leap', needsNoRedis: true },
};

let lab: PageLab;
let otherRedis: RunningRedis;
const kubectl = (...words: string[]) => lab.admin(['-n', 'shop', ...words]);

/** The administrator sees the namespaces `shop` and `other`, and the editor and the viewer only `shop`. */
beforeAll(async () => {
  lab = await startPageLab('127.7.1.68');
  otherRedis = await startRedis();
  const other = await openTestNamespace(lab.cluster.api, 'other', otherRedis.connection());
  await other.create('TaskQueue', 'private', {});
  await lab.admin(['-n', 'other', 'create', 'rolebinding', 'a', '--clusterrole=admin', '--serviceaccount=shop:admin']);
  await lab.space.create('TaskQueue', 'unserved', {});
  await lab.space.create('WorkerPool', 'cpu', { queues: ['default'], image: 'none', replicas: 1 });
  await lab.space.create('WorkflowTemplate', 'monthly', { task: 'load' });
  await lab.space.create('CronWorkflow', 'leap', { cron: ['0 0 29 2 *'], workflow: { task: 'load' } });
  await lab.space.run('report', { template: { name: 'monthly' } });
  await lab.bury('default', { id: randomUUID(), task: 'load' });
  await send('default', { id: failedId, task: failingTask });
  await send('unserved', { id: waitingId, task: 'load', parentId: randomUUID() });
  const failureNames = () => kubectl('get', 'taskfailures', '-o', 'jsonpath={.items[*].metadata.name}');
  await until('the failure is recorded', TIMEOUT_MS, async () => (await failureNames()) !== '');
  failureName = await failureNames();
  await until('the run is in the history', TIMEOUT_MS, async () =>
    (await kubectl('get', 'pastworkflows')).includes('report'),
  );
});
afterAll(async () => {
  await lab.stop();
  await otherRedis.stop();
});

async function send(queue: string, call: { id: string; task: string; parentId?: string }): Promise<void> {
  const body = { argsText: '[]' as JsonText, kwargsText: '{}' as JsonText };
  await lab.brokerKeys.lpush(queue, encodeTaskMessage({ ...call, ...body, queue, deliveryTag: call.id }));
}

async function open(...words: Parameters<PageLab['open']>): Promise<Page> {
  const page = await lab.open(...words);
  const exceptions: string[] = [];
  page.on('pageerror', ({ message }) => exceptions.push(message));
  onTestFinished(async () => {
    await page.context().close();
    expect(exceptions).toEqual([]);
  });
  return page;
}

interface Visit {
  readonly namespace?: string;
  readonly object?: string;
  readonly query?: Query;
}

async function visit(page: Page, name: PageName, { namespace = 'shop', object, query }: Visit = {}): Promise<void> {
  const last = object ?? pages[name].object?.() ?? '';
  const parameters = { namespace, name: last, id: last, task: last, kind: 'template' };
  await page.goto(new URL(pageHref(name, parameters, query), page.url()).href);
}

/** Waits until the page has the text, and nothing on it is loading. Returns all its text. */
async function expectText(page: Page, expected: string | RegExp): Promise<string> {
  let shown = '';
  const text = async (): Promise<string> => {
    shown = (await page.getByRole('main').textContent()) ?? '';
    return /Loading .*…/.test(shown) ? `still loading: ${/Loading .*?…/.exec(shown)?.[0]}` : shown;
  };
  await expect.poll(text, { timeout: TIMEOUT_MS, interval: 50, message: page.url() }).toMatch(expected);
  return shown;
}

const objectPages = pageNames.filter((name) => pages[name].object !== undefined);

test('at 390 px, every page shows its content without overlaps, and does not scroll sideways', async () => {
  const page = await open('#/', 'admin', { viewport: { width: 390, height: 800 } });
  for (const name of pageNames) {
    await visit(page, name);
    await expectText(page, pages[name].shows);
    const faults = async () => [...(await layoutFaultsIn(page)), ...(await tooWideIn(page))];
    await expect.poll(faults, { message: name, timeout: 30_000 }).toEqual([]);
  }
});

describe('a user with one namespace', () => {
  test('sees that namespace on every page, and is told so, if the link selects another', async () => {
    const page = await open('#/');
    for (const name of pageNames) {
      await visit(page, name, { query: { namespace: 'other' } });
      const text = await expectText(page, pages[name].shows);
      expect(text, name).toContain('Namespace other is not shown');
      expect(text, name).not.toMatch(/Not connected|private/);
    }
  });

  test('is refused the page of every object in another namespace, and is not told that it does not exist', async () => {
    const page = await open('#/');
    for (const name of objectPages) {
      await visit(page, name, { namespace: 'other' });
      await expectText(page, /You may not see this.*in the namespace "?other/);
    }
  });

  test('sees that namespace after signing in behind a user who had selected another', async () => {
    const page = await open('#/queues', 'admin');
    await page.getByLabel('Namespace').selectOption('other');
    await expectText(page, 'private');
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.getByLabel('Token', { exact: true }).fill(lab.tokens.viewer);
    await page.getByRole('button', { name: 'Sign in' }).click();
    await expectText(page, 'unserved');
    await visit(page, 'template');
    await expectText(page, 'may not create Workflows');
    expect(await page.getByRole('button', { name: 'Run', exact: true }).isDisabled()).toBe(true);
  });
});

test.each([
  ['workflows', ['overview', 'queues', 'queue', 'pools', 'pool', 'workers', 'letters', 'tasks', 'failures']],
  ['taskqueues', ['overview', 'workflows', 'queue']],
] as const)(
  'a role that may list only %s is told what it cannot see, and never that there is nothing',
  async (resource, names) => {
    const role = `only-${resource}`;
    await kubectl('create', 'serviceaccount', role);
    await kubectl('create', 'role', role, '--verb=get,list', `--resource=${resource}.arpeggio.dev`);
    await kubectl('create', 'rolebinding', role, `--role=${role}`, `--serviceaccount=shop:${role}`);
    const getter = `${role}-get`;
    await kubectl(
      'create',
      'role',
      getter,
      '--verb=get',
      '--resource=taskqueues.arpeggio.dev,workerpools.arpeggio.dev',
    );
    await kubectl('create', 'rolebinding', getter, `--role=${getter}`, `--serviceaccount=shop:${role}`);
    const token = tokenIn(await lab.cluster.asServiceAccount('shop', role));
    const page = await open('#/');
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.getByLabel('Token', { exact: true }).fill(token);
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.locator('.who').getByText(role).waitFor();
    for (const name of names) {
      await visit(page, name);
      // Otherwise the warning of the previous page could pass for this one's.
      await page.reload();
      await expectText(page, /You may not (list|see)/);
      const claims = page.getByRole('main').getByText(/^(No |Nothing needs)/);
      expect(await claims.allInnerTexts(), name).toEqual([]);
    }
  },
);

describe('with another namespace selected', () => {
  test('the page of an object selects the namespace of that object', async () => {
    const page = await open('#/', 'admin');
    for (const name of objectPages) {
      await page.getByLabel('Namespace').selectOption('other');
      await visit(page, name);
      await expectText(page, pages[name].shows);
      expect(await page.getByLabel('Namespace').inputValue()).toBe('shop');
    }
  });

  test("a search for a task's id names the namespace that has the task", async () => {
    const page = await open(`#/tasks?namespace=other&q=${failedId}`, 'admin');
    await expectText(page, 'This task is in the namespace shop, which is not selected');
    await page.getByRole('link', { name: 'In the list of tasks' }).click();
    await page.getByRole('table', { name: 'Tasks' }).getByText(failingTask).waitFor();
  });
});

describe('signing in', () => {
  test('with a token that was cut off when it was copied shows the form again, also after a reload', async () => {
    const page = await open('#/');
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.getByLabel('Token', { exact: true }).fill(`${lab.tokens.editor.slice(0, 40)}…`);
    await page.getByRole('button', { name: 'Sign in' }).click();
    await expectText(page, 'A token cannot contain "…"');
    await page.reload();
    await page.getByLabel('Token', { exact: true }).fill(lab.tokens.editor);
    await page.getByRole('button', { name: 'Sign in' }).click();
    await expectText(page, 'Overview');
  });

  test.each([
    ['authorization', 'Bearer '],
    ['x-forwarded-access-token', ''],
  ])('through a proxy that sets %s needs no form, and can watch and change objects', async (header, prefix) => {
    const page = await open('#/');
    const proxy = createServer((incoming, outgoing) => {
      const { method, url: path } = incoming;
      const host = new URL(lab.dashboard.url).host;
      const headers = { ...incoming.headers, host, [header]: prefix + lab.tokens.admin };
      const upstream = request(lab.dashboard.url, { method, path, headers }, (response) => {
        response.on('error', () => outgoing.destroy());
        response.pipe(outgoing.writeHead(response.statusCode ?? 502, response.headers));
      });
      upstream.on('error', () => outgoing.destroy());
      outgoing.on('close', () => upstream.destroy());
      incoming.pipe(upstream);
    }).listen(0, '127.0.0.1');
    onTestFinished(() => {
      proxy.close().closeAllConnections();
    });
    await once(proxy, 'listening');
    await page.goto(`http://127.0.0.1:${(proxy.address() as AddressInfo).port}/#/queues/other/private`);
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.getByRole('button', { name: 'Resume' }).click();
    await page.getByRole('button', { name: 'Pause' }).waitFor();
    expect(await page.locator('.who').innerText()).toBe('admin');
  });
});

describe('after an object is deleted', () => {
  test.each([
    ['workflow', 'workflows', 'Workflow', { task: 'load', queue: 'unserved' }],
    ['template', 'templates', 'WorkflowTemplate', { task: 'load' }],
    ['queue', 'queues', 'TaskQueue', {}],
    ['pool', 'pools', 'WorkerPool', { queues: ['default'], image: 'none', replicas: 0 }],
  ] as const)('the open page of a %s says so, and offers no action', async (name, list, kind, spec) => {
    const object = `doomed-${name}`;
    await lab.space.create(kind, object, spec);
    const page = await open('#/', 'admin');
    await visit(page, name, { object });
    await page.getByRole('heading', { level: 1, name: object }).waitFor();
    await kubectl('delete', `${kind.toLowerCase()}s.arpeggio.dev`, object, '--wait=false');
    await expectText(page, name === 'workflow' ? /There is no run.*Look for it among the past runs/ : 'Not found');
    expect(await page.getByRole('button', { name: /^(Run|Cancel|Suspend|Pause|Scale)$/ }).count()).toBe(0);
    await visit(page, list);
    expect(await expectText(page, pages[list].shows)).not.toContain(object);
  });

  test('a link to any page of an object says that there is none', async () => {
    const page = await open('#/');
    for (const name of objectPages) {
      await visit(page, name, { object: `no-${name.toLowerCase()}` });
      await page.getByRole('heading', { level: 2, name: /^(Not found|There is no|No )/ }).waitFor();
      expect(await page.getByRole('alert').count(), name).toBe(0);
    }
  });
});

describe("while a namespace's Redis is down", () => {
  beforeAll(async () => {
    await lab.redis.kill();
    const readiness = 'jsonpath={.items[*].status.conditions[?(@.type=="Ready")].status}';
    const isOutageKnown = async () => (await kubectl('get', 'taskqueues', '-o', readiness)) === 'False False';
    await until('the queues report the outage', TIMEOUT_MS, isOutageKnown);
  });
  afterAll(() => lab.redis.restart());

  test.each(['editor', 'admin'] as const)(
    'every page says what it could not read, and none claims that there is nothing: %s',
    async (person) => {
      const page = await open('#/', person);
      const main = page.getByRole('main');
      for (const name of pageNames) {
        await visit(page, name);
        if (pages[name].needsNoRedis) await expectText(page, pages[name].shows);
        else await main.locator('.lacks, .notice-bad').first().waitFor();
        await main.locator('.loading').first().waitFor({ state: 'detached' });
        expect(
          await main.getByText(/^(No (?!WorkerPool)|Nothing needs|Not found|There is no)/).allInnerTexts(),
          name,
        ).toEqual([]);
        expect(await main.locator('.answer h3 strong').allInnerTexts(), name).not.toContain('0');
      }
    },
  );
});
