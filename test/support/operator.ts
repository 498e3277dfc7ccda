// Runs the operator inside the test process, against a test cluster that has the chart installed.
// `test/released/released-parts.ts` loads this file from released commits by its path.
import type { CredentialSource } from '#io/kube/credentials.ts';
import { credentialsIn } from '#io/kube/kubeconfig/load-kubeconfig.ts';
import { parseConfig } from '#operator/config.ts';
import { controllerSetups } from '#operator/controllers/controller-setups.ts';
import { openLog } from '#io/process/log.ts';
import { startOperator, type RunningOperator } from '#operator/operator.ts';
import { operatorNamespace, type InstalledChart } from './kubernetes/chart.ts';
import { endWithFile } from './vitest/leftovers.ts';

/**
 * The chart's environment for the operator, with the overrides that it needs to run outside a pod and to reach a Redis
 * on this machine.
 */
export function outOfClusterEnvironment(chart: InstalledChart): Record<string, string> {
  return {
    ...chart.operatorEnvironment,
    ARPEGGIO_NAMESPACE: operatorNamespace,
    ARPEGGIO_POD_NAME: 'test-operator',
    ARPEGGIO_ALLOWED_HOSTS: '127.0.0.1,localhost',
    ARPEGGIO_HEALTH_PORT: '0',
    ARPEGGIO_LOG_LEVEL: process.env['ARPEGGIO_LOG_LEVEL'] ?? 'warn',
  };
}

export interface TestOperatorOptions {
  /** Default: the kubeconfig with the chart's role. */
  readonly kubeconfigPath?: string;
  /** Credentials to use instead of a kubeconfig file. */
  readonly kubeConfig?: CredentialSource;
  /** Variables in addition to those that the chart sets. */
  readonly environment?: Readonly<Record<string, string>>;
}

/**
 * Starts the operator in this process with the chart's role and settings. Resolves when it has read the cluster's
 * objects.
 */
export async function startTestOperator(
  chart: InstalledChart,
  {
    kubeconfigPath = chart.kubeconfigPath,
    kubeConfig = credentialsIn(kubeconfigPath),
    environment = {},
  }: TestOperatorOptions = {},
): Promise<RunningOperator> {
  const config = parseConfig({ ...outOfClusterEnvironment(chart), ...environment });
  const operator = await startOperator({ kubeConfig, config, log: openLog(config), setups: controllerSetups });
  // If it kept running, it would act on the objects of the next test file that borrows this cluster.
  const unregister = endWithFile({ end: () => operator.stop(), fault: 'an operator' });
  await operator.ready;
  return {
    ...operator,
    stop: () => {
      unregister();
      return operator.stop();
    },
  };
}
