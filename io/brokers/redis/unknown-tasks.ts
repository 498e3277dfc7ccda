// Lets a worker report in Redis a task that it received but has not registered. The operator, which knows all workers
// of the queue, replies whether the task is registered elsewhere or nowhere.
import type { Redis } from 'ioredis';
import type { TaskAvailability } from '#core/routing/where-known.ts';
import { claimKey } from '../../redis/claim.ts';
import { writeBounded } from '../../redis/full-redis.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { BrokerKeys } from '../broker-keys.ts';
import type { TaskLocationStatus, TaskAnswer, UnknownTask } from '../task-places.ts';
import { answered } from './answered.ts';

/** How long reports are retained, and with them which workers have not registered a task. */
const ASKED_MS = 30_000;
const MAX_REPORTS = 1_000;
const ANSWERED_MS = 60_000;

/**
 * Records a report of an unknown task. Returns the time, whether there is an operator, and the reply if there is one.
 * An operator exists if one has claimed the database, and otherwise nobody would reply. KEYS: reports, replies, the
 * claim. ARGV: the report, the field of its reply, the TTL and the maximum number of reports.
 */
const askScript = redisScript(`
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
if redis.call('EXISTS', KEYS[3]) == 0 then return {now, 0} end
redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', now - tonumber(ARGV[3]))
redis.call('ZADD', KEYS[1], now, ARGV[1])
redis.call('ZREMRANGEBYRANK', KEYS[1], 0, -1 - tonumber(ARGV[4]))
redis.call('PEXPIRE', KEYS[1], ARGV[3])
return {now, 1, redis.call('HGET', KEYS[2], ARGV[2])}
`);

/**
 * Reports an unknown task for a worker, and returns what is known about where else it is registered. Throws
 * `BrokerUnavailable`.
 */
export async function askWhereKnown(client: Redis, prefix: string, asked: UnknownTask): Promise<TaskLocationStatus> {
  const keys = new BrokerKeys(prefix);
  const { queue, task, podUid } = asked;
  const answer = await answered(
    askScript.run(
      client,
      [keys.unknownTasks, keys.taskLocations, claimKey(prefix)],
      [JSON.stringify([queue, task, podUid]), fieldOf(asked), ASKED_MS, MAX_REPORTS],
    ),
  );
  const [askedAtMs, hasOperator, text] = answer as [number, number, string?];
  if (hasOperator === 0) return { askedAtMs, known: { place: 'Nowhere', atMs: askedAtMs } };
  const [, atMs, place] = /^(\d+) (Elsewhere|Nowhere)$/.exec(text ?? '') ?? [];
  return place === undefined ? { askedAtMs } : { askedAtMs, known: { place: place as TaskAvailability, atMs: Number(atMs) } };
}

/** Stores the operator's replies to workers' reports. */
export async function answerWhereKnown(client: Redis, prefix: string, answers: readonly TaskAnswer[]): Promise<void> {
  const key = new BrokerKeys(prefix).taskLocations;
  const fields = answers.flatMap((each) => [fieldOf(each), `${each.atMs} ${each.place}`]);
  await answered(
    writeBounded(client, [
      ['HSET', key, ...fields],
      ['PEXPIRE', key, ANSWERED_MS],
    ]),
  );
}

function fieldOf({ queue, task }: Pick<UnknownTask, 'queue' | 'task'>): string {
  return JSON.stringify([queue, task]);
}
