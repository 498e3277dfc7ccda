import { afterAll, beforeAll, expect, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { objectPath, readObject, untilCondition } from '../../support/kubernetes/conditions.ts';
import { startTestOperator } from '../../support/operator.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

let lab: WorkflowLab;
let operator: RunningOperator;

beforeAll(async () => {
  lab = await openWorkflowLab('rules');
  operator = await startTestOperator(lab.chart);
});
afterAll(async () => {
  await operator.stop();
  await lab.stop();
});

const setRules = async (spec: object): Promise<void> => {
  const path = objectPath('TaskQueue', 'rules', 'default');
  const { status } = await lab.cluster.api.call('PATCH', path, { spec }, 'application/merge-patch+json');
  expect(status).toBe(200);
};
const queue = { kind: 'TaskQueue', namespace: 'rules', name: 'default' } as const;
const waits = (gate: string): object => ({ task: 'gate', args: [gate] });
const replicasOf = async (pool: string): Promise<number | undefined> => {
  const { status, body } = await lab.cluster.api.call('GET', `/apis/apps/v1/namespaces/rules/deployments/${pool}`);
  return status === 200 ? (body as { spec: { replicas: number } }).spec.replicas : undefined;
};

test('a paused queue lets running tasks finish, starts no others and requests no pods', async () => {
  await lab.space.create('Workflow', 'first', waits('paused'));
  await lab.untilCalled('paused');
  await setRules({ paused: true });
  await untilCondition(lab.cluster.api, { ...queue, reason: 'Paused' });
  await lab.space.create('WorkerPool', 'idle', {
    queues: ['default'],
    image: 'none',
    autoscaling: { maxReplicas: 3, scaleDownDelay: '1s' },
  });
  await lab.space.create('Workflow', 'second', waits('later'));
  lab.open('paused');
  await lab.untilState('first', 'Succeeded');
  await until('the second waits', 60_000, async () => {
    return (await readObject(lab.cluster.api, 'TaskQueue', 'rules', 'default')).status?.['waiting'] === 1;
  });
  await until('no pod is wanted', 60_000, async () => (await replicasOf('idle')) === 0);
  expect(lab.calls('later')).toEqual([]);
  lab.open('later');
  await setRules({ paused: null });
  await lab.untilState('second', 'Succeeded');
  await untilCondition(lab.cluster.api, { ...queue, reason: 'Ready' });
});

test("a queue's `maxInFlight` limits running tasks across all workers, and the operator writes the limit again if Redis loses it", async () => {
  await setRules({ maxInFlight: 2 });
  const stored = async (): Promise<unknown> => (await lab.brokerKeys.hgetall('arp:traffic'))['default'];
  await until('the workers know', 60_000, async () => (await stored()) === '0 2 0');
  await lab.brokerKeys.del('arp:traffic');
  await until('they know again', 60_000, async () => (await stored()) === '0 2 0');
  const other = await lab.startWorker({ podUid: 'pod-2' });
  await lab.space.create('Workflow', 'wide', { group: Array.from({ length: 5 }, () => waits('narrow')) });
  await lab.untilCalled('narrow', 2);
  await until('both are seen at work', 60_000, async () => {
    return (await readObject(lab.cluster.api, 'TaskQueue', 'rules', 'default')).status?.['inFlight'] === 2;
  });
  expect(lab.calls('narrow')).toHaveLength(2);
  lab.open('narrow');
  await lab.untilState('wide', 'Succeeded');
  await other.stop('SIGTERM');
});

test('of two WorkerPools on one queue, the preferred pool gets the tasks first, and the other gets them when the preferred pool is paused', async () => {
  await lab.space.create('TaskQueue', 'train', {});
  const autoscaling = { maxReplicas: 2, scaleDownDelay: '1s' };
  await lab.space.create('WorkerPool', 'cpu', { queues: ['train'], image: 'none', autoscaling });
  await lab.space.create('WorkerPool', 'spot', { queues: ['train'], image: 'none', autoscaling, preference: 5 });
  await until(
    'both are there',
    60_000,
    async () => (await replicasOf('cpu')) === 0 && (await replicasOf('spot')) === 0,
  );
  await lab.brokerKeys.lpush('train', '{}', '{}');
  await until('the preferred pool has it all', 60_000, async () => (await replicasOf('spot')) === 2);
  expect(await replicasOf('cpu')).toBe(0);
  const path = objectPath('WorkerPool', 'rules', 'spot');
  await lab.cluster.api.call('PATCH', path, { spec: { paused: true } }, 'application/merge-patch+json');
  await untilCondition(lab.cluster.api, { kind: 'WorkerPool', namespace: 'rules', name: 'spot', reason: 'Paused' });
  await until('the next one has it', 60_000, async () => {
    return (await replicasOf('cpu')) === 2 && (await replicasOf('spot')) === 0;
  });
  await lab.brokerKeys.del('train');
});

test('deleting a TaskQueue removes its limits from Redis, even if it was the last TaskQueue on that Redis', async () => {
  const { api } = lab.cluster;
  const secret = {
    type: 'arpeggio.dev/connection',
    stringData: { ...lab.connection, keyPrefix: 'lone:' },
  };
  const path = '/api/v1/namespaces/rules/secrets';
  await api.expect('POST', path, { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'lone' }, ...secret });
  await lab.space.create('TaskQueue', 'lone', { connection: 'lone', paused: true });
  await until(
    'workers know',
    60_000,
    async () => (await brokerOf(lab.connection).client.hget('lone:arp:traffic', 'lone')) === '1 0 0',
  );
  await api.expect('DELETE', objectPath('TaskQueue', 'rules', 'lone'));
  await until(
    'workers may take again',
    60_000,
    async () => (await brokerOf(lab.connection).client.hget('lone:arp:traffic', 'lone')) === null,
  );
});
