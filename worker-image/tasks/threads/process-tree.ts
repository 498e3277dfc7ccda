// Kills a task process together with all its descendants. On Linux they are found in `/proc` by parent, by session and
// by an inherited environment variable.
import { readdirSync, readFileSync } from 'node:fs';

/**
 * The programs that a task process starts inherit this variable, so they are found even when their parents have exited.
 */
export const processTreeVariable = 'ARPEGGIO_TASK_PROCESS';

/** A task process, which leads a session, and all its descendants. */
export interface ProcessTree {
  readonly leader: number;
  /** The value of `processTreeVariable`, which is unique to this tree. */
  readonly mark: string;
}

interface ProcessStat {
  readonly pid: number;
  readonly parent: number;
  readonly session: number;
  readonly startedAt: number;
}

/** The scan is repeated, because a process may start another while it runs. */
const MAX_ROUNDS = 10;

/**
 * Kills a process tree, even if this process is its leader. A signal to the process group would miss programs that have
 * left it, as browsers do under Puppeteer. Only Linux lists those; elsewhere only the group is killed.
 */
export function killProcessTree(tree: ProcessTree): void {
  const killed = new Set([process.pid]);
  for (let round = 0; round < MAX_ROUNDS; round += 1) {
    const found = membersOf(tree).filter((pid) => !killed.has(pid));
    if (found.length === 0) break;
    for (const pid of found) kill(pid);
    for (const pid of found) killed.add(pid);
  }
  kill(process.platform === 'win32' ? tree.leader : -tree.leader);
}

function membersOf({ leader, mark }: ProcessTree): readonly number[] {
  const all = processesSinceOurStart();
  const isMarked = (pid: number): boolean => procFile(pid, 'environ').includes(`${processTreeVariable}=${mark}`);
  const members = new Set(all.filter(({ pid, session }) => session === leader || isMarked(pid)).map(({ pid }) => pid));
  // The loop also visits what it adds.
  for (const member of members)
    for (const { pid, parent, session } of all) if (parent === member || session === member) members.add(pid);
  return [...members];
}

function processesSinceOurStart(): readonly ProcessStat[] {
  const [own] = readStat(process.pid);
  if (own === undefined) return [];
  const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
  return pids.flatMap(readStat).filter(({ startedAt }) => startedAt >= own.startedAt);
}

/** See proc_pid_stat(5). The program's name, in brackets, may contain anything. */
function readStat(pid: number): readonly ProcessStat[] {
  const text = procFile(pid, 'stat');
  if (text === '') return [];
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  return [{ pid, parent: Number(fields[1]), session: Number(fields[3]), startedAt: Number(fields[19]) }];
}

/** Empty if the process has ended or belongs to another user. */
function procFile(pid: number, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'latin1');
  } catch {
    return '';
  }
}

function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It has already exited.
  }
}
