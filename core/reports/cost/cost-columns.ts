// The table columns in which `kubectl get -o wide` shows the cost of a run: seconds of worker slots and GPUs, running
// and idle.
import type { Column } from '#core/queues/contents/table.ts';
import type { UsageReport } from '#core/resources/workflow/cost.ts';

/** The name of each column, its path in `status.cost`, and its description. */
export const costCells = [
  ['Slot-Seconds', 'slotSeconds', 'running', "Worker slot time spent running the run's tasks, in seconds."],
  [
    'Slot-Idle',
    'slotSeconds',
    'idle',
    'Worker slot time that pods spent starting up or idling for the run, in seconds.',
  ],
  ['GPU-Seconds', 'gpuSeconds', 'running', "GPU time spent running the run's tasks, in seconds."],
  ['GPU-Idle', 'gpuSeconds', 'idle', 'GPU time that pods spent starting up or idling for the run, in seconds.'],
] as const;

export function costColumns<Item>(costOf: (item: Item) => Partial<UsageReport> | undefined): readonly Column<Item>[] {
  return costCells.map(([name, unit, part, description]) => ({
    name,
    description,
    priority: 1,
    cell: (item) => costOf(item)?.[unit]?.[part],
  }));
}
