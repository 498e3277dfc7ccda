/**
 * Node waits for its threads before the process ends, and so for ever for one in an endless call into native code. To
 * replace the program ends them all. A signal would lose the exit code, and the first process of a container cannot kill
 * itself.
 */
export function exitPastThreads(mayHoldProcess: () => boolean): void {
  process.on('exit', (code) => {
    if (mayHoldProcess()) process.execve?.(process.execPath, [process.execPath, '-e', `process.exit(${code})`], {});
  });
}
