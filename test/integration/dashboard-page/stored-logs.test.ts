import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { TaskLog } from '#core/tasks/logs/task-log-object.ts';
import { TaskLogStore } from '#io/logs/log-store.ts';
import { resultsOf } from '../../support/redis/clients.ts';
import { call, chain, canvasClientIn } from '../../support/runs/canvas-client.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { buildPlugin, pluginOf, type Plugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { startWorker } from '../../support/worker-process.ts';
import { startPageLab, type PageLab } from './page-lab.ts';

/** A pod has run a step twice and a worker-driven run, and is gone. The account `edit` may no longer read pod logs. */

const pod = 'cpu-5d8f-kf57d';
const patiently = { timeout: 60_000, interval: 250 };
const logsPath = '/apis/data.arpeggio.dev/v1alpha1/namespaces/shop/tasklogs';
let lab: PageLab;
let arpeggio: Plugin;
let taskId = '';
let smallRun = '';

const kubectl = (...words: string[]): Promise<string> => lab.admin(['-n', 'shop', ...words]);
const kept = async (query = ''): Promise<TaskLog[]> =>
  ((await lab.cluster.api.expect('GET', logsPath + query)) as { items: TaskLog[] }).items;

beforeAll(async () => {
  lab = await startPageLab('127.7.1.141');
  arpeggio = pluginOf(lab.cluster, await buildPlugin());
  await lab.space.create('TaskQueue', 'talk', {});
  await lab.space.create('TaskQueue', 'patient', { canvases: { workflowAfter: '1h' } });
  await lab.space.create('WorkerPool', 'cpu', { queues: ['talk'], image: 'none', replicas: 0 });
  await kubectl('annotate', 'workerpool', 'cpu', 'arpeggio.dev/log-url=https://logs.example/{pool}/{pod}?q={taskId}');
  const worker = await startWorker({
    connection: lab.connection,
    tasks: join(import.meta.dirname, '../worker/logging-tasks.ts'),
    queues: 'talk',
    podUid: pod,
    env: {
      ARPEGGIO_POD_NAME: pod,
      ARPEGGIO_POD_NAMESPACE: 'shop',
      ARPEGGIO_POOL: 'cpu',
    },
  });
  const step = {
    task: 'talk',
    queue: 'talk',
    args: ['<b>db-7</b>', 'fail'],
    retry: { maxRetries: 1, backoff: '1s' },
  };
  taskId = (await lab.space.run('boom', step)).failures?.[0]?.taskId ?? '';
  const site = await canvasClientIn(lab, 'shop', lab.connection);
  const first = { ...call('talk', '', { queue: 'talk' }), args: ['small', 'fail'] };
  smallRun = await site.send(chain(first, call('talk', '', { queue: 'talk' })));
  await vi.waitFor(async () => expect(await kept()).toHaveLength(3), patiently);
  await vi.waitFor(async () => expect(await site.resultOf(smallRun)).toMatchObject({ status: 'FAILURE' }), patiently);
  await worker.stop('SIGTERM');
  await kubectl('delete', 'rolebinding', 'edit');
  const rules = [
    { apiGroups: ['arpeggio.dev', 'data.arpeggio.dev'], resources: ['*'], verbs: ['get', 'list', 'watch'] },
    { apiGroups: [''], resources: ['pods', 'events'], verbs: ['get', 'list', 'watch'] },
  ];
  const roles = '/apis/rbac.authorization.k8s.io/v1/namespaces/shop/roles';
  await lab.cluster.api.expect('POST', roles, { metadata: { name: 'no-logs' }, rules });
  await kubectl('create', 'rolebinding', 'no-logs', '--role=no-logs', '--serviceaccount=shop:edit');
});
afterAll(() => lab.stop());

async function open(...words: Parameters<PageLab['open']>): Promise<Page> {
  const page = await lab.open(...words);
  onTestFinished(() => page.context().close());
  return page;
}

test('`kubectl arpeggio logs` prints the stored logs of all attempts of a step, and a link to the external log store', async () => {
  const link = `https://logs.example/cpu/${pod}?q=${taskId}`;
  const { stdout, stderr } = await arpeggio('logs', 'boom', '--failed', '-n', 'shop');
  expect(stdout.match(/ info logged <b>db-7<\/b> rows=12\n\[talk\] printed <b>db-7<\/b>\n/g)).toHaveLength(2);
  expect(stderr).toBe(`pod ${pod} no longer exists; its log: ${link}\n`);
  const shown = async () => (await arpeggio('tasks', 'show', taskId, '-n', 'shop')).stdout;
  await expect.poll(shown, patiently).toContain(`\nLog store: ${link}\n`);
  expect(await shown()).toContain('[talk] printed <b>db-7</b>\n');
});

test("`kubectl arpeggio logs` prints the stored log of a canvas that the workers run without the operator, and no other run's log", async () => {
  const { stdout } = await arpeggio('logs', smallRun, '-n', 'shop');
  expect(stdout).toContain('printed small\n');
  expect(stdout).not.toContain('db-7');
});

test("the dashboard shows a task's stored log and a link to the external log store, instead of suggesting a kubectl command", async () => {
  const failure = (await open('#/workflows/shop/boom', 'admin')).getByRole('article');
  await expect.poll(() => failure.getByText('printed <b>db-7</b>').count(), patiently).toBe(2);
  await failure.getByText(/^RangeError: a secret\n/).waitFor();
  expect(await failure.locator('summary').allInnerTexts()).toEqual([
    'Traceback',
    expect.stringMatching(/^Full traceback, with \d+ more frames/),
    'Log',
  ]);
  const link = failure.getByRole('link', { name: 'Open in the log store' });
  expect(await link.getAttribute('href')).toBe(`https://logs.example/cpu/${pod}?q=${taskId}`);
  expect(await failure.innerText()).not.toContain('kubectl');
});

test('the `view` role can read stored task logs, and a user who may not read pod logs cannot', async () => {
  const viewer = kubectlOf(lab.cluster, await lab.cluster.asServiceAccount('shop', 'view'));
  expect(await viewer(['-n', 'shop', 'get', 'tasklog', taskId, '-o', 'jsonpath={.text}'])).toContain('printed <b>');
  const config = await lab.cluster.asServiceAccount('shop', 'edit');
  const refusal = 'cannot get resource "pods/log"';
  for (const words of [['tasklogs'], ['tasklog', taskId]])
    expect(await kubectlOf(lab.cluster, config).refused(['-n', 'shop', 'get', ...words])).toContain(refusal);
  for (const words of [
    ['logs', 'boom'],
    ['tasks', 'show', taskId],
  ]) {
    const { stdout, stderr } = await pluginOf(lab.cluster, await buildPlugin(), config)(...words, '-n', 'shop');
    expect(stdout).not.toContain('printed');
    expect(stderr).toMatch(new RegExp(`${refusal}.*; ask an administrator for the role view in the namespace shop`));
  }
  const failure = (await open('#/workflows/shop/boom', 'editor')).getByRole('article');
  await failure.getByText('Your account may not get pods/log; ask an administrator for the role view').waitFor();
  expect(await failure.innerText()).not.toMatch(/printed|kubectl/);
});

test('a recreated namespace does not see the stored task logs of the deleted namespace with the same name', async () => {
  const { client, prefix } = resultsOf(lab.connection);
  const log = { task: 'talk', retries: 0, pod, pool: 'cpu', state: 'Failed', isCut: false, text: 'x' } as const;
  const at = (id: string, atMs: number) => ({ ...log, id, beganAtMs: atMs, savedAtMs: atMs });
  await new TaskLogStore(client, prefix, 'shop').write([
    at('before', Date.now() - 86_400_000),
    at('since', Date.now()),
  ]);
  expect(await kept('?fieldSelector=taskId+in+(before,since)')).toMatchObject([{ taskId: 'since' }]);
});
