// Lays out JSON values as a table, so that people can compare them: the members of a map by item and result, or runs by
// parameters and result. Each small field becomes a column.
import { defined } from '#core/base/defined.ts';
import { isRawNumber } from '#core/base/json-text.ts';
import { shorten } from '#core/base/truncate.ts';
import { urlKey } from '#core/celery/values/large-value.ts';
import { isOmitted } from '#core/celery/values/preview.ts';
import { isIntegerText } from '#core/resources/workflow/marked-numbers.ts';
import { pluralize } from '#core/reports/why/why.ts';

export interface ValueColumn {
  /** The keys that lead to the field, joined by dots. Unique in the table. */
  readonly name: string;
  readonly side: 'Input' | 'Result';
  /** Whether it has numbers. Other cells, such as `n/a`, may be among them. */
  readonly isNumeric: boolean;
}

export interface ValueRow {
  /** The index of the item, or the name of the run. */
  readonly label: string;
  readonly state: string;
  /** For an item of a map with several steps: the step in which it failed. */
  readonly failedIn?: string;
  /** One for each column. Numbers keep their text. Empty if the value lacks the field, or is not known. */
  readonly cells: readonly string[];
}

export interface ValueTable {
  readonly columns: readonly ValueColumn[];
  readonly rows: readonly ValueRow[];
  /** How many fields have no column, because the table has too many. */
  readonly omittedColumns: number;
}

/** The values of one row, as `parseKeepingNumbers` returns them. Undefined for a value that is not known. */
export interface ComparedValues extends Pick<ValueRow, 'label' | 'state' | 'failedIn'> {
  readonly input: unknown;
  readonly result: unknown;
}

export interface ValueOrder {
  /** The index of the column. */
  readonly column: number;
  readonly isDescending: boolean;
}

const maxColumnsOfSide = 200;
/** A table with many rows gets fewer columns, so that it fits into one response: 24 for 20,000 rows. */
const maxCellsOfSide = 480_000;
const maxFieldsOfValue = 250;
const maxDepth = 4;
const maxCellLength = 80;
const maxNameLength = 100;
/** A list up to this length, such as `(loss, accuracy)`, gets a column for each item. A longer one shows its length. */
const maxListLength = 8;

/** `inputName` names the column of an input that has no fields, such as `item`. */
export function buildValueTable(entries: readonly ComparedValues[], inputName: string): ValueTable {
  const fields = entries.map(({ input, result }) => ({ Input: fieldsOf(input), Result: fieldsOf(result) }));
  const keysOf = (side: ValueColumn['side']): readonly string[] => [
    ...new Set(fields.flatMap((each) => [...each[side].keys()])),
  ];
  const inputKeys = keysOf('Input');
  const resultKeys = keysOf('Result');
  const names = new Set<string>();
  const column = (side: ValueColumn['side'], key: string, whole: string) => {
    let name = /^(\d|$)/.test(key) || (side === 'Input' && resultKeys.includes(key)) ? joinKeys(whole, key) : key;
    while (names.has(name)) name = `${whole}.${name}`;
    names.add(name);
    const isNumeric =
      fields.some((each) => isNumber(each[side].get(key))) ||
      fields.every((each) => isNumberText(cellOf(each[side].get(key)) || '0'));
    return { name, side, isNumeric, key };
  };
  const columns = [
    ...shownKeysOf(inputKeys, entries.length).map((key) => column('Input', key, inputName)),
    ...shownKeysOf(resultKeys, entries.length).map((key) => column('Result', key, 'result')),
  ];
  return {
    columns: columns.map(({ name, side, isNumeric }) => ({ name, side, isNumeric })),
    rows: entries.map(({ label, state, failedIn }, at) => ({
      label,
      state,
      ...defined({ failedIn }),
      cells: columns.map(({ side, key }) => cellOf(fields[at]?.[side].get(key))),
    })),
    omittedColumns: inputKeys.length + resultKeys.length - columns.length,
  };
}

/** Of too many fields, the most deeply nested are left out, so that details do not displace a result's main metric. */
function shownKeysOf(keys: readonly string[], rowCount: number): readonly string[] {
  const byDepth = keys.map((key) => ({ key, depth: key.split('.').length }));
  byDepth.sort((one, other) => one.depth - other.depth);
  const shown = new Set(byDepth.slice(0, Math.min(maxColumnsOfSide, maxCellsOfSide / rowCount)).map(({ key }) => key));
  return keys.filter((key) => shown.has(key));
}

function joinKeys(outer: string, inner: string): string {
  return outer === '' || inner === '' ? outer + inner : `${outer}.${inner}`;
}

function isNumber(value: unknown): boolean {
  return typeof value === 'number' || isRawNumber(value);
}

function isNumberText(text: string): boolean {
  return /^(-?(\d+(\.\d+)?([eE][-+]?\d+)?|Infinity)|NaN|null)$/.test(text);
}

/** NaN for a cell that shows no number. */
export function numberOfCell(text: string): number {
  return isNumberText(text) ? Number(text) : NaN;
}

/** A long integer becomes a bigint, because a float would round it beyond 2^53. */
export function exactNumberOf(text: string): number | bigint {
  return text.length > 15 && isIntegerText(text) ? BigInt(text) : Number(text);
}

function compareKeys<Key extends number | bigint | string>(one: Key, other: Key): number {
  return Number(one > other) - Number(one < other);
}

/** The value of each small field, by its keys. A value without fields has the empty key. */
function fieldsOf(whole: unknown): ReadonlyMap<string, unknown> {
  const fields = new Map<string, unknown>();
  const add = (value: unknown, key: string, depth: number): void => {
    if (isAbsent(value) || fields.size >= maxFieldsOfValue) return;
    if (!hasFields(value)) fields.set(shorten(key, maxNameLength), value);
    else if (urlKey in value) add(Reflect.get(value, 'preview'), key, depth + 1);
    else if (depth >= maxDepth || isLongList(value)) fields.set(shorten(key, maxNameLength), value);
    else for (const [inner, item] of Object.entries(value)) add(item, joinKeys(key, inner), depth + 1);
  };
  add(whole ?? undefined, '', 0);
  return fields;
}

function hasFields(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !isRawNumber(value);
}

function isAbsent(value: unknown): boolean {
  return value === undefined || isOmitted(value);
}

function isLongList(value: object): boolean {
  return Array.isArray(value) && value.length > maxListLength;
}

function cellOf(value: unknown): string {
  if (value === undefined) return '';
  if (Array.isArray(value)) return `[${pluralize(value.length, 'item')}]`;
  return hasFields(value) ? '{…}' : scalarTextOf(value);
}

function scalarTextOf(value: unknown): string {
  return shorten(isRawNumber(value) ? value.rawJSON : String(value), maxCellLength);
}

/** Sorts by one column. Empty cells, and other cells among numbers, come last in both directions. Equal rows keep their order. */
export function sortValueRows(
  { columns, rows }: ValueTable,
  { column, isDescending }: ValueOrder,
): readonly ValueRow[] {
  const isNumeric = columns[column]?.isNumeric === true;
  const cell = ({ cells }: ValueRow): string => cells[column] ?? '';
  const isKnown = (row: ValueRow): boolean => (isNumeric ? !Number.isNaN(numberOfCell(cell(row))) : cell(row) !== '');
  const keyed = rows.filter(isKnown).map((row) => ({ row, key: isNumeric ? exactNumberOf(cell(row)) : cell(row) }));
  keyed.sort((one, other) => compareKeys(one.key, other.key) * (isDescending ? -1 : 1));
  return [...keyed.map(({ row }) => row), ...rows.filter((row) => !isKnown(row))];
}
