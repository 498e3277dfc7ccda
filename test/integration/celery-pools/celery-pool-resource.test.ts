import { load } from 'js-yaml';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { WorkerPool, WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import { buildDeployment } from '#operator/desired/deployment.ts';
import { kubectlOf, type Kubectl } from '../../support/kubernetes/kubectl.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';

/** The fields of a Celery pool and of a pod's volumes, as a real API server understands them. */

let cluster: BorrowedCluster;
let kubectl: Kubectl;

beforeAll(async () => {
  cluster = await borrowCluster();
  kubectl = kubectlOf(cluster);
});
afterAll(() => cluster.stop());

const poolOf = (name: string, spec: object): object => ({
  apiVersion: 'arpeggio.dev/v1alpha1',
  kind: 'WorkerPool',
  metadata: { name },
  spec: { queues: ['cpu'], ...spec },
});
const celery = { runtime: 'Celery', image: 'registry.example/shop:1', celery: { app: 'shop' } };

test('a Celery WorkerPool needs only an app and an image', async () => {
  await kubectl(['create', '-f', '-'], poolOf('least', celery));
  const spec = await kubectl(['get', 'wp', 'least', '-o', 'jsonpath={.spec.celery}']);
  expect(JSON.parse(spec)).toEqual({ app: 'shop', pool: 'prefork' });
});

const following = { runtime: 'Celery', workloadRef: { name: 'shop' } };

test('a WorkerPool that follows a Deployment needs no celery.app', async () => {
  const env = [{ name: 'A', value: 'b' }];
  await kubectl(['create', '-f', '-'], poolOf('attached', { ...following, env, accelerator: { perTask: 1 } }));
  expect(await kubectl(['get', 'wp', 'attached', '-o', 'jsonpath={.spec.celery}'])).toBe('');
});

const whole = `
    runtime: Celery
    image: registry.example/shop:1
    concurrency: 4
    prefetch: 2
    acks: Late
    celery:
      app: shop.celery:app
      pool: prefork
      command: [/app/.venv/bin/python]
      maxTasksPerChild: 100
      maxMemoryPerChild: 500Mi
      args: [--loglevel=DEBUG, -O, fair, -E]
    envFrom:
      - secretRef: { name: shop }
      - { prefix: SHOP_, configMapRef: { name: shop, optional: true } }
    sharedMemory: 2Gi
    ports: [{ name: metrics, containerPort: 9091 }, { name: statsd, containerPort: 9091, protocol: UDP }]
    livenessProbe: { exec: { command: [python, check_heartbeat.py] }, periodSeconds: 30, successThreshold: 1 }
    volumes:
      - { name: models, mountPath: /models, readOnly: true, persistentVolumeClaim: { claimName: models } }
      - { name: settings, mountPath: /etc/shop, configMap: { name: shop, items: [{ key: a, path: b }] } }
      - { name: keys, mountPath: /etc/keys, secret: { secretName: keys, optional: true } }
      - { name: scratch, mountPath: /tmp, emptyDir: { sizeLimit: 20Gi } }
      - { name: weights, mountPath: /weights, image: { reference: registry.example/weights:1 } }
`;

test('a Celery WorkerPool with every field set is stored unchanged by the API server', async () => {
  const written = load(whole) as object;
  await kubectl(['create', '-f', '-'], poolOf('whole', written));
  const spec = await kubectl(['get', 'wp', 'whole', '-o', 'jsonpath={.spec}']);
  expect(JSON.parse(spec)).toMatchObject(written);
});

test.each([
  { runtime: 'Celery', own: celery },
  { runtime: 'TypeScript', own: { image: 'registry.example/tasks:1' } },
])(
  'worker pods with volumes of every kind pass the "restricted" Pod Security Standard ($runtime runtime)',
  async ({ own, runtime }) => {
    const namespace = `restricted-${runtime.toLowerCase()}`;
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    await kubectl(['create', '-f', '-'], {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: namespace, labels },
    });
    const { volumes, envFrom, sharedMemory, ports, livenessProbe } = load(whole) as WorkerPoolSpec;
    const written = poolOf('strict', { ...own, volumes, envFrom, sharedMemory, ports, livenessProbe, replicas: 1 });
    await kubectl(['create', '-n', namespace, '-f', '-'], written);
    const pool = JSON.parse(await kubectl(['get', '-n', namespace, 'wp', 'strict', '-o', 'json'])) as WorkerPool;
    const inputs = { replicas: 1, queueNames: ['cpu'], connection: 'arpeggio', defaultImage: '' };
    const deployment = { apiVersion: 'apps/v1', kind: 'Deployment', ...buildDeployment(pool, inputs) };
    await kubectl(['create', '-n', namespace, '-f', '-'], deployment);
    // Some releases of `kubectl wait --for=create` fail at once if a label selects nothing yet.
    const pods = ['get', 'pods', '-n', namespace, '-l', 'arpeggio.dev/pool=strict', '-o', 'name'];
    await expect.poll(() => kubectl(pods), { interval: 250 }).toContain('pod/');
  },
);

describe('the API server rejects an invalid Celery WorkerPool, and says how to fix it', () => {
  const volume = { name: 'a', mountPath: '/a', emptyDir: {} };
  const port = { name: 'a', containerPort: 1 };
  test.each([
    { why: 'no app', spec: { runtime: 'Celery', image: 'a' }, says: 'needs celery.app' },
    { why: 'Celery settings without an app', spec: { ...celery, celery: {} }, says: 'needs celery.app' },
    { why: 'arguments without an app', spec: { ...following, celery: { args: ['-E'] } }, says: 'need app' },
    {
      why: 'a scheduler without an app',
      spec: { ...following, celery: { beat: { scheduler: 'django' } } },
      says: 'beat.scheduler needs app',
    },
    { why: 'no image', spec: { ...celery, image: undefined }, says: 'runtime: Celery needs image' },
    {
      why: 'a Celery app with the TypeScript runtime',
      spec: { celery: { app: 'a' } },
      says: 'celery needs runtime: Celery',
    },
    {
      why: 'acks with the TypeScript runtime',
      spec: { acks: 'Early' },
      says: 'prefetch and acks need runtime: Celery',
    },
    {
      why: 'ownProcess for Celery',
      spec: { ...celery, ownProcess: true },
      says: 'ownProcess applies only to runtime: TypeScript',
    },
    {
      why: 'a file as app',
      app: { app: 'tasks.py' },
      says: 'is not a valid Celery app; use the same value as for celery -A',
    },
    { why: 'an option as app', app: { app: '-b' }, says: 'is not a valid Celery app' },
    {
      why: '--queues among its arguments',
      app: { args: ['-Q', 'a'] },
      says: 'leave out --queues, --exclude-queues, -Q, -X',
    },
    { why: '--concurrency among its arguments', app: { args: ['-c4'] }, says: 'set spec.concurrency' },
    { why: '--beat among its arguments', app: { args: ['-E', '--beat'] }, says: 'set celery.beat' },
    { why: '--purge among its arguments', app: { args: ['--purge'] }, says: 'every new pod would delete' },
    { why: 'a size without a unit', app: { maxMemoryPerChild: '12000' }, says: '12000 in Celery is 12000Ki here' },
    {
      why: 'maxTasksPerChild with the threads pool',
      app: { pool: 'threads', maxTasksPerChild: 1 },
      says: 'need pool: prefork',
    },
    {
      why: 'the solo pool with two slots',
      app: { pool: 'solo' },
      spec: { concurrency: 2 },
      says: 'set concurrency: 1',
    },
    {
      why: 'the TypeScript worker’s maxTasksPerChild',
      spec: { ...celery, maxTasksPerChild: 9 },
      says: 'use celery.maxTasksPerChild',
    },
    {
      why: 'GPUs per task without Celery processes',
      spec: { accelerator: { count: 2, perTask: 1 } },
      says: 'needs runtime: Celery with',
    },
    {
      why: 'more GPUs than its slots can use',
      app: {},
      spec: { accelerator: { count: 2, perTask: 1 } },
      says: 'each device is used by one task',
    },
    {
      why: 'perTask for devices that cannot be divided',
      app: {},
      spec: { accelerator: { resource: 'habana.ai/gaudi', perTask: 1 } },
      says: 'works with devices of nvidia.com and amd.com',
    },
    {
      why: 'a broker of its own',
      spec: { ...celery, env: [{ name: 'CELERY_BROKER_URL', value: 'redis://a' }] },
      says: 'the operator sets them from the connection of the queues',
    },
    { why: 'REMAP_SIGTERM', spec: { ...celery, env: [{ name: 'REMAP_SIGTERM' }] }, says: 'tasks would be lost' },
    { why: 'a volume of two kinds', spec: { volumes: [{ ...volume, configMap: { name: 'a' } }] }, says: 'exactly one' },
    { why: 'a volume of no kind', spec: { volumes: [{ name: 'a', mountPath: '/a' }] }, says: 'exactly one' },
    { why: 'a hostPath volume', spec: { volumes: [{ ...volume, hostPath: {} }] }, says: 'unknown field' },
    {
      why: 'the same mount path twice',
      spec: { volumes: [volume, { ...volume, name: 'b' }] },
      says: 'the same mountPath',
    },
    {
      why: 'a relative mount path',
      spec: { volumes: [{ ...volume, mountPath: 'models' }] },
      says: 'use an absolute path',
    },
    {
      why: 'a mount path with ..',
      spec: { volumes: [{ ...volume, mountPath: '/a/../b' }] },
      says: 'use an absolute path',
    },
    { why: "the operator's folder", spec: { volumes: [{ ...volume, mountPath: '/etc/arpeggio' }] }, says: 'choose' },
    { why: "the operator's name", spec: { volumes: [{ ...volume, name: 'tmp' }] }, says: 'choose another' },
    { why: 'root', spec: { runAsUser: 0 }, says: 'end the Dockerfile with "RUN chgrp -R 0 FOLDER' },
    { why: "the worker's port", spec: { ports: [{ ...port, containerPort: 8080 }] }, says: 'already uses port 8080' },
    { why: "the name of the worker's port", spec: { ports: [{ ...port, name: 'health' }] }, says: 'the name health' },
    { why: 'one port twice', spec: { ports: [port, { ...port, name: 'b' }] }, says: 'the same containerPort' },
    { why: 'a number as a port name', spec: { ports: [{ ...port, name: '80' }] }, says: 'is not a valid port name' },
    { why: 'a hostPort', spec: { ports: [{ ...port, hostPort: 1 }] }, says: 'unknown field' },
    { why: 'a probe without a handler', spec: { livenessProbe: { periodSeconds: 1 } }, says: 'exactly one of exec' },
    {
      why: 'a probe of an unknown port',
      spec: { livenessProbe: { tcpSocket: { port: 0 } } },
      says: 'use a number from 1 to 65535',
    },
    {
      why: 'a probe of a port that only TypeScript workers have',
      spec: { ...celery, ports: [port], livenessProbe: { httpGet: { port: 'health' } } },
      says: 'livenessProbe.httpGet.port does not match a name in ports',
    },
    { why: 'envFrom without a source', spec: { envFrom: [{ prefix: 'A' }] }, says: 'configMapRef and secretRef' },
  ])('when the pool has $why', async ({ spec, app, says }) => {
    const own = app === undefined ? {} : { ...celery, celery: { ...celery.celery, ...app } };
    expect(await kubectl.refused(['create', '-f', '-'], poolOf('bad', { ...own, ...spec }))).toContain(says);
  });
});
