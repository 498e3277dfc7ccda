// The stage of `decidePoolSize` for `autoscaling.startAhead` and for work that expires: it adds the pods of the
// predictions that `planAhead` makes, so that they are ready when their work arrives.
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { msOf } from '#core/base/iso-date.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { truncateText } from '#core/base/truncate.ts';
import {
  maxPredictionTextLength,
  type AheadStatus,
  type PredictionStatus,
} from '#core/resources/worker-pool/start-ahead.ts';
import { utcText } from '#core/runs/schedules/time-text.ts';
import type { ScalingVerdict } from '../decide-replicas.ts';
import { sumDemand } from '../demand.ts';
import type { SizeFacts } from '../size-facts.ts';
import type { ExpectedWork } from './expected-work.ts';
import { expiringWorkIn } from './expiring-work.ts';
import { planAhead, type AheadPlan } from './plan-ahead.ts';
import type { Prediction } from './prediction.ts';

export interface AheadMemory {
  readonly predictions: readonly Prediction[];
  /** The pods that exist only because of predictions. Those of an ended prediction count until they are removed. */
  readonly pods: number;
  /** The latest reading of the queues, and when work last arrived. */
  readonly work: { readonly tasks: number; readonly taken: number; readonly cameAtMs: number };
}

interface PredictedPods extends Omit<AheadPlan, 'predictions'> {
  readonly memory: AheadMemory;
  /** The number of pods without expected work. Absent if there was nothing to plan. */
  readonly wanted?: number;
  /** How many pods have just received the work that they were started for. */
  readonly used: number;
}

/** How soon to check whether status lists a new prediction. */
const statusRecheckMs = 250;

export function restoreAhead({ status, nowMs }: SizeFacts): AheadMemory {
  const { pods = 0, guesses = [] } = status?.ahead ?? {};
  const predictions = guesses.map((shown) => predictionFromStatus(shown, nowMs));
  return { predictions, pods, work: { tasks: 0, taken: Infinity, cameAtMs: -Infinity } };
}

/** The value of `status.ahead`. Undefined while there is nothing to show. */
export function aheadStatusOf(memory: AheadMemory | undefined): AheadStatus | undefined {
  if (memory === undefined || isEmpty(memory)) return undefined;
  return { pods: memory.pods, guesses: memory.predictions.map(predictionToStatus) };
}

/** All work that may get a prediction. */
export function expectedWorkOf({ ahead }: SizeFacts): readonly ExpectedWork[] {
  if (ahead === undefined) return [];
  return [...expiringWorkIn(ahead.expiring ?? [], ahead.startMs), ...(ahead.limitMs > 0 ? ahead.expected : [])];
}

/** Plans pods in addition to the `wanted` ones. While the demand is unknown, the predictions only age. */
export function planPredictedPods(facts: SizeFacts, known: AheadMemory, wanted: number): PredictedPods {
  const { spec, seen, ahead, nowMs } = facts;
  const expected = expectedWorkOf(facts);
  if (ahead === undefined || seen.demand === undefined || (ahead.limitMs + expected.length === 0 && isEmpty(known)))
    return { memory: known, outcomes: [], used: 0, recheckAtMs: Infinity };
  const { limitMs, startMs, taskMs, ending, capacities, takenEver: taken, areRunsKnown: isComplete } = ahead;
  const tasks = sumDemand(seen.demand);
  // A short task may start and finish between two readings, but the count of taken messages still shows it.
  const hasArrived = tasks > known.work.tasks || (taken > known.work.taken && taken < Infinity);
  const work = { tasks, taken, cameAtMs: hasArrived ? nowMs : known.work.cameAtMs };
  const { slotsPerReplica, tasksPerSlot, maxReplicas } =
    spec.kind === 'Auto' ? spec : { slotsPerReplica: 1, tasksPerSlot: 1, maxReplicas: 0 };
  const present = { tasks, slots: wanted * slotsPerReplica, ending, taskMs, capacities };
  const { predictions, outcomes, recheckAtMs } = planAhead(
    { limitMs, startMs, tasksPerPod: slotsPerReplica * tasksPerSlot, maxReplicas },
    { expected, isComplete, present, wanted, replicas: seen.replicas, workCameAtMs: work.cameAtMs },
    known.predictions,
    nowMs,
  );
  const used = podsOf(outcomes.filter(({ isUsed }) => isUsed));
  return { memory: { ...known, predictions, work }, outcomes, wanted, used, recheckAtMs };
}

/** A prediction starts pods only once status lists it, so that the next leader knows how much of `startAhead` remains. */
export function withPredictedPods(
  verdict: ScalingVerdict,
  { memory, wanted, recheckAtMs }: PredictedPods,
  { status, seen, nowMs }: SizeFacts,
): { readonly verdict: ScalingVerdict; readonly memory: AheadMemory; readonly recheckAtMs: number } {
  if (wanted === undefined) return { verdict, memory, recheckAtMs };
  const shown = new Map(status?.ahead?.guesses.map(({ id, pods }) => [id, pods]));
  const all = podsOf(memory.predictions);
  const listed = memory.predictions.reduce((sum, { id, pods }) => sum + Math.min(pods, shown.get(id) ?? 0), 0);
  const replicas = Math.max(wanted + listed, Math.min(wanted + all, seen.replicas));
  return {
    verdict: replicas > verdict.replicas ? { ...verdict, replicas, reason: 'StartAhead' } : verdict,
    memory: { ...memory, pods: Math.max(all, Math.min(memory.pods, seen.replicas - verdict.replicas)) },
    recheckAtMs: Math.min(recheckAtMs, listed < all ? nowMs + statusRecheckMs : Infinity),
  };
}

function isEmpty({ pods, predictions }: AheadMemory): boolean {
  return pods === 0 && predictions.length === 0;
}

function podsOf(all: readonly { readonly pods: number }[]): number {
  return all.reduce((sum, { pods }) => sum + pods, 0);
}

/**
 * Converts a prediction to an entry of `status.ahead.guesses`, from which the next leader restores it. Times are
 * rounded so that the next operator never has more of the `startAhead` budget left than this one.
 */
function predictionToStatus(prediction: Prediction): PredictionStatus {
  const { id, work, workflow, source, expectedAtMs, pods, sinceMs, isKept, spentMs } = prediction;
  return {
    id,
    work: truncateText(plainLine(work), maxPredictionTextLength),
    source,
    expectedAt: utcText(expectedAtMs),
    pods,
    ...defined({ workflow, since: sinceMs === undefined ? undefined : utcText(sinceMs) }),
    ...(isKept ? { kept: true } : {}),
    ...(spentMs > 0 ? { spent: `${Math.ceil(spentMs / 1_000)}s` } : {}),
  };
}

/**
 * Inverse of `predictionToStatus`. A time in the future was written by an operator whose clock is ahead, and counts as
 * now.
 */
function predictionFromStatus(shown: PredictionStatus, nowMs: number): Prediction {
  const { id, work, workflow, source, expectedAt, pods, since = '', kept = false, spent = '' } = shown;
  return {
    id,
    work,
    source,
    pods,
    isKept: kept,
    ...defined({ workflow }),
    expectedAtMs: msOf(expectedAt) || nowMs,
    sinceMs: pods === 0 ? undefined : Math.min(nowMs, msOf(since) || nowMs),
    spentMs: parseDurationMs(spent) ?? 0,
  };
}
