// Presents several Redis lists as one sequence of entries that can be counted, paged and searched. It implements
// `QueueEntries`, through which users list what a queue contains.
import type { Redis } from 'ioredis';
import type { EntryRange, PositionedEntry, QueueEntries, RemovableEntry } from '../../queue-contents.ts';
import { withBrokerErrors } from '../broker-errors.ts';
import { dropEntry, findEntry, readEntries } from './list-contents.ts';
import { countMessages } from './queue-backlog.ts';

/** `listsOf` is called again for each operation. */
export function entriesOfLists(client: Redis, listsOf: () => Promise<readonly string[]>): QueueEntries {
  return {
    count: async () => countMessages(client, await listsOf()),
    async *read(range = {}) {
      yield* readLists(client, await listsOf(), range);
    },
    find: async (mark) => findInLists(client, await listsOf(), mark),
  };
}

async function* readLists(
  client: Redis,
  lists: readonly string[],
  { start = 0, last = Infinity }: EntryRange,
): AsyncGenerator<PositionedEntry> {
  let before = 0;
  for (const list of lists) {
    const length = await withBrokerErrors(client.llen(list));
    for (let passed = Math.min(length, Math.max(0, start - before)); ;) {
      const maxEntries = last - before - passed;
      const entries = maxEntries > 0 ? await readEntries(client, list, { passed, most: maxEntries }) : [];
      for (const entry of entries) yield { entry, position: before + (passed += 1) };
      if (entries.length === 0) {
        before += passed;
        break;
      }
    }
  }
}

async function findInLists(client: Redis, lists: readonly string[], mark: string): Promise<RemovableEntry | undefined> {
  let before = 0;
  for (const list of lists) {
    const { entry, count } = await findEntry(client, list, mark);
    if (entry !== undefined) return { entry, position: before + count, remove: () => dropEntry(client, list, mark) };
    before += count;
  }
  return undefined;
}
