// The table of all `kubectl arpeggio` subcommands, with their usage, help text and flags. Each implementation is
// imported lazily.
import { fleetCommands } from './fleet/fleet-commands.ts';
import { initFlags } from './init/init-flags.ts';
import { noCacheFlag, outputFlag, parameterFlag, followFlags } from './shared-flags.ts';
import type { Subcommand } from './subcommand.ts';

const runCommands: readonly Subcommand[] = [
  {
    usage: 'get [names...]',
    summary: 'show runs: all in a table, one as a tree with the state of each step',
    options: [outputFlag],
    names: 'workflow',
    load: async () => (await import('./runs/get-runs.ts')).getRuns,
  },
  {
    usage: 'why [names...]',
    summary:
      'say all that holds up a run, task/ID, queue/NAME, pool/NAME, schedule/NAME or template/NAME, and what helps',
    options: [outputFlag],
    names: 'workflow',
    load: async () => (await import('./runs/why-command.ts')).showWhy,
  },
  {
    usage: 'submit [file]',
    summary: 'check a file and run its Workflow, or run the WorkflowTemplate of that name',
    options: [
      ['-f, --filename <file>', 'the file, or - for stdin'],
      ['--name <name>', 'the Workflow to run, where the file holds several; for a template, the name of the run'],
      parameterFlag,
      ['--generate-name', 'put letters behind its name, so that the file can run again and again'],
      noCacheFlag,
      ...followFlags,
      outputFlag,
    ],
    load: async () => (await import('./runs/submit.ts')).submitRun,
  },
  {
    usage: 'call [task]',
    summary: 'run one task as a Workflow, wait for it, and print its result as JSON',
    options: [
      ['-a, --args <json>', "its positional arguments, such as '[2, 3]'"],
      ['-k, --kwargs <json>', `its named arguments, such as '{"to": "ada"}'`],
      ...followFlags,
      outputFlag,
    ],
    load: async () => (await import('./runs/call-task.ts')).callTask,
  },
  {
    usage: 'watch [name]',
    summary: 'show a run until it ends; the exit code is its outcome',
    options: [],
    names: 'workflow',
    load: async () => (await import('./runs/watch-run.ts')).watchRun,
  },
  {
    usage: 'logs [name] [step]',
    summary: 'print what the tasks of a run or step wrote, across pods, and the tracebacks of those that failed',
    options: [
      ['--failed', 'only of tasks that failed'],
      ['-f, --follow', 'go on until the run ends'],
      ['--all', 'also lines that name no task, of all workers in that time'],
    ],
    names: 'workflow',
    load: async () => (await import('./logs/logs.ts')).showLogs,
  },
  {
    usage: 'result [name] [step]',
    summary: 'print what a run or one of its steps returned, as JSON',
    options: [outputFlag],
    names: 'workflow',
    load: async () => (await import('./runs/result.ts')).showResult,
  },
];

const failures: Subcommand = {
  usage: 'failures [name]',
  summary: 'list what failed in a run, item by item with its error, also where that was allowed',
  options: [outputFlag],
  names: 'workflow',
  load: async () => (await import('./runs/show-failures.ts')).showFailures,
};

const pull: Subcommand = {
  usage: 'pull [name]',
  summary: 'write a run with its results into a file; arpeggio run --from goes on from there, under a debugger too',
  options: [['-f, --filename <file>', 'the file, or - for stdout; default: NAME.run.json']],
  names: 'workflow',
  load: async () => (await import('./runs/pull.ts')).pullRun,
};

const controlCommands: readonly Subcommand[] = [
  {
    usage: 'retry [names...]',
    summary: 'run again what failed, was lost or was cancelled; what succeeded stays',
    options: [
      ['--items', 'also the items of maps whose failure was allowed, and then the steps after them'],
      ['--deadline <duration>', 'the new deadline, counted from the beginning; none removes it'],
      ...followFlags,
      outputFlag,
    ],
    names: 'workflow',
    load: async () => (await import('./runs/control-commands.ts')).retryRuns,
  },
  {
    usage: 'resubmit [name]',
    summary: 'run all of it again, as a new Workflow',
    options: [
      ['--name <name>', 'the name of the new one; default: the old name with new letters'],
      parameterFlag,
      noCacheFlag,
      ...followFlags,
      outputFlag,
    ],
    names: 'workflow',
    load: async () => (await import('./runs/submit.ts')).resubmitRun,
  },
  {
    usage: 'cancel [names...]',
    summary: 'end runs: what waits is withdrawn, what runs is asked to stop',
    options: [...followFlags, outputFlag],
    names: 'workflow',
    load: async () => (await import('./runs/control-commands.ts')).cancelRuns,
  },
  {
    usage: 'suspend [names...]',
    summary: 'send nothing more of a run; pause queue/NAME or pool/NAME',
    options: [],
    names: 'workflow',
    load: async () => (await import('./runs/control-commands.ts')).suspendObjects,
  },
  {
    usage: 'resume [names...]',
    summary: 'let a suspended run or a paused queue/NAME or pool/NAME go on',
    options: followFlags,
    names: 'workflow',
    load: async () => (await import('./runs/control-commands.ts')).resumeObjects,
  },
  {
    usage: 'promote [names...]',
    summary: 'create the Workflow of a canvas that runs in Redis without one',
    options: [],
    load: async () => (await import('./runs/control-commands.ts')).promoteRuns,
  },
];

const tasks: Subcommand = {
  usage: 'tasks [view] [ids...]',
  summary:
    'tasks of any client: tasks list, tasks waiting, tasks failures, tasks summary, tasks workers, tasks show ID, tasks drop [IDS]',
  options: [
    ['--task <name>', 'only tasks of this name'],
    ['--state <states>', 'only these, such as running, scheduled or failed,lost; default: all but scheduled'],
    ['--queue <name>', 'only those of this queue'],
    ['--pod <name>', 'only those of this pod'],
    ['--pool <name>', 'only those of this pool'],
    ['--search <text>', 'only those with this text in name, id or error'],
    ['--since <time>', 'from this time on, such as 10m, 48h or 2027-01-31T08:00:00Z; default for summary: 1h'],
    ['--until <time>', 'up to this time'],
    ['--limit <number>', 'how many a list shows; default: 50'],
    ['--dry-run', 'only count what tasks drop would drop'],
    outputFlag,
  ],
  load: async () => (await import('./tasks/show-tasks.ts')).showTasks,
};

const cache: Subcommand = {
  usage: 'cache [action]',
  summary: 'the results that tasks with cache have left: cache list, cache clear',
  options: [
    ['--task <name>', 'only those of this task'],
    ['--workflow <name>', 'only those that this Workflow made'],
    ['--all', 'clear all of the namespace'],
    outputFlag,
  ],
  load: async () => (await import('./fleet/cache.ts')).handleCache,
};

const init: Subcommand = {
  usage: 'init [image]',
  summary: 'run an image once, ask its Celery app, and print TaskQueues and WorkerPools for it',
  options: initFlags,
  load: async () => (await import('./init/init.ts')).initApp,
};

export const subcommands: readonly Subcommand[] = [
  init,
  ...runCommands,
  failures,
  pull,
  ...controlCommands,
  tasks,
  cache,
  ...fleetCommands,
];
