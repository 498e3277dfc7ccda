// The adaptive scaling policy: begin 95 % of tasks within `targetWait`, pod starts included, at the least pod time.
// It measures the pool, and plans the pods for the tasks that wait and the spare pods for tasks to come.
import type {
  AutoscalingSpec,
  ScalingHistory,
  ScalingObservation,
  ScalingVerdict,
  WaitTarget,
} from '../decide-replicas.ts';
import { sumDemand } from '../demand.ts';
import { ceilingOf } from '../other-scaler.ts';
import type { SizeFacts } from '../size-facts.ts';
import { meanTaskMs, type WorkDone } from '../task-time.ts';
import type { AdaptiveCheckpoint, AdaptiveMemory, AdaptiveState } from './adaptive-state.ts';
import { decodeCheckpoint } from './checkpoint.ts';
import {
  firstMeasurements,
  measure,
  workUntil,
  type AdaptiveObservation,
  type Measurements,
  type Sample,
} from './measurements.ts';
import { podsForBacklog } from './pods-for-backlog.ts';
import { startsInTime, type PoolModel } from './pool-model.ts';
import { decideReserve, keepsLastPodUntilMs, type Reserve, type ReserveInputs } from './reserve.ts';
import { defaultMaxIdleMs, idleLimitMs, safetyOf } from './wait-budget.ts';
import { countTasks, countTasksSince, reportLagMs } from './waiting-tasks.ts';

type AdaptiveSpec = AutoscalingSpec & { readonly target: WaitTarget; readonly maxIdleMs: number };

export interface AdaptivePlan {
  readonly sample: Sample;
  readonly state: AdaptiveState;
  /** The history from which the spec's delays count. */
  readonly history: ScalingHistory | undefined;
  readonly isStalled: boolean;
  /** Whether one pod stays for the next task, even without a reserve. */
  readonly keepsLastPod: boolean;
  readonly recheckAtMs: number;
}

interface Memory {
  readonly history?: ScalingHistory | undefined;
  readonly adaptive?: AdaptiveMemory | undefined;
}

interface Known {
  readonly history: ScalingHistory | undefined;
  readonly state?: AdaptiveState;
  /** Used only without `state`. */
  readonly checkpoint?: AdaptiveCheckpoint | undefined;
}

/** Tasks that keep all slots for this long may be waiting for each other, whatever the mean task time is. */
const maxStallMs = 300_000;

/** Undefined for a pool with another policy, for a paused one, and while the demand is unknown. */
export function planAdaptive(facts: SizeFacts, seen: ScalingObservation, memory: Memory): AdaptivePlan | undefined {
  const { spec, adaptive, nowMs } = facts;
  const { demand } = seen;
  if (adaptive === undefined || facts.isPaused || demand === undefined) return undefined;
  if (spec.kind === 'Fixed' || spec.target === undefined) return undefined;
  const observed = { seen: { ...seen, ...adaptive }, demand, scalerCeiling: ceilingOf(facts.otherScaler), nowMs };
  return planPods(
    { ...spec, target: spec.target, maxIdleMs: spec.maxIdleMs ?? defaultMaxIdleMs },
    observed,
    knownOf(facts, memory),
  );
}

function knownOf({ status }: SizeFacts, { history, adaptive }: Memory): Known {
  if (adaptive?.state !== undefined) return { history, state: adaptive.state };
  return { history, checkpoint: decodeCheckpoint((adaptive?.status ?? status?.adaptive)?.measurements) };
}

function planPods(
  spec: AdaptiveSpec,
  observed: Pick<Sample, 'seen' | 'demand' | 'scalerCeiling' | 'nowMs'>,
  { history, state, checkpoint }: Known,
): AdaptivePlan {
  const { slotsPerReplica: slotsPerPod, maxReplicas, scaleDownDelayMs, target, maxIdleMs } = spec;
  const { seen, scalerCeiling, nowMs } = observed;
  const model = modelOf(spec, seen, state ? workUntil(state.measured, seen) : checkpoint?.work);
  const isLimited = seen.readyPods >= Math.min(maxReplicas, scalerCeiling) || seen.blockedBy !== undefined;
  const sample = { ...observed, slotsPerPod, waitMs: target.waitMs, maxIdleMs, model, isLimited };
  const before = state ?? firstState(checkpoint, sample);
  const measured = measure(withMaxIdle(before, maxIdleMs), sample);
  if (model === undefined) return planWithoutModel(spec, sample, history, { ...before, measured });
  const { needed, isStalled } = podsForTasks(model, measured, sample);
  const inputs = { model, measured, seen, maxReplicas, scaleDownDelayMs, nowMs };
  const reserve = decideReserve(before.reserve, inputs);
  const lastPodUntilMs = keepsLastPodUntilMs(reserve, inputs);
  return {
    sample,
    state: { measured, reserve, needed, model },
    history: withoutGuesses(history, before, seen),
    isStalled,
    keepsLastPod: nowMs < lastPodUntilMs,
    recheckAtMs: nextDecisionAtMs(reserve, lastPodUntilMs, inputs),
  };
}

/** The pauses that were too long for a lower `maxIdle` say nothing about a higher one. */
function withMaxIdle({ measured, model }: AdaptiveState, maxIdleMs: number): Measurements {
  if (model === undefined || maxIdleMs <= model.maxIdleMs) return measured;
  return { ...measured, budget: { ...measured.budget, afterPause: 0, cold: 0, pauseMs: maxIdleMs } };
}

/** The mean of many tasks is steadier, but the mean of the latest ones overrules it when the tasks change. */
function modelOf(
  { target: { waitMs, taskMs: latestMs }, slotsPerReplica: slotsPerPod, maxIdleMs }: AdaptiveSpec,
  { startMs }: AdaptiveObservation,
  work: WorkDone | undefined,
): PoolModel | undefined {
  if (latestMs === undefined || startMs === undefined) return undefined;
  const taskMs = Math.max(0.01, latestMs / 1.5, Math.min(latestMs * 1.5, meanTaskMs(work) ?? latestMs));
  return { waitMs, taskMs, startMs, slotsPerPod, maxIdleMs };
}

/** The reserve begins with pods that exist, so that a new operator neither adds nor removes any. */
function firstState(checkpoint: AdaptiveCheckpoint | undefined, sample: Sample): AdaptiveState {
  const { seen, model, nowMs } = sample;
  const pods = Math.min(Math.max(0, seen.replicas - (seen.ahead ?? 0)), checkpoint?.reservePods ?? Infinity);
  const reserve = { pods, reason: 'ExpectedLoad', neededAtMs: nowMs } as const;
  return { measured: firstMeasurements(checkpoint, sample), reserve, needed: 0, model };
}

/** Each task gets a slot, as with the default policy. */
function planWithoutModel(
  spec: AdaptiveSpec,
  sample: Sample,
  history: ScalingHistory | undefined,
  state: AdaptiveState,
): AdaptivePlan {
  const { seen, nowMs } = sample;
  const needed = podsForEachTask(sample);
  const pods = Math.min(spec.maxReplicas, Math.max(spec.minReplicas, needed));
  const guessedAtMs = pods > seen.replicas ? nowMs : state.guessedAtMs;
  // A worker reports its first task a little after the end. Its pod stays for that, and the report triggers no decision.
  const hasWorker = seen.readyPods > (seen.ahead ?? 0);
  const awaitsReport = hasWorker && seen.replicas > 0 && nowMs - state.measured.activeAtMs < reportLagMs;
  return {
    sample,
    history,
    isStalled: false,
    keepsLastPod: awaitsReport,
    recheckAtMs: awaitsReport ? nowMs + 2_000 : Infinity,
    state: { ...state, reserve: { ...state.reserve, pods: 0 }, needed, model: undefined, guessedAtMs },
  };
}

/**
 * At the first measurement, the scale-down delay of pods that were a guess and are still starting counts from their
 * request. They may never have been needed.
 */
function withoutGuesses(
  history: ScalingHistory | undefined,
  { guessedAtMs, measured }: AdaptiveState,
  { readyPods, replicas }: AdaptiveObservation,
): ScalingHistory | undefined {
  if (guessedAtMs === undefined || readyPods >= replicas) return history;
  return [
    { wanted: replicas, untilMs: guessedAtMs },
    { wanted: readyPods, untilMs: measured.atMs },
  ];
}

function podsForEachTask({ demand, seen, slotsPerPod }: Sample): number {
  return Math.ceil((sumDemand(demand) + (seen.closedSlots ?? 0)) / slotsPerPod);
}

function podsForTasks(model: PoolModel, measured: Measurements, sample: Sample) {
  const { startMs, slotsPerPod } = model;
  const { seen, nowMs } = sample;
  const closed = Math.min(seen.readyPods, Math.ceil((seen.closedSlots ?? 0) / slotsPerPod));
  const backlog = {
    waiting: measured.queue.cohorts,
    arrivals: measured.arrivals,
    running: measured.running,
    safety: safetyOf(measured.budget, model),
    readyPods: seen.readyPods - closed,
    readyInMs: seen.startingForMs.map((ageMs) => Math.max(0, startMs - ageMs)),
  };
  const pods = Math.max(1, podsForBacklog(model, backlog, nowMs), Math.ceil((seen.throttled ?? 0) / slotsPerPod));
  const forStalled = Math.ceil(slotsForStalledTasks(model, measured, nowMs) / slotsPerPod);
  const needed = Math.min(podsForEachTask(sample), Math.max(pods, forStalled) + closed);
  return { needed, isStalled: forStalled > pods };
}

/**
 * A wrong model must not starve work. All tasks get a slot each if none has begun for much longer than the model
 * predicts, and so do those that are past even the later deadline of `podsForBacklog`.
 */
function slotsForStalledTasks({ waitMs, taskMs, startMs }: PoolModel, measured: Measurements, nowMs: number): number {
  const { queue, running, progressAtMs, excusedUntilMs } = measured;
  const waiting = countTasks(queue.cohorts);
  if (nowMs - progressAtMs > Math.max(waitMs, Math.min(maxStallMs, Math.max(startMs / 2, 5 * taskMs))))
    return running + waiting;
  const overdueAtMs = nowMs - 2 * (waitMs + startMs);
  const overdue = excusedUntilMs > overdueAtMs ? 0 : waiting - countTasksSince(queue.cohorts, overdueAtMs);
  return overdue === 0 ? 0 : running + overdue;
}

/** Raises the verdict for the current tasks to the reserve, or to one pod for the next task. */
export function withSparePods(verdict: ScalingVerdict, plan: AdaptivePlan | undefined): ScalingVerdict {
  if (plan === undefined) return verdict;
  const { reserve } = plan.state;
  const reason = plan.isStalled && verdict.reason === 'Demand' ? 'Stalled' : verdict.reason;
  const pods = Math.max(reserve.pods, Number(plan.keepsLastPod));
  // If both call for the same size, the reserve is the reason that lasts.
  const isLasting = reserve.pods === verdict.replicas && ['ScaleDownDelay', 'Demand'].includes(reason);
  if (pods <= verdict.replicas && !isLasting) return { ...verdict, reason };
  return { ...verdict, replicas: pods, reason: reserve.pods > 0 ? reserve.reason : 'KeptWarm', limit: 'WithinBounds' };
}

/** Deadlines approach and averages decay without any change that would trigger a decision. */
function nextDecisionAtMs(reserve: Reserve, lastPodUntilMs: number, { model, measured, nowMs }: ReserveInputs): number {
  const withBacklogMs = startsInTime(model) ? 1_000 : 5_000;
  const times = [
    measured.queue.cohorts.length > 0 ? nowMs + withBacklogMs : Infinity,
    reserve.pods + measured.running > 0 ? nowMs + 15_000 : Infinity,
    reserve.pods > 0 ? measured.activeAtMs + idleLimitMs(measured.budget, model) : Infinity,
    nowMs < lastPodUntilMs ? Math.min(lastPodUntilMs, nowMs + 60_000) : Infinity,
  ];
  return Math.min(...times.filter((atMs) => atMs > nowMs));
}
