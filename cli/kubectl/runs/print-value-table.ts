// Prints a table of inputs and results for `kubectl arpeggio compare`, in the order that its options select.
import { nearestWord } from '#core/base/nearest-word.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { sortValueRows, type ValueRow, type ValueTable } from '#core/comparison/value-table.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, textOption, type Invocation } from '../invocation.ts';
import { outputFormatOf, printValue } from '../print-objects.ts';
import { printTable, type Column } from '../table.ts';

/** `labelTitle` is the title of the first column, such as `ITEM`. With `-o json` or `yaml` it prints the sorted table. */
export function printValueTable(call: Invocation, table: ValueTable, labelTitle: string): void {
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
