import { installNamespaceFlag, outputFlag } from '../shared-flags.ts';
import type { Subcommand } from '../subcommand.ts';

/**
 * Declares the subcommands of `kubectl arpeggio` for queues, pools and the installation, with their help. Each
 * implementation is loaded on demand.
 */
export const fleetCommands: readonly Subcommand[] = [
  {
    usage: 'queues [names...]',
    summary: 'show how many tasks are waiting in each queue, for how long, and why',
    options: [outputFlag],
    names: 'queue',
    load: async () => (await import('./queues.ts')).showQueues,
  },
  {
    usage: 'keys [queues...]',
    summary: 'show the busiest keys of queues with perKey, and how many duplicate calls unique has merged',
    options: [outputFlag],
    names: 'queue',
    load: async () => (await import('./keys.ts')).showKeys,
  },
  {
    usage: 'limits [names...]',
    summary: 'show which runs hold the permits of each limit, and which wait for one',
    options: [outputFlag],
    load: async () => (await import('./limits.ts')).showLimits,
  },
  {
    usage: 'pools [names...]',
    summary: 'show the pods of each pool, how busy they are, and which pool is too small',
    options: [outputFlag],
    names: 'pool',
    load: async () => (await import('./pools.ts')).showPools,
  },
  {
    usage: 'beat [pools...]',
    summary: 'show the entries of celery beat: last run, next run, and missed runs',
    options: [outputFlag],
    names: 'pool',
    load: async () => (await import('./beat.ts')).showBeat,
  },
  {
    usage: 'dead [action] [names...]',
    summary:
      'manage dead letters (failed or unreadable messages): dead list [queues], dead send [names], dead drop ' +
      '[names]',
    options: [
      ['--queue <name>', 'only dead letters of this queue'],
      ['--task <name>', 'only dead letters of this task'],
      ['--task-id <id>', 'only dead letters with this task id'],
      ['--reason <word>', 'only dead letters with this reason, such as Failed or Poison'],
      ['--release <id>', 'only the calls that this release of a pool has failed'],
      ['--all', 'send or drop all dead letters in the namespace'],
      ['--force', 'also send the calls whose errbacks have run'],
      outputFlag,
    ],
    load: async () => (await import('./dead-letters.ts')).handleDeadLetters,
  },
  {
    usage: 'leave',
    summary:
      'prepare to uninstall Arpeggio: make clients run canvases natively, wait for live runs, return scheduled ' +
      'and keyed messages to their queues, and list what the uninstall ends',
    options: [
      ['--timeout <duration>', 'how long to wait before naming the unfinished work and failing; default: 10m'],
      ['--undo', 'stay with Arpeggio: remove spec.leaving from the TaskQueues'],
    ],
    load: async () => (await import('./leave.ts')).leave,
  },
  {
    usage: 'top',
    summary: 'show the busiest pools, the fullest queues and the active runs on one screen',
    options: [],
    showsOperatorNotice: true,
    load: async () => (await import('./top.ts')).showTop,
  },
  {
    usage: 'doctor',
    summary:
      'check the installation, your permissions, and the queues, pools, schedules, templates and waiting runs ' +
      'of the namespace',
    options: [installNamespaceFlag, outputFlag],
    load: async () => (await import('../doctor/doctor.ts')).runDoctor,
  },
  {
    usage: 'dashboard',
    summary: 'open the dashboard in a browser, signed in with your token',
    options: [
      ['--serviceaccount <name>', 'sign in as this ServiceAccount of the namespace, for an hour'],
      ['--print', 'print the URL with the token instead of opening a browser'],
      installNamespaceFlag,
    ],
    load: async () => (await import('../dashboard/open-dashboard.ts')).openDashboard,
  },
];
