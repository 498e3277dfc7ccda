// A thin wrapper around kubectl, with which the demo, the cluster tests and the endurance runs act on a cluster as a
// user would.
import type { Cluster } from '../cluster/cluster.ts';
import { runCommand } from '../cluster/command.ts';

export type Kubectl = {
  /** Runs kubectl and returns its output. Rejects with its error message unless it exits with 0. */
  run(args: readonly string[], input?: string): Promise<string>;
  /** Runs kubectl with `-o json` and returns the parsed output. */
  read<T>(args: readonly string[]): Promise<T>;
};

/** kubectl for one cluster, independent of the user's current context. */
export function kubectlFor({
  kubectl,
  kubeconfigPath,
  context,
}: Pick<Cluster, 'kubectl' | 'kubeconfigPath' | 'context'>): Kubectl {
  const clusterFlags = ['--kubeconfig', kubeconfigPath, ...(context === undefined ? [] : ['--context', context])];
  function run(args: readonly string[], input?: string): Promise<string> {
    return runCommand(kubectl, [...clusterFlags, ...args], input === undefined ? {} : { input });
  }
  async function read<T>(args: readonly string[]): Promise<T> {
    return JSON.parse(await run([...args, '-o', 'json'])) as T;
  }
  return { run, read };
}
