// Ends a child process that is still running when its test file or this process ends.
import type { ChildProcess } from 'node:child_process';
import { endWithFile } from '../vitest/leftovers.ts';

const kills = new Set<() => void>();

// One listener serves all children: Node reports more than ten as a leak, and a test file may run dozens of servers.
process.once('exit', () => {
  for (const kill of kills) kill();
});

/** Calls `kill` after the current test file, or when this process exits, unless the child has exited by then. */
export function endWithTests(child: ChildProcess, kill = (): void => void child.kill('SIGKILL')): void {
  kills.add(kill);
  child.once('exit', () => kills.delete(kill));
  child.once('exit', endWithFile({ end: kill }));
}
