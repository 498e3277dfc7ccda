// Read-only access to a run's state in Redis, for showing its tasks: the head (metadata), the state slots (8 bytes per
// task), and selected results or errors.
import type { Redis } from 'ioredis';
import { chunksOf } from '#core/base/chunks.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import type { ExpandedMaps } from '#core/runs/workflow/state/expanded-map.ts';
import { retainedField } from '#core/runs/workflow/state/retained-field.ts';
import { withBrokerErrors } from '../../brokers/redis/broker-errors.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { RunKeys } from '../run-keys.ts';
import { readTextsResolvingReferences } from './retention/references.ts';
import { decodeRun48, decodeStoredRun } from './decode-run.ts';

/** Where a run is stored. */
export interface RunLocation {
  readonly client: Redis;
  /** The connection's `resultKeyPrefix`, `''` for none. */
  readonly prefix: string;
  readonly uid: string;
}

/** A run without its retained texts: about 8 bytes per task, however large the results are. */
export interface RunSlotsSnapshot extends Pick<StoredRun, 'head' | 'slots' | 'maps'> {
  readonly run48: string;
}

const textBatchSize = 100;

/** Reads atomically with a script instead of MULTI, because a full Redis refuses even a MULTI that only reads. */
const readHeadAndSlots = redisScript(`return {redis.call('HGETALL', KEYS[1]), redis.call('GET', KEYS[2])}`);

/** Reads head and state slots atomically. Undefined if the run is missing. Throws `BrokerUnavailable`. */
export async function readSlots({ client, prefix, uid }: RunLocation): Promise<RunSlotsSnapshot | undefined> {
  const keys = new RunKeys(prefix);
  const reading = readHeadAndSlots.runForBytes(client, [keys.head(uid), keys.slots(uid)], []);
  const [fields, slots] = (await withBrokerErrors(reading)) as unknown[];
  const stored = decodeStoredRun([fields, slots, [], []]);
  return stored === undefined ? undefined : { ...stored, run48: decodeRun48(fields) };
}

/** The revision of a run. Undefined if the run is missing. Throws `BrokerUnavailable`. */
export async function readRevision({ client, prefix, uid }: RunLocation): Promise<number | undefined> {
  const rev = await withBrokerErrors(client.hget(new RunKeys(prefix).head(uid), 'rev'));
  return rev === null ? undefined : Number(rev);
}

/** The texts that the run retains for these state slots, by slot. Throws `BrokerUnavailable`. */
export async function readTexts(
  { client, prefix, uid }: RunLocation,
  maps: ExpandedMaps,
  slots: readonly number[],
): Promise<ReadonlyMap<number, JsonText>> {
  const texts = new Map<number, JsonText>();
  for (const batch of chunksOf(slots, textBatchSize)) {
    const fields = batch.map((slot) => retainedField(maps, slot));
    const found = await withBrokerErrors(
      readTextsResolvingReferences({ client, keys: new RunKeys(prefix), uid }, fields),
    );
    batch.forEach((slot, at) => {
      const text = found[at];
      if (typeof text === 'string') texts.set(slot, text as JsonText);
    });
  }
  return texts;
}
