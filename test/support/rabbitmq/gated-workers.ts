// Starts workers of either runtime on RabbitMQ, and sends them tasks that end when the test says so. Files record the
// executions, so a test may take RabbitMQ or Redis away.
import { randomUUID } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import type { AmqpAddress } from '#core/connection/amqp-address.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { forRelease, withGreenPools, type CeleryRelease } from '../celery/celery.ts';
import type { TestConnection } from '../connection.ts';
import { startLaunched, type LaunchOptions } from '../launched-celery.ts';
import { startWorker, type WorkerProcess } from '../worker-process.ts';

export const gatesApp: string = join(REPOSITORY, 'test', 'integration', 'celery', 'gates.py');

/** `TypeScript`, or a pool type of Celery. */
export type WorkerKind = 'TypeScript' | NonNullable<LaunchOptions['pool']>;

export type GatedWorker = Pick<WorkerProcess, 'child' | 'output'> & { readonly podUid: string };

export interface GatedWorkerOptions {
  readonly connection: TestConnection;
  readonly release?: CeleryRelease | undefined;
  readonly concurrency?: number;
  /** Served besides `queue`. */
  readonly queues?: readonly string[];
  readonly synchronousQueues?: readonly string[];
  /** Further arguments of `celery worker`. */
  readonly args?: readonly string[];
  /** Further settings of the launcher. */
  readonly settings?: LaunchOptions['settings'];
}

export interface GatedWorkers {
  readonly queue: string;
  /** The value of `ARPEGGIO_TEST_GATES`. */
  readonly folder: string;
  readonly start: (kind: WorkerKind, options: GatedWorkerOptions) => Promise<GatedWorker>;
  /** Sends a task whose id is `idOf(name)`. It runs until `open(name)`. */
  readonly send: (name: string, more?: Partial<TaskMessageDraft>) => Promise<void>;
  readonly idOf: (name: string) => string;
  readonly open: (...names: readonly string[]) => void;
  /** The names of the tasks that have begun, in order. */
  readonly begun: () => string[];
}

/** Call it within a test, whose end stops the workers. */
export function gatedWorkers(address: AmqpAddress): GatedWorkers {
  const queue = `gates-${randomUUID().slice(0, 8)}`;
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-gates-'));
  const transport = openAmqp({ address, name: 'test' });
  const idOf = (name: string): string => `${queue}-${name}`;
  writeFileSync(join(folder, 'calls'), '');
  onTestFinished(async () => {
    await transport.close();
    rmSync(folder, { recursive: true, force: true });
  });
  return {
    queue,
    folder,
    idOf,
    start: async (kind, options) => {
      const queues = [queue, ...(options.queues ?? [])];
      for (const each of queues) await transport.prepare({ queue: each });
      return startGated(kind, { ...options, queues }, folder);
    },
    send: async (name, more = {}) => {
      const call = { task: 'gate', argsText: JSON.stringify([name]) as JsonText, kwargsText: '{}' as JsonText };
      const draft = { id: idOf(name), deliveryTag: name, queue, ...call, ...more };
      await transport.prepare({ queue: draft.queue });
      await transport.publish([{ queue: draft.queue, priority: 0, text: encodeTaskMessage(draft) }]);
    },
    open: (...names) => names.forEach((name) => writeFileSync(join(folder, `${name}.open`), '')),
    begun: () => readFileSync(join(folder, 'calls'), 'utf8').match(/^\S+/gm) ?? [],
  };
}

async function startGated(kind: WorkerKind, options: GatedWorkerOptions, folder: string): Promise<GatedWorker> {
  const { release, concurrency = 1, queues = [], synchronousQueues = [], args = [] } = options;
  const podUid = `pod-${randomUUID().slice(0, 8)}`;
  const common = { connection: forRelease(release, options.connection), concurrency, podUid };
  const env = { ARPEGGIO_TEST_GATES: folder, ARPEGGIO_SYNCHRONOUS_QUEUES: synchronousQueues.join() };
  if (kind === 'TypeScript') {
    const tasks = join(REPOSITORY, 'test', 'integration', 'tasks');
    const worker = await startWorker({ ...common, tasks, queues: queues.join(), env });
    onTestFinished(async () => {
      await worker.stop('SIGKILL');
    });
    return { child: worker.child, output: worker.output, podUid };
  }
  const needsGreenlets = ['gevent', 'eventlet', 'asyncio'].includes(kind);
  const python = needsGreenlets ? { requirements: withGreenPools } : release && { release };
  const settings = { synchronousQueues, ...options.settings };
  const worker = await startLaunched({ ...common, ...python, app: gatesApp, pool: kind, queues, env, settings, args });
  onTestFinished(() => worker.stop(0));
  // The process keeps only the tail of its log, which one traceback can fill.
  let output = worker.output();
  for (const stream of [worker.child.stdout, worker.child.stderr])
    stream?.on('data', (text) => (output += String(text)));
  return { child: worker.child, output: () => output, podUid };
}
