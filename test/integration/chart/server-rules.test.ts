// The API server refuses a WorkerPool whose servers the worker could not find or check.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';

let cluster: BorrowedCluster;

beforeAll(async () => void (cluster = await borrowCluster()));
afterAll(() => cluster.stop());

const apply = (fields: object) =>
  cluster.api.expect('POST', '/apis/arpeggio.dev/v1alpha1/namespaces/default/workerpools?dryRun=All', {
    apiVersion: 'arpeggio.dev/v1alpha1',
    kind: 'WorkerPool',
    metadata: { name: 'pool' },
    spec: { queues: ['default'], runtime: 'Celery', image: 'shop:1', celery: { app: 'shop' }, ...fields },
  });
const named = { accelerator: { container: 'model' } };
const ports = [{ name: 'http', containerPort: 8000 }];
const withSidecar = (fields: object) => ({ sidecars: [{ name: 'model', image: 'model:1', ...fields }] });

test.each([
  [named, 'accelerator.container must be the name of an entry of sidecars'],
  [{ neededSidecars: ['other'], ...withSidecar({ ports }) }, 'each of neededSidecars must be'],
  [
    { ...named, ...withSidecar({ readinessProbe: { exec: { command: ['true'] } } }) },
    'give that sidecar a readinessProbe',
  ],
  [{ ...named, ...withSidecar({ ports, resources: { limits: { 'nvidia.com/gpu': 2 } } }) }, 'remove them from its'],
  [{ accelerator: { container: 'model', perTask: 1 }, ...withSidecar({ ports }) }, 'remove one of the two'],
])('a pool with %j is refused', async (fields, message) => {
  await expect(apply(fields)).rejects.toThrow(message);
});

test.each([
  { ...named, ...withSidecar({ ports }) },
  { neededSidecars: ['model'], ...withSidecar({ startupProbe: { tcpSocket: { port: 8000 } } }) },
  { ...named, neededSidecars: ['proxy'], workloadRef: { name: 'shop' }, image: undefined },
])('a pool with %j is accepted', async (fields) => {
  await expect(apply(fields)).resolves.toMatchObject({ kind: 'WorkerPool' });
});
