// Retries a write to the broker or the result store forever, so that the effects of a finished task are never lost.
import { refusalIn } from '#core/tasks/execution/refused-write.ts';
import { isRedisFull } from '#io/redis/full-redis.ts';
import { pause, type WorkerClock } from './worker-clock.ts';
import type { LeaseTracker, WorkerLog } from './worker-ports.ts';

const RETRY_MS = 500;
const MAX_REFUSED_RETRY_MS = 2_000;
const serverDownMessage = 'a write to the broker or the result store failed; retrying until it succeeds';
const redisFullMessage =
  "Redis is full, so a task's result cannot be stored yet and its message stays unacknowledged. Raise " +
  'maxmemory, delete stored results or purge a queue';

export type RetryPorts = Pick<WorkerClock, 'after'> & {
  readonly log: WorkerLog;
  readonly lease?: Pick<LeaseTracker, 'reportRefusal'>;
};

/** Returns whether the error is a refusal by Redis, which the lease then reports. A full Redis has its own condition. */
export function reportIfRefusal({ lease }: RetryPorts, error: unknown): boolean {
  const reply = isRedisFull(error) ? undefined : refusalIn(error);
  if (reply !== undefined) lease?.reportRefusal?.(reply);
  return reply !== undefined;
}

/**
 * Repeats `call` until it succeeds. The worker keeps the message claimed until then: only the worker's death requeues
 * it. Each distinct error is logged once, and so is the eventual success. The lease reports a refusal by Redis.
 */
export async function tryUntilStored<T>(ports: RetryPorts, call: () => Promise<T>): Promise<T> {
  const loggedErrors = new Set<string>();
  for (let refusals = 0; ;) {
    try {
      const result = await call();
      if (loggedErrors.size > 0)
        ports.log.info({}, 'the write to the broker or the result store succeeded after retrying');
      return result;
    } catch (error) {
      const { message } = error as Error;
      if (!loggedErrors.has(message))
        ports.log.warn({ error: message }, isRedisFull(error) ? redisFullMessage : serverDownMessage);
      loggedErrors.add(message);
      if (!reportIfRefusal(ports, error)) refusals = 0;
      await pause(ports, Math.min(RETRY_MS * 2 ** refusals, MAX_REFUSED_RETRY_MS));
      refusals += 1;
    }
  }
}
