import { expect, test } from 'vitest';
import { linesOf, type Series } from '../../../tools/grafana-preview/panel-lines.ts';

const metric = { namespace: 'ml', queue: 'gpu' };

test('a line is named by its labels, and has gaps where Prometheus has no number', () => {
  const values: Series['values'] = [
    [10, '0'],
    [30, 'NaN'],
    [40, '+Inf'],
    [50, '2.5'],
  ];
  expect(linesOf([{ metric, values }], '{{namespace}}/{{queue}} ready', [10, 20, 30, 40, 50])).toEqual([
    { label: 'ml/gpu ready', values: [0, null, null, null, 2.5] },
  ]);
});

test('a series without any number draws no line, so its panel counts as empty', () => {
  expect(linesOf([{ metric, values: [[10, 'NaN']] }], '{{queue}}', [10])).toEqual([]);
});
