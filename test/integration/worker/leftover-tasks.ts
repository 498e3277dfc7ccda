import { appendFileSync, existsSync, readFileSync, rmSync } from 'node:fs';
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

/** After its end, its thread is blocked until the notes have the word `free`. */
export function leave(): number {
  setImmediate(() => {
    note('blocks');
    blockUntil('free');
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

/** Nobody writes to this pipe. The call stays in native code like an endless query, but takes no processor from other tests. */
export function query(): string {
  return readFileSync(`${notes}.pipe`, 'utf8');
}
