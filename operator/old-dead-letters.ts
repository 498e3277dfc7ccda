import { limits } from '#core/base/limits.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import type { Log } from '#core/base/log.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import { processTimers, rest } from '#io/process-timers.ts';
import type { ConnectionRegistry } from './connections/connection-registry.ts';
import type { OpenConnection } from './connections/connection-state.ts';
import { queuesOf, wireNameOf } from './observed/routed-queue.ts';
import type { Reflectors } from './observed/reflectors.ts';

export interface OldLettersOptions {
  readonly connections: Pick<ConnectionRegistry, 'listReady'>;
  readonly reflectors: Pick<Reflectors, 'taskQueues'>;
  readonly log: Log;
  /** Default: half a minute. */
  readonly lookEveryMs?: number;
}

/** Drops the dead letters that TaskQueues no longer want to keep (`deadLetters`), until the signal aborts. */
export async function dropOldDeadLetters(options: OldLettersOptions, signal: AbortSignal): Promise<void> {
  const { lookEveryMs = 30_000 } = options;
  while (await hasRested(lookEveryMs, signal)) await lookOnce(options);
}

async function lookOnce({ connections, reflectors, log }: OldLettersOptions): Promise<void> {
  const places = connections
    .listReady()
    .flatMap((connection) => queuesOf(reflectors, connection.ref).map((queue) => ({ connection, queue })));
  for (const { connection, queue } of places) {
    const about = { ...connection.ref, queue: queue.metadata.name };
    try {
      const dropped = await dropFrom(connection, queue);
      if (dropped > 0) log.info({ ...about, dropped }, 'dead letters were dropped, as the TaskQueue asks for');
    } catch (error) {
      log.debug({ ...about, err: error }, 'old dead letters could not be dropped; trying again');
    }
  }
}

async function dropFrom({ broker }: OpenConnection, queue: TaskQueue): Promise<number> {
  const { deadLetters } = queue.spec;
  if (deadLetters === undefined) return 0;
  const { maxKept: most = limits.deadLetters, ttl = '' } = deadLetters;
  const lifeMs = parseDurationMs(ttl);
  const sinceMs = lifeMs === undefined ? undefined : Date.now() - lifeMs;
  return broker.contentsOf(wireNameOf(queue)).dead.dropOld({ most, sinceMs });
}

function hasRested(ms: number, signal: AbortSignal): Promise<boolean> {
  return rest(processTimers, ms, signal).then(
    () => true,
    () => false,
  );
}
