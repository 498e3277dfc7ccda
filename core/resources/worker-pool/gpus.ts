// The schemas of the check and the measurement of a WorkerPool's GPUs: `accelerator.check`, the reasons of the condition
// GpusUsable, `status.gpuFaults` and `status.gpuUse`.
import { z } from 'zod';
import { count, timestamp } from '../scalar-schemas.ts';

export const gpuCheckSchema = z
  .enum(['Report', 'Require', 'Skip'])
  .exactOptional()
  .describe(
    'What happens if the GPUs of a pod do not work. Workers check NVIDIA GPUs before their first task, and every ' +
      'few seconds afterwards. For other devices only the health that the device plugin reports is known. Report, ' +
      'the default, shows the result in the condition GpusUsable. With Require, such a pod also takes no tasks, ' +
      'and a release whose pods fail the check counts as failed. Skip turns off the check and the measurement, ' +
      'as for simulated GPUs.',
  );

export const gpuClaimSchema = z
  .string()
  .min(1)
  .max(63)
  .exactOptional()
  .describe(
    'The entry of resourceClaims that provides the devices, by dynamic resource allocation. The pod then has no limit ' +
      'for accelerator.resource, which only names the vendor. Set count to the number of devices in the claim.',
  );

/** A followed pod may have the claim. */
export const gpuClaimRule = {
  rule:
    '!has(self.accelerator) || !has(self.accelerator.claim) || has(self.workloadRef) || ' +
    '(has(self.resourceClaims) && self.resourceClaims.exists(each, each.name == self.accelerator.claim))',
  message: 'accelerator.claim must be the name of an entry of resourceClaims: add that entry, or leave claim out',
} as const;

/** Reasons of a WorkerPool's condition GpusUsable. */
export const gpusUsableReasons = {
  Verified: 'In every pod that has reported, the NVIDIA driver loads, starts and shows the devices.',
  Unverified:
    'No fault is known, but no worker has checked its devices, or only some CUDA runtimes of the image fit the driver.',
  DriverMissing: 'The library libcuda.so.1 cannot be loaded in a pod.',
  DriverFailed: "The driver returned an error or crashed when it started. The message has the driver's error.",
  DriverUnresponsive: 'The driver did not start within 30 seconds.',
  DriverTooOld: 'Every CUDA runtime in the image needs a newer driver.',
  DevicesMissing: 'The driver starts, but does not show the GPUs of the pod.',
  GpuLost:
    'The driver can no longer reach a GPU of a pod, the GPU needs a reset, or the device plugin reports it as unhealthy.',
} as const;

export const gpuFaultReasons = [
  'DriverMissing',
  'DriverFailed',
  'DriverUnresponsive',
  'DriverTooOld',
  'DevicesMissing',
  'GpuLost',
] as const;
export type GpuFaultReason = (typeof gpuFaultReasons)[number];

export const maxGpuFaults = 20;
export const maxGpuErrorLength = 300;

const gpuFaultSchema = z
  .strictObject({
    pod: z.string().max(253).describe('The name of the pod.'),
    node: z.string().max(253).describe('Its node.'),
    reason: z.enum(gpuFaultReasons).describe('The kind of fault, as in the condition GpusUsable.'),
    error: z.string().max(maxGpuErrorLength).describe('The error of the driver or the device plugin.'),
    takesTasks: z.boolean().describe('Whether the pod still takes tasks, because the check is not required.'),
  })
  .describe('A pod.');

export const gpuFaultsSchema = z
  .array(gpuFaultSchema)
  .max(maxGpuFaults)
  .meta({ 'x-kubernetes-list-type': 'atomic' })
  .exactOptional()
  .describe(
    'Up to 20 pods whose GPUs do not work. While no worker reports, the last faults of the same release stay, ' +
      'except for GpuLost and DriverUnresponsive.',
  );

export const gpuFiguresSchema = z.strictObject({
  meanPercent: z
    .number()
    .min(0)
    .max(100)
    .exactOptional()
    .describe('Mean GPU utilization while tasks ran. Absent if unknown.'),
  peakMemoryBytes: z.number().min(0).exactOptional().describe('Peak memory on one GPU. Absent if unknown.'),
});

export const gpuUseStatusSchema = z
  .strictObject({
    ...gpuFiguresSchema.shape,
    sampledSeconds: count().describe('The time that meanPercent covers, summed over all devices.'),
    untouchedSeconds: count().describe('For how long tasks have run since a sample last showed any utilization.'),
    since: timestamp().describe('When the measurement began. It begins again with each release.'),
    // Without `OlderWorker`, the API server could refuse every write to a pool whose stored status has it.
    unknownBecause: z
      .enum(['Mig', 'Shared', 'OtherVendor', 'Sidecar', 'OlderWorker', 'NoReading'])
      .exactOptional()
      .describe(
        'Why pods report no utilization. Mig: NVIDIA reports none for MIG devices. Shared: other pods use the same ' +
          'GPU, by time slicing or MPS. OtherVendor: the devices are not from NVIDIA. ' +
          'Sidecar: a sidecar has the GPUs, and the worker cannot see them. NoReading: NVML ' +
          'is missing, or does not respond. OlderWorker: only in a status that 0.9.0 wrote.',
      ),
  })
  .exactOptional()
  .describe('How much the GPUs are used while tasks run. Updated about once a minute.');

export type GpuFault = z.output<typeof gpuFaultSchema>;
export type GpuFigures = z.output<typeof gpuFiguresSchema>;
export type GpuUseStatus = NonNullable<z.output<typeof gpuUseStatusSchema>>;
