// The stored form of a run, and the rules of `advance`, the atomic operation by which the engine changes it. One call
// records outcomes and publishes the messages that follow from them. It is rejected unless the run's revision and the
// fencing token of its shard (one of 256 groups of runs) are current, so a stale operator cannot write.
import { defined } from '#core/base/defined.ts';
import { type Signals, withoutSignals } from '#core/runs/workflow/signals/signal.ts';
import type { Destination } from './destination.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import type { RetainedText } from './unfetched-texts.ts';
import { hasEnded, slotBytes, slotStateAt, withSlots, type Slot, type Slots } from './slots.ts';
import { expandedOf, type ExpandedMap, type ExpandedMaps } from './expanded-map.ts';

/** Why a run was cancelled; `''` when it was not. */
export type Cancelled = '' | 'Cancelled' | 'DeadlineExceeded' | 'ReleaseFailed';

/**
 * The stored header of a run. `rev` increases by one with each change, so a `rev` that is too low reveals data loss.
 */
export interface RunHead {
  readonly uid: string;
  readonly rev: number;
  readonly round: number;
  /** When rounds 1, 2, … began, in ticks of 10 ms since the run began. There are `round` of them. */
  readonly roundsAt: readonly number[];
  /**
   * The value of `retryFailed` for which the last round was started. Not the number of rounds, because data loss starts
   * some too.
   */
  readonly retried: number;
  readonly planVersion: number;
  /** The digest of the frozen spec (`core/runs/workflow/publish/digest.ts`). */
  readonly digest: string;
  readonly cancelled: Cancelled;
  /** When the run began, in epoch milliseconds by the Redis server's clock. */
  readonly begunAtMs: number;
  /** The run has succeeded, its outcome was stored, and it no longer retains any results. */
  readonly isFinal?: true;
  /** How many signals were stored so far (`core/runs/workflow/signals/store-signal.ts`). Absent: none. */
  readonly signalled?: number;
  /** For a run with `spec.limit`: its Workflow's name and its limit (`permitOf`), which outlast the Workflow here. */
  readonly permit?: string;
  /** The name of its Workflow, for the past run of one that is deleted while no operator is watching. */
  readonly workflow?: string;
}

/** One run, as its store holds it. */
export interface StoredRun {
  readonly head: RunHead;
  readonly slots: Slots;
  /**
   * The retained results and failures, by state slot index. For long texts, or if there are many, a store returns only
   * their lengths. Failures are always complete.
   */
  readonly kept: ReadonlyMap<number, RetainedText>;
  readonly maps: ExpandedMaps;
  /**
   * The backlog count: how many due messages the engine holds back, by the queue's name in the broker, as last
   * recorded.
   */
  readonly backlogCounts: ReadonlyMap<string, number>;
  /** Messages for brokers that the store cannot reach, encoded by `io/brokers/outbox-entry.ts`, oldest first. */
  readonly outbox: readonly string[];
  readonly signals?: Signals | undefined;
}

/** Retained texts, by state slot, and signals, by key, that nothing needs any more. */
export interface Discards {
  readonly slots: readonly number[];
  readonly signals: readonly string[];
}

/** A change of one state slot, and the result or failure that is retained with it. */
export interface SlotRecord {
  /** State slot index. */
  readonly at: number;
  readonly slot: Slot;
  readonly keep?: JsonText;
  /** What an earlier pass of a loop has left, or the input of this task. It is deleted after all records are applied. */
  readonly discards?: Discards;
}

/**
 * Who sends a message. `Store`: the run's store, atomically with recording it. `Outbox`: the store only saves the
 * message, and the operator sends it from there.
 */
export type Dispatch =
  | {
      readonly by: 'Store';
      readonly destination: Destination;
      readonly message: string;
      /**
       * The message is expedited: it is the next one that workers take at its priority. By default it waits behind the
       * others.
       */
      readonly goesFirst?: boolean;
    }
  | { readonly by: 'Outbox'; readonly entry: string };

export interface Publish {
  /** State slot index. */
  readonly at: number;
  readonly slot: Slot;
  readonly dispatch: Dispatch;
  /** True for handlers and `finally`, which run even after a cancel. */
  readonly isCleanUp: boolean;
}

/**
 * A map whose members are now known. The state slots grow to hold them, all of them waiting, so `base` lies after every
 * existing slot. When a map is expanded again, the texts retained for its earlier members are deleted.
 */
export interface Expansion extends ExpandedMap {
  /** The state slot of the map. For an outermost map that is its step. */
  readonly step: number;
  /** The map is in the `each` of another map. Such a map is never expanded again. */
  readonly isInner?: true;
}

export interface NewRound {
  /** All state slots of the run. They replace the stored ones. */
  readonly slots: Slots;
  /** When it begins, in ticks since the run began. */
  readonly atTicks: number;
  /** The value of `retryFailed` for which this round is started. */
  readonly retried: number;
  /** The keys of the signals that must be given again. */
  readonly staleSignals?: readonly string[];
}

export interface AdvanceRequest {
  readonly fence: number;
  /** The revision on which this request was decided. */
  readonly rev: number;
  /** How many signals the decision knew of. If the store has another count, the request is stale. Absent: any. */
  readonly signalled?: number;
  readonly records: readonly SlotRecord[];
  /** At most `limits.publishesPerCall`. */
  readonly publishes: readonly Publish[];
  readonly expansions: readonly Expansion[];
  /** The backlog counts that changed: the new count itself, not the difference. 0 removes the queue. */
  readonly backlogCounts: readonly { readonly queue: string; readonly held: number }[];
  /** If absent, nothing changes. A cancel cannot be undone within a round, and its first reason is final. */
  readonly cancel?: Exclude<Cancelled, ''>;
  /**
   * Excludes records, publishes and a cancel. Undoes a cancel, and deletes the retained texts of what has not ended.
   */
  readonly newRound?: NewRound;
}

export type AdvanceResponse =
  | { readonly ok: true; readonly rev: number }
  /** The run's Redis lost data: the head is gone, or the state slots are, and the head is useless without them. */
  | { readonly ok: false; readonly refusal: 'HeadMissing' }
  /** Another operator has taken over this shard. */
  | { readonly ok: false; readonly refusal: 'StaleFence'; readonly fence: number }
  /** The request was decided on an older revision. `stored` is the current state, for the next decision. */
  | { readonly ok: false; readonly refusal: 'StaleRev'; readonly stored: StoredRun }
  /** The run is cancelled, so only clean-up may be published. */
  | { readonly ok: false; readonly refusal: 'Cancelled'; readonly stored: StoredRun };

export interface AdvanceResult {
  readonly answer: AdvanceResponse;
  /** Undefined when the request was rejected. Then nothing is written. */
  readonly next?: StoredRun;
}

/** How changes are written: into a copy, or in place where nobody else holds the data. */
export interface WriteStrategy {
  slots(slots: Slots, changes: readonly SlotChange[]): Slots;
  kept(kept: StoredRun['kept'], texts: readonly NewText[]): StoredRun['kept'];
}

type SlotChange = readonly [index: number, slot: Slot];
type NewText = readonly [index: number, text: JsonText];

const copying: WriteStrategy = {
  slots: withSlots,
  kept: (kept, texts) => new Map<number, RetainedText>([...kept, ...texts]),
};

/**
 * Applies a request to one run atomically, in this order: a new round's state slots, expansions, records, publishes.
 * `stored` is not modified unless `writing` does so.
 *
 * The Lua script in `io/runs/redis` follows the same rules, which `test/conformance/run-store/run-store.test.ts` checks. What
 * concerns more than one run is left to the store, which does it when `next` is given: it pushes messages, and
 * maintains the sums of all backlog counts and the shard's fence.
 */
export function advance(
  stored: StoredRun | undefined,
  shardFence: number,
  request: AdvanceRequest,
  writing: WriteStrategy = copying,
): AdvanceResult {
  checkRequest(request);
  if (stored === undefined) return { answer: { ok: false, refusal: 'HeadMissing' } };
  if (request.fence < shardFence) return { answer: { ok: false, refusal: 'StaleFence', fence: shardFence } };
  if (isStale(request, stored.head)) return { answer: { ok: false, refusal: 'StaleRev', stored } };
  if (stored.head.cancelled !== '' && request.publishes.some((publish) => !publish.isCleanUp)) {
    return { answer: { ok: false, refusal: 'Cancelled', stored } };
  }
  const head = nextHead(stored.head, request);
  const maps = withExpansions(stored.maps, request.expansions);
  const slots = expandedSlots(request.newRound?.slots ?? stored.slots, request.expansions);
  const accepted = acceptedRecords(slots, request.records);
  const changes = [...accepted, ...request.publishes].map(({ at, slot }) => [at, slot] as const);
  const next: StoredRun = {
    head,
    slots: changes.length === 0 ? slots : writing.slots(slots, changes),
    kept: nextRetained(stored, accepted, request, writing),
    maps,
    backlogCounts: nextBacklogCounts(stored.backlogCounts, request.backlogCounts),
    outbox: nextOutbox(stored.outbox, outboxEntries(request.publishes)),
  };
  return {
    answer: { ok: true, rev: head.rev },
    next: withDiscards({ ...next, ...defined({ signals: stored.signals }) }, discardsOf(request)),
  };
}

function isStale({ rev, signalled }: AdvanceRequest, head: RunHead): boolean {
  return rev !== head.rev || (signalled !== undefined && signalled !== (head.signalled ?? 0));
}

/** All that a request deletes. Undefined if it has no discards, like nearly all requests. */
export function discardsOf({ records, newRound }: Pick<AdvanceRequest, 'records' | 'newRound'>): Discards | undefined {
  if (newRound?.staleSignals !== undefined) return { slots: [], signals: newRound.staleSignals };
  if (records.every(({ discards }) => discards === undefined)) return undefined;
  const all = records.flatMap(({ discards }) => discards ?? []);
  return { slots: all.flatMap(({ slots }) => slots), signals: all.flatMap(({ signals }) => signals) };
}

function withDiscards(run: StoredRun, discards: Discards | undefined): StoredRun {
  if (discards === undefined) return run;
  const kept = new Map(run.kept);
  for (const at of discards.slots) kept.delete(at);
  return { ...run, kept, ...defined({ signals: withoutSignals(run.signals, discards.signals) }) };
}

function nextHead(head: RunHead, { cancel, newRound }: AdvanceRequest): RunHead {
  const rev = head.rev + 1;
  if (newRound === undefined)
    return { ...head, rev, cancelled: head.cancelled === '' ? (cancel ?? '') : head.cancelled };
  const roundsAt = [...head.roundsAt, newRound.atTicks];
  return { ...head, rev, round: head.round + 1, roundsAt, retried: newRound.retried, cancelled: '' };
}

function withExpansions(maps: ExpandedMaps, expansions: readonly Expansion[]): ExpandedMaps {
  if (expansions.length === 0) return maps;
  return new Map([...maps, ...expansions.map((each) => [each.step, expandedOf(each)] as const)]);
}

/** Grows the state slots with zeros, as `SETRANGE` grows a string in Redis. A slot of zeros is a waiting one. */
function expandedSlots(slots: Slots, expansions: readonly Expansion[]): Slots {
  const size = expansions.reduce((max, { base, count, width }) => Math.max(max, (base + count * width) * slotBytes), 0);
  if (size <= slots.length) return slots;
  const longer = new Uint8Array(size);
  longer.set(slots);
  return longer;
}

function nextRetained(
  { kept, maps }: StoredRun,
  accepted: readonly SlotRecord[],
  { newRound, expansions }: AdvanceRequest,
  writing: WriteStrategy,
): StoredRun['kept'] {
  const texts = accepted.flatMap(({ at, keep }) => (keep === undefined ? [] : [[at, keep] as const]));
  const reexpanded = expansions.flatMap(({ step }) => maps.get(step) ?? []);
  if (newRound === undefined && reexpanded.length === 0) return texts.length === 0 ? kept : writing.kept(kept, texts);
  const isForgotten = (at: number): boolean =>
    (newRound !== undefined && !hasEnded(slotStateAt(newRound.slots, at))) ||
    reexpanded.some(({ base, count, width }) => at >= base && at < base + count * width);
  return new Map<number, RetainedText>([...[...kept].filter(([at]) => !isForgotten(at)), ...texts]);
}

function nextBacklogCounts(
  backlogCounts: StoredRun['backlogCounts'],
  changed: AdvanceRequest['backlogCounts'],
): StoredRun['backlogCounts'] {
  if (changed.length === 0) return backlogCounts;
  const all = new Map([...backlogCounts, ...changed.map(({ queue, held }) => [queue, held] as const)]);
  return new Map([...all].filter(([, held]) => held > 0));
}

function outboxEntries(publishes: readonly Publish[]): readonly string[] {
  return publishes.flatMap(({ dispatch }) => (dispatch.by === 'Outbox' ? [dispatch.entry] : []));
}

function nextOutbox(outbox: StoredRun['outbox'], entries: readonly string[]): StoredRun['outbox'] {
  return entries.length === 0 ? outbox : [...outbox, ...entries];
}

/** The first outcome that is recorded for a state slot is final, even when the same request has a second one. */
function acceptedRecords(slots: Slots, records: readonly SlotRecord[]): readonly SlotRecord[] {
  const ended = new Set<number>();
  return records.filter(({ at, slot }) => {
    if (ended.has(at) || hasEnded(slotStateAt(slots, at))) return false;
    if (hasEnded(slot.state)) ended.add(at);
    return true;
  });
}

/** Throws RangeError for a request that no store accepts. The caller has to split it. */
export function checkRequest({ publishes, records, cancel, newRound }: AdvanceRequest): void {
  if (publishes.length > limits.publishesPerCall) {
    throw new RangeError(`${publishes.length} messages in one call; the maximum is ${limits.publishesPerCall}`);
  }
  if (newRound !== undefined && (publishes.length > 0 || records.length > 0 || cancel !== undefined)) {
    throw new RangeError(
      'a call that starts a new round must not have records, messages or cancel; send them in the next call',
    );
  }
}
