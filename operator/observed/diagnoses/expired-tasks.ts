// Collects `status.expiredTasks` of each WorkerPool, from attempts, queue depths and the steps that engines withdraw.
import { hasExpired, type EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import type { ExpiredTasksStatus } from '#core/resources/worker-pool/start-ahead.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import {
  confirmDeletionMs,
  findDeleted,
  shownUntilMs,
  withExpired,
  type UnconsumedQueue,
} from '#core/pools/scaling/expired-tasks.ts';
import { keyOf } from '#io/kube/object.ts';

/** What the first worker reports within this time has waited for its pod, and not behind other tasks. */
const firstReportsMs = 15_000;
const maxDeletions = 20;

interface TrackedPool {
  status: ExpiredTasksStatus | undefined;
  /** `Infinity` while the pool has no worker. */
  workerSinceMs: number;
  queues: ReadonlyMap<string, UnconsumedQueue>;
  waitingOnRedis?: ExpiryFacts['waitingOnRedis'];
  deletions: readonly { readonly queue: string; readonly atMs: number }[];
}

export interface ExpiryFacts {
  /** Undefined while unknown. */
  readonly hasWorker: boolean | undefined;
  readonly unconsumed: ReadonlyMap<string, UnconsumedQueue>;
  /** The TaskQueues whose tasks wait in Redis for the pool's first worker. */
  readonly waitingOnRedis?: readonly string[] | undefined;
}

export class ExpiredTasks {
  readonly #pools = new Map<string, TrackedPool>();
  onChange: (poolKey: string) => void = () => undefined;

  recordAttempts(namespace: string, attempts: readonly EndedAttempt[], nowMs: number): void {
    for (const [key, { length: count }] of Map.groupBy(
      attempts.filter(hasExpired),
      ({ at }) => `${namespace}/${at.pool}`,
    )) {
      const pool = this.#pools.get(key);
      if (pool === undefined || nowMs > pool.workerSinceMs + firstReportsMs) continue;
      pool.status = withExpired(pool.status, { count, inferred: 0 }, nowMs);
      this.onChange(key);
    }
  }

  /** No worker reports an expired step that the engine has removed from Redis. On RabbitMQ its message stays. */
  recordWithdrawn(
    namespace: string,
    { taskQueue = '', isPaused = false }: { readonly taskQueue?: string; readonly isPaused?: boolean },
    nowMs: number,
  ): void {
    if (isPaused) return;
    for (const [key, pool] of this.#pools) {
      if (!key.startsWith(`${namespace}/`) || pool.waitingOnRedis?.includes(taskQueue) !== true) continue;
      pool.status = withExpired(pool.status, { count: 1, inferred: 0 }, nowMs);
      this.onChange(key);
    }
  }

  /** Continues from the count in the pool's status. */
  observe(
    object: WorkerPool,
    { hasWorker, unconsumed, waitingOnRedis }: ExpiryFacts,
    nowMs: number,
  ): ExpiredTasksStatus | undefined {
    const fresh = { status: object.status?.expiredTasks, workerSinceMs: -Infinity, queues: new Map(), deletions: [] };
    const pool = this.#pools.getOrInsert(keyOf(object), fresh);
    if (hasWorker !== undefined) pool.workerSinceMs = hasWorker ? Math.min(pool.workerSinceMs, nowMs) : Infinity;
    if (nowMs >= shownUntilMs(pool.status)) pool.status = undefined;
    const queues = new Map<string, UnconsumedQueue>();
    for (const [queue, seen] of unconsumed) {
      const { next, deleted } = findDeleted(pool.queues.get(queue), seen, nowMs);
      queues.set(queue, next);
      if (deleted === undefined) continue;
      pool.status = withExpired(pool.status, { count: deleted.count, inferred: deleted.count }, nowMs);
      pool.deletions = [...pool.deletions, { queue, atMs: deleted.atMs }].slice(-maxDeletions);
    }
    pool.queues = queues;
    pool.waitingOnRedis = waitingOnRedis;
    return pool.status;
  }

  recheckAtMs(poolKey: string): number {
    const pool = this.#pools.get(poolKey);
    const shorter = [...(pool?.queues.values() ?? [])].map(({ shorterSinceMs = Infinity }) => shorterSinceMs);
    return Math.min(shownUntilMs(pool?.status), Math.min(...shorter) + confirmDeletionMs);
  }

  /** When RabbitMQ last deleted tasks from the queues of a pool. */
  deletionsOf(poolKey: string): TrackedPool['deletions'] {
    return this.#pools.get(poolKey)?.deletions ?? [];
  }

  forget(poolKey: string): void {
    this.#pools.delete(poolKey);
  }
}
