// An in-memory port of `open-key-queues.lua` for one keyed queue: it parks messages in per-key queues, and hands them
// to workers. `test/conformance/keyed-queues/keyed-queues-differential.test.ts` compares it with the Lua, so change both together.
import { mergedHeader, uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { prioritySteps, queueKey } from '#core/celery/queue-key.ts';
import type { KeyRules } from '#core/queues/traffic/key-rules.ts';
import type { KeyQueuesReading } from '#io/brokers/keyed-queues/key-queues.ts';
import { sortedByScore, RANK, type ParkedEntry, type KeyQueueContext } from './key-queue-state.ts';
import { MemoryDeduplication } from './memory-deduplication.ts';
import { MemoryRoundRobin, type Permit } from './memory-round-robin.ts';
import { readMessage, requeuePosition, withHeader } from './read-message.ts';

const mergedFirstMs = 1_000;

export interface KeyQueuesOptions extends KeyQueueContext {
  readonly queue: string;
  /** Returns a Redis list by name. Its last element is the next message. */
  readonly list: (name: string) => string[];
}

/** A worker that asks for one message. */
export interface Claimant extends Pick<Permit, 'worker' | 'tag'> {
  /** Whether the limits of the whole queue allow another task to start. */
  readonly mayStart: boolean;
  readonly mayRun: (text: string) => boolean;
}

/** Unlike the Lua, it has no schedule, batched parking, exclusion groups or alternative encodings of keys. */
export class MemoryKeyQueues {
  readonly roundRobin: MemoryRoundRobin;
  readonly calls: MemoryDeduplication;
  /** The parked messages by entry id (`mark`). */
  readonly entries = new Map<string, ParkedEntry>();
  readonly #options: KeyQueuesOptions;
  #parkedByRules = '';
  #mergedSinceMs = 0;
  #refusesMerged = false;

  constructor(options: KeyQueuesOptions) {
    this.#options = options;
    this.roundRobin = new MemoryRoundRobin(options);
    this.calls = new MemoryDeduplication(options, this.roundRobin);
  }

  /** Whether it holds no message, no permit and no deduplicated call. */
  get isEmpty(): boolean {
    return this.entries.size === 0 && this.roundRobin.isEmpty && this.calls.isEmpty;
  }

  /**
   * Parks the messages from the lists, releases permits and fires due timers. Without key rules, it returns all
   * messages to their lists.
   */
  maintain(worker?: string): void {
    const { queue, list } = this.#options;
    const rules = this.#options.rules();
    const parkingRules = rules === undefined ? '' : JSON.stringify([rules.key, rules.unique]);
    if (parkingRules !== this.#parkedByRules) this.returnAll();
    this.#parkedByRules = parkingRules;
    if (rules === undefined) return;
    for (const rank of prioritySteps) {
      const name = queueKey(queue, rank);
      for (const text of list(name).splice(0).reverse()) this.admit(text, { list: name, rank }, rules);
    }
    this.roundRobin.releasePermits(worker, (permit) => this.calls.recordLeftWorker(permit));
    this.roundRobin.scheduleDueKeys();
    this.calls.endTimers();
  }

  admit(text: string, { list, rank }: { readonly list: string; readonly rank: number }, rules: KeyRules): void {
    const message = readMessage(text, rules);
    const isPrimary = this.calls.isReturningPrimary(message);
    const before = this.roundRobin.permitIfRequeued(message);
    const position = requeuePosition(text, message.key, before);
    if (position.isUnbegun === true) this.roundRobin.refundStart(message.key, before!.startMs);
    const score =
      position.score ?? (before ? Math.floor(before.score / RANK) : rank) * RANK + this.roundRobin.nextNumber();
    const mark = this.entries.has(message.id)
      ? `${message.id}\n${String(this.roundRobin.nextNumber()).padStart(14, '0')}`
      : message.id;
    const entry = { ...message, text, list, score, mark };
    this.entries.set(mark, entry);
    if (entry.hasOutcome) this.calls.ended.set(entry, '');
    else if (entry.call !== undefined && !isPrimary) this.calls.admit(entry, entry.call);
    else {
      this.roundRobin.enqueue(entry, score, position.isFirst);
      if (isPrimary) this.calls.recordLocation(entry, { entry });
    }
  }

  /** Takes the next message for a worker. Call `finish` after the last one of a claim. */
  take(claimant: Claimant): { readonly text: string; readonly isMerged: boolean } | undefined {
    const mergedMs = this.#options.nowMs() - this.#mergedSinceMs;
    const keysGoFirst = mergedMs > mergedFirstMs && mergedMs <= 2 * mergedFirstMs;
    return (
      (keysGoFirst ? this.#takeFromNextKey(claimant) : undefined) ??
      this.#takeMerged(claimant) ??
      this.#takeFromNextKey(claimant)
    );
  }

  finish(): void {
    this.roundRobin.finish();
    this.#refusesMerged = false;
  }

  marksOf(id: string): readonly string[] {
    const sameIdMarks = [...this.entries.keys()].filter((mark) => mark.startsWith(`${id}\n`)).toReversed();
    return this.entries.has(id) ? [...sameIdMarks, id] : sameIdMarks;
  }

  /** Removes the parked messages with this id, and returns how many there were. */
  withdraw(id: string): number {
    const marks = this.marksOf(id);
    for (const mark of marks) this.#remove(this.entries.get(mark)!);
    return marks.length;
  }

  #remove(entry: ParkedEntry): void {
    this.roundRobin.dequeue(entry);
    this.calls.leave(entry);
    this.entries.delete(entry.mark);
    this.roundRobin.removeKeyIfEmpty(entry.key);
  }

  reading(withinMs: number): Pick<KeyQueuesReading, 'parked' | 'startable' | 'merged' | 'nextInMs'> {
    const nextInMs = Math.max(0, Math.min(this.roundRobin.nextAtMs, this.calls.nextAtMs) - this.#options.nowMs());
    return {
      parked: this.entries.size,
      startable: Math.min(1, this.calls.ended.size) + this.roundRobin.startsWithin(withinMs),
      merged: this.calls.mergedEver,
      ...(nextInMs === Infinity ? {} : { nextInMs }),
    };
  }

  #takeFromNextKey(claimant: Claimant) {
    const entry = claimant.mayStart ? this.roundRobin.takeNext(claimant, claimant.mayRun) : undefined;
    if (entry === undefined) return undefined;
    this.entries.delete(entry.mark);
    const header = `${entry.call?.name} ${this.#options.queue}`;
    const isPrimary = this.calls.recordClaim(entry, claimant.tag);
    return { text: isPrimary ? withHeader(entry.text, uniqueHeader, header) : entry.text, isMerged: false };
  }

  #takeMerged({ mayRun }: Claimant) {
    const [first] = this.calls.ended;
    this.#refusesMerged ||= first === undefined || !mayRun(first[0].text);
    if (first === undefined || this.#refusesMerged) {
      this.#mergedSinceMs = 0;
      return undefined;
    }
    const nowMs = this.#options.nowMs();
    if (nowMs - this.#mergedSinceMs > 2 * mergedFirstMs) this.#mergedSinceMs = nowMs;
    return { text: this.#removeMerged(...first), isMerged: true };
  }

  #removeMerged(entry: ParkedEntry, outcome: string): string {
    this.calls.ended.delete(entry);
    this.entries.delete(entry.mark);
    if (outcome === '') return entry.text;
    return withHeader(entry.text.replace(/"expires":\s*"[^"]*"/, '"expires":null'), mergedHeader, outcome);
  }

  returnAll(): void {
    const { list } = this.#options;
    for (const [entry, outcome] of this.calls.ended) list(entry.list).push(this.#removeMerged(entry, outcome));
    for (const [mark] of sortedByScore([...this.entries].map(([each, { score }]) => [each, score])).toReversed()) {
      const entry = this.entries.get(mark)!;
      list(entry.list).push(this.#options.rules() === undefined ? entry.text : this.calls.textToParkAgain(entry));
      this.#remove(entry);
    }
  }
}
