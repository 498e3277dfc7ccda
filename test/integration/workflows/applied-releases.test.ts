import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { Client } from '../../../sdk/client.ts';
import { runCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { objectPath } from '../../support/kubernetes/conditions.ts';
import { fakeWorkerLeases } from '../../support/kubernetes/fake-worker-leases.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { startTestOperator } from '../../support/operator.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { sharedTempFolder } from '../../support/vitest/shared-temp-folder.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

// The pods are simulated, and a worker outside the cluster runs the tasks. `test/cluster/applied-releases.ts` shows on
// real pods which code runs.
const namespace = 'applied';
let lab: WorkflowLab;
let operator: RunningOperator;
let stopLeases: () => Promise<void>;

beforeAll(async () => {
  lab = await openWorkflowLab(namespace);
  operator = await startTestOperator(lab.chart);
  const { client, prefix } = brokerOf(lab.connection);
  stopLeases = fakeWorkerLeases({ api: lab.cluster.api, namespace, except: '' }, client, [prefix]);
  lab.open('now');
});
afterAll(async () => {
  await stopLeases();
  await operator.stop();
  await lab.stop();
});

const objectOf = (kind: string, name: string, spec: object): string =>
  JSON.stringify({ apiVersion: 'arpeggio.dev/v1alpha1', kind, metadata: { name }, spec });
const kubectl = (words: string, ...objects: string[]) =>
  kubectlOf(lab.cluster)([...words.split(' '), '-n', namespace], objects.join('\n'));
const plugin = (words: string, input = '') =>
  runCommand(process.execPath, [join(REPOSITORY, 'cli/kubectl-arpeggio.mjs'), ...words.split(' '), '-n', namespace], {
    env: { KUBECONFIG: lab.cluster.kubeconfigPath },
    input,
  });
const task = { task: 'fickle', args: ['now'] };
const run = (name: string, more: object = {}): string => objectOf('Workflow', name, { ...task, ...more });
const olderRelease = ({ conditions }: WorkflowStatus) => conditions?.find(({ type }) => type === 'OlderRelease');

async function patch(path: string, body: object): Promise<void> {
  expect((await lab.cluster.api.call('PATCH', path, body, 'application/merge-patch+json')).status).toBe(200);
}
const changePool = (spec: object) => patch(objectPath('WorkerPool', namespace, 'default'), { spec });
const rolledOut = async (): Promise<void> => {
  const { api } = lab.cluster;
  const state = async () => {
    const pool = (await api.expect('GET', objectPath('WorkerPool', namespace, 'default'))) as {
      metadata: { generation: number };
      status?: { observedGeneration: number; template?: { state: string } };
    };
    const { items } = (await api.expect('GET', `/api/v1/namespaces/${namespace}/pods`)) as { items: object[] };
    return [pool.status?.observedGeneration === pool.metadata.generation, pool.status?.template?.state, items.length];
  };
  await expect.poll(state).toEqual([true, 'Verified', 1]);
};
/** The new pod of such a release is never scheduled, so the old one stays. */
const stuck = { schedulerName: 'absent' };
const unstuck = { schedulerName: null };

describe('while a worker pool is rolling out a new release', () => {
  test('Workflows created with `kubectl` or `kubectl arpeggio submit` wait for the rollout, and their status says so', async () => {
    await changePool({ replicas: 1, image: 'shop:1' });
    await rolledOut();
    await changePool({ image: 'shop:2', ...stuck });
    await plugin('submit -', run('submitted'));
    // The annotation of the apply makes this one large enough to be trimmed in the operator's cache.
    await kubectl('apply -f -', run('applied', { kwargs: {}, args: ['x'.repeat(5_000), 'now'] }));
    await kubectl('apply --server-side -f -', run('required', { waitForRelease: 'Required' }));
    await kubectl('create -f -', run('created'));
    for (const name of ['applied', 'required', 'created', 'submitted']) await lab.untilState(name, 'WaitingForRelease');
    expect(await kubectl('get workflows applied -o wide')).toMatch(
      /WaitingForRelease .* release of WorkerPool default is rolling out: 1 older pod can still take tasks/,
    );
    expect(await plugin('why submitted')).toMatch(/is rolling out.*\nTry: kubectl arpeggio why pool\/default -n/);
    expect(lab.calls('now')).toEqual([]);
  });

  test('a Workflow does not wait for the rollout if a program created it, it sets `waitForRelease: Never`, or it uses another pool', async () => {
    expect(await lab.space.run('program', task)).not.toHaveProperty('releases');
    await kubectl('apply -f -', run('never', { waitForRelease: 'Never' }), run('other', { queue: 'nobody' }));
    await Promise.all([lab.untilState('never', 'Succeeded'), lab.untilState('other', 'Running')]);
  });

  test('a run that is waiting for the rollout ends when it is cancelled or its deadline passes', async () => {
    await lab.space.create('Workflow', 'cancelled', { ...task, waitForRelease: 'Preferred' });
    await kubectl('apply -f -', run('late', { deadline: '2s' }));
    await lab.untilState('cancelled', 'WaitingForRelease');
    await lab.patch('cancelled', { cancel: true });
    await Promise.all([lab.untilState('cancelled', 'Cancelled'), lab.untilState('late', 'DeadlineExceeded')]);
  });

  test('a waiting run starts with a warning after ten minutes without rollout progress, also after an operator restart', async () => {
    await operator.stop();
    const { releases = [] } = await lab.space.workflowStatus('created');
    const progressAt = new Date(Date.now() - 601_000).toISOString().replace(/\.\d+/, '');
    await patch(`${lab.pathOf('created')}/status`, { status: { releases: [{ ...releases[0], progressAt }] } });
    operator = await startTestOperator(lab.chart);
    expect(olderRelease(await lab.untilState('created', 'Succeeded'))).toMatchObject({ reason: 'ReleaseStalled' });
    await lab.untilEvents('created', ['Warning ReleaseStalled']);
    expect(await lab.space.workflowStatus('applied')).toMatchObject({ state: 'WaitingForRelease' });
  });

  test('a waiting run starts with a warning if the release is rolled back, unless it has `waitForRelease: Required`', async () => {
    await changePool({ image: 'shop:1', ...unstuck });
    expect(olderRelease(await lab.untilState('applied', 'Succeeded'))).toMatchObject({
      reason: 'ReleaseUndone',
      message: 'the run may use older code, because the release of WorkerPool default was undone',
    });
    await lab.untilEvents('applied', ['Warning ReleaseUndone']);
    const status = await lab.untilStatus('required', ({ conditions }) => /was undone/.test(conditions![0]!.message));
    expect(status.state).toBe('WaitingForRelease');
  });

  test('a run with `waitForRelease: Required` starts after the next release that works', async () => {
    await changePool({ image: 'shop:3' });
    expect(olderRelease(await lab.untilState('required', 'Succeeded'))).toBeUndefined();
  });
});

test('a change to a worker pool that the operator refuses to roll out does not make a new run wait', async () => {
  await rolledOut();
  await changePool({ podAnnotations: { 'not-allowed': 'x' } });
  await kubectl('apply -f -', run('refused'));
  const older = olderRelease(await lab.untilState('refused', 'Succeeded'));
  expect(older).toMatchObject({ reason: 'ReleaseFailed', message: expect.stringContaining('not-allowed') as string });
  await changePool({ podAnnotations: null });
});

test('restarting a worker pool does not make a new run wait for the rollout', async () => {
  await rolledOut();
  await kubectl('rollout restart deployment/default');
  await kubectl('create -f -', run('restarted'));
  expect(await lab.untilState('restarted', 'Succeeded')).not.toHaveProperty('releases');
});

test("a run with `waitForRelease: Required` sends no more tasks while its pool's release is rolled back", async () => {
  await rolledOut();
  await changePool({ image: 'shop:4', ...stuck });
  const chain = ['first', 'second'].map((name) => ({ task: 'gate', args: [name] }));
  await kubectl('create -f -', objectOf('Workflow', 'held', { chain, waitForRelease: 'Required' }));
  await lab.untilState('held', 'WaitingForRelease');
  await changePool(unstuck);
  await lab.untilCalled('first');
  await changePool({ image: 'shop:3' });
  await lab.untilState('held', 'WaitingForRelease');
  for (const gate of ['first', 'second']) lab.open(gate);
  expect(await lab.untilStatus('held', ({ done }) => done === 1)).toMatchObject({
    held: 1,
    state: 'WaitingForRelease',
  });
  await changePool({ image: 'shop:5' });
  await lab.untilState('held', 'Succeeded');
});

test("a run warns that it may have used older code if its pool's release is rolled back after the run's start", async () => {
  await rolledOut();
  await changePool({ image: 'shop:6', ...stuck });
  const policies = ['Preferred', 'Required'].map((policy) => [`late-${policy.toLowerCase()}`, policy] as const);
  for (const [name, waitForRelease] of policies) {
    await kubectl('create -f -', objectOf('Workflow', name, { task: 'gate', args: [name], waitForRelease }));
    await lab.untilState(name, 'WaitingForRelease');
  }
  await changePool(unstuck);
  for (const [name] of policies) await lab.untilCalled(name);
  await changePool({ image: 'shop:5' });
  await lab.untilState('late-required', 'WaitingForRelease');
  for (const [name] of policies) {
    lab.open(name);
    expect(olderRelease(await lab.untilState(name, 'Succeeded'))).toMatchObject({ reason: 'ReleaseUndone' });
    await lab.untilEvents(name, ['Warning ReleaseUndone']);
  }
});

test("a canvas that a client sends through the broker waits for a pool's rollout only if it asks to", async ({
  onTestFinished,
}) => {
  await lab.space.create('TaskQueue', 'workflows', { canvases: { workflowAfter: '1h' } });
  await rolledOut();
  await changePool({ image: 'shop:canvas', ...stuck });
  const client = new Client(lab.connection);
  onTestFinished(() => client.close());
  const fickle = client.task<(gate: string) => string>('fickle');
  for (const gate of ['waits', 'goes']) lab.open(gate);
  const waiting = await client.send(fickle.s('waits'), { waitForRelease: 'Preferred' });
  expect(await (await client.send(fickle.s('goes'), { deadline: 600 })).get({ timeout: 90 })).toBe('goes');
  expect(lab.calls('waits')).toEqual([]);
  await changePool(unstuck);
  expect(await waiting.get({ timeout: 90 })).toBe('waits');
});

test("the time that a run waits for a pool's rollout counts towards the run's deadline", async () => {
  await rolledOut();
  await changePool({ image: 'shop:slow', ...stuck });
  await kubectl('create -f -', objectOf('Workflow', 'hurried', { task: 'gate', args: ['hurried'], deadline: '2h' }));
  const { releases = [] } = await lab.untilState('hurried', 'WaitingForRelease');
  const since = new Date(Date.now() - 3_600_000).toISOString().replace(/\.\d+/, '');
  await patch(`${lab.pathOf('hurried')}/status`, { status: { releases: [{ ...releases[0], since }] } });
  await changePool(unstuck);
  await lab.untilCalled('hurried');
  await lab.patch('hurried', { deadline: '1h' });
  await lab.untilStatus('hurried', ({ state }) => state !== 'Running');
  lab.open('hurried');
  await lab.untilState('hurried', 'DeadlineExceeded');
});

describe('a Workflow applied just before an update of the WorkflowTemplate or WorkerPool that it uses', () => {
  const templateOf = (name: string, value: string): string => {
    lab.open(value);
    return objectOf('WorkflowTemplate', name, { task: 'fickle', args: [value] });
  };

  /**
   * Applies a Workflow, and makes a change a moment later. Returns the Workflow's name. It starts over if this process
   * was stalled for longer than the operator pauses.
   */
  async function applyBefore(stem: string, spec: object, change: (name: string) => Promise<void>): Promise<string> {
    for (let nth = 1; ; nth += 1) {
      const [name, beganAtMs] = [`${stem}-${nth}`, performance.now()];
      const [path, body] = [
        `${lab.pathOf(name)}?fieldManager=kubectl`,
        JSON.parse(objectOf('Workflow', name, spec)) as object,
      ];
      expect((await lab.cluster.api.call('PATCH', path, body, 'application/apply-patch+yaml')).status).toBe(201);
      await sleep(200);
      await change(name);
      if (performance.now() - beganAtMs < 850) return name;
    }
  }

  test.for([
    ['a template', 'whole', { template: { name: 'whole' } }],
    ['a template as a step', 'step', { chain: [task, { template: { name: 'step' } }] }],
  ] as const)('runs the new version of %s', async ([, template, spec]) => {
    await kubectl('create -f -', templateOf(template, 'old'));
    const name = await applyBefore(template, spec, (value) => {
      lab.open(value);
      return patch(objectPath('WorkflowTemplate', namespace, template), { spec: { args: [value] } });
    });
    expect(await lab.untilState(name, 'Succeeded')).toMatchObject({ result: name });
  });

  test('waits for the rollout of the changed worker pool', async () => {
    await rolledOut();
    const name = await applyBefore('pool', task, (tag) => changePool({ image: `shop:${tag}`, ...stuck }));
    await lab.untilState(name, 'WaitingForRelease');
    await changePool(unstuck);
    await lab.untilState(name, 'Succeeded');
  });

  test('runs the updated template even if Helm applies that template seconds after the Workflow', async () => {
    const page = readFileSync(join(REPOSITORY, 'docs/operate/new-images.md'), 'utf8');
    const chart = mkdtempSync(join(sharedTempFolder(), 'chart-'));
    // Helm sends these after the Workflows, and needs seconds for them.
    const others = Array.from({ length: 60 }, (_, at) => templateOf(`other-${at}`, '{{ .Values.epochs }}'));
    mkdirSync(join(chart, 'templates'));
    writeFileSync(join(chart, 'Chart.yaml'), 'apiVersion: v2\nname: train\nversion: 0.1.0\n');
    writeFileSync(join(chart, 'templates/run.yaml'), /# templates\/run\.yaml\n([^`]+)/.exec(page)![1]!);
    writeFileSync(
      join(chart, 'templates/all.yaml'),
      [...others, templateOf('train', '{{ .Values.epochs }}')].join('\n---\n'),
    );
    for (const revision of [1, 2]) {
      lab.open(`epochs-${revision}`);
      const words = ['upgrade', '--install', 'train', chart, '-n', namespace, '--set', `epochs=epochs-${revision}`];
      await runCommand(lab.cluster.helm, [...words, '--qps=20', '--burst-limit=1'], {
        env: { KUBECONFIG: lab.cluster.kubeconfigPath },
      });
      expect(await lab.untilState('train', 'Succeeded')).toMatchObject({ result: `epochs-${revision}` });
    }
  });
});
