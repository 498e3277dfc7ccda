// After Redis has lost results of a run, finds the finished tasks that must run again: those whose result is gone and
// is still needed by a step that has not ended. `repair.ts` resets them.
import { membersOf } from '#core/runs/canvas/members.ts';
import { limits } from '#core/base/limits.ts';
import {
  namedValuesOf,
  stepAt,
  type MapStep,
  type Plan,
  type PlanStep,
  type TaskStep,
  isLoop,
  namedListOf,
} from '#core/runs/canvas/plan.ts';
import type { StepMember } from '#core/runs/workflow/state/expanded-map.ts';
import { nthIn } from '#core/runs/workflow/state/map-instance.ts';
import { forEachCurrentSlotOf, referredAt, currentPassOf, previousTestOf } from '#core/runs/workflow/state/passes.ts';
import { mapAt } from '#core/runs/workflow/values/value.ts';
import { isOver } from '../evaluate/element-state.ts';
import { evaluate } from '../evaluate/evaluate.ts';
import type { Evaluation } from '../evaluate/evaluation.ts';
import { mapInstanceAt, memberAt } from '../state/map-instance.ts';
import { forEachTaskSlot, slotOf } from '../state/layout.ts';
import type { RunState } from '../state/run-state.ts';
import { containsRunOnceTask, runsOnce } from '../state/runs-once.ts';
import { isInFlight, readSlot, slotStateAt } from '../state/slots.ts';

/** What must be redone to restore the lost values. */
export interface MissingValues {
  /** State slots of finished tasks that must run again. */
  readonly again: ReadonlySet<number>;
  /**
   * State slots of maps whose list must be recomputed. Their members are deleted, because the new list may have another
   * length.
   */
  readonly mapsToReset: ReadonlySet<number>;
  /** State slots of tasks that were scheduled or sent, and whose arguments are lost. */
  readonly callLost: ReadonlySet<number>;
}

export interface MissingContext {
  readonly nowTicks: number;
  /**
   * Whether the run stays in its round. Then tasks in flight need nothing, because they already have their arguments,
   * and a result that was lost too often is not recomputed. The result of a task that must run only once is never
   * recomputed.
   */
  readonly isSameRound: boolean;
}

interface Search {
  readonly plan: Plan;
  readonly state: RunState;
  readonly isSameRound: boolean;
  /** The states of elements, by state slot. */
  readonly states: Evaluation['states'];
  readonly again: Set<number>;
  readonly mapsToReset: Set<number>;
  /** Memoizes whether an element's value is available, by state slot. */
  readonly answers: Map<number, boolean>;
}

/**
 * Finds the missing values in the current state. Tasks that run again may need further ones, so call it again after the
 * reset.
 */
export function missingValues(plan: Plan, state: RunState, { nowTicks, isSameRound }: MissingContext): MissingValues {
  // Every condition counts as true here, because any step that may run needs its inputs.
  const { states, stage } = evaluate(plan, state, { nowTicks, judge: () => 'Holds' });
  const found = { again: new Set<number>(), mapsToReset: new Set<number>(), answers: new Map<number, boolean>() };
  const search: Search = { plan, state, isSameRound, states, ...found };
  const callLost = new Set<number>();
  // The final result is needed until the run has ended. After that it has been reported.
  if (stage !== 'Ended') hasValue(search, 0, 0);
  forEachTaskSlot(plan, state.maps, (step, member, at) => {
    const own = slotStateAt(state.slots, at);
    if (isOver(states[at] ?? 'Waiting') || (isSameRound && isInFlight(own)) || hasArguments(search, step, member))
      return;
    if (own !== 'Waiting') callLost.add(at);
  });
  for (const step of plan.steps) {
    if (step.kind === 'Task') continue;
    forEachCurrentSlotOf(plan, state, step, (_step, member, at) => {
      checkCompositeInputs(search, step, { member, at });
      if (isTestOutdated(search, step, member)) callLost.add(at);
    });
  }
  return { again: search.again, mapsToReset: search.mapsToReset, callLost };
}

/** Whether a loop has decided what follows a pass, part of which runs again. It must then decide anew. */
function isTestOutdated({ plan, state, states }: Search, step: PlanStep, member: number): boolean {
  if (step.kind !== 'LoopTest' || slotStateAt(state.slots, slotOf(plan, state.maps, step.index, member)) === 'Waiting')
    return false;
  return !isOver(states[slotOf(plan, state.maps, step.parent + 1, member)] ?? 'Waiting');
}

/** Checks what an unfinished composite needs: the values for its condition, and for a map its list. */
function checkCompositeInputs(search: Search, step: PlanStep, { member, at }: { member: number; at: number }): void {
  if (isOver(search.states[at] ?? 'Waiting')) return;
  hasCondition(search, step, member);
  if (step.kind === 'LoopTest' && step.isValueNeeded) hasInput(search, step, member);
  if (step.kind !== 'Map' || search.state.maps.has(at)) return;
  if (takesInput(step) || step.loop?.takesInput === true) hasList(search, step, member);
  checkUnexpandedMapInputs(search, step, member);
}

/** Checks what an unexpanded map will need. Nothing in it has ended, but it may reference steps outside. */
function checkUnexpandedMapInputs(search: Search, { index, each, width }: MapStep, member: number): void {
  for (const step of search.plan.steps.slice(each, each + width)) {
    const named = [...namedBy(step), ...(step.kind === 'Task' ? fedBy(step) : [])];
    for (const other of [...named, ...(step.when?.steps.values() ?? [])]) {
      if (other < each || other >= each + width) hasNamedValue(search, other, { step: index, member });
    }
  }
}

function namedBy(step: PlanStep): readonly number[] {
  return namedValuesOf(step).map((named) => named.step);
}

/**
 * Returns the step whose result a task takes. For the members of a wide group that a client sent, it is outside the
 * map.
 */
function fedBy({ immutable, input }: TaskStep): readonly number[] {
  return !immutable && input.from === 'Step' ? [input.step] : [];
}

function hasNamedValue(search: Search, step: number, by: StepMember): boolean {
  const at = referredAt(search.plan, search.state, step, by);
  return at === undefined || hasValue(search, at.step, at.member);
}

/** Whether the value of an element is available. If not, the tasks that produce it are collected. */
function hasValue(search: Search, index: number, member: number): boolean {
  const { plan, state, answers } = search;
  const at = slotOf(plan, state.maps, index, member);
  const known = answers.get(at);
  if (known !== undefined) return known;
  const found = findValue(search, stepAt(plan, index), { member, at });
  answers.set(at, found);
  return found;
}

/** An element that failed, was cancelled or was skipped never has a value, so nothing is missing. */
function findValue(search: Search, step: PlanStep, { member, at }: { member: number; at: number }): boolean {
  const elementState = search.states[at] ?? 'Waiting';
  if (elementState === 'PassedOver') return hasInput(search, step, member);
  if (isOver(elementState) && elementState !== 'Succeeded') return true;
  // An element that may still be passed over would have its input as value.
  const isInputAvailable = elementState === 'Succeeded' || step.when === undefined || hasInput(search, step, member);
  return hasOwnValue(search, step, member) && isInputAvailable;
}

function hasOwnValue(search: Search, step: PlanStep, member: number): boolean {
  switch (step.kind) {
    case 'Task':
    case 'Wait':
    case 'LoopTest':
      return hasResult(search, step, member);
    case 'Chain': {
      const last = step.members.at(-1);
      return last === undefined ? hasInput(search, step, member) : hasValue(search, last, member);
    }
    case 'Chord':
      return hasValue(search, step.body, member);
    case 'Group':
      return areAllAvailable(membersOf(step), (each) => hasValue(search, each, member));
    case 'Map':
      return hasMapValue(search, step, member);
  }
}

function hasResult(search: Search, step: PlanStep, member: number): boolean {
  const { plan, state, again, isSameRound } = search;
  const at = slotOf(plan, state.maps, step.index, member);
  const slot = readSlot(state.slots, at);
  if (slot.state !== 'Succeeded') return false;
  const isUnrecoverable = runsOnce(step) || (isSameRound && slot.lost >= limits.lostAttempts);
  if (state.kept.get(at) !== undefined || isUnrecoverable) return true;
  again.add(at);
  if (step.kind === 'Task') hasArguments(search, step, member);
  return false;
}

function hasMapValue(search: Search, map: MapStep, member: number): boolean {
  const expanded = mapInstanceAt(search.plan, search.state.maps, { step: map.index, member });
  if (expanded === undefined) return false;
  if (isLoop(map)) return hasValue(search, map.each, memberAt(expanded, currentPassOf(search.state.slots, expanded)));
  let lacking = 0;
  for (let nth = 0; nth < expanded.count; nth += 1)
    if (!hasValue(search, map.each, memberAt(expanded, nth))) lacking += 1;
  // Only the list says how many nulls a last chunk or batch that failed stands for.
  const last = search.states[expanded.base + expanded.count - 1];
  return (map.chunk === undefined || last !== 'Continued' || hasItems(search, map, member)) && lacking === 0;
}

/**
 * Whether everything is there that a task is called with. An errback gets a failure, whatever became of the values. A
 * `finally` task gets the outcome of the run, which nobody knows while parts of the run still run again.
 */
function hasArguments(search: Search, step: TaskStep, member: number): boolean {
  const isOutcomeAvailable =
    step.role !== 'Finally' ||
    isOver(search.states[slotOf(search.plan, search.state.maps, Math.max(0, step.parent), member)] ?? 'Waiting');
  const isInputAvailable = !takesInput(step) || hasInput(search, step, member);
  const areReferencesAvailable = areAllAvailable(namedBy(step), (each) =>
    hasNamedValue(search, each, { step: step.index, member }),
  );
  return hasCondition(search, step, member) && isInputAvailable && areReferencesAvailable && isOutcomeAvailable;
}

function takesInput(step: TaskStep | MapStep): boolean {
  if (step.kind === 'Map') return step.over.from === 'Input';
  return !step.immutable;
}

function hasCondition(search: Search, step: PlanStep, member: number): boolean {
  const { when } = step;
  if (when === undefined) return true;
  const isInputAvailable = !when.condition.usesResult || hasInput(search, step, member);
  return (
    areAllAvailable([...when.steps.values()], (each) => hasNamedValue(search, each, { step: step.index, member })) &&
    isInputAvailable
  );
}

function hasList(search: Search, map: MapStep, member: number): boolean {
  const named = namedListOf(map);
  return named === undefined
    ? hasInput(search, map, member)
    : hasNamedValue(search, named.step, { step: map.index, member });
}

function hasInput(search: Search, { input }: Pick<PlanStep, 'input'>, member: number): boolean {
  const { plan } = search;
  switch (input.from) {
    case 'Nothing':
    case 'Failure':
      return true;
    case 'Step':
      return hasValue(search, input.step, member);
    case 'Steps':
      return areAllAvailable(input.steps, (each) => hasValue(search, each, member));
    case 'Header': {
      const chord = stepAt(plan, input.chord);
      return chord.kind !== 'Chord' || areAllAvailable(chord.header, (each) => hasValue(search, each, member));
    }
    case 'Item':
      return hasItems(search, stepAt(plan, input.map), member);
    case 'Pass':
      return hasPassInput(search, mapAt(plan, input.loop), member);
  }
}

/** Earlier passes retain nothing, so a loop that has lost the input of its current pass starts again from the first. */
function hasPassInput(search: Search, loop: MapStep, member: number): boolean {
  const { plan, state } = search;
  const at = { step: loop.index, member };
  if (nthIn(plan, state.maps, at) === 0) return hasInput(search, loop, member);
  const test = previousTestOf(plan, state.maps, at);
  if (state.kept.get(slotOf(plan, state.maps, test.step, test.member)) !== undefined || containsRunOnceTask(plan, loop))
    return true;
  search.mapsToReset.add(slotOf(plan, state.maps, loop.index, member));
  return false;
}

function hasItems(search: Search, map: PlanStep, member: number): boolean {
  if (map.kind !== 'Map' || !takesInput(map) || containsRunOnceTask(search.plan, map) || hasList(search, map, member))
    return true;
  search.mapsToReset.add(slotOf(search.plan, search.state.maps, map.index, member));
  return false;
}

/** Like `every`, but does not stop at the first missing value, so that all of them are collected. */
function areAllAvailable<T>(all: readonly T[], isAvailable: (each: T) => boolean): boolean {
  return all.filter((each) => !isAvailable(each)).length === 0;
}
