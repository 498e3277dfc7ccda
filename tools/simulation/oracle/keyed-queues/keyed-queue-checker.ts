// Observes every claim from a keyed queue. It checks the concurrency and rate limit of each key (invariant P40), and
// passes the claim to the checkers of order (P41) and deduplication (P42).
import { decodeTaskId } from '#core/base/task-id.ts';
import type { TrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { messageId } from '#io/brokers/message-text.ts';
import type { KeyedQueueObserver } from '../../actors/worker-context.ts';
import { defaultQueueName } from '../../queue-names.ts';
import type { WorldContext } from '../../world-context.ts';
import { anyFault } from '../aftermath.ts';
import { checkDuplicateOutcome, checkNoEqualRunning } from './check-unique.ts';
import { KeyHistory, type ClaimRecord } from './key-history.ts';
import { KeyModel, type KeyedCall } from './key-model.ts';
import { KeyOrderChecker } from './key-order-checker.ts';
import { knownWithinMs, startHorizonMs, burstWindowMs, type QueueLimitChecker } from '../pools/queue-limit-checker.ts';

/** By how many tasks a key is ahead of its rate, and when that was last computed. */
interface RateState {
  readonly ahead: number;
  readonly atMs: number;
}

export class KeyedQueueChecker implements KeyedQueueObserver {
  /** The checker of the queue's limits, which knows the version of the TaskQueue that workers read. */
  limits: QueueLimitChecker | undefined;
  readonly #world: WorldContext;
  readonly #history: KeyHistory;
  readonly #order: KeyOrderChecker;
  readonly #rates = new Map<string, RateState>();
  readonly #sentWhileKeyed = new Set<string>();
  #stored: TrafficRules | undefined;
  #storedAtMs = 0;

  constructor(world: WorldContext, workingTags: () => ReadonlySet<string>) {
    this.#world = world;
    this.#history = new KeyHistory(world, workingTags);
    this.#order = new KeyOrderChecker(world, this.#history);
  }

  get lastClaimAtMs(): number {
    return this.#history.claims.at(-1)?.atMs ?? 0;
  }

  /**
   * Call it when a run has sent a message. Counts the waiting messages that no run has sent (`plain`), and those that
   * were sent while the queue had key rules (`parked`).
   */
  countExemptFromBackpressure(text: string): { readonly plain: number; readonly parked: number } {
    if (this.limits?.mayHaveKeys === true) this.#sentWhileKeyed.add(messageId(text) ?? '');
    const ids = this.#history.waiting.map(({ id }) => id);
    const plain = ids.filter((id) => decodeTaskId(id) === undefined).length;
    return { plain, parked: ids.filter((id) => this.#sentWhileKeyed.has(id)).length };
  }

  /** Detects changed rules. Call it after each event. */
  afterEvent(): void {
    const { broker, timeline } = this.#world;
    const stored = broker.data.broker.traffic.rulesOf(defaultQueueName);
    const history = this.#history;
    if (stored === this.#stored) return;
    const before = history.model;
    const model = new KeyModel(this.limits?.storedSpec ?? {});
    this.#stored = stored;
    history.model = model;
    if (model.sorting !== before.sorting) history.keyedSinceMs = timeline.nowMs;
    const isSame = (['sorting', 'everyMs', 'maxInFlight'] as const).every((name) => model[name] === before[name]);
    if (!isSame) this.#storedAtMs = timeline.nowMs;
  }

  claimed(deliveries: readonly Delivery[]): void {
    const { oracle, timeline } = this.#world;
    const history = this.#history;
    if (deliveries.length > 0) this.#checkRulesKnown();
    const claims = deliveries.map((each) => history.recordClaim(each));
    for (const [nth, claim] of claims.entries()) {
      const { attempt, outcome } = claim.call;
      timeline.trace('lines', () => `${claim.tag} gets ${attempt} ${outcome ?? ''}`);
      if (outcome !== undefined) checkDuplicateOutcome(claim, history, oracle);
      if (outcome !== undefined || !history.model.hasRules) continue;
      this.#checkConcurrency(claim);
      this.#checkRate(claim.call);
      checkNoEqualRunning(claim, history, oracle);
      this.#order.onClaimed(claim, claims.slice(nth + 1));
    }
  }

  performed(tag: string, outcome: string | undefined): void {
    this.#claimOf(tag).outcome = outcome;
  }

  storing(tag: string): void {
    this.#claimOf(tag).storedAtMs ??= this.#world.timeline.nowMs;
  }

  /**
   * Returns a function that says how many tasks their keys allow to be in flight soon, given the number that Workflows
   * have not sent yet. No other tasks need pods. Undefined if the rules have changed recently.
   */
  maxStartableSoon(): ((held: number) => number) | undefined {
    const { model, waiting, inFlight: booked } = this.#history;
    if (!model.hasRules || this.#storedAtMs > this.#world.timeline.nowMs - knownWithinMs) return undefined;
    const byRate = (startHorizonMs + burstWindowMs) / model.everyMs + 1;
    const atWork = Map.groupBy(booked, (each) => model.keyOf(each));
    const perKey = [...Map.groupBy([...booked, ...waiting], (each) => model.keyOf(each))].map(([key, calls]) => {
      const running = atWork.get(key)?.length ?? 0;
      const starts = new Set(calls.slice(running).map((each) => model.dedupKeyOf(each) ?? each));
      if (key === '') return running + starts.size;
      return Math.max(running, Math.min(model.maxInFlight, running + Math.min(starts.size, Math.floor(byRate))));
    });
    const isFree = model.maxInFlight === Infinity && model.everyMs === 0;
    const merged = waiting.some((each) => each.outcome !== undefined || model.dedupKeyOf(each) !== undefined) ? 1 : 0;
    return (held) => perKey.reduce((sum, each) => sum + each, merged + (isFree ? held : 0));
  }

  #claimOf(tag: string): ClaimRecord {
    return this.#history.claims.findLast((each) => each.tag === tag)!;
  }

  #checkRulesKnown(): void {
    const { oracle, timeline } = this.#world;
    const isKnown = this.limits?.isStoredAsOf(timeline.nowMs - knownWithinMs) === true;
    const deliveredUpToMs = oracle.aftermath.deliveredUpToMs(anyFault, knownWithinMs);
    oracle.assert('P40', isKnown, () => 'a task was taken under rules that the queue does not have', {
      LateAfterFault:
        this.limits?.isStoredAsOf(deliveredUpToMs) === true && deliveredUpToMs < timeline.nowMs - knownWithinMs,
      RulesForgotten: this.limits?.mayBeForgotten === true,
    });
  }

  #checkConcurrency({ call }: ClaimRecord): void {
    const history = this.#history;
    const { model } = this.#history;
    const key = model.keyOf(call);
    if (key === '' || model.maxInFlight === Infinity) return;
    const working = history.working.filter((each) => model.keyOf(each.call) === key);
    const uncounted = working
      .map((each) => history.allowancesOf(each))
      .filter((each) => Object.values(each).includes(true));
    const why = (): string => `${working.length} tasks of the key ${key} are at workers, and ${model.maxInFlight} may`;
    const allowed = working.length - uncounted.length <= model.maxInFlight ? uncounted[0] : {};
    this.#world.oracle.assert('P40', working.length <= model.maxInFlight, why, allowed);
  }

  #checkRate(call: KeyedCall): void {
    const { oracle, timeline } = this.#world;
    const { model } = this.#history;
    const key = model.keyOf(call);
    const { everyMs } = model;
    if (key === '' || everyMs === 0) return;
    const before = this.#rates.get(key) ?? { ahead: 0, atMs: timeline.nowMs };
    const ahead = Math.max(0, before.ahead - (timeline.nowMs - before.atMs) / everyMs) + 1;
    // Times are stored as whole milliseconds.
    const earlyMs = (ahead - Math.max(1, Math.floor(burstWindowMs / everyMs))) * everyMs - 2;
    const allowed = {
      KeyRulesChanged: before.atMs <= this.#storedAtMs,
      CountsForgotten: this.#history.hasLostSince(before.atMs),
    };
    this.#rates.set(key, { ahead: Object.values(allowed).includes(true) ? 1 : ahead, atMs: timeline.nowMs });
    const why = (): string => `a task of the key ${key} was taken ${earlyMs.toFixed(1)} ms too early for its rate`;
    oracle.assert('P40', earlyMs <= 0, why, allowed);
  }
}
