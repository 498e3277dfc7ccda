// Tasks with `batchSize`. Each result has its item and the size of its batch.
import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { current, task } from 'arpeggio';

async function run(items: readonly string[], gate?: string): Promise<unknown[]> {
  if (items.includes('exit')) process.exit(1);
  if (items.includes('throw')) throw new RangeError('a bad item');
  if (items.includes('hang')) await sleep(3_600_000);
  if (gate !== undefined) {
    await current().updateState('WAITING');
    while (!existsSync(gate)) await sleep(10);
  }
  return items.map((item) => [item, items.length]);
}

export const inThread = task({ batchSize: 8 }, run);
export const withLimit = task({ batchSize: 8, timeLimit: 2 }, run);
export const inProcess = task({ batchSize: 8, ownProcess: true }, run);
