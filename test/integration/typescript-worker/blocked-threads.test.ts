import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { WorkerHarness } from '../../support/processes/worker-harness.ts';

/** What a task leaves in its thread must cost no other task anything. */

const folder = mkdtempSync(join(tmpdir(), 'spoiled-'));
const notes = join(folder, 'notes');
const patiently = { timeout: 60_000 };
let harness: WorkerHarness;

beforeAll(async () => {
  execFileSync('mkfifo', [`${notes}.pipe`]);
  harness = await WorkerHarness.open(new URL('../worker/leftover-tasks.ts', import.meta.url).pathname);
});
beforeEach(async () => {
  writeFileSync(notes, '');
  await harness.brokerKeys.flushall();
});
afterEach(() => harness.stopWorkers());
afterAll(async () => {
  await harness.close();
  rmSync(folder, { recursive: true });
});

const work = (concurrency = 1) => harness.addWorker({ concurrency, env: { NOTES: notes } });
const run = async (...call: Parameters<WorkerHarness['send']>) => harness.meta(await harness.send(...call));
const noted = (word: string): number => readFileSync(notes, 'utf8').split(word).length - 1;
const untilNoted = (word: string, times = 1) => expect.poll(() => noted(word), patiently).toBe(times);
const free = (): void => appendFileSync(notes, 'free\n');

describe('in the TypeScript worker, blocking code that a finished task left running in its thread', () => {
  test('does not hold up the next task, and is allowed to finish', async () => {
    const worker = await work();
    const first = await run('leave', []);
    await untilNoted('blocks');
    const next = await run('innocent', []);
    expect(next.status).toBe('SUCCESS');
    expect(next.result).not.toBe(first.result);
    expect(worker.output()).toMatch(/"lastTask":"leave".*left running is blocking its thread/);

    free();
    await untilNoted('flushed');
    expect(noted('innocent')).toBe(1);
  });

  test('blocks at most four threads, after which further tasks wait for a thread to become free', async () => {
    const worker = await work();
    const threads: unknown[] = [];
    for (let n = 1; n <= 4; n += 1) {
      threads.push((await run('leave', [])).result);
      await untilNoted('blocks', n);
    }
    const id = await harness.send('innocent', []);
    await expect.poll(() => worker.output().split('is blocking its thread').length - 1, patiently).toBe(4);
    free();
    expect(threads).toContain((await harness.meta(id)).result);
  });
});

test('the TypeScript worker loses no task when an additional thread fails once to load the task modules', async () => {
  const worker = await work(2);
  await harness.send('hold', []);
  await untilNoted('holds');
  writeFileSync(`${notes}.unloadable`, '');
  expect(await run('innocent', [])).toMatchObject({ status: 'SUCCESS' });
  expect(worker.output()).toContain('could not load the task modules; trying again');
});

describe('in the TypeScript worker, a call into native code that outlasts its time limit', () => {
  const timedOut = { status: 'FAILURE', result: { exc_type: 'TimeLimitExceeded' } };
  const query = () => run('query', [], { timelimit: [5, null] });

  test('is logged with the name of its task, and does not keep the worker from exiting', async () => {
    const worker = await work();
    expect(await query()).toMatchObject(timedOut);
    await expect.poll(worker.output, patiently).toMatch(/"task":"query".*a task thread cannot be terminated/);
    expect(await run('innocent', [])).toMatchObject({ status: 'SUCCESS' });
    expect(await worker.stop('SIGTERM')).toBe(0);
  });

  test('makes the worker shut down gracefully once four such calls are stuck', async () => {
    const worker = await work(16);
    expect(await Promise.all([query(), query(), query(), query()])).toMatchObject(Array(4).fill(timedOut));
    await expect.poll(() => worker.child.exitCode, patiently).toBe(1);
    expect(worker.output()).toMatch(/"signal":"ThreadsDoNotEnd".*the worker is draining/);
  });
});
