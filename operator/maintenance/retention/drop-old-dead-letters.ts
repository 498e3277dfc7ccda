import { parseDurationMs } from '#core/base/duration.ts';
import { limits } from '#core/base/limits.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { OpenConnection } from '../../connections/connection-state.ts';
import { wireNameOf } from '../../observed/task-queues.ts';
import type { Job } from '../job.ts';

/**
 * Background job that deletes the dead letters that exceed a TaskQueue's retention (`deadLetters.maxKept` and
 * `deadLetters.ttl`).
 */
export const dropOldDeadLetters: Job = ({ log, nowMs }) => ({
  onConnection: ({ connection, queues, attempt }) => ({
    everyMs: 30_000,
    run: async () => {
      for (const queue of queues()) {
        const about = { ...connection.ref, queue: queue.metadata.name };
        await attempt({ message: 'old dead letters could not be dropped; trying again', about }, async () => {
          const dropped = await dropFrom(connection, queue, nowMs());
          if (dropped > 0)
            log.info(
              { ...about, dropped },
              "dropped dead letters that exceeded the TaskQueue's deadLetters.maxKept or deadLetters.ttl",
            );
        });
      }
    },
  }),
});

async function dropFrom({ broker }: OpenConnection, queue: TaskQueue, nowMs: number): Promise<number> {
  const { deadLetters } = queue.spec;
  if (deadLetters === undefined) return 0;
  const { maxKept: maxCount = limits.deadLetters, ttl = '' } = deadLetters;
  const ttlMs = parseDurationMs(ttl);
  const sinceMs = ttlMs === undefined ? undefined : nowMs - ttlMs;
  return broker.contentsOf(wireNameOf(queue)).dead.dropOld({ maxCount, sinceMs });
}
