// Fault injection for the local cluster: kills or freezes the processes of pods from the host, bypassing Kubernetes.
import { readdirSync, readFileSync } from 'node:fs';
import { clusterProcesses } from './processes.ts';
import type { NodeName } from './slot.ts';

/**
 * Kills the processes of a pod with SIGKILL, from outside: no signal handler runs and no shutdown notice is sent.
 * Returns their number.
 */
export function killPodProcesses(podName: string): number {
  return podProcesses(podName).filter((pid) => signal(pid, 'SIGKILL')).length;
}

/**
 * Makes a node unresponsive, like a frozen machine: suspends its kubelet and the processes of these pods with SIGSTOP.
 * Returns a function that resumes them.
 */
export function freezeNode(folder: string, node: NodeName, podNames: readonly string[]): () => void {
  const kubelet = clusterProcesses(folder).filter(({ name }) => name === `kubelet-${node}`);
  const pids = [...kubelet.map(({ pid }) => pid), ...podNames.flatMap(podProcesses)];
  for (const pid of pids) signal(pid, 'SIGSTOP');
  return () => {
    for (const pid of pids) signal(pid, 'SIGCONT');
  };
}

/** Finds processes by the pod's name in their environment, so this works only on the machine that runs the pod. */
function podProcesses(podName: string): readonly number[] {
  return readdirSync('/proc')
    .filter((entry) => /^\d+$/.test(entry))
    .map(Number)
    .filter((pid) => environmentOf(pid).includes(`ARPEGGIO_POD_NAME=${podName}`));
}

function signal(pid: number, name: NodeJS.Signals): boolean {
  try {
    return process.kill(pid, name);
  } catch {
    return false; // The process has ended.
  }
}

function environmentOf(pid: number): string[] {
  try {
    return readFileSync(`/proc/${pid}/environ`, 'utf8').split('\0');
  } catch {
    return []; // The process has ended.
  }
}
