// Generates docs/watch/metrics.md, the reference of the operator's Prometheus metrics, from
// `core/telemetry/metrics.ts`.
import { metricLabels, metrics } from '#core/telemetry/metrics.ts';
import { buildTable } from './markdown-table.ts';

const introduction = `With \`metrics.enabled\` of the [chart](../../charts/arpeggio/README.md), every pod of the operator serves its metrics for Prometheus at \`/metrics\`, port 8080. They name
namespaces, TaskQueues, WorkerPools and a limited number of task names, and never a single task, a pod or a Workflow.

\`\`\`
helm upgrade arpeggio charts/arpeggio -n arpeggio-system --reset-then-reuse-values --set metrics.enabled=true
kubectl -n arpeggio-system port-forward deployment/arpeggio-operator 8080 &
curl -s localhost:8080/metrics | grep ^arpeggio_
\`\`\`

Only the operator that leads reports queues, pools and workflows. When another one takes over, Prometheus has the gauges of both for a moment, so combine the pods
with \`max\`, not \`sum\`. Counters and histograms then begin anew; \`rate()\` and \`increase()\` understand that. The counters of a queue, a pool or a
namespace are there at 0 before their first event. Those of a task name begin with its first attempt, which \`increase()\` misses.

| To | Set |
| --- | --- |
| let the Prometheus Operator find the pods | \`metrics.serviceMonitor.enabled\`, or \`metrics.podMonitor.enabled\` |
| be warned | \`metrics.prometheusRule.enabled\`: [the alerts](alerts.md) |
| see tasks, queues, pools, Workflows and the operator in Grafana | \`metrics.grafanaDashboard.enabled\`, or import \`charts/arpeggio/files/grafana-dashboard.json\` |

If you configure Prometheus yourself, set \`honor_labels: true\` for these pods. Otherwise the label \`namespace\` is the operator's, and that of the queue is called
\`exported_namespace\`.

The operator also has the usual metrics of a Node program. \`nodejs_eventloop_lag_p99_seconds\` says how late it is with everything (20 ms are the measurement's own), and
\`process_resident_memory_bytes\` how much memory it uses.

## The board

![Fourteen panels of the board: queues, pools, Workflows and the operator](../images/board.png)

These are the answers of a Prometheus to the board's queries, during half an hour of \`npm run endure\` with a GPU pool beside it. Pods are killed and drained
all the time there, and the leader dies every six minutes. \`npm run board\` drew them, not Grafana, so colours and fonts differ in yours.

The board has further panels. Six show the ten task names with the highest rate, failures, retries, waiting time, running time, and running time compared with a day
before. Three show [what was used](cost.md) of GPUs and slots. The others show dead letters, the memory of Redis and pools at their limit.`;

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
    '<!-- Made by npm run generate from core/telemetry/metrics.ts; do not edit. -->',
    '# Metrics',
    introduction,
    '## All metrics',
    buildTable(['Name', 'Type', 'Labels', 'What it says'], rows),
    '## Labels',
    `${buildTable(['Label', 'Value'], labels)}\n`,
  ].join('\n\n');
}

/** Every metric with its labels, as they appear in queries. */
export function metricNames(): readonly string[] {
  return Object.entries(metrics).map(([name, { labels }]) => `${name}{${labels.join(',')}}`);
}
