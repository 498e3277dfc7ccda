// Tells the worker of a pool with NVIDIA GPUs to check and measure them, without making an upgrade of the operator
// restart TypeScript pods whose image is too old to do that.
import { gpuVariable, type GpuSettings } from '#core/gpus/gpu-report.ts';
import type { WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import type { Deployment } from '../observed/observed-objects.ts';
import { releaseOfTemplate, templateHashOf } from '../observed/releases/release.ts';
import type { DesiredDeployment } from './deployment.ts';
import { isNvidia } from './devices.ts';

export function withGpuVariable(
  desired: DesiredDeployment,
  pool: WorkerPoolSpec,
  existing: Deployment | undefined,
): DesiredDeployment {
  const { accelerator } = pool;
  if (accelerator === undefined || accelerator.check === 'Skip' || !isNvidia(accelerator.resource)) return desired;
  const { metadata, spec } = desired;
  const { containers: [worker, ...others] = [] } = spec.template.spec ?? {};
  if (worker === undefined || keepsUncheckedPods(pool, existing, worker.image)) return desired;
  const settings: GpuSettings = { count: accelerator.count, isRequired: accelerator.check === 'Require' };
  const env = [...(worker.env ?? []), { name: gpuVariable, value: JSON.stringify(settings) }];
  const pod = { ...spec.template.spec, containers: [{ ...worker, env }, ...others] };
  return { metadata, spec: { ...spec, template: { ...spec.template, spec: pod } } };
}

/** Running TypeScript pods that lack the variable get it with their next release or image, or with `accelerator.check`. */
function keepsUncheckedPods(
  pool: WorkerPoolSpec,
  existing: Deployment | undefined,
  image: string | undefined,
): boolean {
  if (pool.runtime !== 'TypeScript' || pool.accelerator?.check !== undefined) return false;
  const worker = runningWorkerOf(existing, templateHashOf(pool));
  if (worker === undefined || worker.image !== image) return false;
  const { env = [], resources: { limits = {} } = {} } = worker;
  return Object.keys(limits).some(isNvidia) && env.every(({ name }) => name !== gpuVariable);
}

/** Undefined if the Deployment has no pods, or those of another release. */
function runningWorkerOf(deployment: Deployment | undefined, release: string) {
  if (deployment === undefined) return undefined;
  const { replicas, template } = deployment.spec ?? {};
  const isOfRelease = [release, ''].includes(releaseOfTemplate(deployment, deployment));
  return replicas === 0 || !isOfRelease ? undefined : template?.spec?.containers?.[0];
}
