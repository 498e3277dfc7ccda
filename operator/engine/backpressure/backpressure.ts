// Backpressure for the tasks of Workflows: keeps only a few messages waiting in each broker queue, and holds the other
// due tasks in the operator. That way runs share a queue fairly, and a wide map cannot block a short chain.
import { oldestWaitingSince, recordFlowReading, type QueueFlow } from '#core/queues/traffic/queue-flow.ts';
import type { KeyedQueueLoad } from '#core/runs/workflow/decide/backpressure.ts';
import type { Clock } from '../ports/run-ports.ts';
import type { Bid, RunUsage } from './bid.ts';
import { QueueLimiter } from './queue-limiter.ts';

/** While attempts are held back, capacity is rechecked at this interval, because workers come and go without notice. */
const recheckIntervalMs = 100;
/** How long permits stay reserved for a run that was notified of them. */
const reservationTtlMs = 250;

/** The priority of a task that names none: on Redis, Celery's messages without one are served first. */
export const defaultPriority = 9;

export interface BackpressureOptions {
  readonly clock: Clock;
  /**
   * The capacity of a queue, by its name on the wire: how many tasks its live workers can run at once. Undefined while
   * no worker is known.
   */
  readonly capacityOf: (queue: string) => number | undefined;
  /** Called with the runs that now have permits. Each of them should soon request its grants. */
  readonly onCapacity: (runs: readonly string[]) => void;
}

interface Wanted {
  readonly queueName: string;
  readonly part: RunUsage;
  readonly counts: ReadonlyMap<number, number>;
}

interface Leaving {
  readonly stillAhead: number;
  readonly endedAtMs?: number;
}

/**
 * Decides how many due attempts may be published now. Each engine has one instance for all its runs. A run calls
 * `request` and then `grant`; it is notified when permits become available later. Queues are identified by their names
 * on the wire.
 */
export class Backpressure {
  readonly #options: BackpressureOptions;
  readonly #queues = new Map<string, QueueLimiter>();
  readonly #runs = new Map<string, Map<string, RunUsage>>();
  readonly #teams = new Map<string, string>();
  /** By run and queue: the items of maps that wait to start until that queue has taken earlier results. */
  readonly #withheld = new Map<string, ReadonlyMap<string, number>>();
  readonly #unnotified = new Set<Bid>();
  readonly #backlogs = new QueueBacklogs();
  #keyedFacts: ReadonlyMap<string, KeyedQueueLoad> = new Map();
  #isAllocationScheduled = false;
  #cancelRecheck: (() => void) | undefined;
  #isClosed = false;

  constructor(options: BackpressureOptions) {
    this.#options = options;
  }

  /** Assigns a run to a team. Teams get equal parts of each queue. Runs without a team share one part. */
  assign(run: string, team: string): void {
    this.#teams.set(run, team);
  }

  /**
   * Sets how many attempts a run has due, by queue and then by priority (0 to 9, 9 first). This replaces what the run
   * wanted before. Nothing is granted yet.
   */
  request(run: string, wanted: ReadonlyMap<string, ReadonlyMap<number, number>>): void {
    for (const [queueName, part] of this.#runs.get(run) ?? []) {
      if (!wanted.has(queueName)) this.#replace({ queueName, part, counts: new Map() });
    }
    for (const [queueName, counts] of wanted) {
      this.#replace({ queueName, part: this.#partOf(run, queueName), counts });
    }
  }

  /** Sets a run's withheld items, by queue. They need no permits, but pools scale for them like for held attempts. */
  setWithheld(run: string, withheld: ReadonlyMap<string, number>): void {
    if (withheld.size === 0) this.#withheld.delete(run);
    else this.#withheld.set(run, withheld);
  }

  /**
   * Returns how many attempts the run may publish now, at most `maxCount`. They count as published unless their permits
   * are released.
   */
  grant(run: string, queueName: string, priority: number, maxCount: number): number {
    const part = this.#runs.get(run)?.get(queueName);
    const bid = part?.bids.get(priority);
    if (part === undefined || bid === undefined) return 0;
    return this.#queueOf(queueName).grant(bid, maxCount);
  }

  /** How many more messages all runs together may publish to a queue now. */
  publishCapacityOf(queueName: string): number {
    return (this.#queues.get(queueName) ?? new QueueLimiter()).publishCapacity(this.#now(queueName));
  }

  /** How many of the `count` messages that were just granted go to the front of the queue. */
  grantAhead(run: string, queueName: string, count: number): number {
    const part = this.#runs.get(run)?.get(queueName);
    if (part === undefined || count === 0) return 0;
    return this.#queueOf(queueName).grantAhead(part, count, this.#now(queueName));
  }

  /** Whether a granted message goes to the front of the queue, because all that waits there came during its delay. */
  grantAheadAfterDelay(run: string, queueName: string, delayMs = 0): boolean {
    if (delayMs === 0) return false;
    const now = this.#now(queueName);
    const newer = this.#backlogs.countIfAllNewer(queueName, now.nowMs - delayMs);
    return this.#queueOf(queueName).grantAheadOf(newer, this.#partOf(run, queueName), now);
  }

  /**
   * Releases the permits of attempts that were granted and not published, for example because the store refused the
   * write.
   */
  release(run: string, queueName: string, count: number): void {
    if (!this.#runs.has(run)) return;
    this.#change(run, queueName, -count);
    this.#allocateSoon();
  }

  /**
   * Sets what a run has in flight, by queue. Call it when the run is resumed, and whenever it was reloaded from the
   * store.
   */
  setInFlight(run: string, counts: ReadonlyMap<string, number>): void {
    for (const [queueName, part] of this.#runs.get(run) ?? []) {
      if (!counts.has(queueName)) this.#change(run, queueName, -part.inFlight);
    }
    for (const [queueName, count] of counts) {
      this.#change(run, queueName, count - this.#partOf(run, queueName).inFlight);
    }
  }

  /**
   * Records that workers finished tasks of the run. As many messages may then wait as workers finished recently, if
   * that exceeds the normal limit. `stillAhead` is how many of the run's other tasks in flight were expedited.
   */
  recordEnded(run: string, queueName: string, count: number, stillAhead = 0): void {
    const now = this.#now(queueName);
    const ended = this.#removeInFlight(run, queueName, count, { stillAhead, endedAtMs: now.nowMs });
    if (ended > 0) this.#queueOf(queueName).recordEnded(this.#partOf(run, queueName), ended, now);
  }

  /**
   * Records that messages of the run were withdrawn or lost. This frees capacity for others, but does not count as
   * throughput.
   */
  recordRemoved(run: string, queueName: string, count: number, stillAhead = 0): void {
    this.#removeInFlight(run, queueName, count, { stillAhead });
  }

  /** Records a reading of the broker: the messages in a queue that no worker has claimed and that wait for no key. */
  recordWaiting(queueName: string, waiting: number): void {
    this.#queues.get(queueName)?.recordWaiting(waiting);
  }

  /** Records the same reading for all queues, with the number of messages that workers have ever claimed from each. */
  recordBacklogs(waiting: ReadonlyMap<string, number>, takenEver: ReadonlyMap<string, number> | undefined): void {
    this.#backlogs.record(waiting, takenEver, this.#options.clock.nowMs());
  }

  /** Sets the facts about all keyed queues (`perKey` or `unique`). */
  setKeyedQueues(keyedFacts: ReadonlyMap<string, KeyedQueueLoad>): void {
    for (const name of new Set([...this.#keyedFacts.keys(), ...keyedFacts.keys()])) {
      const queue = this.#queues.get(name);
      if (queue !== undefined) queue.keyedLoad = keyedFacts.get(name);
    }
    this.#keyedFacts = keyedFacts;
  }

  /** Forgets a run that has ended or may publish nothing more. */
  drop(run: string): void {
    this.#teams.delete(run);
    this.#withheld.delete(run);
    const parts = this.#runs.get(run);
    if (parts === undefined) return;
    this.#runs.delete(run);
    for (const [queueName, part] of parts) {
      const queue = this.#queueOf(queueName);
      queue.drop(part);
      if (queue.isIdle) this.#queues.delete(queueName);
    }
    this.#allocateSoon();
  }

  /** Due attempts that are held back and withheld items, by queue. Queues without any are left out. */
  heldBack(): ReadonlyMap<string, number> {
    const counts = new Map([...this.#queues].map(([name, { held }]) => [name, held]));
    for (const withheld of this.#withheld.values())
      for (const [name, count] of withheld) counts.set(name, (counts.get(name) ?? 0) + count);
    return new Map([...counts].filter(([, count]) => count > 0));
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelRecheck?.();
    this.#unnotified.clear();
  }

  #replace({ queueName, part, counts }: Wanted): void {
    const { bids } = part;
    const queue = this.#queueOf(queueName);
    for (const [priority, bid] of bids) {
      if (counts.has(priority)) continue;
      queue.request(bid, 0);
      bids.delete(priority);
    }
    for (const [priority, wanted] of counts) queue.request(bidOf(part, priority), wanted);
    this.#allocate(queueName, queue);
  }

  #allocate(name: string, queue: QueueLimiter): void {
    for (const bid of queue.allocate(this.#now(name))) this.#unnotified.add(bid);
    if (queue.isWatched) this.#scheduleRecheck();
    if (this.#unnotified.size > 0) this.#allocateSoon();
  }

  /**
   * Reserves permits and notifies the runs, once for everything that happens in this tick. A run that has already taken
   * its permits is not notified.
   */
  #allocateSoon(): void {
    if (this.#isAllocationScheduled || this.#isClosed) return;
    this.#isAllocationScheduled = true;
    this.#options.clock.soon(() => {
      for (const [name, queue] of this.#queues) if (queue.isWatched) this.#allocate(name, queue);
      this.#isAllocationScheduled = false;
      const runs = new Set([...this.#unnotified].flatMap(({ part, allotted }) => (allotted > 0 ? [part.run] : [])));
      this.#unnotified.clear();
      if (runs.size > 0 && !this.#isClosed) this.#options.onCapacity([...runs]);
    });
  }

  #scheduleRecheck(): void {
    if (this.#cancelRecheck !== undefined || this.#isClosed) return;
    this.#cancelRecheck = this.#options.clock.after(recheckIntervalMs, () => {
      this.#cancelRecheck = undefined;
      const beforeMs = this.#options.clock.nowMs() - reservationTtlMs;
      for (const [name, queue] of this.#queues) {
        queue.reclaim(beforeMs, this.#unnotified);
        this.#allocate(name, queue);
      }
    });
  }

  /** Removes up to `count` messages from what is in flight, and returns how many were removed. */
  #removeInFlight(run: string, queueName: string, count: number, { stillAhead, endedAtMs }: Leaving): number {
    const part = this.#runs.get(run)?.get(queueName);
    if (part === undefined) return 0;
    const removed = Math.min(count, part.inFlight);
    this.#queueOf(queueName).change(part, -removed, stillAhead, endedAtMs);
    this.#allocateSoon();
    return removed;
  }

  #change(run: string, queueName: string, inFlight: number): void {
    this.#queueOf(queueName).change(this.#partOf(run, queueName), inFlight);
  }

  #now(queueName: string): { readonly slots: number | undefined; readonly nowMs: number } {
    const { capacityOf, clock } = this.#options;
    return { slots: capacityOf(queueName), nowMs: clock.nowMs() };
  }

  #queueOf(name: string): QueueLimiter {
    const queue =
      this.#queues.get(name) ?? Object.assign(new QueueLimiter(), { keyedLoad: this.#keyedFacts.get(name) });
    this.#queues.set(name, queue);
    return queue;
  }

  #partOf(run: string, queueName: string): RunUsage {
    const parts = this.#runs.get(run) ?? new Map<string, RunUsage>();
    const part = parts.get(queueName) ?? this.#queueOf(queueName).partOf(run, this.#teams.get(run) ?? '');
    this.#runs.set(run, parts.set(queueName, part));
    return part;
  }
}

function bidOf(part: RunUsage, priority: number): Bid {
  const bid = part.bids.get(priority) ?? { part, priority, wanted: 0, allotted: 0, allottedAtMs: 0 };
  part.bids.set(priority, bid);
  return bid;
}

/**
 * The queues in which messages waited at the last reading of the broker: how many, and for how long. A step whose
 * countdown or backoff began before all of them arrived may go ahead of them, as it would in Celery.
 */
class QueueBacklogs {
  #queues = new Map<string, { readonly waiting: number; readonly flow: QueueFlow }>();

  /** `takenEver` is the cumulative number of messages that workers have claimed from each queue. */
  record(depths: ReadonlyMap<string, number>, takenEver: ReadonlyMap<string, number> | undefined, atMs: number): void {
    const before = this.#queues;
    this.#queues = new Map();
    for (const [queue, waiting] of depths) {
      const taken = takenEver?.get(queue);
      if (waiting === 0 || taken === undefined) continue;
      this.#queues.set(queue, { waiting, flow: recordFlowReading(before.get(queue)?.flow, { atMs, waiting, taken }) });
    }
  }

  /** How many messages wait in a queue, if all of them arrived after `sinceMs`. Otherwise 0. */
  countIfAllNewer(queue: string, sinceMs: number): number {
    const backlog = this.#queues.get(queue);
    return backlog !== undefined && (oldestWaitingSince(backlog.flow) ?? Infinity) > sinceMs ? backlog.waiting : 0;
  }
}
