/**
 * The Prometheus metrics of cost accounting: the time of pods' worker slots and GPUs. Part of the table in
 * `metrics.ts`.
 */
export const costMetrics = {
  arpeggio_cost_slot_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'pool', 'state'],
    help:
      'Worker time of a pool by use, summed over all slots (a slot runs one task at a time). `runs`: busy with ' +
      'tasks of Workflows or canvases. `runs_idle`: idle while the pod was starting for a Workflow or canvas, ' +
      'or waiting for its next task. `plain_tasks`: busy with standalone tasks. `unclaimed`: any other idle ' +
      "time. `unknown`: the worker's reports of its tasks are missing.",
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
      'Worker time by task name, summed over all slots (a slot runs one task at a time). `running`: the task ' +
      'was running, on its own or in a Workflow or canvas. `idle`: the pod ran nothing while it waited for ' +
      "this task. That is the pod's startup, the gap since the previous task of the same Workflow or canvas, " +
      'or time reserved by `autoscaling.startAhead`. Standalone tasks are never charged idle time.',
  },
  arpeggio_cost_task_gpu_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'task', 'state'],
    help:
      'Time of GPUs and other devices by task name, with the same states as ' +
      '`arpeggio_cost_task_slot_seconds_total`.',
  },
} as const;
