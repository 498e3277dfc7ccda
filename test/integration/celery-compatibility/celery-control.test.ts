import { once } from 'node:events';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runPython } from '../../support/celery/celery.ts';
import { gateFixture } from '../../support/processes/task-gates.ts';
import { WorkerHarness } from '../../support/processes/worker-harness.ts';
import type { WorkerProcess } from '../../support/worker-process.ts';

const folder = new URL('../worker/', import.meta.url).pathname;
const newGate = gateFixture();
let harness: WorkerHarness;
let worker: WorkerProcess;

beforeAll(async () => {
  harness = await WorkerHarness.open(`${folder}control-tasks.ts`);
  worker = await harness.addWorker({ concurrency: 2, env: { ARPEGGIO_POOL: 'ours', ARPEGGIO_POD_NAME: 'p-0' } });
  await harness.meta(await harness.send('add', [1, 1]));
});
afterAll(() => harness.close());

/** Runs `celery control` for each command, in one process. Returns the answers of the one worker. */
async function control(...commands: readonly string[]): Promise<readonly unknown[]> {
  const said = await runPython(
    { app: `${folder}long.py`, connection: harness.connection },
    `
import contextlib, io, json
from celery.bin.celery import celery
answers = []
for command in ${JSON.stringify(commands)}:
    words = ["--app", "long", "control", "--json", "--timeout", "60", "--destination", "ours@p-0"]
    with contextlib.redirect_stdout(io.StringIO()) as said:
        celery.main(args=[*words, *command.split()], standalone_mode=False)
    answers.append(json.loads(said.getvalue())[0]["ours@p-0"])
print(json.dumps(answers))`,
  );
  return JSON.parse(said) as readonly unknown[];
}

test("`celery control` changes a TypeScript worker's task limits and queues, but is refused for settings that the WorkerPool controls", async () => {
  const answers = await control(
    'rate_limit add 5/m',
    'rate_limit add often',
    'rate_limit nobody 5/m',
    'time_limit stubborn 0.5 1',
    'pool_grow 2',
    'add_consumer other',
    'cancel_consumer other',
    'add_consumer other media topic video.*',
  );
  expect(answers).toEqual([
    { ok: 'new rate limit set successfully' },
    { error: 'Invalid rate limit string: often; write 10/s, 5/m or 1/h' },
    { error: 'unknown task' },
    { ok: 'time limits set successfully' },
    { error: 'the WorkerPool controls this setting for all of its workers: change spec.concurrency in the WorkerPool' },
    { ok: 'add consumer other' },
    { ok: 'no longer consuming from other' },
    { error: expect.stringContaining('supports only queue names, not exchanges or routing keys') as string },
  ]);
  const limited = await harness.meta(await harness.send('stubborn', []));
  expect(limited.result).toMatchObject({ exc_type: 'TimeLimitExceeded', exc_message: [1] });
});

test("`celery control shutdown` lets a TypeScript worker's running tasks finish", async () => {
  const gate = newGate();
  const id = await harness.send('held', [gate.path]);
  await harness.meta(id, /PROGRESS/);
  const gone = once(worker.child, 'exit') as Promise<[number | null]>;
  await runPython(
    { app: `${folder}long.py`, connection: harness.connection },
    'app.control.shutdown(destination=["ours@p-0"])',
  );
  await expect.poll(() => worker.output()).toContain('the worker is draining');
  gate.open();
  expect((await gone)[0]).toBe(0);
  expect((await harness.meta(id)).result).toBe('rested');
});
