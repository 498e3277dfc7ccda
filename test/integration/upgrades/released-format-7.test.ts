/** This operator and this worker take over all that format 7 added. `test/released/format-7-stages.ts` describes it. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { decodeCheckpoint } from '#core/pools/scaling/adaptive/checkpoint.ts';
import { messageId } from '#io/brokers/message-text.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { openConnectionLab, type ConnectionLab } from '../../released/connection-lab.ts';
import { namespace, pathOf } from '../../released/connections.ts';
import { loadConnections, type LoadedConnections } from '../../released/load-connections.ts';
import { testedRecordings } from '../../released/tested-releases.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { callRedis } from '../../support/redis/call.ts';
import { openWorkflowLab } from '../../support/workflow-lab.ts';

describe.each(testedRecordings(7))('after an upgrade from Arpeggio $version', ({ commit }) => {
  const rabbit = rabbitFixture();
  let lab: ConnectionLab;
  let loaded: LoadedConnections;
  let operator: RunningOperator;
  let recordedHolders: readonly string[];

  const holders = () => callRedis(lab.redis.url, 'HVALS', 'arp:fence-holders') as Promise<string[]>;
  const statusOf = async (pool: string) =>
    ((await lab.cluster.api.expect('GET', pathOf('WorkerPool', pool))) as WorkerPool).status;

  beforeAll(async () => {
    lab = await openConnectionLab(await openWorkflowLab(namespace, { plain: true }), rabbit);
    await lab.worker.stop('SIGKILL');
    loaded = await loadConnections(lab, `${commit}/format-7`);
    recordedHolders = await holders();
    operator = await startTestOperator(lab.chart);
  }, 600_000);

  afterAll(async () => {
    await operator.stop();
    await lab.stop();
  });

  test("a run continues, and the new operator replaces the old one as the run's owner in Redis", async () => {
    await lab.serve('arpeggio', 'default', 'new-default');
    expect(await lab.untilState('fenced', 'Succeeded')).toMatchObject({ result: 9 });
    expect(recordedHolders).not.toEqual([]);
    await expect.poll(async () => (await holders()).filter((each) => recordedHolders.includes(each))).toEqual([]);
    expect(await holders()).toHaveLength(recordedHolders.length);
  });

  test("a worker pool's adaptive autoscaling continues from its earlier measurements", async () => {
    const recorded = loaded.objectOf('WorkerPool', 'gpu').status!.adaptive!;
    await lab.change('WorkerPool', 'gpu', { autoscaling: { targetWait: '6s' } });
    await expect
      .poll(() => statusOf('gpu'))
      .toMatchObject({ adaptive: { targetWait: '6s', p95Wait: recorded.p95Wait } });
    const { work } = decodeCheckpoint((await statusOf('gpu'))?.adaptive?.measurements)!;
    expect(work.ended).toBeGreaterThan(10);
  });

  test('a worker pool keeps its count of pods that were started but never used', async () => {
    await lab.change('WorkerPool', 'brief', { autoscaling: { minReplicas: 1 } });
    await expect.poll(() => statusOf('brief')).toMatchObject({ replicas: 1, unusedPods: { count: 3, of: 3 } });
  });

  test('delayed messages that became due before and after the upgrade are queued in that order, ahead of undelayed messages', async () => {
    const waiting = () => callRedis(lab.redis.url, 'LRANGE', 'delayed', '0', '-1') as Promise<string[]>;
    await expect.poll(waiting).toHaveLength(3);
    expect((await waiting()).map(messageId).toReversed()).toEqual(['first', 'second', 'plain']);
  });
});
