// Decides whether a run accepts a signal: it finds the `wait` step, and checks the sender, the value and the time.
// `storeSignal` then repeats atomically those checks that a timeout, a cancel or another signal may overtake.

import { defined } from '#core/base/defined.ts';
import { type JsonText, nullText, parseJson } from '#core/base/json-text.ts';
import { isSameJson } from '#core/base/same-json.ts';
import { truncateText } from '#core/base/truncate.ts';
import { isLongerThan } from '#core/base/utf8-length.ts';
import { type Plan, type WaitStep, enclosingMapsOf, isLoop, type MapStep } from '#core/runs/canvas/plan.ts';
import { hasReference } from '#core/celery/values/large-value.ts';
import { problemOfValue } from '#core/resources/templates/parameters.ts';
import { markedNumberText } from '#core/resources/workflow/marked-numbers.ts';
import { evaluate } from '#core/runs/workflow/evaluate/evaluate.ts';
import { expiryTicksOf } from '#core/runs/workflow/evaluate/visit-wait.ts';
import { paddedSlots } from '#core/runs/workflow/recovery/repair.ts';
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import type { ExpandedMap } from '#core/runs/workflow/state/expanded-map.ts';
import { initialState } from '#core/runs/workflow/state/initial-state.ts';
import { currentPassOf, isBetweenPasses } from '#core/runs/workflow/state/passes.ts';
import { slotStateAt, ticksSince, readSlot } from '#core/runs/workflow/state/slots.ts';
import { addressOfSignal, type SignalAddress, slotOfSignal, signalKeyOf, type Signal } from './signal.ts';
import { isOpen, isRetryLoop, isSignalUsed, type SignalView, storedAddressOf, unusedStateOf } from './signal-use.ts';
import { targetOf, type SignalWrite } from './store-signal.ts';

export interface SignalRequest {
  readonly name: string;
  /** Default: null. */
  readonly value?: JsonText;
  /** Instead of a value: the step fails with `SignalRejected` and this message. */
  readonly failure?: string;
  readonly sender: string;
  readonly groups: readonly string[];
  /** Whether Kubernetes authenticated the sender. The groups of other senders are ignored. */
  readonly verified: boolean;
  readonly note?: string;
  /** The index in each map around the step, the outermost first. */
  readonly item?: readonly number[];
  /** The pass of the innermost loop around the step, from 1. Default: the current one. */
  readonly pass?: number;
  /** For a redelivered signal: the `targetOf` its earlier delivery. It counts for no other pass or round. */
  readonly target?: string;
}

export interface SignalRefusal {
  readonly ok: false;
  readonly refusal: 'UnknownSignal' | 'Invalid' | 'Forbidden' | 'Conflict' | 'TooLate' | 'NotStarted';
  readonly message: string;
}

/** `Duplicate`: an equal signal was accepted before. `isEarly`: the step is not due yet. */
export type SignalReply =
  | { readonly ok: true; readonly outcome: 'Accepted' | 'Duplicate'; readonly isEarly: boolean }
  | SignalRefusal;

/** The reply, and the write that must succeed before it is given. */
export interface SignalDecision {
  readonly reply: SignalReply;
  readonly write?: SignalWrite;
}

const maxValueBytes = 16 * 1024;
const maxTextCharacters = 1_024;
const maxSenderCharacters = 253;

/** Limits the signals for items of maps that have not begun, whose indexes cannot be checked. */
const maxEarlySignals = 1_000;

export function decideSignal(
  plan: Plan,
  stored: StoredRun | undefined,
  request: SignalRequest,
  nowMs: number,
): SignalDecision {
  const waits = plan.steps.filter((step) => step.kind === 'Wait');
  const step = waits.find(({ signal }) => signal === request.name);
  if (step === undefined) return { reply: unknownSignal(request.name, waits) };
  const refusal = checkSender(step, request) ?? checkContent(step, request);
  if (refusal !== undefined) return { reply: refusal };
  if (stored === undefined)
    return {
      reply: refuse('NotStarted', 'the run has not started, or its state is gone; signal it once it is running'),
    };
  const address = addressOf(plan, stored, step, request);
  if ('refusal' in address) return { reply: address };
  const key = signalKeyOf(storedAddressOf(plan, stored, address));
  const at = slotOfSignal(plan, stored.maps, address);
  return decideAt({ ...viewOf(plan, stored, nowMs), stored, step, address, key, at, nowMs }, request);
}

/** A condition that is undecided counts as true, because its step may still run. */
function viewOf(plan: Plan, stored: StoredRun, nowMs: number): SignalView {
  const { maps, kept, signals } = stored;
  const { begunAtMs, cancelled } = stored.head;
  const state = { ...initialState(begunAtMs), slots: paddedSlots(plan, stored), maps, kept, signals, cancelled };
  const evaluation = evaluate(plan, state, { nowTicks: ticksSince(begunAtMs, nowMs), judge: () => 'Holds' });
  return { plan, state, evaluation };
}

function refuse(refusal: SignalRefusal['refusal'], message: string): SignalRefusal {
  return { ok: false, refusal, message };
}

function unknownSignal(name: string, waits: readonly WaitStep[]): SignalRefusal {
  const names = waits.slice(0, 10).map(({ signal }) => signal);
  const known = names.length === 0 ? 'it has no wait step' : `its signals are ${names.join(', ')}`;
  return refuse('UnknownSignal', `the run has no signal ${JSON.stringify(name.slice(0, 253))}; ${known}`);
}

function checkSender({ signal, groups, verifiedOnly }: WaitStep, request: SignalRequest): SignalRefusal | undefined {
  if (!request.verified && (verifiedOnly === true || groups !== undefined))
    return refuse('Forbidden', `signal ${signal} accepts only verified senders; send it with kubectl arpeggio signal`);
  if (groups?.some((group) => request.groups.includes(group)) !== false) return undefined;
  return refuse('Forbidden', `signal ${signal} must come from a member of one of these groups: ${groups.join(', ')}`);
}

function checkContent(step: WaitStep, { value, failure, note }: SignalRequest): SignalRefusal | undefined {
  if ([note, failure].some((text) => text !== undefined && text.length > maxTextCharacters))
    return refuse('Invalid', `a note or a reason may have at most ${maxTextCharacters} characters; shorten it`);
  if (failure !== undefined)
    return value === undefined ? undefined : refuse('Invalid', 'give either a value or a failure');
  const problem = problemOfText(step, value ?? nullText);
  return problem === undefined ? undefined : refuse('Invalid', `the value of signal ${step.signal} ${problem}`);
}

function problemOfText({ type, enum: choices }: WaitStep, text: JsonText): string | undefined {
  if (isLongerThan(text, maxValueBytes))
    return `is larger than ${maxValueBytes / 1024} KiB; store it elsewhere, and send its address`;
  if (hasReference(text)) return 'contains a reference to a large value; send the value itself';
  try {
    const parsed = parseJson(text);
    // The step returns the text as it is, so what would mark a number in a spec is an object here.
    const value = markedNumberText(parsed) === undefined ? parsed : {};
    return type === undefined ? undefined : problemOfValue({ type, ...defined({ enum: choices }) }, value);
  } catch {
    return 'is not valid JSON; correct it, or write it as a JSON string to send it as text';
  }
}

function addressOf(
  plan: Plan,
  stored: StoredRun,
  step: WaitStep,
  request: SignalRequest,
): SignalAddress | SignalRefusal {
  const { item = [], pass } = request;
  const around = enclosingMapsOf(plan, step);
  const problem = problemOfPosition(around, request);
  if (problem !== undefined) return refuse('Invalid', `signal ${step.signal} ${problem}`);
  const positions = [] as number[];
  const items = [...item];
  const innermost = around.findLast(isLoop);
  for (const map of around) {
    const expanded = stored.maps.get(slotOfSignal(plan, stored.maps, { step: map.index, positions }) ?? -1);
    const nth = isLoop(map)
      ? passOf(stored, expanded, map === innermost ? pass : undefined)
      : itemOf(expanded, items.shift());
    if (typeof nth !== 'number') return { ...nth, message: `${map.path} ${nth.message}` };
    positions.push(nth);
  }
  return { step: step.index, positions };
}

function problemOfPosition(around: readonly MapStep[], { item = [], pass }: SignalRequest): string | undefined {
  const maps = around.filter(({ loop }) => loop === undefined).length;
  if (pass !== undefined && maps === around.length) return 'is not inside a repeat or retry; leave out the pass';
  if (item.length === maps && item.every((nth) => Number.isSafeInteger(nth) && nth >= 0)) return undefined;
  if (maps === 0) return 'is not inside a map; leave out the item';
  return maps === 1
    ? 'is inside a map; give the index of the item, from 0'
    : `is inside ${maps} maps; give the index of the item in each, the outermost first`;
}

function passOf(
  { slots }: StoredRun,
  expanded: ExpandedMap | undefined,
  pass: number | undefined,
): number | SignalRefusal {
  const current = expanded === undefined ? 0 : currentPassOf(slots, expanded);
  if (pass === undefined || pass === current + 1) return current;
  if (pass === current + 2 && expanded !== undefined && isBetweenPasses(slots, expanded)) return current + 1;
  const refusal = pass >= 1 && pass <= current ? 'TooLate' : 'Invalid';
  return refuse(refusal, `is in pass ${current + 1}, and accepts no signal for pass ${pass}`);
}

function itemOf(expanded: ExpandedMap | undefined, nth = 0): number | SignalRefusal {
  if (expanded === undefined || nth < expanded.count) return nth;
  return refuse('Invalid', `has ${expanded.count} items, so it has no item ${nth}`);
}

interface Target extends SignalView {
  readonly stored: StoredRun;
  readonly step: WaitStep;
  readonly address: SignalAddress;
  /** The key of the stored signal. */
  readonly key: string;
  /** The state slot of the step, once it has one. */
  readonly at: number | undefined;
  readonly nowMs: number;
}

function decideAt(target: Target, request: SignalRequest): SignalDecision {
  const { stored, key, at } = target;
  const { slots } = stored;
  const isEarly = isEarlyFor(target);
  const signal = signalOf(request, target);
  if (request.target !== undefined && request.target !== targetOf({ key, signal }))
    return { reply: staleRedelivery(request.name) };
  const first = stored.signals?.get(key);
  if (first !== undefined) return { reply: replyToSecond(target, first, signal) };
  const refusal = checkTime(target) ?? (isEarly ? checkEarly(target, request) : undefined);
  if (refusal !== undefined) return { reply: refusal };
  // A step gets its slot when a map or loop is expanded, which makes the slots longer.
  const guard = at === undefined ? { slotsBytes: slots.length } : { at, state: slotStateAt(slots, at) };
  return { reply: { ok: true, outcome: 'Accepted', isEarly }, write: { key, signal, guard } };
}

function staleRedelivery(name: string): SignalRefusal {
  return refuse(
    'TooLate',
    `signal ${name} was redelivered after its pass or round had ended; status.signals shows whether it counted for that one`,
  );
}

function isEarlyFor({ plan, stored, key, at }: Target): boolean {
  return at === undefined || (slotStateAt(stored.slots, at) !== 'Scheduled' && !isSignalUsed(plan, stored, key));
}

function signalOf({ value = nullText, failure, sender, verified, note }: SignalRequest, target: Target): Signal {
  const pass = target.step.keepSignal === true ? passNumberOf(target) : undefined;
  const when = { atMs: target.nowMs, round: target.stored.head.round, ...defined({ pass }) };
  return { value, sender: truncateText(sender, maxSenderCharacters), verified, ...defined({ failure, note }), ...when };
}

function passNumberOf({ plan, step, address }: Target): number | undefined {
  const nth = address.positions[enclosingMapsOf(plan, step).findLastIndex(isLoop)];
  return nth === undefined ? undefined : nth + 1;
}

function replyToSecond(target: Target, first: Signal, second: Signal): SignalReply {
  const { signal } = target.step;
  if (unusedStateOf(target, target.key) === 'Dropped')
    return refuse('TooLate', `signal ${signal} was accepted before, but dropped unused: ${describeEnd(target)}`);
  if (first.failure === second.failure && isSameJson(parseJson(first.value), parseJson(second.value)))
    return { ok: true, outcome: 'Duplicate', isEarly: isEarlyFor(target) };
  return refuse('Conflict', `${first.sender} has already sent a different signal ${signal}, and the first one counts`);
}

function checkTime(target: Target): SignalRefusal | undefined {
  const { stored, step, address, at, nowMs } = target;
  const { cancelled, begunAtMs } = stored.head;
  const tooLate = (why: string): SignalRefusal => refuse('TooLate', `signal ${step.signal} came too late: ${why}`);
  if (cancelled !== '') return tooLate(describeEnd(target));
  if (isKeptForRetry(target)) return undefined;
  if (at !== undefined && ticksSince(begunAtMs, nowMs) >= expiryTicksOf(step, readSlot(stored.slots, at)))
    return tooLate('its waitLimit has passed');
  return isOpen(target, address) ? undefined : tooLate(describeEnd(target));
}

/** Whether `keepSignal` lets a later attempt use a signal that comes too late for this one. */
function isKeptForRetry(target: Target): boolean {
  const { plan, stored, step, key } = target;
  const retry = loopAddressOf(target, enclosingMapsOf(plan, step).findIndex(isRetryLoop));
  return step.keepSignal === true && retry !== undefined && isOpen(target, retry) && !isSignalUsed(plan, stored, key);
}

function loopAddressOf({ plan, step, address }: Target, depth: number): SignalAddress | undefined {
  const loop = enclosingMapsOf(plan, step)[depth];
  return loop && { step: loop.index, positions: address.positions.slice(0, depth) };
}

function describeEnd(target: Target): string {
  const { plan, step } = target;
  const { head, slots, maps } = target.stored;
  if (head.cancelled !== '')
    return head.cancelled === 'DeadlineExceeded' ? 'the deadline of the run has passed' : 'the run was cancelled';
  const ended = `${step.path} has ended, or was skipped`;
  const loop = loopAddressOf(target, enclosingMapsOf(plan, step).findLastIndex(isLoop));
  const expanded = loop && isOpen(target, loop) ? maps.get(slotOfSignal(plan, maps, loop) ?? -1) : undefined;
  if (expanded === undefined || !isBetweenPasses(slots, expanded)) return ended;
  return `${ended}; to signal the next pass, name pass ${currentPassOf(slots, expanded) + 2}`;
}

/**
 * A signal that was sent twice must not also count for the next pass. So an early one has to name a later pass. With
 * `keepSignal`, an attempt is a later one only if an earlier one has used a signal.
 */
function checkEarly(target: Target, { pass }: SignalRequest): SignalRefusal | undefined {
  const { plan, stored, step, key, at } = target;
  const { positions } = addressOfSignal(key);
  if (pass === undefined && enclosingMapsOf(plan, step).some((map, depth) => isLoop(map) && positions[depth] !== 0))
    return refuse(
      'Conflict',
      `${step.path} is not waiting yet in pass ${passNumberOf(target) ?? 1}; to signal early, name that pass`,
    );
  if (at !== undefined || (stored.signals?.size ?? 0) < maxEarlySignals) return undefined;
  return refuse(
    'Conflict',
    `the run has ${maxEarlySignals} signals and accepts no more early ones; signal once ${step.path} is waiting`,
  );
}
