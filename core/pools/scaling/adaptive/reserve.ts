// Decides how many pods a pool keeps for tasks that have not arrived yet: for its expected load with a margin, for
// recurring bursts, and one pod for the next task. It gives up idle ones whose devices other pools are waiting for.
import { burstMemoryMs, slotsForBursts } from './bursts.ts';
import { currentLoad, dispersionOf, expectedLoad } from './load-forecast.ts';
import type { AdaptiveObservation, Measurements } from './measurements.ts';
import { arrivalPeriodMs } from './pods-for-backlog.ts';
import { startsInTime, type PoolModel } from './pool-model.ts';
import { areTasksTooFew, idleLimitMs, safetyOf, usualRate, usualSafetyOf } from './wait-budget.ts';
import { countTasks, countTasksSince } from './waiting-tasks.ts';

export type ReserveReason = 'ExpectedLoad' | 'RecurringBursts' | 'KeptWarm';

export interface Reserve {
  readonly pods: number;
  readonly reason: ReserveReason;
  /** When that many pods were last called for. */
  readonly neededAtMs: number;
  /** Set for some time after pods were released to another pool: the most that may be kept. */
  readonly ceiling?: Ceiling | undefined;
}

/** Fewer pods are started than are kept, so that the pool does not follow every swing of the forecast. */
interface PodRange {
  readonly start: number;
  readonly keep: number;
}

interface Ceiling {
  readonly pods: number;
  readonly atMs: number;
}

export interface ReserveInputs {
  readonly model: PoolModel;
  readonly measured: Measurements;
  readonly seen: AdaptiveObservation;
  readonly maxReplicas: number;
  readonly scaleDownDelayMs: number;
  readonly nowMs: number;
}

/** The time that a released pod has to stop and the waiting pod to be scheduled, before another is released. */
const releaseIntervalMs = 30_000;
/** A pool does not take a released device back for this long, except for tasks that wait. */
const releaseCooldownMs = 600_000;
/** The share of all tasks that may be late in bursts, while the pool is on budget. */
const burstShare = 0.02;
/** A smaller part of a pod is not worth a whole one. */
const minPodFraction = 0.3;

/** The reserve grows only when tasks arrive. It shrinks once it has been too large for as long as a pod takes to start. */
export function decideReserve(before: Reserve, inputs: ReserveInputs): Reserve {
  const { measured, seen, nowMs } = inputs;
  const ceiling = ceilingOf(before, inputs);
  const most = ceiling?.pods ?? Infinity;
  const current = Math.min(before.pods, most, inputs.maxReplicas);
  const { start, keep, reason } = wantedPods(inputs, most);
  const mayGrow = measured.arrivals.at(-1)?.atMs === nowMs && seen.blockedBy === undefined;
  if (mayGrow && start > current) return { pods: start, reason, neededAtMs: nowMs, ceiling };
  if (keep >= current) return { pods: current, reason, neededAtMs: nowMs, ceiling };
  return { ...before, pods: isHeld(before, keep, inputs) ? current : keep, ceiling };
}

function isHeld({ pods, neededAtMs }: Reserve, keep: number, inputs: ReserveInputs): boolean {
  const { model, measured, scaleDownDelayMs, nowMs } = inputs;
  if (nowMs - measured.activeAtMs >= Math.max(idleLimitMs(measured.budget, model), scaleDownDelayMs)) return false;
  // The reserve grows only when a task arrives. So the surplus may cost as much as one pod until the next is expected.
  const untilNextMs = startsInTime(model) ? 0 : 1 / usualRate(measured.budget) / (pods - keep);
  return nowMs - neededAtMs < Math.max(scaleDownDelayMs, model.startMs, untilNextMs, 1_000);
}

/** Until when the last pod stays. The fewer tasks a pool has, the more each late one costs of its budget. */
export function keepsLastPodUntilMs({ ceiling }: Reserve, { model, measured, seen }: ReserveInputs): number {
  const { budget, activeAtMs } = measured;
  if (ceiling?.pods === 0 || seen.usableSlots === 0 || seen.replicas <= (seen.ahead ?? 0)) return -Infinity;
  const worthMs = startsInTime(model) ? 0 : (1.5 * Math.exp(safetyOf(budget, model))) / usualRate(budget);
  return activeAtMs + Math.min(idleLimitMs(budget, model), Math.max(model.startMs, worthMs));
}

function wantedPods(inputs: ReserveInputs, ceiling: number): PodRange & { readonly reason: ReserveReason } {
  const { model, measured, seen, maxReplicas, nowMs } = inputs;
  const forLoad = podsForLoad(inputs);
  const forBursts = podsForBursts(inputs);
  const isIdle = nowMs - measured.activeAtMs >= idleLimitMs(measured.budget, model);
  const usable = isIdle ? 0 : Math.ceil((seen.usableSlots ?? Infinity) / model.slotsPerPod);
  const closed = Math.ceil((seen.closedSlots ?? 0) / model.slotsPerPod);
  const limited = (pods: number): number =>
    pods <= 0 || usable === 0 ? 0 : Math.min(Math.min(pods, usable) + closed, maxReplicas, ceiling);
  return {
    start: limited(Math.max(forLoad.start, forBursts.start)),
    keep: limited(Math.max(forLoad.keep, forBursts.keep)),
    reason: forBursts.keep > Math.max(0, forLoad.keep) ? 'RecurringBursts' : 'ExpectedLoad',
  };
}

/** The expected load, plus a margin of some standard deviations: the square-root rule of queueing theory. */
function podsForLoad({ model, measured, nowMs }: ReserveInputs): PodRange {
  const { forecast, budget, queue } = measured;
  // The forecast lags behind a task that has just arrived, and a long one will still hold its slot after a pod's start.
  const staying = (measured.running + Math.min(1, queue.cohorts.length)) * Math.exp(-model.startMs / model.taskMs);
  const load = Math.max(expectedLoad(forecast, model), staying);
  const deviation = Math.sqrt(load * dispersionOf(forecast, model));
  const slots = load + deviation * Math.max(-0.5, safetyOf(budget, model));
  const mayStart = Number(!isOneBurst(measured, model, nowMs));
  if (startsInTime(model)) {
    // The last fraction of a pod can be started when a task needs it.
    const pods = Math.floor(slots / model.slotsPerPod);
    return { start: mayStart * pods, keep: pods };
  }
  // A growing backlog is the first sign that the forecast is too low.
  const forBacklog = 0.4 * countTasks(queue.cohorts) * Math.min(0.5, model.taskMs / model.startMs);
  const podsWith = (more: number): number => wholePods((slots + forBacklog + more) / model.slotsPerPod);
  return { start: mayStart * podsWith(0), keep: podsWith(deviation / 2) };
}

/** Rounding down takes at most 5 %, or a small pool would lose its margin. */
function wholePods(pods: number): number {
  return pods <= minPodFraction ? 0 : Math.ceil(pods - Math.min(minPodFraction, 0.05 * pods));
}

function podsForBursts({ model, measured: { bursts, budget }, maxReplicas, nowMs }: ReserveInputs): PodRange {
  if (areTasksTooFew(budget) || nowMs - (bursts.at(-1)?.atMs ?? -Infinity) >= model.maxIdleMs)
    return { start: 0, keep: 0 };
  const tasks = usualRate(budget) * Math.min(budget.timeMs, burstMemoryMs);
  const allowed = burstShare * tasks * Math.exp(usualSafetyOf(model) - safetyOf(budget, model));
  const maxSlots = maxReplicas * model.slotsPerPod;
  const podsWith = (allowedLate: number): number =>
    Math.ceil(slotsForBursts(bursts, { allowedLate, maxSlots }, nowMs) / model.slotsPerPod);
  const keep = podsWith(allowed / 3);
  return { start: keep === 0 ? 0 : podsWith(allowed), keep };
}

/** Whether most of the recent tasks have just come at once. That says little about the load of the next minutes. */
function isOneBurst({ arrivals }: Measurements, model: PoolModel, nowMs: number): boolean {
  const latest = countTasksSince(arrivals, nowMs - arrivalPeriodMs(model) / 4);
  return latest >= 6 && latest > countTasks(arrivals) / 2;
}

/** Pods that carry the current load are not spare, even if they are idle at this moment. */
function ceilingOf({ ceiling }: Reserve, { model, measured, seen, nowMs }: ReserveInputs): Ceiling | undefined {
  const { claimedPods = 0, readyPods } = seen;
  const sinceMs = nowMs - (ceiling?.atMs ?? -Infinity);
  if (claimedPods === 0 || sinceMs < releaseIntervalMs) return sinceMs < releaseCooldownMs ? ceiling : undefined;
  const slots = Math.max(measured.running, Math.round(currentLoad(measured.forecast, model)));
  const pods = Math.max(readyPods - claimedPods, Math.ceil(slots / model.slotsPerPod));
  // Without a spare pod now, the pool looks again at its next decision.
  return { pods, atMs: pods < readyPods ? nowMs : nowMs - releaseIntervalMs };
}
