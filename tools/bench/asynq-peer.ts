// Builds and runs the benchmark's program for asynq, a task queue for Go, with whose throughput Arpeggio's is compared.
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { runCommand } from '../cluster/command.ts';
import type { BenchOptions } from './bench-options.ts';
import { cachedInstall } from '../cluster/cached-install.ts';
import { rowTimeoutMs } from './size.ts';

const sources = join(import.meta.dirname, 'asynq');

/** One asynq process with the same concurrency as Arpeggio's worker. */
export type AsynqPeer = {
  readonly options: BenchOptions;
  /** Fills the queue, and returns the tasks per second until all results are stored. */
  drained(tasks: number): Promise<number>;
  stop(): Promise<void>;
};

/** Builds the Go program in `tools/bench/asynq`, unless it is cached, and resolves to its path. */
export async function installAsynq(): Promise<string> {
  const folder = await cachedInstall({
    name: 'asynq',
    files: ['go.mod', 'go.sum', 'main.go'].map((file) => join(sources, file)),
    needs: { program: 'go', from: 'https://go.dev/dl' },
    install: (into) =>
      runCommand('go', ['build', '-trimpath', '-buildvcs=false', '-o', join(into, 'asynq'), '.'], {
        cwd: sources,
        env: { CGO_ENABLED: '0' },
      }),
  });
  return join(folder, 'asynq');
}

/** Go needs no warm-up, so each measurement starts a new process. */
export async function startAsynqPeer(options: BenchOptions, redisUrl: string): Promise<AsynqPeer> {
  const program = await installAsynq();
  const redis = new Redis(redisUrl);
  const args = ['-redis', new URL(redisUrl).host, '-slots', String(options.concurrency)];
  return {
    options,
    drained: async (tasks) => {
      await redis.flushdb();
      const output = await runCommand(program, [...args, '-tasks', String(tasks)], {
        timeoutMs: rowTimeoutMs(options),
      });
      return Number.parseFloat(output);
    },
    stop: async () => {
      await redis.quit();
    },
  };
}
