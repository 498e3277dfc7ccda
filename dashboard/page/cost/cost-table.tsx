// The table in which the dashboard shows costs, which are durations such as the time of worker slots and GPUs.
import type { ReactNode } from 'react';
import { formatGpuFigures } from '#core/pools/gpu-use.ts';
import type { GpuFigures } from '#core/resources/worker-pool/gpus.ts';
import { formatTimeSpan } from '../text/format-time.ts';

export interface CostRow {
  readonly key: string;
  readonly title: ReactNode;
  /** One value for each column after the title. Undefined where the column does not apply. */
  readonly seconds: readonly (number | undefined)[];
  /** The texts of further columns. */
  readonly texts?: readonly string[];
}

interface CostTableProps {
  readonly label: string;
  readonly columns: readonly string[];
  readonly rows: readonly CostRow[];
}

export const gpuUseColumns = ['GPU utilization', 'Peak GPU memory'] as const;

/** The cells of `gpuUseColumns`. They do not apply to a sum, or where no GPU was held. */
export function gpuUseTexts(row: { gpuSeconds?: object; gpuUse?: GpuFigures } = {}): readonly string[] {
  const { utilization, memory } = formatGpuFigures(row.gpuUse);
  return row.gpuSeconds === undefined ? ['–', '–'] : [utilization, memory];
}

/** A table of durations, with the row titles in the first column. */
export function CostTable({ label, columns, rows }: CostTableProps) {
  return (
    <div className="durations costs">
      <table aria-label={label}>
        <thead>
          <tr>
            {columns.map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ key, title, seconds, texts = [] }) => (
            <tr key={key}>
              <th scope="row">{title}</th>
              {[...seconds.map(formatCost), ...texts].map((text, at) => (
                <td key={columns[at + 1]}>
                  <span>{text}</span>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Formats a duration. Long ones are shown in hours instead of days, because devices are billed by the hour. */
function formatCost(seconds: number | undefined): string {
  if (seconds === undefined) return '–';
  if (seconds === 0) return '0';
  if (seconds < 3_600) return formatTimeSpan(seconds * 1_000);
  return `${(seconds / 3_600).toLocaleString('en', { maximumFractionDigits: 1 })} h`;
}
