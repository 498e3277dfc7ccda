// Reads, finds and removes single entries of a Redis list, for showing a queue's messages and dead letters to users. An
// entry is identified by a fingerprint, its `mark`. All work is done in batches, so that large messages do not block
// the server.
import type { Redis } from 'ioredis';
import { markLength } from '#core/queue-contents/entry-name.ts';
import type { ListEntry } from '#core/queue-contents/list-entry.ts';
import { redisScript, type RedisScript } from '../../redis/redis-script.ts';
import { withBrokerErrors } from './broker-errors.ts';

/** A larger entry is read without its middle. */
export const WHOLE_BYTES = 64 * 1024;
export const HEAD_BYTES = 4 * 1024;
/** The headers of a message follow its body. */
export const TAIL_BYTES = 32 * 1024;
/** One call reads at most this many entries, and stops after about `BATCH_BYTES`. */
const ENTRY_BATCH_SIZE = 200;
const BATCH_BYTES = 4 * 1024 * 1024;

/**
 * Computes the fingerprint of an entry. It covers only the length and both ends, in which Celery's messages differ,
 * because hashing 100 MB would block the server.
 */
const markFunction = `
local function mark(text)
  local ends = #text <= 8192 and text or string.sub(text, 1, 4096) .. string.sub(text, -4096)
  return string.sub(redis.sha1hex(#text .. ':' .. ends), 1, ${markLength})
end
`;

/** KEYS: a list. ARGV: how many of the oldest entries to skip, and the maximum number of entries. */
const readPart = redisScript(`${markFunction}
local found, bytes = {}, 0
for i = 1, tonumber(ARGV[2]) do
  local text = redis.call('LINDEX', KEYS[1], -ARGV[1] - i)
  if not text or bytes > ${BATCH_BYTES} then break end
  bytes = bytes + #text
  if #text <= ${WHOLE_BYTES} then
    found[i] = {mark(text), #text, text}
  else
    found[i] = {mark(text), #text, string.sub(text, 1, ${HEAD_BYTES}), string.sub(text, -${TAIL_BYTES})}
  end
end
return found
`);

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
    const maxEntries = count === 0 ? 4 : ENTRY_BATCH_SIZE;
    const entries = await readEntries(client, list, { passed: count, most: maxEntries });
    if (entries.length === 0) return { entry: undefined, count };
    const at = entries.findIndex((each) => each.mark === mark);
    if (at !== -1) return { entry: entries[at], count: count + at + 1 };
    count += entries.length;
  }
}

/**
 * Builds a script that finds an entry, runs `action` on it and removes it, atomically. `action` is Lua, in which `text`
 * is the entry, and `KEYS[2]` and the following keys are its own. `functions` are those that it calls. The script
 * returns 1 if it found the entry, 0 if the list has more entries to check, and -1 if it has none.
 *
 * KEYS: a list. ARGV: how many of the oldest entries to skip, the maximum number of entries, the mark, and the
 * arguments of the action.
 */
export function entryScript(action: string, functions = ''): RedisScript {
  return redisScript(`${markFunction}${functions}
for i = 1, tonumber(ARGV[2]) do
  local text = redis.call('LINDEX', KEYS[1], -ARGV[1] - i)
  if not text then return -1 end
  if mark(text) == ARGV[3] then
    ${action}
    redis.call('LREM', KEYS[1], -1, text)
    return 1
  end
end
return 0
`);
}

const removeEntry = entryScript('');

/** Runs an `entryScript`, batch by batch. Resolves to whether the entry was there. Throws `BrokerUnavailable`. */
export async function takeEntry(
  client: Redis,
  { list, mark }: { readonly list: string; readonly mark: string },
  {
    script,
    keys,
    args = [],
  }: { readonly script: RedisScript; readonly keys: readonly string[]; readonly args?: readonly string[] },
): Promise<boolean> {
  for (let passed = 0; ; passed += ENTRY_BATCH_SIZE) {
    const call = script.run(client, [list, ...keys], [passed, ENTRY_BATCH_SIZE, mark, ...args]);
    const found = await withBrokerErrors(call);
    if (found !== 0) return found === 1;
  }
}

/** Removes an entry from a list. Resolves to whether it was there. Throws `BrokerUnavailable`. */
export function dropEntry(client: Redis, list: string, mark: string): Promise<boolean> {
  return takeEntry(client, { list, mark }, { script: removeEntry, keys: [] });
}
