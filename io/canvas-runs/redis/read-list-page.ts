// Cursor pagination over a Redis sorted set of run names that are scored by time. Used for the lists of CanvasRuns
// (runs without a Workflow object).
import type { Redis } from 'ioredis';
import { withBrokerErrors } from '../../brokers/redis/broker-errors.ts';
import { oldestFirst, type RunListCursor, type RunListQuery } from '../run-queries.ts';

/** Reads one page, latest first. Names with the same time as `after` may make it longer than `limit`. */
export async function readListPage(
  client: Redis,
  key: string,
  { after, limit }: Pick<RunListQuery, 'after' | 'limit'>,
): Promise<readonly RunListCursor[]> {
  const from = after?.atMs ?? '+inf';
  const ties = after === undefined ? 0 : await withBrokerErrors(client.zcount(key, from, from));
  const found = await withBrokerErrors(
    client.zrevrangebyscore(key, from, '-inf', 'WITHSCORES', 'LIMIT', 0, limit + ties),
  );
  return found
    .flatMap((name, at) => (at % 2 === 0 ? [{ name, atMs: Number(found[at + 1]) }] : []))
    .filter((each) => after === undefined || oldestFirst(each, after) < 0);
}
