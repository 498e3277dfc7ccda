import { expect, test } from 'vitest';
import { buildRunTable, plotOf, plottableColumnsOf, type ComparedRun } from '#core/reports/run-table.ts';

/** The latest run comes first, as the data API lists them. */
function tableOf(...runs: readonly object[]) {
  const listed = runs.map((run, at) => ({
    metadata: { name: `night-${at + 1}` },
    state: 'Succeeded',
    finishedAt: `2027-01-0${at + 1}T02:00:00Z`,
    ...run,
  }));
  return buildRunTable(listed.toReversed() as ComparedRun[], false);
}

test('a plot that compares workflow runs leaves out runs without a finite numeric value, and scales its axes to the remaining runs', () => {
  const table = tableOf({ result: -2 }, { result: 'NaN' }, { result: 6 }, { state: 'Failed' }, { result: 0 });
  const { points, lowest, highest } = plotOf(table, 'result');
  expect(points.map(({ run, x, y }) => [run, x, y])).toEqual([
    ['night-1', 0, 0],
    ['night-3', 0.5, 1],
    ['night-5', 1, 0.25],
  ]);
  expect([lowest, highest]).toEqual(['-2', '6']);
});

test('a plot that compares workflow runs puts a single run in the middle', () => {
  expect(plotOf(tableOf({ result: 3 }), 'result').points).toMatchObject([{ x: 0.5, y: 0.5 }]);
});

test('a plot that compares workflow runs offers numeric result fields before numeric parameters, and no text fields', () => {
  const table = tableOf({ parameters: { depth: 3, model: 'tree' }, result: { accuracy: 0.9 } });
  expect(plottableColumnsOf(table)).toEqual(['accuracy', 'depth']);
});

test('the table that compares workflow runs has notes that count the runs whose parameters or results were not stored', () => {
  const { gaps } = tableOf({}, { omitsValues: true }, { result: 1, omittedParameters: ['text'] }, { state: 'Failed' });
  expect(gaps).toEqual([
    expect.stringMatching(/^For 1 run, no values were kept/),
    'For 1 run, some parameters were too long to keep.',
    expect.stringMatching(/^For 1 run, no result was kept/),
  ]);
});

test.each(['NaN', 'n/a'])('a plot does not give an earlier number as the latest if the latest run has %s', (result) => {
  const table = tableOf({ result: 0.95 }, { result });
  expect(plottableColumnsOf(table)).toEqual(['result']);
  expect(plotOf(table, 'result')).toMatchObject({ latest: result, points: [{ text: '0.95' }] });
});

test('a plot places the runs of a backfill at their scheduled times', () => {
  const runs = [5, 1, 2].map((day) => ({ result: day, scheduledFor: `2026-12-0${day}T02:00:00Z` }));
  const { points, latest } = plotOf(tableOf(...runs), 'result');
  expect(points.map(({ text, x }) => `${text} at ${x}`)).toEqual(['1 at 0', '2 at 0.25', '5 at 1']);
  expect(latest).toBe('5');
});

test('a plot keeps the differences between integers beyond 2^53', () => {
  const runs = ['000', '100', '050'].map((end) => ({ result: 0, resultJson: `1700000000000000${end}` }));
  const { points, lowest, highest } = plotOf(tableOf(...runs), 'result');
  expect(points.map(({ y }) => y)).toEqual([0, 1, 0.5]);
  expect([lowest, highest]).toEqual(['1700000000000000000', '1700000000000000100']);
});

test.each([
  { state: 'Failed', latest: 'none (Failed)' },
  { state: 'Succeeded', latest: 'not known' },
])('a plot gives "$latest" as the latest value if the last run has $state without a result', ({ state, latest }) => {
  expect(plotOf(tableOf({ result: 1 }, { state }), 'result').latest).toBe(latest);
});
