// Decides what follows a pass of a loop that has ended: the loop ends, fails, or pauses and then begins its next pass.
// `state/passes.ts` says how the decision is stored.

import { backoffMs } from '#core/base/backoff.ts';
import { defined } from '#core/base/defined.ts';
import { hashFraction } from '#core/base/hash-fraction.ts';
import type { RetryPolicy } from '#core/runs/canvas/element.ts';
import { stepAt, testOf } from '#core/runs/canvas/plan.ts';
import { failedAs } from '#core/runs/workflow/evaluate/element-state.ts';
import type { ConditionEvaluator } from '#core/runs/workflow/evaluate/evaluation.ts';
import { causeOfAbort, failureAt, failedWithin } from '#core/runs/workflow/evaluate/failed-member.ts';
import { type MissingInput, missingInputOf } from '#core/runs/workflow/evaluate/missing-input.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { addressOfSignal } from '#core/runs/workflow/signals/signal.ts';
import { isSignalUsed } from '#core/runs/workflow/signals/signal-use.ts';
import { abortedSlot } from '#core/runs/workflow/state/aborted.ts';
import type { SlotRecord, Discards } from '#core/runs/workflow/state/advance.ts';
import { engineFailure, factsOf, type Failure, encodeFailure } from '#core/runs/workflow/state/failure.ts';
import { positionsOf } from '#core/runs/workflow/state/map-instance.ts';
import { type Pass, forEachSlotOfPasses } from '#core/runs/workflow/state/passes.ts';
import { type Moment, slotStateAt, plainSlot, ticksAfter } from '#core/runs/workflow/state/slots.ts';
import { failureOfValue } from '#core/runs/workflow/values/value-failure.ts';
import { valueOf } from '#core/runs/workflow/values/value.ts';
import { namesTooManyFailures, shouldRetryElement } from './retry-policy.ts';

export interface PassContext extends Moment, Pick<RunView, 'plan' | 'state' | 'evaluation'> {
  /** The run's id, which seeds the jitter of backoff times. */
  readonly run48: string;
  readonly judge: ConditionEvaluator;
}

/** Returns the record for the test of the pass or for its loop, or the input that is missing to decide. */
export function testPass(context: PassContext, pass: Pass): SlotRecord | MissingInput {
  const { loop } = pass.step;
  if (slotStateAt(context.state.slots, pass.testSlot) === 'Scheduled') return beginNextPass(context, pass);
  return loop.kind === 'Retry' ? testRetry(context, pass, loop.policy) : testRepeat(context, pass, loop.pauseMs);
}

function testRepeat(context: PassContext, pass: Pass, pauseMs: number): SlotRecord | MissingInput {
  const { step, expanded, nth, member } = pass;
  const test = stepAt(context.plan, testOf(step));
  const isLast = nth + 1 === expanded.count;
  const withoutUntil = isLast ? 'Holds' : 'Fails';
  const until = test.when === undefined ? withoutUntil : context.judge(test, member, context.evaluation.states);
  if (until === 'Holds') return endLoop(context, pass);
  if (until !== 'Fails')
    return 'error' in until
      ? failLoop(context, pass, engineFailure('ConditionFailed', `${step.path}: repeat.until: ${until.error}`))
      : until;
  if (!isLast) return scheduleNextPass(context, pass, pauseMs);
  const message = `${step.path}: repeat.until was still false after pass ${expanded.count}, the last that maxTimes allows`;
  return failLoop(context, pass, engineFailure('TooManyRepeats', message));
}

function testRetry(context: PassContext, pass: Pass, policy: RetryPolicy): SlotRecord {
  const { step, nth, member, testSlot } = pass;
  if (nth >= policy.maxRetries) return endLoop(context, pass);
  const failed = failedWithin(context, { step: step.each, member });
  const judged = namesTooManyFailures(policy) ? failed : causeOfAbort(context, failed);
  const failure = failureAt(context, judged);
  const again = shouldRetryElement(policy, failure, nth);
  if (!again.ok)
    return failLoop(context, pass, engineFailure('ConditionFailed', `${step.path}: retry.when: ${again.error}`));
  if (!again.value) return endLoop(context, pass);
  const jitterFraction = policy.jitter ? hashFraction(`${context.run48}/${testSlot}`) : 1;
  const ownMs = backoffMs({ baseMs: policy.backoffMs, capMs: policy.maxBackoffMs }, nth + 1, jitterFraction);
  return scheduleNextPass(
    context,
    pass,
    Math.max(ownMs, Math.min(factsOf(failure).retryAfterMs ?? 0, policy.maxBackoffMs)),
  );
}

function endLoop({ nowTicks }: PassContext, { testSlot }: Pass): SlotRecord {
  return { at: testSlot, slot: plainSlot('PassedOver', nowTicks) };
}

function failLoop({ nowTicks }: PassContext, { step, loopSlot }: Pass, failure: Failure): SlotRecord {
  return { at: loopSlot, slot: abortedSlot(failedAs(step), nowTicks), keep: encodeFailure(failure) };
}

function scheduleNextPass(context: PassContext, { testSlot }: Pass, waitMs: number): SlotRecord {
  return { at: testSlot, slot: plainSlot('Scheduled', waitMs === 0 ? context.nowTicks : ticksAfter(context, waitMs)) };
}

/** Copies the value of the pass into its test, so that the next pass depends on nothing else that this one retains. */
function beginNextPass(context: PassContext, pass: Pass): SlotRecord | MissingInput {
  const { plan, state, nowTicks } = context;
  const { step, member, testSlot } = pass;
  try {
    const keep = stepAt(plan, testOf(step)).isValueNeeded
      ? valueOf(plan, state, { step: step.each, member })
      : undefined;
    return {
      at: testSlot,
      slot: plainSlot('Succeeded', nowTicks),
      ...defined({ keep, discards: discardsBefore(context, pass) }),
    };
  } catch (error) {
    const found = missingInputOf(plan, state, error) ?? failureOfValue(error);
    if (found === undefined) throw error;
    return 'exc' in found ? failLoop(context, pass, found) : found;
  }
}

/** What the pass before this one has left. This one stays longer, because its end has yet to be reported. */
function discardsBefore({ plan, state }: PassContext, { step, expanded, nth, member }: Pass): Discards | undefined {
  if (nth === 0) return undefined;
  const slots: number[] = [];
  forEachSlotOfPasses(state.maps, expanded, [nth - 1, nth], (at) => {
    if (state.kept.get(at) !== undefined) slots.push(at);
  });
  const ofPass = [...positionsOf(plan, state.maps, { step: step.index, member }), nth - 1];
  const signals = [...(state.signals?.keys() ?? [])].filter((key) => {
    const { step: wait, positions } = addressOfSignal(key);
    return wait > step.index && wait < testOf(step) && ofPass.every((position, depth) => positions[depth] === position);
  });
  // An unused signal stays: a later attempt may use it, or status has to report it as dropped.
  return { slots, signals: signals.filter((key) => isSignalUsed(plan, state, key)) };
}
