import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { celeryPython, type CeleryRelease } from '../../support/celery/celery.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';

/** What the manual tells users to copy, run as it stands but for the address of Redis. */
const manual = readFileSync(join(REPOSITORY, 'docs/operate/connections.md'), 'utf8');
const example = /```python\n([^]*?)```/.exec(manual)?.[1] ?? '';
const tasks = new URL('../worker/tasks.ts', import.meta.url).pathname;
const redis = redisFixture();

let worker: WorkerProcess;
beforeAll(async () => {
  const connection = { broker: redis.url(0), results: redis.url(1), keyPrefix: 'team-a:', resultKeyPrefix: 'team-a' };
  worker = await startWorker({ connection, queues: 'gpu', tasks });
});
afterAll(async () => {
  await worker.stop('SIGKILL');
});

/** What the application of the manual prints, with more settings of its own. */
async function printed(release: CeleryRelease, settings = ''): Promise<string> {
  const address = /redis:\/\/:PASSWORD@redis\.data\.svc:6379\/(\d)/g;
  const source = example
    .replaceAll(address, (_, db) => redis.url(Number(db)))
    .replace('print(', `app.conf.update(${settings})\nprint(`);
  expect(source).not.toContain('PASSWORD');
  const { stdout } = await promisify(execFile)(await celeryPython({ release }), ['-c', source]);
  return stdout.trim();
}

test.each(['5.7.0', '5.4.0'] as const)(
  'the TypeScript worker serves a Celery %s app that has the settings from the manual',
  async (release) => {
    expect(await printed(release)).toBe('3');
  },
);

test.each(['bzip2', 'lzma'])(
  'the TypeScript worker serves a Celery app that compresses with %s',
  async (compression) => {
    expect(await printed('5.4.0', `task_compression="${compression}"`)).toBe('3');
  },
);

test.each(['task_protocol=1', 'task_serializer="pickle"'])(
  'a Celery app that sends a format which the TypeScript worker cannot read gets an error that names the setting: %s',
  async (settings) => {
    const failed = printed('5.7.0', settings);
    await expect(failed).rejects.toThrow(new RegExp(`DecodeError: .*${settings.split('=')[0]}`));
  },
);
