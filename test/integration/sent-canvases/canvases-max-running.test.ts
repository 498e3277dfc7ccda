import { randomUUID } from 'node:crypto';
import { afterEach, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { openFaultyApi, type FaultyApi } from '../../support/kubernetes/faulty-api.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator, type TestOperatorOptions } from '../../support/operator.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';

const redis = redisFixture();
const allWorkflows = '/apis/arpeggio.dev/v1alpha1/workflows';
const stops: (() => Promise<void>)[] = [];

afterEach(async () => {
  for (const stop of stops.splice(0).toReversed()) await stop();
});

/** Sends a canvas of one task, which no worker takes. */
async function send(queue: string, id: string): Promise<void> {
  const call = { id, task: 'arpeggio.run', argsText: '[{"task": "a"}]' as JsonText, kwargsText: '{}' as JsonText };
  await redis.brokerKeys().lpush(queue, encodeTaskMessage({ ...call, queue, deliveryTag: id }));
}

function untilWaiting(queue: string, count: number): Promise<void> {
  return until(`${count} wait in ${queue}`, 60_000, async () => (await redis.brokerKeys().llen(queue)) <= count);
}

/** A namespace with the queue `narrow`, for two canvases at once, and a way to its API server that can fail. */
async function openLab(): Promise<{ cluster: BorrowedCluster; api: FaultyApi }> {
  const cluster = await borrowCluster();
  stops.push(() => cluster.stop());
  const api = await openFaultyApi(cluster.kubeconfigPath);
  stops.push(() => api.stop());
  await redis.client().flushall();
  const space = await openTestNamespace(cluster.api, 'bounded', redis.connection());
  await space.create('TaskQueue', 'default', { queueName: 'celery' });
  await space.create('TaskQueue', 'narrow', { canvases: { maxRunning: 2 } });
  await space.create('TaskQueue', 'wide', { canvases: {} });
  return { cluster, api };
}

async function operate({ chart }: BorrowedCluster, options: TestOperatorOptions = {}): Promise<RunningOperator> {
  // An operator with the name of the leader would lead at once, as if its container had restarted.
  const environment = { ARPEGGIO_LOG_LEVEL: 'error', ARPEGGIO_POD_NAME: `operator-${randomUUID()}` };
  const operator = await startTestOperator(chart, { ...options, environment });
  stops.push(() => operator.stop());
  return operator;
}

/** Resolves when an operator has taken a canvas of the other queue. So it has had time to take those of `narrow`. */
async function untilLooked(): Promise<void> {
  await send('wide', randomUUID());
  await untilWaiting('wide', 0);
}

/** Sends canvases one by one, so that the operator looks at the queue again and again. */
async function sendNarrow(count: number): Promise<void> {
  for (let sent = 0; sent < count; sent += 1) {
    await send('narrow', randomUUID());
    await untilLooked();
  }
}

test("a queue's `maxRunning` limit on canvases holds while the operator gets no watch events for the Workflows that it creates", async () => {
  const { cluster, api } = await openLab();
  await operate(cluster, { kubeConfig: api.kubeConfig });
  await untilLooked();
  api.fail((url) => (url.startsWith(allWorkflows) ? { status: 500, body: '{}' } : undefined));
  api.cut();
  api.clearRequests();
  await sendNarrow(6);
  await untilWaiting('narrow', 4);
  expect(await redis.brokerKeys().llen('narrow')).toBe(4);

  // Workflows that come and go between two lists make room all the same.
  await cluster.api.expect('DELETE', '/apis/arpeggio.dev/v1alpha1/namespaces/bounded/workflows');
  await expect
    .poll(() => api.requests.some((url) => url.startsWith(allWorkflows) && !url.includes('watch=')))
    .toBe(true);
  api.fail(undefined);
  await untilWaiting('narrow', 2);
  expect(await redis.brokerKeys().llen('narrow')).toBe(2);
});

test("a queue's `maxRunning` limit on canvases holds when a new leader has not yet seen the latest Workflows", async () => {
  const { cluster, api } = await openLab();
  const first = await operate(cluster);
  await untilLooked();
  await operate(cluster, { kubeConfig: api.kubeConfig });
  const isWatched = (): boolean => api.requests.some((url) => url.startsWith(allWorkflows) && url.includes('watch='));
  await expect.poll(isWatched).toBe(true);
  api.stall();
  await sendNarrow(2);
  await untilWaiting('narrow', 0);
  await first.stop();
  await sendNarrow(3);
  expect(await redis.brokerKeys().llen('narrow')).toBe(3);
});
