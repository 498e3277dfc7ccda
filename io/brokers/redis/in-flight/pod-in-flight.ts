// Looks up the tasks that the workers of one pod have in flight, in the Redis hashes of unacknowledged messages: the
// shared one, and that of each of its Celery workers.
import type { Redis } from 'ioredis';
import { BrokerKeys } from '../../broker-keys.ts';
import { parseUnackedSet } from '../../unacked-set.ts';
import { podTagPrefix } from '../../delivery-tag.ts';
import { messageId, messageStepId } from '../../message-text.ts';
import { withBrokerErrors } from '../broker-errors.ts';
import { readTags, readUnackedEntries } from './unacked-entries.ts';
import { messageInEntry } from './requeue-target.ts';

/** Maximum number of ids that are returned. A user would not read more. */
const MAX_IDS = 1_000;

/** The encoded ids of the tasks that workers of this pod have claimed. Throws `BrokerUnavailable`. */
export async function heldIds(client: Redis, prefix: string, podUid: string): Promise<readonly string[]> {
  const ids: string[] = [];
  for await (const texts of heldTexts(client, prefix, podUid, MAX_IDS))
    ids.push(...texts.flatMap((text) => messageStepId(text) ?? []));
  return ids.slice(0, MAX_IDS);
}

/** The message with this id, if a worker of this pod has claimed it. Throws `BrokerUnavailable`. */
export async function heldMessage(
  client: Redis,
  prefix: string,
  podUid: string,
  id: string,
): Promise<string | undefined> {
  for await (const texts of heldTexts(client, prefix, podUid, Infinity)) {
    const found = texts.find((text) => messageId(text) === id);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Yields the messages of a pod in batches, at most `maxPerRecord` from each in-flight record. */
async function* heldTexts(
  client: Redis,
  prefix: string,
  podUid: string,
  maxPerRecord: number,
): AsyncGenerator<readonly string[]> {
  const keys = new BrokerKeys(prefix);
  const setNames = (await withBrokerErrors(client.hkeys(keys.unackedSets))).filter(
    (name) => parseUnackedSet(name)?.podUid === podUid,
  );
  for (const record of [keys, ...setNames.map((name) => keys.unackedSet(name))]) {
    const tags = await readTags(client, record, record === keys ? podTagPrefix(podUid) : '');
    for await (const part of readUnackedEntries(client, record.unacked, tags.slice(0, maxPerRecord)))
      yield part.map(([, entry]) => messageInEntry(entry));
  }
}
