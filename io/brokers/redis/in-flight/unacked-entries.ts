// Reads the tags and messages of a Redis hash in the format of kombu's `unacked`. It reads in batches, because Redis
// serves no other client while it copies a reply.
import type { Redis } from 'ioredis';
import { redisScript } from '../../../redis/redis-script.ts';
import type { InFlightRecord } from '../../broker-keys.ts';
import { readUnackedEntriesLua } from '../../lua-scripts.ts';
import { withBrokerErrors } from '../broker-errors.ts';

const TAG_BATCH_SIZE = 500;
/** The most tags that one HKEYS may list. */
export const MAX_LISTED_TAGS = 20_000;
const SCAN_BATCH_SIZE = 1_000;

const readFirst = redisScript(readUnackedEntriesLua);

/** A tag with its entry in kombu's key `unacked`. */
export type UnackedEntry = readonly [tag: string, entry: string];

/** The tags that begin with `head`. None is missing that was in flight throughout. Throws `BrokerUnavailable`. */
export async function readTags(client: Redis, record: InFlightRecord, head = ''): Promise<readonly string[]> {
  const count = await withBrokerErrors(client.hlen(record.unacked));
  if (count === 0) return [];
  // A scan filters on the server. After a fail-over, every worker would otherwise fetch the tags of the whole fleet.
  if (count > (head === '' ? MAX_LISTED_TAGS : SCAN_BATCH_SIZE)) return scanTags(client, record, head);
  return (await withBrokerErrors(client.hkeys(record.unacked))).filter((tag) => tag.startsWith(head));
}

/** Scans the index, because HSCAN would also return the messages. */
async function scanTags(client: Redis, { unackedIndex }: InFlightRecord, head: string): Promise<readonly string[]> {
  const tags = new Set<string>();
  let cursor = '0';
  do {
    const scan = client.zscan(unackedIndex, cursor, 'MATCH', `${head}*`, 'COUNT', SCAN_BATCH_SIZE);
    const [next, scored]: [string, string[]] = await withBrokerErrors(scan);
    for (let at = 0; at < scored.length; at += 2) tags.add(scored[at] ?? '');
    cursor = next;
  } while (cursor !== '0');
  return [...tags];
}

/** Yields the entries of these tags in batches, in the same order. Throws `BrokerUnavailable`. */
export async function* readUnackedEntries(
  client: Redis,
  unacked: string,
  tags: readonly string[],
): AsyncGenerator<readonly UnackedEntry[], void> {
  for (let at = 0; at < tags.length;) {
    const batch = tags.slice(at, at + TAG_BATCH_SIZE);
    const entries = (await withBrokerErrors(readFirst.run(client, [unacked], batch))) as string[];
    at += entries.length;
    yield entries.flatMap((entry, index): UnackedEntry[] => (entry === '' ? [] : [[batch[index] ?? '', entry]]));
  }
}
