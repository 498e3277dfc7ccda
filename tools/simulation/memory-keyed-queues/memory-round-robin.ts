// An in-memory port of `round-robin.lua` for the simulation. It serves the keys of a keyed queue round-robin, and
// enforces the concurrency and rate limit of each key. Change it together with the Lua, which explains the design.
import { burstOf } from '#core/queues/traffic/traffic-rules.ts';
import { dueIn, RANK, rankOf, type ParkedEntry, type KeyQueueContext } from './key-queue-state.ts';
import { noKey } from './read-message.ts';
import { firstEntry, lowerScore, type RoundRobinEntry, type RoundRobinSet } from './round-robin-entries.ts';

const permitCheckIntervalMs = 200;

/** The permit of a message that a worker holds, with the score that the message had in its per-key queue. */
export interface Permit {
  readonly entry: ParkedEntry;
  readonly score: number;
  readonly startMs: number;
  readonly worker: string;
  readonly tag: string;
}

const attemptOf = ({ id, retries }: Pick<ParkedEntry, 'id' | 'retries'>): string => `${id}.${retries}`;

export class MemoryRoundRobin {
  readonly #context: KeyQueueContext;
  readonly #keyQueues = new Map<string, Map<ParkedEntry, number>>();
  readonly #newcomers: RoundRobinSet = new Map();
  readonly #rotation: RoundRobinSet = new Map();
  readonly #full: RoundRobinSet = new Map();
  readonly #later: RoundRobinSet = new Map();
  readonly #startedMs = new Map<string, number>();
  readonly #permits = new Set<Permit>();
  readonly #taken = new Map<string, Permit>();
  readonly #checkedMs = new Map<string, number>();
  readonly #workersToCheck = new Set<string>();
  /** The sequence number at which the current round ends, by priority rank. */
  readonly #roundEnds = new Map<number, number>();
  #passed: RoundRobinEntry[] = [];
  #passedWithoutKey = 0;
  #limits = '';
  #number = 0;

  constructor(context: KeyQueueContext) {
    this.#context = context;
  }

  get isEmpty(): boolean {
    return this.#keyQueues.size + this.#permits.size + this.#taken.size + this.#full.size === 0;
  }

  get fullKeys(): number {
    return this.#full.size;
  }

  get nextAtMs(): number {
    return Math.min(...this.#later.values());
  }

  get nextEntry(): ParkedEntry | undefined {
    const next = this.nextKey();
    return next && this.entriesOf(next.key)[0]?.[0];
  }

  nextNumber(): number {
    return (this.#number += 1);
  }

  entriesOf(key: string): readonly (readonly [ParkedEntry, number])[] {
    const keyQueue = [...(this.#keyQueues.get(key) ?? [])];
    return keyQueue.sort(([one, first], [other, second]) => first - second || (one.mark < other.mark ? -1 : 1));
  }

  enqueue(entry: ParkedEntry, score: number, isBack = false): void {
    const { key } = entry;
    const first = this.entriesOf(key)[0]?.[1] ?? Infinity;
    this.#keyQueues.set(key, (this.#keyQueues.get(key) ?? new Map<ParkedEntry, number>()).set(entry, score));
    if (isBack) {
      this.#rotation.delete(key);
      lowerScore(this.#newcomers, key, rankOf(Math.min(score, first)) * RANK);
    } else if (rankOf(score) < rankOf(first))
      this.#scheduleKey(this.#rotation.has(key) ? this.#rotation : this.#newcomers, key, score);
  }

  dequeue(entry: ParkedEntry): void {
    const keyQueue = this.#keyQueues.get(entry.key);
    if (keyQueue?.delete(entry) === true && keyQueue.size === 0) this.#keyQueues.delete(entry.key);
  }

  removeKeyIfEmpty(key: string): void {
    if (this.#keyQueues.has(key)) return;
    for (const keys of [this.#newcomers, this.#rotation, this.#full, this.#later]) keys.delete(key);
  }

  /** Returns the former permit of a message that was requeued from a worker. */
  permitIfRequeued(message: Pick<ParkedEntry, 'id' | 'retries'>): Permit | undefined {
    const permit = this.#taken.get(attemptOf(message));
    if (permit === undefined || this.#context.isHeld(permit.tag)) return undefined;
    this.#workersToCheck.add(permit.worker);
    return permit;
  }

  refundStart(key: string, startMs: number): void {
    const everyMs = this.#context.rules()?.everyMs;
    if (everyMs === undefined || this.#startedMs.get(key) !== startMs) return;
    this.#startedMs.set(key, startMs - everyMs);
    if (this.#later.has(key)) this.#later.set(key, 0);
  }

  /** Releases the permits whose messages are no longer in flight, and calls `onReleased` for each. */
  releasePermits(claimingWorker: string | undefined, onReleased: (permit: Permit) => void): void {
    if (claimingWorker !== undefined) this.#workersToCheck.add(claimingWorker);
    for (const worker of this.#workersToCheck) this.#checkPermits(worker, onReleased);
    this.#workersToCheck.clear();
    for (const worker of dueIn(this.#checkedMs, this.#context.nowMs() - permitCheckIntervalMs))
      this.#checkPermits(worker, onReleased);
  }

  scheduleDueKeys(): void {
    const { maxInFlight, everyMs } = this.#context.rules() ?? {};
    const nowMs = this.#context.nowMs();
    if (this.#limits !== `${maxInFlight} ${everyMs}`) {
      for (const key of [...this.#later.keys(), ...this.#full.keys()]) this.#later.set(key, 0);
      this.#full.clear();
      this.#limits = `${maxInFlight} ${everyMs}`;
    }
    for (const key of dueIn(this.#later, nowMs)) {
      this.#later.delete(key);
      this.#rescheduleKey(key);
    }
    const forgottenMs = everyMs === undefined ? Infinity : nowMs - burstOf(everyMs) * everyMs;
    for (const key of dueIn(this.#startedMs, forgottenMs)) this.#startedMs.delete(key);
  }

  /**
   * Takes the first message of the next key out of its per-key queue, and gives it a permit. Call `finish` after the
   * last one of a claim.
   */
  takeNext(claimant: Pick<Permit, 'worker' | 'tag'>, mayRun: (text: string) => boolean): ParkedEntry | undefined {
    for (let next = this.nextKey(); next !== undefined; next = this.nextKey()) {
      next.seats.delete(next.key);
      const [first, second] = this.entriesOf(next.key).slice(next.key === noKey ? this.#passedWithoutKey : 0);
      if (first === undefined || this.#isHeldBack(next.key)) continue;
      const [entry, score] = first;
      if (!mayRun(entry.text)) {
        this.#pass(next, second?.[1]);
        continue;
      }
      if (!this.#isInRound(next)) this.#roundEnds.set(rankOf(next.score), this.#number);
      this.dequeue(entry);
      this.#recordStart({ ...claimant, entry, score, startMs: this.nextStartOf(next.key) });
      if (second !== undefined) this.#scheduleKey(this.#rotation, next.key, second[1]);
      return entry;
    }
    return undefined;
  }

  finish(): void {
    for (const { seats, key, score } of this.#passed) seats.set(key, score);
    this.#passed = [];
    this.#passedWithoutKey = 0;
  }

  startsWithin(withinMs: number): number {
    const { maxInFlight, everyMs } = this.#context.rules() ?? {};
    const queued = [...this.#keyQueues.values()].reduce((sum, { size }) => sum + size, 0);
    if (maxInFlight === undefined && everyMs === undefined) return queued;
    const untilMs = this.#context.nowMs() + withinMs;
    const scheduled = [...this.#newcomers.keys(), ...this.#rotation.keys(), ...dueIn(this.#later, untilMs)];
    const starts = [noKey, ...scheduled.filter((key) => key !== noKey)].map((key) => {
      const byRate = key === noKey ? Infinity : Math.floor((untilMs - this.nextStartOf(key)) / (everyMs ?? 0)) + 1;
      return Math.max(0, Math.min(this.#keyQueues.get(key)?.size ?? 0, this.freePermitsOf(key), byRate));
    });
    return Math.min(
      queued,
      starts.reduce((sum, each) => sum + each),
    );
  }

  freePermitsOf(key: string): number {
    const max = key === noKey ? undefined : this.#context.rules()?.maxInFlight;
    return (max ?? Infinity) - [...this.#permits].filter(({ entry }) => entry.key === key).length;
  }

  nextStartOf(key: string): number {
    const everyMs = key === noKey ? undefined : this.#context.rules()?.everyMs;
    if (everyMs === undefined) return 0;
    const earliestMs = this.#context.nowMs() - (burstOf(everyMs) - 1) * everyMs;
    return Math.max((this.#startedMs.get(key) ?? 0) + everyMs, earliestMs);
  }

  nextKey(): RoundRobinEntry | undefined {
    const fresh = firstEntry(this.#newcomers);
    const old = firstEntry(this.#rotation);
    if (fresh === undefined || old === undefined) return fresh ?? old;
    const ahead = rankOf(fresh.score) - rankOf(old.score);
    const onlyOldIsDue = !this.#isInRound(fresh) && this.#isInRound(old);
    return ahead > 0 || (ahead === 0 && onlyOldIsDue) ? old : fresh;
  }

  #isInRound({ score }: RoundRobinEntry): boolean {
    return score % RANK <= (this.#roundEnds.get(rankOf(score)) ?? 0);
  }

  #pass(keyEntry: RoundRobinEntry, nextScore: number | undefined): void {
    if (keyEntry.key !== noKey || this.#passedWithoutKey === 0) this.#passed.push(keyEntry);
    if (keyEntry.key !== noKey || nextScore === undefined) return;
    this.#passedWithoutKey += 1;
    this.#scheduleKey(this.#rotation, noKey, nextScore);
  }

  #isHeldBack(key: string): boolean {
    const isFull = this.freePermitsOf(key) <= 0;
    const startMs = this.nextStartOf(key);
    const isEarly = startMs > this.#context.nowMs();
    if (isFull) this.#full.set(key, 0);
    else if (isEarly) this.#later.set(key, Math.ceil(startMs));
    return isFull || isEarly;
  }

  #scheduleKey(keys: RoundRobinSet, key: string, score: number): void {
    if (!this.#isHeldBack(key)) lowerScore(keys, key, rankOf(score) * RANK + this.nextNumber());
  }

  #rescheduleKey(key: string): void {
    const [first] = this.entriesOf(key);
    if (first !== undefined && !this.#newcomers.has(key)) this.#scheduleKey(this.#rotation, key, first[1]);
  }

  #recordStart(permit: Permit): void {
    const { key } = permit.entry;
    this.#permits.add(permit);
    this.#taken.set(attemptOf(permit.entry), permit);
    if (permit.startMs > 0) this.#startedMs.set(key, permit.startMs);
    this.#checkedMs.set(permit.worker, this.#context.nowMs());
  }

  #checkPermits(worker: string, onReleased: (permit: Permit) => void): void {
    this.#checkedMs.delete(worker);
    for (const permit of [...this.#permits].filter((each) => each.worker === worker)) {
      if (this.#context.isHeld(permit.tag)) {
        this.#checkedMs.set(worker, this.#context.nowMs());
        continue;
      }
      this.#permits.delete(permit);
      this.#taken.delete(attemptOf(permit.entry));
      if (this.#context.rules()?.maxInFlight !== undefined && this.#full.delete(permit.entry.key))
        this.#rescheduleKey(permit.entry.key);
      onReleased(permit);
    }
  }
}
