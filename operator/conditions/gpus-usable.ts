// Computes the `GpusUsable` condition of a WorkerPool with an accelerator, from what its pods report.
import type { GpuReport } from '#core/pools/gpu-report.ts';
import type { Condition } from '#core/resources/condition.ts';
import type { GpuFault, GpuUseStatus } from '#core/resources/worker-pool/gpus.ts';
import { gpuRemedies, reportGpuFaults } from '#core/reports/why/pools/pool-gpus.ts';
import { pluralize, type CauseReport } from '#core/reports/why/why.ts';
import type { Verdict } from './condition-list.ts';

export interface GpuFacts {
  readonly faults: readonly GpuFault[];
  /** Whether anything is known about any pod. */
  readonly hasWorkers: boolean;
  /** One for each such pod of the current release. Undefined for a worker that reports nothing about GPUs. */
  readonly reports: readonly (GpuReport | undefined)[];
  /** Whether the pool's status is of its current release. */
  readonly isSameRelease: boolean;
  readonly unknownBecause?: GpuUseStatus['unknownBecause'];
  /** Describes the running pods that take no more tasks. They are not among the pool's observed pods. */
  readonly stopped?: CauseReport;
  /** How many of them Kubernetes counts as ready. */
  readonly stoppedReadyPods?: number;
}

const type = 'GpusUsable';

/** A pool without pods keeps a verdict of the same release. */
export function judgeGpusUsable(facts: GpuFacts, known: readonly Condition[] = []): Verdict {
  const { faults, reports, isSameRelease, hasWorkers } = facts;
  const [fault] = faults;
  if (fault !== undefined) {
    const { message, causes } = reportGpuFaults(faults);
    return {
      type,
      status: 'False',
      reason: fault.reason,
      message: hasWorkers ? message : `as last reported, ${message}`,
      causes,
    };
  }
  if (reports.length === 0) {
    const earlier = known.find((each) => each.type === type && each.status === 'True' && isSameRelease);
    if (earlier !== undefined) return { type, status: 'True', reason: earlier.reason, message: earlier.message };
    return unverified(
      'no worker of this release has reported; spec.verifyTemplate starts one whenever the pool changes',
    );
  }
  if (reports.some((report) => report?.reason !== 'Verified')) return unverified(whyUnverified(facts));
  const unusable = reports.find((report) => report?.unusableRuntime !== undefined)?.unusableRuntime;
  if (unusable !== undefined)
    return unverified(
      `${unusable} beside an older one, so only some libraries find the GPU. ${gpuRemedies.DriverTooOld}`,
    );
  const devices = Math.min(...reports.map((report) => report?.devices ?? 1));
  const message = `the NVIDIA driver loads and starts, and shows ${pluralize(devices, 'device')} in a pod`;
  return { type, status: 'True', reason: 'Verified', message };
}

/** Drops the condition of a pool that no longer has a check. */
export function withoutGpusUsable(conditions: readonly Condition[] = []): readonly Condition[] {
  return conditions.filter((each) => each.type !== type);
}

function whyUnverified({ reports, unknownBecause }: GpuFacts): string {
  if (unknownBecause === 'Sidecar') return 'a sidecar has the GPUs, and the worker cannot check them';
  if (unknownBecause === 'OtherVendor') return 'workers check only NVIDIA GPUs';
  return reports.includes(undefined)
    ? 'a worker has reported no check of its GPUs'
    : 'a worker could not start the process that checks its GPUs; its log may say why';
}

function unverified(message: string): Verdict {
  return { type, status: 'Unknown', reason: 'Unverified', message };
}
