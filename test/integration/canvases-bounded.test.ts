import { expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { until } from '../../tools/cluster/kube-api.ts';
import { openFaultyApi } from '../support/faulty-api.ts';
import { openTestNamespace } from '../support/namespace.ts';
import { startTestOperator } from '../support/operator.ts';
import { redisOfFile } from '../support/redis-of-file.ts';
import { borrowCluster } from '../support/shared-clusters/borrow-cluster.ts';

const redis = redisOfFile();
const allWorkflows = '/apis/arpeggio.dev/v1alpha1/workflows';

/** Sends a canvas of one task, which no worker takes. */
async function send(queue: string, id: string): Promise<void> {
  const call = { id, task: 'arpeggio.run', argsText: '[{"task": "a"}]' as JsonText, kwargsText: '{}' as JsonText };
  await redis.client().lpush(queue, encodeTaskMessage({ ...call, queue, deliveryTag: id }));
}

function untilWaiting(queue: string, count: number): Promise<void> {
  const client = redis.client();
  return until(`${count} wait in ${queue}`, 60_000, async () => (await client.llen(queue)) <= count);
}

test('maxRunning holds while the operator hears nothing of the Workflows that it makes', async () => {
  const cluster = await borrowCluster();
  onTestFinished(() => cluster.stop());
  const api = await openFaultyApi(cluster.kubeconfigPath);
  onTestFinished(() => api.stop());
  const space = await openTestNamespace(cluster.api, 'bounded', redis.url());
  await space.create('TaskQueue', 'default', { queueName: 'celery' });
  await space.create('TaskQueue', 'narrow', { canvases: { maxRunning: 2 } });
  await space.create('TaskQueue', 'wide', { canvases: {} });
  const operator = await startTestOperator(cluster.chart, {
    kubeConfig: api.kubeConfig,
    environment: { ARPEGGIO_LOG_LEVEL: 'error' },
  });
  onTestFinished(() => operator.stop());
  api.fail((url) => (url.startsWith(allWorkflows) ? { status: 500, body: '{}' } : undefined));
  api.cut();

  for (const id of ['one', 'two', 'three', 'four', 'five', 'six']) {
    await send('narrow', id);
    // The reading of the depths that finds this one has woken both queues.
    await send('wide', `after-${id}`);
    await untilWaiting('wide', 0);
  }
  await untilWaiting('narrow', 4);
  expect(await redis.client().llen('narrow')).toBe(4);

  // Workflows that come and go unheard make room all the same.
  await cluster.api.expect('DELETE', `/apis/arpeggio.dev/v1alpha1/namespaces/${space.name}/workflows`);
  api.fail(undefined);
  await untilWaiting('narrow', 2);
  expect(await redis.client().llen('narrow')).toBe(2);
});
