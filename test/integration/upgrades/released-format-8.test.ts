/** This operator and these workers take over all that format 8 added. `test/released/format-8-stages.ts` describes it. */
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { podOf, startContainer } from '../../released/celery-container.ts';
import { openConnectionLab, type ConnectionLab } from '../../released/connection-lab.ts';
import { namespace } from '../../released/connections.ts';
import { untilStatusHas } from '../../released/format-3-stages.ts';
import { picklingApp } from '../../released/format-8-stages.ts';
import { loadConnections, type LoadedConnections } from '../../released/load-connections.ts';
import { shownObject } from '../../released/shown-by-data-api.ts';
import { testedRecordings } from '../../released/tested-releases.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { openWorkflowLab } from '../../support/workflow-lab.ts';

describe.each(testedRecordings(8))('after an upgrade from Arpeggio $version', ({ commit }) => {
  const rabbit = rabbitFixture();
  let lab: ConnectionLab;
  let loaded: LoadedConnections;
  let operator: RunningOperator;
  let dataApi: RunningDataApi;

  beforeAll(async () => {
    lab = await openConnectionLab(await openWorkflowLab(namespace, { plain: true }), rabbit);
    await lab.worker.stop('SIGKILL');
    loaded = await loadConnections(lab, `${commit}/format-8`);
    [operator, dataApi] = await Promise.all([
      startTestOperator(lab.chart),
      startTestDataApi(lab.cluster, '127.7.3.12'),
    ]);
  }, 600_000);

  afterAll(async () => {
    await Promise.all([operator.stop(), dataApi.stop()]);
    await lab.stop();
  });

  test('a TaskQueue whose Redis server has changed reserves its key prefix on the new server', async () => {
    await untilStatusHas(lab, 'TaskQueue', 'later', new RegExp(`"server":"[^"]*:${new URL(lab.redis.url).port}"`));
    await untilStatusHas(lab, 'TaskQueue', 'later', /"isRefused":false/);
  });

  test('a chain sent with plain Celery before the upgrade is still listed, and shows as Succeeded once its remaining steps have run', async () => {
    const job = () => shownObject(lab, 'celeryjobs/last-step');
    const [{ elements, counts } = {}] = loaded.shown['celeryjobs/last-step'] ?? [];
    expect(elements).toHaveLength(4);
    await expect.poll(job).toMatchObject({ elements, counts });
    await lab.serve('arpeggio', 'later', 'new-later');
    await expect.poll(job).toMatchObject({ state: 'Succeeded', counts: { total: 3, done: 3 } });
  });

  test('the first pod of a worker pool obeys a time limit that was set by remote control while the pool had no pods', async () => {
    await lab.client('redis', "app.send_task('nap', ['limited', 60], queue='python', task_id='limited')");
    const { api } = lab.cluster;
    const container = await startContainer(await podOf(api, 'python'), lab.connections.redis, api);
    onTestFinished(() => container.stop(0).then(() => undefined));
    const source = "print(type(app.AsyncResult('limited').get(timeout=90, propagate=False)).__name__)";
    expect(await lab.client('redis', source)).toBe('SoftTimeLimitExceeded');
  });

  test('the first worker to start obeys a stored revoke serialized with pickle, and runs the task that was not revoked', async () => {
    const worker = await startLaunched({ ...picklingApp(lab), podUid: 'new-pickle' });
    onTestFinished(() => worker.stop(0).then(() => undefined));
    const states = () => lab.client('rabbit', "print(*(app.AsyncResult(id).state for id in ['revoked', 'kept']))");
    await expect.poll(states, { timeout: 60_000 }).toBe('REVOKED SUCCESS');
  });
});
