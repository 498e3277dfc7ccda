// Decides what a worker does after a step of a worker-driven run (a small canvas whose workers send each next step).
// The worker first requests the sole right to continue from that step (`core/runs/worker-driven/step-claim.ts`), and
// the reply says whether it may publish the next steps or must leave them to the operator.
import { decodeTaskId, run48Of } from '#core/base/task-id.ts';
import { utf8Length } from '#core/base/utf8-length.ts';
import { emptyEmbed } from '#core/celery/embed.ts';
import type { ResultMeta } from '#core/celery/results/result-meta.ts';
import { stepIdOf } from '#core/celery/headers/step-id-header.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { endsInOneTrip, MAX_ONE_TRIP_RESULT_BYTES } from '#core/runs/worker-driven/one-trip-step.ts';
import { canvasHeader, decodeCanvasHeader } from '#core/runs/worker-driven/step-claim.ts';
import type { CanvasHeader, ClaimVerdict, StepClaim, StepOutcome } from '#core/runs/worker-driven/step-claim.ts';
import { taskTuple } from './apply-signature.ts';
import type { EndOutcome } from './outcome.ts';
import { settle, type TaskEffects } from './settle.ts';
import type { SettleContext } from './settle-context.ts';

export interface StepEnd {
  readonly claim: StepClaim;
  /** What the worker has to do, once it has the verdict on the claim. */
  readonly settled: (verdict: ClaimVerdict) => TaskEffects;
}

/**
 * `native` is what `settle` decided for an ordinary Celery message. Undefined for a task outside of a worker-driven
 * run, and for a retry.
 */
export function stepEndOf(
  message: TaskMessage,
  outcome: EndOutcome,
  native: TaskEffects,
  context: SettleContext,
): StepEnd | undefined {
  const header = decodeCanvasHeader(message.headers.get(canvasHeader));
  if (header === undefined || native.ended?.status === 'RETRY') return undefined;
  // Applications copy the headers of a task to other tasks, so check that this task belongs to the run.
  const stepId = stepIdOf(message);
  if (decodeTaskId(stepId)?.run48 !== run48Of(header.uid)) return undefined;
  const claim = {
    uid: header.uid,
    stepId,
    outcome: outcomeOf(outcome, native),
    isChordMember: message.embed.chord !== undefined,
  };
  const settled = (verdict: ClaimVerdict): TaskEffects => {
    const continues = verdict === 'Unrecorded' || (verdict === 'Granted' && claim.outcome !== 'Stopped');
    const effects = continues ? native : withoutSuccessors(message, outcome, native, context);
    const result = canvasResultOf(header, { ended: native.ended, outcome: claim.outcome, verdict });
    return result === undefined ? effects : { ...effects, store: [...effects.store, result] };
  };
  return { claim, settled };
}

/** The effects of a granted claim, if one script may claim the step and apply them. */
export function oneTripEffectsOf({ claim, settled }: StepEnd, sharesServer: boolean): TaskEffects | undefined {
  const effects = settled('Granted');
  const sizes = effects.store.map(({ resultText }) => utf8Length(resultText.slice(0, MAX_ONE_TRIP_RESULT_BYTES + 1)));
  const isOneTrip = endsInOneTrip({
    outcome: claim.outcome,
    sharesServer,
    hasChord: claim.isChordMember || effects.chords.size > 0,
    hasHooks: false,
    storesPlainResult: effects.store.some(({ id }) => id === claim.stepId),
    resultBytes: Math.max(0, ...sizes),
  });
  return isOneTrip ? effects : undefined;
}

/** A lost or unregistered task is `Stopped`, not `Failed`: the engine can repeat it, or find a worker that knows it. */
function outcomeOf({ kind }: EndOutcome, { ended }: TaskEffects): StepOutcome {
  if (ended?.status === 'SUCCESS') return 'Succeeded';
  return ended?.status === 'FAILURE' && kind !== 'Lost' && kind !== 'NotRegistered' ? 'Failed' : 'Stopped';
}

/** The task's own results as for a step that the engine has sent, and nothing that follows it. */
function withoutSuccessors(
  message: TaskMessage,
  outcome: EndOutcome,
  { ended }: TaskEffects,
  context: SettleContext,
): TaskEffects {
  const headers = new Map([...message.headers].filter(([name]) => name !== canvasHeader));
  const effects = settle({ ...message, headers, embed: emptyEmbed }, outcome, context);
  if (ended?.status !== 'SUCCESS') return effects;
  const { children = [] } = ended;
  return { ...effects, store: effects.store.map((meta) => ({ ...meta, children })) };
}

interface Claimed {
  readonly ended: ResultMeta | undefined;
  readonly outcome: StepOutcome;
  readonly verdict: ClaimVerdict;
}

/** The outcome of the entire canvas, if this step decides it. If the run has no record, nobody else will store it. */
function canvasResultOf(header: CanvasHeader, { ended, outcome, verdict }: Claimed): ResultMeta | undefined {
  const { resultId, children, defersFailure } = header;
  if (resultId === undefined || ended === undefined || verdict === 'TakenOver') return undefined;
  const isFailureKnown =
    verdict === 'Unrecorded' || (verdict === 'Granted' && outcome === 'Failed' && defersFailure !== true);
  if (outcome === 'Succeeded' ? children === undefined : !isFailureKnown) return undefined;
  return { ...ended, id: resultId, children: (children ?? []).map(taskTuple), groupId: null, parentId: null };
}
