/** What real workers report about their batches, as the plugin, the metrics and the pages show it. */
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { stringifyJson } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { judgeSettingsSafe, type Concerns } from '#operator/conditions/settings-safe.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import type { TestConnection } from '../../support/connection.ts';
import { buildPlugin, pluginOf, type Plugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { brokerKeysOf } from '../../support/redis/clients.ts';
import { startWorker } from '../../support/worker-process.ts';
import { startPageLab, type PageLab } from './page-lab.ts';

let lab: PageLab;
let plugin: Plugin;

beforeAll(async () => {
  lab = await startPageLab('127.7.1.232');
  plugin = pluginOf(lab.cluster, await buildPlugin());
});
afterAll(() => lab.stop());

/** Returns the function that stops the worker. */
async function start(runtime: string, connection: TestConnection): Promise<() => Promise<unknown>> {
  const env = { ARPEGGIO_POD_NAMESPACE: runtime, ARPEGGIO_POD_NAME: 'gpu-1', PYTHONPATH: `${REPOSITORY}/python` };
  if (runtime === 'celery') {
    const app = join(import.meta.dirname, 'page_batches.py');
    const pod = await startLaunched({ app, connection, podUid: 'gpu-1', queues: ['gpu'], env });
    return () => pod.stop(0);
  }
  const tasks = join(import.meta.dirname, 'page-batch-tasks.ts');
  const worker = await startWorker({ connection, tasks, queues: 'gpu', env });
  return () => worker.stop('SIGTERM');
}

describe.each([
  ['celery', 1],
  ['typescript', 2],
])('the batches of a %s worker', (namespace, db) => {
  let connection: TestConnection;
  let stop: () => Promise<unknown>;
  const shown = async (...words: string[]) => (await plugin(...words, '-n', namespace)).stdout;
  const field = (id: string, name: string) =>
    lab.admin(['-n', namespace, 'get', 'taskattempt', id, '-o', `jsonpath={.${name}}`]).catch(String);

  /** Resolves to the id of the first call, once all have ended. */
  async function call(task: string, ...items: string[]): Promise<string> {
    const calls = items.map((item) => ({ id: randomUUID(), argsText: stringifyJson([item]) }));
    const message = { task, queue: 'gpu', kwargsText: stringifyJson({}) };
    const texts = calls.map((each) => encodeTaskMessage({ ...message, ...each, deliveryTag: each.id }));
    await brokerKeysOf(connection).lpush('gpu', ...texts);
    for (const { id } of calls) await expect.poll(() => field(id, 'state')).toMatch(/^(Succeeded|Failed)$/);
    return calls[0]!.id;
  }

  beforeAll(async () => {
    connection = lab.redis.connection(db);
    const space = await openTestNamespace(lab.cluster.api, namespace, connection);
    await space.create('TaskQueue', 'gpu', {});
    await lab.admin(`-n ${namespace} create rolebinding e --clusterrole=edit --serviceaccount=shop:edit`.split(' '));
    stop = await start(namespace, connection);
  });
  afterAll(() => stop());

  test('are counted with their sizes and splits, and a call that waited for its batch shows that wait', async () => {
    await call('embed', 'a', 'b', 'c', 'd');
    const ofSplit = await call('embed', 'a', 'bad', 'c', 'd');
    const alone = await call('embed', 'a');
    expect(await shown('tasks', 'summary')).toMatch(/BATCH-SIZE +SPLIT\nembed +0 +9 .* 3\/4 +1\/3\n/);
    expect(await shown('tasks', 'show', ofSplit)).toContain('Batch:    4 of 4, split\n');
    expect(await shown('tasks', 'show', alone)).toContain('Batch:    1 of 4\n');
    expect(Number(await field(alone, 'waitSeconds'))).toBeGreaterThan(1.9);

    const metrics = await (await fetch(`http://127.0.0.1:${lab.metricsPort}/metrics`)).text();
    const labels = `namespace="${namespace}",task="embed"`;
    expect(
      metrics.split('\n').filter((line) => line.startsWith('arpeggio_task_batch') && line.includes(labels)),
    ).toEqual([
      `arpeggio_task_batches_total{${labels},outcome="whole"} 2`,
      `arpeggio_task_batches_total{${labels},outcome="split"} 1`,
      `arpeggio_task_batch_calls_total{${labels}} 9`,
      `arpeggio_task_batch_capacity_total{${labels}} 12`,
    ]);

    const page = await lab.open(`#/tasks/${namespace}/${ofSplit}`);
    onTestFinished(() => page.context().close());
    await page.getByText('4 of 4, split').waitFor();
    await page.getByRole('link', { name: 'Statistics of this task' }).click();
    await page.getByText('Calls per batch').waitFor();
    expect(await page.locator('.figures').innerText()).toMatch(/per batch\s+3 of 4\s+Batches split\s+1 of 3/i);
    const folder = process.env['ARPEGGIO_SCREENSHOTS'];
    if (folder !== undefined) await page.screenshot({ path: `${folder}/batches-${namespace}.png` });
  });

  test('become smaller after one has timed out, and `why` says so', async () => {
    await call('crowded', 'a', 'b', 'c', 'd');
    await call('crowded', 'e');
    await expect
      .poll(() => shown('why', 'queue/gpu'))
      .toMatch(/reduced the batches of task crowded from 4 to [12] call/);
  });

  if (namespace === 'celery')
    test('are off for a class with its own __call__, and the pool says how to get them', async () => {
      expect(await shown('tasks', 'show', await call('wrapped', 'a', 'b'))).not.toContain('Batch:');
      const message = async () => {
        const lease = JSON.parse((await brokerKeysOf(connection).get('arp:w:gpu-1.1')) ?? '{}') as {
          concerns?: Concerns;
        };
        return judgeSettingsSafe(lease.concerns)?.message;
      };
      await expect.poll(message).toMatch(/wrapped \(class TenantTask\) run alone.*batch_through_call=True/);
    });
});
