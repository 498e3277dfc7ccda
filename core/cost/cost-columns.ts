// The table columns in which `kubectl get -o wide` shows the cost of a run: seconds of slots and GPUs, running and
// idle.
import type { Column } from '../queue-contents/table.ts';
import type { UsageReport } from '../resources/cost.ts';

/** The name of each column, its path in `status.cost`, and its description. */
export const costCells = [
  ['Slot-Seconds', 'slotSeconds', 'running', 'Seconds of slots in which its tasks ran.'],
  ['Slot-Idle', 'slotSeconds', 'idle', 'Seconds of slots whose pod started or waited for it.'],
  ['GPU-Seconds', 'gpuSeconds', 'running', 'Seconds of GPUs on which its tasks ran.'],
  ['GPU-Idle', 'gpuSeconds', 'idle', 'Seconds of GPUs whose pod started or waited for it.'],
] as const;

export function costColumns<Item>(costOf: (item: Item) => Partial<UsageReport> | undefined): readonly Column<Item>[] {
  return costCells.map(([name, unit, part, description]) => ({
    name,
    description,
    priority: 1,
    cell: (item) => costOf(item)?.[unit]?.[part],
  }));
}
