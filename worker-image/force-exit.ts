// Lets the worker process exit even if a task thread is stuck in native code.

/**
 * Node waits for its threads before it exits, which takes forever if one is in an endless native call. Replacing the
 * program with `execve` ends them all. A signal would lose the exit code, and PID 1 of a container cannot kill itself.
 */
export function forceExitIfThreadsHang(mayBlockExit: () => boolean): void {
  process.on('exit', (code) => {
    if (mayBlockExit()) process.execve?.(process.execPath, [process.execPath, '-e', `process.exit(${code})`], {});
  });
}
