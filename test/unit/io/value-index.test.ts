import type { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { MemoryValueStore } from '#io/values/memory/memory-value-store.ts';
import { IndexedValueStore, ValueIndex } from '#io/values/redis/value-index.ts';

test('a large result that is uploaded to the object store while its workflow run is being deleted is still removed by a later cleanup', async () => {
  const entered = new Set<string>();
  const redis = {
    // The script that adds a run has it as its last argument.
    call: (_command: string, words: string[]) => Promise.resolve([entered.add(words.at(-1)!)]),
    srem: (_key: string, run: string) => Promise.resolve(entered.delete(run)),
    smembers: () => Promise.resolve([...entered]),
  } as unknown as Redis;
  const books = new ValueIndex(redis, '');
  class SlowStore extends MemoryValueStore {
    override async put(...args: Parameters<MemoryValueStore['put']>): Promise<void> {
      await operator.removeRun('run');
      await super.put(...args);
    }
  }
  const store = new SlowStore();
  const operator = new IndexedValueStore(store, books);
  const place = { run: 'run', digest: 'abc' };
  await new IndexedValueStore(store, books).put(place, Buffer.from('1'));
  expect(await books.runs()).toEqual(['run']);
  await operator.removeRun('run');
  expect(await store.get(place)).toBeUndefined();
  expect(await books.runs()).toEqual([]);
});
