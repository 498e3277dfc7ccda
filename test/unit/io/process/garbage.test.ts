import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

const source = new URL('../../../../io/process/force-gc.ts', import.meta.url).href;

/** The size of the heap in MB before and after, in a process that has made garbage. */
async function heapSizes(): Promise<readonly [before: number, after: number]> {
  const program = `
    import { scheduleStartupGc } from ${JSON.stringify(source)};
    const megabytes = (count) => Array.from({ length: count }, () => new Array(131072).fill(0.5));
    globalThis.garbage = megabytes(30);
    const size = () => process.memoryUsage().heapTotal / 2 ** 20;
    const before = size();
    globalThis.garbage = undefined;
    scheduleStartupGc(0);
    setTimeout(() => console.log(JSON.stringify([before, size()])), 1);`;
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program]);
  return JSON.parse(stdout) as [number, number];
}

test('a process shrinks its heap after startup, freeing the memory that it needed only to start', async () => {
  const [before, after] = await heapSizes();
  expect(before - after).toBeGreaterThan(25);
});
