import { expect, test } from 'vitest';
import { parseJson } from '#core/base/json-text.ts';
import { buildValueTable, sortValueRows } from '#core/reports/value-table.ts';

const tableOf = (...rows: readonly (readonly [input: string, result?: string])[]) =>
  buildValueTable(
    rows.map(([input, result], at) => ({
      label: String(at),
      state: 'Succeeded',
      input: parseJson(input),
      result: result === undefined ? undefined : parseJson(result),
    })),
    'item',
  );

test.each([
  { of: 'scalars', input: '3', result: '"a"', want: { item: '3', result: 'a' } },
  { of: 'nested objects', input: '{"a":{"b":1.0}}', result: '{"ok":true}', want: { 'a.b': '1.0', ok: 'true' } },
  { of: 'a key on both sides', input: '{"lr":1}', result: '{"lr":2}', want: { 'item.lr': '1', lr: '2' } },
  { of: 'an item with null', input: '{"depth":null}', result: 'null', want: { depth: 'null' } },
  { of: 'short lists', input: '[1]', result: '[2,3]', want: { 'item.0': '1', 'result.0': '2', 'result.1': '3' } },
  {
    of: 'a long list',
    input: '1',
    result: '{"loss":[1,2,3,4,5,6,7,8,9],"n":9}',
    want: { item: '1', loss: '[9 items]', n: '9' },
  },
  { of: 'deep nesting', input: '1', result: '{"a":[[[{"b":1}]]]}', want: { item: '1', 'a.0.0.0': '{…}' } },
  {
    of: 'a binary result',
    input: '1',
    result: '{"arpeggio.dev/value":"s3://a","bytes":9,"preview":{"model":{"$omitted":true},"f1":0.5}}',
    want: { item: '1', f1: '0.5' },
  },
])(
  "the table that compares a map's items and results has a column for each small field: $of",
  ({ input, result, want }) => {
    const { columns, rows } = tableOf([input, result]);
    expect(Object.fromEntries(columns.map(({ name }, at) => [name, rows[0]?.cells[at]]))).toEqual(want);
  },
);

test("the table that compares a map's results counts the fields that it omits when there are too many", () => {
  const wide = JSON.stringify(Object.fromEntries(Array.from({ length: 206 }, (_, at) => [`f${at}`, at])));
  expect(tableOf(['1', wide])).toMatchObject({ omittedColumns: 6, columns: { length: 201 } });
});

test("the table that compares a map's results omits nested fields before top-level fields when there are too many", () => {
  const folds = Object.fromEntries(Array.from({ length: 206 }, (_, at) => [`f${at}`, at]));
  const { columns, omittedColumns } = tableOf(['1', JSON.stringify({ folds, accuracy: 0.9 })]);
  expect([columns[1]?.name, columns.at(-1)?.name, omittedColumns]).toEqual(['folds.f0', 'accuracy', 7]);
});

test.each([
  { isDescending: true, want: '2,0,4,1,3' },
  { isDescending: false, want: '4,0,2,1,3' },
])(
  "the table that compares a map's results sorts numbers by value, with unknown values and NaN last (descending: $isDescending)",
  ({ isDescending, want }) => {
    const table = tableOf(['0', '9'], ['1'], ['2', '10'], ['3', '"NaN"'], ['4', '1e-5']);
    expect(
      sortValueRows(table, { column: 1, isDescending })
        .map(({ label }) => label)
        .join(),
    ).toBe(want);
  },
);

test.each([
  { results: ['48', '"n/a"', '300', '12', '" "'], want: ['300', '48', '12', 'n/a', ' '] },
  { results: ['"1234567"', '"abc0123"', '"9f00000"'], want: ['abc0123', '9f00000', '1234567'] },
])("the table that compares a map's results sorts $results by number only if some are numbers", ({ results, want }) => {
  const table = tableOf(...results.map((result) => ['0', result] as const));
  expect(sortValueRows(table, { column: 1, isDescending: true }).map(({ cells }) => cells[1])).toEqual(want);
});

test("the table that compares a map's results can be sorted by the 25th field of a result", () => {
  const resultOf = (last: number) =>
    JSON.stringify(Object.fromEntries(Array.from({ length: 25 }, (_, at) => [`f${at + 1}`, at === 24 ? last : 0])));
  const table = tableOf(['0', resultOf(1)], ['1', resultOf(2)]);
  const column = table.columns.findIndex(({ name }) => name === 'f25');
  expect(sortValueRows(table, { column, isDescending: true }).map(({ label }) => label)).toEqual(['1', '0']);
});

test("the table that compares a map's results sorts integers beyond 2^53 exactly, also among floats", () => {
  const sorted = ['1e19', '1700000000000000090', '1700000000000000050', '1700000000000000001', '1.7e18', '0.5'];
  const table = tableOf(...[4, 3, 1, 5, 2, 0].map((at) => ['0', sorted[at] ?? ''] as const));
  const cells = sortValueRows(table, { column: 1, isDescending: true }).map((row) => row.cells[1]);
  expect(cells.slice(1, 4)).toEqual(sorted.slice(1, 4));
  expect(cells.map(Number)).toEqual(sorted.map(Number));
});
