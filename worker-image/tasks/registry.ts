// Builds the worker's registry of tasks by name from the functions that the user's modules export, with the options
// that `task()` gave them, and detects duplicate names.
import { retryOptionsForInspect } from './auto-retry.ts';
import { exportedFunctionsOf, type ExportedFunction, type TaskModule } from './exported-functions.ts';
import { taskMetadataOf, type TaskFunction } from './task.ts';
import type { TaskInfo, TaskOptions } from './task-options.ts';
import { maxArgumentsOf, parametersOf } from './values/parameters.ts';

export interface RegisteredTask extends Pick<ExportedFunction, 'module' | 'holder'> {
  readonly info: TaskInfo;
  readonly call: TaskFunction;
  readonly options: TaskOptions;
  /** Set only in users' tests: the function takes any arguments, and keywords as one object after the others. */
  readonly isStub?: boolean;
}

/** The tasks of a worker, by name. */
export type Registry = ReadonlyMap<string, RegisteredTask>;

export class DuplicateTask extends Error {
  override readonly name = 'DuplicateTask';
}

/** A task, and whether its author chose this name explicitly. Where names collide, such a task replaces the others. */
interface Candidate {
  readonly task: RegisteredTask;
  readonly isMeant: boolean;
}

/**
 * Every function that a module exports is a task, and so is every function within an object that is its default export.
 * Throws `DuplicateTask` if two modules export the same name.
 */
export function registryOf(modules: readonly TaskModule[]): Registry {
  const functions = modules.flatMap(exportedFunctionsOf);
  const wrapped = functions.filter(({ value }) => taskMetadataOf(value).call !== value);
  const elsewhere = new Set(wrapped.flatMap(({ value }) => taskMetadataOf(value).options));
  const found = functions.flatMap((exported) => tasksOf(exported, elsewhere));
  const registry = new Map<string, RegisteredTask>();
  for (const { task } of found.filter(({ isMeant }) => isMeant)) {
    const { name } = task.info;
    const other = registry.get(name);
    if (other !== undefined && other.call !== task.call) {
      throw new DuplicateTask(
        `modules ${other.module} and ${task.module} both export a task ${name}; rename one or give it a name with task({ name })`,
      );
    }
    registry.set(name, task);
  }
  for (const { task } of found.filter(({ isMeant }) => !isMeant)) {
    const { name } = task.info;
    const other = registry.get(name);
    if (other === undefined) registry.set(name, task);
  }
  return registry;
}

/**
 * The tasks of one exported function. The function is one task for each `options` that `task` was called with. It is
 * also a task under its bare name, unless another function has that name. `elsewhere` contains the options of functions
 * that `task` returned and that are exported themselves: their tasks come from those exports.
 */
function tasksOf(exported: ExportedFunction, elsewhere: ReadonlySet<TaskOptions>): readonly Candidate[] {
  const { value, isFromDefaultExport } = exported;
  const { call, options: allOptions } = taskMetadataOf(value);
  const ownOptions = value === call ? allOptions.filter((options) => !elsewhere.has(options)) : allOptions;
  const explicit = ownOptions.map((options) => ({
    task: entryOf(exported, call, options),
    isMeant: !isFromDefaultExport || options.name !== undefined,
  }));
  if (value !== call) return explicit;
  return [...explicit, { task: entryOf(exported, call, {}), isMeant: allOptions.length === 0 && !isFromDefaultExport }];
}

function entryOf({ name, module, holder }: ExportedFunction, call: TaskFunction, options: TaskOptions): RegisteredTask {
  const parameters = options.parameters?.filter((each) => !each.startsWith('...')).length;
  const info: TaskInfo = {
    name: options.name ?? name,
    inline: options.inline === true,
    ownProcess: options.ownProcess,
    arity: parameters ?? Math.max(0, call.length - (options.bind === true ? 1 : 0)),
    trackStarted: options.trackStarted,
    timeLimit: options.timeLimit,
    softTimeLimit: options.softTimeLimit,
    rateLimit: options.rateLimit?.toString(),
    ignoreResult: options.ignoreResult,
    priority: options.priority,
    batching: batchingOf(call, options),
    retries: retryOptionsForInspect(options),
  };
  return { info, call, holder, options, module };
}

function batchingOf(call: TaskFunction, options: TaskOptions): TaskInfo['batching'] {
  const { batchSize: size, batchWait = 0, batchAcross: across = [], bind } = options;
  if (size === undefined) return undefined;
  return {
    size,
    waitMs: batchWait * 1_000,
    across,
    itemName: parametersOf(call, options)[bind === true ? 1 : 0]?.name,
  };
}

/** The info of a task with its `parameters`. A worker reads those only for keyword or surplus arguments. */
export function withParameters({ info, call, options }: RegisteredTask): TaskInfo {
  const parameters = parametersOf(call, options).filter(({ isRest }, at) => isRest || at > 0 || options.bind !== true);
  return { ...info, parameters, maxArguments: maxArgumentsOf(call, options) };
}
