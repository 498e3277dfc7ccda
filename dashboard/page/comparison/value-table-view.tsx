// Shows a table of inputs and results, which the user sorts by a column. The URL's query has the order, so that a link
// opens the same table.
import { useLayoutEffect, useMemo, useRef, useState, type CSSProperties, type ReactNode } from 'react';
import { sortValueRows, type ValueRow, type ValueTable } from '#core/reports/value-table.ts';
import { hrefWithQuery, type Route } from '../address/routes.ts';
import { StateLabel } from '../parts/state-icon.tsx';
import { VirtualTable, type Column } from '../parts/virtual-table.tsx';

interface ValueTableViewProps {
  /** The table's name for screen readers. */
  readonly label: string;
  readonly route: Route;
  readonly table: ValueTable;
  /** The first column, which names the row and leads to its page. */
  readonly first: { readonly title: string; readonly width: string; readonly cell: (row: ValueRow) => ReactNode };
}

const COLUMN_GAP = 16;
const FAILED_IN_WIDTH = 140;
const CHARACTER_WIDTH = 9;
/** A longer text goes on in the next line. */
const MAX_COLUMN_CHARACTERS = 22;

/** Each column is only as wide as its longest text, so that as many as possible fit on the screen. */
function columnWidthsOf({ columns, rows }: ValueTable): readonly number[] {
  return columns.map(({ name }, at) => {
    // The title needs room for the arrow of the order.
    const longest = rows.reduce((most, { cells }) => Math.max(most, cells[at]?.length ?? 0), name.length + 2);
    return Math.min(longest, MAX_COLUMN_CHARACTERS) * CHARACTER_WIDTH;
  });
}

/** Reorders a list that has an entry for each column. Inputs would otherwise push the results off the screen. */
function resultsFirst<Entry>({ columns }: ValueTable, entries: readonly Entry[]): readonly Entry[] {
  const inputCount = columns.filter(({ side }) => side === 'Input').length;
  return [...entries.slice(inputCount), ...entries.slice(0, inputCount)];
}

/** The width of the hint "more →" at the right edge. */
const HINT_WIDTH = 96;

/**
 * Scrolls the sorted column into view, and counts the columns of values that begin under the fixed first column. The
 * visible rest of such a value would read as another number.
 */
function useSidewaysScroll(sorted: number) {
  const frame = useRef<HTMLDivElement>(null);
  const [coveredCount, setCoveredCount] = useState(0);
  const boxesOf = (selector: string): readonly DOMRect[] =>
    [...(frame.current?.querySelectorAll(selector) ?? [])].map((each) => each.getBoundingClientRect());
  const measure = (): void => {
    const [fixed, , ...values] = boxesOf('[role=columnheader]');
    setCoveredCount(values.filter(({ left }) => left + 1 < (fixed?.right ?? 0)).length);
  };
  useLayoutEffect(() => {
    const [body, fixed, column] = boxesOf('.table-body, .table-head .cell-label, [aria-sort]');
    if (body === undefined || fixed === undefined || column === undefined) return;
    const left = Math.min(Math.max(0, column.right + HINT_WIDTH - body.right), column.left - fixed.right);
    frame.current?.querySelector('.table-body')?.scrollBy({ left });
  }, [sorted]);
  return { frame, coveredCount, measure };
}

/** In the query, `sort=NAME` puts the highest value first, and `order=ascending` the lowest. */
export function ValueTableView({ label, route, table, first }: ValueTableViewProps) {
  const { sort, order } = route.query;
  const sorted = table.columns.findIndex(({ name }) => name === sort);
  const isDescending = order !== 'ascending';
  const rows = useMemo(
    () => (sorted === -1 ? table.rows : sortValueRows(table, { column: sorted, isDescending })),
    [table, sorted, isDescending],
  );
  const { frame, coveredCount, measure } = useSidewaysScroll(sorted);
  const hasFailedIn = useMemo(() => table.rows.some(({ failedIn }) => failedIn !== undefined), [table]);
  const covered = resultsFirst(table, [...table.columns.keys()]).slice(
    0,
    Math.max(0, coveredCount - Number(hasFailedIn)),
  );
  const values = table.columns.map(({ name, side, isNumeric }, at): Column<ValueRow> => ({
    key: `${at} value-${side.toLowerCase()}${isNumeric ? ' value-number' : ''}`,
    title: name,
    sorting: {
      href: hrefWithQuery(route, { sort: name, order: at === sorted && isDescending ? 'ascending' : '' }),
      order: at === sorted ? (isDescending ? 'descending' : 'ascending') : undefined,
    },
    cell: ({ cells }) => <span className={covered.includes(at) ? 'covered' : undefined}>{cells[at]}</span>,
  }));
  const columns: readonly Column<ValueRow>[] = [
    { key: 'label', title: first.title, cell: first.cell },
    {
      key: 'outcome',
      title: 'State',
      cell: ({ state, failedIn }) => <StateLabel state={failedIn === undefined ? state : 'Failed'} />,
    },
    ...(hasFailedIn ? [{ key: 'failed-in', title: 'Failed in', cell: ({ failedIn }: ValueRow) => failedIn }] : []),
    ...resultsFirst(table, values),
  ];
  const widths = useMemo(
    () => [...(hasFailedIn ? [FAILED_IN_WIDTH] : []), ...resultsFirst(table, columnWidthsOf(table))],
    [table],
  );
  const style = {
    '--columns': [first.width, 'var(--state-width)', ...widths.map((width) => `minmax(${width}px, 1fr)`)].join(' '),
    '--value-widths': `calc(${first.width} + ${widths.reduce((sum, width) => sum + width + COLUMN_GAP, 0)}px)`,
  } as CSSProperties;
  return (
    <>
      <div className="task-list value-table" style={style} ref={frame} onScrollCapture={measure}>
        <VirtualTable
          label={label}
          kind="values"
          columns={columns}
          rows={rows}
          keyOf={(row) => row.label}
          heights={[38, 38]}
        />
      </div>
      {table.omittedColumns === 0 ? null : (
        <p className="faint">{table.omittedColumns} further fields are not shown, because the table has too many.</p>
      )}
    </>
  );
}
