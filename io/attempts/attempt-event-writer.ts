// Writes a worker's attempt events (a task has started or ended) to Redis. Batches go to a size-limited list, which the
// operator aggregates. The latest event of each Workflow task is also stored under its own key and published, because
// the engine acts on it.
import type { Redis } from 'ioredis';
import { eventTtlMs, eventLimits, type AttemptEvent } from '#core/attempts/attempt-event.ts';
import type { AttemptEventBatch } from '#core/attempts/event-batch.ts';
import { resultKeyPrefixesOf } from '#core/celery/result-key.ts';
import { resultKeyPrefix } from '#core/celery/result-meta.ts';
import { reserveLua } from '../brokers/lua-scripts.ts';
import { redisScript } from '../redis/redis-script.ts';

/** The attempt events that a worker writes in one script call. */
export interface AttemptEventWrite {
  /** The batch to append to the attempt event list. */
  readonly batch: AttemptEventBatch | undefined;
  /** The latest event of each Workflow task, by the id under which the operator looks it up. */
  readonly latest: ReadonlyMap<string, AttemptEvent>;
}

/**
 * Keys under the result prefix: the list of event batches (`AttemptEventBatch`), newest first, and their total size in bytes.
 */
export const attemptEventListKey = 'arp:record';
export const attemptEventListBytesKey = 'arp:record:bytes';

/**
 * ARGV: the batch or '', then for each further key an event, the start time of its attempt, and its TTL. Those keys are
 * named and published like results, so the operator receives them on its existing subscription.
 */
export const writeAttemptEventsScript = `${reserveLua}
local record, bytesKey, batch = KEYS[1], KEYS[2], ARGV[1]
-- Runs need these notes to go on, so they may use the reserve. The batch may not: its number shows the gap.
if #KEYS > 2 and isRedisFull(record) and useReserve(record) then batch = '' end
for at = 3, #KEYS do
  local note, beganAtMs, keptMs = ARGV[at * 3 - 7], tonumber(ARGV[at * 3 - 6]), ARGV[at * 3 - 5]
  local before = redis.call('GET', KEYS[at]) or ''
  if (tonumber(string.match(before, '"beganAtMs":(%d+)')) or 0) <= beganAtMs then
    redis.call('SET', KEYS[at], note, 'PX', keptMs)
    if note ~= before then redis.call('PUBLISH', KEYS[at], note) end
  end
end
if batch == '' then return end
if redis.call('LPUSH', record, batch) == 1 then redis.call('DEL', bytesKey) end
local bytes = redis.call('INCRBY', bytesKey, #batch)
while bytes > ${eventLimits.recordBytes} do
  local oldest = redis.call('RPOP', record)
  if not oldest then break end
  bytes = redis.call('DECRBY', bytesKey, #oldest)
end
redis.call('EXPIRE', record, 86400)
redis.call('EXPIRE', bytesKey, 86400)
`;

const writeAttemptEvents = redisScript(writeAttemptEventsScript);

/** Writes attempt events to the results Redis. */
export class AttemptEventWriter {
  readonly #client: Redis;
  readonly #prefix: string;

  /** `prefix` is the connection's `resultKeyPrefix`. */
  constructor(client: Redis, prefix: string) {
    this.#client = client;
    this.#prefix = prefix;
  }

  async write({ batch, latest }: AttemptEventWrite): Promise<void> {
    const keyPrefix = resultKeyPrefixesOf(this.#prefix)[0] + resultKeyPrefix;
    const keys = [
      this.#prefix + attemptEventListKey,
      this.#prefix + attemptEventListBytesKey,
      ...[...latest.keys()].map((id) => keyPrefix + id),
    ];
    const eventArgs = [...latest.values()].flatMap((event) => [
      JSON.stringify(event),
      event.beganAtMs,
      eventTtlMs[event.attempt],
    ]);
    await writeAttemptEvents.run(this.#client, keys, [batch === undefined ? '' : JSON.stringify(batch), ...eventArgs]);
  }
}
