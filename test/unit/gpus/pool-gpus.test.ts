import { describe, expect, test } from 'vitest';
import { parseGpuReport } from '#core/pools/gpu-report.ts';
import type { WorkerPool, WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import { planRemoval } from '#core/pools/scaling/plan-removal.ts';
import { reportGpuFaults } from '#core/reports/why/pools/pool-gpus.ts';
import { judgeGpusUsable } from '#operator/conditions/gpus-usable.ts';
import { withGpus } from '#operator/controllers/worker-pool/pool-gpus.ts';
import type { PoolObservation } from '#operator/controllers/worker-pool/pool-observation.ts';
import { withGpuVariable } from '#operator/desired/gpu-variable.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';
import { templateHashOf } from '#operator/observed/releases/release.ts';
import { podFactsOf } from '#operator/observed/workers/pod-facts.ts';
import { workerPodsOf } from '#operator/observed/workers/worker-pods.ts';

const nvidia = { resource: 'nvidia.com/gpu', count: 1 };
const verified = { reason: 'Verified', devices: 1 };

interface Situation {
  readonly accelerator?: object;
  /** Null: the pool has no pod. */
  readonly gpu?: object | null;
  readonly device?: object;
  readonly nodeSelector?: object;
  readonly waiting?: number;
  /** That of the pod. Default: the pool's. */
  readonly release?: string;
  readonly status?: object;
}

function observe({ accelerator, gpu, device, nodeSelector, waiting = 0, release, status }: Situation) {
  const spec = { concurrency: 4, accelerator: { ...nvidia, ...accelerator } } as WorkerPoolSpec;
  const name = spec.accelerator?.claim === undefined ? spec.accelerator?.resource : 'claim:gpu/first';
  const allocatedResourcesStatus = [{ name, resources: device ? [device] : [] }];
  const pod = {
    metadata: { name: 'a', uid: 'a', annotations: { 'arpeggio.dev/release': release } },
    spec: { nodeName: 'n', nodeSelector },
    status: {
      conditions: [{ type: 'Ready', status: 'True' }],
      containerStatuses: [{ name: 'worker', allocatedResourcesStatus }],
    },
  } as unknown as Pod;
  const pods = gpu === null ? [] : [pod];
  const leases = pods.map(() => ({ podUid: 'a', slots: 4, busy: 0, gpu: parseGpuReport(gpu) }));
  const workers = workerPodsOf(pods, { taken: [], leases } as never);
  const seen = { pods: pods.map(podFactsOf), leases, workers, demand: { waiting, held: 0, inFlight: 0 } };
  const pool = { spec, status: { template: { hash: templateHashOf(spec) }, ...status } } as WorkerPool;
  return withGpus(seen as unknown as PoolObservation, pool, pods);
}

const unhealthy = { resourceID: 'GPU-a', health: 'Unhealthy' };
const earlierFault = (reason: string) => ({ gpuFaults: [{ pod: 'old', node: 'n', reason, error: 'e' }] });

test.each([
  ['a worker that has passed its check', { gpu: verified }, 'Verified', undefined],
  ['only a worker of the previous release', { gpu: verified, release: 'earlier' }, 'Unverified', undefined],
  ['a worker without a report', {}, 'Unverified', 'NoReading'],
  ['an invalid report', { gpu: { reason: 7 } }, 'Unverified', 'NoReading'],
  ['a GPU of a sidecar', { accelerator: { container: 'model' } }, 'Unverified', 'Sidecar'],
  ['a GPU of AMD', { accelerator: { resource: 'amd.com/gpu' } }, 'Unverified', 'OtherVendor'],
  [
    'an unhealthy GPU of AMD',
    { accelerator: { resource: 'amd.com/gpu' }, device: unhealthy },
    'GpuLost',
    'OtherVendor',
  ],
  [
    'an unhealthy GPU of its claim',
    { gpu: verified, accelerator: { claim: 'gpu' }, device: unhealthy },
    'GpuLost',
    'NoReading',
  ],
  [
    'an unhealthy device of another claim',
    { gpu: verified, accelerator: { claim: 'g' }, device: unhealthy },
    'Verified',
    undefined,
  ],
  ["a time slice of NVIDIA's plugin", { gpu: verified, device: { resourceID: 'GPU-a::2' } }, 'Verified', 'Shared'],
  ["a time slice of GKE's plugin", { gpu: verified, device: { resourceID: 'nvidia0/vgpu1' } }, 'Verified', 'Shared'],
  ['a shared resource', { gpu: verified, accelerator: { resource: 'nvidia.com/gpu.shared' } }, 'Verified', 'Shared'],
  ['a shared product', { gpu: verified, accelerator: { products: ['NVIDIA-L4-SHARED'] } }, 'Verified', 'Shared'],
  [
    'a node selector for time slicing that only the pod has, as from a followed Deployment',
    { gpu: verified, nodeSelector: { 'cloud.google.com/gke-gpu-sharing-strategy': 'time-sharing' } },
    'Verified',
    'Shared',
  ],
  [
    'no pod, after a driver that hung',
    { gpu: null, status: earlierFault('DriverUnresponsive') },
    'Unverified',
    undefined,
  ],
  ['no pod, after a missing driver', { gpu: null, status: earlierFault('DriverMissing') }, 'DriverMissing', undefined],
  ['no pod, after a lost GPU', { gpu: null, status: earlierFault('GpuLost') }, 'Unverified', undefined],
  [
    'no pod, after a new release',
    { gpu: null, status: { ...earlierFault('DriverMissing'), template: {} } },
    'Unverified',
    undefined,
  ],
])(
  "a pool's status reports its GPUs as usable only if a worker with the current pod template has tested them, given %s",
  (_, situation, reason, unknownBecause) => {
    const gpus = observe(situation).gpus!;
    expect([judgeGpusUsable(gpus).reason, gpus.unknownBecause]).toEqual([reason, unknownBecause]);
  },
);

test.each([
  ['DriverFailed', 'CUDA returned CUDA_ERROR_SYSTEM_NOT_READY (802)', 'nvidia-fabricmanager'],
  ['DriverFailed', 'CUDA returned CUDA_ERROR_SYSTEM_DRIVER_MISMATCH (803)', 'LD_LIBRARY_PATH'],
  ['GpuLost', 'nvmlInit_v2 returned Unknown Error (999)', 'systemctl daemon-reload'],
  ['GpuLost', 'nvmlDeviceGetHandleByIndex_v2 returned Unknown Error (999)', 'Xid errors'],
] as const)(
  'the message for a GPU fault suggests a remedy that fits the error: %s with "%s" mentions %s',
  (reason, error, remedy) => {
    expect(reportGpuFaults([{ pod: 'a', node: 'n', reason, error, takesTasks: true }]).message).toContain(remedy);
  },
);

test('a pool whose GPU check is set to `Skip` reports nothing about the health of its GPUs', () => {
  expect(observe({ accelerator: { check: 'Skip' }, device: unhealthy }).gpus).toBeUndefined();
});

describe('a worker pod whose GPU is reported as unhealthy only by the device plugin', () => {
  const lost = { gpu: verified, device: unhealthy, waiting: 1 };
  const cordonsOf = ({ workers }: PoolObservation) =>
    planRemoval({ spec: { kind: 'Fixed', replicas: 1 }, seen: { replicas: 1 }, workers, nowMs: 0 } as never, 1)
      .toCordon;

  test('keeps getting tasks by default', () => {
    const seen = observe(lost);
    expect([seen.closedSlots, cordonsOf(seen), seen.gpus?.faults[0]?.takesTasks]).toEqual([undefined, [], true]);
  });

  test("gets no more tasks if the pool requires healthy GPUs (`check: Require`), even if it is the pool's only pod", () => {
    const seen = observe({ ...lost, accelerator: { check: 'Require' } });
    expect([seen.closedSlots, cordonsOf(seen), seen.pods]).toEqual([4, ['a'], []]);
  });

  test('does not keep an idle pool from scaling to zero', () => {
    expect(observe({ ...lost, waiting: 0, accelerator: { check: 'Require' } }).closedSlots).toBeUndefined();
  });
});

test.each([
  ['a pool with NVIDIA GPUs', nvidia, true],
  ['a pool without an accelerator', undefined, false],
  ['a pool of another vendor', { resource: 'amd.com/gpu' }, false],
  ['a pool whose check is off', { ...nvidia, check: 'Skip' }, false],
])(
  "the operator enables the workers' GPU health check in NVIDIA pools, unless it is turned off: %s",
  (_, accelerator, isAsked) => {
    const deployment = { spec: { template: { spec: { containers: [{ image: 'a:1' }] } } } };
    const desired = withGpuVariable(deployment as never, { accelerator } as WorkerPoolSpec);
    expect(JSON.stringify(desired).includes('ARPEGGIO_GPUS')).toBe(isAsked);
  },
);
