// Runs the real kubectl against a test cluster, for tests of what users see on the command line.
import type { ApiCluster } from '../../../tools/cluster/api-level.ts';
import { runCommand, tryCommand } from '../../../tools/cluster/command.ts';

/** A function that runs kubectl for one cluster and one user. */
export type Kubectl = {
  /** Resolves with the output; rejects with the error output unless kubectl exits with 0. */
  (args: readonly string[], input?: string | object): Promise<string>;
  /** Resolves with the error output of a refused command; rejects if the command succeeds. */
  refused(args: readonly string[], input?: string | object): Promise<string>;
};

/** Runs kubectl as the cluster's administrator unless another kubeconfig is given. An object as input becomes JSON. */
export function kubectlOf(cluster: ApiCluster, kubeconfigPath = cluster.kubeconfigPath): Kubectl {
  const options = (input: string | object | undefined): { env: { KUBECONFIG: string }; input?: string } => ({
    env: { KUBECONFIG: kubeconfigPath },
    ...(input === undefined ? {} : { input: typeof input === 'string' ? input : JSON.stringify(input) }),
  });
  const run = (args: readonly string[], input?: string | object): Promise<string> =>
    runCommand(cluster.kubectl, args, options(input));
  const refused = async (args: readonly string[], input?: string | object): Promise<string> => {
    const { code, stdout, stderr } = await tryCommand(cluster.kubectl, args, options(input));
    if (code === 0) throw new Error(`kubectl ${args.join(' ')} was not refused: ${stdout}`);
    return stderr;
  };
  return Object.assign(run, { refused });
}
