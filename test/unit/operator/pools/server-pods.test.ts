import { describe, expect, test } from 'vitest';
import { acceleratorOf } from '#core/pools/pool-accelerator.ts';
import { workerPoolSpecSchema, type WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { judgeWorkload } from '#operator/controllers/workload/workload-status.ts';
import { buildBeatDeployment } from '#operator/desired/beat-deployment.ts';
import { buildDeployment } from '#operator/desired/deployment.ts';
import { withGpuVariable } from '#operator/desired/gpu-variable.ts';
import { serverCheckOf, withoutGpuContainers, withServers } from '#operator/desired/servers.ts';
import { built, objectsOf, type Given } from './followed-pod.ts';

const gpu = 'nvidia.com/gpu';
const inputs = { replicas: 1, queueNames: ['cpu'], connection: 'arpeggio', defaultImage: '' };
const model = { name: 'model', image: 'model:1', ports: [{ name: 'http', containerPort: 8000 }] };
const shipper = { name: 'shipper', image: 'shipper:1' };
const withGpus = (count: number, resource = gpu) => ({ ...model, resources: { limits: { [resource]: count } } });

function poolOf(fields: object): WorkerPool {
  const spec = { queues: ['cpu'], runtime: 'Celery', image: 'shop:1', celery: { app: 'shop', beat: {} }, ...fields };
  return {
    metadata: { name: 'pool', namespace: 'ml', uid: 'u' },
    spec: workerPoolSpecSchema.parse(spec),
  } as WorkerPool;
}

function deploymentOf(fields: object) {
  const pool = poolOf(fields);
  const { spec } = withServers(withGpuVariable(buildDeployment(pool, inputs), pool.spec), pool.spec);
  const { initContainers = [], containers, tolerations = [] } = spec.template.spec!;
  return {
    worker: containers[0]!,
    server: initContainers.find(({ name }) => name === 'model')!,
    order: initContainers.map(({ name }) => name),
    holdsGpu: [spec.strategy?.rollingUpdate?.maxSurge === 0, tolerations.some(({ key }) => key === gpu)],
  };
}

describe('the sidecar that `accelerator` names', () => {
  test('gets the devices and the shared memory, and the worker checks its port instead of a GPU', () => {
    const { worker, server, holdsGpu } = deploymentOf({
      accelerator: { count: 2, container: 'model' },
      sidecars: [model],
    });
    expect(server).toMatchObject({ resources: { limits: { [gpu]: '2' } }, volumeMounts: [{ mountPath: '/dev/shm' }] });
    expect(JSON.stringify(worker.resources)).not.toContain(gpu);
    const variables = Object.fromEntries(worker.env!.map(({ name, value }) => [name, value]));
    expect(JSON.parse(variables['ARPEGGIO_SERVERS']!)).toMatchObject([{ name: 'model', port: 8000 }]);
    expect(variables).not.toHaveProperty('ARPEGGIO_GPUS');
    expect(holdsGpu).toEqual([true, true]);
  });

  test('gets the claims, and no limit for the devices of a claim', () => {
    const resourceClaims = [{ name: 'gpu', resourceClaimTemplateName: 'one' }];
    const accelerator = { claim: 'gpu', container: 'model' };
    const { worker, server } = deploymentOf({ accelerator, resourceClaims, sidecars: [model] });
    expect(server.resources).toEqual({ limits: {}, requests: {}, claims: [{ name: 'gpu' }] });
    expect(worker.resources?.claims).toBeUndefined();
  });
});

test.each([
  [{ neededSidecars: ['model'] }, ['shipper', 'fetch', 'model']],
  [{ accelerator: { container: 'model' } }, ['shipper', 'fetch', 'model']],
  [{ sidecars: [withGpus(1), shipper] }, ['model', 'shipper', 'fetch']],
])('only a server starts after the init containers: %j', (fields, expected) => {
  const initContainers = [{ name: 'fetch', image: 'fetch:1' }];
  expect(deploymentOf({ sidecars: [model, shipper], initContainers, ...fields }).order).toEqual(expected);
});

test.each([
  ['a GPU', { sidecars: [withGpus(2)] }, 2],
  ['a GPU beside that of the worker', { sidecars: [withGpus(2)], accelerator: {} }, 3],
  ['another device', { sidecars: [withGpus(1, 'rdma/hca')] }, undefined],
])("%s in a sidecar's own limits gives the pool this number of GPUs", (_, fields, count) => {
  expect(acceleratorOf(poolOf(fields))?.count).toBe(count);
  expect(deploymentOf(fields).holdsGpu).toEqual([count !== undefined, count !== undefined]);
});

test.each([{ accelerator: { container: 'model' }, sidecars: [model, shipper] }, { sidecars: [withGpus(1), shipper] }])(
  "a pool's beat pod has no sidecar with a GPU, and stays away from GPU nodes: %j",
  (fields) => {
    const pool = poolOf({ ...fields, nodeSelector: { kind: 'gpu' } });
    const pod = withoutGpuContainers(buildBeatDeployment(pool, inputs), pool.spec).spec.template.spec;
    expect(pod?.initContainers?.map(({ name }) => name)).toEqual(['shipper']);
    expect(JSON.stringify([pod?.nodeSelector, pod?.tolerations])).not.toContain('gpu');
  },
);

describe('a pool that follows a Deployment', () => {
  test("counts the GPU in a container's limits, and removes an old pod first", () => {
    const given: Given = { others: [withGpus(2)] };
    const { pool, deployment, config } = objectsOf(given);
    const facts = {
      name: 'shop',
      deployment,
      ownDeployment: undefined,
      servedQueues: new Set<string>(),
      hasBeat: true,
    };
    const status = { workload: judgeWorkload(pool, { ...facts, config }).status };
    expect(acceleratorOf({ ...pool, status })).toEqual({ resource: gpu, count: 2, container: 'model' });
    const { desired, pod } = built({ ...given, status });
    expect(desired.spec.strategy?.rollingUpdate?.maxSurge).toBe(0);
    expect(pod.tolerations).toContainEqual({ key: gpu, operator: 'Exists' });
  });

  test('keeps the order of its containers, and the startup probe of a server', () => {
    const startupProbe = { tcpSocket: { port: 8000 } };
    const { pod } = built({ others: [{ ...model, startupProbe }, shipper], spec: { neededSidecars: ['model'] } });
    expect(pod.initContainers).toMatchObject([{ name: 'model', startupProbe }, { name: 'shipper' }]);
  });

  test.each([
    ['model', /has no container model that runs beside the worker/],
    ['shipper', /whether container shipper is ready: give it a TCP port/],
  ])('refuses the server %s, which the worker could not check', (name, message) => {
    expect(() => built({ others: [shipper], spec: { neededSidecars: [name] } })).toThrow(message);
  });
});

test.each([
  [
    { readinessProbe: { httpGet: { port: 'http', path: 'up' }, failureThreshold: 5 } },
    { port: 8000, failureThreshold: 5, httpGet: { path: '/up' } },
  ],
  [
    { readinessProbe: { exec: {} }, startupProbe: { grpc: { port: 8001 } } },
    { port: 8001, grpc: { service: '' } },
  ],
  [{ readinessProbe: { exec: {}, periodSeconds: 1 } }, { port: 8000, periodSeconds: 10 }],
])("the worker repeats a server's first probe over the network, or else checks its port: %j", (probes, expected) => {
  expect(serverCheckOf({ ...model, ...probes })).toMatchObject(expected);
});
