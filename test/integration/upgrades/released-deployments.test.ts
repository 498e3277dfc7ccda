// The Deployments of Celery pools are stored data, with the launcher that they embed or mount. No launcher runs here:
// `released-features.test.ts` runs that of the last release.
import type { V1Deployment } from '@kubernetes/client-node';
import { describe, expect, onTestFinished, test } from 'vitest';
import { openConnectionLab } from '../../released/connection-lab.ts';
import { namespace } from '../../released/connections.ts';
import { celeryConnections } from '../../released/feature-lab.ts';
import { recordedObjects } from '../../released/load-features.ts';
import { loadState } from '../../released/load-state.ts';
import { testedRecordings } from '../../released/tested-releases.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { openWorkflowLab } from '../../support/workflow-lab.ts';

const patiently = { timeout: 120_000, interval: 500 };

describe.each(testedRecordings(2))('after an upgrade from Arpeggio $version', ({ commit }) => {
  const rabbit = rabbitFixture();

  test("the Deployments of idle Celery pools get today's launcher", { timeout: 300_000 }, async () => {
    const lab = await openConnectionLab(await openWorkflowLab(namespace, { plain: true }), rabbit);
    onTestFinished(() => lab.stop());
    await lab.worker.stop('SIGKILL');
    const commandOf = async (pool: string) => {
      const { body } = await lab.cluster.api.call('GET', `/apis/apps/v1/namespaces/${namespace}/deployments/${pool}`);
      return (body as V1Deployment).spec?.template.spec?.containers[0]?.command;
    };
    const { objects, launcher } = recordedObjects(lab, commit, commit);
    const withoutRuns = objects.filter(({ kind }) => kind !== 'Workflow');
    await loadState({ commands: [], objects: withoutRuns }, { redisUrl: lab.redis.url, cluster: lab.cluster });
    for (const pool of celeryConnections) expect(await commandOf(pool)).toEqual(['python', '-c', ...launcher]);

    const operator = await startTestOperator(lab.chart);
    onTestFinished(() => operator.stop());
    const celery = { runtime: 'Celery', image: 'registry.example/shop:1', celery: { app: 'pods' } };
    await lab.space.create('WorkerPool', 'today', { queues: ['redis-tasks'], ...celery, replicas: 0 });
    await expect.poll(() => commandOf('today'), patiently).toBeDefined();
    const today = await commandOf('today');
    for (const pool of celeryConnections) await expect.poll(() => commandOf(pool), patiently).toEqual(today);
  });
});
