import { expect, onTestFinished } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import { MemoryBroker } from '#io/brokers/memory/memory-broker.ts';
import { MemoryConsumer } from '#io/brokers/memory/memory-consumer.ts';
import { MemoryResultStore } from '#io/results/memory/memory-result-store.ts';
import { systemClock } from '#io/system-clock.ts';
import { InlineRunner } from '#worker/runtime/runners/inline-runner.ts';
import { TaskWorker } from '#worker/runtime/worker.ts';
import type { WorkerPorts } from '#worker/runtime/worker-ports.ts';
import { registryOf } from '#worker/tasks/registry.ts';
import { task, type TaskOptions } from '#worker/tasks/task-api.ts';

export const nothing = (): undefined => undefined;
export const range = (length: number): number[] => Array.from({ length }, (_, at) => at);
export const json = (value: unknown): JsonText => JSON.stringify(value) as JsonText;
export const headersOf = (headers: object) => ({
  headers: new Map(Object.entries(headers).map(([name, value]) => [name, json(value)])),
});

/** A worker with one slot. The task `model` runs `body`, and the id of each call is its item. */
export function open(
  options: TaskOptions,
  body: (items: number[]) => unknown = (items) => items,
  more: Partial<WorkerPorts> = {},
) {
  const broker = new MemoryBroker();
  const results = new MemoryResultStore();
  const runs: number[][] = [];
  const sizes: unknown[] = [];
  const model = task(options, (items: number[], _unit?: unknown) => {
    runs.push([...items]);
    return body(items);
  });
  const registry = registryOf([{ name: 'tasks', exports: { model, plain: (item: number) => item } }]);
  const inline = new InlineRunner(registry);
  const consumer = new MemoryConsumer({ broker, results, queues: ['q'], podUid: 'pod' });
  const worker = new TaskWorker(
    {
      consumer,
      results,
      threads: inline,
      inline,
      log: { debug: nothing, info: nothing, warn: nothing, error: nothing },
      chords: {} as WorkerPorts['chords'],
      lease: { claimed: nothing, released: nothing, reportBatchSizes: (each) => void sizes.push(each) },
      tasks: new Map([...registry].map(([name, { info }]) => [name, info])),
      newId: () => crypto.randomUUID(),
      ...systemClock,
      ...more,
    },
    { queues: ['q'], concurrency: 1, hostname: 'w@h', trackStarted: false },
  );
  onTestFinished(async () => {
    await worker.drain(0);
  });
  const send = (items: readonly number[], draftOf: (item: number) => Partial<TaskMessageDraft> = () => ({})) =>
    broker.publish(
      items.map((item) => {
        const call = { id: String(item), task: 'model', argsText: json([item]), kwargsText: json({}) };
        return {
          queue: 'q',
          priority: 0,
          text: encodeTaskMessage({ ...call, queue: 'q', deliveryTag: call.id, ...draftOf(item) }),
        };
      }),
    );
  const read = async (items: readonly number[]): Promise<unknown[]> =>
    (await results.read(items.map(String))).map((text = '{}') => {
      const { status = '', result } = JSON.parse(text) as { status?: string; result?: { exc_type: string } };
      return { SUCCESS: result, FAILURE: result?.exc_type, REVOKED: status }[status];
    });
  /** Starts the worker, and resolves to the result, the class of the error, or `REVOKED` of each call. */
  const ends = async (items: readonly number[]): Promise<unknown[]> => {
    worker.start();
    await expect.poll(async () => (await read(items)).includes(undefined), { interval: 5 }).toBe(false);
    return read(items);
  };
  return { broker, consumer, worker, runs, sizes, send, read, ends };
}
