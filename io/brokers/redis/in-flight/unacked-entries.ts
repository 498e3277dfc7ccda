// Reads in-flight messages by tag from a Redis hash in the format of kombu's `unacked`. It reads in batches that are
// limited in bytes, because a few large messages could exceed the maximum reply size.
import type { Redis } from 'ioredis';
import { limits } from '#core/base/limits.ts';
import { redisScript } from '../../../redis/redis-script.ts';
import { readUnackedEntriesLua } from '../../lua-scripts.ts';
import { withBrokerErrors } from '../broker-errors.ts';

const TAG_BATCH_SIZE = 500;

const readFirst = redisScript(readUnackedEntriesLua);

/** A tag with its entry in kombu's key `unacked`. */
export type UnackedEntry = readonly [tag: string, entry: string];

/** Yields the entries of these tags in batches, in the same order. Throws `BrokerUnavailable`. */
export async function* readUnackedEntries(
  client: Redis,
  unacked: string,
  tags: readonly string[],
): AsyncGenerator<readonly UnackedEntry[], void> {
  for (let at = 0; at < tags.length;) {
    const batch = tags.slice(at, at + TAG_BATCH_SIZE);
    const entries = (await withBrokerErrors(
      readFirst.run(client, [unacked], [limits.fetchedBytes, ...batch]),
    )) as string[];
    at += entries.length;
    yield entries.flatMap((entry, index): UnackedEntry[] => (entry === '' ? [] : [[batch[index] ?? '', entry]]));
  }
}
