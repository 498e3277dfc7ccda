// The adaptive scaling policy: begin 95 % of tasks within `targetWait`, pod starts included, at the least pod time.
// A decision has four stages: measure the pool, size it for the tasks that wait, apply the spec's limits and delays,
// and add the reserve for tasks to come.
import {
  decideReplicas,
  type AutoscalingSpec,
  type ScalingHistory,
  type ScalingVerdict,
  type WaitTarget,
} from '../decide-replicas.ts';
import { sumDemand } from '../demand.ts';
import { meanTaskMs, type WorkDone } from '../task-time.ts';
import {
  firstMeasurements,
  measure,
  workUntil,
  type AdaptiveObservation,
  type LearnedLoad,
  type Measurements,
  type Sample,
} from './measurements.ts';
import { podsForBacklog } from './pods-for-backlog.ts';
import { startsInTime, type PoolModel } from './pool-model.ts';
import { decideReserve, keepsLastPodUntilMs, type Reserve, type ReserveInputs } from './reserve.ts';
import { idleLimitMs, safetyOf } from './wait-budget.ts';
import { countTasks, countTasksSince, reportLagMs } from './waiting-tasks.ts';

export type AdaptiveSpec = AutoscalingSpec & { readonly target: WaitTarget };

export interface AdaptiveState {
  readonly measured: Measurements;
  readonly reserve: Reserve;
  /** The pods that the current tasks need, whatever `maxReplicas` is. */
  readonly needed: number;
  /** Undefined until task time and start time are measured. */
  readonly model: PoolModel | undefined;
  /** When the number of pods last rose while there was no model. */
  readonly guessedAtMs?: number | undefined;
}

/** What an earlier operator has left of its state. */
export interface AdaptiveCheckpoint extends LearnedLoad {
  readonly reservePods: number;
}

export interface AdaptiveMemory {
  readonly history: ScalingHistory | undefined;
  readonly state: AdaptiveState | undefined;
  /** Used only without `state`. */
  readonly checkpoint?: AdaptiveCheckpoint | undefined;
}

export interface AdaptiveDecision {
  readonly verdict: ScalingVerdict;
  /** To be passed to the next call. */
  readonly state: AdaptiveState | undefined;
}

/** Tasks that keep all slots for this long may be waiting for each other, whatever the mean task time is. */
const maxStallMs = 300_000;

export function decideAdaptive(
  spec: AdaptiveSpec,
  seen: AdaptiveObservation,
  memory: AdaptiveMemory,
  nowMs: number,
): AdaptiveDecision {
  const { demand } = seen;
  const { history } = memory;
  if (demand === undefined) return { verdict: decideReplicas(spec, seen, history, nowMs), state: memory.state };
  const { slotsPerReplica: slotsPerPod, maxReplicas, scaleDownDelayMs, target } = spec;
  const model = modelOf(spec, seen, memory.state ? workUntil(memory.state.measured, seen) : memory.checkpoint?.work);
  const isLimited = seen.readyPods >= maxReplicas || seen.blockedBy !== undefined;
  const sample = { seen, demand, slotsPerPod, waitMs: target.waitMs, model, isLimited, nowMs };
  const before = memory.state ?? firstState(memory.checkpoint, sample);
  const measured = measure(before.measured, sample);
  if (model === undefined) return decideWithoutModel(spec, sample, history, { ...before, measured });
  const { needed, isStalled } = podsForTasks(model, measured, sample);
  const forTasks = decideReplicas(spec, { ...seen, needed }, withoutGuesses(history, before, seen), nowMs);
  const inputs = { model, measured, seen, maxReplicas, scaleDownDelayMs, nowMs };
  const reserve = decideReserve(before.reserve, inputs);
  const named = isStalled && forTasks.reason === 'Demand' ? { ...forTasks, reason: 'Stalled' as const } : forTasks;
  return { verdict: withReserve(named, reserve, inputs), state: { measured, reserve, needed, model } };
}

/** The mean of many tasks is steadier, but the mean of the latest ones overrules it when the tasks change. */
function modelOf(
  { target: { waitMs, taskMs: latestMs }, slotsPerReplica: slotsPerPod }: AdaptiveSpec,
  { startMs }: AdaptiveObservation,
  work: WorkDone | undefined,
): PoolModel | undefined {
  if (latestMs === undefined || startMs === undefined) return undefined;
  const taskMs = Math.max(0.01, latestMs / 1.5, Math.min(latestMs * 1.5, meanTaskMs(work) ?? latestMs));
  return { waitMs, taskMs, startMs, slotsPerPod };
}

/** The reserve begins with pods that exist, so that a new operator neither adds nor removes any. */
function firstState(checkpoint: AdaptiveCheckpoint | undefined, sample: Sample): AdaptiveState {
  const { seen, model, nowMs } = sample;
  const pods = Math.min(Math.max(0, seen.replicas - (seen.ahead ?? 0)), checkpoint?.reservePods ?? Infinity);
  const reserve = { pods, reason: 'ExpectedLoad', neededAtMs: nowMs } as const;
  return { measured: firstMeasurements(checkpoint, sample), reserve, needed: 0, model };
}

/** Each task gets a slot, as with the default policy. */
function decideWithoutModel(
  spec: AdaptiveSpec,
  sample: Sample,
  history: ScalingHistory | undefined,
  state: AdaptiveState,
): AdaptiveDecision {
  const [{ seen, nowMs }, needed] = [sample, podsForEachTask(sample)];
  const verdict = decideReplicas(spec, { ...seen, needed }, history, nowMs);
  const guessedAtMs = verdict.replicas > seen.replicas ? nowMs : state.guessedAtMs;
  // A worker reports its first task a little after the end. Its pod stays for that, and the report triggers no decision.
  const hasWorker = seen.readyPods > (seen.ahead ?? 0);
  const awaitsReport = hasWorker && seen.replicas > 0 && nowMs - state.measured.activeAtMs < reportLagMs;
  const kept = verdict.replicas === 0 ? { ...verdict, replicas: 1, reason: 'KeptWarm' as const } : verdict;
  const recheckAtMs = Math.min(verdict.recheckAtMs ?? Infinity, nowMs + 2_000);
  return {
    verdict: awaitsReport ? { ...kept, recheckAtMs } : verdict,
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
  const [{ startMs, slotsPerPod }, { seen, nowMs }] = [model, sample];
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

function withReserve(verdict: ScalingVerdict, reserve: Reserve, inputs: ReserveInputs): ScalingVerdict {
  const lastPodUntilMs = keepsLastPodUntilMs(reserve, inputs);
  const pods = Math.max(reserve.pods, Number(inputs.nowMs < lastPodUntilMs));
  const recheckAtMs = Math.min(verdict.recheckAtMs ?? Infinity, nextDecisionAtMs(reserve, lastPodUntilMs, inputs));
  const timed = recheckAtMs === Infinity ? verdict : { ...verdict, recheckAtMs };
  // If both call for the same size, the reserve is the reason that lasts.
  const isLasting = reserve.pods === verdict.replicas && ['ScaleDownDelay', 'Demand'].includes(verdict.reason);
  if (pods <= verdict.replicas && !isLasting) return timed;
  return { ...timed, replicas: pods, reason: reserve.pods > 0 ? reserve.reason : 'KeptWarm', limit: 'WithinBounds' };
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
