// Starts, finds and stops the processes of a local cluster. Each is tagged with an environment variable, so that a
// later command can find them in /proc without PID files.
import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { findProgram } from './command.ts';
import { CONTROL_PLANE_SLACK, withTimerSlack } from './timer-slack.ts';

/**
 * Every process that we start has this variable, with its cluster's folder and its name as the value. Nothing else
 * identifies a process as ours.
 */
const TAG_VARIABLE = 'ARPEGGIO_CLUSTER_PROCESS';

const CONTROL_PLANE = new Set(['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kwok']);

export type ProcessSpec = {
  readonly name: string;
  readonly command: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** The name of the network namespace to run in. Default: the machine's own. */
  readonly network?: string | undefined;
};

export type ClusterProcess = { readonly pid: number; readonly name: string };

/** Starts processes of one cluster. Their logs are `<folder>/logs/<name>.log`. */
export type ProcessLauncher = {
  readonly folder: string;
  /** Starts a process and returns its id immediately. The caller must check whether it is still running. */
  launch(what: ProcessSpec): number;
};

/** A launcher whose processes live on when the caller ends. */
export function detachedLauncher(folder: string): ProcessLauncher {
  return { folder, launch: (what) => start(folder, what, []) };
}

/** A launcher whose processes die with the caller, however it dies. */
export function boundLauncher(folder: string): ProcessLauncher {
  const setpriv = findProgram('setpriv');
  const binding = setpriv === undefined ? [] : [setpriv, '--pdeathsig', 'KILL'];
  return { folder, launch: (what) => start(folder, what, binding) };
}

function start(folder: string, what: ProcessSpec, binding: readonly string[]): number {
  const logPath = logOf(folder, what.name);
  mkdirSync(dirname(logPath), { recursive: true });
  const network = what.network === undefined ? [] : ['nsenter', `--net=/run/netns/${what.network}`, '--'];
  const [command = '', ...args] = [...binding, ...network, what.command, ...what.args];
  const log = openSync(logPath, 'a');
  const slackMs = CONTROL_PLANE.has(what.name) ? Number(process.env[CONTROL_PLANE_SLACK] ?? 0) : 0;
  try {
    const child = withTimerSlack(slackMs, () =>
      spawn(command, args, {
        detached: true,
        cwd: folder,
        stdio: ['ignore', log, log],
        env: { ...process.env, ...what.env, [TAG_VARIABLE]: `${folder}#${what.name}` },
      }),
    );
    // The caller waits for the program to become ready, and so notices a failure. Without a listener, this event would
    // crash the calling process.
    child.on('error', () => undefined);
    child.unref();
    return child.pid ?? -1;
  } finally {
    closeSync(log);
  }
}

function logOf(folder: string, name: string): string {
  return join(folder, 'logs', `${name}.log`);
}

/** The running processes that are tagged with this folder, whichever command started them. */
export function clusterProcesses(folder: string): ClusterProcess[] {
  const tagPrefix = `${TAG_VARIABLE}=${folder}#`;
  const found: ClusterProcess[] = [];
  for (const entry of readdirSync('/proc')) {
    if (!/^\d+$/.test(entry)) continue;
    const name = variableOf(entry, tagPrefix);
    if (name !== undefined && Number(entry) !== process.pid)
      found.push({ pid: Number(entry), name: nameOf(entry, name) });
  }
  return found;
}

function variableOf(pid: string, start: string): string | undefined {
  try {
    const variables = readFileSync(`/proc/${pid}/environ`, 'latin1').split('\0');
    return variables.find((variable) => variable.startsWith(start))?.slice(start.length);
  } catch {
    return undefined; // The process has ended, or belongs to another user.
  }
}

/**
 * A container's shim inherits the tag of the containerd that started it, so only its executable distinguishes the two.
 */
function nameOf(pid: string, taggedName: string): string {
  try {
    return readlinkSync(`/proc/${pid}/exe`).includes('containerd-shim') ? `${taggedName}-shim` : taggedName;
  } catch {
    return taggedName;
  }
}

/**
 * Sends SIGTERM to the processes, kills those that are still running after `graceMs`, and resolves when all have
 * exited.
 */
export async function terminateProcesses(pids: readonly number[], graceMs: number): Promise<void> {
  for (const pid of pids) signal(pid, 'SIGTERM');
  if (await exitedWithin(pids, graceMs)) return;
  for (const pid of pids) signal(pid, 'SIGKILL');
  if (!(await exitedWithin(pids, 60_000)))
    throw new Error(`processes ${pids.filter(isRunning).join(', ')} do not end even by SIGKILL`);
}

async function exitedWithin(pids: readonly number[], withinMs: number): Promise<boolean> {
  const endMs = Date.now() + withinMs;
  while (pids.some(isRunning)) {
    if (Date.now() >= endMs) return false;
    await sleep(20);
  }
  return true;
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch {
    // The process has already exited.
  }
}

/** Whether the process runs. A zombie has ended: it only waits until its parent reads its exit code. */
export function isRunning(pid: number): boolean {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    return stat.slice(stat.lastIndexOf(')') + 2, stat.lastIndexOf(')') + 3) !== 'Z';
  } catch {
    return false;
  }
}

/**
 * A text that distinguishes a process from later ones with the same id, even after a reboot; undefined if there is no
 * such process.
 */
export function identityOf(pid: number): string | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    const startedAtTicks = stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19] ?? '';
    return `${pid} ${startedAtTicks} ${readFileSync('/proc/sys/kernel/random/boot_id', 'latin1').trim()}`;
  } catch {
    return undefined;
  }
}

/** The last lines of a component's log, for the error message if it does not start. */
export function logTailOf(folder: string, name: string, lines = 12): string {
  try {
    return readFileSync(logOf(folder, name), 'utf8').trimEnd().split('\n').slice(-lines).join('\n');
  } catch {
    return '(it wrote no log)';
  }
}
