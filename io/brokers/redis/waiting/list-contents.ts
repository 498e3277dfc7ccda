// Reads, finds and removes single entries of a Redis list, for showing a queue's messages and dead letters to users. An
// entry is identified by a fingerprint, its `mark`. All work is done in batches, so that large messages do not block
// the server.
import type { Redis } from 'ioredis';
import { concurrentRemovals, type ListEntry } from '#core/queues/contents/list-entry.ts';
import { redisScript, type RedisScript } from '../../../redis/redis-script.ts';
import { readListEntriesLua, removeListEntryLua } from '../../lua-scripts.ts';
import { withBrokerErrors } from '../broker-errors.ts';

/** One call reads at most this many entries. */
const ENTRY_BATCH_SIZE = 200;

const readPart = redisScript(readListEntriesLua);

type EntryReply = readonly [mark: string, bytes: number, head: string, tail?: string];

/**
 * Reads entries of a list, the oldest first, after skipping `passed` of them. Returns as many as fit into one reply, so
 * call it again for the rest. Empty when none remain. Throws `BrokerUnavailable`.
 */
export async function readEntries(
  client: Redis,
  list: string,
  { passed = 0, most = ENTRY_BATCH_SIZE } = {},
): Promise<readonly ListEntry[]> {
  const args = [passed, Math.min(most, ENTRY_BATCH_SIZE)];
  const found = (await withBrokerErrors(readPart.run(client, [list], args))) as readonly EntryReply[];
  return found.map(([mark, bytes, head, tail]) => ({ mark, bytes, head, tail }));
}

/**
 * Finds an entry by its mark, and counts the entries up to it, or all if there is none. Starts with the oldest, as
 * callers do that go through a whole list.
 */
export async function findEntry(
  client: Redis,
  list: string,
  mark: string,
): Promise<{ readonly entry: ListEntry | undefined; readonly count: number }> {
  for (let count = 0; ;) {
    // The first batch is small, because a caller that removes all entries in order finds each among the oldest.
    const maxEntries = count === 0 ? 2 * concurrentRemovals : ENTRY_BATCH_SIZE;
    const entries = await readEntries(client, list, { passed: count, most: maxEntries });
    if (entries.length === 0) return { entry: undefined, count };
    const at = entries.findIndex((each) => each.mark === mark);
    if (at !== -1) return { entry: entries[at], count: count + at + 1 };
    // Batches overlap, because concurrent removals shift the list, and a miss would cost a scan of all of it.
    count += entries.length > concurrentRemovals ? entries.length - concurrentRemovals : entries.length;
  }
}

const removeEntry = redisScript(removeListEntryLua);

/**
 * Runs `remove-entry.lua`, or a script with the same arguments and reply, batch by batch. Resolves to whether the entry
 * was there. Throws `BrokerUnavailable`.
 */
export async function takeEntry(
  client: Redis,
  { list, mark }: { readonly list: string; readonly mark: string },
  {
    script,
    keys,
    args = [],
  }: { readonly script: RedisScript; readonly keys: readonly string[]; readonly args?: readonly string[] },
): Promise<boolean> {
  for (let passed = 0; ; passed += ENTRY_BATCH_SIZE - concurrentRemovals) {
    const call = script.run(client, [list, ...keys], [passed, ENTRY_BATCH_SIZE, mark, ...args]);
    const found = await withBrokerErrors(call);
    if (found !== 0) return found === 1;
  }
}

/** Removes an entry from a list. Resolves to whether it was there. Throws `BrokerUnavailable`. */
export function dropEntry(client: Redis, list: string, mark: string): Promise<boolean> {
  return takeEntry(client, { list, mark }, { script: removeEntry, keys: [] });
}
