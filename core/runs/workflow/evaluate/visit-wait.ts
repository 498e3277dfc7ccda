// Evaluates a `wait` step of a run, as part of the tree walk in `evaluate.ts`. Its state slot records when it became due,
// and then its signal or its timeout.

import { formatDuration } from '#core/base/format-duration.ts';
import type { WaitStep } from '#core/runs/canvas/plan.ts';
import { signalKeyOf, type Signal } from '#core/runs/workflow/signals/signal.ts';
import { storedAddressOf } from '#core/runs/workflow/signals/signal-use.ts';
import type { SlotRecord } from '#core/runs/workflow/state/advance.ts';
import { engineFailure, encodeFailure } from '#core/runs/workflow/state/failure.ts';
import { positionsOf } from '#core/runs/workflow/state/map-instance.ts';
import {
  type Slot,
  maxRunDays,
  maxTicks,
  slotStateAt,
  plainSlot,
  readSlot,
  ticksAfter,
  ticksSince,
} from '#core/runs/workflow/state/slots.ts';
import { type ElementState, failedAs } from './element-state.ts';
import { type Readiness, emptyState } from './readiness.ts';
import { type EvaluationWalk, type MemberPosition, requestRecord } from './walk.ts';

/** When a wait that is due times out, in ticks. Infinity if it has no limit or is not waiting. */
export function expiryTicksOf({ waitLimitMs }: WaitStep, { state, atTicks }: Slot): number {
  if (state !== 'Scheduled' || waitLimitMs === undefined) return Infinity;
  // The slot's time is rounded down, and a timer must not fire early.
  return ticksAfter({ nowTicks: atTicks + 1 }, waitLimitMs);
}

/** Returns the state of a wait that has not ended. A stored signal came before any timeout or cancel, and so it counts. */
export function visitWait(
  walk: EvaluationWalk,
  step: WaitStep,
  { offset, member }: MemberPosition,
  admission: Readiness,
): ElementState {
  const { state, nowTicks } = walk;
  const at = step.index + offset;
  const isDue = slotStateAt(state.slots, at) === 'Scheduled';
  if (walk.abortedStep !== undefined) return isDue ? 'Cancelled' : 'Skipped';
  if (admission !== 'Open') return emptyState(admission);
  if (state.cancelled !== '' && !isDue) return 'Cancelled';
  const signal = signalFor(walk, step, member, at);
  if (signal !== undefined) requestRecord(walk, { at, ...endBySignal(step, signal, nowTicks) });
  else if (state.cancelled !== '') return 'Cancelled';
  else if (isDue) checkLimit(walk, step, at);
  else requestRecord(walk, { at, slot: plainSlot('Scheduled', nowTicks) });
  return 'Active';
}

/** With `keepSignal`, a signal is accepted even after the limit, and is then for the next attempt. */
function signalFor({ plan, state }: EvaluationWalk, step: WaitStep, member: number, at: number): Signal | undefined {
  const address = { step: step.index, positions: positionsOf(plan, state.maps, { step: step.index, member }) };
  const signal = state.signals?.get(signalKeyOf(storedAddressOf(plan, state, address)));
  if (signal === undefined || step.keepSignal !== true) return signal;
  return ticksSince(state.begunAtMs, signal.atMs) < expiryTicksOf(step, readSlot(state.slots, at)) ? signal : undefined;
}

function endBySignal(step: WaitStep, { value, failure, sender }: Signal, nowTicks: number): Omit<SlotRecord, 'at'> {
  if (failure === undefined) return { slot: plainSlot('Succeeded', nowTicks), keep: value };
  const rejection = engineFailure(
    'SignalRejected',
    `${step.path}: ${sender} rejected signal ${step.signal}`,
    failure === '' ? '' : `: ${failure}`,
  );
  const slot = { ...plainSlot(failedAs(step), nowTicks), carried: step.keepSignal === true };
  return { slot, keep: encodeFailure(rejection) };
}

function checkLimit(walk: EvaluationWalk, step: WaitStep, at: number): void {
  const expiry = expiryTicksOf(step, readSlot(walk.state.slots, at));
  if (expiry === Infinity) return;
  if (walk.nowTicks < expiry) {
    walk.nextDueTicks = Math.min(walk.nextDueTicks ?? expiry, expiry);
    return;
  }
  const limit =
    expiry === maxTicks
      ? `the run's maximum duration of ${maxRunDays} days`
      : `its waitLimit of ${formatDuration(step.waitLimitMs ?? 0)}`;
  const message = `${step.path}: signal ${step.signal} did not arrive within ${limit}`;
  requestRecord(walk, {
    at,
    slot: plainSlot(failedAs(step), walk.nowTicks),
    keep: encodeFailure(engineFailure('WaitLimitExceeded', message)),
  });
}
