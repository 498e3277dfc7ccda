// The table of all `kubectl arpeggio` subcommands, with their usage, help text and flags. Each implementation is
// imported lazily.
import { fleetCommands } from './fleet/fleet-commands.ts';
import { initFlags, isWorkloadReference } from './init/init-flags.ts';
import { noCacheFlag, outputFlag, parameterFlag, followFlags } from './shared-flags.ts';
import type { Subcommand } from './subcommand.ts';

const runCommands: readonly Subcommand[] = [
  {
    usage: 'get [names...]',
    summary: 'show runs: all in a table, one as a tree with the state of each step',
    options: [
      ['--search <words>', 'list only the runs with all these words in their title, tasks, name, state or message'],
      ['--by-shape', 'group runs with the same tasks, and show their count, failure rate and duration'],
      ['--waiting', 'only the runs that wait for a signal'],
      outputFlag,
    ],
    names: 'workflow',
    load: async () => (await import('./runs/get-runs.ts')).getRuns,
  },
  {
    usage: 'tree [names...]',
    summary: 'show a run, or the job that has a task with this id, as a tree with the state of each step',
    options: [outputFlag],
    names: 'workflow',
    load: async () => (await import('./runs/get-runs.ts')).showTrees,
  },
  {
    usage: 'why [names...]',
    summary:
      'explain what blocks a run, task/ID, queue/NAME, pool/NAME, schedule/NAME or template/NAME, and how to ' +
      'fix it',
    options: [outputFlag],
    names: 'workflow',
    load: async () => (await import('./runs/why-command.ts')).showWhy,
  },
  {
    usage: 'submit [file]',
    summary: 'check a file and run its Workflow, or run the WorkflowTemplate of that name, or schedule/NAME now',
    options: [
      ['-f, --filename <file>', 'the file, or - for stdin'],
      ['--name <name>', 'the Workflow to run, if the file has several; for a template, the name of the run'],
      parameterFlag,
      ['--generate-name', 'append a random suffix to the name, so that the file can be submitted repeatedly'],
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
    summary: 'print the logs of the tasks of a run or step, across pods, and the tracebacks of those that failed',
    options: [
      ['--failed', 'only the logs of tasks that failed'],
      ['-f, --follow', 'stream the logs until the run ends'],
      ['--all', 'also print lines without a task id, from all workers during the run'],
    ],
    names: 'workflow',
    load: async () => (await import('./logs/logs.ts')).showLogs,
  },
  {
    usage: 'result [name] [step]',
    summary: 'print what a run or one of its steps returned, as JSON',
    options: [
      outputFlag,
      ['--pass <number>', 'for a step in a repeat or a retried element: this pass, not the latest'],
    ],
    names: 'workflow',
    load: async () => (await import('./runs/result.ts')).showResult,
  },
];

const failures: Subcommand = {
  usage: 'failures [name]',
  summary: 'list the failed tasks and map items of a run with their errors, including allowed failures',
  options: [outputFlag],
  names: 'workflow',
  load: async () => (await import('./runs/show-failures.ts')).showFailures,
};

const compare: Subcommand = {
  usage: 'compare [name] [step-or-runs...]',
  summary:
    "show a table of a run's map with items and results, of several runs, or of the past runs of template/NAME or schedule/NAME",
  options: [
    ['--sort <column>', 'sort by this column, the highest value first'],
    ['--ascending', 'with --sort: the lowest value first'],
    ['--plot <column>', 'for runs: plot this number over time; default on a terminal: the first of the result'],
    outputFlag,
  ],
  names: 'workflow',
  load: async () => (await import('./runs/compare.ts')).compareValues,
};

const pull: Subcommand = {
  usage: 'pull [name]',
  summary: 'save a run and its results to a file, so that arpeggio run --from can continue or debug it locally',
  options: [['-f, --filename <file>', 'the file, or - for stdout; default: NAME.run.json']],
  names: 'workflow',
  load: async () => (await import('./runs/pull.ts')).pullRun,
};

const controlCommands: readonly Subcommand[] = [
  {
    usage: 'retry [names...]',
    summary: 'rerun the tasks that failed, were lost or were cancelled; successful tasks keep their results',
    options: [
      ['--items', 'also rerun map items whose failure was allowed, and then the steps after them'],
      ['--setup', 'restart an unfinished element from its first step if its own finally has run'],
      ['--deadline <duration>', 'the new deadline, measured from the first start of the run; none removes it'],
      ...followFlags,
      outputFlag,
    ],
    names: 'workflow',
    load: async () => (await import('./runs/control-commands.ts')).retryRuns,
  },
  {
    usage: 'resubmit [name]',
    summary: 'repeat a run from the start, as a new Workflow',
    options: [
      ['--name <name>', 'the name of the new Workflow; default: the old name with a random suffix'],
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
    summary: 'cancel runs: waiting tasks are removed from their queues, and running tasks are asked to stop',
    options: [
      ['--handlers', 'also end the link, linkError and finally tasks, and start no more of them'],
      ...followFlags,
      outputFlag,
    ],
    names: 'workflow',
    load: async () => (await import('./runs/control-commands.ts')).cancelRuns,
  },
  {
    usage: 'suspend [names...]',
    summary: 'stop sending the tasks of a run, or pause queue/NAME or pool/NAME',
    options: [],
    names: 'workflow',
    load: async () => (await import('./runs/control-commands.ts')).suspendObjects,
  },
  {
    usage: 'resume [names...]',
    summary: 'resume a suspended run, or a paused queue/NAME or pool/NAME',
    options: followFlags,
    names: 'workflow',
    load: async () => (await import('./runs/control-commands.ts')).resumeObjects,
  },
  {
    usage: 'signal [name] [signal] [value]',
    summary: 'give a value to the wait step of a run, as text or JSON; get --waiting lists such runs',
    options: [
      ['--note <text>', 'a comment that stays with the run, beside your name'],
      ['--fail <reason>', 'fail the step with SignalRejected, instead of giving a value'],
      ['--item <index>', 'for a step within a map: the index of the item, such as 3, or 3.0 within nested maps'],
      ['--pass <number>', 'for a step within repeat or retry: the pass that you mean; default: the current one'],
      ...followFlags,
    ],
    names: 'workflow',
    load: async () => (await import('./runs/signal.ts')).signalRun,
  },
  {
    usage: 'promote [names...]',
    summary: 'create a Workflow object for a CanvasRun (a Celery canvas whose run exists only in Redis)',
    options: [],
    load: async () => (await import('./runs/control-commands.ts')).promoteRuns,
  },
];

const tasks: Subcommand = {
  usage: 'tasks [view] [ids...]',
  summary:
    'inspect tasks from any client: tasks list, tasks waiting, tasks failures, tasks summary, tasks workers, ' +
    'tasks show ID, tasks drop [IDS]',
  options: [
    ['--task <name>', 'only tasks of this name'],
    ['--state <states>', 'only these states, such as running, scheduled or failed,lost; default: all but scheduled'],
    ['--queue <name>', 'only tasks of this queue'],
    ['--pod <name>', 'only tasks of this pod'],
    ['--pool <name>', 'only tasks of this pool'],
    ['--search <text>', 'only tasks with this text in name, id or error'],
    ['--since <time>', 'from this time on, such as 10m, 48h or 2027-01-31T08:00:00Z; default for summary: 1h'],
    ['--until <time>', 'up to this time'],
    ['--limit <number>', 'the maximum number of rows to list; default: 50'],
    ['--dry-run', 'only count what tasks drop would drop'],
    outputFlag,
  ],
  load: async () => (await import('./tasks/show-tasks.ts')).showTasks,
};

const cache: Subcommand = {
  usage: 'cache [action]',
  summary: 'list or delete cached task results: cache list, cache clear',
  options: [
    ['--task <name>', 'only cached results of this task'],
    ['--workflow <name>', 'only cached results that this Workflow produced'],
    ['--all', 'clear all cached results in the namespace'],
    outputFlag,
  ],
  load: async () => (await import('./fleet/cache.ts')).handleCache,
};

const init: Subcommand = {
  usage: 'init [image]',
  summary: 'print TaskQueues and WorkerPools for existing Celery workers, or for the app in an image',
  options: initFlags,
  runOffline: async (call) => {
    const { from } = call.options;
    if (typeof from !== 'string' || isWorkloadReference(from)) return undefined;
    const { manifests, instructions } = await (await import('./init/from/init-from.ts')).convertFile(call, from);
    call.terminal.err(instructions);
    return manifests;
  },
  load: async () => (await import('./init/init.ts')).initApp,
};

const canStop: Subcommand = {
  usage: 'can-stop [workload]',
  summary: 'fail unless ready pools run every process of deployment/NAME, and serve all its queues',
  options: [
    ['--pool <name...>', 'a pool that replaces the workers; may be repeated'],
    ['--accept <name...>', 'a process that may end, by its name in the answer; may be repeated'],
  ],
  load: async () => (await import('./init/from/can-stop.ts')).checkCanStop,
};

export const subcommands: readonly Subcommand[] = [
  init,
  canStop,
  ...runCommands,
  failures,
  compare,
  pull,
  ...controlCommands,
  tasks,
  cache,
  ...fleetCommands,
];
