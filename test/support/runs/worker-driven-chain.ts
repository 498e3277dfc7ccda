// Starts a chain as a worker-driven run while no operator runs, as the TypeScript client does.
import { randomUUID } from 'node:crypto';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { DirectRule } from '#core/runs/worker-driven/direct-rule.ts';
import { DirectPlanner } from '#core/runs/worker-driven/direct-planner.ts';
import { RedisCanvasRunStore } from '#io/canvas-runs/redis/redis-canvas-run-store.ts';
import type { TestConnection } from '../connection.ts';
import { brokerKeysOf, resultKeysOf, resultsOf } from '../redis/clients.ts';

/** Each of the queues gets one step of `task`. The first step gets `first`, and each other the result before it. */
export async function startWorkerDrivenChain(
  connection: TestConnection,
  task: string,
  queues: string[],
  first: unknown,
) {
  const id = randomUUID();
  const tasks = queues.map((queue, at) => ({ task, args: at === 0 ? [first] : [], options: { queue } }));
  const argsText = stringifyJson([{ task: 'celery.chain', subtask_type: 'chain', kwargs: { tasks } }] as never);
  const rule = { taskQueue: 'canvases', queues: Object.fromEntries(queues.map((queue) => [queue, {}])) };
  const taskQueues = [...new Set(queues)].map((name) => ({ name, queueName: name, connection: 'main', routes: [] }));
  const routes = { connection: 'main', taskQueues, declared: { [task]: {} } };
  const run = new DirectPlanner(rule as DirectRule, routes).plan(
    { id, task: 'arpeggio.run', argsText, kwargsText: '{}' as JsonText, queue: 'canvases' },
    { uid: randomUUID(), servesHighestFirst: false, nowMs: Date.now(), newId: randomUUID, origin: 'test' },
  );
  if (run === undefined) throw new Error('workers cannot drive this chain');
  const { records } = new RedisCanvasRunStore({ ...resultsOf(connection), namespaceUid: 'test', connection: 'main' });
  await records.add({ name: id, meta: run.meta, message: '' });
  for (const draft of run.drafts) await brokerKeysOf(connection).lpush(draft.queue, encodeTaskMessage(draft));
  return {
    result: async () => JSON.parse((await resultKeysOf(connection).get(`celery-task-meta-${id}`)) ?? '{}') as object,
    outcomes: async () => [...((await records.read([id]))[0]?.claims.values() ?? [])].map(({ outcome }) => outcome),
    takeOver: () => records.freeze(id, ''),
  };
}
