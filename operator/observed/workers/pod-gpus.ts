// Finds out what is known about the GPUs of a pod: from its worker's lease, from the termination message of a worker that
// refused to start, and from what the device plugin reports in the pod's status (by default from Kubernetes 1.36).
import { isGpuFault, parseGpuRefusal, type GpuReport } from '#core/pools/gpu-report.ts';
import type { WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import type { WorkerLease } from '#io/brokers/broker-depths.ts';
import type { Pod } from '../observed-objects.ts';
import { podFactsOf, workerContainerOf } from './pod-facts.ts';

type Accelerator = WorkerPoolSpec['accelerator'];

/** Undefined while nothing is known. */
export function gpuReportOf(pod: Pod, lease: WorkerLease | undefined, accelerator: Accelerator): GpuReport | undefined {
  const ofWorker = lease === undefined ? refusalOf(pod) : lease.gpu;
  const unhealthy = devicesOf(pod, accelerator).find(({ health }) => health === 'Unhealthy');
  if (unhealthy === undefined || isGpuFault(ofWorker?.reason)) return ofWorker;
  return { reason: 'GpuLost', error: `the device plugin reports ${unhealthy.resourceID.slice(0, 100)} as unhealthy` };
}

function refusalOf(pod: Pod): GpuReport | undefined {
  const { isReady, lastEnd } = podFactsOf(pod);
  return isReady || lastEnd === undefined ? undefined : parseGpuRefusal(lastEnd.message);
}

/** Kubernetes lists the devices of a claim as `claim:NAME` or `claim:NAME/REQUEST`. */
function devicesOf(pod: Pod, accelerator: Accelerator) {
  const { resource, claim, container } = accelerator ?? {};
  const sidecar = pod.status?.initContainerStatuses?.find(({ name }) => name === container);
  const { allocatedResourcesStatus = [] } = sidecar ?? workerContainerOf(pod) ?? {};
  return allocatedResourcesStatus
    .filter(({ name }) => (claim === undefined ? name === resource : name.split('/')[0] === `claim:${claim}`))
    .flatMap(({ resources = [] }) => resources);
}

const sharingLabels = ['nvidia.com/gpu.sharing-strategy', 'cloud.google.com/gke-gpu-sharing-strategy'];

/**
 * Whether other pods may use the same GPU, by time slicing or MPS. A container cannot always tell. NVIDIA's plugin names
 * such a device `GPU-…::1`, and GKE's `nvidia0/vgpu1`.
 */
export function sharesGpus({ accelerator }: WorkerPoolSpec, pod: Pod): boolean {
  // The pod's, because a pool with `workloadRef` may have it from its Deployment.
  const { nodeSelector = {} } = pod.spec ?? {};
  const { resource, products = [] } = accelerator ?? {};
  return (
    resource?.endsWith('.shared') === true ||
    [...products, ...Object.values(nodeSelector)].some((product) => product.endsWith('-SHARED')) ||
    sharingLabels.some((label) => (nodeSelector[label] ?? 'none') !== 'none') ||
    devicesOf(pod, accelerator).some(({ resourceID }) => /::|\/vgpu/.test(resourceID))
  );
}
