// Decides whether a run accepts a signal: it finds the `wait` step, and checks the sender, the value and the time.
// `storeSignal` then repeats atomically those checks that a timeout, a cancel or another signal may overtake.

import { defined } from '#core/base/defined.ts';
import { type JsonText, nullText, parseJson } from '#core/base/json-text.ts';
import { isSameJson } from '#core/base/same-json.ts';
import { truncateText } from '#core/base/truncate.ts';
import { isLongerThan } from '#core/base/utf8-length.ts';
import { type Plan, type WaitStep, enclosingMapsOf, isLoop, type MapStep, stepAt } from '#core/canvas/plan.ts';
import { hasReference } from '#core/celery/values/large-value.ts';
import { problemOfValue } from '#core/resources/templates/parameters.ts';
import { isOver } from '#core/workflow/evaluate/element-state.ts';
import { evaluate } from '#core/workflow/evaluate/evaluate.ts';
import { expiryTicksOf } from '#core/workflow/evaluate/visit-wait.ts';
import { paddedSlots } from '#core/workflow/recovery/repair.ts';
import type { StoredRun } from '#core/workflow/state/advance.ts';
import type { ExpandedMap, ExpandedMaps } from '#core/workflow/state/expanded-map.ts';
import { initialState } from '#core/workflow/state/initial-state.ts';
import { currentPassOf } from '#core/workflow/state/passes.ts';
import { slotStateAt, ticksSince, readSlot } from '#core/workflow/state/slots.ts';
import { type SignalAddress, slotOfSignal, signalKeyOf, type Signal } from './signal.ts';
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
  return 'refusal' in address ? { reply: address } : decideAt({ plan, stored, step, address, nowMs }, request);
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
    const value = parseJson(text);
    return type === undefined ? undefined : problemOfValue({ type, ...defined({ enum: choices }) }, value);
  } catch {
    return 'is not valid JSON';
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
  const [positions, items, innermost] = [[] as number[], [...item], around.findLast(isLoop)];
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
  const refusal = pass >= 1 && pass <= current ? 'TooLate' : 'Invalid';
  return refuse(refusal, `is in pass ${current + 1}, and accepts no signal for pass ${pass}`);
}

function itemOf(expanded: ExpandedMap | undefined, nth = 0): number | SignalRefusal {
  if (expanded === undefined || nth < expanded.count) return nth;
  return refuse('Invalid', `has ${expanded.count} items, so it has no item ${nth}`);
}

interface Target {
  readonly plan: Plan;
  readonly stored: StoredRun;
  readonly step: WaitStep;
  readonly address: SignalAddress;
  readonly nowMs: number;
}

function decideAt(target: Target, request: SignalRequest): SignalDecision {
  const { plan, stored, address, nowMs } = target;
  const { head, slots } = stored;
  const at = slotOfSignal(plan, stored.maps, address);
  const isEarly = at === undefined || slotStateAt(slots, at) === 'Waiting';
  const key = signalKeyOf(address);
  const signal = signalOf(request, { atMs: nowMs, round: head.round });
  if (request.target !== undefined && request.target !== targetOf({ key, signal }))
    return { reply: staleRedelivery(request.name) };
  const first = stored.signals?.get(key);
  if (first !== undefined) return { reply: replyToSecond(target.step, first, signal, isEarly) };
  const refusal = checkTime(target, at) ?? (isEarly ? checkEarly(target, request, at) : undefined);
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

function signalOf(
  { value = nullText, failure, sender, verified, note }: SignalRequest,
  when: Pick<Signal, 'atMs' | 'round'>,
): Signal {
  return { value, sender: truncateText(sender, maxSenderCharacters), verified, ...defined({ failure, note }), ...when };
}

function replyToSecond({ signal }: WaitStep, first: Signal, second: Signal, isEarly: boolean): SignalReply {
  if (first.failure === second.failure && isSameJson(parseJson(first.value), parseJson(second.value)))
    return { ok: true, outcome: 'Duplicate', isEarly };
  return refuse('Conflict', `${first.sender} has already sent a different signal ${signal}, and the first one counts`);
}

function checkTime({ plan, stored, step, address, nowMs }: Target, at: number | undefined): SignalRefusal | undefined {
  const { cancelled, begunAtMs } = stored.head;
  const tooLate = (why: string): SignalRefusal => refuse('TooLate', `signal ${step.signal} came too late: ${why}`);
  if (cancelled !== '')
    return tooLate(cancelled === 'Cancelled' ? 'the run was cancelled' : 'the deadline of the run has passed');
  const nowTicks = ticksSince(begunAtMs, nowMs);
  if (at !== undefined && nowTicks >= expiryTicksOf(step, readSlot(stored.slots, at)))
    return tooLate('its waitLimit has passed');
  // A condition that is undecided counts as true, because the step may still run.
  const state = { ...initialState(begunAtMs), slots: paddedSlots(plan, stored), maps: stored.maps, kept: stored.kept };
  const { states } = evaluate(plan, state, { nowTicks, judge: () => 'Holds' });
  const nearest = at ?? nearestSlotOf(plan, stored.maps, address);
  return isOver(states[nearest] ?? 'Waiting') ? tooLate(`${step.path} has ended, or was skipped`) : undefined;
}

/** The state slot of the map or loop around a step that has not begun. */
function nearestSlotOf(plan: Plan, maps: ExpandedMaps, { step, positions }: SignalAddress): number {
  const outer = { step: stepAt(plan, step).map, positions: positions.slice(0, -1) };
  return slotOfSignal(plan, maps, outer) ?? nearestSlotOf(plan, maps, outer);
}

/** A signal that was sent twice must not also count for the next pass. So an early one has to name a later pass. */
function checkEarly(
  { plan, stored, step, address }: Target,
  { pass }: SignalRequest,
  at: number | undefined,
): SignalRefusal | undefined {
  const passes = enclosingMapsOf(plan, step).flatMap((map, depth) =>
    isLoop(map) ? [address.positions[depth] ?? 0] : [],
  );
  if (pass === undefined && passes.some((nth) => nth > 0))
    return refuse(
      'Conflict',
      `${step.path} is not waiting yet in pass ${(passes.at(-1) ?? 0) + 1}; to signal early, name that pass`,
    );
  if (at !== undefined || (stored.signals?.size ?? 0) < maxEarlySignals) return undefined;
  return refuse(
    'Conflict',
    `the run has ${maxEarlySignals} signals and accepts no more early ones; signal once ${step.path} is waiting`,
  );
}
