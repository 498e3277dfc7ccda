// Tells the worker of a pool with NVIDIA GPUs to check and measure them.
import { gpuVariable, type GpuSettings } from '#core/pools/gpu-report.ts';
import type { WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import type { DesiredDeployment } from './deployment.ts';
import { isNvidia } from './devices.ts';

export function withGpuVariable(desired: DesiredDeployment, pool: WorkerPoolSpec): DesiredDeployment {
  const { accelerator } = pool;
  if (accelerator === undefined || accelerator.check === 'Skip' || !isNvidia(accelerator.resource)) return desired;
  if (accelerator.container !== undefined) return desired;
  const { metadata, spec } = desired;
  const { containers: [worker, ...others] = [] } = spec.template.spec ?? {};
  if (worker === undefined) return desired;
  const settings: GpuSettings = { count: accelerator.count, isRequired: accelerator.check === 'Require' };
  const env = [...(worker.env ?? []), { name: gpuVariable, value: JSON.stringify(settings) }];
  const pod = { ...spec.template.spec, containers: [{ ...worker, env }, ...others] };
  return { metadata, spec: { ...spec, template: { ...spec.template, spec: pod } } };
}
