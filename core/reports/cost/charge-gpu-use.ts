// Adds the GPU samples of one worker to the use of its pool, and of each step that had its devices to itself.
import { addGpuUse, useOfSample, type GpuUse } from '#core/pools/gpu-use.ts';
import { checkBatchSequence } from './batch-sequence.ts';
import type { PodWork } from './charge-work.ts';
import type { Charges } from './charges.ts';

const shared: GpuUse = { sampledMs: 0, activeMs: 0, isShared: true };

export function chargeGpuUse(work: PodWork, pool: string, charges: Charges): void {
  if (work.batches.every(({ gpu }) => gpu === undefined)) return;
  const usage = charges.ofPool(pool);
  for (const sample of checkBatchSequence(work.before, work.batches, undefined).batches.flatMap(
    ({ gpu = [] }) => gpu,
  )) {
    const use = useOfSample(sample);
    usage.gpuUse = addGpuUse(usage.gpuUse, use);
    // The members of a map are one step.
    const steps = new Set(sample.attempts.map(([id, task]) => charges.ofAttempt(id, task)));
    for (const step of steps) step.gpuUse = addGpuUse(step.gpuUse, steps.size === 1 ? use : shared);
  }
}
