// Finds the GPUs that a pod of a WorkerPool holds, in any of its containers. Placement, rollouts, the release of idle
// GPUs and cost accounting count these.
import { splitDevices } from '../celery/pod-rules.ts';
import type { WorkerPoolSpec } from '../resources/worker-pool/worker-pool.ts';

export type Accelerator = NonNullable<WorkerPoolSpec['accelerator']>;

interface Sidecar {
  readonly name: string;
  readonly resources?: { readonly limits?: Readonly<Record<string, string | number>> };
}

type SidecarGpus = Required<Pick<Accelerator, 'resource' | 'count' | 'container'>>;

interface PoolWithDevices {
  readonly spec: { readonly accelerator?: Accelerator; readonly sidecars?: readonly Sidecar[] };
  readonly status?: { readonly workload?: { readonly sidecarAccelerator?: SidecarGpus } };
}

/** `spec.accelerator`, with the GPUs in the limits of the pool's own or followed sidecars. */
export function acceleratorOf({ spec, status }: PoolWithDevices): Accelerator | undefined {
  const { accelerator, sidecars } = spec;
  const others = sidecars ? gpusOfSidecars(sidecars, accelerator) : status?.workload?.sidecarAccelerator;
  if (accelerator === undefined || others === undefined) return accelerator ?? others;
  return others.resource === accelerator.resource
    ? { ...accelerator, count: accelerator.count + others.count }
    : accelerator;
}

/** Leaves out the sidecar that `accelerator` names. Of several kinds of GPU, only the first counts. */
export function gpusOfSidecars(sidecars: readonly Sidecar[], accelerator?: Accelerator): SidecarGpus | undefined {
  const all = sidecars
    .filter(({ name }) => name !== accelerator?.container)
    .flatMap(({ name, resources }) => {
      const gpus = splitDevices(resources).accelerator;
      return gpus === undefined ? [] : [{ ...gpus, container: name }];
    });
  const [first] = all;
  const same = all.filter(({ resource }) => resource === first?.resource);
  return first && { ...first, count: same.reduce((sum, { count }) => sum + count, 0) };
}
