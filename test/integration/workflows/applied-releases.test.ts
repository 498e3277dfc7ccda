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
  for (const gate of ['now', 'tidied']) lab.open(gate);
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
    await kubectl(
      'create -f -',
      run('created', { waitForRelease: 'Preferred' }),
      run('preferred', { waitForRelease: 'Preferred' }),
    );
    await kubectl(
      'apply --field-manager=fleetagent -f -',
      run('fleet', { finally: [{ task: 'fickle', args: ['tidied'] }] }),
    );
    for (const name of ['applied', 'required', 'created', 'preferred', 'fleet', 'submitted'])
      await lab.untilState(name, 'WaitingForRelease');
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

  test('a run with `waitForRelease: Preferred` starts with a warning after ten minutes without rollout progress, also after an operator restart', async () => {
    await operator.stop();
    const { releases = [] } = await lab.space.workflowStatus('created');
    const progressAt = new Date(Date.now() - 601_000).toISOString().replace(/\.\d+/, '');
    await patch(`${lab.pathOf('created')}/status`, { status: { releases: [{ ...releases[0], progressAt }] } });
    operator = await startTestOperator(lab.chart);
    expect(olderRelease(await lab.untilState('created', 'Succeeded'))).toMatchObject({ reason: 'ReleaseStalled' });
    await lab.untilEvents('created', ['Warning ReleaseStalled']);
    expect(await lab.space.workflowStatus('applied')).toMatchObject({ state: 'WaitingForRelease' });
  });

  test('if the release is rolled back, a run with `waitForRelease: Preferred` starts with a warning, and one with `Required` waits', async () => {
    await changePool({ image: 'shop:1', ...unstuck });
    expect(olderRelease(await lab.untilState('preferred', 'Succeeded'))).toMatchObject({
      reason: 'ReleaseUndone',
      message: 'the run may use older code, because the release of WorkerPool default was undone',
    });
    await lab.untilEvents('preferred', ['Warning ReleaseUndone']);
    const status = await lab.untilStatus('required', ({ conditions }) => /was undone/.test(conditions![0]!.message));
    expect(status.state).toBe('WaitingForRelease');
  });

  test('by default a run whose release was rolled back fails, names the pool, and runs only its handlers', async () => {
    for (const name of ['applied', 'fleet', 'submitted']) {
      const { conditions } = await lab.untilState(name, 'ReleaseFailed');
      expect(conditions![0]).toMatchObject({
        status: 'False',
        message: '0 of 1 tasks had succeeded when the release of WorkerPool default was undone',
      });
    }
    expect(lab.calls('tidied')).toHaveLength(1);
    expect(await plugin('why submitted')).toMatch(
      /WorkerPool default was undone.*\nTry: kubectl arpeggio retry submitted/,
    );
  });

  test('a retry of such a run waits for the next release, and then runs', async () => {
    await changePool({ image: 'shop:3', ...stuck });
    await plugin('retry applied');
    await plugin('retry submitted');
    for (const name of ['applied', 'submitted']) await lab.untilState(name, 'WaitingForRelease');
    await changePool(unstuck);
    for (const name of ['applied', 'submitted'])
      expect(olderRelease(await lab.untilState(name, 'Succeeded'))).toBeUndefined();
  });

  test('a run with `waitForRelease: Required` starts after the next release that works', async () => {
    expect(olderRelease(await lab.untilState('required', 'Succeeded'))).toBeUndefined();
  });
});

test('a change to a worker pool that the operator refuses to roll out fails a new run after a minute, unless the run accepts older pods', async () => {
  await rolledOut();
  await changePool({ podAnnotations: { 'not-allowed': 'x' } });
  await kubectl('apply -f -', run('refused', { waitForRelease: 'Preferred' }), run('failed'));
  const older = olderRelease(await lab.untilState('refused', 'Succeeded'));
  expect(older).toMatchObject({ reason: 'ReleaseFailed', message: expect.stringContaining('not-allowed') as string });
  const { releases = [] } = await lab.untilStatus(
    'failed',
    (status) => status.releases?.[0]?.failingSince !== undefined,
  );
  const failingSince = new Date(Date.now() - 60_000).toISOString().replace(/\.\d+/, '');
  await patch(`${lab.pathOf('failed')}/status`, { status: { releases: [{ ...releases[0], failingSince }] } });
  const { conditions } = await lab.untilState('failed', 'ReleaseFailed');
  expect(conditions![0]!.message).toMatch(/the release of WorkerPool default could not start: .*not-allowed/);
  await changePool({ podAnnotations: { 'not-allowed': null, 'checksum/config': '1' } });
  await plugin('retry failed');
  await lab.untilState('failed', 'Succeeded');
});

/** Keeps the Deployment from replacing its pods, and returns the function that ends that. */
async function pauseRollouts(name: string): Promise<() => Promise<void>> {
  const setPaused = (paused: boolean) =>
    patch(`/apis/apps/v1/namespaces/${namespace}/deployments/${name}`, { spec: { paused } });
  await setPaused(true);
  return () => setPaused(false);
}

test('a new run waits for a restart of its worker pool, which is no release', async () => {
  await rolledOut();
  const hash = () => kubectl('get workerpool default -o jsonpath={.status.template.hash}');
  const before = await hash();
  const resume = await pauseRollouts('default');
  const metadata = { annotations: { 'kubectl.kubernetes.io/restartedAt': new Date().toISOString() } };
  await patch(`/apis/apps/v1/namespaces/${namespace}/deployments/default`, { spec: { template: { metadata } } });
  await kubectl('create -f -', run('restarted'));
  await lab.untilState('restarted', 'WaitingForRelease');
  await resume();
  expect(await lab.untilState('restarted', 'Succeeded')).toMatchObject({ releases: [{ release: before }] });
  expect(await hash()).toBe(before);
});

test('a new run waits for the pods of a worker pool that was just deleted', async () => {
  await lab.space.create('WorkerPool', 'blue', { queues: ['default'], replicas: 1 });
  const pods = () => kubectl('get pods -l arpeggio.dev/pool=blue -o name');
  await expect.poll(pods).toContain('blue');
  // The finalizer stands in for a garbage collector that is slow.
  const setFinalizers = (finalizers: string[]) =>
    patch(`/apis/apps/v1/namespaces/${namespace}/deployments/blue`, { metadata: { finalizers } });
  await setFinalizers(['example.com/slow']);
  await kubectl('delete workerpool blue');
  await kubectl('create -f -', run('renamed'));
  const { conditions } = await lab.untilState('renamed', 'WaitingForRelease');
  expect(conditions![0]!.message).toMatch(/WorkerPool blue was deleted, and 1 of its pods can still take tasks/);
  await setFinalizers([]);
  await lab.untilState('renamed', 'Succeeded');
});

test("a rollback fails a run that has started, removes the run's queued tasks, and calls its errback", async () => {
  await lab.space.create('TaskQueue', 'slow', {});
  await lab.space.create('WorkerPool', 'slow', { queues: ['slow'], image: 'slow:1', replicas: 1 });
  const changeImage = (image: string) => patch(objectPath('WorkerPool', namespace, 'slow'), { spec: { image } });
  await kubectl('wait workerpool/slow --for=jsonpath={.status.template.state}=Verified');
  await changeImage('slow:2');
  // No worker takes the tasks of this queue.
  const linkError = [{ task: 'fickle', args: ['alerted'], queue: 'default', immutable: true }];
  await kubectl('create -f -', run('queued', { queue: 'slow', linkError }));
  const { client, prefix } = brokerOf(lab.connection);
  const waiting = () => client.llen(`${prefix}slow`);
  await expect.poll(waiting).toBe(1);
  lab.open('alerted');
  await changeImage('slow:1');
  await lab.untilState('queued', 'ReleaseFailed');
  expect(await waiting()).toBe(0);
  expect(lab.calls('alerted')).toHaveLength(1);
  await kubectl('delete workerpool slow');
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

test('a rollback fails a run whose task waits for the countdown of its retry', async () => {
  await changePool({ image: 'shop:countdown' });
  await kubectl('create -f -', objectOf('Workflow', 'countdown', { task: 'later', args: ['countdown'] }));
  await lab.untilCalled('countdown');
  await changePool({ image: 'shop:slow' });
  await lab.untilState('countdown', 'ReleaseFailed');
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
  async function applyBefore(
    stem: string,
    spec: object,
    change: (name: string) => Promise<void>,
    manager = 'kubectl',
  ): Promise<string> {
    for (let nth = 1; ; nth += 1) {
      const name = `${stem}-${nth}`;
      const beganAtMs = performance.now();
      const path = `${lab.pathOf(name)}?fieldManager=${manager}`;
      const body = JSON.parse(objectOf('Workflow', name, spec)) as object;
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

  test('runs the new version of a template also from an unknown tool, if it sets `waitForRelease`', async () => {
    await kubectl('create -f -', templateOf('unknown', 'old'));
    const spec = { template: { name: 'unknown' }, waitForRelease: 'OrFail' };
    const change = (value: string) => {
      lab.open(value);
      return patch(objectPath('WorkflowTemplate', namespace, 'unknown'), { spec: { args: [value] } });
    };
    const name = await applyBefore('unknown', spec, change, 'home-made');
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
