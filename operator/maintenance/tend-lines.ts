import { failureOf } from '../connections/connection-state.ts';
import type { DepthReading } from '../depths/depth-reading.ts';
import { keyedQueues } from '../depths/keyed-queues.ts';
import { namesakeGroup } from '../observed/object-groups.ts';
import { isServedByPool } from '../observed/unserved-queues.ts';
import type { Job, JobDeps, JobScope } from './job.ts';

/** Places of dead workers are freed so often, and a RabbitMQ goes on parking. */
const EVERY_MS = 1_000;
/** Workers keep a fast rate by themselves. The operator only has to see it in time to start a pod. */
const SOONEST_MS = 100;
/** Redis serves nobody else during a portion. So a pause as long as the portion follows, up to this. */
const LONGEST_PAUSE_MS = 10;
const QUEUES_AT_ONCE = 8;
/** After so many failures in a row, the TaskQueue says so. */
const MANY_FAILURES = 5;

const failures = {
  tend: 'the messages of a queue with perKey or unique could not be sorted or returned; trying again',
  dropRules: { message: 'the rules of a queue without a TaskQueue could not be removed; trying again', key: 'rules' },
} as const;

/**
 * Sorts the messages of queues with `perKey` or `unique`, so that this takes no worker and a pool may be at zero. When
 * the rules or the TaskQueue are gone, it returns the messages to their queue.
 */
export const tendLines: Job = (deps) => ({
  onConnection: (scope) => {
    const tender = new LinesTender(scope, deps);
    return {
      run: () => tender.run(),
      see: ({ reading }) => {
        if (reading === undefined) return;
        tender.see(reading);
        const left = [...(reading.linedQueues ?? [])].filter((queue) => isLeft(queue, reading, scope, deps));
        const none = new Map(left.map((queue) => [queue, undefined]));
        if (none.size > 0) void scope.attempt(failures.dropRules, () => scope.connection.broker.setRules(none));
      },
    };
  },
});

/**
 * Whether a queue has rules by key that no TaskQueue wants. Nobody else removes them if it was the last TaskQueue of its
 * connection and was deleted while no operator ran, or if it has moved to another connection.
 */
function isLeft(queue: string, reading: DepthReading, { connection }: JobScope, deps: JobDeps): boolean {
  if (reading.waiting.has(queue) || !keyedQueues(reading).has(queue)) return false;
  const namesakes = deps.reflectors.taskQueues.group(namesakeGroup(queue));
  return namesakes.every(({ metadata: { namespace }, spec }) => {
    const state = deps.connections.get({ namespace, name: spec.connection });
    if (state.state === 'Ready') return state.connection.rulesPlace !== connection.rulesPlace;
    // A connection that does not work at the moment may lead here, and its workers go by the rules.
    return failureOf(state)?.reason === 'ConnectionNotFound';
  });
}

interface Tended {
  dueAtMs: number;
  hasWorkLeft: boolean;
  /** Since the last success. */
  failed: number;
}

class LinesTender {
  readonly #scope: JobScope;
  readonly #deps: JobDeps;
  readonly #queues = new Map<string, Tended>();

  constructor(scope: JobScope, deps: JobDeps) {
    [this.#scope, this.#deps] = [scope, deps];
  }

  see(reading: DepthReading): void {
    const wanted = this.#wantedIn(reading);
    for (const [queue, { hasWorkLeft }] of this.#queues) {
      // The last messages may have left the lines, and still be on their way to RabbitMQ.
      const isReturning = hasWorkLeft && !keyedQueues(reading).has(queue);
      if (!wanted.has(queue) && !isReturning) this.#queues.delete(queue);
    }
    for (const queue of wanted) this.#want(queue, reading.lines?.get(queue)?.unsorted);
    if (this.#queues.size > 0) this.#scope.runWithin(this.#nextInMs());
    const failing = [...this.#queues].flatMap(([queue, { failed }]) => (failed >= MANY_FAILURES ? queue : []));
    this.#scope.note(this.#deps.depths.untended, failing.length === 0 ? undefined : new Set(failing));
  }

  async run(): Promise<number> {
    const nowMs = this.#deps.timers.nowMs();
    const due = [...this.#queues].filter(([, { dueAtMs }]) => dueAtMs <= nowMs);
    const first = due.toSorted(([, one], [, other]) => one.dueAtMs - other.dueAtMs).slice(0, QUEUES_AT_ONCE);
    await Promise.all(first.map(([queue, tended]) => this.#tend(queue, tended)));
    return this.#nextInMs();
  }

  /** Users' own Celery workers would lose their messages to the lines, so only queues of WorkerPools are sorted. */
  #wantedIn(reading: DepthReading): ReadonlySet<string> {
    const [{ ref }, keyed] = [this.#scope.connection, keyedQueues(reading)];
    return new Set([
      ...[...keyed.keys()].filter((queueName) => isServedByPool(this.#deps.reflectors, { ref, queueName })),
      ...[...(reading.linedQueues ?? [])].filter((queue) => !keyed.has(queue)),
    ]);
  }

  #want(queue: string, unsorted = 0): void {
    const [tended, nowMs] = [this.#queues.get(queue), this.#deps.timers.nowMs()];
    if (tended === undefined) this.#queues.set(queue, { dueAtMs: nowMs, hasWorkLeft: false, failed: 0 });
    else if (unsorted > 0 && !tended.hasWorkLeft && tended.failed === 0) tended.dueAtMs = nowMs;
  }

  async #tend(queue: string, tended: Tended): Promise<void> {
    const [{ timers, log }, { broker, ref }] = [this.#deps, this.#scope.connection];
    const begunAtMs = timers.nowMs();
    try {
      const { hasWorkLeft, nextInMs = EVERY_MS } = await broker.tendLines(queue);
      const pauseMs = Math.min(LONGEST_PAUSE_MS, Math.max(1, timers.nowMs() - begunAtMs));
      const waitMs = hasWorkLeft ? pauseMs : Math.min(EVERY_MS, Math.max(SOONEST_MS, nextInMs));
      Object.assign(tended, { dueAtMs: timers.nowMs() + waitMs, hasWorkLeft, failed: 0 });
    } catch (err) {
      if (tended.failed === 0 && !this.#scope.hasEnded()) log.warn({ ...ref, queue, err }, failures.tend);
      Object.assign(tended, { dueAtMs: timers.nowMs() + EVERY_MS, failed: tended.failed + 1 });
    }
  }

  #nextInMs(): number {
    const dueAtMs = [...this.#queues.values()].reduce((first, each) => Math.min(first, each.dueAtMs), Infinity);
    return Math.max(0, dueAtMs - this.#deps.timers.nowMs());
  }
}
