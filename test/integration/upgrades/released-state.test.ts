import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { connectionsOf, createConnection, namespace } from '../../released/connections.ts';
import { loadState } from '../../released/load-state.ts';
import { readRecording, type ReleasedState } from '../../released/recording.ts';
import { testedRecordings } from '../../released/tested-releases.ts';
import { untilCondition } from '../../support/kubernetes/conditions.ts';
import { startTestOperator } from '../../support/operator.ts';
import { startRedis, type RunningRedis } from '../../support/redis.ts';
import type { WorkerProcess } from '../../support/worker-process.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

/** What a released operator left in Redis and in the cluster, in the middle of everything, this one brings to its end. */

/** What tasks wait for that were under way, or are yet to come. */
const gates = [
  ...['in-hand', 'map-2', 'map-3', 'each-2', 'chord-2', 'retrying', 'again', 'finalizing', 'second-2', 'bounded'],
  ...['lost', 'failed'],
];

describe.each(testedRecordings(1))('with the state that Arpeggio $version has stored', ({ commit }) => {
  let lab: WorkflowLab;
  let apart: RunningRedis;
  let operator: RunningOperator;
  let state: ReleasedState;
  const workers: WorkerProcess[] = [];

  beforeAll(async () => {
    state = readRecording(commit);
    [lab, apart] = await Promise.all([openWorkflowLab(namespace, { plain: true }), startRedis({ plain: true })]);
    const urls = connectionsOf(lab.redis.url, apart.url);
    for (const [name, stringData] of Object.entries(urls)) {
      await createConnection(lab.cluster.api, name, stringData);
      const connection = { broker: '', results: '', ...stringData };
      const worker = await lab.startWorker({ connection, queues: name, podUid: `pod-of-${name}` });
      workers.push(worker);
    }
    for (const gate of gates) lab.open(gate);
    await loadState(state, { redisUrl: lab.redis.url, cluster: lab.cluster });
    const redis = new Redis(lab.redis.url);
    const lost = `arp:r:${await lab.uidOf('lost')}:`;
    expect(await redis.del(`${lost}h`, `${lost}s`, `${lost}o`)).toBe(3);
    redis.disconnect();
    operator = await startTestOperator(lab.chart);
  });
  afterAll(async () => {
    await operator.stop();
    await Promise.all(workers.map((worker) => worker.stop('SIGKILL')));
    await Promise.all([lab.stop(), apart.stop()]);
  });

  const callsOf = (...names: string[]): readonly number[] => names.map((name) => lab.calls(name).length);

  describe('a run from before the upgrade', () => {
    test.each<{ name: string; asks?: object; ends: Partial<WorkflowStatus> }>([
      { name: 'waiting', ends: { result: [1] } },
      { name: 'in-hand', ends: { result: ['in-hand'] } },
      { name: 'in-map', ends: { result: [['map-1', 'map-2', 'map-3']] } },
      { name: 'in-map-of-chains', ends: { result: [[['each-1'], ['each-2']]] } },
      { name: 'in-chord', ends: { result: [['chord-1', 'chord-2']] } },
      { name: 'held-back', ends: { result: [1, 2, 3] } },
      { name: 'retrying', ends: { result: ['retrying'] } },
      { name: 'retried-by-worker', ends: { result: ['again'] } },
      { name: 'counting-down', ends: { result: 2 } },
      { name: 'suspended', asks: { suspend: false }, ends: { result: ['suspended'] } },
      { name: 'finalizing', ends: { result: 3 } },
      { name: 'in-second-round', ends: { result: 'second-2', round: 1 } },
      { name: 'bounded', ends: { result: ['bounded'] } },
      { name: 'in-outbox', ends: { result: 1 } },
      { name: 'with-prefix', ends: { result: 1 } },
    ])('ends as it would have without the upgrade: $name', async ({ name, asks, ends }) => {
      if (asks !== undefined) await lab.patch(name, asks);
      const status = await lab.untilStatus(name, ({ finishedAt }) => finishedAt !== undefined, 120_000);
      expect(status).toMatchObject({ state: 'Succeeded', failed: 0, ...ends });
      expect(status).not.toHaveProperty('lost');
    });

    test('that was being cancelled ends as Cancelled, and runs its `finally` tasks', async () => {
      const status = await lab.untilState('cancelling', 'Cancelled', 120_000);
      expect(status.handlers).toMatchObject([{ kind: 'Finally', state: 'Succeeded' }]);
    });

    test('that had failed continues from the failed task when `retryFailed` is set', async () => {
      await lab.patch('failed', { retryFailed: 1 });
      expect(await lab.untilState('failed', 'Succeeded')).toMatchObject({ round: 1, result: ['failed'] });
    });

    test('whose state Redis has lost continues from the checkpoint in its status', async () => {
      const status = await lab.untilState('lost', 'Succeeded', 120_000);
      expect(status).toMatchObject({ result: ['lost'], lost: { times: 1 } });
    });

    test('that had ended stays unchanged until its TTL expires', async () => {
      const stored = state.objects.find(({ metadata }) => metadata.name === 'succeeded');
      expect(await lab.space.workflowStatus('succeeded')).toEqual(stored?.status);
      await lab.patch('succeeded', { ttlAfterFinished: '1s' });
      await expect.poll(() => lab.isThere('succeeded')).toBe(false);
    });
  });

  test('tasks that had ended before the upgrade do not run again', () => {
    expect(callsOf('map-1', 'each-1', 'chord-1', 'suspended', 'second-1')).toEqual([0, 0, 0, 0, 0]);
    // Of what Redis has lost a message may still be there, and is run.
    const once = gates.filter((gate) => gate !== 'lost');
    expect(callsOf(...once)).toEqual(once.map(() => 1));
  });

  test('TaskQueues and WorkerPools keep working, with their existing Deployments', async () => {
    for (const name of ['default', 'nobody', 'apart', 'prefixed']) {
      await untilCondition(lab.cluster.api, { kind: 'TaskQueue', namespace, name, reason: 'Ready' });
      const pool = await untilCondition(lab.cluster.api, {
        kind: 'WorkerPool',
        namespace,
        name,
        reason: 'ScaledToZero',
      });
      expect(pool.status).toBe('True');
    }
  });
});
