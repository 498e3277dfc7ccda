// The `kubectl arpeggio compare` command: prints the items of a run's map beside their results, as a table. For several
// runs, a template or a schedule, it prints the runs with their results.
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
} from '#core/reports/run-table.ts';
import { sortValueRows, type ValueRow, type ValueTable } from '#core/reports/value-table.ts';
import { pastSummary, pastValues } from '#core/runs/history/past-run.ts';
import type { MapResultFields } from '#core/resources/queue-contents/map-result.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { objectPath, collectionPath } from '#io/kube/resource.ts';
import { Unusable } from '../../exit-code.ts';
import { findWorkflow } from '../find-objects.ts';
import { formatCommandError } from '../format-error.ts';
import { textOption, isSet, type Invocation } from '../invocation.ts';
import { outputFormatOf, printValue } from '../print-objects.ts';
import { type Column } from '../table.ts';
import { parseObjectReference } from './control-commands.ts';
import { findPastRun, isPastRun, pastRunOf, pastWorkflows } from './find-past-run.ts';
import { dataResources } from './read-run.ts';
import { unsealIfPossible } from './sealed-runs.ts';
import { finishRead, showRead } from '../show-read.ts';

const plotRows = 9;
const plotColumns = 60;

export async function compareValues(call: Invocation): Promise<number> {
  outputFormatOf(call);
  const [run = '@latest', second, third] = call.words;
  const { kind, name } = parseObjectReference(run);
  if ((kind === 'template' || kind === 'schedule') && second === undefined) return comparePastRuns(call, kind, name);
  const isPlotted = call.options['plot'] !== undefined;
  if (kind !== 'workflow' || (isPlotted && second === undefined))
    throw new Unusable(
      'specify a run and optionally a step, or else several runs, template/NAME or schedule/NAME and optionally --plot',
    );
  return isPlotted || third !== undefined ? compareNamedRuns(call) : compareMembers(call, name, second);
}

/** The second word is a step if the run has such a map, and otherwise a run. */
async function compareMembers(call: Invocation, name: string, second: string | undefined): Promise<number> {
  const members = await readMapResult(call, name, second).catch(async (error: unknown) => {
    const noMap = formatCommandError(error);
    if (second === undefined || noMap === undefined) throw error;
    await readRun(call, second).catch((noRun: unknown) => {
      throw noRun instanceof Unusable ? new Unusable(`${noMap}. As a second run: ${noRun.message}`) : noRun;
    });
  });
  if (members === undefined) return compareNamedRuns(call);
  const { columns, rows, omittedColumns, gaps } = members;
  return showValueTable(
    call,
    { columns, rows, omittedColumns, gaps },
    'INDEX',
    `the map of ${name} has not started, or has no items`,
  );
}

/** The data API also finds a run whose Workflow is deleted, while Redis has its tasks. */
async function readMapResult(call: Invocation, word: string, step: string | undefined): Promise<MapResultFields> {
  const run = word.includes('@') ? (await findWorkflow(call, word)).metadata.name : word;
  const { client, namespace } = call.cluster;
  const path = objectPath(dataResources.mapResults, { namespace, name: step === undefined ? run : `${run}:${step}` });
  try {
    return JSON.parse(await client.call({ method: 'GET', path, signal: call.signal })) as MapResultFields;
  } catch (error) {
    if (!isKubeError(error, 'NotFound')) throw error;
    if (error.causes.includes('NoMap')) throw new Unusable(error.detail);
    // Says that there is no such run, and suggests one.
    await findWorkflow(call, run);
    throw error;
  }
}

/**
 * Prints the past runs of a template or schedule with their parameters and results, and plots one number over time. The
 * template or schedule need not exist any more. The latest run comes last, next to the prompt.
 */
async function comparePastRuns(call: Invocation, kind: 'template' | 'schedule', name: string): Promise<number> {
  const { cluster, signal } = call;
  const path = collectionPath(pastWorkflows, cluster.namespace);
  const text = await cluster.client.call({ method: 'GET', path, query: comparedRunsQuery(kind, name), signal });
  const { items, metadata } = parseJson(text) as { items: readonly ComparedRun[]; metadata?: { continue?: string } };
  const table = buildRunTable(items, (metadata?.continue ?? '') !== '');
  return showRunTable(call, table, `no past run of ${kind} ${name} was found in namespace ${cluster.namespace}`);
}

/** Prints the runs in the order of the command line. */
async function compareNamedRuns(call: Invocation): Promise<number> {
  const runs: ComparedRun[] = [];
  for (const word of call.words) runs.unshift(await readRun(call, word));
  return showRunTable(call, buildRunTable(runs, false), '');
}

/** Reads a Workflow, a CanvasRun or a past run, with the fields of a past run. */
async function readRun(call: Invocation, word: string): Promise<ComparedRun> {
  const { kind, name } = parseObjectReference(word);
  if (kind !== 'workflow') throw new Unusable(`${word} is no run, and cannot be compared with one`);
  const found = await findWorkflow(call, name).catch(pastRunOf);
  if (isPastRun(found)) return found;
  const workflow = await unsealIfPossible(call.cluster, found);
  const run = { workflow, status: { state: 'Pending', ...workflow.status } };
  const summary = pastSummary(run);
  // Only the record of a run has the parameters that were left at their defaults.
  const past = summary.template === undefined ? undefined : (await findPastRun(call, summary.workflow)).run;
  const parameters = past?.finishedAt === summary.finishedAt ? past.parameters : undefined;
  return { ...summary, ...pastValues(run, []), ...(parameters && { parameters }), metadata: workflow.metadata };
}

function showRunTable(call: Invocation, table: RunTable, none: string): number {
  const isText = table.rows.length > 0 && (outputFormatOf(call) ?? 'wide') === 'wide';
  const plotted = isText ? plottedColumnOf(call, table) : undefined;
  const code = showValueTable(call, { ...table, rows: table.rows.toReversed() }, 'RUN', none);
  if (plotted !== undefined) call.terminal.out(`\n${plotLines(plotted, plotOf(table, plotted)).join('\n')}\n`);
  return code;
}

/** Without `--plot`, a terminal gets the first number of the result, and a pipe only the table. */
function plottedColumnOf(call: Invocation, table: RunTable): string | undefined {
  const wanted = textOption(call, 'plot');
  const names = plottableColumnsOf(table);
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
  const from = points[0]?.time ?? '';
  const to = points.at(-1)?.time ?? '';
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
function showValueTable(call: Invocation, table: RunTable, labelTitle: string, none: string): number {
  const rows = table.rows.length === 0 ? [] : sortedRows(call, table);
  const values = table.columns.map(({ name }, at) => ({
    title: plainLine(name),
    of: ({ cells }: ValueRow) => cells[at],
  }));
  // A terminal cuts the end of a line, so there the sorted column comes first.
  const first = call.terminal.isLive ? table.columns.findIndex(({ name }) => name === textOption(call, 'sort')) : -1;
  const columns: readonly Column<ValueRow>[] = [
    { title: labelTitle, of: ({ label }) => label },
    {
      title: 'STATE',
      of: ({ state, failedIn }) => (failedIn === undefined ? state : `Failed in ${plainLine(failedIn)}`),
    },
    ...values.filter((_, at) => at === first),
    ...values.filter((_, at) => at !== first),
  ];
  const omitted = `${table.omittedColumns} further fields are not shown, because the table has too many`;
  const cuts = [...(table.omittedColumns > 0 ? [omitted] : []), ...table.gaps];
  const printFormat = (fields: object): boolean => printValue(call, { ...table, rows, ...fields });
  return showRead(call, finishRead(call, rows), { printFormat, columns, none, cuts });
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
