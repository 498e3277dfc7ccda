/**
 * The Prometheus metrics of cost accounting: the slot and GPU time of worker pods. Part of the table in `metrics.ts`.
 */
export const costMetrics = {
  arpeggio_cost_slot_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'pool', 'state'],
    help: 'The time of the slots of a pool, by who used it. `runs`: tasks of runs. `runs_idle`: a pod started or waited for a run. `plain_tasks`: other tasks. `unclaimed`: idle for nobody. `unknown`: notes of the worker are missing.',
  },
  arpeggio_cost_gpu_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'pool', 'state'],
    help: 'The same for GPUs and other devices. The five parts add up to the three of `arpeggio_pool_device_seconds`.',
  },
  arpeggio_cost_task_slot_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'task', 'state'],
    help: 'The time of slots by task name, of steps and plain tasks together. `running`: its attempts ran. `idle`: a pod started or waited for it as the step of a run.',
  },
  arpeggio_cost_task_gpu_seconds_total: {
    type: 'Counter',
    labels: ['namespace', 'task', 'state'],
    help: 'The same for GPUs and other devices.',
  },
} as const;
