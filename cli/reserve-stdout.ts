// Reserves stdout for the result of `arpeggio run`, by redirecting everything that tasks print to stderr.
import { existsSync, writeSync } from 'node:fs';
import { url as debuggerUrl } from 'node:inspector';

/**
 * The file descriptor of the original stdout. Tasks can write to descriptor 1 in ways that JavaScript cannot intercept,
 * such as `fs.writeSync(1, …)` or a child with `stdio: "inherit"`. So the process re-executes itself with the original
 * stdout at this descriptor, and stderr at 1. That needs a shell, because Node duplicates descriptors only for child
 * processes.
 */
const resultDescriptor = 3;
const shell = '/bin/sh';
const redirectScript = `exec "$0" "$@" ${resultDescriptor}>&1 1>&2`;
/**
 * The environment variable that marks the re-executed process. It carries the variables that some shells would drop.
 */
const reexecVariable = 'ARPEGGIO_RUN_ENVIRONMENT';

/** Re-executes the process if necessary, and then does not return. Call it before any large module is loaded. */
export function keepStdoutForResult(argv: readonly string[]): void {
  // Re-executing closes all descriptors above stderr, including those of the shell's process substitution, `<(…)`.
  const readsDescriptor = argv.some((word) => /^\/(?:dev|proc\/self)\/fd\//.test(word));
  // An attached debugger would lose its connection.
  const isDebugged = debuggerUrl() !== undefined;
  const isNeeded = argv[0] === 'run' && process.env[reexecVariable] === undefined && !readsDescriptor && !isDebugged;
  if (!isNeeded || process.execve === undefined || process.platform === 'win32' || !existsSync(shell)) return;
  const dropped = Object.entries(process.env).filter(([name]) => !/^[a-z_]\w*$/i.test(name));
  const command = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  process.execve(shell, ['sh', '-c', redirectScript, ...command], {
    ...process.env,
    [reexecVariable]: JSON.stringify(Object.fromEntries(dropped)),
  });
}

/**
 * Returns a function that writes to the original stdout, or undefined if the process was not re-executed. Call it only
 * once.
 */
export function resultWriter(): ((text: string) => void) | undefined {
  const environment = process.env[reexecVariable];
  if (environment === undefined) return undefined;
  Reflect.deleteProperty(process.env, reexecVariable);
  Object.assign(process.env, JSON.parse(environment));
  return (text) => writeAll(Buffer.from(text));
}

const retryDelayMs = 5;

/**
 * Writes all bytes. Waits for a slow reader, and gives up silently if the reader has closed the pipe, as `head` does.
 */
function writeAll(bytes: Buffer): void {
  for (let at = 0; at < bytes.length;) {
    try {
      at += writeSync(resultDescriptor, bytes, at);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') return;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, retryDelayMs);
    }
  }
}
