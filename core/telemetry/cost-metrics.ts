/**
 * The Prometheus metrics of cost accounting: the slot and GPU time of worker pods. Part of the table in `metrics.ts`.
 */
export const costMetrics = {
  arpeggio_cost_slot_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'pool', 'state'],
    help:
      'Worker slot time of a pool, by use. `runs`: running tasks of Workflow or canvas runs. `runs_idle`: a pod ' +
      'was starting or idling for such a run. `plain_tasks`: running other tasks. `unclaimed`: idle, and not ' +
      'attributed to a run. `unknown`: task events from the worker are missing.',
  },
  arpeggio_cost_gpu_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'pool', 'state'],
    help:
      'Time of the GPUs and other devices of a pool, by use, with the same states as ' +
      '`arpeggio_cost_slot_seconds_total`. The five states add up to the same total as the three states of ' +
      '`arpeggio_pool_device_seconds`.',
  },
  arpeggio_cost_task_slot_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'task', 'state'],
    help:
      'Worker slot time by task name, including both steps of runs and standalone tasks. `running`: attempts of ' +
      'the task were running. `idle`: a pod was starting or idling for the task as a step of a run.',
  },
  arpeggio_cost_task_gpu_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'task', 'state'],
    help:
      'Time of GPUs and other devices by task name, with the same states as ' +
      '`arpeggio_cost_task_slot_seconds_total`.',
  },
} as const;
