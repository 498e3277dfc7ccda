// An in-memory port of `unique.lua` for the simulation. It groups equal calls of a keyed queue: the primary call runs,
// and its duplicates (`merged`) get its outcome. Change it together with the Lua, which explains the design.
import type { UniqueRule } from '#core/queues/traffic/key-rules.ts';
import { dueIn, RANK, type ParkedEntry, type KeyQueueContext } from './key-queue-state.ts';
import type { MemoryRoundRobin, Permit } from './memory-round-robin.ts';
import { behindHeader, withHeader, type ParsedMessage } from './read-message.ts';

const missingPrimaryGraceMs = 5_000;

interface WaitingPrimary {
  entry: ParkedEntry;
  score: number;
  readonly sinceMs: number;
  dueAtMs: number;
  isLined: boolean;
  readonly merged: Set<ParkedEntry>;
}

interface RunningPrimary {
  readonly id: string;
  retries: number;
  where: { readonly tag?: string; readonly entry?: ParkedEntry; readonly awayUntilMs?: number };
  readonly merged: Set<ParkedEntry>;
}

interface DeduplicationGroup {
  readonly name: string;
  keepsLast: boolean;
  waiting?: WaitingPrimary | undefined;
  running?: RunningPrimary | undefined;
}

export class MemoryDeduplication {
  mergedEver = 0;
  readonly #context: KeyQueueContext;
  readonly #roundRobin: MemoryRoundRobin;
  readonly #groups = new Map<string, DeduplicationGroup>();
  readonly #timers = new Map<string, number>();
  /**
   * The duplicates whose outcome is known, in the order in which workers get them. An empty outcome means that the
   * message already contains it.
   */
  readonly ended = new Map<ParkedEntry, string>();

  constructor(context: KeyQueueContext, roundRobin: MemoryRoundRobin) {
    this.#context = context;
    this.#roundRobin = roundRobin;
  }

  get isEmpty(): boolean {
    return this.#groups.size === 0;
  }

  get nextAtMs(): number {
    return Math.min(...this.#timers.values());
  }

  isReturningPrimary(message: ParsedMessage): boolean {
    const primary = this.#groupOf(message)?.running;
    if (primary?.id !== message.id || primary.where.entry !== undefined) return false;
    return message.retries > primary.retries || !this.#context.isHeld(primary.where.tag ?? '');
  }

  recordLocation(message: ParsedMessage, where: RunningPrimary['where']): void {
    const group = this.#groupOf(message)!;
    group.running!.where = where;
    this.#settle(group);
  }

  admit(entry: ParkedEntry, { name, rule }: NonNullable<ParkedEntry['call']>): void {
    const group = this.#groups.get(name) ?? { name, keepsLast: false };
    const { waiting, running } = group;
    const primary = waiting ?? running;
    const joins = entry.isOld || joinsRunning(group, entry, rule);
    if (running !== undefined && running.id === entry.behind) this.#merge(running, entry);
    else if (primary !== undefined && joins) this.#merge(primary, entry);
    else this.#wait(group, entry, rule);
  }

  /** Records that a worker has claimed the message, and returns whether it is a primary call. */
  recordClaim(entry: ParkedEntry, tag: string): boolean {
    const group = this.#groupOf(entry);
    if (group?.waiting?.entry === entry) {
      group.running = { id: entry.id, retries: 0, where: { entry }, merged: group.waiting.merged };
      group.waiting = undefined;
    }
    if (group?.running?.where.entry !== entry) return false;
    group.running.retries = entry.retries;
    this.recordLocation(entry, { tag });
    return true;
  }

  recordLeftWorker({ entry, tag }: Permit): void {
    if (this.#groupOf(entry)?.running?.where.tag !== tag) return;
    this.recordLocation(entry, { awayUntilMs: this.#context.nowMs() + missingPrimaryGraceMs });
  }

  /** Removes a message that leaves the queue without being claimed. */
  leave(entry: ParkedEntry): void {
    this.ended.delete(entry);
    const group = this.#groupOf(entry);
    if (group === undefined) return;
    for (const primary of [group.waiting, group.running]) primary?.merged.delete(entry);
    if (group.waiting?.entry === entry) this.lose(group, 'waiting');
    else if (group.running?.where.entry === entry) this.lose(group, 'running');
    this.#settle(group);
  }

  textToParkAgain(entry: ParkedEntry): string {
    const { keepsLast, running } = this.#groupOf(entry) ?? {};
    if (keepsLast !== true || running === undefined) return entry.text;
    if (running.where.entry === entry)
      this.recordLocation(entry, { awayUntilMs: this.#context.nowMs() + missingPrimaryGraceMs });
    return running.merged.has(entry) ? withHeader(entry.text, behindHeader, running.id) : entry.text;
  }

  endTimers(): void {
    for (const name of dueIn(this.#timers, this.#context.nowMs())) {
      const group = this.#groups.get(name)!;
      if (group.running?.where.awayUntilMs !== undefined) this.lose(group, 'running');
      this.#settle(group);
    }
  }

  /** Ends a primary call. If there is no outcome, one of its duplicates runs instead. */
  endPrimary(name: string, id: string, outcome: string | undefined, isUnshared = false): void {
    const group = this.#groups.get(name);
    if (group?.running?.id !== id) return;
    const copy = group.running.where.entry;
    if (copy !== undefined) {
      this.#roundRobin.dequeue(copy);
      this.#merge(group.running, copy);
    }
    if (outcome !== undefined && (group.keepsLast || !isUnshared)) {
      for (const entry of byArrival(group.running.merged)) this.ended.set(entry, outcome);
      group.running.merged.clear();
    }
    this.lose(group, 'running');
    this.#settle(group);
  }

  /** Drops a primary call, and gives its duplicates a new one. */
  lose(group: DeduplicationGroup, which: 'waiting' | 'running'): void {
    const { merged } = group[which]!;
    const sinceMs = this.#context.nowMs();
    const dueAtMs = group.waiting?.dueAtMs ?? sinceMs;
    group[which] = undefined;
    for (const each of merged) group.waiting?.merged.add(each);
    const successor = byArrival(merged).at(group.keepsLast ? -1 : 0);
    if (group.waiting !== undefined || successor === undefined) return;
    merged.delete(successor);
    group.waiting = { entry: successor, score: successor.score, sinceMs, dueAtMs, isLined: false, merged };
  }

  #wait(
    group: DeduplicationGroup,
    entry: ParkedEntry,
    { keepsLast, debounceMs = 0, maxDelayMs = 0 }: UniqueRule,
  ): void {
    const nowMs = this.#context.nowMs();
    const { waiting } = group;
    group.keepsLast = keepsLast === true;
    if (waiting !== undefined) {
      this.#roundRobin.dequeue(waiting.entry);
      const [stays, goes] = group.keepsLast ? [entry, waiting.entry] : [waiting.entry, entry];
      this.#merge(waiting, goes);
      Object.assign(waiting, { entry: stays, isLined: false, score: Math.min(waiting.score, entry.score) });
    }
    group.waiting ??= { entry, score: entry.score, sinceMs: nowMs, dueAtMs: 0, isLined: false, merged: new Set() };
    group.waiting.dueAtMs = Math.min(nowMs + debounceMs, group.waiting.sinceMs + maxDelayMs);
    this.#settle(group);
  }

  #merge({ merged }: WaitingPrimary | RunningPrimary, entry: ParkedEntry): void {
    merged.add(entry);
    this.mergedEver += 1;
  }

  #groupOf({ call }: ParsedMessage): DeduplicationGroup | undefined {
    return this.#groups.get(call?.name ?? '');
  }

  #settle(group: DeduplicationGroup): void {
    const { name, waiting, running } = group;
    const atMs = running === undefined ? waiting && this.#enqueueIfDue(waiting) : running.where.awayUntilMs;
    if (atMs === undefined) this.#timers.delete(name);
    else this.#timers.set(name, atMs);
    if (waiting === undefined && running === undefined) this.#groups.delete(name);
    else this.#groups.set(name, group);
  }

  /** Adds the call to its per-key queue if its debounce is over. Otherwise returns when that will be. */
  #enqueueIfDue(waiting: WaitingPrimary): number | undefined {
    if (waiting.isLined) return undefined;
    if (waiting.dueAtMs > this.#context.nowMs()) return waiting.dueAtMs;
    this.#roundRobin.enqueue(waiting.entry, waiting.score);
    waiting.isLined = true;
    return undefined;
  }
}

function byArrival(entries: ReadonlySet<ParkedEntry>): readonly ParkedEntry[] {
  return [...entries].sort(
    (one, other) => (one.score % RANK) - (other.score % RANK) || (one.mark < other.mark ? -1 : 1),
  );
}

function joinsRunning(
  { waiting, running }: DeduplicationGroup,
  { parent }: ParkedEntry,
  { keepsLast }: UniqueRule,
): boolean {
  return waiting === undefined && keepsLast !== true && parent !== running?.id;
}
