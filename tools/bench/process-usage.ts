// Reads the memory and CPU time of processes from Linux's /proc, for the benchmark.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { cpus } from 'node:os';

/** Clock ticks per second of /proc: 100 on every Linux that Node runs on. */
const TICKS_PER_SECOND = 100;

/** Resident memory in MB (10^6 bytes). */
export function residentMb(pid: number): number {
  return statusMb(pid, 'VmRSS');
}

/** The most resident memory that the process has had, in MB. */
export function peakResidentMb(pid: number): number {
  return statusMb(pid, 'VmHWM');
}

function statusMb(pid: number, field: string): number {
  const kb = new RegExp(`^${field}:\\s+(\\d+) kB`, 'm').exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1];
  return (Number(kb) * 1024) / 1e6;
}

/** The CPU time used so far, in seconds. */
export function cpuSeconds(pid: number): number {
  const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[11]) + Number(fields[12])) / TICKS_PER_SECOND;
}

/** The resident memory of a process, and the pages that its children do not share with it. */
export function treeUniqueMb(pid: number): number {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'latin1').split(' ').filter(Boolean);
  const privateKb = children
    .flatMap((child) => [...readFileSync(`/proc/${child}/smaps_rollup`, 'latin1').matchAll(/^Private_\w+:\s+(\d+)/gm)])
    .reduce((sum, [, kb]) => sum + Number(kb), 0);
  return residentMb(pid) + (privateKb * 1024) / 1e6;
}

/** The proportional set size (PSS) of a process and all its descendants. */
export function treePssMb(pid: number): number {
  const children = readThreadFiles(pid, 'children').flatMap((text) => text.match(/\d+/g) ?? []);
  const kb = /^Pss:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'latin1'))?.[1];
  return children.reduce((sum, child) => sum + treePssMb(Number(child)), (Number(kb) * 1024) / 1e6);
}

/** The CPU time of the live threads of a process. The scheduler counts in nanoseconds, and only the time in which a thread ran. */
export function cpuMicros(pid: number): number {
  const times = readThreadFiles(pid, 'schedstat').map((text) => Number(text.split(' ')[0]));
  return times.reduce((sum, each) => sum + each, 0) / 1000;
}

/** The CPU time of a process and all its descendants. */
export function treeCpuMicros(pid: number): number {
  const children = readThreadFiles(pid, 'children').flatMap((text) => text.match(/\d+/g) ?? []);
  return children.reduce((sum, child) => sum + treeCpuMicros(Number(child)), cpuMicros(pid));
}

function readThreadFiles(pid: number, file: string): readonly string[] {
  return readdirSync(`/proc/${pid}/task`).flatMap((id) => {
    try {
      return [readFileSync(`/proc/${pid}/task/${id}/${file}`, 'latin1')];
    } catch (error) {
      // A thread may end after it was listed.
      if (existsSync(`/proc/${pid}/task/${id}`)) throw error;
      return [];
    }
  });
}

/** The time that all cores have been busy. */
export function machineCpuSeconds(): number {
  return cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0) / 1_000;
}
