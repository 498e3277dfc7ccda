import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { apiVersion } from '#core/resources/api-group.ts';
import { KubeClient } from '#io/kube/client.ts';
import { collectionPath, resources } from '#io/kube/resource.ts';
import { RunEngine } from '#operator/engine/run-engine.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { objectPath, readObject } from '../../support/kubernetes/conditions.ts';
import { startTestOperator } from '../../support/operator.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

/** Objects that the operator keeps trimmed, and the default TTL. Its cache has no room for the whole objects. */

let lab: WorkflowLab;
let operator: RunningOperator;

const text = '€'.padEnd(1_060_000, 'x');
const large = (gate: string) => ({ task: 'fickle', args: [text, gate] });
const small = { task: 'echo', args: [1] };
const start = (more = {}) =>
  startTestOperator(lab.chart, { environment: { ARPEGGIO_MEMORY_BYTES: String(128 * 2 ** 20), ...more } });

async function create(name: string, spec: object, state: string) {
  await lab.space.create('Workflow', name, spec);
  return lab.untilState(name, state);
}

async function ttlOf(name: string): Promise<unknown> {
  const { spec } = (await lab.cluster.api.expect('GET', lab.pathOf(name))) as { spec: Record<string, unknown> };
  return spec['ttlAfterFinished'];
}

beforeAll(async () => {
  lab = await openWorkflowLab('large');
  lab.open('open');
  operator = await start();
  await create('failed', large('retry'), 'Failed');
  await create('signalled', { chain: [{ wait: 'go' }, large('open')] }, 'WaitingForSignal');
  await operator.stop();
  operator = await start({ ARPEGGIO_DEFAULT_TTL_AFTER_FINISHED: '24h' });
});
afterAll(async () => {
  vi.restoreAllMocks();
  await operator.stop();
  await lab.stop();
});

test('after an operator restart, a failed Workflow with a large spec can be retried, and is deleted once its `ttlAfterFinished` has passed', async () => {
  lab.open('retry');
  await lab.patch('failed', { retryFailed: 1 });
  expect(await lab.untilState('failed', 'Succeeded')).toMatchObject({ result: 'retry' });
  expect(await ttlOf('failed')).toBeUndefined();
  await lab.patch('failed', { ttlAfterFinished: '0s' });
  await expect.poll(() => lab.isThere('failed')).toBe(false);
});

test('after an operator restart, a Workflow with a large spec that waits for a signal can be cancelled', async () => {
  await lab.patch('signalled', { cancel: true });
  expect((await lab.untilState('signalled', 'Cancelled')).waitingFor).toBeUndefined();
});

test('a Workflow with a large spec causes no API requests while it waits for its queue, and then starts', async () => {
  await lab.space.create('Workflow', 'early', { ...large('open'), queue: 'late' });
  expect(await lab.untilStatus('early', ({ state }) => state !== undefined)).toMatchObject({ shape: 'fickle' });
  const call = vi.spyOn(KubeClient.prototype, 'call');
  // This outlasts the interval at which a waiting Workflow is reconciled.
  await lab.space.run('clock', { ...small, countdown: '6s' });
  expect(call.mock.calls.filter(([{ path }]) => path.includes('/early'))).toEqual([]);
  await lab.space.create('TaskQueue', 'late', {});
  await lab.untilState('early', 'Running');
});

test('a Workflow with a large spec waits for its concurrency limit, and then runs', async () => {
  const limit = { name: 'imports' };
  await create('holder', { task: 'gate', args: ['holder'], limit }, 'Running');
  await create('next', { ...large('open'), limit }, 'WaitingForLimit');
  lab.open('holder');
  await lab.untilState('next', 'Succeeded');
  expect(await ttlOf('next')).toBe('24h');
});

test('a CronWorkflow with a large spec runs a large WorkflowTemplate', async () => {
  const half = { task: 'fickle', args: [text.slice(0, 300_000), 'half'] };
  lab.open('half');
  await lab.space.create('WorkflowTemplate', 'half', half);
  const workflow = { chain: [half, { template: { name: 'half' } }] };
  const backfill = { from: '2024-01-01T00:00:00Z', to: '2024-01-02T00:00:00Z' };
  await lab.space.create('CronWorkflow', 'yearly', { cron: ['0 12 1 1 *'], backfill, workflow });
  await lab.untilCalled('half', 2);
  await lab.cluster.api.expect('DELETE', objectPath('CronWorkflow', 'large', 'yearly'));
  await expect
    .poll(() => readObject(lab.cluster.api, 'WorkflowTemplate', 'large', 'half'))
    .toMatchObject({ status: { conditions: [{ reason: 'Valid' }] } });
});

test('a Workflow gets the default TTL unless it or its template sets a TTL, or Argo CD manages it', async () => {
  await lab.space.create('WorkflowTemplate', 'kept', { ...small, ttlAfterFinished: '7d' });
  await create('plain', small, 'Succeeded');
  await create('own', { ...small, ttlAfterFinished: '1h' }, 'Succeeded');
  await create('templated', { template: { name: 'kept' } }, 'Succeeded');
  const metadata = { name: 'synced', labels: { 'argocd.argoproj.io/instance': 'shop' } };
  const synced = { apiVersion, kind: 'Workflow', metadata, spec: small };
  await lab.cluster.api.expect('POST', collectionPath(resources.workflows, 'large'), synced);
  await lab.untilState('synced', 'Succeeded');
  expect(await Promise.all(['plain', 'own', 'templated', 'synced'].map(ttlOf))).toEqual(['24h', '1h', '7d', undefined]);
});

test("large Workflows that are suspended or delayed are unloaded from the operator's memory, also after a restart or data loss, and later continue", async () => {
  const unload = vi.spyOn(RunEngine.prototype, 'unload');
  const untilUnloaded = async () => {
    const names = () => new Set(unload.mock.calls.map(([{ run }]) => run.settings.run.name));
    await expect.poll(names, { timeout: 30_000 }).toEqual(new Set(['suspended', 'delayed']));
    unload.mockClear();
  };
  const step = { task: 'fickle', args: [text.slice(0, 150_000), 'open'] };
  await create('small', { ...small, suspend: true }, 'Suspended');
  await create('suspended', { ...step, suspend: true }, 'Suspended');
  await create('delayed', { ...step, countdown: '1h' }, 'Running');
  await untilUnloaded();
  await operator.stop();
  operator = await start();
  await untilUnloaded();
  await lab.resultKeys.flushall();
  await untilUnloaded();
  await lab.patch('suspended', { suspend: false });
  await lab.patch('delayed', { cancel: true });
  expect(await lab.untilState('suspended', 'Succeeded')).toMatchObject({ lost: { times: 1 } });
  await lab.untilState('delayed', 'Cancelled');
});
