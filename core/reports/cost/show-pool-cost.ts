// Converts the time of worker slots and GPUs that a pool has used into a PoolCost object of the data API, and defines
// its columns in `kubectl get`.
import { safeObjectName, secondsOf, taskObject, timeOf } from '#core/tasks/attempts/show/task-object.ts';
import { defined } from '#core/base/defined.ts';
import { formatGpuFigures, showGpuUse } from '#core/pools/gpu-use.ts';
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import type { Column } from '#core/queues/contents/table.ts';
import type { CostSeconds, PoolCostFields } from '#core/resources/queue-contents/pool-cost.ts';
import { costParts, type CostPart, type PoolUsage } from './charges.ts';

export type PoolCost = ApiObject<'PoolCost'> & PoolCostFields;

export function showPoolCost(
  { namespace, pool, sinceMs }: { readonly namespace: string; readonly pool: string; readonly sinceMs: number },
  { slots, gpus, gpuUse }: PoolUsage,
): PoolCost {
  const gpuSeconds = toCostSeconds(gpus);
  return {
    ...taskObject('PoolCost', namespace, pool === '' ? '_unknown' : safeObjectName(pool)),
    pool,
    since: timeOf(sinceMs),
    slotSeconds: toCostSeconds(slots),
    ...(gpuSeconds.total === 0 ? {} : { gpuSeconds }),
    ...defined({ gpuUse: showGpuUse(gpuUse) }),
  };
}

function toCostSeconds(ms: Readonly<Record<CostPart, number>>): CostSeconds {
  const parts = Object.fromEntries(costParts.map((part) => [part, secondsOf(ms[part])])) as Record<CostPart, number>;
  return { ...parts, total: secondsOf(costParts.reduce((sum, part) => sum + Math.round(ms[part]), 0)) };
}

const titles: Readonly<Record<keyof CostSeconds, string>> = {
  total: 'Seconds',
  runs: 'Runs',
  runsIdle: 'Runs-Idle',
  plainTasks: 'Plain',
  unclaimed: 'Unclaimed',
  unknown: 'Unknown',
};

const descriptions: Readonly<Record<keyof CostSeconds, string>> = {
  total: 'in total',
  runs: 'spent running tasks of Workflows and canvases',
  runsIdle: 'spent idle while a pod was starting for a Workflow or canvas, or waiting for its next task',
  plainTasks: 'spent running standalone tasks',
  unclaimed: 'spent idle, and not charged to any Workflow or canvas',
  unknown: "whose use is unknown, because the worker's reports are missing",
};

function columnsOf(title: string, field: 'slotSeconds' | 'gpuSeconds'): readonly Column<PoolCost>[] {
  return (['total', ...costParts] as const).map((part) => ({
    name: `${title}-${titles[part]}`,
    description: `${title} seconds ${descriptions[part]} (${field}.${part}).`,
    ...(field === 'slotSeconds' && part !== 'total' ? { priority: 1 } : {}),
    cell: (cost) => cost[field]?.[part].toFixed(0),
  }));
}

const gpuUseColumns: readonly Column<PoolCost>[] = [
  {
    name: 'GPU-Utilization',
    description: 'The mean utilization of the GPUs while tasks ran (gpuUse.meanPercent).',
    cell: ({ gpuSeconds, gpuUse }) => gpuSeconds && formatGpuFigures(gpuUse).utilization,
  },
  {
    name: 'GPU-Memory',
    description: 'The peak memory on one GPU while tasks ran (gpuUse.peakMemoryBytes).',
    cell: ({ gpuSeconds, gpuUse }) => gpuSeconds && formatGpuFigures(gpuUse).memory,
  },
];

export const poolCostColumns = [
  ...columnsOf('GPU', 'gpuSeconds'),
  ...columnsOf('Slot', 'slotSeconds'),
  ...gpuUseColumns,
];
