import type { KubeApi } from '../cluster/kube-api.ts';

/**
 * The number of write requests that the Kubernetes API server has served, from its own metrics. The benchmark uses it
 * to measure the operator's write load. `labels` selects the resources, such as `resource="(workflows|events)"`.
 */
export async function apiWrites(api: KubeApi, ...labels: readonly RegExp[]): Promise<number> {
  const { body } = await api.call('GET', '/metrics');
  return String(body)
    .split('\n')
    .filter((line) => line.startsWith('apiserver_request_total{') && /verb="(POST|PUT|PATCH|APPLY|DELETE)"/.test(line))
    .filter((line) => labels.some((label) => label.test(line)))
    .reduce((sum, line) => sum + Number(line.slice(line.lastIndexOf(' ') + 1)), 0);
}
