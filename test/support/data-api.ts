// Runs the data API inside the test process, behind the aggregation layer of a test cluster's API server.
// `test/released/released-parts.ts` loads this file from released commits by its path.
import { credentialsIn } from '#io/kube/kubeconfig/load-kubeconfig.ts';
import { parseDataApiConfig, type DataApiConfig } from '#data-api/config.ts';
import { startDataApi, type RunningDataApi } from '#data-api/data-api.ts';
import { openLog } from '#io/process/log.ts';
import type { ApiCluster } from '../../tools/cluster/api-level.ts';
import { until } from '../../tools/cluster/kube-api.ts';
import { operatorNamespace } from './kubernetes/chart.ts';

export const dataApiName = 'arpeggio-data-api';

/** The API server connects to an ExternalName Service only on this port. */
const PORT = 443;

/**
 * Starts the data API with the chart's role, and resolves when the API server proxies requests to it. The port is
 * fixed, so each cluster needs its own `address` in 127.0.0.0/8.
 */
export async function startTestDataApi(
  cluster: ApiCluster,
  address: string,
  settings: Partial<DataApiConfig> = {},
): Promise<RunningDataApi> {
  const service = `/api/v1/namespaces/${operatorNamespace}/services`;
  await cluster.api.expect('DELETE', `${service}/${dataApiName}`, undefined, [404]);
  const spec = { type: 'ExternalName', externalName: address };
  await cluster.api.expect('POST', service, {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: dataApiName },
    spec,
  });
  const kubeConfig = credentialsIn(await cluster.asServiceAccount(operatorNamespace, dataApiName));
  const config = parseDataApiConfig({
    ARPEGGIO_NAMESPACE: operatorNamespace,
    ARPEGGIO_POD_NAME: 'test-data-api',
    ARPEGGIO_DATA_API_SERVICE: dataApiName,
    ARPEGGIO_DATA_API_PORT: String(PORT),
    ARPEGGIO_ALLOWED_HOSTS: '127.0.0.1,localhost',
    ARPEGGIO_HEALTH_PORT: '0',
    ARPEGGIO_LOG_LEVEL: process.env['ARPEGGIO_LOG_LEVEL'] ?? 'warn',
  });
  const running = await startDataApi({
    kubeConfig,
    config: { ...config, host: address, ...settings },
    log: openLog(config),
  });
  const path = '/apis/data.arpeggio.dev/v1alpha1';
  await until('the data API is served', 60_000, async () => (await cluster.api.call('GET', path)).status === 200);
  return running;
}
