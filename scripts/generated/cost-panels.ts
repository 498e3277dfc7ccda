// The panels in the Cost row of the Grafana dashboard (`grafana-dashboard.ts`): GPU and slot hours by namespace and task.

/** `namespaceMatcher` is the PromQL matcher for the selected namespaces. */
export function costPanels(namespaceMatcher: string) {
  // Idle time is charged in steps, so a rate over a short window would be jumpy.
  const hoursOf = (counter: string, labels: string): string =>
    `sum by (${labels}) (increase(arpeggio_cost_${counter}_seconds_total{${namespaceMatcher}}[1h])) / 3600`;
  const panel = (title: string, expression: string, legend: string) =>
    ({
      title,
      description: 'Hours used during the last hour.',
      unit: 'short',
      queries: [[expression, legend]],
    }) as const;
  return [
    panel('GPU hours by namespace and state', hoursOf('gpu', 'namespace, state'), '{{namespace}} {{state}}'),
    panel('Worker slot hours by namespace and state', hoursOf('slot', 'namespace, state'), '{{namespace}} {{state}}'),
    panel(
      'GPU hours of the ten costliest tasks, running and idle',
      `topk(10, ${hoursOf('task_gpu', 'namespace, task, state')})`,
      '{{namespace}}/{{task}} {{state}}',
    ),
  ];
}
