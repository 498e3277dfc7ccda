import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { celeryPython, runPython, startCeleryWorker } from '../../support/celery/celery.ts';
import { startCeleryPod } from '../../support/celery/celery-pod.ts';
import type { TestConnection } from '../../support/connection.ts';
import { resultKeysOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/own_processes.py', import.meta.url).pathname;
const redis = redisFixture();
const within = { timeout: 90_000 };

const native = (connection: TestConnection) =>
  startCeleryWorker({ app, connection, queues: ['celery'], concurrency: 1 });
const pool = async (connection: TestConnection) =>
  startCeleryPod({
    connection,
    python: await celeryPython({}),
    workdir: dirname(app),
    celery: { app: 'own_processes', allowChildProcesses: true },
  });

const isAlive = (pid: number): boolean =>
  existsSync(`/proc/${pid}`) && !/\) [ZX] /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));

test.each([
  ['native Celery', native, 1],
  ['a pool with allowChildProcesses', pool, 2],
])(
  'in %s, programs that a task starts survive the recycling of its process, and a running task can clean up at shutdown',
  async (_, start, db) => {
    const connection = redis.connection(db);
    const worker = await start(connection);
    onTestFinished(() => worker.stop(0));
    const source = "print(app.send_task('start_programs').get(timeout=90)); app.send_task('encode', task_id='encode')";
    const pids = JSON.parse(await runPython({ app, connection }, source)) as number[];
    const encoding = async (): Promise<unknown> =>
      JSON.parse((await resultKeysOf(connection).get('celery-task-meta-encode')) ?? '{}');

    // The replacement of the first process runs this task.
    await expect.poll(encoding, within).toMatchObject({ status: 'ENCODING' });
    expect.soft(pids.map(isAlive)).toEqual([false, true, true]);

    await worker.stop(20_000);
    expect(await encoding()).toMatchObject({ result: 'interrupted, and cleaned up' });
  },
);
