/* The TypeScript twins of the tasks in `../celery/merging.py`. */
import { appendFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as rest } from 'node:timers/promises';
import { current } from 'arpeggio';

const folder = process.env['ARPEGGIO_TEST_GATES'] ?? '.';

export async function tsWork(name: string, end = 'return'): Promise<string> {
  const { request, signal } = current();
  appendFileSync(join(folder, `ran-${name}`), `${request.id}\n`);
  if ('arpeggio_replaced_calls' in request.headers) throw new Error('a task could pass this header on');
  await current().updateState('PROGRESS', { at: name });
  while (!existsSync(join(folder, `open-${name}`))) await rest(20, undefined, { signal });
  if (end === 'raise') throw new RangeError(name);
  if (end === 'wait') return current().retry({ countdown: 3_600 });
  return name;
}

export function tsUnique(name: string, end?: string): Promise<string> {
  return tsWork(name, end);
}
