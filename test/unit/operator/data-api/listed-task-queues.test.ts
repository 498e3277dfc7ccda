import { expect, test } from 'vitest';
import { listedTaskQueues } from '#data-api/contents/listed-task-queues.ts';
import { KubeError } from '#io/kube/kube-error.ts';

test('the data API still lists the TaskQueues of the other watched namespaces after one watched namespace is deleted', async () => {
  const queue = { metadata: { namespace: 'shop', name: 'mail' }, spec: { connection: 'arpeggio' } };
  const call = ({ path }: { path: string }) =>
    path.includes('/deleted/')
      ? Promise.reject(new KubeError('Forbidden', 'cannot list taskqueues'))
      : Promise.resolve(JSON.stringify({ metadata: {}, items: [queue] }));
  const index = listedTaskQueues({ call } as never, ['deleted', 'shop']);
  await index.refresh?.();
  expect(index.group('shop')).toEqual([queue]);
});
