// Formats rows as an aligned text table in the style of `kubectl get`, for the subcommands of `kubectl arpeggio`.
import { plainLine } from '#core/base/plain-text.ts';
import type { Terminal } from '../show/terminal.ts';

export interface Column<T> {
  readonly title: string;
  readonly of: (row: T) => string | number | undefined;
  /** Shown only with `-o wide`. */
  readonly isWide?: boolean;
}

const gap = '   ';

/** Returns the lines of a table without truncating them. An unknown value is shown as an empty cell, never as 0. */
export function tableLines<T>(rows: readonly T[], columns: readonly Column<T>[], isWide: boolean): readonly string[] {
  const shown = columns.filter((column) => isWide || column.isWide !== true);
  const cells = [
    shown.map(({ title }) => title),
    ...rows.map((row) => shown.map((column) => plainLine(String(column.of(row) ?? '')))),
  ];
  const widths = shown.map((_, at) => cells.reduce((maxWidth, line) => Math.max(maxWidth, line[at]?.length ?? 0), 0));
  return cells.map((line) =>
    line
      .map((cell, at) => cell.padEnd(at === line.length - 1 ? 0 : (widths[at] ?? 0)))
      .join(gap)
      .trimEnd(),
  );
}

/** Prints a table. Lines are truncated to the width of the terminal, except in a pipe or with `-o wide`. */
export function printTable<T>(
  rows: readonly T[],
  columns: readonly Column<T>[],
  { terminal, isWide }: { readonly terminal: Terminal; readonly isWide: boolean },
): void {
  const maxWidth = terminal.isLive && !isWide ? terminal.size().columns : Number.POSITIVE_INFINITY;
  for (const line of tableLines(rows, columns, isWide))
    terminal.out(`${line.length > maxWidth ? `${line.slice(0, maxWidth - 1)}…` : line}\n`);
}
