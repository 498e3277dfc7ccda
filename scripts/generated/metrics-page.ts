// Generates docs/watch/metrics.md, the reference of the operator's Prometheus metrics, from
// `core/reports/telemetry/metrics.ts`.
import { metricLabels, metrics } from '#core/reports/telemetry/metrics.ts';
import { buildTable } from './markdown-table.ts';

const introduction = `With \`metrics.enabled\` of the [chart](../../charts/arpeggio/README.md), every pod of the operator serves its metrics for Prometheus at \`/metrics\`, port 8080.

\`\`\`
helm upgrade arpeggio charts/arpeggio -n arpeggio-system --reset-then-reuse-values --set metrics.enabled=true
kubectl -n arpeggio-system port-forward deployment/arpeggio-operator 8080 &
curl -s localhost:8080/metrics | grep ^arpeggio_
\`\`\`

Only the leader reports queues, pools and Workflows. After a change of leader, Prometheus has the gauges of both for a moment, so combine the pods
with \`max\`, not \`sum\`. The counters of a task name appear with its first attempt, so \`increase()\` misses that attempt.

| To | Set |
| --- | --- |
| let the Prometheus Operator find the pods | \`metrics.serviceMonitor.enabled\`, or \`metrics.podMonitor.enabled\` |
| get alerts | \`metrics.prometheusRule.enabled\`: [the alerts](alerts.md) |
| see tasks, queues, pools, Workflows and the operator in Grafana | \`metrics.grafanaDashboard.enabled\`, or import \`charts/arpeggio/files/grafana-dashboard.json\` |

If you configure Prometheus yourself, set \`honor_labels: true\` for these pods. Otherwise the label \`namespace\` is the operator's, and the queue's namespace is in the label
\`exported_namespace\`.

The operator also exports the standard Node.js metrics.

## The board

![Panels of the Grafana dashboard: tasks, queues, pools, Workflows, cost and the operator](../images/board.png)

The image shows the panels under a test load, with simulated GPUs. \`npm run board\` drew them, so colours and fonts differ in Grafana.`;

/** Returns the page as Markdown. */
export function buildMetricsPage(): string {
  const rows = Object.entries(metrics).map(([name, { type, labels, help }]) => [
    `\`${name}\``,
    type.toLowerCase(),
    labels.map((label) => `\`${label}\``).join(', '),
    help,
  ]);
  const labels = Object.entries(metricLabels).map(([name, meaning]) => [`\`${name}\``, meaning]);
  return [
    '<!-- Made by npm run generate from core/reports/telemetry/metrics.ts; do not edit. -->',
    '# Metrics',
    introduction,
    '## All metrics',
    buildTable(['Name', 'Type', 'Labels', 'Description'], rows),
    '## Labels',
    `${buildTable(['Label', 'Value'], labels)}\n`,
  ].join('\n\n');
}

/** Every metric with its labels, as they appear in queries. */
export function metricNames(): readonly string[] {
  return Object.entries(metrics).map(([name, { labels }]) => `${name}{${labels.join(',')}}`);
}
