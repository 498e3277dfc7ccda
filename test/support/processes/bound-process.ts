// Starts child processes that cannot outlive the test process, so that an interrupted test run leaves no servers or
// workers behind.
import { spawn, type ChildProcess, type ChildProcessByStdio } from 'node:child_process';
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { boundToParent } from '../../../tools/cluster/command.ts';
import { endWithTests } from './end-with-tests.ts';

const MAX_OUTPUT_LENGTH = 4000;

export type BoundProcessOptions = {
  readonly cwd?: string;
  /** Variables to add to the environment of this process. */
  readonly env?: Readonly<Record<string, string>>;
};

/** A child process that ends with this process. */
export type BoundProcess = {
  readonly pid: number;
  readonly child: ChildProcess;
  /** The tail of its output, with stdout and stderr interleaved. */
  output(): string;
  /** Sends SIGTERM. If the process has not ended within `graceMs`, kills it. Its children are killed in both cases. */
  stop(graceMs?: number): Promise<void>;
};

/**
 * Starts a program that the kernel kills when this process dies, for any reason. Without `setpriv`, an exit handler
 * kills it instead, which does not run after a SIGKILL.
 */
export function startBoundProcess(
  argv: readonly [string, ...string[]],
  options: BoundProcessOptions = {},
): BoundProcess {
  const [program, ...args] = boundToParent(argv);
  const child: ChildProcessByStdio<null, Readable, Readable> = spawn(program, args, {
    // The program gets its own process group, so that its children can be killed with it.
    detached: true,
    cwd: options.cwd,
    env: { ...process.env, ...options.env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let text = '';
  const appendOutput = (chunk: Buffer): void => {
    text = (text + chunk.toString()).slice(-MAX_OUTPUT_LENGTH);
  };
  child.stdout.on('data', appendOutput);
  child.stderr.on('data', appendOutput);
  child.on('error', (error) => appendOutput(Buffer.from(`${argv[0]} could not be started: ${error.message}\n`)));
  endWithTests(child, () => killGroup(child));
  return { pid: child.pid ?? -1, child, output: () => text, stop: (graceMs = 10_000) => stop(child, graceMs) };
}

/** The command as the arguments of another, such as `nsenter`. Unchanged without a prefix. */
export function withPrefix(
  prefix: readonly [string, ...string[]] | undefined,
  argv: readonly [string, ...string[]],
): readonly [string, ...string[]] {
  return prefix === undefined ? argv : [...prefix, ...argv];
}

async function stop(child: ChildProcess, graceMs: number): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  const exited = once(child, 'exit');
  child.kill('SIGTERM');
  const timer = setTimeout(() => killGroup(child), graceMs);
  await exited;
  clearTimeout(timer);
  killGroup(child);
}

function killGroup(child: ChildProcess): void {
  if (child.pid === undefined) return;
  try {
    process.kill(-child.pid, 'SIGKILL');
  } catch {
    // The process group has already exited.
  }
}
