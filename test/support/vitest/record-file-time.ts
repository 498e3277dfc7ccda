// Vitest setup file for every suite: appends the wall time and CPU time of each test file to the file that `npm test`
// names. Its `afterAll` hook is registered first, so it runs after all others.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { afterAll, expect } from 'vitest';
import { ROOT } from '../../../scripts/command.ts';
import { TIMES_FILE, type FileTime } from '../../../tools/test-run/file-times.ts';

const STAT = '/proc/self/stat';
const TICKS_PER_SECOND = 100;

function processorSeconds(): number {
  const { user, system } = process.cpuUsage();
  // Only Linux reports the CPU time of child processes that have exited: the fields cutime and cstime, counted from
  // after the program's name.
  const ticks = existsSync(STAT) ? readFileSync(STAT, 'utf8').replace(/.*\) /s, '').split(' ').slice(13, 15) : [];
  return (user + system) / 1e6 + ticks.reduce((sum, each) => sum + Number(each), 0) / TICKS_PER_SECOND;
}

const before = { seconds: process.uptime(), processorSeconds: processorSeconds() };

afterAll(() => {
  const file = process.env[TIMES_FILE];
  if (file === undefined) return;
  const time: FileTime = {
    path: relative(ROOT, expect.getState().testPath ?? ''),
    seconds: Number((process.uptime() - before.seconds).toFixed(1)),
    processorSeconds: Number((processorSeconds() - before.processorSeconds).toFixed(1)),
  };
  appendFileSync(file, `${JSON.stringify(time)}\n`);
});
