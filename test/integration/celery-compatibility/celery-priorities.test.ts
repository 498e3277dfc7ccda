import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runPython, startCeleryWorker, type CeleryWorker } from '../../support/celery/celery.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { WorkerHarness } from '../../support/processes/worker-harness.ts';

const app = new URL('../celery/priorities.py', import.meta.url).pathname;
const tasks = new URL('../worker/tasks.ts', import.meta.url).pathname;

let harness: WorkerHarness;
let worker: CeleryWorker;
beforeAll(async () => {
  harness = await WorkerHarness.open(tasks);
  worker = await startCeleryWorker({ app, connection: harness.connection, queues: ['celery'], concurrency: 1 });
});
afterAll(async () => {
  await worker.stop(0);
  await harness.close();
});

test('a step with a priority reaches a Celery worker that has custom priority_steps and sep', async () => {
  // A worker declares its queues just after it has announced itself; the operator moves what was sent in between.
  await expect.poll(() => harness.brokerKeys.exists('_kombu.binding.celery')).toBe(1);
  const workflows = await CeleryWorkflows.open(harness.connection, 'celery');
  const kwargs = { at: `${randomUUID()}/urgent` };
  const states = [];
  for (const priority of [0, 5, 9]) states.push((await workflows.run({ task: 'succeed', kwargs, priority })).state);
  expect(states).toEqual(['Succeeded', 'Succeeded', 'Succeeded']);
  workflows.close();
});

test('the TypeScript worker runs a task with a priority from a client that has custom priority_steps and sep', async () => {
  await harness.addWorker({ queues: 'pool' });
  const source = 'print(app.send_task("add", (1, 2), queue="pool", priority=5).get(timeout=90))';
  expect(await runPython({ app, connection: harness.connection }, source)).toBe('3');
});
