// Explains why a user's task module could not be loaded: the file and line, the error, and advice.
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';

/** A task module cannot be loaded. The message says which one, where in it, why, and what to do. */
export class ModuleUnusable extends Error {
  override readonly name = 'ModuleUnusable';
}

/** The files that Node can run. */
const runnable = /\.[cm]?[jt]s$/;

/** Throws `ModuleUnusable` for a file that Node would not run, or would not load as a module. */
export function assertRunnable(file: string): void {
  if (runnable.test(file)) return;
  const advice = file.endsWith('.py')
    ? 'tasks in Python run on Celery workers'
    : 'give a task module that ends in .ts, .mts, .js or .mjs, or a folder of them';
  throw new ModuleUnusable(`${file} is neither TypeScript nor JavaScript; ${advice}`);
}

/** Explains an error that was thrown while a module was loaded, for the author of the module. */
export function moduleError(file: string, thrown: unknown): ModuleUnusable {
  if (thrown instanceof ModuleUnusable) return thrown;
  if (!(thrown instanceof Error)) return new ModuleUnusable(`${file} threw ${String(thrown)}`);
  const text = `${sourceLocationIn(thrown) ?? file}: ${thrown.name}: ${thrown.message}${adviceFor(thrown)}`;
  return new ModuleUnusable(text, { cause: thrown });
}

/**
 * The folder of this program's own files, in the sources and in the bundle. These files are in the stack of every
 * module that they load.
 */
const ownFolder = dirname(fileURLToPath(import.meta.url));

/**
 * Finds `file:line` in the stack of an error. The stack of a syntax error begins with it. For all other errors it is in
 * the first frame of the user's code.
 */
function sourceLocationIn({ stack = '' }: Error): string | undefined {
  const [first = '', ...others] = stack.split('\n');
  const locations = [
    /^(?:file:\/\/)?(\/.*:\d+)$/.exec(first)?.[1],
    ...others.map((line) => /^\s+at (?:.* \()?(?:file:\/\/)?(\/.*?:\d+)(?::\d+)?\)?$/.exec(line)?.[1]),
  ];
  return locations.find((location) => location !== undefined && dirname(location) !== ownFolder);
}

function adviceFor({ code }: NodeJS.ErrnoException): string {
  if (code === 'ERR_UNSUPPORTED_TYPESCRIPT_SYNTAX')
    return (
      '; Node only strips types, and does not compile TypeScript syntax: write a constant object in place of an ' +
      'enum, assign parameter properties yourself, or use compiled JavaScript'
    );
  if (code === 'ERR_UNKNOWN_FILE_EXTENSION')
    return `; Node ${process.version} cannot run TypeScript: use 22.18 or newer`;
  return '';
}
