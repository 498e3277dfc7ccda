import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parseConnection } from '#core/connection/connection.ts';
import { openConnection } from '#operator/connections/open-connection.ts';
import { clientPrograms } from '../../../tools/cluster/binary.ts';
import { testedBinary } from '../../../tools/cluster/prebuilt.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { plainConnection } from '../../support/connection.ts';
import { addChartAccounts } from '../../support/kubernetes/chart-accounts.ts';
import { callRedis } from '../../support/redis/call.ts';
import { startRedis, type RunningRedis } from '../../support/redis.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';

/** Engine and worker with no more rights than the chart's Redis gives a namespace. */

const folder = mkdtempSync(join(tmpdir(), 'arpeggio-helm-'));
const prefixes = { keyPrefix: 'team:', resultKeyPrefix: 'team:' };
let redis: RunningRedis;
let url: string;
let worker: WorkerProcess;

beforeAll(async () => {
  redis = await startRedis({ plain: true, inContainer: true });
  const { helm } = clientPrograms(await testedBinary('clients'), folder);
  ({ team: url = '' } = await addChartAccounts(helm, redis, ['team']));
  worker = await startWorker({
    connection: { ...plainConnection(url), ...prefixes },
    tasks: join(REPOSITORY, 'test', 'integration', 'tasks'),
  });
});
afterAll(async () => {
  await worker.stop('SIGTERM');
  await redis.stop();
  rmSync(folder, { recursive: true, force: true });
});

test('the operator accepts a connection with a restricted Redis account', async () => {
  const parsed = parseConnection({ broker: url, results: url, ...prefixes }, { allowedHosts: ['127.0.0.1'] });
  if (!parsed.ok) throw new Error(parsed.error.message);
  const ref = { namespace: 'team', name: 'arpeggio' };
  const opened = await openConnection(ref, { settings: parsed.value, version: '1' }, () => false);
  expect(opened).toMatchObject({ ok: true });
  if (opened.ok) for (const client of [opened.value.brokerClient, opened.value.results]) client.disconnect();
});

test('a Workflow runs with a restricted Redis account', async () => {
  const workflows = await CeleryWorkflows.open({ ...plainConnection(url), ...prefixes }, 'celery');
  const header = [1, 2, 3].map((x) => ({ task: 'square', args: [x] }));
  const { state, result } = await workflows.run({ chord: { header, body: { task: 'add' } } });
  workflows.close();
  expect([state, result]).toEqual(['Succeeded', '14']);
  const refused = ((await callRedis(redis.url, 'ACL', 'LOG')) as unknown[][]).map((entry) => [entry[3], entry[7]]);
  expect(refused.filter(([reason]) => reason === 'command')).toEqual([]);
  // By this channel the engine hears of results; else it would find them seconds later.
  expect(refused).not.toContainEqual(['channel', 'team:celery-task-meta-*']);
});
