// Background job that maintains keyed queues (`perKey` or `unique`). It sorts new messages into per-key queues, so that
// this needs no worker and a pool can be at zero. When the rules or the TaskQueue are removed, it moves the messages
// from there back to the broker's queue.
import { failureOf } from '../../connections/connection-state.ts';
import type { DepthReading } from '../depths/depth-reading.ts';
import { keyedQueues } from '../depths/keyed-queues.ts';
import { namesakesInGroup } from '../../observed/task-queues.ts';
import { isServedByPool } from '../../observed/diagnoses/unserved-queues.ts';
import type { Job, JobDeps, JobScope } from '../job.ts';

/**
 * The longest interval between two passes over a queue. Each pass frees the permits of dead workers and, with RabbitMQ,
 * parks further messages.
 */
const MAX_INTERVAL_MS = 1_000;
/**
 * The shortest interval between two passes without remaining work. Workers sustain a fast rate limit by themselves; the
 * operator only has to notice in time to start a pod.
 */
const MIN_INTERVAL_MS = 100;
/**
 * Redis serves no other client while it sorts a batch. So each batch is followed by a pause of the same length, up to
 * this limit.
 */
const MAX_PAUSE_MS = 10;
const QUEUE_CONCURRENCY = 8;
/** After this many consecutive failures, the TaskQueue reports the problem. */
const FAILURE_THRESHOLD = 5;

const failures = {
  tend: 'could not move the messages of a queue with perKey or unique into or out of its per-key queues; trying again',
  dropRules: { message: "could not remove a deleted TaskQueue's settings from Redis; trying again", key: 'rules' },
} as const;

/** Maintains the keyed queues of each connection, and removes the rules that no TaskQueue needs any more. */
export const maintainKeyedQueues: Job = (deps) => ({
  onConnection: (scope) => {
    const maintainer = new KeyedQueueMaintainer(scope, deps);
    return {
      run: () => maintainer.run(),
      see: ({ reading }) => {
        if (reading === undefined) return;
        maintainer.onReading(reading);
        const orphaned = [...(reading.keyedQueues ?? [])].filter((queue) =>
          hasOrphanedRules(queue, reading, scope, deps),
        );
        const none = new Map(orphaned.map((queue) => [queue, undefined]));
        if (none.size > 0) void scope.attempt(failures.dropRules, () => scope.connection.broker.records.setRules(none));
      },
    };
  },
});

/**
 * Whether a queue has key rules that no TaskQueue needs. Nobody else removes them if it was the last TaskQueue of its
 * connection and was deleted while no operator ran, or if it has moved to another connection.
 */
function hasOrphanedRules(queue: string, reading: DepthReading, { connection }: JobScope, deps: JobDeps): boolean {
  if (reading.waiting.has(queue) || !keyedQueues(reading).has(queue)) return false;
  const namesakes = namesakesInGroup(deps, connection.ref.namespace, queue);
  return namesakes.every(({ metadata: { namespace }, spec }) => {
    const state = deps.connections.get({ namespace, name: spec.connection });
    if (state.state === 'Ready') return state.connection.rulesLocation !== connection.rulesLocation;
    // A connection that is down at the moment may point to the same Redis, and its workers obey the rules.
    return failureOf(state)?.reason === 'ConnectionNotFound';
  });
}

interface QueueProgress {
  dueAtMs: number;
  hasWorkLeft: boolean;
  /** The number of failures since the last success. */
  failed: number;
}

class KeyedQueueMaintainer {
  readonly #scope: JobScope;
  readonly #deps: JobDeps;
  readonly #queues = new Map<string, QueueProgress>();

  constructor(scope: JobScope, deps: JobDeps) {
    this.#scope = scope;
    this.#deps = deps;
  }

  onReading(reading: DepthReading): void {
    const wanted = this.#queuesToMaintain(reading);
    for (const [queue, { hasWorkLeft }] of this.#queues) {
      // The last messages may have left the per-key queues and still be on their way to RabbitMQ.
      const isReturning = hasWorkLeft && !keyedQueues(reading).has(queue);
      if (!wanted.has(queue) && !isReturning) this.#queues.delete(queue);
    }
    for (const queue of wanted) this.#schedule(queue, reading.keyQueues?.get(queue)?.unsorted);
    if (this.#queues.size > 0) this.#scope.runWithin(this.#nextInMs());
    const failing = [...this.#queues].flatMap(([queue, { failed }]) => (failed >= FAILURE_THRESHOLD ? queue : []));
    this.#scope.report(this.#deps.depths.failingMaintenance, failing.length === 0 ? undefined : new Set(failing));
  }

  async run(): Promise<number> {
    const nowMs = this.#deps.timers.nowMs();
    const due = [...this.#queues].filter(([, { dueAtMs }]) => dueAtMs <= nowMs);
    const first = due.toSorted(([, one], [, other]) => one.dueAtMs - other.dueAtMs).slice(0, QUEUE_CONCURRENCY);
    await Promise.all(first.map(([queue, progress]) => this.#maintain(queue, progress)));
    return this.#nextInMs();
  }

  /**
   * The queues that need maintenance. Only queues served by WorkerPools are sorted, because users' own Celery workers
   * cannot read per-key queues and would lose their messages to them.
   */
  #queuesToMaintain(reading: DepthReading): ReadonlySet<string> {
    const { ref } = this.#scope.connection;
    const keyed = keyedQueues(reading);
    return new Set([
      ...[...keyed.keys()].filter((queueName) => isServedByPool(this.#deps.reflectors, { ref, queueName })),
      ...[...(reading.keyedQueues ?? [])].filter((queue) => !keyed.has(queue)),
    ]);
  }

  #schedule(queue: string, unsorted = 0): void {
    const progress = this.#queues.get(queue);
    const nowMs = this.#deps.timers.nowMs();
    if (progress === undefined) this.#queues.set(queue, { dueAtMs: nowMs, hasWorkLeft: false, failed: 0 });
    else if (unsorted > 0 && !progress.hasWorkLeft && progress.failed === 0) progress.dueAtMs = nowMs;
  }

  async #maintain(queue: string, progress: QueueProgress): Promise<void> {
    const { timers, log } = this.#deps;
    const { broker, ref } = this.#scope.connection;
    const begunAtMs = timers.nowMs();
    try {
      const { hasWorkLeft, nextInMs = MAX_INTERVAL_MS } = await broker.maintainKeyQueues(queue);
      const pauseMs = Math.min(MAX_PAUSE_MS, Math.max(1, timers.nowMs() - begunAtMs));
      const waitMs = hasWorkLeft ? pauseMs : Math.min(MAX_INTERVAL_MS, Math.max(MIN_INTERVAL_MS, nextInMs));
      Object.assign(progress, { dueAtMs: timers.nowMs() + waitMs, hasWorkLeft, failed: 0 });
    } catch (err) {
      if (progress.failed === 0 && !this.#scope.hasEnded()) log.warn({ ...ref, queue, err }, failures.tend);
      Object.assign(progress, { dueAtMs: timers.nowMs() + MAX_INTERVAL_MS, failed: progress.failed + 1 });
    }
  }

  #nextInMs(): number {
    const dueAtMs = [...this.#queues.values()].reduce((first, each) => Math.min(first, each.dueAtMs), Infinity);
    return Math.max(0, dueAtMs - this.#deps.timers.nowMs());
  }
}
