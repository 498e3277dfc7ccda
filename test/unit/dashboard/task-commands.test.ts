import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { logCommand, resultCommand } from '../../../dashboard/page/text/task-commands.ts';

const taskId = "-order [7]; it's $HOME";

/** Runs a command in a shell in which `kubectl` is this function. */
function run(command: string, kubectl: string): string {
  return execFileSync('sh', ['-c', `kubectl() { ${kubectl}; }; ${command}`], {
    env: { ...process.env, ID: taskId },
  }).toString();
}

test('a task id is quoted as one shell word in the commands that the dashboard suggests', () => {
  expect(run(resultCommand('ml', taskId), 'printf %s "$3"')).toBe(taskId);
  for (const pod of ['cpu-1', undefined])
    expect(run(logCommand('ml', taskId, pod), String.raw`printf '%s\n' other "$ID"`)).toBe(`${taskId}\n`);
});
