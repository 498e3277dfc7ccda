import { afterAll, beforeAll, expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { kubectlFor } from '../../../tools/demo/kubectl.ts';
import { objectPath, untilCondition } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';

/** Pools with `workloadRef`, in a namespace that enforces Pod Security `restricted`. */

const redis = redisFixture();
const namespace = 'following';
const deployments = `/apis/apps/v1/namespaces/${namespace}/deployments`;
let cluster: BorrowedCluster;
let operator: RunningOperator;
let space: TestNamespace;

beforeAll(async () => {
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart);
  space = await openTestNamespace(cluster.api, namespace, redis.connection(1));
  await patch(`/api/v1/namespaces/${namespace}`, {
    metadata: { labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } },
  });
  await space.create('TaskQueue', 'work', {});
});
afterAll(async () => {
  await operator.stop();
  await cluster.stop();
});

interface Stored {
  metadata: { generation: number };
  spec: { replicas: number; template: { spec: { containers: { image: string }[] } } };
}

const patch = (path: string, body: object) => cluster.api.call('PATCH', path, body, 'application/merge-patch+json');
const until = (name: string, reason: string, type = 'WorkloadFollowed') =>
  untilCondition(cluster.api, { kind: 'WorkerPool', namespace, name: `${name}-pool`, reason, type });
const poolPath = (name: string): string => objectPath('WorkerPool', namespace, `${name}-pool`);
const statusOf = async (name: string) => ((await cluster.api.expect('GET', poolPath(name))) as WorkerPool).status;
const read = async (name: string) => (await cluster.api.expect('GET', `${deployments}/${name}`)) as Stored;
const imageOf = (name: string) => async () => (await read(name)).spec.template.spec.containers[0]?.image;
const worker = { name: 'main', image: 'shop:1', command: ['celery', '-A', 'shop', 'worker', '-Q', 'work'] };
const release = (name: string, container: object) =>
  patch(`${deployments}/${name}`, { spec: { template: { spec: { containers: [{ ...worker, ...container }] } } } });

const restricted = {
  securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
  containers: [{ ...worker, securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } } }],
};

async function createDeployment(name: string, pod: object = {}): Promise<void> {
  const labels = { 'app.kubernetes.io/name': name, team: 'shop' };
  const template = { metadata: { labels }, spec: { containers: [worker], ...pod } };
  await cluster.api.expect('POST', deployments, {
    metadata: { name },
    spec: { replicas: 0, selector: { matchLabels: labels }, template },
  });
}

const specOf = (name: string, fields: object = {}) => ({
  workloadRef: { name },
  runtime: 'Celery',
  celery: { app: 'shop' },
  queues: ['work'],
  ...fields,
});
const createPool = (name: string, fields?: object) => space.create('WorkerPool', `${name}-pool`, specOf(name, fields));

test('a pool that copies an existing Deployment (`workloadRef`) drops its root user and a hostPath volume that it only reads, and lists these changes in its status', async () => {
  const env = [
    { name: 'TOKEN', value: 'not-for-status' },
    { name: 'CPUS', valueFrom: { resourceFieldRef: { containerName: 'main', resource: 'limits.cpu' } } },
  ];
  const volumeMounts = ['tmp', 'node'].map((name) => ({ name, mountPath: `/${name}`, readOnly: name === 'node' }));
  await createDeployment('shop', {
    securityContext: { runAsUser: 0 },
    containers: [
      { name: 'worker', image: 'proxy' },
      { ...worker, env, volumeMounts, ports: [{ containerPort: 80, hostPort: 8080 }] },
    ],
    volumes: [
      { name: 'tmp', emptyDir: {} },
      { name: 'node', hostPath: { path: '/var/cache' } },
    ],
  });
  for (const [name, selector] of Object.entries({ site: { team: 'shop' }, other: { team: 'ops' } })) {
    const service = { metadata: { name }, spec: { selector, ports: [{ port: 80 }] } };
    await cluster.api.expect('POST', `/api/v1/namespaces/${namespace}/services`, service);
  }
  await createPool('shop');
  const pods = () =>
    cluster.api.expect('GET', `/api/v1/namespaces/${namespace}/pods?labelSelector=app.kubernetes.io/name=shop`);
  await expect.poll(pods).toMatchObject({
    items: [
      {
        metadata: { labels: { team: 'shop', 'arpeggio.dev/pool': 'shop-pool' } },
        spec: { containers: [{ name: 'main', image: 'shop:1' }], initContainers: [{ name: 'worker' }] },
      },
    ],
  });
  await until('shop', 'Followed');
  await expect.poll(async () => (await statusOf('shop'))?.workload?.services).toEqual(['site']);
  const status = await statusOf('shop');
  expect(status?.workload?.changes?.join('\n')).toMatch(/user 1000 instead of root[^]*hostPath volume node/);
  expect(JSON.stringify(status)).not.toContain('not-for-status');
  expect((await read('shop')).metadata.generation).toBe(1);
});

test("a new pod template in the Deployment that a pool's `workloadRef` names is rolled out to workers and beat, and so is a rollback", async () => {
  await createDeployment('app');
  await createPool('app', { celery: { app: 'shop', beat: {} } });
  const hash = async () => (await statusOf('app'))?.template?.hash;
  await expect.poll(imageOf('app-pool')).toBe('shop:1');
  await until('app', 'Followed');
  const first = await hash();
  await release('app', { image: 'shop:2' });
  await expect.poll(imageOf('app-pool')).toBe('shop:2');
  await expect.poll(imageOf('app-pool-beat')).toBe('shop:2');
  await expect.poll(hash).not.toBe(first);
  await release('app', {});
  await expect.poll(imageOf('app-pool')).toBe('shop:1');
  await expect.poll(hash).toBe(first);
});

test("the beat of a Deployment's own command is on standby until that has no pods, and no Service selects its pod", async () => {
  await createDeployment('clock');
  await patch(`${deployments}/clock`, { spec: { replicas: 1, template: { spec: restricted } } });
  await expect.poll(() => read('clock')).toMatchObject({ status: { readyReplicas: 1 } });
  await createPool('clock', { celery: { beat: {} }, replicas: 0 });
  expect((await until('clock', 'Standby', 'BeatSending')).message).toContain('of Deployment clock runs the same beat');
  const template = async () => JSON.stringify((await read('clock-pool-beat')).spec.template);
  expect(await template()).toMatch(/"app.kubernetes.io\/name":"clock".*ARPEGGIO_BEAT_STANDBY/);
  expect(await template()).not.toContain('"team"');
  await patch(`${deployments}/clock`, { spec: { replicas: 0 } });
  await expect.poll(template, { timeout: 60_000 }).not.toContain('ARPEGGIO_BEAT_STANDBY');
});

test("a restart of the Deployment in a pool's `workloadRef` restarts workers and beat, and is no release", async () => {
  const before = (await statusOf('app'))?.template?.hash;
  const annotations = { 'kubectl.kubernetes.io/restartedAt': new Date().toISOString() };
  await patch(`${deployments}/app`, { spec: { template: { metadata: { annotations } } } });
  for (const name of ['app-pool', 'app-pool-beat'])
    await expect.poll(() => read(name)).toMatchObject({ spec: { template: { metadata: { annotations } } } });
  await expect.poll(async () => (await statusOf('app'))?.workload?.restartedAt).toBe(Object.values(annotations)[0]);
  expect((await statusOf('app'))?.template?.hash).toBe(before);
});

test('a pool keeps its pod template while the Deployment in its `workloadRef` is paused, and says so', async () => {
  const before = (await statusOf('app'))?.workload?.templateHash;
  await patch(`${deployments}/app`, { spec: { paused: true, template: { spec: { subdomain: 'paused' } } } });
  expect((await until('app', 'WorkloadPaused')).message).toContain('kubectl rollout resume deployment/app');
  expect((await statusOf('app'))?.workload?.templateHash).toBe(before);
  await patch(`${deployments}/app`, { spec: { paused: false } });
  await expect.poll(() => read('app-pool')).toMatchObject({ spec: { template: { spec: { subdomain: 'paused' } } } });
});

test("a Workflow applied together with a change to the Deployment in a pool's `workloadRef` starts only after the pool's rollout", async () => {
  await space.create('TaskQueue', 'waits', {});
  await createDeployment('waits');
  await createPool('waits', { queues: ['waits'] });
  await expect.poll(() => read('waits-pool')).toMatchObject({ status: { readyReplicas: 1 } });
  const setScheduler = (schedulerName: string) =>
    patch(`${deployments}/waits`, { spec: { template: { spec: { schedulerName, subdomain: 'next' } } } });
  await setScheduler('absent');
  await space.create('Workflow', 'applied', { task: 'shop.work', queue: 'waits', waitForRelease: 'Preferred' });
  const state = async () => (await space.workflowStatus('applied')).state;
  await expect.poll(state).toBe('WaitingForRelease');
  const [awaited] = (await space.workflowStatus('applied')).releases ?? [];
  await expect.poll(async () => (await statusOf('waits'))?.template?.hash).toBe(awaited?.release);
  await setScheduler('default-scheduler');
  await expect.poll(state).toBe('Running');
});

test('a pool keeps its last pod template when the Deployment in its `workloadRef` is deleted, also across a restart of the operator', async () => {
  await createPool('gone');
  expect((await until('gone', 'WorkloadNotFound', 'Ready')).message).toContain('there is no Deployment gone');
  await createDeployment('gone');
  await expect.poll(imageOf('gone-pool')).toBe('shop:1');
  await until('gone', 'Followed');
  const before = (await read('gone-pool')).spec.template;
  await operator.stop();
  await cluster.api.expect('DELETE', `${deployments}/gone`);
  await patch(poolPath('gone'), { spec: { replicas: 2 } });
  operator = await startTestOperator(cluster.chart);
  expect((await until('gone', 'WorkloadNotFound')).message).toContain('keeps its last pod template');
  await expect.poll(async () => (await read('gone-pool')).spec).toMatchObject({ replicas: 2, template: before });
  await patch(poolPath('gone'), { spec: { workingDir: '/edited' } });
  await expect
    .poll(async () => (await read('gone-pool')).spec.template.spec.containers)
    .toMatchObject([{ image: 'shop:1', workingDir: '/edited' }]);
});

test('a pool refuses a privileged pod template from the Deployment in its `workloadRef`, and keeps scaling with its previous template', async () => {
  await createDeployment('risky');
  await createPool('risky');
  await expect.poll(imageOf('risky-pool')).toBe('shop:1');
  await release('risky', { image: 'shop:2', securityContext: { privileged: true } });
  expect((await until('risky', 'WorkloadRefused', 'Ready')).message).toContain('the privileged container main');
  await patch(poolPath('risky'), { spec: { replicas: 2 } });
  await expect.poll(async () => (await read('risky-pool')).spec.replicas).toBe(2);
  expect(await imageOf('risky-pool')()).toBe('shop:1');
});

test("a pool without `celery.app` keeps root as far as the namespace's Pod Security allows, and never with an image of its own", async () => {
  await createDeployment('root', { securityContext: { runAsUser: 0 } });
  await createPool('root', { celery: undefined });
  expect((await until('root', 'PodsRefused', 'Ready')).message).toMatch(/PodSecurity.*runAsUser=0/);
  await patch(poolPath('root'), { spec: { image: 'own:1' } });
  expect((await until('root', 'WorkloadRefused')).message).toContain('as root, but the pool sets spec.image');
  await patch(poolPath('root'), { spec: { runAsUser: 7 } });
  await expect
    .poll(() =>
      cluster.api.expect('GET', `/api/v1/namespaces/${namespace}/pods?labelSelector=arpeggio.dev/pool=root-pool`),
    )
    .toMatchObject({ items: [{ spec: { containers: [{ image: 'own:1', securityContext: { runAsUser: 7 } }] } }] });
});

test("a pool without `celery.app` passes Pod Security `restricted` if the followed container's own settings do", async () => {
  const securityContext = {
    runAsNonRoot: true,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    seccompProfile: { type: 'RuntimeDefault' },
  };
  await createDeployment('strict', { containers: [{ ...worker, securityContext }] });
  await createPool('strict', { celery: undefined });
  const pods = `/api/v1/namespaces/${namespace}/pods?labelSelector=arpeggio.dev/pool=strict-pool`;
  await expect
    .poll(() => cluster.api.expect('GET', pods))
    .toMatchObject({ items: [{ spec: { containers: [{ ...worker, securityContext }] } }] });
});

test("a pool's condition warns if the Deployment in its `workloadRef` still has replicas or consumes a queue that no pool serves", async () => {
  await createDeployment('drift');
  await createPool('drift');
  await patch(`${deployments}/drift`, { spec: { replicas: 2 } });
  await until('drift', 'WorkloadRunning');
  await patch(`${deployments}/drift`, { spec: { replicas: 0 } });
  await release('drift', { command: ['celery', '-A', 'shop', 'worker', '-Q', 'work,mail'] });
  expect((await until('drift', 'CommandDiffers')).message).toContain('consumes mail, which no pool serves');
  await space.create('TaskQueue', 'mail', {});
  await space.create('WorkerPool', 'mail', specOf('drift', { queues: ['mail'] }));
  await until('drift', 'Followed');
  await patch(poolPath('drift'), { spec: { workloadRef: null, image: 'own:1' } });
  await expect.poll(imageOf('drift-pool')).toBe('own:1');
  await expect.poll(async () => JSON.stringify(await statusOf('drift'))).not.toMatch(/workload/i);
});

test('a pool follows a StatefulSet once it replaces the claim templates, also instead of a Deployment of the same name', async () => {
  const path = `/apis/apps/v1/namespaces/${namespace}/statefulsets`;
  const labels = { app: 'kept' };
  const volumeMounts = [{ name: 'logs', mountPath: '/logs' }];
  const podOf = (image: string) => ({
    containers: [
      { ...worker, image, volumeMounts },
      { name: 'groomer', image: 'groomer', volumeMounts },
    ],
  });
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  await cluster.api.expect('POST', path, {
    metadata: { name: 'kept' },
    spec: {
      replicas: 0,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: podOf('shop:2') },
      volumeClaimTemplates: [{ metadata: { name: 'logs' }, spec: claim }],
    },
  });
  await createDeployment('kept');
  await space.create('TaskQueue', 'kept', {});
  await createPool('kept', { queues: ['work', 'kept'] });
  await expect.poll(imageOf('kept-pool')).toBe('shop:1');

  await patch(poolPath('kept'), { spec: { workloadRef: { kind: 'StatefulSet' } } });
  expect((await until('kept', 'WorkloadRefused')).message).toMatch(/^StatefulSet kept .* add logs to spec.volumes/);
  await patch(poolPath('kept'), { spec: { volumes: [{ ...volumeMounts[0], emptyDir: {} }] } });
  expect((await until('kept', 'Followed')).message).toContain('from StatefulSet kept');
  await expect
    .poll(async () => (await read('kept-pool')).spec.template.spec)
    .toMatchObject({
      containers: [{ image: 'shop:2', volumeMounts: expect.arrayContaining(volumeMounts) as unknown }],
      initContainers: expect.arrayContaining([expect.objectContaining({ name: 'groomer', volumeMounts })]) as unknown,
      volumes: expect.arrayContaining([{ name: 'logs', emptyDir: {} }]) as unknown,
    });

  await patch(`${path}/kept`, { spec: { template: { spec: { ...podOf('shop:3'), schedulerName: 'absent' } } } });
  await space.create('Workflow', 'kept', { task: 'shop.work', queue: 'kept', waitForRelease: 'Preferred' });
  await expect.poll(async () => (await space.workflowStatus('kept')).state).toBe('WaitingForRelease');
  const [awaited] = (await space.workflowStatus('kept')).releases ?? [];
  await expect.poll(imageOf('kept-pool')).toBe('shop:3');
  await expect.poll(async () => (await statusOf('kept'))?.template?.hash).toBe(awaited?.release);
  await patch(`${path}/kept`, { spec: { replicas: 1 } });
  expect((await until('kept', 'WorkloadRunning')).message).toContain('StatefulSet kept runs 1 pod');
});

test('a pool that names a StatefulSet does not run its own settings in the pod of a Deployment of that name', async () => {
  await createDeployment('switched');
  await createPool('switched');
  await expect.poll(imageOf('switched-pool')).toBe('shop:1');
  await patch(poolPath('switched'), { spec: { workloadRef: { kind: 'StatefulSet' }, workingDir: '/edited' } });
  expect((await until('switched', 'WorkloadNotFound', 'Ready')).message).toContain('there is no StatefulSet switched');
  expect(JSON.stringify(await read('switched-pool'))).not.toContain('/edited');
});

test('a pool stops its root pods once the chart sets `forbidRoot`, and starts others when it names a `runAsUser`', async () => {
  const replicas = async () => (await read('forbidden-pool')).spec.replicas;
  await createDeployment('forbidden', { securityContext: { runAsUser: 0 } });
  await createPool('forbidden', { celery: undefined });
  await expect.poll(replicas).toBe(1);
  await operator.stop();
  operator = await startTestOperator(cluster.chart, { environment: { ARPEGGIO_FORBID_ROOT: 'true' } });
  expect((await until('forbidden', 'WorkloadRefused', 'Ready')).message).toMatch(/runs no pods.*forbidRoot.*runAsUser/);
  expect(await replicas()).toBe(0);
  await patch(poolPath('forbidden'), { spec: { runAsUser: 7 } });
  await expect
    .poll(async () => (await read('forbidden-pool')).spec)
    .toMatchObject({ replicas: 1, template: { spec: { securityContext: { runAsUser: 7 } } } });
  await operator.stop();
  operator = await startTestOperator(cluster.chart);
});

test.each([
  ['its own name', specOf('refused'), "must differ from the pool's name"],
  ['the TypeScript runtime', { queues: ['work'], workloadRef: { name: 'a' } }, 'workloadRef needs runtime: Celery'],
])('the API server refuses a WorkerPool that has a `workloadRef` with %s', async (_what, spec, says) => {
  await expect(space.create('WorkerPool', 'refused', spec)).rejects.toThrow(says);
});

test('the API server refuses a pool whose `workloadRef` names a Deployment or StatefulSet that the user has no permission to update', async () => {
  const kubectl = (words: string, input?: string) =>
    kubectlFor(cluster).run([...words.split(' '), '-n', namespace], input);
  await kubectl('create role pools --verb=create --resource=workerpools.arpeggio.dev,pods');
  await kubectl('create role mine --verb=update --resource=deployments --resource-name=mine');
  await kubectl('create role set --verb=update --resource=statefulsets --resource-name=set');
  for (const role of ['pools', 'mine', 'set']) await kubectl(`create rolebinding ${role} --role=${role} --user=dev`);
  const create = (name: string, kind?: string) => {
    const pool = {
      apiVersion: 'arpeggio.dev/v1alpha1',
      kind: 'WorkerPool',
      metadata: { name: 'a' },
      spec: specOf(name, { workloadRef: { name, kind } }),
    };
    return kubectl('create --dry-run=server --as=dev -f -', JSON.stringify(pool)).catch(String);
  };
  await expect.poll(() => create('mine')).toContain('created');
  expect(await create('theirs')).toContain('needs the right to update Deployment theirs');
  await expect.poll(() => create('set', 'StatefulSet')).toContain('created');
  expect(await create('mine', 'StatefulSet')).toContain('needs the right to update StatefulSet mine');
  expect(await create('set', 'Deployment')).toContain('needs the right to update Deployment set');
});
