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

/** Returns the time that it gets, and when it began. */
export const begun = task({ inline: true }, (dueMs) => [dueMs, Date.now()]);

/** Returns the 99th percentile of the delays. */
export const late99 = task({ inline: true }, (list) => list.sort((a, b) => a - b)[Math.ceil(list.length * 0.99) - 1]);

/** Adds the times of its own beginning and end to the list that it gets. */
export const stamp = task({ inline: true }, (stamps = []) => {
  const began = now();
  return [...stamps, [began, now()]];
});

/** Returns when the first task of its chain began, and when it ends itself. */
export const span = task({ inline: true }, ([began] = [now()]) => [began, now()]);

export const span_in_thread = ([began] = [now()]) => [began, now()];

/** Parts differ, because the store keeps equal ones once. */
export const text_part = (nth, bytes) => String(nth).padEnd(bytes, 'x');

export const binary_part = (nth, bytes) => new Float32Array(bytes / 4).fill(nth);

export async function weigh(parts, bytes) {
  let sum = 0;
  for await (const part of parts) sum += part.byteLength ?? part.length;
  if (sum !== bytes) throw new Error(`the parts have ${sum} bytes, and not ${bytes}`);
}

/** The items and the results of a sweep. */
export const grid = task({ inline: true }, (size) =>
  Array.from({ length: size }, (_, at) => ({ rate: 1 / (at + 1), depth: at % 12, model: 'forest' })),
);

export const fit = task({ inline: true }, ({ rate, depth }) => ({
  loss: rate,
  epochs: depth,
  accuracy: Math.sin(rate),
}));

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
