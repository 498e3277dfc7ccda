// Creates the worker that runs the TypeScript tasks of a local run.
import { MemoryConsumer } from '#io/brokers/memory/memory-consumer.ts';
import type { CallRunner, TaskInfos } from '#worker/runtime/runners/call-runner.ts';
import { TaskWorker } from '#worker/runtime/worker.ts';
import type { WorkerClock } from '#worker/runtime/worker-clock.ts';
import type { WorkerLog } from '#worker/runtime/worker-ports.ts';
import type { LocalEngine } from './local-engine.ts';
import type { LocalQueues } from './local-queues.ts';

export interface LocalWorkerOptions {
  readonly local: LocalEngine;
  readonly queues: LocalQueues;
  readonly threads: CallRunner;
  readonly inline: CallRunner;
  readonly tasks: TaskInfos;
  /** Maximum number of tasks that run concurrently. */
  readonly concurrency: number;
  readonly clock: WorkerClock;
  readonly newId: () => string;
  readonly log: WorkerLog;
}

/** The worker's Celery node name, which readers of results see. */
const hostname = 'local@arpeggio';

/** How many calls the slots can run at once. Backpressure must let enough wait to fill their batches. */
export function concurrencyInCalls(concurrency: number, tasks: TaskInfos): number {
  return concurrency * Math.max(1, ...tasks.values().map(({ batching }) => batching?.size ?? 1));
}

/** Returns the `TaskWorker` of the worker image, connected to the in-memory broker and stores. */
export function openLocalWorker(options: LocalWorkerOptions): TaskWorker {
  const { local, queues, concurrency, threads, inline, tasks, clock, newId, log } = options;
  const { broker, results, values, joins, chords } = local;
  const consumer = new MemoryConsumer({ broker, results, queues: queues.names, podUid: 'local' });
  // Reports queue depths to the engine, which in a cluster the operator gets by polling the broker. Without them, tasks
  // that wait in this worker for a rate limit or an eta would keep the engine from sending others.
  const reportQueueDepths = (): void => local.engine.recordWaiting(broker.depths(queues.names));
  const lease = { claimed: reportQueueDepths, released: () => undefined };
  const ports = {
    consumer,
    results,
    values,
    joins,
    chords,
    lease,
    threads,
    inline,
    tasks,
    log,
    nowMs: clock.nowMs,
    after: clock.after,
    newId,
  };
  return new TaskWorker(ports, {
    queues: queues.names,
    concurrency,
    hostname,
    trackStarted: true,
    logsFailures: false,
    isAlone: true,
  });
}
