import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { metrics, type MetricName } from '#core/reports/telemetry/metrics.ts';
import { readAlerts, readBoardQueries } from '../../support/metric-queries.ts';

const root = join(import.meta.dirname, '..', '..', '..');

/** What a query asks of our metrics that they do not have: a name, a label, or a word for it. */
function unknownIn(query: string): string[] {
  const series = [...query.matchAll(/\b(arpeggio_\w+)(?:\{([^}]*)\})?/g)];
  const known = series.map(([, name = '']) => metricOf(name));
  const labels = new Set<string>(['le', ...known.flatMap((name) => (name === undefined ? [] : metrics[name].labels))]);
  const grouped = [...query.matchAll(/\bby \(([^)]*)\)/g)].flatMap(([, names = '']) => names.split(/, */));
  return [
    ...series.flatMap(([, name = '', matchers = '']) => {
      const metric = metricOf(name);
      return metric === undefined ? [name] : wrongMatchers(metric, matchers);
    }),
    ...grouped.filter((name) => !labels.has(name)),
  ];
}

function metricOf(series: string): MetricName | undefined {
  const name = series in metrics ? series : series.replace(/_(bucket|sum|count)$/, '');
  return name in metrics ? (name as MetricName) : undefined;
}

function wrongMatchers(metric: MetricName, matchers: string): string[] {
  const { labels, help } = metrics[metric];
  return [...matchers.matchAll(/(\w+)(=~?)"([^"]*)"/g)].flatMap(([all, label = '', , value = '']) => {
    if (!(labels as readonly string[]).includes(label)) return [`${metric}: ${all}`];
    // The words of these labels stand in the description of the metric.
    const words = label === 'state' || label === 'outcome' ? value.split('|') : [];
    return words.filter((word) => !help.includes(`\`${word}\``)).map((word) => `${metric}: ${word}`);
  });
}

test('alerts and the Grafana dashboard query only metrics, labels and states that exist', () => {
  const queries = [...readAlerts().map(({ expr }) => expr), ...readBoardQueries()];
  expect(queries.length).toBeGreaterThan(20);
  expect(queries.flatMap(unknownIn)).toEqual([]);
  expect(unknownIn('sum by (pod) (arpeggio_workflow{state="x"}) + arpeggio_pool_slots{pod="a", state="idle"}')).toEqual(
    ['arpeggio_workflow', 'arpeggio_pool_slots: pod="a"', 'arpeggio_pool_slots: idle', 'pod'],
  );
});

test('each Prometheus alert has a section in the docs that says what it means, what to look at and what to do', () => {
  const [, ...sections] = readFileSync(join(root, 'docs/watch/alerts.md'), 'utf8').split(/^## /m);
  expect(sections.map((section) => section.split('\n')[0])).toEqual(readAlerts().map(({ alert }) => alert));
  for (const section of sections)
    expect(section.match(/^\*\*.*?\*\*/gm)).toEqual(['**Meaning.**', '**Diagnosis.**', '**Mitigation.**']);
});
