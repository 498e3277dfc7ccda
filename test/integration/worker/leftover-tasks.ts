import { appendFileSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { threadId } from 'node:worker_threads';

/** Tasks that spoil their thread. They note what they do in the file `NOTES`. */
const notes = process.env['NOTES'] ?? '';
const note = (text: string): void => appendFileSync(notes, `${text}\n`);

if (existsSync(`${notes}.unloadable`)) {
  rmSync(`${notes}.unloadable`);
  throw new Error('not this time');
}

function blockUntil(word: string): void {
  while (!readFileSync(notes, 'utf8').includes(word)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
}

/** After its end, its thread is blocked until the notes have the word `free`. Then it goes on, or exits. */
export function leave(then: 'flush' | 'exit' = 'flush'): number {
  setImmediate(() => {
    note('blocks');
    blockUntil('free');
    if (then === 'exit') process.exit(3);
    note('flushed');
  });
  return threadId;
}

export function innocent(): number {
  note('innocent');
  return threadId;
}

export function hold(): void {
  note('holds');
  blockUntil('free');
}

export function query(): unknown {
  const endless = 'with recursive c(x) as (select 1 union all select x + 1 from c) select count(*) from c';
  return new DatabaseSync(':memory:').prepare(endless).get();
}
