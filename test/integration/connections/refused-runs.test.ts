// The operator's engine and a waiting TypeScript client, while their Redis is up and replies "try again later".
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { Client } from '../../../sdk/client.ts';
import { startTestOperator } from '../../support/operator.ts';
import { callRedis } from '../../support/redis/call.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

/** Longer than a worker's lease. */
const REFUSAL_MS = 12_000;

let lab: WorkflowLab;
let operator: RunningOperator;

beforeAll(async () => {
  lab = await openWorkflowLab('refused-runs');
  operator = await startTestOperator(lab.chart);
  await callRedis(lab.redis.url, 'CONFIG', 'SET', 'replica-serve-stale-data', 'no');
});

afterAll(async () => {
  await operator.stop();
  await lab.stop();
});

test.for([
  { reply: 'noreplicas', command: 'CONFIG', begin: 'SET min-replicas-to-write 1', end: 'SET min-replicas-to-write 0' },
  { reply: 'masterdown', command: 'REPLICAOF', begin: '127.0.0.1 1', end: 'NO ONE' },
])(
  'Workflows and a client continue after Redis has answered with the error $reply, and no task runs twice',
  async ({ reply, command, begin, end }) => {
    const gates = ['first', 'second', 'new', 'plain'].map((name) => `${reply}-${name}`);
    const [first = '', second, created, plain = ''] = gates;
    const client = new Client(lab.connection);
    onTestFinished(() => client.close());
    await lab.space.create('Workflow', reply, {
      chain: [first, second].map((gate) => ({ task: 'gate', args: [gate] })),
    });
    const waiting = (await client.task('gate', { queue: 'default' }).delay(plain)).get({ timeout: 120 });
    for (const gate of [first, plain]) await lab.untilCalled(gate);

    await callRedis(lab.redis.url, command, ...begin.split(' '));
    for (const gate of gates) lab.open(gate);
    await lab.space.create('Workflow', `${reply}-new`, { task: 'gate', args: [created] });
    await sleep(REFUSAL_MS);
    await callRedis(lab.redis.url, command, ...end.split(' '));

    expect(await waiting).toBe(plain);
    for (const name of [reply, `${reply}-new`]) await lab.untilState(name, 'Succeeded');
    expect(gates.map((gate) => lab.calls(gate).length)).toEqual([1, 1, 1, 1]);
  },
);
