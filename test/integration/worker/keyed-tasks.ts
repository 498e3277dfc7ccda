import { appendFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as rest } from 'node:timers/promises';
import { current, Ignore } from 'arpeggio';

const folder = process.env['ARPEGGIO_TEST_GATES'] ?? '.';

/** Notes its run, and returns its arguments once the test has made the file that the first one names. */
export async function first(name: string, ...more: unknown[]): Promise<unknown[]> {
  const { id, headers } = current().request;
  appendFileSync(join(folder, 'runs'), `${id}\n`);
  if ('arpeggio_unique' in headers) throw new Error('a task could pass this header on');
  while (!existsSync(join(folder, name))) await rest(20);
  return [name, ...more];
}

export function last(name: string, version: number): Promise<unknown[]> {
  return first(name, version);
}

export async function doomed(name: string): Promise<never> {
  await first(name);
  throw new RangeError(name);
}

export function retried(name: string): Promise<unknown[]> {
  return current().request.retries === 0 ? current().retry({ countdown: 1 }) : first(name);
}

export async function declined(name: string): Promise<never> {
  await first(name);
  await current().updateState('DECLINED', { by: name });
  throw new Ignore();
}

export function echo(value: unknown): unknown {
  return value;
}
