// The `arpeggio run` command: runs a Workflow from a file without a cluster. It validates the file, loads the
// TypeScript and Python tasks, starts an in-process engine and workers, shows progress, and reports the outcome.
import { availableParallelism } from 'node:os';
import { routedQueueOf } from '../check/routed-queue.ts';
import { checkManifests, type CheckResult, type CheckedWorkflow } from '../check/check-manifests.ts';
import { missingFromModules, type KnownTasks } from '../check/check-tasks.ts';
import { showFindings } from '../check/show-findings.ts';
import { valueWarningsOf } from '../check/value-warnings.ts';
import { routeUncaughtErrors } from '#worker/tasks/uncaught.ts';
import { systemClock } from '#io/system-clock.ts';
import type { RunCommand } from '../parse-command.ts';
import { exitCodes, Unusable, type ExitCode } from '../exit-code.ts';
import { graphOf } from '#core/runs/canvas/graph-element.ts';
import type { WorkerLog } from '#worker/runtime/worker-ports.ts';
import { current } from '#worker/tasks/context.ts';
import { withExactNumbers } from '../manifest/exact-numbers.ts';
import { errorsWithRelatedWarnings, hasErrors, sortFindings } from '../manifest/finding.ts';
import type { Manifest } from '../manifest/manifest.ts';
import { parseManifests } from '../manifest/parse-manifests.ts';
import { maxPulledRunBytes } from '../manifest/file-sizes.ts';
import { readSource } from '../manifest/read-source.ts';
import { LineDisplay } from '../show/line-display.ts';
import { formatLogLine, type LogEntry } from '../show/log-line.ts';
import { quietDisplay } from '../show/quiet-display.ts';
import type { RunDisplay, RunSnapshot } from '../show/run-display.ts';
import { shownStates } from '../show/shown-state.ts';
import type { Terminal } from '../show/terminal.ts';
import { TreeDisplay } from '../show/tree-display.ts';
import { PausableDisplay } from '../show/pausable-display.ts';
import { RunCanceller } from './run-canceller.ts';
import { captureOutput } from './captured-output.ts';
import { chooseWorkflow } from './choose-workflow.ts';
import { describeScheduledTime } from './scheduled-time.ts';
import { LocalCost } from './local-cost.ts';
import { LocalQueues } from './local-queues.ts';
import { readLocalRelease } from './local-release.ts';
import { LocalRun } from './local-run.ts';
import { LocalWorkers } from './local-workers.ts';
import { parsePulledRun, type ParsedPulledRun } from './pulled-run.ts';
import { splitTaskSources, type TaskSources } from './python/select-python.ts';
import type { JobBegin } from './python/python-job.ts';
import { queueNamesIn } from './queue-names.ts';
import { RunClock } from './run-clock.ts';
import { reportRunOutcome } from './run-report.ts';
import { RunSignals } from './run-signals.ts';
import { assertValidAnswers } from './local-signals.ts';
import { openTaskModules } from './task-modules.ts';
import { withCacheFile, type LocalCache } from './local-cache.ts';

const realServicesWarning =
  "arpeggio: this run does not use the app's broker or result backend, but its tasks do use the real database " +
  'and all other services.';

/** A validated Workflow from a file, with the TaskQueues of that file. */
interface PreparedRun {
  readonly workflow: CheckedWorkflow;
  readonly queues: readonly Manifest[];
  readonly results: ParsedPulledRun['results'] | undefined;
}

/** A mutable holder for the run and its display. The log is created before the run, and reads both from here later. */
interface RunRef {
  display: RunDisplay;
  run?: LocalRun;
  signals?: RunSignals;
}

interface Session {
  readonly command: RunCommand;
  readonly terminal: Terminal;
  readonly workflow: CheckedWorkflow;
  readonly queues: LocalQueues;
  readonly workers: LocalWorkers;
  readonly clock: RunClock;
  readonly cost: LocalCost;
  readonly stage: RunRef;
}

/** Runs `arpeggio run`. Throws `Unusable` if the run could not be started. */
export function executeRunCommand(command: RunCommand, terminal: Terminal): Promise<ExitCode> {
  return withCacheFile(command.cacheFile, (cache) => runWith(cache, command, terminal));
}

async function runWith(cache: LocalCache, command: RunCommand, terminal: Terminal): Promise<ExitCode> {
  const prepared = await prepare(command, terminal);
  if (prepared === undefined) return exitCodes.Unusable;
  const { workflow, results } = prepared;
  const stage: RunRef = { display: createImportDisplay(command, terminal) };
  const log = taskLog(
    (entry) => stage.display.log(entry),
    (taskId) => stage.run?.locateTask(taskId).path,
  );
  routeUncaughtErrors();
  const cost = new LocalCost();
  const clock = new RunClock();
  const sources = tasksOf(command);
  const { modules: paths, python: choice } = sources;
  const loaded = paths.length === 0 ? undefined : await openTaskModules(paths, log);
  const queues = queuesOf(prepared, (task) => choice !== undefined && loaded?.tasks.has(task) !== true);
  const workers = await LocalWorkers.open({
    choice,
    queues,
    results,
    cache,
    releases: command.cacheFile === undefined ? undefined : await readLocalRelease(sources, results !== undefined),
    clock,
    cost,
    log,
    modules: loaded && cost.withMetering(loaded),
    concurrency: command.concurrency ?? availableParallelism(),
    stopsAtExceptions: command.stopsAtExceptions === true,
    yieldTerminal: (task) => yieldTerminal({ stage, clock, terminal }, task),
  });
  let release = (): void => undefined;
  try {
    const missing = choice === undefined ? missingFromModules : 'the Celery app does not have';
    if (lacksTasks(workflow, { known: await workers.readTasks(), severity: 'error', missing }, terminal))
      return exitCodes.Unusable;
    if (choice !== undefined && !command.isQuiet) terminal.err(`${terminal.style('yellow', realServicesWarning)}\n`);
    release = captureOutput((stream, line) => log[stream === 'stdout' ? 'info' : 'warn']({}, line));
    return await runToEnd({ command, terminal, workflow, queues, workers, clock, cost, stage });
  } finally {
    stage.display.end();
    stage.display = createImportDisplay(command, terminal);
    release();
    await workers.close();
  }
}

async function runToEnd(session: Session): Promise<ExitCode> {
  const { command, terminal, workflow, queues, workers, clock, cost, stage } = session;
  const ended = Promise.withResolvers<undefined>();
  const onChange = (): void => {
    stage.display.show();
    stage.signals?.check();
    if (stage.run?.hasEnded === true) ended.resolve(undefined);
  };
  const run = await LocalRun.begin({ local: workers.local, queues, workflow, nowMs: clock.nowMs, onChange });
  const shown = { terminal, workflow, see: () => snapshotOf(run) };
  const display = new PausableDisplay(() => createRunDisplay(command, shown), terminal.isLive);
  const asking = { terminal, display, yieldTerminal: () => yieldTerminal(session, undefined) };
  const signals = new RunSignals({ ...asking, run, answers: command.signals ?? [] });
  Object.assign(stage, { run, display, signals });
  const onCancel = (): void => {
    signals.stop();
    workers.python?.revokeSent();
  };
  const cancelling = new RunCanceller({ run, display, terminal, timeoutMs: command.timeoutMs, onCancel });
  workers.start();
  onChange();
  const pythonError = await workers.waitUntilDone(ended.promise, (text) => display.say(text));
  signals.stop();
  display.end();
  cancelling.end();
  if (pythonError !== undefined) {
    terminal.err(`arpeggio: ${pythonError}\n`);
    return exitCodes.Failed;
  }
  const failureDetailsOf = (taskId: string): string | undefined => workers.python?.failureDetailsOf(taskId);
  return reportRunOutcome(run, {
    command,
    terminal,
    workflow,
    cost,
    cancelledBy: cancelling.exitCode,
    failureDetailsOf,
  });
}

/** Hands the terminal to a prompt, such as a debugger's, and pauses the clock of the run until it is taken back. */
async function yieldTerminal(
  { stage, clock, terminal }: Pick<Session, 'stage' | 'clock' | 'terminal'>,
  task: JobBegin | undefined,
): Promise<() => void> {
  const resumeClock = clock.pause();
  const display = stage.display instanceof PausableDisplay ? stage.display : undefined;
  await display?.pause();
  if (task !== undefined) {
    const path = stage.run?.locateTask(task.stepId ?? task.id).path ?? '';
    const message = 'has stopped in the debugger; enter c to continue';
    terminal.err(`${formatLogLine({ level: 'warn', message, task: task.task, path, fields: {} }, terminal)}\n`);
  }
  return () => {
    resumeClock();
    display?.resume();
  };
}

async function prepare(command: RunCommand, terminal: Terminal): Promise<PreparedRun | undefined> {
  const file = await readSource(command.file, command.isPulled && maxPulledRunBytes);
  const pulled = command.isPulled === true ? parsePulledRun(file) : undefined;
  const { manifests, findings } = parseManifests(pulled?.source ?? file);
  const before = checkManifests(manifests.map(withExactNumbers));
  const unreadable = sortFindings([...findings, ...before.findings]);
  if (hasErrors(unreadable)) {
    showFindings(errorsWithRelatedWarnings(unreadable), terminal);
    return undefined;
  }
  const workflow = workflowToRun(before, command, terminal);
  showFindings(valueWarningsOf(workflow.manifest, before), terminal);
  return { workflow: withNoCacheFlag(workflow, command), queues: before.queues, results: pulled?.results };
}

function tasksOf(command: RunCommand): TaskSources {
  if (command.tasks.length === 0 && command.app === undefined)
    throw new Unusable(
      'arpeggio run needs --tasks MODULE (the module that defines the task functions), or --app MODULE for a ' +
        'Celery app',
    );
  const split = splitTaskSources(command);
  if (split.python === undefined && command.stopsAtExceptions === true)
    throw new Unusable('--pdb is for tasks in Python; for TypeScript, run node --inspect-brk $(which arpeggio) run …');
  return split;
}

function lacksTasks({ template, manifest }: CheckedWorkflow, tasks: KnownTasks, terminal: Terminal): boolean {
  const { findings } = checkManifests([template ?? manifest], tasks);
  if (hasErrors(findings)) showFindings(errorsWithRelatedWarnings(findings), terminal);
  return hasErrors(findings);
}

function workflowToRun(checked: CheckResult, command: RunCommand, terminal: Terminal): CheckedWorkflow {
  const firing = { at: command.at, nowMs: systemClock.nowMs(), option: '--at' };
  const workflow = chooseWorkflow(checked, { ...command, option: '--name ', firing });
  const { name } = workflow.manifest;
  if (workflow.spec.suspend === true)
    throw new Unusable(`Workflow ${name} has suspend: true, but a local run cannot be resumed; remove that field`);
  assertValidAnswers(workflow.spec, command.signals ?? []);
  if (workflow.firing !== undefined && !command.isQuiet)
    terminal.err(`${describeScheduledTime(name, workflow.firing)}\n`);
  return workflow;
}

function withNoCacheFlag(workflow: CheckedWorkflow, { noCache }: RunCommand): CheckedWorkflow {
  return noCache === true ? { ...workflow, spec: { ...workflow.spec, noCache } } : workflow;
}

function queuesOf({ queues, workflow: { spec } }: PreparedRun, isPython: (task: string) => boolean): LocalQueues {
  return new LocalQueues(queues.map(routedQueueOf), queueNamesIn(spec), spec.defaultQueue, isPython);
}

/** The display for what an app writes while it is imported or shuts down, when there is no run to show. */
function createImportDisplay({ isQuiet }: RunCommand, terminal: Terminal): RunDisplay {
  const quiet = quietDisplay(terminal);
  return isQuiet ? quiet : { ...quiet, log: (entry) => quiet.say(formatLogLine(entry, terminal)) };
}

function createRunDisplay(
  { isQuiet }: RunCommand,
  {
    terminal,
    workflow,
    see,
  }: { readonly terminal: Terminal; readonly workflow: CheckedWorkflow; readonly see: () => RunSnapshot },
): RunDisplay {
  if (isQuiet) return quietDisplay(terminal);
  const graph = graphOf(workflow.spec);
  if (terminal.isLive) return new TreeDisplay({ terminal, title: workflow.manifest.name, graph, see });
  return new LineDisplay({ terminal, graph, see, nowMs: systemClock.nowMs });
}

function snapshotOf(run: LocalRun): RunSnapshot {
  const status = run.status();
  return { status, states: shownStates(run.elementRows(), status) };
}

type Write = (fields: object, message: string) => void;

/**
 * Creates the logger of the local worker, which labels each entry with the task that wrote it and that task's path in
 * the spec. For a task in a thread, the worker passes the task's name and id as fields. For an inline task they come
 * from the task context.
 */
function taskLog(
  onEntry: (entry: LogEntry) => void,
  pathOf: (taskId: string) => string | undefined,
): Record<'debug' | 'info' | 'warn' | 'error', Write> & WorkerLog {
  const write =
    (level: LogEntry['level']): Write =>
    (given, message) => {
      const { task, taskId, ...fields } = { ...inlineTask(), ...(given as Record<string, unknown>) };
      const path = typeof taskId === 'string' ? pathOf(taskId) : undefined;
      onEntry({
        level,
        message,
        fields: typeof taskId === 'string' && task === undefined ? { taskId, ...fields } : fields,
        ...(typeof task === 'string' ? { task } : {}),
        ...(path === undefined ? {} : { path }),
      });
    };
  return { debug: () => undefined, info: write('info'), warn: write('warn'), error: write('error') };
}

function inlineTask(): { readonly task?: string; readonly taskId?: string } {
  try {
    const { task, id } = current().request;
    return { task, taskId: id };
  } catch {
    return {};
  }
}
