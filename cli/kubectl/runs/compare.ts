// The `kubectl arpeggio compare` command: prints the items of a run's map beside their results, as a table. For a
// template or a schedule, it prints the past runs.
import { parseJson } from '#core/base/json-text.ts';
import { nearestWord } from '#core/base/nearest-word.ts';
import { plainLine } from '#core/base/plain-text.ts';
import {
  buildRunTable,
  comparedRunsQuery,
  plotOf,
  plottableColumnsOf,
  type ComparedRun,
  type Plot,
  type RunTable,
} from '#core/comparison/run-table.ts';
import { sortValueRows, type ValueRow, type ValueTable } from '#core/comparison/value-table.ts';
import type { MapResultFields } from '#core/resources/queue-contents/map-result.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { objectPath, collectionPath } from '#io/kube/resource.ts';
import { Unusable } from '../../exit-code.ts';
import { findWorkflow } from '../find-objects.ts';
import { textOption, isSet, type Invocation } from '../invocation.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { outputFormatOf, printValue } from '../print-objects.ts';
import { printTable, type Column } from '../table.ts';
import { parseObjectReference } from './control-commands.ts';
import { pastWorkflows } from './find-past-run.ts';
import { dataResources } from './read-run.ts';

const plotRows = 9;
const plotColumns = 60;

export async function compareValues(call: Invocation): Promise<number> {
  outputFormatOf(call);
  const [run = '@latest', step] = call.words;
  const { kind, name } = parseObjectReference(run);
  if (kind === 'workflow' && call.options['plot'] === undefined) return compareMembers(call, name, step);
  if ((kind === 'template' || kind === 'schedule') && step === undefined) return compareRuns(call, kind, name);
  throw new Unusable('specify a run and optionally a step, or template/NAME or schedule/NAME and optionally --plot');
}

async function compareMembers(call: Invocation, run: string, step: string | undefined): Promise<number> {
  const name = run.includes('@') ? (await findWorkflow(call, run)).metadata.name : run;
  const { columns, rows, omittedColumns, gaps } = await readMapResult(call, name, step);
  if (rows.length === 0) call.terminal.err(`the map of ${name} has not started, or has no items\n`);
  else printValueTable(call, { columns, rows, omittedColumns }, 'INDEX');
  for (const gap of gaps) call.terminal.err(`${gap}\n`);
  return pluginExitCodes.Succeeded;
}

/** The data API also finds a run whose Workflow is deleted, while Redis has its tasks. */
async function readMapResult(call: Invocation, run: string, step: string | undefined): Promise<MapResultFields> {
  const { client, namespace } = call.cluster;
  const path = objectPath(dataResources.mapResults, { namespace, name: step === undefined ? run : `${run}:${step}` });
  try {
    return JSON.parse(await client.call({ method: 'GET', path, signal: call.signal })) as MapResultFields;
  } catch (error) {
    if (!isKubeError(error, 'NotFound')) throw error;
    const detail = error.message.replace(/^[A-Z]+ \S+: (\d+ )?/, '');
    if (detail.includes(`${run} has no`) || detail.includes(`Workflow ${run}`)) throw new Unusable(detail);
    // Says that there is no such run, and suggests one.
    await findWorkflow(call, run);
    throw error;
  }
}

/**
 * Prints the past runs of a template or schedule with their parameters and results, and plots one number over time. The
 * template or schedule need not exist any more. The latest run comes last, next to the prompt.
 */
async function compareRuns(call: Invocation, kind: 'template' | 'schedule', name: string): Promise<number> {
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

/**
 * Prints a table of inputs and results for `kubectl arpeggio compare`, in the order that its options select.
 * `labelTitle` is the title of the first column, such as `ITEM`. With `-o json` or `yaml` it prints the sorted table.
 */
function printValueTable(call: Invocation, table: ValueTable, labelTitle: string): void {
  const rows = sortedRows(call, table);
  if (printValue(call, { ...table, rows })) return;
  const columns: readonly Column<ValueRow>[] = [
    { title: labelTitle, of: ({ label }) => label },
    { title: 'STATE', of: ({ state }) => state },
    ...table.columns.map(({ name }, at) => ({ title: plainLine(name), of: ({ cells }: ValueRow) => cells[at] })),
  ];
  printTable(rows, columns, { terminal: call.terminal, isWide: outputFormatOf(call) === 'wide' });
  if (table.omittedColumns > 0)
    call.terminal.err(`${table.omittedColumns} further fields are not shown, because the table has too many\n`);
}

function sortedRows(call: Invocation, table: ValueTable): readonly ValueRow[] {
  const wanted = textOption(call, 'sort');
  if (wanted === undefined) return table.rows;
  const names = table.columns.map(({ name }) => name);
  if (names.includes(wanted))
    return sortValueRows(table, { column: names.indexOf(wanted), isDescending: !isSet(call, 'ascending') });
  const near = nearestWord(wanted, names);
  const hint = near === undefined ? `the columns are ${names.join(', ') || 'none'}` : `did you mean ${near}?`;
  throw new Unusable(plainLine(`--sort is ${wanted}, but the table has no such column; ${hint}`));
}
