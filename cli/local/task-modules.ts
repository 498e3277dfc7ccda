// Loads the user's TypeScript and JavaScript task modules (`--tasks`), to run them in `arpeggio run` or to list their
// tasks for `arpeggio check`.
import { existsSync } from 'node:fs';
import { url as debuggerUrl } from 'node:inspector';
import { delimiter, resolve } from 'node:path';
import { errorText } from '#core/base/error-text.ts';
import { InlineRunner } from '#worker/runtime/runners/inline-runner.ts';
import type { CallRunner, TaskInfos } from '#worker/runtime/runners/call-runner.ts';
import { openIsolatedRunner } from '#worker/runtime/runners/isolated-runner.ts';
import type { WorkerLog } from '#worker/runtime/worker-ports.ts';
import { describeError, type BackgroundError } from '#worker/tasks/errors/background-error.ts';
import { loadTasks } from '#worker/tasks/load-tasks.ts';
import { traceImports, type TaskImport } from '#worker/tasks/prepare/trace-imports.ts';
import type { TaskInfo } from '#worker/tasks/task-options.ts';
import { captureOutput, type OutputStream } from './captured-output.ts';
import { Unusable } from '../exit-code.ts';

export { taskModulesIn } from '#worker/tasks/load-tasks.ts';

/** The loaded tasks, and the runners that execute them in worker threads or inline. */
export interface TaskModules {
  readonly tasks: TaskInfos;
  readonly threads: CallRunner;
  readonly inline: CallRunner;
}

const MAX_LINES_OF_MODULES = 10;

/** The thread script is next to this file, both in the sources and in the built package. */
const threadUrl = new URL(
  import.meta.url.endsWith('.ts') ? './local-task-thread.ts' : './local-task-thread.mjs',
  import.meta.url,
);

/** Loads modules and folders of modules. Throws `Unusable` with the module's error. */
export async function openTaskModules(paths: readonly string[], log: WorkerLog): Promise<TaskModules> {
  const tasksPath = toTasksPath(paths);
  const onBackgroundError = (error: BackgroundError): void => logBackgroundError(log, error);
  const release = captureOutput(stderrWriter());
  try {
    const threads = await openIsolatedRunner({ url: threadUrl, tasksPath, onBackgroundError, log, logsOutput: true });
    // Under a debugger all tasks run inline, because breakpoints in the main thread work with every debugger.
    const isDebugged = debuggerUrl() !== undefined;
    const infos = threads.tasks.map((info) => (isDebugged ? { ...info, inline: true } : info));
    const hasInline = infos.some(({ inline }) => inline);
    // This process cannot restart as a worker does, so after an uncaught error its inline tasks move to threads.
    let isFaulty = false;
    const onInlineError = (error: BackgroundError): void => {
      onBackgroundError(error);
      isFaulty = !isDebugged;
    };
    const main = new InlineRunner(hasInline ? await loadTasks(tasksPath, onInlineError) : new Map(), onInlineError);
    const inline: CallRunner = {
      run: (call, support) => (isFaulty ? threads : main).run(call, support),
      close: () => main.close(),
    };
    return { tasks: new Map(infos.map((info) => [info.name, info])), threads, inline };
  } catch (error) {
    throw unusable(error);
  } finally {
    release();
  }
}

/**
 * Returns all tasks that the modules export. Throws `Unusable`. A module whose database is out of reach may
 * print errors without end, so this shows only their first lines.
 */
export async function readTaskInfos(paths: readonly string[]): Promise<readonly TaskInfo[]> {
  const release = captureOutput(stderrWriter(MAX_LINES_OF_MODULES));
  try {
    return await tasksInNewProcess(toTasksPath(paths));
  } catch (error) {
    throw unusable(error);
  } finally {
    release();
  }
}

/** Returns what the project's files import for the tasks, without running them. */
export async function readTaskImports(paths: readonly string[]): Promise<readonly TaskImport[]> {
  return (await traceImports({ tasksPath: toTasksPath(paths), fillsCache: false })).imports;
}

/** A process, because a module that is meant for `ownProcess` may not load in a thread. Its connections end with it. */
async function tasksInNewProcess(tasksPath: string): Promise<readonly TaskInfo[]> {
  const runner = await openIsolatedRunner({
    url: threadUrl,
    tasksPath,
    ownProcess: true,
    reportsParameters: true,
    onBackgroundError: (error) => {
      if (error.isInShutdown === true) console.error(`a shutdown hook failed: ${describeError(error)}`);
    },
  });
  await runner.close();
  return runner.tasks;
}

/** Sends what a module prints while it loads to stderr, because stdout is reserved for the result. */
function stderrWriter(maxLines = Infinity): (stream: OutputStream, line: string) => void {
  const write = process.stderr.write.bind(process.stderr);
  let lines = 0;
  return (_stream, line) => {
    lines += 1;
    if (lines <= maxLines) write(`${line}\n`);
    if (lines === maxLines + 1) write('(the task modules printed more, which arpeggio run shows)\n');
  };
}

function toTasksPath(paths: readonly string[]): string {
  for (const path of paths) {
    if (!existsSync(path)) throw new Unusable(`--tasks: ${path} does not exist; give a module or a folder of modules`);
  }
  return paths.map((path) => resolve(path)).join(delimiter);
}

function unusable(error: unknown): Unusable {
  if (error instanceof Unusable) return error;
  const message = errorText(error);
  return new Unusable(`--tasks: ${message.replace(/^ARPEGGIO_TASKS: /, '')}`);
}

/**
 * Logs an uncaught error that fails no task, because it came from a task module or from a task that had already ended.
 * The entry has the error's message and where it was thrown.
 */
function logBackgroundError(log: WorkerLog, error: BackgroundError): void {
  const { request, traceback, isInShutdown } = error;
  const [frame] = /^\s+at .*$/m.exec(traceback ?? '') ?? [];
  const at = frame === undefined ? {} : { at: frame.trim().slice('at '.length) };
  const taskFields = request === undefined ? {} : { task: request.task, taskId: request.id };
  const when = request === undefined ? 'uncaught error in a task module' : 'uncaught error after the task had ended';
  log.error({ ...taskFields, ...at }, `${isInShutdown ? 'a shutdown hook failed' : when}: ${describeError(error)}`);
}
