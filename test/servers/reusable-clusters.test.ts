import { afterAll, expect, test } from 'vitest';
import { until } from '../../tools/cluster/kube-api.ts';
import { ReusableClusters } from '../support/shared-clusters/reusable-clusters.ts';

const stock = new ReusableClusters();
afterAll(() => stock.close());

const role = '/apis/rbac.authorization.k8s.io/v1/clusterroles/view';
const policies = '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings';

test('a released test cluster is reused, and nothing of its previous test is left', async () => {
  const first = await stock.take();
  const { api } = first.cluster;
  const namesAt = async (path: string): Promise<string[]> => {
    const { items } = (await api.expect('GET', path)) as { items: { metadata: { name: string } }[] };
    return items.map(({ metadata }) => metadata.name);
  };
  const lists = ['/api/v1/namespaces', '/api/v1/pods', '/apis/arpeggio.dev/v1alpha1/workflows', policies];
  const seen = async (): Promise<unknown> => [
    await Promise.all(lists.map(namesAt)),
    ((await api.expect('GET', role)) as { metadata: { annotations: object } }).metadata.annotations,
  ];
  const before = await seen();

  await api.expect('POST', '/api/v1/namespaces', { metadata: { name: 'left' } });
  await api.expect('POST', '/apis/arpeggio.dev/v1alpha1/namespaces/left/workflows', {
    apiVersion: 'arpeggio.dev/v1alpha1',
    kind: 'Workflow',
    metadata: { name: 'stubborn', finalizers: ['example.org/never'] },
    spec: { task: 'a' },
  });
  const labels = { app: 'left' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'none' }] } };
  await api.expect('POST', '/apis/apps/v1/namespaces/default/deployments', {
    metadata: { name: 'left' },
    spec: { replicas: 3, selector: { matchLabels: labels }, template },
  });
  await until('there are pods', 90_000, async () => (await namesAt('/api/v1/pods')).length === 3);
  await api.expect('DELETE', policies);
  await api.call('PATCH', role, { metadata: { annotations: { left: 'here' } } }, 'application/merge-patch+json');
  stock.release(first);

  expect(await stock.take()).toBe(first);
  // A controller that hears of it late may make a pod again, and another one removes that.
  await expect.poll(seen).toEqual(before);
});
