// `kubectl arpeggio compare template/NAME` and `schedule/NAME`: prints the past runs with their parameters and results,
// and plots one number over time.
import { parseJson } from '#core/base/json-text.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { buildRunTable, comparedRunsQuery, plotOf, plottableColumnsOf } from '#core/comparison/run-table.ts';
import type { ComparedRun, Plot, RunTable } from '#core/comparison/run-table.ts';
import { collectionPath } from '#io/kube/resource.ts';
import { Unusable } from '../../exit-code.ts';
import { textOption, type Invocation } from '../invocation.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { outputFormatOf } from '../print-objects.ts';
import { pastWorkflows } from './find-past-run.ts';
import { printValueTable } from './print-value-table.ts';

const plotRows = 9;
const plotColumns = 60;

/** The template or schedule need not exist any more. The latest run comes last, next to the prompt. */
export async function compareRuns(call: Invocation, kind: 'template' | 'schedule', name: string): Promise<number> {
  const { cluster, signal, terminal } = call;
  const path = collectionPath(pastWorkflows, cluster.namespace);
  const text = await cluster.client.call({ method: 'GET', path, query: comparedRunsQuery(kind, name), signal });
  const { items, metadata } = parseJson(text) as { items: readonly ComparedRun[]; metadata?: { continue?: string } };
  const table = buildRunTable(items, (metadata?.continue ?? '') !== '');
  const isText = (outputFormatOf(call) ?? 'wide') === 'wide';
  if (items.length === 0 && isText) {
    terminal.err(`no past run of ${kind} ${name} was found in namespace ${cluster.namespace}\n`);
  } else {
    const plotted = isText ? plottedColumnOf(call, table) : undefined;
    printValueTable(call, { ...table, rows: table.rows.toReversed() }, 'RUN');
    if (plotted !== undefined) terminal.out(`\n${plotLines(plotted, plotOf(table, plotted)).join('\n')}\n`);
  }
  for (const gap of table.gaps) terminal.err(`${gap}\n`);
  return pluginExitCodes.Succeeded;
}

/** Without `--plot`, a terminal gets the first number of the result, and a pipe only the table. */
function plottedColumnOf(call: Invocation, table: RunTable): string | undefined {
  const [wanted, names] = [textOption(call, 'plot'), plottableColumnsOf(table)];
  if (wanted === undefined) return call.terminal.isLive && table.rows.length > 1 ? names[0] : undefined;
  if (names.includes(wanted)) return wanted;
  throw new Unusable(plainLine(`--plot is ${wanted}, but the columns with numbers are ${names.join(', ') || 'none'}`));
}

function plotLines(name: string, { points, lowest, highest }: Plot): readonly string[] {
  if (points.length === 0) return [`${plainLine(name)} has no finite value to plot`];
  const grid = Array.from({ length: plotRows }, () => Array.from({ length: plotColumns }, () => ' '));
  for (const { x, y } of points)
    grid[Math.round((1 - y) * (plotRows - 1))]?.splice(Math.round(x * (plotColumns - 1)), 1, '●');
  const width = Math.max(lowest.length, highest.length);
  const labelAt = (row: number): string => (row === 0 ? highest : row === plotRows - 1 ? lowest : '');
  const [from = '', to = ''] = [points[0]?.finishedAt, points.at(-1)?.finishedAt];
  return [
    plainLine(name),
    ...grid.map((cells, row) => `${labelAt(row).padStart(width)} │${cells.join('')}`.trimEnd()),
    `${' '.repeat(width)} └${'─'.repeat(plotColumns)}`,
    plainLine(`${' '.repeat(width + 2)}${from}${to.padStart(plotColumns - from.length)}`),
  ];
}
