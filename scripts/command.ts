// Runs child processes for the build scripts and developer tools, from the repository root, and measures how long they
// take.
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

/** The repository root: the folder that contains package.json. */
export const ROOT = fileURLToPath(new URL('..', import.meta.url)).replace(/\/$/, '');

export type Command = {
  /** The label that is shown next to its duration. */
  readonly name: string;
  /** The program and its arguments. `node` means the Node binary that runs this script. */
  readonly argv: readonly [string, ...string[]];
  readonly env?: Readonly<Record<string, string>>;
};

export type Outcome = {
  readonly name: string;
  readonly code: number;
  readonly durationMs: number;
  /** Its stdout and stderr, interleaved. Empty if the output was shown while the command ran. */
  readonly output: string;
};

/**
 * Runs a command with closed stdin and captures its output. If the program cannot be started, that is also returned as
 * an outcome, not thrown.
 */
export function runQuietly(command: Command): Promise<Outcome> {
  return run(command, 'pipe');
}

/** Runs a command with closed stdin and shows its output while it runs. */
export function runWithOutput(command: Command): Promise<Outcome> {
  return run(command, 'inherit');
}

/** Shows a command's output line by line while it runs, so that it can share the terminal with another command. */
export function runLineBuffered(command: Command): Promise<Outcome> {
  return run(command, 'pipe', (line) => console.log(line));
}

function run(
  { name, argv, env }: Command,
  output: 'pipe' | 'inherit',
  show?: (line: string) => void,
): Promise<Outcome> {
  const [program, ...args] = argv;
  const started = performance.now();
  const child = spawn(program === 'node' ? process.execPath : program, args, {
    cwd: ROOT,
    env: { ...process.env, ...(process.stdout.isTTY ? {} : { NO_COLOR: '1' }), ...env },
    stdio: ['ignore', output, output],
  });
  const kill = (): void => void child.kill('SIGTERM');
  process.once('exit', kill);
  const chunks: Buffer[] = [];
  for (const input of [child.stdout, child.stderr].filter((stream) => stream !== null)) {
    if (show === undefined) input.on('data', (chunk: Buffer) => chunks.push(chunk));
    else createInterface(input).on('line', show);
  }
  return new Promise((resolve) => {
    const finish = (code: number, extra = ''): void => {
      const durationMs = Math.round(performance.now() - started);
      resolve({ name, code, durationMs, output: Buffer.concat(chunks).toString() + extra });
    };
    child.once('error', (error) => finish(127, `${program} could not be started: ${error.message}\n`));
    child.once('close', (code) => {
      process.removeListener('exit', kill);
      finish(code ?? 1);
    });
  });
}

/** Exits this process on a signal, which also terminates the commands that it runs. */
export function exitOnSignals(): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => process.exit(130));
}

/** `850` → `0.9 s`, `125000` → `2 min 05 s`. */
export function durationText(ms: number): string {
  const seconds = ms / 1000;
  if (seconds < 60) return `${seconds.toFixed(1)} s`;
  const rounded = Math.round(seconds);
  return `${Math.floor(rounded / 60)} min ${String(rounded % 60).padStart(2, '0')} s`;
}
