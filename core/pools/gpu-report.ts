// What the operator tells a worker about its NVIDIA GPUs, and what the worker reports in its lease about them. Both
// runtimes use these formats (`worker-image/gpus/`, `python/arpeggio_launcher/gpus/`).
import { defined } from '../base/defined.ts';
import { fieldsOf } from '../base/json-fields.ts';
import { plainLine } from '../base/plain-text.ts';
import { truncateText } from '../base/truncate.ts';
import { gpuFaultReasons, maxGpuErrorLength, type GpuFaultReason } from '../resources/worker-pool/gpus.ts';

/** Has the `GpuSettings` as JSON. A worker without it leaves GPUs alone. */
export const gpuVariable = 'ARPEGGIO_GPUS';

export interface GpuSettings extends Partial<Record<keyof typeof gpuTimes, number>> {
  readonly count: number;
  readonly isRequired: boolean;
  /** Tests use another folder, and shorter times. */
  readonly gkeFolder?: string;
}

/** GKE mounts `lib64` and `bin` of the driver here, and leaves the search paths to the image. */
export const gkeDriverFolder = '/usr/local/nvidia';

export const gpuTimes = {
  /** Without persistence mode, the driver needs seconds to start each GPU. */
  timeoutMs: 30_000,
  /** The pause before a failed check or reading is repeated. */
  retryMs: 10_000,
  /** Between two samples of NVML. */
  sampleMs: 2_000,
} as const;

/** Why a worker measures nothing, or only memory (`Mig`). */
const unmeasuredReasons = ['Mig', 'Shared', 'NoReading'] as const;

export interface GpuReport {
  /** `Unverified`: nothing is known to be wrong, but the worker has no means to check. */
  readonly reason: 'Verified' | 'Unverified' | GpuFaultReason;
  /** The driver's error. */
  readonly error?: string;
  /** Describes a CUDA runtime that is too new for the driver, in an image that also has one that is not. */
  readonly unusableRuntime?: string;
  /** How many devices the driver shows. */
  readonly devices?: number;
  readonly unmeasured?: (typeof unmeasuredReasons)[number];
  /** Set once the worker takes no more tasks, because the check is required. */
  readonly hasStopped?: true;
}

/** Begins the termination message of a worker whose required check has failed. The reason and the error follow. */
export const gpuRefusalReason = 'GpuUnusable';

export function isGpuFault(reason: unknown): reason is GpuFaultReason {
  return gpuFaultReasons.some((each) => each === reason);
}

/** Returns undefined for anything but a report, because whoever owns the Redis may have written anything. */
export function parseGpuReport(value: unknown): GpuReport | undefined {
  const { reason, error, unusableRuntime, devices, unmeasured, hasStopped } = fieldsOf(value);
  if (reason !== 'Verified' && reason !== 'Unverified' && !isGpuFault(reason)) return undefined;
  return {
    reason,
    ...defined({
      error: lineOf(error),
      unusableRuntime: lineOf(unusableRuntime),
      devices: Number.isSafeInteger(devices) ? Number(devices) : undefined,
      unmeasured: unmeasuredReasons.find((each) => each === unmeasured),
    }),
    ...(hasStopped === true ? { hasStopped } : {}),
  };
}

function lineOf(text: unknown): string | undefined {
  return typeof text === 'string' ? truncateText(plainLine(text), maxGpuErrorLength) : undefined;
}

/** The report in the termination message of a worker, if it has one. */
export function parseGpuRefusal(message: string): GpuReport | undefined {
  const [prefix, reason, ...error] = message.split(': ');
  return prefix === gpuRefusalReason ? parseGpuReport({ reason, error: error.join(': ') }) : undefined;
}
