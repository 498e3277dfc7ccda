// Retries a write to the broker or the result store forever, so that the effects of a finished task are never lost.
import { isRedisFull } from '#io/redis/full-redis.ts';
import { pause, type WorkerClock } from './worker-clock.ts';
import type { WorkerLog } from './worker-ports.ts';

const RETRY_MS = 500;
const serverDownMessage = 'a write to the broker or the result store failed; retrying until it succeeds';
const redisFullMessage =
  "Redis is full, so a task's result cannot be stored yet and its message stays unacknowledged. Raise " +
  'maxmemory, delete stored results or purge a queue';

export type RetryPorts = Pick<WorkerClock, 'after'> & { readonly log: WorkerLog };

/**
 * Repeats `call` until it succeeds. The worker keeps the message claimed until then: only the worker's death requeues
 * it. Each distinct error is logged once, and so is the eventual success.
 */
export async function tryUntilStored<T>(ports: RetryPorts, call: () => Promise<T>): Promise<T> {
  const loggedErrors = new Set<string>();
  for (;;) {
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
      await pause(ports, RETRY_MS);
    }
  }
}
