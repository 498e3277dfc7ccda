// Backpressure for one queue. It tracks how many messages wait there, and divides the free capacity among the runs as
// permits to publish: by priority, then fairly by team and run. Narrow runs, such as chains, may go ahead of wide ones
// in the queue.
import {
  maxExpeditedMessages,
  allowedUnclaimed,
  keyedPublishCapacityOf,
  publishCapacityOf,
  maxExpeditedSlots,
  type KeyedQueueLoad,
  type BackpressureFacts,
} from '#core/runs/workflow/decide/backpressure.ts';
import { heldBy, type Bid, type RunUsage, type Team } from './bid.ts';
import { SlidingWindowCounter } from './sliding-window-counter.ts';
import { TaskDurations } from './task-durations.ts';
import { FairScheduler } from './fair-scheduler.ts';

/** All priorities, the most urgent first. */
const priorities = [9, 8, 7, 6, 5, 4, 3, 2, 1, 0] as const;

/**
 * Maximum number of waiting messages from other senders that this engine's runs may overtake. It also allows for a late
 * reading of the broker.
 */
const MAX_FOREIGN_MESSAGES = 16;
/** In a queue with `perKey`, more waiting tasks without a key than this are assumed to come from a wide run. */
const FEW_KEYLESS = 16;

/** A queue's tasks count as long if fewer of them end within this time than are waiting in the queue. */
const SLOW_MS = 1_000;

/** An expedited message of this age has been claimed, unless every worker is busy with long tasks. */
const YOUNG_MS = 1_000;

/**
 * With only one worker slot, none can be kept free for ordinary messages. Instead, one ordinary task runs after this
 * many consecutive expedited ones.
 */
const MAX_CONSECUTIVE = 3;

interface Now {
  readonly slots: number | undefined;
  readonly nowMs: number;
}

/** The backpressure state of one queue: how full it is, which runs wait, and which is served next. */
export class QueueLimiter {
  readonly #schedulers = new Map<number, FairScheduler>();
  readonly #teams = new Map<string, Team>();
  readonly #ended = new SlidingWindowCounter();
  readonly #endedLately = new SlidingWindowCounter(SLOW_MS);
  readonly #expedited = new ExpeditedMessages();
  readonly #durations = new TaskDurations();
  /** The bids with reserved permits, in the order in which they got them. */
  readonly #reservedBids = new Set<Bid>();
  #allotted = 0;
  #inFlight = 0;
  #held = 0;
  /**
   * In this order: unclaimed messages at the last reading of the broker; attempts granted since that reading; attempts
   * granted between the reading before it and that one.
   */
  #waiting: number | undefined;
  #grantedSince = 0;
  #grantedBefore = 0;
  /** How many tasks were running at the last reading, if messages were waiting then. */
  #runningAtLastReading = Infinity;
  /** Present for a queue with `perKey` or `unique`. */
  keyedLoad: KeyedQueueLoad | undefined;

  /** Attempts of all runs that are due and not granted. */
  get held(): number {
    return this.#held;
  }

  /** Whether no run uses this queue. */
  get isIdle(): boolean {
    return this.#teams.size === 0;
  }

  /** Whether any run waits for permits, or has reserved permits that it has not taken. */
  get isWatched(): boolean {
    return this.#held > 0;
  }

  /** Creates the usage record of a run in this team. */
  partOf(run: string, teamName: string): RunUsage {
    const team = this.#teams.get(teamName) ?? { name: teamName, held: 0, runs: 0, busyRuns: 0 };
    this.#teams.set(teamName, team);
    team.runs += 1;
    return { run, team, bids: new Map(), inFlight: 0, allotted: 0, recentlyEnded: new SlidingWindowCounter(SLOW_MS) };
  }

  /** Forgets a run, with what it wants and has in flight. */
  drop(part: RunUsage): void {
    for (const bid of part.bids.values()) this.request(bid, 0);
    this.change(part, -part.inFlight);
    part.team.runs -= 1;
    if (part.team.runs === 0) this.#teams.delete(part.team.name);
  }

  request(bid: Bid, wanted: number): void {
    this.#held += wanted - bid.wanted;
    bid.wanted = wanted;
    if (bid.allotted > wanted) this.#setReserved(bid, wanted);
    const scheduler = this.#schedulerOf(bid.priority);
    if (bid.wanted > bid.allotted) scheduler.join(bid);
    else scheduler.leave(bid);
  }

  /** Grants the run its reserved permits, at most `maxCount`. */
  grant(bid: Bid, maxCount: number): number {
    const granted = Math.min(bid.allotted, maxCount);
    this.#setReserved(bid, bid.allotted - granted);
    bid.wanted -= granted;
    this.#held -= granted;
    this.change(bid.part, granted);
    this.#grantedSince += granted;
    return granted;
  }

  /** How many of the `count` messages that were just granted go to the front of the queue. */
  grantAhead(part: RunUsage, count: number, { slots, nowMs }: Now): number {
    // In a keyed queue, an expedited message would overtake earlier messages with the same key.
    if (this.keyedLoad !== undefined) return 0;
    const facts = this.#facts({ slots, nowMs });
    const hasForeignMessages = (this.#waiting ?? 0) > this.#inFlight + facts.recentlyEnded + MAX_FOREIGN_MESSAGES;
    const mayGo = !hasForeignMessages && this.#mayExpedite(part, { slots, nowMs });
    return this.#expedite(part, mayGo ? count : 0, { slots, nowMs });
  }

  /**
   * Whether a granted message goes ahead of `newer` waiting messages. It does only if other senders have sent some of
   * them, because `grantAhead` keeps the order among runs fair.
   */
  grantAheadOf(newer: number, part: RunUsage, now: Now): boolean {
    const hasForeignMessages = newer >= this.#inFlight + this.#ended.sum(now.nowMs);
    return hasForeignMessages && this.keyedLoad === undefined && this.#expedite(part, 1, now) > 0;
  }

  #expedite(part: RunUsage, count: number, { slots, nowMs }: Now): number {
    const ahead =
      count && Math.min(count, this.#expedited.allowanceFor(part.inFlight === 1, this.#usableSlots(slots), nowMs));
    this.#expedited.add(part, ahead, nowMs);
    this.#durations.moveAhead(part, ahead);
    this.#durations.begin(this.#usableSlots(slots), nowMs);
    return ahead;
  }

  /**
   * Adjusts the number of a run's messages in the queue or at workers. At most `stillAhead` of them were expedited.
   * `endedAtMs` is set if there are fewer because workers have finished them.
   */
  change(part: RunUsage, by: number, stillAhead = Infinity, endedAtMs?: number): void {
    const inFlight = Math.max(0, part.inFlight + by);
    if (by > 0) this.#durations.add(part, by);
    else if (inFlight < part.inFlight) this.#durations.remove(part, part.inFlight - inFlight, endedAtMs);
    this.#inFlight += inFlight - part.inFlight;
    this.#hold(part, { inFlight, allotted: part.allotted });
    if (by < 0) this.#expedited.end(part, -by, Math.min(inFlight, stillAhead));
  }

  /** Records that workers have just finished `count` tasks. They will soon claim as many again. */
  recordEnded(part: RunUsage, count: number, { slots, nowMs }: Now): void {
    this.#durations.begin(this.#usableSlots(slots), nowMs);
    this.#ended.add(count, nowMs);
    this.#endedLately.add(count, nowMs);
    part.recentlyEnded.add(count, nowMs);
  }

  /** Records a reading of the broker. It may or may not include what was granted while the reading was in progress. */
  recordWaiting(waiting: number): void {
    this.#waiting = waiting;
    this.#runningAtLastReading = waiting === 0 ? Infinity : Math.max(1, this.#inFlight - waiting);
    this.#grantedBefore = this.#grantedSince;
    this.#grantedSince = 0;
  }

  publishCapacity(now: Now): number {
    return publishCapacityOf(this.#facts(now));
  }

  /** Reserves the free capacity for the runs that are served next, and returns their bids. */
  allocate({ slots, nowMs }: Now): readonly Bid[] {
    this.#durations.begin(this.#usableSlots(slots), nowMs);
    if (this.#held === 0) return [];
    const allocated: Bid[] = [];
    const capacity = (): number => this.publishCapacity({ slots, nowMs }) - this.#allotted;
    const open = priorities
      .flatMap((priority) => this.#schedulers.get(priority) ?? [])
      .filter((scheduler) => !scheduler.isEmpty);
    if (this.keyedLoad !== undefined) return this.#allocateKeyed(open, this.keyedLoad, { slots, nowMs });
    for (const scheduler of open) {
      const permits = capacity();
      if (permits <= 0) break;
      for (const [bid, permitCount] of scheduler.distribute(permits))
        allocated.push(this.#reserve(bid, permitCount, nowMs));
    }
    // Narrow runs need not wait until a wide one frees capacity. While nobody takes messages, as when all workers have
    // long tasks, only a fixed number may exceed the limit, however many runs there are.
    const maxCount = maxExpeditedMessages(slots);
    const expeditedPermits = Math.min(
      this.#expedited.allowanceFor(true, this.#usableSlots(slots), nowMs) - this.#allotted,
      capacity() + maxCount,
    );
    const urgent = expeditedPermits > 0 ? open.find(({ isEmpty }) => !isEmpty) : undefined;
    const mayGoAhead = (part: RunUsage): boolean =>
      this.#expedited.allowanceFor(part.inFlight === 0, this.#usableSlots(slots), nowMs) > 0 &&
      this.#mayExpedite(part, { slots, nowMs });
    for (const [bid, permitCount] of urgent?.distribute(expeditedPermits, mayGoAhead) ?? [])
      allocated.push(this.#reserve(bid, permitCount, nowMs));
    return allocated;
  }

  /**
   * Reclaims the permits that were reserved by `beforeMs` and not taken. Such a run is skipped until it requests again.
   * A run that has not been notified of its permits keeps them, because it has no reason to request.
   */
  reclaim(beforeMs: number, unnotified: ReadonlySet<Bid>): void {
    for (const bid of this.#reservedBids) {
      // Bids are in the order in which they got permits, so all further ones are newer.
      if (bid.allottedAtMs > beforeMs) break;
      if (unnotified.has(bid)) continue;
      this.#setReserved(bid, 0);
      this.#schedulerOf(bid.priority).leave(bid);
    }
  }

  /**
   * When no more messages may be parked, each run still has a usual window of its own, while workers lack tasks that can
   * begin.
   */
  #allocateKeyed(open: readonly FairScheduler[], keyedFacts: KeyedQueueLoad, now: Now): readonly Bid[] {
    const allocated: Bid[] = [];
    const facts: BackpressureFacts = this.#facts(now);
    const distribute = (capacity: number, mayHave?: (part: RunUsage) => boolean): void => {
      for (const scheduler of open) {
        if (capacity <= this.#allotted) return;
        for (const [bid, permits] of scheduler.distribute(capacity - this.#allotted, mayHave))
          allocated.push(this.#reserve(bid, permits, now.nowMs));
      }
    };
    const known = { ...keyedFacts, unsorted: keyedFacts.unsorted + this.#grantedSince + this.#grantedBefore };
    // A wide run without keys gains nothing from round-robin by key, and would block all other tasks without a key.
    distribute(
      keyedPublishCapacityOf(facts, keyedFacts.keyless > FEW_KEYLESS ? { ...known, isRoundRobin: false } : known),
    );
    const normalLimit = (now.slots ?? 0) + allowedUnclaimed(facts);
    const hasLittle = (part: RunUsage): boolean => heldBy(part) < normalLimit;
    distribute(Math.max(publishCapacityOf(facts), keyedPublishCapacityOf(facts, known)), hasLittle);
    return allocated;
  }

  /**
   * The worker slots that this queue really gets. Its limits, or other queues of the same pools, may leave it only a
   * few. If half of all slots could then be expedited, the messages behind would never start.
   */
  #usableSlots(slots = 0): number {
    return Math.min(slots, this.#runningAtLastReading);
  }

  #facts({ slots, nowMs }: Now): BackpressureFacts {
    const maxWaiting =
      this.#waiting === undefined ? undefined : this.#waiting + this.#grantedSince + this.#grantedBefore;
    return { slots, inFlight: this.#inFlight, recentlyEnded: this.#ended.sum(nowMs), maxWaiting };
  }

  /**
   * Whether a run may be expedited: it holds little compared with others, or its tasks are short and theirs are long.
   * Among runs with equally long tasks none qualifies by duration: it would stay at the front, and get more than its
   * fair part.
   */
  #mayExpedite(part: RunUsage, { slots = 0, nowMs }: Now): boolean {
    const { team, inFlight } = part;
    const busyTeams = [...this.#teams.values()].filter(({ held }) => held > 0);
    const ofTeams = busyTeams.reduce((sum, { held }) => sum + held, 0) / busyTeams.length;
    if (heldBy(part) < team.held / team.busyRuns / 2 || team.held < ofTeams / 2) return true;
    const endedOfOthers = this.#endedLately.sum(nowMs) - part.recentlyEnded.sum(nowMs);
    return this.#inFlight - inFlight > slots + endedOfOthers && this.#durations.mayBeShort(part, nowMs);
  }

  #hold(part: RunUsage, { inFlight, allotted }: Pick<RunUsage, 'inFlight' | 'allotted'>): void {
    const before = heldBy(part);
    Object.assign(part, { inFlight, allotted });
    const after = heldBy(part);
    part.team.held += after - before;
    part.team.busyRuns += Number(after > 0) - Number(before > 0);
  }

  #reserve(bid: Bid, permitCount: number, nowMs: number): Bid {
    this.#setReserved(bid, bid.allotted + permitCount, nowMs);
    if (bid.allotted === bid.wanted) this.#schedulerOf(bid.priority).leave(bid);
    return bid;
  }

  #setReserved(bid: Bid, permits: number, nowMs?: number): void {
    this.#allotted += permits - bid.allotted;
    this.#hold(bid.part, { inFlight: bid.part.inFlight, allotted: bid.part.allotted + permits - bid.allotted });
    bid.allotted = permits;
    if (nowMs !== undefined) {
      bid.allottedAtMs = nowMs;
      this.#reservedBids.delete(bid);
    }
    if (permits === 0) this.#reservedBids.delete(bid);
    else this.#reservedBids.add(bid);
  }

  #schedulerOf(priority: number): FairScheduler {
    const scheduler = this.#schedulers.get(priority) ?? new FairScheduler();
    this.#schedulers.set(priority, scheduler);
    return scheduler;
  }
}

interface ExpeditedMessage {
  readonly part: RunUsage;
  readonly atMs: number;
}

/**
 * The next task of a narrow run, such as a chain, may go to the front of a queue that a wide run has filled. This
 * counts the expedited messages of one queue whose tasks have not ended, so that they cannot starve the messages behind
 * them.
 */
class ExpeditedMessages {
  /** The oldest first. */
  #messages: ExpeditedMessage[] = [];
  /** How many messages were expedited since an ordinary task last ended. */
  #consecutive = 0;

  /**
   * How many more messages may be expedited. Together they never fill all worker slots: otherwise, under steady load,
   * each task that ends would be followed by an expedited one, and the messages behind would wait forever. `isSingle`
   * means that the run has no other task in flight, as in a chain.
   */
  allowanceFor(isSingle: boolean, slots: number | undefined, nowMs: number): number {
    if (slots === 1 && this.#consecutive >= MAX_CONSECUTIVE) return 0;
    const young = this.#messages.filter(({ atMs }) => nowMs - atMs < YOUNG_MS).length;
    const free = maxExpeditedSlots(slots, isSingle) - this.#messages.length;
    return Math.max(0, Math.min(free, maxExpeditedMessages(slots) - young));
  }

  add(part: RunUsage, count: number, atMs: number): void {
    for (let at = 0; at < count; at += 1) this.#messages.push({ part, atMs });
    this.#consecutive += count;
  }

  /**
   * Records that `count` tasks of a run have ended, and that at most `stillAhead` of its remaining ones were expedited.
   */
  end(part: RunUsage, count: number, stillAhead: number): void {
    let ended = Math.max(0, this.#messages.filter((message) => message.part === part).length - stillAhead);
    if (count > ended) this.#consecutive = 0;
    if (ended > 0) this.#messages = this.#messages.filter((message) => message.part !== part || (ended -= 1) < 0);
  }
}
