import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { stringifyJson } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { CanvasRun } from '#core/queues/contents/show-canvas-run.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { bundlePage } from '../../../scripts/page-bundle.ts';
import { builtOnce } from '../../support/vitest/built-once.ts';
import { tokenIn } from '../../../tools/cluster/service-account.ts';
import { openDashboardPage, startBrowser } from '../../support/dashboard/dashboard-page.ts';
import { startTestDashboard } from '../../support/dashboard/dashboard-server.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { kubectlOf, type Kubectl } from '../../support/kubernetes/kubectl.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { buildPlugin, pluginOf, type Plugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';
import { readUnsealed } from '../../support/runs/unseal.ts';

/** Runs without a Workflow as people with the roles `edit` and `view` see them: in kubectl, the plugin and a browser. */

interface Person {
  readonly kubectl: Kubectl;
  readonly arpeggio: Plugin;
  readonly token: string;
}

let lab: WorkflowLab;
let operator: RunningOperator;
let dataApi: RunningDataApi;
let admin: Kubectl;
let editor: Person;
let viewer: Person;

beforeAll(async () => {
  lab = await openWorkflowLab('site');
  operator = await startTestOperator(lab.chart);
  dataApi = await startTestDataApi(lab.cluster, '127.7.1.22');
  admin = kubectlOf(lab.cluster);
  await lab.space.create('TaskQueue', 'uploads', { canvases: { workflowAfter: '1h' } });
  const folder = await buildPlugin();
  const personOf = async (role: string): Promise<Person> => {
    await admin(['-n', 'site', 'create', 'serviceaccount', role]);
    await admin([
      '-n',
      'site',
      'create',
      'rolebinding',
      role,
      `--clusterrole=${role}`,
      `--serviceaccount=site:${role}`,
    ]);
    const path = await lab.cluster.asServiceAccount('site', role);
    const plugin = pluginOf(lab.cluster, folder, path);
    return {
      kubectl: kubectlOf(lab.cluster, path),
      arpeggio: (...args) => plugin(...args, '-n', 'site'),
      token: tokenIn(path),
    };
  };
  [editor, viewer] = await Promise.all([personOf('edit'), personOf('view')]);
});
afterAll(async () => {
  await dataApi.stop();
  await operator.stop();
  await lab.stop();
});

const poll = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 60_000, interval: 200 });
const pathOf = (name = ''): string => `/apis/data.arpeggio.dev/v1alpha1/namespaces/site/canvasruns${name}`;
const stateOf = async (id: string): Promise<string | undefined> =>
  ((await lab.cluster.api.call('GET', pathOf(`/${id}`))).body as Partial<CanvasRun>).status?.state;

/** Sends a chain of gates as a Celery client does, and resolves to its id when its run is in this state. */
async function send(
  gates: readonly string[],
  state: string,
  id: string = randomUUID(),
  title?: string,
): Promise<string> {
  const call = { kwargs: {}, options: {}, subtask_type: null, immutable: true };
  const tasks = gates.map((gate) => ({ ...call, task: 'gate', args: [gate] }));
  const chain = { ...call, task: 'celery.chain', args: [], kwargs: { tasks }, subtask_type: 'chain' };
  const texts = { argsText: stringifyJson([chain]), kwargsText: stringifyJson({}) };
  const headers = new Map(title === undefined ? [] : [['arpeggio_title', stringifyJson(title)]]);
  await lab.brokerKeys.lpush(
    'uploads',
    encodeTaskMessage({ id, task: 'arpeggio.run', queue: 'uploads', deliveryTag: id, headers, ...texts }),
  );
  await poll(() => stateOf(id)).toBe(state);
  return id;
}

describe('`kubectl get canvasruns`, for canvases that run without a Workflow object,', () => {
  test('lists unfinished runs before finished ones, page by page, and only in their own namespace', async () => {
    lab.open('quick');
    const live = await send(['listed'], 'Running');
    const ended = await Promise.all([1, 2, 3].map(() => send(['quick'], 'Succeeded')));
    const names = async (...args: string[]): Promise<readonly string[]> =>
      (await viewer.kubectl(['get', 'canvasruns', '-n', 'site', '-o', 'jsonpath={.items[*].taskId}', ...args])).split(
        ' ',
      );
    await poll(async () => (await names('--chunk-size=1'))[0]).toBe(live);
    expect((await names('--chunk-size=1')).toSorted()).toEqual([live, ...ended].toSorted());
    expect(await names('--field-selector', 'ended=false')).toEqual([live]);
    expect(await names('--field-selector', `state=Succeeded,text=${ended[1]?.slice(0, 13)}`)).toEqual([ended[1]]);

    // The same Redis and the same names of connection and TaskQueue.
    const other = await openTestNamespace(lab.cluster.api, 'other', lab.connection, {
      broker: lab.redis.connection(1).broker,
    });
    await other.create('TaskQueue', 'uploads', { canvases: { workflowAfter: '1h' } });
    expect(await admin(['get', 'canvasruns', '-n', 'other', '-o', 'name'])).toBe('');
    expect(await admin.refused(['get', 'canvasrun', live, '-n', 'other'])).toMatch(/not found|namespace/);
    expect(await viewer.kubectl.refused(['get', 'canvasruns', '-n', 'other'])).toContain('forbidden');
    const running = await editor.kubectl(['get', 'workflowtasks', '-n', 'site', '--field-selector', 'state=Running']);
    expect(running).toContain(`canvas-${live}:`);
    lab.open('listed');
  });

  test('refuses to suspend such a run, which needs a Workflow object, and refuses any change by a read-only user', async () => {
    const id = await send(['patched'], 'Running');
    const patch = (spec: object): string[] => [
      'patch',
      'canvasrun',
      id,
      '-n',
      'site',
      '--type=merge',
      '-p',
      JSON.stringify({ spec }),
    ];
    expect(await viewer.kubectl.refused(patch({ cancel: true }))).toContain('forbidden');
    expect(await editor.kubectl.refused(patch({ suspend: true }))).toContain(
      `kubectl arpeggio promote canvas-${id} -n site`,
    );
    await editor.kubectl(patch({ cancel: true }));
    await poll(() => stateOf(id)).toBe('Cancelled');
  });
});

describe('`kubectl arpeggio`, for a canvas that runs without a Workflow object,', () => {
  test('shows the run to a read-only user by its name or id, without creating a Workflow', async () => {
    lab.open('first');
    const id = await send(['first', 'second'], 'Running', 'upload 7');
    await lab.untilCalled('second');
    await poll(async () => (await viewer.arpeggio('get', id)).stdout).toMatch(/gate +Succeeded[^]*gate +Running/);
    const [name = ''] = /canvas-[0-9a-f]{40}/.exec((await viewer.arpeggio('get')).stdout) ?? [];
    expect(await viewer.arpeggio('why', name)).toMatchObject({ code: 0, stderr: '' });
    const watching = viewer.arpeggio('watch', name);
    lab.open('second');
    expect(await watching).toMatchObject({ code: 0 });
    expect((await editor.arpeggio('result', id)).stdout).toBe('"second"\n');
    expect((await editor.arpeggio('result', name, 'chain[0]')).stdout).toBe('"first"\n');
    expect((await editor.arpeggio('pull', name, '-f', '-')).stderr).toContain('2 results');
    expect(await editor.arpeggio('logs', name)).toMatchObject({ code: 0 });
    expect((await viewer.arpeggio('get', '@latest', '-o', 'name')).stdout).toMatch(/^canvasrun\.data\.arpeggio\.dev\//);
    expect(await admin(['get', 'workflows', '-n', 'site', '-o', 'name'])).toBe('');
  });

  test('cancels and retries the run without creating a Workflow', async () => {
    const id = await send(['first', 'steered'], 'Running');
    await lab.untilCalled('steered');
    expect((await editor.arpeggio('cancel', id, '--watch')).stderr).toContain('Cancelled');
    lab.open('steered');
    expect(await editor.arpeggio('retry', id, '--watch')).toMatchObject({ code: 0 });
    expect(lab.calls('steered')).toHaveLength(2);
    expect(await lab.isThere(`canvas-${id}`)).toBe(false);
  });

  test('creates a Workflow object when the run is suspended, and a `kubectl arpeggio watch` in progress continues', async () => {
    const id = await send(['held', 'after'], 'Running');
    const watching = viewer.arpeggio('watch', id);
    expect(await editor.arpeggio('suspend', id)).toMatchObject({ code: 0 });
    await lab.untilState(`canvas-${id}`, 'Suspended');
    for (const gate of ['held', 'after']) lab.open(gate);
    await editor.arpeggio('resume', id);
    expect(await watching).toMatchObject({ code: 0 });
    expect((await editor.arpeggio('result', id, 'chain[0]')).stdout).toBe('"held"\n');
    expect(lab.calls('held')).toHaveLength(1);
  });

  test('finds the run by searching for its title and task names, and shows both in its listings', async () => {
    const id = await send(['first', 'first', 'first'], 'Succeeded', randomUUID(), 'Order 123456');
    const found = (await viewer.arpeggio('get', '--search', 'order 123456 → gate')).stdout.trim().split('\n');
    expect(found.slice(1)).toEqual([expect.stringMatching(`^canvas-${id} .* Order 123456 `)]);
    expect((await viewer.arpeggio('get', '--by-shape')).stdout).toMatch(/^1 +0 +0 +0% .* gate → gate → gate$/m);
    expect((await viewer.arpeggio('why', id)).stdout).toBe('Order 123456: 3 of 3 tasks succeeded\n');
    const wide = (...words: string[]) => viewer.kubectl(['get', ...words, '-n', 'site', '-o', 'wide']);
    const columns = /Order 123456 +gate → gate → gate/;
    expect(await wide('canvasrun', id)).toMatch(columns);
    await poll(() => wide('pastworkflows', '--field-selector=text=123456')).toMatch(columns);
    await editor.arpeggio('promote', id);
    await poll(() => wide('workflows', `canvas-${id}`)).toMatch(columns);
  });

  test("creates a Workflow object on request for a finished run, with the run's result in its status", async () => {
    const id = await send(['first'], 'Succeeded');
    expect((await editor.arpeggio('promote', id)).stdout).toBe(`canvas-${id} now has a Workflow object\n`);
    const { status } = await readUnsealed(lab.cluster.api, 'site', `canvas-${id}`);
    expect(status).toMatchObject({ state: 'Succeeded', result: 'first' });
  });
});

test('the dashboard lists, draws, cancels and retries a canvas that runs without a Workflow object, and can request a Workflow for it', async () => {
  const pageFolder = await builtOnce('page', bundlePage);
  const [dashboard, browser] = await Promise.all([startTestDashboard(lab.cluster, pageFolder), startBrowser()]);
  onTestFinished(async () => {
    await browser.close();
    await dashboard.stop();
  });
  const id = await send(['first', 'seen'], 'Running');
  const page = await openDashboardPage(browser, {
    url: `${dashboard.url}/`,
    token: editor.token,
    address: '#/workflows',
  });
  await page.getByRole('link', { name: 'By shape' }).click();
  await page.getByRole('link', { name: 'gate → gate', exact: true }).click();
  expect(await page.getByRole('link', { name: `canvas-${id}` }).innerText()).toBe('gate → gate');
  await page.getByRole('link', { name: `canvas-${id}` }).click();
  await page.getByRole('region', { name: 'Graph' }).getByText('gate').nth(1).waitFor();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
  await poll(() => stateOf(id)).toBe('Cancelled');
  lab.open('seen');
  await page.getByRole('button', { name: 'Retry what failed' }).click();
  await poll(() => stateOf(id)).toBe('Succeeded');
  await page.getByRole('button', { name: 'Create its Workflow' }).click();
  await page.getByText('without a Workflow object').waitFor({ state: 'detached' });
  await lab.untilState(`canvas-${id}`, 'Succeeded');
  await page.getByRole('link', { name: 'Durations' }).click();
  await page.getByRole('table', { name: 'Durations' }).waitFor();
});
