import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { callRedis } from '../../support/redis/call.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const run = promisify(execFile);
const program = new URL('../memory/heavy-run.ts', import.meta.url).pathname;
const mib = 1024 * 1024;
const imageFlags = ['--max-semi-space-size=16', '--liftoff-only'];

// Beside 12 MiB that are held, the process has what is being read and written, each several times over, and garbage.
// V8 tolerates more garbage the higher the heap limit is, so without a fixed limit the result would depend on the host.
test.for([
  // Node 24 chooses this limit in containers of 128 to 512 MiB.
  { heap: "its container's heap limit", heapMib: 256 },
  // With this limit, the process aborts if the engine uses the memory budgets of a 1 GiB operator.
  { heap: 'a heap of 48 MiB', heapMib: 48 },
])(
  'an operator with 128 MiB of memory runs and resumes a Workflow with 200 MB of results, with $heap',
  { timeout: 600_000 },
  async ({ heapMib }) => {
    await callRedis(redis.url(), 'FLUSHALL');
    const args = [...imageFlags, `--max-old-space-size=${heapMib}`, program, redis.url(), '200', String(128 * mib)];
    const { stdout } = await run(process.execPath, args);
    const { done, why, grownBytes } = JSON.parse(stdout) as { done: number; why: string; grownBytes: number };
    expect([done, why]).toEqual([200, expect.stringMatching(/ResultTooLarge.*payloads\.maxListBytes/)]);
    expect(grownBytes).toBeLessThan(100 * mib);
  },
);
