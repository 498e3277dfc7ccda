// Tasks of the benchmark for Arpeggio's worker; tools/bench/celery/bench_app.py has the same for Celery's worker.
import { appendFileSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { task } from 'arpeggio';

/** Milliseconds by a clock that all processes of the machine share. */
const now = () => Number(process.hrtime.bigint()) / 1e6;

export const noop = task({ inline: true, parameters: ['tenant'] }, () => null);

/** Runs in a thread, as every task does that does not ask for `inline`. */
export const noop_in_thread = task({ parameters: ['tenant'] }, () => null);

export const fail = task({ inline: true }, () => {
  throw new Error('as it should');
});

export const count = task({ inline: true }, (list) => list.length);

/** Returns how many milliseconds after `dueMs` the task began. */
export const late = task({ inline: true }, (dueMs, _tenant) => Date.now() - dueMs);

/** Returns when it ended. */
export const pause = task({ inline: true }, (ms, _tenant) => sleep(ms).then(Date.now));

/** Returns when the first task of its chain began, and when it ends itself. */
export const span = task({ inline: true }, ([began] = [now()]) => [began, now()]);

export const span_in_thread = ([began] = [now()]) => [began, now()];

/** The tasks of the row `map-feed`, as in `celery/map_feed_app.py`. Threads share no variables, so a file has the times. */
const startsFile = join(tmpdir(), `arpeggio-bench-starts-${process.pid}`);

async function model(items, width) {
  appendFileSync(startsFile, `${now()} `);
  await sleep(50);
  return items.map(() => new Float32Array(width).fill(now() % 1));
}

export const prepare = (items, width) => items.map((item) => new Float32Array(width).fill(item));

export const infer = (items, width) => model(items, width);

export async function script(batches, size, width) {
  for (let done = 0; done < batches; done++) await model(Array.from({ length: size }), width);
}

export function batch_rate(_results) {
  const starts = readFileSync(startsFile, 'utf8').trim().split(' ').map(Number);
  rmSync(startsFile);
  return (1000 * (starts.length - 1)) / (starts.at(-1) - starts[0]);
}
