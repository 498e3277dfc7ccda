// Runs taskiq, a task queue for asyncio, so that the benchmark can compare the pool `asyncio` with it.
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { ROOT } from '../../scripts/command.ts';
import { startBoundProcess } from '../../test/support/processes/bound-process.ts';
import { pythonWith } from '../../test/support/python/venv.ts';
import type { BenchOptions } from './bench-options.ts';
import { stagedQueue } from './staged-queue.ts';

const queueName = 'bench-taskiq';
const POLL_INTERVAL_MS = 5;

/** The slots of each side in the row `async-tasks`. */
export const coroutineSlots = 500;

export interface TaskiqPeer {
  readonly options: BenchOptions;
  readonly workerPid: number;
  /** Puts the calls into the queue at one moment. Resolves to the milliseconds until all results are in Redis. */
  drainMs(task: string, tasks: number, kwargs: object): Promise<number>;
  stop(): Promise<void>;
}

export function installTaskiq(): Promise<string> {
  return pythonWith(['taskiq==0.13.0', 'taskiq-redis==1.2.4', 'redis==8.1.0']);
}

export async function startTaskiqPeer(options: BenchOptions, redisUrl: string): Promise<TaskiqPeer> {
  const program = join(ROOT, 'tools', 'bench', 'taskiq', 'worker.py');
  const worker = startBoundProcess([await installTaskiq(), program, redisUrl, queueName, String(coroutineSlots)]);
  const redis = new Redis(redisUrl);
  const drainMs = async (task: string, tasks: number, kwargs: object): Promise<number> => {
    const queue = stagedQueue({ redisUrl, name: queueName }, redis);
    const messageOf = (): string =>
      JSON.stringify({ task_id: randomUUID(), task_name: task, labels: {}, args: [], kwargs });
    await redis.flushdb();
    await queue.stage(Array.from({ length: tasks }, messageOf));
    const startMs = performance.now();
    await queue.open();
    // Only the results are left in this database when the queue is empty.
    while ((await queue.waiting()) > 0 || (await redis.dbsize()) < tasks) {
      if (worker.child.exitCode !== null) throw new Error(`taskiq has ended: ${worker.output()}`);
      await sleep(POLL_INTERVAL_MS);
    }
    const ms = performance.now() - startMs;
    if (worker.output().includes('Traceback')) throw new Error(`a task of taskiq has failed: ${worker.output()}`);
    return ms;
  };
  const stop = async (): Promise<void> => {
    redis.disconnect();
    await worker.stop(0);
  };
  return { options, workerPid: worker.pid, drainMs, stop };
}
