// Creates the Kubernetes client of `kubectl arpeggio` from the user's kubeconfig and kubectl flags.
import { isatty } from 'node:tty';
import { noTelemetry } from '#core/reports/telemetry/telemetry.ts';
import { KubeClient } from '#io/kube/client.ts';
import type { KubectlFlags } from '#io/kube/kubeconfig/choose-context.ts';
import { loadKubeconfig, type Kubeconfig } from '#io/kube/kubeconfig/load-kubeconfig.ts';

/** The selected cluster of the kubeconfig, with a client that has the user's permissions. */
export interface Cluster extends Kubeconfig {
  readonly client: KubeClient;
}

export interface ClusterOptions {
  /**
   * Receives the warnings that the API server sends with its responses, for example that the Redis of some queues is
   * unreachable.
   */
  readonly warn?: (text: string, isFromDataApi: boolean) => void;
  /** Stops a credential plugin that is still running. */
  readonly signal?: AbortSignal;
  /** Whether a credential plugin may read from the terminal. By default it may if stdin is a terminal. */
  readonly hasTerminal?: boolean;
}

/** Does not connect yet. Throws `KubeconfigError` if the kubeconfig is unusable. */
export function openCluster(flags: KubectlFlags, { warn, ...login }: ClusterOptions = {}): Cluster {
  const kubeconfig = loadKubeconfig(flags, { env: process.env, hasTerminal: isatty(0), ...login });
  return { ...kubeconfig, client: new KubeClient(kubeconfig.credentials, noTelemetry, warn) };
}
