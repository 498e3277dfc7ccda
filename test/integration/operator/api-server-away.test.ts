import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { openFaultyApi, type FaultyApi } from '../../support/kubernetes/faulty-api.ts';
import { startTestOperator } from '../../support/operator.ts';
import { inFullRun, isFullRun } from '../../support/vitest/full-run.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

const patiently = { timeout: 60_000, interval: 200 };
/** An operator that depends on the Lease steps down ten seconds after its last renewal. */
const pastTheLeaseMs = 12_000;
const outageMs = isFullRun ? 70_000 : pastTheLeaseMs;

let lab: WorkflowLab;
let api: FaultyApi;
const operators: RunningOperator[] = [];

beforeAll(async () => {
  lab = await openWorkflowLab('api-away');
  // A second connection to the same Redis has its own engine, which takes the same fencing tokens.
  const secret = { apiVersion: 'v1', kind: 'Secret', type: 'arpeggio.dev/connection', metadata: { name: 'twin' } };
  await lab.cluster.api.expect('POST', '/api/v1/namespaces/api-away/secrets', {
    ...secret,
    stringData: lab.connection,
  });
  await lab.space.create('TaskQueue', 'twin', { connection: 'twin' });
  api = await openFaultyApi(lab.cluster.kubeconfigPath);
});
afterEach(async () => {
  api.fail(undefined);
  api.cut();
  for (const operator of operators.splice(0)) await operator.stop();
});
afterAll(async () => {
  await api.stop();
  await lab.stop();
});

/** Starts an operator behind the proxy, and a chain that then waits in its first task. */
async function startChain(name: string, environment = {}): Promise<RunningOperator> {
  const quiet = { ARPEGGIO_LOG_LEVEL: process.env['ARPEGGIO_LOG_LEVEL'] ?? 'error', ...environment };
  const operator = await startTestOperator(lab.chart, { kubeConfig: api.kubeConfig, environment: quiet });
  operators.push(operator);
  const step = (nth: number, more = {}): object => ({ task: 'gate', args: [`${name}-${nth}`], ...more });
  await lab.space.create('Workflow', name, { chain: [step(1), step(2, { countdown: '1s' }), step(3)] });
  await lab.untilCalled(`${name}-1`);
  return operator;
}

function interrupt(how: 'Refuses' | 'Silent' | 'Fails'): void {
  api.fail(() => (how === 'Fails' ? { status: 500, body: '{"message":"etcd is away"}' } : how));
  if (how === 'Silent') api.stall();
  else api.cut();
}

function restore(): void {
  api.fail(undefined);
  api.cut();
}

const callCounts = (name: string): number[] => [1, 2, 3].map((nth) => lab.calls(`${name}-${nth}`).length);
const untilCalls = (name: string, counts: number[]) => expect.poll(() => callCounts(name), patiently).toEqual(counts);

test.for([
  { how: 'Silent', divides: 'true' },
  ...inFullRun({ how: 'Refuses', divides: 'false' }, { how: 'Fails', divides: 'true' }),
] as const)(
  'a chain continues while the API server is unavailable ($how), and its status catches up afterwards',
  { timeout: 300_000 },
  async ({ how, divides }) => {
    const name = how.toLowerCase();
    const operator = await startChain(name, { ARPEGGIO_DIVIDE_WORK: divides });
    interrupt(how);
    await sleep(outageMs);
    lab.open(`${name}-1`);
    await untilCalls(name, [1, 1, 0]);

    // The connection is reopened although its Secret cannot be read.
    await lab.resultKeys.call('CLIENT', 'KILL', 'TYPE', 'normal');
    lab.open(`${name}-2`);
    await untilCalls(name, [1, 1, 1]);
    lab.open(`${name}-3`);
    for (const path of ['healthz', 'readyz'])
      expect((await fetch(`http://127.0.0.1:${operator.healthPort}/${path}`)).status).toBe(200);
    expect(await lab.space.workflowStatus(name)).not.toHaveProperty('finishedAt');

    restore();
    expect(await lab.untilState(name, 'Succeeded')).not.toHaveProperty('lost');
    expect(callCounts(name)).toEqual([1, 1, 1]);
  },
);

test('an operator that cannot reach the API server restores no Workflow after a Redis data loss until the API server is back', async () => {
  await startChain('flushed');
  interrupt('Refuses');
  await sleep(5_000);
  await lab.resultKeys.call('FLUSHALL');
  lab.open('flushed-1');
  await sleep(7_000);
  expect(callCounts('flushed')).toEqual([1, 0, 0]);
  expect(await lab.resultKeys.call('KEYS', '*arp:r:*')).toEqual([]);
  expect(await lab.resultKeys.call('KEYS', '*arp:fence*')).toEqual([]);

  restore();
  for (const nth of [2, 3]) lab.open(`flushed-${nth}`);
  await lab.untilState('flushed', 'Succeeded');
});

test.runIf(isFullRun)(
  'when only the leading operator loses the API server, another operator becomes the leader and carries out a cancel',
  async () => {
    await startChain('taken');
    operators.push(await startTestOperator(lab.chart, { environment: { ARPEGGIO_POD_NAME: 'successor' } }));
    interrupt('Silent');
    await lab.patch('taken', { cancel: true });
    await lab.untilState('taken', 'Cancelled');
    lab.open('taken-1');
    await sleep(pastTheLeaseMs);
    expect(callCounts('taken')).toEqual([1, 0, 0]);
  },
);
