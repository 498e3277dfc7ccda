// The operator's in-memory copy of one run's state in Redis (metadata, the state slot of each task, results, unsent
// messages), with the evaluation that follows from it. A decision is applied optimistically, and then committed or
// rolled back when the store replies.
import { defined } from '#core/base/defined.ts';
import { limits } from '#core/base/limits.ts';
import type { PayloadLimits } from '#core/base/payload-limits.ts';
import { routingRepresentativesOf } from '#core/runs/canvas/routing-representatives.ts';
import { stepAt, type Plan } from '#core/runs/canvas/plan.ts';
import { hasInlineValue } from '#core/celery/values/inline-value.ts';
import { hasReference } from '#core/celery/values/large-value.ts';
import { withoutSignals } from '#core/runs/workflow/signals/signal.ts';
import {
  type AdvanceRequest,
  type RunHead,
  type StoredRun,
  discardsOf,
  type Discards,
} from '#core/runs/workflow/state/advance.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { EvaluationCache } from '#core/runs/workflow/evaluate/evaluation-cache.ts';
import { decideInPlace, type Decision, type DecisionContext } from '#core/runs/workflow/decide/decide.ts';
import { routingClassOf } from '#core/runs/workflow/evaluate/routing-class.ts';
import { evaluate } from '#core/runs/workflow/evaluate/evaluate.ts';
import type { Evaluation } from '#core/runs/workflow/evaluate/evaluation.ts';
import { conditionEvaluatorOf, type RunFacts } from '#core/runs/workflow/decide/evaluate-conditions.ts';
import type { Observation } from '#core/runs/workflow/decide/observation.ts';
import type { RunState } from '#core/runs/workflow/state/run-state.ts';
import type { RetainedText } from '#core/runs/workflow/state/unfetched-texts.ts';
import { slotBytes, slotStateAt, tickMs, ticksSince, writeSlot, type Moment } from '#core/runs/workflow/state/slots.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { RetainedBudget } from '../memory/retained-budget.ts';
import { RetainedTexts } from '../memory/retained-texts.ts';
import { partsOfLongLists } from '../memory/long-list-parts.ts';
import type { RunsMemory } from '../memory/runs-memory.ts';
import type { StoreClock } from '../ports/store-clock.ts';
import { Outbox } from './outbox.ts';

export interface RunStateCacheContext {
  readonly run: RunFacts;
  readonly payloadLimits: PayloadLimits;
  /** The clock of the run's Redis. */
  readonly clock: Pick<StoreClock, 'nowMs' | 'latestMs' | 'offsetMs'>;
  /** Default: unlimited. */
  readonly memory?: Pick<RunsMemory, 'held' | 'passedThrough'>;
}

/**
 * The undo record of a decision: the previous state of what it changed, kept until the decision is known to be written.
 */
interface Before extends Pick<StoredRun, 'maps'> {
  readonly size: number;
  /** By state slot. */
  readonly slots: ReadonlyMap<number, Uint8Array>;
  readonly kept: ReadonlyMap<number, RetainedText | undefined>;
}

/**
 * Between `applyDecision` and `settle` this copy is ahead of the store: `view` shows what was decided, and `remembered` what
 * was acknowledged.
 */
export class RunStateCache {
  readonly plan: Plan;
  readonly outbox = new Outbox();
  /** The results and failures that the run retains, as far as they are in memory. */
  readonly texts: RetainedTexts;
  readonly #context: RunStateCacheContext;
  #head: RunHead;
  /** The state slots are mutated in place. Code that keeps them must copy them. */
  #state: RunState;
  #blocks = new EvaluationCache();
  #evaluation: Evaluation;
  /** The backlog counts as last written: how many due messages are held back, by queue. */
  #backlogCounts: ReadonlyMap<string, number>;
  /** Set while this copy is ahead of the store. */
  #before: Before | undefined;
  #failureLength = 0;

  constructor(plan: Plan, stored: StoredRun, context: RunStateCacheContext) {
    this.plan = plan;
    this.#context = context;
    this.#head = stored.head;
    this.texts = new RetainedTexts({
      budget: context.memory?.held ?? new RetainedBudget(),
      namespace: context.run.namespace,
      mayEvict: (at) => this.#before?.kept.has(at) !== true && !this.#isFailure(at),
    });
    this.#state = this.#stateOf(stored);
    this.#loadTexts(stored);
    this.#backlogCounts = stored.backlogCounts;
    this.outbox.load(stored.outbox);
    this.#evaluation = this.#evaluated();
  }

  get head(): RunHead {
    return this.#head;
  }

  get state(): RunState {
    return this.#state;
  }

  get view(): RunView {
    const { payloadLimits } = this.#context;
    return { plan: this.plan, state: this.#state, evaluation: this.#evaluation, payloadLimits, blocks: this.#blocks };
  }

  get backlogCounts(): ReadonlyMap<string, number> {
    return this.#backlogCounts;
  }

  /** Ticks since the run began, but never less than when the current round began, whatever the clock says. */
  get nowTicks(): number {
    return this.#now().nowTicks;
  }

  #now(): Moment {
    const { begunAtMs, roundsAt } = this.#head;
    const { clock } = this.#context;
    const nowTicks = Math.max(ticksSince(begunAtMs, clock.nowMs()), roundsAt.at(-1) ?? 0);
    return { nowTicks, msSince: Math.max(0, clock.latestMs() - begunAtMs - nowTicks * tickMs) };
  }

  /** True while the store has not acknowledged a decision. */
  get isAhead(): boolean {
    return this.#before !== undefined;
  }

  /** The run as the store last acknowledged it. */
  get remembered(): StoredRun {
    return { ...this.known, ...this.#acknowledged() };
  }

  /** The run as acknowledged, with what was decided since. */
  get known(): StoredRun {
    const { slots, maps, signals } = this.#state;
    return {
      ...defined({ signals }),
      head: this.#head,
      slots,
      maps,
      kept: this.texts.all,
      backlogCounts: this.#backlogCounts,
      outbox: this.outbox.texts,
    };
  }

  adopt(stored: StoredRun): void {
    this.#head = stored.head;
    this.#before = undefined;
    this.#state = this.#stateOf(stored);
    this.#loadTexts(stored);
    this.#blocks = new EvaluationCache();
    this.outbox.load(stored.outbox);
    this.#backlogCounts = stored.backlogCounts;
    this.#evaluation = this.#evaluated();
  }

  /** Decides what follows from the observations. Call `applyDecision` to apply the decision. */
  decide(
    seen: readonly Observation[],
    ofPass: Pick<DecisionContext, 'run48' | 'retryOf' | 'groupsOf' | 'discardsResults'>,
  ): Decision {
    const { run, payloadLimits, clock } = this.#context;
    if (clock.offsetMs !== this.#state.clockOffsetMs) {
      this.#state = { ...this.#state, clockOffsetMs: clock.offsetMs };
      this.#blocks = new EvaluationCache();
    }
    const areFailuresMany = this.#failureLength > limits.fullFailuresBytes;
    const context = { ...this.#now(), ...ofPass, run, payloadLimits, blocks: this.#blocks, areFailuresMany };
    return decideInPlace(this.plan, this.#state, seen, context);
  }

  /** Applies a decision that is about to be written. `settle` or `forget` must follow. */
  applyDecision({ state, records, expansions, before, evaluation }: Decision): void {
    if (records.length + expansions.length > 0) {
      const { slots, maps } = this.#state;
      const kept = new Map(records.map(({ at }) => [at, this.texts.get(at)]));
      this.#before = { size: slots.length, slots: before, maps, kept };
    }
    this.#state = { ...state, kept: this.texts };
    this.#retain(records);
    this.#evaluation = evaluation;
  }

  /** Rolls back to the acknowledged state, because the decision is not known to have been written. */
  forget(): void {
    if (this.#before === undefined) return;
    const { slots, maps, kept } = this.#acknowledged();
    this.#before = undefined;
    this.#state = this.#stateOf({ head: this.#head, slots, maps, signals: this.#state.signals });
    this.#loadTexts({ kept });
    this.#blocks = new EvaluationCache();
    this.#evaluation = this.#evaluated();
  }

  /** Commits: the store has written the request and is now at this revision. */
  settle({ publishes, records, backlogCounts }: AdvanceRequest, rev: number): void {
    const decided = this.#before?.slots;
    this.#before = undefined;
    this.texts.enforceLimits();
    this.#head = { ...this.#head, rev };
    const { slots, maps } = this.#state;
    // The records of the decision are applied already. Others are of due tasks whose messages could not be built.
    const unapplied = records.filter(({ at, slot }) => slotStateAt(slots, at) !== slot.state || !decided?.has(at));
    for (const { at, slot } of [...unapplied, ...publishes]) {
      writeSlot(slots, at, slot);
      this.#blocks.touch(at, maps);
    }
    this.#retain(records);
    this.#evictListParts(partsOfLongLists(this.plan, this.#state, records));
    this.#discard(discardsOf({ records }));
    for (const { dispatch } of publishes) if (dispatch.by === 'Outbox') this.outbox.add(dispatch.entry);
    if (backlogCounts.length > 0) {
      const all = new Map([...this.#backlogCounts, ...backlogCounts.map(({ queue, held }) => [queue, held] as const)]);
      this.#backlogCounts = new Map([...all].filter(([, held]) => held > 0));
    }
    this.#evaluation = unapplied.length > 0 ? this.#evaluated() : this.#evaluationAfter(publishes);
  }

  #discard(discards: Discards | undefined): void {
    if (discards === undefined) return;
    for (const at of discards.slots) {
      const text = this.texts.get(at);
      if (typeof text === 'string' && this.#isFailure(at)) this.#failureLength -= text.length;
      this.texts.set(at, undefined);
    }
    this.#state = { ...this.#state, signals: withoutSignals(this.#state.signals, discards.signals) };
  }

  /**
   * Evicts the parts of long lists. References stay in memory: they are short, and spare their tasks a second run if
   * Redis loses them.
   */
  #evictListParts(parts: AdvanceRequest['records']): void {
    if (parts.length === 0) return;
    const values = parts.filter(({ keep = '' }) => !hasReference(keep) || hasInlineValue(keep));
    this.#context.memory?.passedThrough(parts.length, this.texts.evictSlots(values.map(({ at }) => at)));
  }

  /**
   * Updates the evaluation without rescanning all state slots of a wide run. A due step that was published is still
   * active, and only no longer due.
   */
  #evaluationAfter(publishes: AdvanceRequest['publishes']): Evaluation {
    if (publishes.length === 0) return this.#evaluation;
    const { slots, maps } = this.#state;
    const alike = routingRepresentativesOf(this.plan);
    const classOf = (at: number): number =>
      routingClassOf(alike, stepAt(this.plan, stepMemberOfSlot(maps, at).step), slots, at);
    const due = this.#evaluation.due.without(new Map(publishes.map(({ at }) => [at, classOf(at)])));
    return { ...this.#evaluation, due };
  }

  #retain(records: AdvanceRequest['records']): void {
    for (const { at, keep } of records) {
      if (keep === undefined) continue;
      if (this.texts.get(at) === undefined && this.#isFailure(at)) this.#failureLength += keep.length;
      this.texts.set(at, keep);
    }
  }

  #loadTexts({ kept }: Pick<StoredRun, 'kept'>): void {
    this.texts.replace(kept);
    this.#failureLength = 0;
    for (const [at, text] of kept)
      if (typeof text === 'string' && this.#isFailure(at)) this.#failureLength += text.length;
  }

  #isFailure(at: number): boolean {
    return slotStateAt(this.#state.slots, at) !== 'Succeeded';
  }

  #evaluated(): Evaluation {
    const judge = conditionEvaluatorOf(this.plan, this.#state, this.#context.run);
    return evaluate(this.plan, this.#state, { ...this.#now(), judge, blocks: this.#blocks });
  }

  #acknowledged(): Pick<StoredRun, 'slots' | 'maps'> & { readonly kept: ReadonlyMap<number, RetainedText> } {
    const { slots, maps } = this.#state;
    if (this.#before === undefined) return { slots, maps, kept: this.texts.all };
    const { size, slots: bytes, maps: mapsBefore, kept: texts } = this.#before;
    const acknowledged = slots.slice(0, size);
    // Members of maps that this decision expands are not in the store yet.
    for (const [at, each] of bytes) if (at * slotBytes < size) acknowledged.set(each, at * slotBytes);
    const kept = new Map(this.texts.all);
    for (const [at, text] of texts) {
      if (text === undefined) kept.delete(at);
      else kept.set(at, text);
    }
    return { slots: acknowledged, maps: mapsBefore, kept };
  }

  #stateOf({
    head: { cancelled, begunAtMs },
    slots,
    maps,
    signals,
  }: Pick<StoredRun, 'head' | 'slots' | 'maps' | 'signals'>): RunState {
    const found = { items: new Map(), admitted: new Set<number>() };
    const { listBytes, byReference } = this.#context.payloadLimits;
    const lists = { listCharacters: listBytes, hasValueStore: byReference !== undefined };
    const times = { begunAtMs, clockOffsetMs: this.#context.clock.offsetMs };
    // The state slots are copied, because the caller's array may be shared and this one is mutated in place.
    return { slots: slots.slice(), kept: this.texts, maps, signals, cancelled, ...times, ...found, ...lists };
  }
}
