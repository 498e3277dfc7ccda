// Stores when Celery workers may kill tasks that do not stop (`python/arpeggio_launcher/liveness/kill_times.py`). A kill
// time is a member of the set of marks, and expires with them (`mark-withdrawn.lua`).
import type { Redis } from 'ioredis';
import { redisScript } from '../../redis/redis-script.ts';
import { KILL_MARK_PREFIX, MARKED_SECONDS, type BrokerKeys } from '../broker-keys.ts';
import { withBrokerErrors } from '../redis/broker-errors.ts';
import { chunksOf } from '#core/base/chunks.ts';

export interface KillRequest {
  readonly ids: readonly string[];
  readonly afterSeconds: number;
  /** The task id of a sent canvas or a template's call. If a client has revoked it, nothing is killed, as in Celery. */
  readonly canvasId?: string | undefined;
}

const BATCH_SIZE = 1_000;

/** KEYS: the marks, and the revoked ids. ARGV: the TTL and the delay in seconds, the canvas's id, then the members. */
const addMarks = redisScript(`
if redis.call('ZSCORE', KEYS[2], ARGV[3]) then return 0 end
local time = redis.call('TIME')
for i = 4, #ARGV do redis.call('ZADD', KEYS[1], 'NX', time[1] + time[2] / 1e6 + ARGV[2], ARGV[i]) end
return redis.call('EXPIRE', KEYS[1], ARGV[1])
`);

/** An earlier kill time stays. Throws `BrokerUnavailable`. */
export async function setKillTimes(client: Redis, keys: BrokerKeys, request: KillRequest): Promise<void> {
  const { ids, afterSeconds, canvasId = '' } = request;
  for (const part of chunksOf(ids, BATCH_SIZE)) {
    const args = [MARKED_SECONDS, afterSeconds, canvasId, ...part.map((id) => KILL_MARK_PREFIX + id)];
    await withBrokerErrors(addMarks.run(client, [keys.marked, keys.revoked], args));
  }
}
