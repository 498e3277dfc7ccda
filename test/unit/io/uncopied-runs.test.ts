import { deflateRawSync } from 'node:zlib';
import type { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { readUncopied } from '#io/history/redis/uncopied-runs.ts';

const details = (text: string | Buffer): Buffer => deflateRawSync(text);

/** A Redis in which somebody has written more than runs. */
function redisWith(runs: Readonly<Record<string, readonly [summary: string, details: Buffer]>>): Redis {
  return {
    hget: (_key: string, uid: string) => Promise.resolve(runs[uid]?.[0] ?? null),
    hmget: () => Promise.resolve([]),
    hgetBuffer: (_key: string, uid: string) => Promise.resolve(runs[uid]?.[1] ?? null),
  } as unknown as Redis;
}

test('corrupt history records in Redis are skipped or cleaned up before past runs are copied to PostgreSQL', async () => {
  const summary = '{"uid":"x","workflow":"nightly"}';
  const client = redisWith({
    good: [summary, details('{"failures":[],"steps":[]}')],
    bomb: [summary, details(Buffer.alloc(64 * 1024 ** 2))],
    broken: [summary, Buffer.from('no deflated text')],
    zero: ['{"uid":"x","workflow":"a\0"}', details('{}')],
    text: ['nothing', details('{}')],
  });
  const names = [
    ...['good', 'bomb', 'broken', 'zero', 'text'].map((uid) => `${uid} 7`),
    'a\0b 7',
    'late never',
    'far 1e99',
  ];
  const runs = await readUncopied({ client, prefix: '', namespaceUid: 'n' }, names);
  expect(runs.map(({ uid }) => uid)).toEqual(['good', 'bomb', 'broken']);
  expect(new Set(runs.map((run) => run.details)).size).toBe(1);
});
