// Part of `kubectl arpeggio why`: names the pods of a WorkerPool whose GPUs do not work, with the driver's error, the
// node and the remedy, and says how much the GPUs are used.
import { defined } from '#core/base/defined.ts';
import { formatDuration } from '#core/base/format-duration.ts';
import { formatGpuFigures } from '#core/pools/gpu-use.ts';
import type { GpuFault, GpuFaultReason, GpuUseStatus } from '#core/resources/worker-pool/gpus.ts';
import { commandOfCauses, findCause, reportCause } from '../status-causes.ts';
import { troubleOf } from '../doctor/root-cause.ts';
import { describeCommand, podsCommand } from '../suggested-commands.ts';
import {
  conditionOf,
  pluralize,
  type Cause,
  type ObservedPool,
  type Trouble,
  type Why,
  type CauseReport,
} from '../why.ts';

/** After tasks have run for this long without any utilization, `doctor` names the pool. */
export const untouchedGpuSeconds = 600;

export const gpuRemedies: Readonly<Record<GpuFaultReason, string>> = {
  DriverMissing:
    "Set spec.runtimeClassName: nvidia unless that is the node's default runtime, as on k3s, and check that the " +
    'node has the driver. For simulated GPUs, set accelerator.check: Skip',
  DriverFailed:
    "Remove any libcuda.so.1 of the image, such as CUDA's stubs or compat folder, from LD_LIBRARY_PATH, and check " +
    "the node's driver with nvidia-smi",
  DriverUnresponsive: "Check the node's driver with nvidia-smi, and drain the node if that hangs too",
  DriverTooOld:
    "Update the node's driver (CUDA 13 needs version 580), build the image for the driver's CUDA, or load NVIDIA's " +
    'forward-compatibility package',
  DevicesMissing:
    'Remove CUDA_VISIBLE_DEVICES and NVIDIA_VISIBLE_DEVICES from spec.env, and check the device plugin on the node',
  GpuLost:
    'Delete the pod, which first finishes its running tasks, and check the node for Xid errors. The node may need cordoning',
};

/** Errors that have a known cause on the node, for which the remedy of their reason would mislead. */
const remediesOfErrors: readonly (readonly [RegExp, string])[] = [
  [/GPU requires reset/, 'Drain the node, and then reset the GPU with nvidia-smi --gpu-reset or reboot the node'],
  [
    /^CUDA returned .*\(802\)$/,
    'Check that nvidia-fabricmanager runs on the node and has the version of the driver, as GPUs with NVSwitch need',
  ],
  [
    /^nvmlInit_v2 returned .*\(999\)$/,
    'Delete the pod, which first finishes its running tasks. If nvidia-smi works on the node, the container has ' +
      'lost access to its devices, as after systemctl daemon-reload',
  ],
];

function remedyOf({ reason, error }: GpuFault): string {
  return remediesOfErrors.find(([pattern]) => pattern.test(error))?.[1] ?? gpuRemedies[reason];
}

/** Describes the first fault in full. */
export function reportGpuFaults([first, ...others]: readonly GpuFault[]): CauseReport {
  if (first === undefined) return { message: '' };
  const { pod, node, reason, error, takesTasks } = first;
  const effect = takesTasks
    ? 'Such a pod still takes tasks, which may fail or fall back to the CPU; accelerator.check: Require prevents that'
    : 'Such a pod takes no tasks';
  const names = others.map((each) => `${each.pod} on ${each.node}`).join(', ');
  const more = others.length === 0 ? '' : `. The GPUs of ${pluralize(others.length, 'more pod')} fail too: ${names}`;
  const fault = `${error}. ${remedyOf(first)}. ${effect}${more}`;
  return reportCause(reason === 'GpuLost' ? reason : 'GpuUnusable', { pod, node }, fault);
}

/** Where the check is required, the condition Ready has the fault, and `faultCauses` reports it. */
export function gpuFaultCauses(pool: ObservedPool): readonly Cause[] {
  const usable = conditionOf(pool, 'GpusUsable');
  if (usable?.status !== 'False' || isInReady(usable, conditionOf(pool, 'Ready'))) return [];
  const { name, namespace } = pool.metadata;
  const sentence = `in WorkerPool ${name}, ${usable.message}`;
  const command = usable.causes && (commandOfCauses(usable, namespace) ?? podsCommand('describe pods', pool.metadata));
  return [{ cause: 'GpuUnusable', pool: name, sentence, ...defined({ command }) }];
}

function isInReady({ causes: [fault] = [] }: CauseReport, ready: CauseReport | undefined): boolean {
  return fault !== undefined && findCause(ready, fault.reason)?.pod === fault.pod;
}

export function gpuTroubles(pool: ObservedPool): readonly Trouble[] {
  const faults = gpuFaultCauses(pool).map((cause) => troubleOf(cause));
  if (faults.length > 0 || !isGpuUntouched(pool)) return faults;
  const sentence =
    `the tasks of WorkerPool ${pool.metadata.name} have run for over ${formatDuration(untouchedGpuSeconds * 1_000)}, ` +
    'and every sample showed the GPU at 0%. Check that the image has a CUDA build of its libraries, that the ' +
    "node's driver supports that CUDA, and that the tasks choose the GPU, or route them to a pool without an accelerator";
  const command = describeCommand('workerpools', pool.metadata);
  return [{ ...troubleOf({ cause: 'GpuUntouched', sentence, command }), level: 'Warning' }];
}

export function isGpuUntouched({ status }: Pick<ObservedPool, 'status'>): boolean {
  return (status?.gpuUse?.untouchedSeconds ?? 0) >= untouchedGpuSeconds;
}

const unknownUse: Readonly<Record<NonNullable<GpuUseStatus['unknownBecause']>, string>> = {
  Mig: 'NVIDIA reports no utilization for MIG devices',
  Shared: 'other pods share the GPUs by time slicing or MPS',
  OtherVendor: 'only NVIDIA GPUs are measured',
  Sidecar: 'a sidecar has the GPUs, and the worker cannot measure them',
  OlderWorker: 'the last worker reported no readings',
  NoReading: 'a pod gets no readings from the driver',
};

/** Says why a figure is unknown, if one is. */
export function whyGpuUseIsUnknown({ meanPercent, unknownBecause }: GpuUseStatus): string | undefined {
  if (meanPercent !== undefined) return undefined;
  return unknownBecause === undefined ? 'no task has been sampled yet' : unknownUse[unknownBecause];
}

export function describeGpuUse({ status: { gpuUse } = {} }: ObservedPool): Why | undefined {
  if (gpuUse === undefined) return undefined;
  const { utilization, memory } = formatGpuFigures(gpuUse);
  const reason = whyGpuUseIsUnknown(gpuUse);
  const figures = `while tasks run, mean GPU utilization is ${utilization} and peak GPU memory is ${memory}`;
  return { sentence: reason === undefined ? `${figures}, since ${gpuUse.since}` : `${figures}: ${reason}` };
}
