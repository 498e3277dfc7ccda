// Lets a worker report in Redis a task that it received but has not registered. The operator, which knows all workers
// of the queue, replies whether the task is registered elsewhere or nowhere.
import type { Redis } from 'ioredis';
import type { TaskAvailability } from '#core/queues/routing/task-availability.ts';
import { claimKey } from '../../redis/database-claim.ts';
import { writeBounded } from '../../redis/full-redis.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { reportUnknownTaskLua } from '../lua-scripts.ts';
import { BrokerKeys } from '../broker-keys.ts';
import type { TaskLocationStatus, TaskLocationReply, UnknownTask } from '../task-locations.ts';
import { withBrokerErrors } from './broker-errors.ts';

/** How long reports are retained, and with them which workers have not registered a task. */
const REPORT_TTL_MS = 30_000;
const MAX_REPORTS = 1_000;
const REPLY_TTL_MS = 60_000;

const reportScript = redisScript(reportUnknownTaskLua);

/**
 * Reports an unknown task for a worker, and returns what is known about where else it is registered. Throws
 * `BrokerUnavailable`.
 */
export async function queryTaskLocation(
  client: Redis,
  prefix: string,
  report: UnknownTask,
): Promise<TaskLocationStatus> {
  const keys = new BrokerKeys(prefix);
  const { queue, task, podUid } = report;
  const reply = await withBrokerErrors(
    reportScript.run(
      client,
      [keys.unknownTasks, keys.taskLocations, claimKey(prefix)],
      [JSON.stringify([queue, task, podUid]), fieldOf(report), REPORT_TTL_MS, MAX_REPORTS],
    ),
  );
  const [requestedAtMs, hasOperator, text] = reply as [number, number, string?];
  if (hasOperator === 0) return { requestedAtMs, known: { availability: 'Nowhere', atMs: requestedAtMs } };
  const [, atMs, availability] = /^(\d+) (Elsewhere|Nowhere)$/.exec(text ?? '') ?? [];
  return availability === undefined
    ? { requestedAtMs }
    : { requestedAtMs, known: { availability: availability as TaskAvailability, atMs: Number(atMs) } };
}

/** Stores the operator's replies to workers' reports. */
export async function storeTaskLocations(
  client: Redis,
  prefix: string,
  replies: readonly TaskLocationReply[],
): Promise<void> {
  const key = new BrokerKeys(prefix).taskLocations;
  const fields = replies.flatMap((each) => [fieldOf(each), `${each.atMs} ${each.availability}`]);
  await withBrokerErrors(
    writeBounded(client, [
      ['HSET', key, ...fields],
      ['PEXPIRE', key, REPLY_TTL_MS],
    ]),
  );
}

function fieldOf({ queue, task }: Pick<UnknownTask, 'queue' | 'task'>): string {
  return JSON.stringify([queue, task]);
}
