import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const run = promisify(execFile);
const program = new URL('../memory/heavy-run.ts', import.meta.url).pathname;
const mib = 1024 * 1024;

test('an operator of 128 MiB drives a run whose results weigh 200 MB, and takes it up anew, within its share', async () => {
  // The first option is that of the operator's image. The second makes V8 collect early, so that the test bounds the
  // memory in use. A real operator has a heap of at least 256 MiB, in which garbage may add over 100 MiB.
  const args = ['--max-semi-space-size=16', '--max-old-space-size=64', program, redis.url(), '200', String(128 * mib)];
  const { stdout } = await run(process.execPath, args);
  const { done, why, grownBytes } = JSON.parse(stdout) as { done: number; why: string; grownBytes: number };
  expect([done, why]).toEqual([200, expect.stringMatching(/ResultTooLarge.*payloads\.maxListBytes/)]);
  // Beside 12 MiB that are held, what is being read and written, each several times over, and what waits to be collected.
  expect(grownBytes).toBeLessThan(100 * mib);
}, 600_000);
