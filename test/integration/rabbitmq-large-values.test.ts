import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { withBroker } from '../support/connection.ts';
import type { BoundProcess } from '../support/processes/bound-process.ts';
import { CeleryWorkflows } from '../support/celery/celery-workflows.ts';
import { startLaunched } from '../support/launched-celery.ts';
import { startObjectStore, type ObjectStore } from '../support/servers/object-store.ts';
import { rabbitFixture } from '../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../support/redis/fixture.ts';
import { startWorker, type WorkerProcess } from '../support/worker-process.ts';

const MIB = 1024 ** 2;
const redis = redisFixture();
const rabbit = rabbitFixture();

let objects: ObjectStore;
let pod: BoundProcess;
let worker: WorkerProcess;
let workflows: CeleryWorkflows;

beforeAll(async () => {
  objects = await startObjectStore();
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  for (const queue of ['celery', 'typescript']) await transport.prepare({ queue });
  await transport.close();
  const connection = { ...withBroker(redis.connection(), rabbit.url), ...objects.keys };
  const app = join(import.meta.dirname, 'celery', 'large.py');
  [pod, worker] = await Promise.all([
    startLaunched({ app, podUid: 'pod-a', connection }),
    startWorker({
      connection,
      tasks: join(import.meta.dirname, 'tasks'),
      queues: 'typescript',
      podUid: 'pod-b',
    }),
  ]);
  workflows = await CeleryWorkflows.open(connection, 'celery', { valuesAbove: 64 * 1024 });
}, 600_000);

afterAll(async () => {
  workflows.close();
  await Promise.all([pod.stop(0), worker.stop('SIGKILL'), objects.stop()]);
});

test('large values travel through RabbitMQ as references to storage, and both Celery and TypeScript tasks get the full values', async () => {
  const queue = 'typescript';
  const make = { task: 'make_text', args: [2], immutable: true };
  const { state, result } = await workflows.run({
    chain: [{ group: [make, { ...make, queue }] }, { task: 'same', queue: 'celery' }, { task: 'measure', queue }],
  });
  expect(state, `${result} ${pod.output().slice(-2_000)}`).toBe('Succeeded');
  expect(JSON.parse(result)).toEqual([[2 * MIB, MIB]]);
  const again = await workflows.run({ chain: [make, { task: 'again' }] });
  expect(JSON.parse(again.result)).toEqual([2 * MIB, 1, true]);
});
