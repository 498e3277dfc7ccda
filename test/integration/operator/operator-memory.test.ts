import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { callRedis } from '../../support/redis/call.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const run = promisify(execFile);
const program = new URL('../memory/heavy-run.ts', import.meta.url).pathname;
const mib = 1024 * 1024;

// Beside 12 MiB that are held, the process has what is being read and written, each several times over, and garbage.
test.for([
  { heap: "the image's options", options: [], maxGrownMib: 150 },
  // V8 then collects early, so this bounds the memory in use.
  { heap: 'a heap of 64 MiB', options: ['--max-old-space-size=64'], maxGrownMib: 100 },
])(
  'an operator of 128 MiB drives and resumes a run whose results weigh 200 MB, with $heap',
  { timeout: 600_000 },
  async ({ options, maxGrownMib }) => {
    await callRedis(redis.url(), 'FLUSHALL');
    const args = ['--max-semi-space-size=16', ...options, program, redis.url(), '200', String(128 * mib)];
    const { stdout } = await run(process.execPath, args);
    const { done, why, grownBytes } = JSON.parse(stdout) as { done: number; why: string; grownBytes: number };
    expect([done, why]).toEqual([200, expect.stringMatching(/ResultTooLarge.*payloads\.maxListBytes/)]);
    expect(grownBytes).toBeLessThan(maxGrownMib * mib);
  },
);
