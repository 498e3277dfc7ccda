// Adds the state of a WorkerPool's GPUs to its observation. Where the check is required, a pod whose GPUs do not work
// counts as no capacity, so that the pool adds a pod for the tasks that it cannot take.
import { acceleratorOf } from '#core/pools/pool-accelerator.ts';
import { defined } from '#core/base/defined.ts';
import { isGpuFault, type GpuReport } from '#core/pools/gpu-report.ts';
import { maxGpuFaults, type GpuFault, type GpuUseStatus } from '#core/resources/worker-pool/gpus.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { reportGpuFaults } from '#core/reports/why/pools/pool-gpus.ts';
import type { GpuFacts } from '../../conditions/gpus-usable.ts';
import { isNvidia } from '../../desired/devices.ts';
import type { Pod } from '../../observed/observed-objects.ts';
import { releaseOfPod, templateHashOf } from '../../observed/releases/release.ts';
import { isLivePod } from '../../observed/workers/pod-facts.ts';
import { gpuReportOf, sharesGpus } from '../../observed/workers/pod-gpus.ts';
import type { PoolObservation } from './pool-observation.ts';
import { withoutCapacityOf } from './pool-unresponsive.ts';

interface GpuPod {
  readonly pod: Pod;
  /** Whether a worker has started in it, and has passed a required check. */
  readonly hasWorker: boolean;
  readonly report: GpuReport | undefined;
}

export function withGpus(seen: PoolObservation, pool: WorkerPool, pods: readonly Pod[]): PoolObservation {
  const { concurrency } = pool.spec;
  const accelerator = acceleratorOf(pool);
  if (accelerator === undefined || accelerator.check === 'Skip') return seen;
  const leases = new Map(seen.leases?.map((lease) => [lease.podUid, lease]));
  const all = pods.filter(isLivePod).flatMap((pod): GpuPod[] => {
    const lease = leases.get(pod.metadata.uid ?? '');
    const report = gpuReportOf(pod, lease, accelerator);
    return (lease ?? report) === undefined ? [] : [{ pod, hasWorker: lease !== undefined, report }];
  });
  const gpus = factsOf({ ...pool, spec: { ...pool.spec, accelerator } }, templateHashOf(pool.spec), all, seen);
  if (accelerator.check !== 'Require') return { ...seen, gpus };
  const faults = new Map(all.flatMap((each) => faultOf(each, false)).map((fault) => [fault.pod, fault]));
  const running = new Set(all.flatMap(({ pod, hasWorker }) => (hasWorker ? [pod.metadata.name] : [])));
  const stopped = [...faults.values()].filter(({ pod }) => running.has(pod));
  const isStopped = (name: string): boolean => faults.has(name) && running.has(name);
  // Another pod would lack the driver too, but it may get a GPU that works.
  const toReplace = (seen.workers ?? []).filter(({ object: { metadata } }) => {
    return isStopped(metadata.name) || faults.get(metadata.name)?.reason === 'GpuLost';
  });
  const stoppedReadyPods = seen.pods.filter(({ name, isReady }) => isReady && isStopped(name)).length;
  return {
    ...seen,
    ...(toReplace.length === 0 ? {} : withoutCapacityOf(toReplace, seen, concurrency)),
    gpus: { ...gpus, ...(stopped.length === 0 ? {} : { stopped: reportGpuFaults(stopped), stoppedReadyPods }) },
    pods: seen.pods
      .filter(({ name }) => !isStopped(name))
      .map((pod) => {
        const fault = faults.get(pod.name);
        return fault === undefined || pod.isReady ? pod : { ...pod, gpuFault: reportGpuFaults([fault]) };
      }),
    ...defined({
      workers: seen.workers?.map((each) =>
        isStopped(each.object.metadata.name) ? { ...each, isFailing: true, isOutOfService: true } : each,
      ),
    }),
  };
}

function factsOf(
  { spec, status = {} }: WorkerPool,
  release: string,
  pods: readonly GpuPod[],
  seen: PoolObservation,
): GpuFacts {
  const isSameRelease = status.template?.hash === release;
  const isIdle = seen.leases !== undefined && pods.length === 0;
  // A lost GPU or a hanging driver was that of one node, but the next pod will have the same image and settings.
  const earlier = (isSameRelease ? (status.gpuFaults ?? []) : []).filter(
    ({ reason }) => !isIdle || (reason !== 'GpuLost' && reason !== 'DriverUnresponsive'),
  );
  const found = pods.flatMap((pod) => faultOf(pod, spec.accelerator?.check !== 'Require'));
  const faults = pods.length === 0 ? earlier : found.toSorted((one, other) => one.pod.localeCompare(other.pod));
  const current = pods.filter(({ pod }) => [release, ''].includes(releaseOfPod(pod, seen.deployment)));
  return {
    faults: faults.slice(0, maxGpuFaults),
    isSameRelease,
    hasWorkers: pods.length > 0,
    reports: current.map(({ report }) => report),
    ...defined({ unknownBecause: pods.flatMap((pod) => unknownUseOf(spec, pod) ?? []).toSorted()[0] }),
  };
}

function faultOf({ pod, report }: GpuPod, takesTasks: boolean): readonly GpuFault[] {
  const { reason, error = '' } = report ?? {};
  return isGpuFault(reason)
    ? [{ pod: pod.metadata.name, node: pod.spec?.nodeName ?? '', reason, error, takesTasks }]
    : [];
}

function unknownUseOf(spec: WorkerPool['spec'], { pod, report }: GpuPod): GpuUseStatus['unknownBecause'] {
  if (spec.accelerator?.container !== undefined) return 'Sidecar';
  if (!isNvidia(spec.accelerator?.resource ?? '')) return 'OtherVendor';
  if (report === undefined) return 'NoReading';
  if (sharesGpus(spec, pod)) return 'Shared';
  return isGpuFault(report.reason) ? 'NoReading' : report.unmeasured;
}
