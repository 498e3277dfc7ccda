// The virtualised table that all long lists of the dashboard use. It renders only the visible rows, and supports
// keyboard navigation and row selection.
import { useVirtualizer } from '@tanstack/react-virtual';
import { useCallback, useRef, useSyncExternalStore, type KeyboardEvent, type ReactNode } from 'react';

export interface Column<Row> {
  readonly key: string;
  readonly title: string;
  readonly cell: (row: Row) => ReactNode;
  /** Makes the title a link that sorts the table. `order` is set while the table is sorted by this column. */
  readonly sorting?: { readonly href: string; readonly order: 'ascending' | 'descending' | undefined };
}

/** The rows that the user has selected for a bulk action. */
export interface RowSelection<Row> {
  readonly nameOf: (row: Row) => string;
  readonly has: (row: Row) => boolean;
  readonly set: (rows: readonly Row[], isSelected: boolean) => void;
}

interface VirtualTableProps<Row> {
  /** The table's name for screen readers. `kind` selects the CSS class that lays out the columns. */
  readonly label: string;
  readonly kind: string;
  readonly columns: readonly Column<Row>[];
  readonly rows: readonly Row[];
  readonly keyOf: (row: Row) => string;
  /** The minimum row height in pixels, on a wide screen and on a phone. A row grows with its text. */
  readonly heights: readonly [wide: number, narrow: number];
  readonly choice?: RowSelection<Row> | undefined;
}

/** The height of the sticky header, which would otherwise cover the row that is scrolled to. */
const HEADER_HEIGHT = 33;

const narrow = window.matchMedia('(max-width: 760px)');
const subscribe = (listener: () => void): (() => void) => {
  narrow.addEventListener('change', listener);
  return () => {
    narrow.removeEventListener('change', listener);
  };
};

export function useIsNarrow(): boolean {
  return useSyncExternalStore(subscribe, () => narrow.matches);
}

/** A table of any length. The arrow keys move the focus from row to row. */
export function VirtualTable<Row>({ label, kind, columns, rows, keyOf, heights, choice }: VirtualTableProps<Row>) {
  const scroller = useRef<HTMLDivElement>(null);
  const height = useIsNarrow() ? heights[1] : heights[0];
  const virtual = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: useCallback(() => height, [height]),
    getItemKey: useCallback((index: number) => keyOf(rows[index] as Row), [rows, keyOf]),
    overscan: 12,
    scrollPaddingStart: HEADER_HEIGHT,
  });
  const move = (event: KeyboardEvent): void => {
    const index = nextIndex(event, rows.length);
    if (index === undefined) return;
    event.preventDefault();
    virtual.scrollToIndex(index);
    requestAnimationFrame(() => {
      scroller.current
        ?.querySelector<HTMLElement>(`[data-index="${index}"] a, [data-index="${index}"] button`)
        ?.focus();
    });
  };
  return (
    <div className={`table table-${kind}`} role="table" aria-label={label} aria-rowcount={rows.length + 1}>
      <div className="table-body" role="rowgroup" ref={scroller} onKeyDown={move}>
        <HeaderRow columns={columns}>
          {choice === undefined ? null : <SelectionCheckbox label="Choose all" rows={rows} choice={choice} />}
        </HeaderRow>
        <div role="presentation" style={{ height: virtual.getTotalSize(), position: 'relative' }}>
          {virtual.getVirtualItems().map(({ key, index, start }) => (
            <div
              key={key}
              className="table-row"
              role="row"
              aria-rowindex={index + 2}
              data-index={index}
              ref={virtual.measureElement}
              style={{ minHeight: height, transform: `translateY(${start}px)` }}
            >
              <Cells row={rows[index] as Row} columns={columns} choice={choice} />
            </div>
          ))}
        </div>
      </div>
    </div>
  );
}

function Cells<Row>({
  row,
  columns,
  choice,
}: Pick<VirtualTableProps<Row>, 'columns' | 'choice'> & { readonly row: Row }) {
  return columns.map(({ key, cell }, at) => (
    <div key={key} role="cell" className={`cell cell-${key}`}>
      {choice === undefined || at > 0 ? null : (
        <SelectionCheckbox label={`Choose ${choice.nameOf(row)}`} rows={[row]} choice={choice} />
      )}
      {cell(row)}
    </div>
  ));
}

/** The checkbox is positioned in the row's margin, so it does not affect the column layout. */
function SelectionCheckbox<Row>({
  label,
  rows,
  choice,
}: {
  readonly label: string;
  readonly rows: readonly Row[];
  readonly choice: RowSelection<Row>;
}) {
  return (
    <label className="choose">
      <input
        type="checkbox"
        aria-label={label}
        checked={rows.every(choice.has)}
        onChange={(event) => choice.set(rows, event.target.checked)}
      />
    </label>
  );
}

interface HeaderRowProps {
  readonly columns: readonly Pick<Column<never>, 'key' | 'title' | 'sorting'>[];
  /** Rendered before the first column title. */
  readonly children: ReactNode;
}

function HeaderRow({ columns, children }: HeaderRowProps) {
  return (
    <div className="table-head" role="row" aria-rowindex={1}>
      {columns.map(({ key, title, sorting }, at) => (
        <span key={key} role="columnheader" className={`cell-${key}`} aria-sort={sorting?.order}>
          {at === 0 ? children : null}
          {sorting === undefined ? title : <a href={sorting.href}>{title}</a>}
        </span>
      ))}
    </div>
  );
}

const steps: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1, PageDown: 10, PageUp: -10 };

function nextIndex({ key, target }: KeyboardEvent, count: number): number | undefined {
  const row = (target as HTMLElement).closest<HTMLElement>('[data-index]');
  if (row === null) return undefined;
  if (key === 'Home') return 0;
  if (key === 'End') return count - 1;
  const step = steps[key];
  return step === undefined ? undefined : Math.min(count - 1, Math.max(0, Number(row.dataset['index']) + step));
}
