// The sender's access to the Redis records of worker-driven runs (small canvases whose workers send each next step):
// adding a record before the first messages are sent, removing it, and submitting requests such as a cancel. The
// operator and the TypeScript client use it.
import type { Redis } from 'ioredis';
import { resultKeyPrefixesOf } from '#core/celery/results/result-key.ts';
import { resultKeyPrefix } from '#core/celery/results/result-meta.ts';
import { addRecordsLua, removeRecordsLua, requestOfRecordLua } from '../../brokers/lua-scripts.ts';
import { withBrokerErrors } from '../../brokers/redis/broker-errors.ts';
import type { CanvasRunRequest } from '../../canvas-runs/run-queries.ts';
import { ADMISSION_SHARE } from '../../redis/full-redis-limits.ts';
import { withReserve } from '../../redis/full-redis.ts';
import { CallBatcher } from '../../redis/call-batcher.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { RedisChordCounter } from '../../results/redis/redis-chord-counter.ts';
import type { AddVerdict, NewRecord } from '../record-store.ts';
import { backlogMember } from './record-codec.ts';

const addFromClient = redisScript(addRecordsLua);
/**
 * The operator may use the memory reserve: its canvases are in Redis already, and leave their queue once they have a
 * record.
 */
const addFromQueue = redisScript(withReserve(addRecordsLua, 'ARGV[2]', ADMISSION_SHARE));
const requestOfRecord = redisScript(requestOfRecordLua);
const removeRecords = redisScript(removeRecordsLua);

export interface RecordLocation {
  /** The results Redis. */
  readonly client: Redis;
  /** The connection's `resultKeyPrefix`. */
  readonly prefix: string;
  readonly indexPrefix: string;
}

export function currentResultKeyPrefix(prefix: string): string {
  return resultKeyPrefixesOf(prefix)[0] + resultKeyPrefix;
}

export class RecordWriter {
  readonly #location: RecordLocation;
  readonly #chords: RedisChordCounter;
  readonly #adds: CallBatcher<AddVerdict[], readonly string[]>;

  /** `ruleOf`: the TaskQueue under whose rule a client sends directly. Empty for the operator. */
  constructor(location: RecordLocation, ruleOf: string) {
    const { client, prefix, indexPrefix } = location;
    const commonArgs = [prefix, indexPrefix, ruleOf, currentResultKeyPrefix(prefix)];
    const addRecords = ruleOf === '' ? addFromQueue : addFromClient;
    this.#location = location;
    this.#chords = new RedisChordCounter(client, prefix);
    this.#adds = new CallBatcher(
      (records) =>
        withBrokerErrors(addRecords.run(client, [], [...commonArgs, ...records.flat()])) as Promise<AddVerdict[]>,
    );
  }

  /** Records that are added in the same tick share one script call. */
  async add({ name, meta, message, isOwed, backlog, reusedIds = [], chords }: NewRecord): Promise<AddVerdict> {
    const { answer, at } = this.#adds.add([
      name,
      meta.uid,
      String(meta.steps.length),
      JSON.stringify(meta),
      message,
      isOwed === true ? meta.taskQueue : '',
      backlog === undefined ? '' : backlogMember(backlog),
      reusedIds.length === 0 ? '' : JSON.stringify(reusedIds),
    ]);
    const verdict = (await answer)[at] ?? 'Refused';
    if (verdict === 'Added') for (const [id, { reports }] of chords ?? []) await this.#chords.expect(id, reports);
    return verdict;
  }

  async request(name: string, request: CanvasRunRequest): Promise<boolean> {
    const { client, prefix, indexPrefix } = this.#location;
    return (await withBrokerErrors(requestOfRecord.run(client, [], [prefix, indexPrefix, name, request]))) === 1;
  }

  async remove(name: string): Promise<void> {
    const { client, prefix, indexPrefix } = this.#location;
    await withBrokerErrors(removeRecords.run(client, [], [prefix, indexPrefix, name]));
  }
}
