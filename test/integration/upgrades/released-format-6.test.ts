/** This operator and these workers take over all that format 6 added. `test/released/format-6-stages.ts` describes it. */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { openConnectionLab, type ConnectionLab } from '../../released/connection-lab.ts';
import { namespace } from '../../released/connections.ts';
import { untilStatusHas } from '../../released/format-3-stages.ts';
import { brokerConnections, celeryApp, releasedClients } from '../../released/format-5-lab.ts';
import { ejectionOf, ownLists, startDevicePod } from '../../released/format-6-lab.ts';
import { loadConnections } from '../../released/load-connections.ts';
import { lastRelease } from '../../released/releases.ts';
import { testedRecordings } from '../../released/tested-releases.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { callRedis } from '../../support/redis/call.ts';
import { startWorker } from '../../support/worker-process.ts';
import { openWorkflowLab } from '../../support/workflow-lab.ts';

describe.each(testedRecordings(6))('after an upgrade from Arpeggio $version', ({ commit }) => {
  const rabbit = rabbitFixture();
  let lab: ConnectionLab;
  let operator: RunningOperator;

  beforeAll(async () => {
    lab = await openConnectionLab(await openWorkflowLab(namespace, { plain: true }), rabbit);
    await lab.worker.stop('SIGKILL');
    await loadConnections(lab, `${commit}/format-6`);
    for (const gate of ['setup', 'work', 'reserve']) lab.open(gate);
    operator = await startTestOperator(lab.chart);
    await lab.serve('split', 'split-now,split-later,split-last', 'new-split');
  }, 600_000);

  afterAll(async () => {
    await operator.stop();
    await lab.stop();
  });

  describe.each(brokerConnections)('on %s', (connection) => {
    test.each([
      { pod: 'failing', reason: 'RepeatedFailures', restarts: 0 },
      { pod: 'fatal', reason: 'FatalError', restarts: 1 },
    ] as const)(
      'a worker pod that was taken out of service (reason: $reason) returns to service after one of its tasks succeeds',
      async ({ pod, ...recorded }) => {
        const fault = join(lab.volume, 'no-fault');
        const worker = await startDevicePod(lab, { startLaunched, startWorker }, { connection, pod, fault });
        onTestFinished(async () => {
          await worker.kill();
        });
        await releasedClients(lab, lastRelease.commit).python(
          connection,
          `task('score', '${pod}').delay().get(timeout=90)`,
        );
        await expect
          .poll(() => ejectionOf(lab, connection, pod))
          .toMatchObject({ ...recorded, state: 'Readmitted', count: 1, task: 'score' });
      },
    );
  });

  test("a Celery pool scaled to zero keeps using its app's custom Redis priority lists for both old and new tasks", async () => {
    const { redis: connection } = lab.connections;
    await lab.space.create('Workflow', 'urgent', { task: 'add', args: [2, 1], queue: 'python', priority: 5 });
    await untilStatusHas(lab, 'TaskQueue', 'python', /"waiting":3/);
    const lists = (await callRedis(connection.broker, 'KEYS', 'python*')) as string[];
    expect(lists.filter((list) => !['python:1', 'python:7'].includes(list))).toEqual([
      expect.stringMatching(/^python:\d$/),
    ]);

    const env = { OWN_SETTINGS: JSON.stringify({ broker_transport_options: ownLists }) };
    const worker = await startLaunched({ app: celeryApp, connection, podUid: 'new-python', queues: ['python'], env });
    onTestFinished(() => worker.stop(0));
    expect(await lab.untilState('urgent', 'Succeeded')).toMatchObject({ result: 3 });
    const source = "print([app.AsyncResult(id).get(timeout=90) for id in ['at-1', 'at-7']])";
    expect(await lab.client('redis', source)).toBe('[2, 8]');
  });

  test('a run that was retried from its first step before the upgrade finishes without repeating that step again', async () => {
    expect(await lab.untilState('set-up-again', 'Succeeded')).toMatchObject({ result: 'work' });
    expect([lab.calls('setup').length, lab.calls('work').length]).toEqual([0, 1]);
  });

  test('the next attempt of a retried `wait` step uses a signal that was stored before the upgrade', async () => {
    expect(await lab.untilState('keeping', 'Succeeded')).toMatchObject({ result: 40 });
  });
});
