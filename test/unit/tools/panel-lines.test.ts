import { expect, test } from 'vitest';
import { linesOf, type Series } from '../../../tools/grafana-preview/panel-lines.ts';

const metric = { namespace: 'ml', queue: 'gpu' };

test('a line in a rendered Grafana panel is named after its labels, and has gaps where Prometheus has no value', () => {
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

test('a Prometheus series without any value draws no line, so its Grafana panel is reported as empty', () => {
  expect(linesOf([{ metric, values: [[10, 'NaN']] }], '{{queue}}', [10])).toEqual([]);
});
