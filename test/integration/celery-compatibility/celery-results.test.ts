import { randomUUID } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { startCeleryWorker, type CeleryRelease } from '../../support/celery/celery.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

/** Results as Celery's releases and settings store them: each is read after one run of the task, or refused with the way out. */

const recording = new URL('../celery/recording.py', import.meta.url).pathname;
const compressing = new URL('../celery/compressing.py', import.meta.url).pathname;
const redis = redisFixture();

interface Row {
  readonly release: CeleryRelease;
  readonly how: string;
  readonly settings?: readonly string[];
  readonly compression?: string;
  readonly prefix?: string;
  readonly says?: string;
}

const json = "set result_serializer='json' in the worker's Celery app";

const rows: readonly Row[] = [
  { release: '5.7.0', how: 'under a prefix', prefix: 'team:' },
  { release: '5.4.0', how: 'under a prefix with _ behind it', prefix: 'team:' },
  { release: '5.2.7', how: 'under no prefix', prefix: 'team:' },
  { release: '5.7.0', how: 'compressed by zlib', compression: 'gzip', settings: ['task.track_started=true'] },
  {
    release: '5.4.0',
    how: 'with the name and arguments of its task, for ever',
    settings: ['result.extended=true', 'result.expires=0', 'task.track_started=true', 'task.protocol=1'],
  },
  { release: '5.7.0', how: 'compressed by bzip2', compression: 'bzip2' },
  { release: '5.7.0', how: 'compressed by lzma', compression: 'lzma' },
  { release: '5.4.0', how: 'pickled', settings: ['result.serializer=pickle'], says: `as pickle: ${json}` },
  { release: '5.4.0', how: 'in YAML', settings: ['result.serializer=yaml'], says: `as YAML: ${json}` },
  { release: '5.4.0', how: 'in msgpack', settings: ['result.serializer=msgpack'], says: `as msgpack: ${json}` },
];

describe('a result that a Celery worker stores', () => {
  test.concurrent.each(rows)(
    'is either read or fails its Workflow with a clear error: $how, Celery $release (error: $says)',
    async ({ release, settings = [], compression, ...row }) => {
      const connection = {
        ...redis.connection(rows.findIndex(({ how }) => how === row.how)),
        resultKeyPrefix: row.prefix ?? '',
      };
      const worker = await startCeleryWorker({
        release,
        connection,
        queues: ['celery'],
        pool: 'solo',
        settings,
        ...(compression === undefined
          ? { app: recording }
          : { app: compressing, env: { TEST_COMPRESSION: compression } }),
      });
      const workflows = await CeleryWorkflows.open(connection, 'celery');
      const run = randomUUID();
      try {
        const ended = await workflows.run({
          chain: [
            { task: 'succeed', kwargs: { at: `${run}/first` } },
            { task: 'succeed', kwargs: { at: `${run}/second` } },
          ],
        });
        const calls = (await workflows.callsOf<{ at: string; args: unknown[] }>(run)).map(({ at, args }) => [at, args]);
        if (row.says === undefined) {
          expect(ended).toMatchObject({ state: 'Succeeded', result: '"second"' });
          expect(calls).toEqual([
            ['first', []],
            ['second', ['first']],
          ]);
        } else {
          const [failure] = ended.summary.failures;
          expect([ended.state, failure?.type]).toEqual(['Failed', 'ResultUnreadable']);
          expect(failure?.message).toContain(row.says);
          expect(calls).toEqual([['first', []]]);
        }
      } finally {
        workflows.close();
        await worker.stop(0);
      }
    },
  );
});
