/** The twins of the tasks in `celery/arrays.py`. */

import { current } from 'arpeggio';

export function embed(items: readonly number[]): Float32Array[] {
  return items.map((item) => Float32Array.of(item, item + 0.5));
}

export function too_few(items: readonly number[]): Float32Array[] {
  return embed(items.slice(1));
}

export function raw(item: number): Uint8Array {
  return Uint8Array.of(item);
}

export function megabyte(byte: number): Buffer {
  return Buffer.alloc(1e6, byte);
}

export async function byte_sums(parts: AsyncIterable<Buffer>): Promise<number[]> {
  const sums: number[] = [];
  for await (const part of parts) sums.push(part.reduce((sum, byte) => sum + byte, 0));
  return sums;
}

export function pad(item: number): string {
  return String(item).padEnd(400);
}

export function pad_all(items: readonly number[]): string[] {
  return items.map(pad);
}

export function show(...args: readonly unknown[]): Promise<unknown> {
  return shown(args);
}

export async function show_again(items: AsyncGenerator): Promise<unknown> {
  if (current().request.retries > 0) return show(items);
  await items.next();
  return current().retry({ countdown: 0.1 });
}

async function shown(value: unknown): Promise<unknown> {
  if (typeof value !== 'object' || value === null) return typeof value === 'string' ? value.trim() : value;
  if (Array.isArray(value)) return Promise.all(value.map(shown));
  if (value instanceof Uint8Array) return `bytes ${Buffer.from(value).toString('hex')}`;
  if (ArrayBuffer.isView(value))
    return `${value.constructor.name.replace('Array', '').toLowerCase()} [${(value as Float32Array).join()}]`;
  if (Symbol.asyncIterator in value) {
    const iterator: unknown[] = [];
    for await (const item of value as AsyncIterable<unknown>) iterator.push(await shown(item));
    return { iterator };
  }
  const entries = Object.entries(value).map(async ([key, each]) => [key, await shown(each)] as const);
  return Object.fromEntries(await Promise.all(entries));
}

export function trained(accuracy: number): object {
  return { model: Float32Array.of(1, 2), accuracy, losses: Array.from({ length: 2_000 }, () => 0.5) };
}
