// Builds the arguments with which a due task is called: the result of the previous step or the item of its map, then
// its own arguments with `$result` references resolved. It enforces the size limits of a message. `message.ts` encodes
// the call.
import { nullText, stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { listTooLargeHint, raiseLimitHint } from '#core/base/payload-limits.ts';
import { isLongerThan, utf8Length } from '#core/base/utf8-length.ts';
import { neutralizeReferences } from '#core/celery/values/large-value.ts';
import { joinListItems } from '#core/celery/values/list-parts.ts';
import { mapCall } from '#core/celery/map-call.ts';
import {
  ownArgumentsOf,
  stepAt,
  type Argument,
  type NamedValue,
  type PlanStep,
  type TaskStep,
  isLoop,
} from '#core/runs/canvas/plan.ts';
import { inputAt, referredAt } from '#core/runs/workflow/state/passes.ts';
import { isDone } from '../evaluate/element-state.ts';
import type { Ending } from '../evaluate/ending.ts';
import type { Failure } from '../state/failure.ts';
import { failedWithin, failureAt, reportedWithin } from '../evaluate/failed-member.ts';
import { nthIn } from '../state/map-instance.ts';
import { unpacked } from '../state/items.ts';
import { slotOf } from '../state/layout.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { failureOfValue } from '../values/value-failure.ts';
import { ResultTooLarge } from '../state/value-errors.ts';
import type { StepMember } from '../state/expanded-map.ts';
import { itemTextsOf } from '../values/member-items.ts';
import { inputOf, mapAt, namedValueOf } from '../values/value.ts';

/**
 * A task name and its arguments, each as JSON text. The name is not always the step's, because a chunk is sent as a
 * built-in Celery task that calls the step's task for each item.
 */
export interface Call {
  readonly task: string;
  readonly args: readonly JsonText[];
  readonly kwargs: JsonText;
}

/** What an errback gets: what failed, how it was called, and how it failed. */
export interface FailedCall extends StepMember {
  readonly call: Call;
  readonly failure: Failure;
}

/** The call of a due step. For an errback `failed` is separate, because `messageFor` sends it in one of two forms. */
export type DueCall =
  | { readonly form: 'Plain'; readonly call: Call }
  | { readonly form: 'Errback'; readonly own: Call; readonly failed: FailedCall };

/** How the run ended, as `finally` tasks receive it. */
export interface RunOutcome extends Ending {
  /** Ids of what failed, at most 100: of tasks, and of elements that failed before any of their tasks began. */
  readonly failed: readonly string[];
}

/** Returns the outcome of an element, or without one that of the run. */
export type OutcomeOf = (element?: StepMember) => RunOutcome;

/**
 * Builds the call of one member of a due step. Throws `ResultLost` if a needed value is no longer retained,
 * `ResultTooLarge` for more than `payloadLimits` allows, `NotAList` for an item that cannot be unpacked, and
 * `TextsLeft` if needed results must be fetched from the store first.
 */
export function callOf(view: RunView, step: TaskStep, member: number, outcome: OutcomeOf): DueCall {
  const make = (each: RunView): DueCall => dueCall(each, step, member, outcome);
  return view.state.hasValueStore === true ? orByReference(view, make) : make(view);
}

/** Calls `make` with inline values. If its result is too large, calls it again with every list passed by reference. */
export function orByReference<T>(view: RunView, make: (view: RunView) => T): T {
  try {
    return make(view);
  } catch (error) {
    if (!(error instanceof ResultTooLarge)) throw error;
    return make({ ...view, state: { ...view.state, isByReference: true } });
  }
}

function dueCall(view: RunView, step: TaskStep, member: number, outcome: OutcomeOf): DueCall {
  if (step.role === 'Finally') {
    const ended = outcome(step.parent === -1 ? undefined : { step: step.parent, member });
    return { form: 'Plain', call: withInput(view, step, member, [stringifyJson(ended)]) };
  }
  if (step.input.from !== 'Failure') return { form: 'Plain', call: ownCall(view, step, member) };
  const failed = failedCall(view, { step: step.input.step, member });
  return { form: 'Errback', own: withInput(view, step, member, []), failed };
}

function ownCall(view: RunView, step: TaskStep, member: number): Call {
  const { plan, state } = view;
  const input = step.input.from === 'Pass' ? inputAt(plan, state.maps, { step: step.index, member }) : step.input;
  if (input.from === 'Item' && mapAt(plan, input.map).chunk !== undefined) return chunkCall(view, step, member);
  if (step.immutable) return withInput(view, step, member, []);
  const text = inputOf(plan, state, { step: step.index, member });
  if (text === undefined) return withInput(view, step, member, []);
  const isUnpacked = input.from === 'Item' && mapAt(plan, input.map).unpack;
  return withInput(
    view,
    step,
    member,
    isUnpacked ? unpacked(step.path, text, nthIn(plan, state.maps, { step: input.map, member })) : [text],
  );
}

function chunkCall(view: RunView, step: TaskStep, member: number): Call {
  return callWithItems(view, step, member, joinListItems(itemTextsOf(view, mapAt(view.plan, step.map), member)));
}

/**
 * Builds one call for many items. The task of a batch gets them as a list. For a chunk, the worker calls it for each.
 */
export function callWithItems(view: RunView, step: TaskStep, member: number, list: JsonText): Call {
  const map = mapAt(view.plan, step.map);
  const items = checkSize(view, step, list);
  if (step.batch !== undefined) return withInput(view, step, member, [items]);
  const { task, kwargsText } = mapCall(step.task, items, { unpack: map.unpack });
  return { task, args: [], kwargs: kwargsText };
}

function withInput(view: RunView, step: TaskStep, member: number, input: readonly JsonText[]): Call {
  const first = step.immutable ? [] : input.map((text) => checkSize(view, step, text));
  const { messageBytes = limits.argumentBytes } = view.payloadLimits;
  let length = first.reduce((sum, text) => sum + text.length, 0);
  const own = (argument: Argument): JsonText => {
    const text = argumentText(view, step, argument, member);
    length += text.length;
    if (length <= messageBytes) return text;
    const size = `its arguments total more than ${messageBytes} bytes`;
    throw new ResultTooLarge(
      `${step.path}: ${size}; return references instead of values; ${raiseLimitHint('messageBytes')}`,
    );
  };
  const { args, kwargs } = ownArgumentsOf(step, member);
  return { task: step.task, args: [...first, ...args.map(own)], kwargs: own(kwargs) };
}

/** Returns an argument with its `$result` references resolved. A step without a value gives null. */
function argumentText(view: RunView, step: TaskStep, argument: Argument, member: number): JsonText {
  if (typeof argument === 'string') return argument;
  const { messageBytes = limits.argumentBytes } = view.payloadLimits;
  const parts: string[] = [];
  let length = 0;
  for (const part of argument) {
    const text = typeof part === 'string' ? part : namedValue(view, part, { step: step.index, member });
    parts.push(text);
    length += text.length;
    // Checked before the parts are joined: many large results may together exceed the longest possible string.
    if (length > messageBytes)
      throw tooLarge(view, step, `an argument with $result references is at least ${length} bytes`);
  }
  return checkSize(view, step, parts.join('') as JsonText, 'an argument with $result references');
}

function namedValue({ plan, state, evaluation }: RunView, named: NamedValue, by: StepMember): JsonText {
  const at = referredAt(plan, state, named.step, by);
  const elementState = at && evaluation.states[slotOf(plan, state.maps, at.step, at.member)];
  return isDone(elementState ?? 'Waiting') ? namedValueOf(plan, state, named, by) : nullText;
}

function checkSize(view: RunView, step: TaskStep, text: JsonText, what = 'its input'): JsonText {
  if (!isLongerThan(text, view.payloadLimits.listBytes)) return text;
  throw tooLarge(view, step, `${what} is ${utf8Length(text)} bytes`);
}

function tooLarge(
  { payloadLimits: { listBytes, byReference } }: RunView,
  { path }: TaskStep,
  size: string,
): ResultTooLarge {
  const remedy = listTooLargeHint(byReference !== undefined);
  return new ResultTooLarge(`${path}: ${size}, which exceeds the limit of ${listBytes} for one message; ${remedy}`);
}

/** An errback gets a description of where the large values of the failed call are, not the values themselves. */
function failedCall(view: RunView, element: StepMember): FailedCall {
  const reported = view.plan.sent?.asCelery === true ? reportedWithin(view, element) : undefined;
  const failed = reported ?? failedWithin(view, element);
  const { task, args, kwargs } = calledWith(view, failed);
  const call = { task, args: args.map(neutralizeReferences), kwargs: neutralizeReferences(kwargs) };
  return { ...failed, call, failure: failureAt(view, failed) };
}

/**
 * Reconstructs the call of the failed task. Omits the arguments if their values are no longer retained or could not be
 * passed on.
 */
function calledWith(view: RunView, { step: index, member }: StepMember): Call {
  const step = stepAt(view.plan, index);
  if (step.kind !== 'Task') return { task: elementTask(step), args: [], kwargs: '{}' as JsonText };
  try {
    return ownCall(view, step, member);
  } catch (error) {
    if (failureOfValue(error) === undefined) throw error;
    return withInput(view, { ...step, args: [], kwargs: '{}' as JsonText, byMember: {} }, member, []);
  }
}

/** The task name that an errback gets. An element that is not a task, such as a map, has a name like `arpeggio.map`. */
function elementTask(step: PlanStep): string {
  if (step.kind === 'Task') return step.task;
  return `arpeggio.${(isLoop(step) ? step.loop : step).kind.toLowerCase()}`;
}
