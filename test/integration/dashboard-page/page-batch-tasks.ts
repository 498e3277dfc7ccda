import { task } from 'arpeggio';

export const embed = task({ batchSize: 4, batchWait: 2 }, (items: readonly string[]) => {
  if (items.includes('bad')) throw new RangeError('a bad item');
  return items;
});

/** Only a full batch exceeds the time limit. */
export const crowded = task({ batchSize: 4, batchWait: 2, timeLimit: 2 }, (items: readonly string[]) =>
  items.length === 4 ? new Promise<never>(() => undefined) : items,
);
