// One run's side of backpressure. It tells the engine's limiter what the run has in flight, and obtains permits, each
// the right to publish one message, for the run's due attempts.
import type { Plan } from '#core/runs/canvas/plan.ts';
import type { Decision } from '#core/runs/workflow/decide/decide.ts';
import { forEachTaskSlot } from '#core/runs/workflow/state/layout.ts';
import type { RunState } from '#core/runs/workflow/state/run-state.ts';
import { isInFlight, slotStateAt } from '#core/runs/workflow/state/slots.ts';
import type { Route } from '../ports/route.ts';
import type { DueAttempt, DueAttempts } from './due-attempts.ts';
import type { Backpressure } from './backpressure.ts';

type QueueOf = (slot: number) => string | undefined;

/** The permits for one queue and priority that a pass has not used yet, and how many of them are expedited. */
interface Grant {
  left: number;
  ahead: number;
}

/** The permits of one run. */
export class RunPermits {
  /** The queues of the last pass that was granted any permits. */
  lastQueues: readonly string[] = [];
  readonly #uid: string;
  readonly #backpressure: Backpressure;
  /** Granted permits whose messages wait for texts from the store, by priority and queue. */
  #kept = new Map<string, number>();
  /** The queue of each expedited attempt in flight, by its state slot. */
  readonly #expedited = new Map<number, string>();

  constructor(uid: string, backpressure: Backpressure) {
    this.#uid = uid;
    this.#backpressure = backpressure;
  }

  /** Recounts what is in flight, after the run was resumed or reloaded. */
  count(plan: Plan, { slots, maps }: RunState, queueOf: QueueOf): void {
    const counts = new Map<string, number>();
    forEachTaskSlot(plan, maps, (_step, _member, at) => {
      const queue = isInFlight(slotStateAt(slots, at)) ? queueOf(at) : undefined;
      if (queue === undefined) this.#expedited.delete(at);
      else counts.set(queue, (counts.get(queue) ?? 0) + 1);
    });
    this.#kept.clear();
    this.#backpressure.setInFlight(this.#uid, counts);
  }

  /**
   * Releases the permits of the attempts that a decision ended. Those that no worker finished do not count as
   * throughput.
   */
  releaseEnded({ landed, unanswered }: Pick<Decision, 'landed' | 'unanswered'>, queueOf: QueueOf): void {
    const ended = new Map<string, number>();
    const removed = new Map<string, number>();
    for (const at of landed) {
      this.#expedited.delete(at);
      const queue = queueOf(at);
      const counts = unanswered.has(at) ? removed : ended;
      if (queue !== undefined) counts.set(queue, (counts.get(queue) ?? 0) + 1);
    }
    const aheadIn = (queue: string): number => [...this.#expedited.values()].filter((each) => each === queue).length;
    for (const [queue, count] of ended) this.#backpressure.recordEnded(this.#uid, queue, count, aheadIn(queue));
    for (const [queue, count] of removed) this.#backpressure.recordRemoved(this.#uid, queue, count, aheadIn(queue));
  }

  /** Acquires permits, and returns the due attempts that may be published now, at most `maxCount`. */
  granted(due: Pick<DueAttempts, 'counts' | 'withheld' | 'list'>, maxCount: number): readonly DueAttempt[] {
    const permits = this.#kept;
    this.#kept = new Map();
    this.#backpressure.request(this.#uid, withoutPermitted(due.counts, permits));
    this.#backpressure.setWithheld(this.#uid, due.withheld);
    const grants = this.#grant(due.counts, permits, maxCount);
    const granted = due
      .list((dueClass) => grants.get(keyOf(dueClass)))
      .map((attempt) => (this.#goesFirst(attempt, grants.get(keyOf(attempt))) ? this.#expedite(attempt) : attempt));
    for (const [key, { left }] of grants) permits.set(key, (permits.get(key) ?? 0) + left);
    this.#release(permits);
    this.#recordQueues(granted);
    return granted;
  }

  /**
   * Keeps the permits of granted attempts for the next pass. They are published as soon as the texts that they need
   * have been fetched.
   */
  keep(attempts: Iterable<DueAttempt>): void {
    for (const attempt of attempts) {
      this.#expedited.delete(attempt.at);
      const key = keyOf(attempt);
      this.#kept.set(key, (this.#kept.get(key) ?? 0) + 1);
    }
  }

  /** Releases the kept permits, because the texts will not arrive soon. */
  releaseKept(): void {
    this.#release(this.#kept);
    this.#kept.clear();
  }

  /** Releases the permits of attempts that were granted and not published. */
  releaseUnused(attempts: Iterable<DueAttempt>): void {
    for (const { at, route } of attempts) {
      this.#expedited.delete(at);
      this.#backpressure.release(this.#uid, route.queue, 1);
    }
  }

  drop(): void {
    this.#backpressure.drop(this.#uid);
  }

  #recordQueues(granted: readonly DueAttempt[]): void {
    if (granted.length > 0) this.lastQueues = [...new Set(granted.map(({ route }) => route.queue))];
  }

  #goesFirst({ delayMs, route }: DueAttempt, grant: Grant | undefined): boolean {
    if (grant !== undefined && (grant.ahead -= 1) >= 0) return true;
    return this.#backpressure.grantAheadAfterDelay(this.#uid, route.queue, delayMs);
  }

  #expedite(attempt: DueAttempt): DueAttempt {
    this.#expedited.set(attempt.at, attempt.route.queue);
    return { ...attempt, goesFirst: true };
  }

  /** Grants at most `maxCount` permits, the most urgent first. It takes those in `kept` before it acquires new ones. */
  #grant(counts: DueAttempts['counts'], kept: Map<string, number>, maxCount: number): ReadonlyMap<string, Grant> {
    const wanted = [...counts].flatMap(([queue, ofQueue]) =>
      [...ofQueue.keys()].map((priority) => ({ route: { queue }, priority })),
    );
    const grants = new Map<string, Grant>();
    let left = maxCount;
    for (const each of wanted.sort((a, b) => b.priority - a.priority)) {
      const { queue } = each.route;
      const key = keyOf(each);
      const reused = Math.min(left, kept.get(key) ?? 0);
      if (reused > 0) kept.set(key, (kept.get(key) ?? 0) - reused);
      if (left === 0) break;
      const count = this.#backpressure.grant(this.#uid, queue, each.priority, left - reused);
      grants.set(key, { left: reused + count, ahead: this.#backpressure.grantAhead(this.#uid, queue, count) });
      left -= reused + count;
    }
    return grants;
  }

  #release(permits: ReadonlyMap<string, number>): void {
    for (const [key, left] of permits) {
      if (left > 0) this.#backpressure.release(this.#uid, key.slice(key.indexOf('/') + 1), left);
    }
  }
}

function keyOf({ route, priority }: { readonly route: Pick<Route, 'queue'>; readonly priority: number }): string {
  return `${priority}/${route.queue}`;
}

/** The due attempts by queue and priority, excluding those that already have a permit. */
function withoutPermitted(counts: DueAttempts['counts'], permits: ReadonlyMap<string, number>): DueAttempts['counts'] {
  if (permits.size === 0) return counts;
  const less = (queue: string, priority: number, count: number): number =>
    Math.max(0, count - (permits.get(`${priority}/${queue}`) ?? 0));
  return new Map(
    [...counts].map(([queue, byPriority]) => [
      queue,
      new Map([...byPriority].map(([priority, count]) => [priority, less(queue, priority, count)])),
    ]),
  );
}
