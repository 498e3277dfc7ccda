// The decision step of the workflow engine: applies new observations (task results, and workers' reports of starts and
// ends) to the state of a run, and returns the changes to its state slots (the stored state of each task) and the tasks
// that are now due. It does no I/O. `operator/engine` calls it once in each cycle over the run.
import type { JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { truncateText } from '#core/base/truncate.ts';
import { continuationOf } from '#core/runs/canvas/continuation.ts';
import { maxFailuresOf } from '#core/runs/canvas/counted-members.ts';
import { stepAt, type Plan, type PlanStep, type TaskStep } from '#core/runs/canvas/plan.ts';
import { itemCount } from '#core/celery/values/list-parts.ts';
import { allowedFailures } from '#core/resources/workflow/max-failures.ts';
import { hasBegun } from '#core/runs/workflow/state/has-begun.ts';
import { failedAs } from '../evaluate/element-state.ts';
import type { SlotRecord, Expansion } from '../state/advance.ts';
import type { EvaluationCache } from '../evaluate/evaluation-cache.ts';
import { evaluate } from '../evaluate/evaluate.ts';
import type { Change, Evaluation, FailureExcess } from '../evaluate/evaluation.ts';
import { failedWithin, failureAt } from '../evaluate/failed-member.ts';
import {
  briefFailure,
  decodeFailure,
  encodeFailure,
  engineFailure,
  isEngineFailure,
  readFailure,
} from '../state/failure.ts';
import { expandMaps, type ExpansionContext } from './expand-maps.ts';
import { conditionEvaluatorOf, type RunFacts } from './evaluate-conditions.ts';
import type { Observation } from './observation.ts';
import { overflowRecord, trackListLength, type LongList } from './list-overflow.ts';
import { recordOf, type RecordContext } from './task-transitions.ts';
import type { ResultLimits } from './result-limit.ts';
import { TextsLeft, type RetainedText, type UnfetchedTexts } from '../state/unfetched-texts.ts';
import type { MissingInput } from '../evaluate/missing-input.ts';
import { resultConsumedBy } from '../state/consumed-results.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { abortedSlot } from '../state/aborted.ts';
import type { StepMember } from '../state/expanded-map.ts';
import type { RetainedTextLookup, RunState } from '../state/run-state.ts';
import { isInFlight, readSlot, slotBytes, slotStateAt, writeSlot, type Slot, type Slots } from '../state/slots.ts';
import { slotCount, slotOf } from '../state/layout.ts';
import { membersAt } from '../state/map-instance.ts';
import { describeJsonType } from '../values/describe-json-type.ts';
import { failureOfValue } from '../values/value-failure.ts';
import { itemsOfMember, mapAt } from '../values/value.ts';
import { type PassContext, testPass } from './test-pass.ts';

export interface DecisionContext extends RecordContext, ExpansionContext {
  readonly run: RunFacts;
  readonly payloadLimits: ResultLimits;
  /**
   * True when the retained failures already take much memory. Further ones then retain only their type and message.
   * Default false.
   */
  readonly areFailuresMany?: boolean;
  /** The evaluation cache for these state slots. If absent, all slots are evaluated. */
  readonly blocks?: EvaluationCache;
}

export interface Decision {
  /** The state after these records and expansions. */
  readonly state: RunState;
  /** Changed state slots, to be stored together with what follows from them. Only the latest record of each slot. */
  readonly records: readonly SlotRecord[];
  readonly expansions: readonly Expansion[];
  /**
   * The previous bytes of each changed state slot, which remain the stored value until the store acknowledges the
   * decision.
   */
  readonly before: ReadonlyMap<number, Uint8Array>;
  /** Changed state slots that were in flight and no longer are. */
  readonly landed: readonly number[];
  /** State slots that the engine ended itself, without a worker's result: their message was withdrawn or is lost. */
  readonly unanswered: ReadonlySet<number>;
  /** State slots of results that these records discard, because the next task has used them. */
  readonly consumed: readonly number[];
  /** The evaluation of the new state. `evaluation.due` has the tasks to publish. */
  readonly evaluation: Evaluation;
  /** State slots of tasks that must run again first, because later steps need their results and these are lost. */
  readonly runAgain: ReadonlySet<number>;
  /** Results that must be fetched from the store first, because later steps need them. */
  readonly fetch: readonly UnfetchedTexts[];
  /** Observations that cannot be applied until those results are fetched. Pass them to the next decision again. */
  readonly deferred: readonly Observation[];
  /** True if the evaluation is incomplete, so the caller must decide again. */
  readonly hasMore: boolean;
}

/** Soft limit on the records and expansions of one decision. The rest follows in the next one. */
const maxRecords = 2_000;

/**
 * Applies observations to the state of a run, and finds what follows. Level-triggered: `due` depends on the state
 * alone, so a task that was not published because of a crash is due again.
 */
export function decide(
  plan: Plan,
  current: RunState,
  seen: readonly Observation[],
  context: DecisionContext,
): Decision {
  return decideInPlace(plan, { ...current, slots: current.slots.slice() }, seen, context);
}

/** Like `decide`, but mutates the caller's array of state slots, unless that has to grow because maps are expanded. */
export function decideInPlace(
  plan: Plan,
  current: RunState,
  seen: readonly Observation[],
  context: DecisionContext,
): Decision {
  const draft = draftOf(plan, current, context.blocks);
  for (const observation of seen) applyObservation(draft, plan, observation, context);
  for (;;) {
    draft.lackingForLoops = [];
    const judge = conditionEvaluatorOf(plan, draft.state, context.run);
    const evaluation = evaluate(plan, draft.state, { ...context, judge });
    if (recordAborts(draft, plan, evaluation, context.nowTicks)) continue;
    const hasChanged =
      evaluation.changes.length > 0 && applyChanges(draft, { ...context, plan, state: draft.state, evaluation, judge });
    const isSettled = !expand(draft, plan, evaluation.toExpand, context) && !hasChanged;
    if (!isSettled && draft.records.size + draft.expansions.length < maxRecords) continue;
    return decisionOf(draft, evaluation, !isSettled);
  }
}

/** Records the changes that an evaluation requests. Returns whether any of them could be recorded. */
function applyChanges(draft: Draft, context: PassContext): boolean {
  const { changes } = context.evaluation;
  for (const change of changes) {
    if (change.to === 'GivenUp') continue;
    const found =
      change.to === 'Tested' ? testPass(context, change.pass) : recordOfChange(draft.state, change, context.nowTicks);
    if ('slot' in found) write(draft, found);
    else draft.lackingForLoops.push(found);
  }
  return draft.lackingForLoops.length < changes.length;
}

/**
 * Records the elements that abort, and returns whether there are any. If so, the rest of the evaluation is stale and
 * must not be used.
 */
function recordAborts(draft: Draft, plan: Plan, evaluation: Evaluation, nowTicks: number): boolean {
  if (plan.hasFailureLimits !== true) return abortOverflowingLists(draft, plan, evaluation, nowTicks);
  const changes = evaluation.changes.filter((change) => change.to === 'GivenUp');
  for (const { excess } of changes)
    write(draft, abortRecord({ plan, state: draft.state, evaluation }, excess, nowTicks));
  return changes.length > 0 || abortOverflowingLists(draft, plan, evaluation, nowTicks);
}

function abortOverflowingLists(draft: Draft, plan: Plan, evaluation: Evaluation, nowTicks: number): boolean {
  let hasStopped = false;
  for (const [at, long] of draft.longLists) {
    draft.longLists.delete(at);
    const record = overflowRecord({ plan, state: draft.state, evaluation }, long, nowTicks);
    if (record !== undefined) write(draft, record);
    hasStopped ||= record !== undefined;
  }
  return hasStopped;
}

function decisionOf(draft: Draft, evaluation: Evaluation, hasMore: boolean): Decision {
  const { state, records, expansions, before, lacking, unanswered, consumed } = draft;
  const landed = draft.inFlight.filter((at) => !isInFlight(slotStateAt(state.slots, at)));
  const lacks = [...lacking, ...draft.lackingForLoops, ...draft.deferred];
  const runAgain = new Set([
    ...evaluation.runAgain,
    ...lacks.flatMap((lack) => ('runAgain' in lack ? [lack.runAgain] : [])),
  ]);
  const fetch = [...evaluation.fetch, ...lacks.flatMap((lack) => ('fetch' in lack ? [lack.fetch] : []))];
  const found = { records: [...records.values()], expansions, before, landed, unanswered, consumed };
  const deferred = draft.deferred.map(({ seen }) => seen);
  return { state, ...found, evaluation, runAgain, fetch, deferred, hasMore };
}

/** A decision under construction. Nobody else reads its state before the call returns. */
interface Draft {
  state: RunState;
  readonly records: Map<number, SlotRecord>;
  readonly before: Map<number, Uint8Array>;
  readonly expansions: Expansion[];
  /** The inputs that are missing for maps that cannot be expanded yet. */
  lacking: readonly MissingInput[];
  /** The same for passes of loops that cannot be tested yet. */
  lackingForLoops: MissingInput[];
  readonly deferred: { readonly seen: Observation; readonly fetch: UnfetchedTexts }[];
  /** Changed state slots that were in flight before. */
  readonly inFlight: number[];
  readonly unanswered: Set<number>;
  readonly consumed: number[];
  /** Result lists that these observations may have made too long, by state slot. */
  readonly longLists: Map<number, LongList>;
  readonly blocks: EvaluationCache | undefined;
}

function draftOf(plan: Plan, current: RunState, blocks: EvaluationCache | undefined): Draft {
  const slots = withCapacity(current.slots, slotCount(plan, current.maps));
  const records = new Map<number, SlotRecord>();
  const state = { ...current, slots, kept: retainedWith(current.kept, records) };
  const unanswered = new Set<number>();
  const found = { records, before: new Map<number, Uint8Array>(), expansions: [], lacking: [], inFlight: [] };
  return { state, ...found, lackingForLoops: [], deferred: [], consumed: [], longLists: new Map(), unanswered, blocks };
}

function withCapacity(slots: Slots, count: number): Slots {
  if (slots.length >= count * slotBytes) return slots;
  const longer = new Uint8Array(count * slotBytes);
  longer.set(slots);
  return longer;
}

function applyObservation(draft: Draft, plan: Plan, seen: Observation, context: DecisionContext): void {
  const unchecked = recordOf(plan, draft.state, seen, context);
  if (unchecked === undefined) return;
  const record = checkedBatch(plan, draft.state, seen, unchecked);
  if (record instanceof TextsLeft) draft.deferred.push({ seen, fetch: record });
  else writeObserved(draft, plan, { seen, record }, context);
}

function writeObserved(
  draft: Draft,
  plan: Plan,
  { seen, record }: { readonly seen: Observation; readonly record: SlotRecord },
  context: DecisionContext,
): void {
  if ('failure' in seen && isEngineFailure(seen.failure)) draft.unanswered.add(record.at);
  else draft.unanswered.delete(record.at);
  const isBrief = context.areFailuresMany === true && 'failure' in seen && record.keep !== undefined;
  const brief = isBrief ? { ...record, keep: encodeFailure(briefFailure(decodeFailure(record.keep))) } : record;
  write(draft, discardingInput(draft, plan, brief));
  const long = trackListLength(plan, draft.state, record);
  if (long !== undefined) draft.longLists.set(long.at, long);
  for (const passedOver of clearedByTask(plan, draft.state, seen, record)) write(draft, passedOver);
}

function discardingInput(draft: Draft, plan: Plan, record: SlotRecord): SlotRecord {
  const input = record.slot.state === 'Succeeded' ? resultConsumedBy(plan, draft.state, record.at) : undefined;
  if (input === undefined) return record;
  draft.consumed.push(input);
  return { ...record, discards: { slots: [input], signals: [] } };
}

/** Overlays the texts of the new records on the texts retained so far. */
function retainedWith(kept: RetainedTextLookup, records: ReadonlyMap<number, SlotRecord>): RetainedTextLookup {
  return { get: (slot): RetainedText | undefined => records.get(slot)?.keep ?? kept.get(slot) };
}

function write({ state, records, before, inFlight, blocks }: Draft, record: SlotRecord): void {
  const first = record.at * slotBytes;
  if (!records.has(record.at)) {
    before.set(record.at, state.slots.slice(first, first + slotBytes));
    if (isInFlight(slotStateAt(state.slots, record.at))) inFlight.push(record.at);
  }
  blocks?.touch(record.at, state.maps);
  writeSlot(state.slots, record.at, record.slot);
  records.set(record.at, record);
}

function recordOfChange(
  state: RunState,
  change: Exclude<Change, { to: 'GivenUp' | 'Tested' }>,
  nowTicks: number,
): SlotRecord {
  if (change.to === 'Record') {
    const { to: _, ...record } = change;
    return record;
  }
  const before = readSlot(state.slots, change.at);
  if (change.to === 'Scheduled')
    return { at: change.at, slot: { ...before, state: 'Scheduled', atTicks: change.dueTicks } };
  const slot: Slot = { ...before, state: change.to, atTicks: nowTicks };
  if (change.to === 'PassedOver') return { at: change.at, slot };
  return { at: change.at, slot, keep: encodeFailure(engineFailure('ConditionFailed', change.error)) };
}

/** Expands the maps in these state slots. Returns whether any of them was expanded or failed. */
function expand(draft: Draft, plan: Plan, slots: readonly number[], context: ExpansionContext): boolean {
  if (slots.length === 0) return false;
  const { maps, expansions, failed, lacks } = expandMaps(plan, draft.state, slots, context);
  draft.state = { ...draft.state, maps, slots: withCapacity(draft.state.slots, slotCount(plan, maps)) };
  draft.lacking = lacks;
  draft.expansions.push(...expansions);
  for (const { step } of expansions) draft.blocks?.touch(step, maps);
  for (const record of failed) write(draft, record);
  return expansions.length + failed.length > 0;
}

type View = Pick<RunView, 'plan' | 'state' | 'evaluation'>;

/**
 * Returns the failure with which a group, chord or map aborts when more of its members have failed than `maxFailures`
 * allows. Its message quotes the error of the first member that failed.
 */
function abortRecord(view: View, excess: FailureExcess, nowTicks: number): SlotRecord {
  const { plan, state } = view;
  const step = stepAt(plan, excess.step);
  const first = failedWithin(view, firstFailed(view, step, excess));
  const { type, message } = readFailure(failureAt(view, first));
  const cause = `${nameOf(stepAt(plan, first.step))} failed with ${truncateText(type, limits.classNameCharacters)}`;
  const quoted = message === '' ? '' : `: ${truncateText(message, limits.shownErrorCharacters)}`;
  const failure = engineFailure('TooManyFailures', `${step.path}: ${describeExcess(step, excess)}; ${cause}`, quoted);
  const at = slotOf(plan, state.maps, excess.step, excess.member);
  return { at, slot: abortedSlot(failedAs(step), nowTicks), keep: encodeFailure(failure) };
}

function describeExcess(step: PlanStep, { failed, members, items }: FailureExcess): string {
  const maxFailures = maxFailuresOf(step) ?? 0;
  const percentage = String(maxFailures).includes('%') ? ` (${maxFailures})` : '';
  const counts = items === undefined ? `${failed} of ${members} members` : `${items.failed} of ${items.all} items`;
  return `${counts} failed, and maxFailures allows ${allowedFailures(maxFailures, items?.all ?? members)}${percentage}`;
}

function nameOf(step: PlanStep): string {
  return step.kind === 'Task' ? `task ${step.task}` : step.path;
}

function firstFailed(
  { plan, state, evaluation }: View,
  step: PlanStep,
  { member, members }: FailureExcess,
): StepMember {
  const inner = membersAt(plan, state.maps, { step: step.index, member });
  for (let nth = 0; nth < members; nth += 1) {
    const at = inner.at(nth);
    const memberState = evaluation.states[slotOf(plan, state.maps, at.step, at.member)];
    if (memberState === 'Continued' && stepAt(plan, at.step).isCounted === true) return at;
  }
  throw new RangeError(`${step.path}: aborted, although none of its members has failed`);
}

/**
 * A task in a map with `batch` gets a list of items. This turns its success into a failure unless it has one result for
 * each. Other records are returned unchanged. Returns `TextsLeft` if the items must be fetched and counted first.
 */
function checkedBatch(plan: Plan, state: RunState, seen: Observation, record: SlotRecord): SlotRecord | TextsLeft {
  const step = plan.steps[seen.step];
  if (step?.kind !== 'Task' || step.batch === undefined) return record;
  if (seen.seen !== 'Succeeded' || record.slot.state !== 'Succeeded') return record;
  const items = itemsSent(plan, state, step, seen.member);
  if (items instanceof TextsLeft) return items;
  const wrong = mismatch(seen.result, items);
  if (wrong === undefined) return record;
  const message = `${step.path}: ${wrong}; with batch, the task must return a list with one result for each item, in their order`;
  const keep = encodeFailure(engineFailure('BatchMismatch', message));
  return { at: record.at, slot: { ...record.slot, state: failedAs(step) }, keep };
}

/** Returns how many items the batch was sent, or undefined if Redis has lost the list. */
function itemsSent(plan: Plan, state: RunState, step: TaskStep, member: number): number | TextsLeft | undefined {
  try {
    return itemsOfMember(plan, state, mapAt(plan, step.map), member);
  } catch (error) {
    if (error instanceof TextsLeft) return error;
    if (failureOfValue(error) === undefined) throw error;
    return undefined;
  }
}

function mismatch(result: JsonText, items: number | undefined): string | undefined {
  const results = itemCount(result);
  if (results === undefined) return `the task returned ${describeJsonType(result)} instead of a list`;
  if (items === undefined || results === items) return undefined;
  return `the task received ${items} ${items === 1 ? 'item' : 'items'} and returned a list of ${results}`;
}

type SlotsAndMaps = Pick<RunState, 'slots' | 'maps'>;

/**
 * Returns the records that mark steps as PassedOver when a task has cleared `self.request.chain` or
 * `self.request.callbacks`. They are written together with the task's success, so no copy of the run's state has the
 * success without the marks.
 */
function clearedByTask(plan: Plan, state: SlotsAndMaps, seen: Observation, success: SlotRecord): readonly SlotRecord[] {
  if (seen.seen !== 'Succeeded' || seen.cleared === undefined || success.slot.state !== 'Succeeded') return [];
  const { rest, links, laterLinks } = continuationOf(plan, stepAt(plan, seen.step));
  // Celery attaches the callbacks of a chain to its last task, so they are cleared with it.
  const ofChain = plan.sent?.asCelery === true ? [...rest, ...laterLinks] : rest;
  const cleared = seen.cleared.flatMap((what) => (what === 'chain' ? ofChain : links));
  // A task whose result was lost runs again. By then it is too late to stop what followed its first run.
  if (cleared.some((step) => hasBegun(plan, state, step, seen.member))) return [];
  return cleared.map((step) => {
    const at = slotOf(plan, state.maps, step, seen.member);
    return { at, slot: { ...readSlot(state.slots, at), state: 'PassedOver', atTicks: success.slot.atTicks } };
  });
}
