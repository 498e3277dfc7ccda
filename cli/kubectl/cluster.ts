import { isatty } from 'node:tty';
import { noTelemetry } from '#core/telemetry/telemetry.ts';
import { KubeClient } from '#io/kube/client.ts';
import type { KubectlFlags } from '#io/kube/kubeconfig/choose-context.ts';
import { loadKubeconfig, type Kubeconfig } from '#io/kube/kubeconfig/load-kubeconfig.ts';

/** The cluster that the caller's kubeconfig names, with the caller's rights. */
export interface Cluster extends Kubeconfig {
  readonly client: KubeClient;
}

export interface ClusterOptions {
  /** Hears what the cluster says beside its answers: that the Redis of some queues is away, say. */
  readonly warn?: (text: string) => void;
  /** Ends a login helper that still runs. */
  readonly signal?: AbortSignal;
  /** Whether a login helper may read from the terminal. Default: if stdin is one. */
  readonly hasTerminal?: boolean;
}

/** Opens no connection yet. Throws `KubeconfigError` if the kubeconfig cannot be used. */
export function openCluster(flags: KubectlFlags, { warn, ...login }: ClusterOptions = {}): Cluster {
  const kubeconfig = loadKubeconfig(flags, { env: process.env, hasTerminal: isatty(0), ...login });
  return { ...kubeconfig, client: new KubeClient(kubeconfig.credentials, noTelemetry, warn) };
}
