// A map of two steps whose values are large, as in `celery/overlapping.py`. A batch waits while the test holds it.
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';

const notes = new Redis(process.env['NOTES_URL'] ?? '');
const a = 'a'.charCodeAt(0);

export const prepare = (item: number) => new Uint8Array(100_000).fill(a + item);

export async function infer([row]: [Uint8Array]) {
  if (row.buffer.byteLength !== 100_000) throw new Error('the row has no buffer of its own');
  const item = (row.at(-1) ?? 0) - a;
  await notes.rpush('begun', item);
  do await sleep(20);
  while (await notes.exists(`hold:${item}`));
  return [row.map((letter) => letter - 32)];
}

export const letters = (rows: Uint8Array[]) => String.fromCharCode(...rows.map((row) => row.at(-1) ?? 0));
