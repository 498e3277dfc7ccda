// The tasks of `reports_app.py` for the TypeScript worker.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { current, Ignore, Reject } from 'arpeggio';

export async function hold(name: string): Promise<void> {
  while (!existsSync(join(process.env['GATES'] ?? '', name))) await sleep(100);
}

await hold('model');

export function end(way: string): void {
  if (way === 'retry' && current().request.retries === 0) current().retry({ countdown: 1 });
  if (way === 'raise') throw new TypeError('no text');
  if (way === 'ignore') throw new Ignore();
  if (way === 'reject') throw new Reject('no text', { requeue: false });
}
