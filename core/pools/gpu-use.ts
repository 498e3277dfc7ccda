// Samples of GPU utilization and memory, which workers add to their batches of attempt events, and the sums of those
// samples for a pool or a step.
import { defined } from '../base/defined.ts';
import { fieldsOf } from '../base/json-fields.ts';
import type { GpuFigures } from '../resources/worker-pool/gpus.ts';

/** One reading of the devices that some running tasks see. A worker takes none while it is idle. */
export interface GpuSample {
  /** The time that the sample stands for, summed over the devices. */
  readonly ms: number;
  /** The mean of the devices. Absent on MIG. */
  readonly percent?: number;
  /** The memory in use on the fullest device. */
  readonly bytes?: number;
  /** The attempts that were running, each as its `stepId` or else its `id`, and its task. */
  readonly attempts: readonly (readonly [id: string, task: string])[];
}

export const gpuSampleLimits = {
  /** The samples that wait in a worker for the next batch. The oldest are dropped. */
  waiting: 256,
  /** With more running attempts, a sample names none, and counts only for the pool. */
  attempts: 32,
} as const;

export interface GpuUse {
  /** The device time whose utilization is known. */
  readonly sampledMs: number;
  /** The part of it in which a device was computing. */
  readonly activeMs: number;
  /** Absent if unknown. */
  readonly peakBytes?: number;
  /** Set for a step that has run beside another task on the same device, so that its share is unknown. */
  readonly isShared?: true;
}

export function useOfSample({ ms, percent, bytes }: GpuSample): GpuUse {
  const sampledMs = percent === undefined ? 0 : ms;
  return { sampledMs, activeMs: (sampledMs * (percent ?? 0)) / 100, ...defined({ peakBytes: bytes }) };
}

export function addGpuUse(one: GpuUse | undefined, other: GpuUse): GpuUse {
  if (one === undefined) return other;
  const peaks = [one, other].flatMap(({ peakBytes }) => peakBytes ?? []);
  return {
    sampledMs: one.sampledMs + other.sampledMs,
    activeMs: one.activeMs + other.activeMs,
    ...(peaks.length === 0 ? {} : { peakBytes: Math.max(...peaks) }),
    ...defined({ isShared: one.isShared ?? other.isShared }),
  };
}

/** Leaves out what is unknown. Undefined if everything is. */
export function showGpuUse(use: GpuUse | undefined): GpuFigures | undefined {
  if (use === undefined || use.isShared === true) return undefined;
  const { sampledMs, activeMs, peakBytes } = use;
  if (sampledMs === 0 && peakBytes === undefined) return undefined;
  return {
    ...(sampledMs === 0 ? {} : { meanPercent: Math.min(100, Math.round((100 * activeMs) / sampledMs)) }),
    ...(peakBytes === undefined ? {} : { peakMemoryBytes: Math.round(peakBytes) }),
  };
}

/** Inverse of `showGpuUse`, for figures that were measured over `ms`. */
export function gpuUseOf({ meanPercent, peakMemoryBytes }: GpuFigures, ms: number): GpuUse {
  return useOfSample({ ms, attempts: [], ...defined({ percent: meanPercent, bytes: peakMemoryBytes }) });
}

/** Validates a sum from Redis, where others can write. */
export function parseGpuUse(value: unknown): GpuUse | undefined {
  const fields = fieldsOf(value);
  const [sampledMs, activeMs, peakBytes] = ['sampledMs', 'activeMs', 'peakBytes'].map((key) => amountOf(fields[key]));
  if (sampledMs === undefined || activeMs === undefined) return undefined;
  return { sampledMs, activeMs, ...defined({ peakBytes }), ...(fields['isShared'] === true ? { isShared: true } : {}) };
}

/** Skips invalid samples. */
export function parseGpuSamples(list: unknown): readonly GpuSample[] | undefined {
  if (!Array.isArray(list)) return undefined;
  return list.slice(0, gpuSampleLimits.waiting).flatMap((each) => {
    const fields = fieldsOf(each);
    const ms = amountOf(fields['ms'], 3_600_000);
    const attempts = Array.isArray(fields['attempts']) ? fields['attempts'].filter(isAttempt) : [];
    const figures = defined({ percent: amountOf(fields['percent'], 100), bytes: amountOf(fields['bytes']) });
    return ms === undefined ? [] : [{ ms, ...figures, attempts: attempts.slice(0, gpuSampleLimits.attempts) }];
  });
}

function isAttempt(value: unknown): value is GpuSample['attempts'][number] {
  return Array.isArray(value) && [value[0], value[1]].every((text) => typeof text === 'string' && text.length < 254);
}

function amountOf(value: unknown, max = Number.MAX_SAFE_INTEGER): number | undefined {
  return typeof value === 'number' && value >= 0 && value <= max ? value : undefined;
}

/** The two figures as people read them. */
export function formatGpuFigures({ meanPercent, peakMemoryBytes: bytes }: GpuFigures = {}): {
  readonly utilization: string;
  readonly memory: string;
} {
  const mebibytes = (bytes ?? 0) / 2 ** 20;
  const memory = mebibytes < 1_024 ? `${Math.round(mebibytes)} MiB` : `${(mebibytes / 1_024).toFixed(1)} GiB`;
  return {
    utilization: meanPercent === undefined ? 'unknown' : `${meanPercent}%`,
    memory: bytes === undefined ? 'unknown' : memory,
  };
}
