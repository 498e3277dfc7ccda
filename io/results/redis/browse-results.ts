// Lists and reads the task results that are stored in Redis under Celery's keys, so that the data API can show them to
// users.
import type { Redis } from 'ioredis';
import type { RawResult } from '#core/queues/contents/show-task-result.ts';
import { resultKeyPrefixesOf } from '#core/celery/results/result-key.ts';
import { resultKeyPrefix } from '#core/celery/results/result-meta.ts';
import { withBrokerErrors } from '../../brokers/redis/broker-errors.ts';
import { decodeResultBytes } from './decode-result.ts';

/** The COUNT of one SCAN call, and the maximum number of calls. */
const SCAN_BATCH_SIZE = 1_000;
const MAX_SCAN_CALLS = 200;

/** Where the results of one connection are stored. */
export interface ResultStoreLocation {
  readonly client: Redis;
  /** The connection's `resultKeyPrefix`, `''` for none. */
  readonly prefix: string;
}

/**
 * The key prefixes of the connection's results. Celery 5.2 ignores the connection's prefix, but unprefixed keys may
 * belong to other namespaces, so they are not exposed.
 */
function keyPrefixes(prefix: string): readonly string[] {
  return resultKeyPrefixesOf(prefix)
    .filter((keyPrefix) => prefix === '' || keyPrefix !== '')
    .map((keyPrefix) => keyPrefix + resultKeyPrefix);
}

/** Reads results by id, each truncated to `maxBytes`. Throws `BrokerUnavailable`. */
export async function readStoredResults(
  { client, prefix }: ResultStoreLocation,
  ids: readonly string[],
  maxBytes: number,
): Promise<readonly RawResult[]> {
  const found = new Map<string, RawResult>();
  for (const keyPrefix of keyPrefixes(prefix)) {
    const calls = client.pipeline();
    for (const id of ids) {
      const key = keyPrefix + id;
      calls
        .strlen(key)
        .pttl(key)
        .getrangeBuffer(key, 0, maxBytes - 1);
    }
    const replies = (await withBrokerErrors(calls.exec())) ?? [];
    ids.forEach((id, at) => {
      const [length, ttlMs, text] = replies.slice(at * 3, at * 3 + 3).map(([, reply]) => reply);
      // A key of another type replies with an error. It holds no result.
      if (typeof length !== 'number' || length === 0 || !Buffer.isBuffer(text) || found.has(id)) return;
      const expiresAtMs = Number(ttlMs) > 0 ? Date.now() + Number(ttlMs) : undefined;
      found.set(id, { id, bytes: length, text: decodeResultBytes(text), isWhole: length <= maxBytes, expiresAtMs });
    });
  }
  return [...found.values()];
}

/**
 * Scans for the ids of results, unordered. In a large Redis it may not find them all. Throws `BrokerUnavailable`, with
 * `isForbidden` if the account may not list keys.
 */
export async function scanResultIds(
  { client, prefix }: ResultStoreLocation,
  limit: number,
): Promise<readonly string[]> {
  const [keyPrefix = resultKeyPrefix] = keyPrefixes(prefix);
  const pattern = `${keyPrefix.replace(/[\\*?[\]]/g, '\\$&')}*`;
  const ids = new Set<string>();
  let cursor = '0';
  for (let calls = 0; calls < MAX_SCAN_CALLS && ids.size < limit; calls += 1) {
    const [next, keys] = await withBrokerErrors(client.scan(cursor, 'MATCH', pattern, 'COUNT', SCAN_BATCH_SIZE));
    for (const key of keys) ids.add(key.slice(keyPrefix.length));
    cursor = next;
    if (cursor === '0') break;
  }
  return [...ids].slice(0, limit);
}
