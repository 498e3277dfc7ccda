// Finds and imports the user's task modules, and builds the registry of their tasks.
import { readdirSync, statSync } from 'node:fs';
import { basename, delimiter, dirname, join, parse, relative, resolve } from 'node:path';
import { runWithOrigin } from './context.ts';
import type { BackgroundError } from './errors/background-error.ts';
import { assertRunnable, moduleError, ModuleUnusable, withDeepStacks } from './module-error.ts';
import { isTypeScript } from './loader/module-format.ts';
import { importModule, metadataWarnings, prepareToLoad } from './loader/module-hooks.ts';
import { toRaisedError } from './errors/to-celery-exception.ts';
import { exportedFunctionsOf, isClass, type TaskModule } from './exported-functions.ts';
import { registryOf, type Registry } from './registry.ts';

const MAX_DEPTH = 5;
/** The names of task modules in a folder. Other files are loaded only if a task module imports them. */
const taskModule = /(^|[.-])tasks\.([cm]?[jt]s|[jt]sx)$/;
/** A file with another extension counts only in a folder without these, because it may be a page or a build script. */
const usualExtension = /\.m?[jt]s$/;

export class TasksNotFound extends Error {
  override readonly name = 'TasksNotFound';
}

/**
 * Loads the task modules at a path, or at several paths with `:` between them. A path is a file, or a folder. In a
 * folder these are all files `tasks.ts` and `*-tasks.ts` (or another extension of TypeScript or JavaScript), five
 * levels deep. Throws `TasksNotFound`, `CompilerNeeded`, `DuplicateTask` or `ModuleUnusable`. After
 * `routeUncaughtErrors`, `onBackgroundError` receives the uncaught errors of code that a module runs by itself, while it
 * is loaded and later.
 */
export async function loadTasks(
  path: string,
  onBackgroundError: (error: BackgroundError) => void = () => undefined,
): Promise<Registry> {
  const files = taskFilesAt(path);
  await prepareToLoad(files);
  const load = async (file: string) => {
    const name = basename(file).replace(/\.\w+$/, '');
    const takeError = (error: unknown): void =>
      onBackgroundError({ request: undefined, ...toRaisedError(error, name) });
    return { name, exports: await runWithOrigin({ takeError }, () => exportsOf(file)) };
  };
  const loaded = await withDeepStacks(() => Promise.allSettled(files.map(load)));
  const modules = valuesOrThrow(loaded);
  for (const warning of [...modules.flatMap(methodWarningsOf), ...metadataWarnings()]) console.warn(warning);
  return registryOf(modules);
}

/** The files that `loadTasks` would load. */
export function taskFilesAt(path: string): readonly string[] {
  const files = path.split(delimiter).flatMap((each) => filesAt(resolve(each)));
  for (const file of files) assertRunnable(file);
  return files;
}

/** Throws the errors of all modules together, so that nobody has to fix one to learn of the next. */
function valuesOrThrow<T>(loaded: readonly PromiseSettledResult<T>[]): readonly T[] {
  const errors = loaded.flatMap((each) => (each.status === 'rejected' ? [each.reason as Error] : []));
  const messages = new Set(errors.map(({ message }) => message));
  if (errors.length > 0) for (const warning of metadataWarnings()) messages.add(warning);
  if (messages.size > 1) throw new ModuleUnusable([...messages].join('\n'), { cause: errors[0] });
  if (errors[0] !== undefined) throw errors[0];
  return loaded.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
}

/** Imports one module in this thread, compiled like a project that Node cannot load by itself. */
export async function importCompiled(file: string): Promise<object> {
  assertRunnable(file);
  await prepareToLoad([file], true);
  return withDeepStacks(() => exportsOf(file));
}

async function exportsOf(file: string): Promise<object> {
  try {
    return await importModule(file);
  } catch (error) {
    throw moduleError(file, error);
  }
}

function filesAt(path: string): readonly string[] {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) throw new TasksNotFound(`ARPEGGIO_TASKS: ${path} does not exist`);
  if (found.isFile()) return [path];
  const files = taskModulesIn(path);
  if (files.length > 0) return files;
  throw new TasksNotFound(`ARPEGGIO_TASKS: no tasks.ts and no *-tasks.ts (or .js, .mjs, .mts) in ${path}`);
}

/** Whether a file is the compiled form of another task module. */
function isCopyOf(file: string, other: string, folder: string): boolean {
  const isOutput = /(^|\/)(dist|build|out)\/.*js$/.test(relative(folder, file));
  return isOutput && isTypeScript(other) && parse(file).name === parse(other).name && dirname(file) !== dirname(other);
}

/** The task modules of a folder that `loadTasks` would load. */
export function taskModulesIn(folder: string): readonly string[] {
  const all = search(folder, 0);
  const usual = all.filter((file) => usualExtension.test(file));
  const files = usual.length > 0 ? usual : all;
  return files.filter((file) => !files.some((other) => isCopyOf(file, other, folder)));
}

function search(folder: string, depth: number): readonly string[] {
  if (depth > MAX_DEPTH) return [];
  const entries = readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
  return entries.flatMap((entry) => {
    const path = join(folder, entry.name);
    // A mounted ConfigMap shows its files as links, and a second time in a hidden folder.
    if (entry.name.startsWith('.') || /^(node_modules|__tests__|__mocks__)$/.test(entry.name)) return [];
    const isFolder = entry.isDirectory() || (entry.isSymbolicLink() && statSync(path).isDirectory());
    if (isFolder) return search(path, depth + 1);
    return taskModule.test(entry.name) ? [path] : [];
  });
}

/**
 * Returns warnings for a task module that exports no task, but has methods of a class or an object that its author may
 * have meant as tasks. A message cannot call those.
 */
export function methodWarningsOf(module: TaskModule): readonly string[] {
  if (exportedFunctionsOf(module).length > 0) return [];
  const { 'module.exports': _same, ...exports } = module.exports as Readonly<Record<string, unknown>>;
  return Object.entries(exports).flatMap(([name, value]) => {
    const [first] = methodsOf(value);
    if (first === undefined) return [];
    const holder = isClass(value) ? (value as { readonly name: string }).name || name : name;
    const kind = isClass(value) ? 'the class ' : '';
    return `module ${module.name} exports no task: ${first} is a method of ${kind}${holder}; export it as a function of its own: export const ${first} = (...args) => ${holder}.${first}(...args)`;
  });
}

function methodsOf(value: unknown): readonly string[] {
  if (isClass(value)) return functionNames(value as object);
  if (typeof value !== 'object' || value === null) return [];
  const kind: unknown = Object.getPrototypeOf(value);
  const inherited = kind === Object.prototype || kind === null ? [] : functionNames(kind as object);
  return [...functionNames(value), ...inherited];
}

function functionNames(holder: object): readonly string[] {
  const all = Object.entries(Object.getOwnPropertyDescriptors(holder));
  return all.filter(([name, { value }]) => name !== 'constructor' && typeof value === 'function').map(([name]) => name);
}
