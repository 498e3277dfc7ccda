// Runs the external programs that a release needs, such as helm, cosign and pip, and checks that they are installed.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { ROOT } from '../command.ts';

/** Resolves with the program's stdout, and rejects with its error output if it fails. */
export async function runProgram(program: string, args: readonly string[]): Promise<string> {
  const running = promisify(execFile)(program, args, { cwd: ROOT, maxBuffer: 1 << 26 });
  running.child.stdin?.end();
  return (await running).stdout;
}

/** Throws an error that lists all programs that cannot run. `required` maps a test command to installation advice. */
export async function requirePrograms(required: Readonly<Record<string, string>>): Promise<void> {
  const failures = await Promise.all(
    Object.entries(required).map(([command, advice]) => {
      const [program = '', ...args] = command.split(' ');
      return runProgram(program, args).then(
        () => [],
        () => [`"${command}" fails: ${advice}`],
      );
    }),
  );
  if (failures.flat().length > 0) throw new Error(failures.flat().join('\n'));
}
