// Lays out the past runs of a template or schedule as a table of parameters and results, and places one of its numeric
// columns on a time axis. The plugin and the dashboard draw both.
import { parseKeepingNumbers } from '#core/base/python-json.ts';
import { msOf } from '#core/base/iso-date.ts';
import type { PastWorkflowFields } from '#core/resources/queue-contents/past-workflow.ts';
import { parsedResultOf } from '#core/resources/workflow/exact-result.ts';
import { stringifyUnmarked } from '#core/resources/workflow/marked-numbers.ts';
import { pluralize } from '#core/reports/why/why.ts';
import { needsEditRole } from '#core/resources/sealing/sealed-run.ts';
import { buildValueTable, exactNumberOf, numberOfCell, type ComparedValues, type ValueTable } from './value-table.ts';

export const maxComparedRuns = 2_000;

const timeColumns = [
  { name: 'Ended', field: 'finishedAt' },
  { name: 'Scheduled', field: 'scheduledFor' },
] as const;

export type ComparedRun = PastWorkflowFields & { readonly metadata: { readonly name: string } };

export interface RunTable extends ValueTable {
  /** Sentences that say what the table lacks. */
  readonly gaps: readonly string[];
}

/** The query for `buildRunTable`. It asks for one run more, which shows whether there are others. */
export function comparedRunsQuery(kind: 'template' | 'schedule', name: string): Record<string, string> {
  return { fieldSelector: `${kind}=${name}`, limit: String(maxComparedRuns + 1) };
}

/** `listed` has the latest run first, and so has the table. Its first columns are the times of each run, in UTC. */
export function buildRunTable(listed: readonly ComparedRun[], hasMore: boolean): RunTable {
  const runs = listed.slice(0, maxComparedRuns);
  const { columns, rows, omittedColumns } = buildValueTable(runs.map(valuesOf), 'parameters');
  const count = (isCounted: (run: ComparedRun) => boolean, what: string): readonly string[] => {
    const { length } = runs.filter(isCounted);
    return length === 0 ? [] : [`For ${pluralize(length, 'run')}, ${what}.`];
  };
  const times = runs.some((run) => run.scheduledFor !== undefined) ? timeColumns : timeColumns.slice(0, 1);
  return {
    columns: [...times.map(({ name }) => ({ name, side: 'Input', isNumeric: false }) as const), ...columns],
    rows: rows.map((row, at) => ({
      ...row,
      cells: [...times.map(({ field }) => runs[at]?.[field] ?? ''), ...row.cells],
    })),
    omittedColumns,
    gaps: [
      ...(hasMore || listed.length > runs.length
        ? [`Only the latest ${runs.length.toLocaleString('en')} runs are shown.`]
        : []),
      ...count(
        (run) => run.omitsValues === true,
        "no values were kept, because the chart's history.keepValues was false",
      ),
      ...count((run) => run.redacted === true, needsEditRole),
      ...count((run) => run.omittedParameters !== undefined, 'some parameters were too long to keep'),
      ...count(lacksResult, 'no result was kept: it was too large, hidden by showResult, or recorded before 0.9.0'),
    ],
  };
}

function valuesOf(run: ComparedRun): ComparedValues {
  const input = run.parameters && parseKeepingNumbers(stringifyUnmarked(run.parameters));
  return { label: run.metadata.name, state: run.state, input, result: parsedResultOf(run) };
}

function lacksResult({ state, result, omitsValues, redacted }: ComparedRun): boolean {
  return state === 'Succeeded' && result === undefined && omitsValues !== true && redacted !== true;
}

/** The names of the columns that can be plotted, those of results first. */
export function plottableColumnsOf({ columns }: RunTable): readonly string[] {
  const numeric = columns.filter(({ isNumeric }) => isNumeric);
  return ['Result', 'Input'].flatMap((wanted) => numeric.filter(({ side }) => side === wanted)).map(({ name }) => name);
}

export interface PlotPoint {
  readonly run: string;
  /** The scheduled time of the run, or else its end. So a backfill appears at the times that it makes up for. */
  readonly time: string;
  /** The number as the table shows it. */
  readonly text: string;
  /** From 0 for the first run to 1 for the last. */
  readonly x: number;
  /** From 0 for the lowest value to 1 for the highest. */
  readonly y: number;
}

export interface Plot {
  /** Oldest first. Runs without a finite number are left out. */
  readonly points: readonly PlotPoint[];
  readonly lowest: string;
  readonly highest: string;
  /** The cell of the latest run, also if it has no point. If it is empty, why. */
  readonly latest: string;
}

/** The axis spans only the values, because a metric such as accuracy changes in its last digits. */
export function plotOf({ columns, rows }: RunTable, name: string): Plot {
  const column = columns.findIndex((each) => each.name === name && each.isNumeric);
  const timeColumn = columns[1]?.name === timeColumns[1].name ? 1 : 0;
  const all = rows
    .map(({ label, state, cells }) => ({
      run: label,
      state,
      time: cells[timeColumn] || (cells[0] ?? ''),
      text: cells[column] ?? '',
    }))
    .map((point) => ({ ...point, atMs: msOf(point.time) }))
    .filter(({ atMs }) => Number.isFinite(atMs))
    .toReversed()
    .sort((one, other) => one.atMs - other.atMs);
  const found = all.filter(({ text }) => Number.isFinite(numberOfCell(text)));
  const xs = fractionsOf(found.map(({ atMs }) => atMs));
  const ys = fractionsOf(offsetsOf(found.map(({ text }) => exactNumberOf(text))));
  const points = found.map((point, at) => ({ ...point, x: xs[at] ?? 0, y: ys[at] ?? 0 }));
  const byValue = points.toSorted((one, other) => one.y - other.y || Number(one.text) - Number(other.text));
  return {
    points,
    lowest: byValue[0]?.text ?? '',
    highest: byValue.at(-1)?.text ?? '',
    latest: latestTextOf(all.at(-1) ?? { text: '', state: 'Succeeded' }),
  };
}

function latestTextOf({ text, state }: Record<'text' | 'state', string>): string {
  return text || (state === 'Succeeded' ? 'not known' : `none (${state})`);
}

/** Subtracts the first large integer from all numbers, so that their differences survive the conversion to floats. */
function offsetsOf(numbers: readonly (number | bigint)[]): readonly number[] {
  const origin = numbers.find((number) => typeof number === 'bigint') ?? 0n;
  return numbers.map((number) => (typeof number === 'bigint' ? Number(number - origin) : number - Number(origin)));
}

/** Equal numbers go to the middle. */
function fractionsOf(numbers: readonly number[]): readonly number[] {
  const min = Math.min(...numbers);
  const max = Math.max(...numbers);
  return numbers.map((number) => (max === min ? 0.5 : (number - min) / (max - min)));
}
