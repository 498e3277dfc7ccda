import { expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { followWorkload } from '#operator/desired/workload/follow-workload.ts';
import { templateOfWorkload } from '#operator/desired/workload/workload-template.ts';

const required = { resource: 'nvidia.com/gpu', check: 'Require' };

test.each([
  [{ ...required, count: 1 }, [expect.stringContaining('(1 nvidia.com/gpu) instead of 4 nvidia.com/gpu')]],
  [{ ...required, count: 4 }, []],
  [undefined, []],
])(
  "a pool that copies a Deployment's pod template warns if its own `accelerator` setting requests fewer GPUs than the Deployment does: %j",
  (accelerator, said) => {
    const resources = { limits: { 'nvidia.com/gpu': '4' } };
    const containers = [{ name: 'main', image: 'shop:1', command: ['celery', '-A', 'shop', 'worker'], resources }];
    const deployment = { metadata: { name: 'shop' }, spec: { template: { spec: { containers } } } };
    const spec = { workloadRef: { name: 'shop' }, drainTimeout: '1m', celery: { app: 'shop' }, accelerator };
    const followed = followWorkload(
      { metadata: { name: 'pool', namespace: 'ml' }, spec } as WorkerPool,
      templateOfWorkload(deployment),
      { allowedPodAnnotations: [], namespaceChoosesUser: false },
    );
    expect(followed.ok && followed.value.changes.filter((change) => change.includes('accelerator'))).toEqual(said);
  },
);
