// The schema of `status.replacedProcesses` of a WorkerPool, and how it follows from the workers' leases.
import { z } from 'zod';
import { msOf, secondsTimeOf } from '#core/base/iso-date.ts';
import { timestamp } from '../scalar-schemas.ts';

const maxPods = 10;
const keptMs = 24 * 3_600_000;

const report = {
  count: z.int().min(1).describe('How many processes the pod has replaced.'),
  task: z.string().max(1_000).describe('The task after which it replaced the last one.'),
  cudaError: z
    .string()
    .max(100)
    .exactOptional()
    .describe(
      "The error of the dead CUDA context or vLLM engine. Absent if the task was killed after a cancel or its step's timeLimit.",
    ),
};

/** What a Celery worker says in its lease. */
export const replacementReportSchema = z.object({ ...report, atMs: z.int().min(0).max(1e14) });
export type ReplacementReport = z.output<typeof replacementReportSchema>;

export const replacedProcessesSchema = z
  .array(
    z.strictObject({
      pod: z.string().max(253).describe('The name of the pod.'),
      ...report,
      at: timestamp().describe('When it replaced the last one.'),
    }),
  )
  .max(maxPods)
  .describe(
    'The pods that have replaced a process within the last day, the latest first: its CUDA context was dead, or its ' +
      'task did not stop.',
  );
export type ReplacedProcesses = z.output<typeof replacedProcessesSchema>;

/** An entry outlives its pod, which may be gone before anybody looks. */
export function mergeReplacedProcesses(
  shown: ReplacedProcesses = [],
  reportsByPod: ReadonlyMap<string, ReplacementReport> = new Map(),
  nowMs: number,
): ReplacedProcesses | undefined {
  const reported = reportsByPod
    .entries()
    .map(([pod, { atMs, ...rest }]) => ({ pod, ...rest, at: secondsTimeOf(atMs) }));
  const recent = [...reported, ...shown.filter(({ pod }) => !reportsByPod.has(pod))]
    .filter(({ at }) => nowMs - msOf(at) < keptMs)
    .sort((one, other) => msOf(other.at) - msOf(one.at));
  return recent.length === 0 ? undefined : recent.slice(0, maxPods);
}
