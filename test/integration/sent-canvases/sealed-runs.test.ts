import { randomBytes, randomUUID } from 'node:crypto';
import { inflateRawSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { stringifyJson } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { userRoles } from '#core/resources/user-roles.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { bundlePage } from '../../../scripts/page-bundle.ts';
import { Client } from '../../../sdk/client-api.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { tokenIn } from '../../../tools/cluster/service-account.ts';
import { openDashboardPage, startBrowser } from '../../support/dashboard/dashboard-page.ts';
import { startTestDashboard } from '../../support/dashboard/dashboard-server.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { operatorNamespace } from '../../support/kubernetes/chart.ts';
import { buildPlugin, pluginOf, type Plugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { kubectlOf, type Kubectl } from '../../support/kubernetes/kubectl.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { canvasClientIn, chain, nameOf, type CanvasTestClient } from '../../support/runs/canvas-client.ts';
import { builtOnce } from '../../support/vitest/built-once.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

/** Every value that an app sends here begins with `hunter2`. */

interface Person {
  readonly kubectl: (...args: string[]) => Promise<string>;
  readonly refused: Kubectl['refused'];
  readonly arpeggio: Plugin;
  readonly token: string;
}

let lab: WorkflowLab;
let operator: RunningOperator;
let dataApi: RunningDataApi;
let client: CanvasTestClient;
let editor: Person;
let viewer: Person;

const operate = () => startTestOperator(lab.chart, { environment: { ARPEGGIO_LOG_LEVEL: 'error' } });

async function personWith(role: string): Promise<Person> {
  const admin = kubectlOf(lab.cluster);
  await admin(['-n', 'shop', 'create', 'serviceaccount', role]);
  await admin(['-n', 'shop', 'create', 'rolebinding', role, `--clusterrole=${role}`, `--serviceaccount=shop:${role}`]);
  const path = await lab.cluster.asServiceAccount('shop', role);
  const kubectl = kubectlOf(lab.cluster, path);
  const plugin = pluginOf(lab.cluster, await buildPlugin(), path);
  return {
    kubectl: (...args) => kubectl(['-n', 'shop', ...args]),
    refused: (args, input) => kubectl.refused(['-n', 'shop', ...args], input),
    arpeggio: (...args) => plugin(...args, '-n', 'shop'),
    token: tokenIn(path),
  };
}

beforeAll(async () => {
  lab = await openWorkflowLab('shop');
  await lab.space.create('TaskQueue', 'objects', { canvases: {} });
  await lab.space.create('TaskQueue', 'patient', { canvases: { workflowAfter: '1h' } });
  const user = { $parameter: 'user' };
  await lab.space.create('WorkflowTemplate', 'inner', {
    parameters: [{ name: 'user', type: 'string' }],
    map: { task: 'echo', over: [user] },
  });
  await lab.space.create('WorkflowTemplate', 'log-in', {
    parameters: [{ name: 'user', type: 'string' }],
    limit: { maxRunning: 9 },
    chain: [
      { template: { name: 'inner', parameters: { user } } },
      { task: 'echo', args: [user], immutable: true, when: 'parameters.user != ""' },
    ],
  });
  await lab.space.create('WorkflowTemplate', 'approve', {
    parameters: [{ name: 'user', type: 'string' }],
    chain: [{ wait: 'go' }, { task: 'echo', args: [user], immutable: true }],
  });
  operator = await operate();
  dataApi = await startTestDataApi(lab.cluster, '127.7.1.211');
  client = await canvasClientIn(lab, 'shop', lab.connection);
  await client.letWorkersDrive('default');
  editor = await personWith('edit');
  viewer = await personWith('view');
});
afterAll(async () => {
  await dataApi.stop();
  await operator.stop();
  await lab.stop();
});

const headers = new Map(
  Object.entries({
    authorization: 'hunter2-bearer',
    traceparent: `00-${'1'.repeat(32)}-${'2'.repeat(16)}-01`,
    tracestate: 'vendor=hunter2-state',
    baggage: 'tenant=hunter2-tenant',
  }).map(([name, value]) => [name, stringifyJson(value)]),
);

async function send(queue: string, canvas: object | string, settings: object = {}): Promise<string> {
  const id = randomUUID();
  const texts = { argsText: stringifyJson([canvas]), kwargsText: stringifyJson(settings) };
  const stamps = { stamps: stringifyJson({ who: 'hunter2-stamp' }), stampedHeaders: stringifyJson(['who']) };
  const message = { id, task: 'arpeggio.run', ...texts, ...stamps, headers, queue, deliveryTag: randomUUID() };
  await client.brokerKeys.lpush(queue, encodeTaskMessage(message));
  return id;
}

async function run(...args: Parameters<typeof send>): Promise<string> {
  const id = await send(...args);
  await until(`${id} has succeeded`, 90_000, async () => (await client.resultOf(id)).status === 'SUCCESS');
  return nameOf(id);
}

const echo = (text: string, options = {}) => ({ task: 'echo', args: [text], immutable: true, options });
const stamped = { stamped_headers: ['who'], who: 'hunter2-stamp', headers: { cookie: 'hunter2-cookie' } };
const logIn = chain(echo('hunter2-password', stamped), echo('hunter2-session', { cache: { ttl: 60 } }));
const small = chain(echo('hunter2-password', stamped), echo('hunter2-session'));
const workflowNamed = async (name: string) => (await lab.cluster.api.expect('GET', lab.pathOf(name))) as Workflow;

/** The planted values in a text, also inside anything that is base64, with or without compression. */
function secretsIn(text: string): readonly string[] {
  const decoded = (text.match(/[\w+/]{24,}/g) ?? []).flatMap((word) => {
    const bytes = Buffer.from(word, 'base64');
    try {
      return [bytes.toString(), inflateRawSync(bytes).toString()];
    } catch {
      return [bytes.toString()];
    }
  });
  return [...new Set([text, ...decoded].join(' ').match(/hunter2-[a-z]+/g))].sort();
}

/** All that the chart's role `view` may list except logs, each listed run by its name, and the Events. */
async function everythingViewReads(runs: readonly string[]): Promise<string> {
  const pathOf = (resource: string): string => {
    const isCustom = /^(workflows|workflowtemplates|cronworkflows|taskqueues|workerpools)$/.test(resource);
    return `/apis/${isCustom ? '' : 'data.'}arpeggio.dev/v1alpha1/namespaces/shop/${resource}`;
  };
  const lists = userRoles.filter(
    ([role, resource, verbs]) =>
      role === 'view' && verbs.includes('list') && resource !== 'tasklogs' && resource !== 'leases',
  );
  const paths = [
    '/apis/events.k8s.io/v1/namespaces/shop/events',
    ...lists.map(([, resource]) => pathOf(resource)),
    ...runs.flatMap((name) => [
      `${pathOf('workflowprogresses')}/${name}`,
      `${pathOf('pastworkflows')}/${name}`,
      `${pathOf('pastworkflows')}?fieldSelector=metadata.name=${name}`,
      `${pathOf('canvasruns')}?fieldSelector=metadata.name=${name}`,
    ]),
  ];
  const texts = [];
  for (const path of paths) texts.push(await viewer.kubectl('get', '--raw', path));
  return texts.join('\n');
}

describe('the runs that an app has sent', () => {
  const names = { workflow: '', engine: '', workers: '', promoted: '', template: '', group: '' };
  beforeAll(async () => {
    const members = Array.from({ length: 30 }, (_, at) => echo(`hunter2-item-${at}`, { task_id: randomUUID() }));
    names.workflow = await run('objects', logIn);
    names.engine = await run('patient', small, { maxParallel: 9 });
    names.workers = await run('patient', small);
    names.promoted = await run('patient', small, { maxParallel: 9 });
    names.template = await run('objects', 'log-in', { parameters: { user: 'hunter2-user' } });
    names.group = await run('objects', { task: 'celery.group', subtask_type: 'group', kwargs: { tasks: members } });
    await editor.kubectl('patch', 'canvasrun', names.promoted, '--type=merge', '-p', '{"spec":{"promote":true}}');
    await until('the CanvasRun is promoted', 90_000, () => lab.isThere(names.promoted));
    for (const kind of ['workflow', 'promoted', 'template', 'group'] as const)
      await lab.untilState(names[kind], 'Succeeded');
    await until(
      'all runs are recorded',
      90_000,
      async () => (await client.past()).length === Object.keys(names).length,
    );
  });

  test('show the role view their tasks and states, and no argument, header or result', async () => {
    const seen = await everythingViewReads(Object.values(names));
    for (const name of Object.values(names)) expect(seen).toContain(name);
    expect(secretsIn(seen)).toEqual([]);
    expect(JSON.parse(await viewer.kubectl('get', 'canvasrun', names.workers, '-o', 'json'))).toMatchObject({
      spec: { chain: [{ task: 'echo', args: ['(not shown)'] }, { task: 'echo' }] },
      status: { state: 'Succeeded', done: 2 },
    });
    expect(await viewer.refused(['get', 'unsealedworkflow', names.workflow])).toContain('Forbidden');
    expect(await viewer.refused(['get', 'cacheentries'])).toContain('Forbidden');
  });

  test.each([
    ['workflow', ['bearer', 'cookie', 'password', 'session', 'stamp', 'state', 'tenant']],
    ['workers', ['bearer', 'cookie', 'password', 'session', 'stamp', 'state', 'tenant']],
    ['template', ['bearer', 'stamp', 'state', 'tenant', 'user']],
  ] as const)('show the role edit all values, and view none, in the plugin: %s', async (kind, values) => {
    const { stdout } = await editor.arpeggio('get', names[kind], '-o', 'json');
    expect(secretsIn(stdout)).toEqual(values.map((each) => `hunter2-${each}`));
    const shown = await viewer.arpeggio('get', names[kind], '-o', 'json');
    expect([shown.code, secretsIn(shown.stdout)]).toEqual([0, []]);
    expect((await viewer.arpeggio('get', names[kind])).stdout).toContain('echo');
  });

  test('give their result and their saved run to edit, and tell view which role that needs', async () => {
    expect(JSON.parse((await editor.arpeggio('result', names.promoted)).stdout)).toEqual(['hunter2-session']);
    expect((await editor.arpeggio('pull', names.workflow, '-f', '-')).stdout).toContain('hunter2-password');
    for (const command of ['result', 'pull', 'resubmit'])
      expect((await viewer.arpeggio(command, names.workflow)).stderr).toContain('the role edit');
  });

  test('are compared with their values for edit only', async () => {
    expect((await editor.arpeggio('compare', 'template/log-in')).stdout).toContain('hunter2-user');
    const { stdout, stderr } = await viewer.arpeggio('compare', 'template/log-in');
    expect(stdout + stderr).toContain('need the role edit');
    expect(secretsIn(stdout + stderr)).toEqual([]);
  });

  test.each([
    ['workflow', 'hunter2-session'],
    ['workers', 'hunter2-session'],
    ['template', 'hunter2-user'],
    ['past run', 'hunter2-session'],
  ] as const)('are resubmitted with their arguments, and the copy is sealed too: %s', async (kind, result) => {
    if (kind === 'past run') await lab.delete(names.promoted);
    const original = kind === 'past run' ? names.promoted : names[kind];
    const naming = kind === 'past run' ? ['--name', 'again'] : [];
    const { stdout, stderr } = await editor.arpeggio('resubmit', original, ...naming);
    expect(stdout, stderr).toContain(' submitted');
    const [copy = ''] = stdout.split(' ');
    await lab.untilState(copy, 'Succeeded');
    expect(await editor.kubectl('get', 'unsealedworkflow', copy, '-o', 'jsonpath={.status.result[0]}')).toBe(result);
    expect(secretsIn(await viewer.kubectl('get', `workflow/${copy}`, `pastworkflow/${copy}`, '-o', 'json'))).toEqual(
      [],
    );
  });

  test('show their values in the dashboard to edit only, and "Start again" seals the copy', async () => {
    const dashboard = await startTestDashboard(lab.cluster, await builtOnce('page', bundlePage));
    const browser = await startBrowser();
    onTestFinished(async () => {
      await browser.close();
      await dashboard.stop();
    });
    const openAs = async ({ token }: Person) => {
      const page = await openDashboardPage(browser, {
        url: `${dashboard.url}/`,
        token,
        address: `#/workflows/shop/${names.workflow}`,
      });
      await page.getByRole('link', { name: 'Spec' }).click();
      return page;
    };
    const redacted = await openAs(viewer);
    await redacted.getByLabel('Spec').getByText('(not shown)').waitFor();
    expect(secretsIn(await redacted.content())).toEqual([]);
    const page = await openAs(editor);
    await page.getByLabel('Spec').getByText('hunter2-password').waitFor();
    await page.getByText('["hunter2-session"]').waitFor();
    await page.getByRole('button', { name: 'Start again' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Start again' }).click();
    await page.waitForURL(new RegExp(`${names.workflow}-\\w{5}`));
    const copy = /canvas-[-\w]+/.exec(page.url())?.[0] ?? '';
    await lab.untilState(copy, 'Succeeded');
    expect(secretsIn(JSON.stringify(await workflowNamed(copy)))).toEqual([]);
  });

  test('do not run when their sealed spec is copied to another name or namespace', async () => {
    const { spec } = await workflowNamed(names.workflow);
    await lab.space.create('Workflow', 'stolen', spec as object);
    expect((await lab.untilState('stolen', 'Invalid')).conditions?.[0]?.message).toContain('sealed for another');
    expect(await editor.refused(['get', 'unsealedworkflow', 'stolen'])).toContain('sealed for another');
    const other = await openTestNamespace(lab.cluster.api, 'thief', lab.redis.connection(1));
    await other.create('Workflow', names.workflow, spec as object);
    const args = ['get', 'unsealedworkflow', names.workflow, '-n', 'thief'];
    expect(await kubectlOf(lab.cluster).refused(args)).toContain('sealed for another');
  });

  test('say in their status and to resubmit that a restore needs a namespace of the original name', async () => {
    const { apiVersion, kind, spec } = await workflowNamed(names.workflow);
    const other = await openTestNamespace(lab.cluster.api, 'drill', lab.redis.connection(2));
    const metadata = { name: names.workflow, labels: { 'velero.io/restore-name': 'drill' } };
    await kubectlOf(lab.cluster)(
      ['create', '-n', 'drill', '-f', '-'],
      stringifyJson({ apiVersion, kind, metadata, spec }),
    );
    const advice = 'restore a backup into a namespace of the original name';
    const message = async () => (await other.workflowStatus(names.workflow)).conditions?.[0]?.message;
    await expect.poll(message).toContain(advice);
    expect(await message()).not.toContain('kubectl arpeggio resubmit');
    const plugin = pluginOf(lab.cluster, await buildPlugin());
    expect((await plugin('resubmit', names.workflow, '-n', 'drill')).stderr).toContain(advice);
  });
});

test.each(['objects', 'patient'])(
  'with show_result, view sees the result and still no argument (%s)',
  async (queue) => {
    const name = await run(queue, chain(echo('hunter2-password'), echo('public')), { show_result: true });
    await expect.poll(async () => (await viewer.arpeggio('result', name)).stdout).toContain('public');
    const pastRun = () => viewer.kubectl('get', 'pastworkflow', name, '-o', 'json').catch(() => '{}');
    await expect.poll(async () => JSON.parse(await pastRun()) as object).toMatchObject({ result: ['public'] });
    expect(secretsIn((await pastRun()) + (await viewer.arpeggio('get', name, '-o', 'json')).stdout)).toEqual([]);
  },
);

test('view still reads the arguments and the result of a Workflow that somebody applied', async () => {
  await lab.space.run('canvas-by-hand', { task: 'echo', args: ['plain'] });
  const { items } = JSON.parse(
    await viewer.kubectl('get', 'workflow,pastworkflow', 'canvas-by-hand', '-o', 'json'),
  ) as { items: object[] };
  const spec = { args: ['plain'] };
  expect(items).toMatchObject([
    { spec, status: { result: ['plain'] } },
    { spec, result: ['plain'] },
  ]);
});

test('the calls that the TypeScript client sends through the Kubernetes API show the role view no value', async () => {
  const kubeconfig = await lab.cluster.asServiceAccount('shop', 'edit');
  const app = new Client({ kubernetes: { kubeconfig, namespace: 'shop' } });
  onTestFinished(() => app.close());
  const call = await app.task('echo').applyAsync(['hunter2-password'], { headers: { cookie: 'hunter2-cookie' } });
  const submitted = await app.submit('log-in', { user: 'hunter2-user' });
  expect(await Promise.all([call.get(), submitted.get()])).toEqual([['hunter2-password'], ['hunter2-user']]);
  const names = [call, submitted].map(({ id }) => nameOf(id));
  const seen = await viewer.kubectl('get', 'workflows', ...names, '-o', 'json');
  expect(secretsIn(seen)).toEqual([]);

  // The sealed result outlasts the stored one.
  await lab.resultKeys.del(`celery-task-meta-${(await workflowNamed(nameOf(call.id))).status?.resultTaskId}`);
  expect(await app.result(call.id).get()).toEqual(['hunter2-password']);
});

test('a sealed Workflow accepts a signal', async () => {
  const id = await send('objects', 'approve', { parameters: { user: 'hunter2-user' } });
  await expect.poll(() => lab.isThere(nameOf(id))).toBe(true);
  await lab.untilState(nameOf(id), 'WaitingForSignal');
  await pluginOf(lab.cluster, await buildPlugin())('signal', nameOf(id), 'go', '-n', 'shop');
  await expect.poll(() => client.resultOf(id)).toMatchObject({ status: 'SUCCESS', result: ['hunter2-user'] });
});

test('the client of a sealed Workflow gets its small result again after Redis lost it', async () => {
  const id = await send('objects', echo('hunter2-session'));
  await client.untilEnd(id, 'SUCCESS');
  await lab.untilState(nameOf(id), 'Succeeded');
  await operator.stop();
  await client.flush();
  operator = await operate();
  await expect.poll(() => client.resultOf(id)).toMatchObject({ status: 'SUCCESS', result: ['hunter2-session'] });
});

test('a sealed Workflow waits while its key is missing, and continues with the restored key although Redis lost its data', async () => {
  const secret = `/api/v1/namespaces/${operatorNamespace}/secrets/arpeggio-operator-key`;
  const setKeys = (data: object) => lab.cluster.api.call('PATCH', secret, { data }, 'application/merge-patch+json');
  const { key } = ((await lab.cluster.api.expect('GET', secret)) as { data: { key: string } }).data;
  onTestFinished(async () => {
    await setKeys({ key, restored: null });
  });
  const waits = { task: 'gate', args: ['restore'] };
  const lastId = randomUUID();
  const id = await send('objects', chain(waits, echo('hunter2-session')));
  const abandoned = await send('objects', chain(waits, echo('hunter2-session', { task_id: lastId })));
  await lab.untilCalled('restore', 2);
  await operator.stop();
  await setKeys({ key: randomBytes(32).toString('base64') });
  await client.flush();
  operator = await operate();
  const { conditions } = await lab.untilState(nameOf(id), 'SealKeyMissing');
  expect(conditions?.[0]?.message).toContain('add that key from a backup');

  await lab.delete(nameOf(abandoned));
  await client.untilEnd(lastId, 'REVOKED');

  lab.open('restore');
  await setKeys({ restored: key });
  await expect.poll(() => client.resultOf(id)).toMatchObject({ status: 'SUCCESS', result: ['hunter2-session'] });
});
