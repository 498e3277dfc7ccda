// Everything that the adaptive policy measures about a pool, and how one observation updates it.
import type { ScalingObservation } from '../decide-replicas.ts';
import { workSince, type WorkDone } from '../task-time.ts';
import { withArrivals, type Arrival, type Burst } from './bursts.ts';
import { advanceForecast, averageLoad, dispersionOf, newForecast, type LoadForecast } from './load-forecast.ts';
import { sumDemand, type Demand } from '../demand.ts';
import { arrivalPeriodMs } from './pods-for-backlog.ts';
import { startsInTime, type PoolModel } from './pool-model.ts';
import { advanceResults, noResults, type RecentResults } from './recent-results.ts';
import { advanceBudget, emptyBudget, idleLimitMs, safetyOf, type WaitBudget } from './wait-budget.ts';
import {
  advanceQueue,
  countTasks,
  countTasksSince,
  withCohort,
  type Cohort,
  type WaitingTasks,
} from './waiting-tasks.ts';

export type PodBlocker = 'Quota' | 'Refused' | 'Unschedulable' | 'NotStarting';

/** What the adaptive policy observes, in addition to what every policy does. */
export interface AdaptiveFacts {
  /** The total work that the pool's workers have reported, since any moment. */
  readonly done: WorkDone;
  readonly readyPods: number;
  /** The age of each pod that is not ready, the oldest first. */
  readonly startingForMs: readonly number[];
  /** How long a pod usually takes to start. Undefined until that was measured. */
  readonly startMs?: number | undefined;
  /** Why the pool does not get the pods that it has requested. */
  readonly blockedBy?: PodBlocker | undefined;
  /** The tasks of `demand` on queues whose limits hide a longer backlog. Default 0. */
  readonly throttled?: number | undefined;
  /** The most slots that the limits of its queues and preferred pools leave work for. Default: no limit. */
  readonly usableSlots?: number | undefined;
  /** How many of its pods would free the devices for which tasks of other pools wait. Default 0. */
  readonly claimedPods?: number | undefined;
}

export type AdaptiveObservation = ScalingObservation & AdaptiveFacts;

/** The measurements that outlast the operator. */
export interface LearnedLoad {
  readonly atMs: number;
  /** When the pool last had a task. */
  readonly activeAtMs: number;
  readonly forecast: LoadForecast;
  readonly budget: WaitBudget;
  readonly bursts: readonly Burst[];
  readonly results: RecentResults;
  /** The work of the latest `rememberedTasks`. */
  readonly work: WorkDone;
}

export interface Measurements extends LearnedLoad {
  readonly done: WorkDone;
  readonly queue: WaitingTasks;
  readonly arrivals: readonly Arrival[];
  readonly running: number;
  /** When a task last began, or none was waiting for a running one. */
  readonly progressAtMs: number;
  /** Tasks that arrived until then do not use the budget if they are late, because no decision could help them. */
  readonly excusedUntilMs: number;
  /** The end of the last cold start, which follows a pause that no pod was kept for. */
  readonly coldUntilMs: number;
}

/** One observation with a known demand. `model` is undefined until task time and start time are measured. */
export interface Sample {
  readonly seen: AdaptiveObservation;
  readonly demand: Demand;
  readonly slotsPerPod: number;
  readonly waitMs: number;
  readonly maxIdleMs: number;
  readonly model: PoolModel | undefined;
  /** The most pods that another scaler leaves the pool. `Infinity` without one. */
  readonly scalerCeiling: number;
  /** Whether the pool cannot get more pods. */
  readonly isLimited: boolean;
  readonly nowMs: number;
}

const rememberedTasks = 500;

/** Begins to measure, from what an earlier operator has learned, if any. Tasks that already wait are no new load. */
export function firstMeasurements(learned: LearnedLoad | undefined, sample: Sample): Measurements {
  const { seen, nowMs } = sample;
  const { waiting, running } = tasksOf(sample);
  const fresh = {
    atMs: nowMs,
    activeAtMs: seen.lastTaskAtMs ?? nowMs,
    budget: emptyBudget,
    bursts: [],
    results: noResults,
  };
  const known = learned ?? { ...fresh, forecast: newForecast(running), work: { ended: 0, workedMs: 0 } };
  // The time without an operator counts as idle only if the pool is idle now. The clocks of operators may differ.
  const shiftMs = waiting + running > 0 || known.atMs > nowMs ? nowMs - known.atMs : 0;
  return {
    ...known,
    atMs: known.atMs + shiftMs,
    activeAtMs: known.activeAtMs + shiftMs,
    bursts: known.bursts.map((burst) => ({ ...burst, atMs: burst.atMs + shiftMs })),
    done: seen.done,
    queue: { cohorts: withCohort([], { atMs: nowMs, tasks: waiting }), total: waiting + running + seen.done.ended },
    arrivals: [],
    running,
    progressAtMs: nowMs,
    excusedUntilMs: nowMs,
    coldUntilMs: -Infinity,
  };
}

export function measure(before: Measurements, sample: Sample): Measurements {
  const { seen, model, nowMs } = sample;
  const { waiting, running } = tasksOf(sample);
  const timeMs = Math.max(0, nowMs - before.atMs);
  const { workedMs } = workSince(before.done, seen.done);
  const waitedBefore = countTasks(before.queue.cohorts);
  const step = advanceQueue(before.queue, { waiting, total: waiting + running + seen.done.ended }, nowMs);
  const begun = step.begun.map(({ atMs, tasks }) => ({ waitedMs: nowMs - atMs, tasks }));
  const slotMs = (seen.readyPods + seen.startingForMs.length) * sample.slotsPerPod * timeMs;
  const isActive = waiting + running + step.arrived + waitedBefore + before.running > 0;
  const pauseMs = isActive && waitedBefore + before.running === 0 ? nowMs - before.activeAtMs : 0;
  const coldUntilMs = coldUntilMsOf(before, pauseMs, sample);
  const known = { ...before, coldUntilMs };
  const pause = pauseMs > sample.maxIdleMs ? { afterPause: 1, pauseMs: 0 } : { afterPause: 0, pauseMs };
  return {
    atMs: nowMs,
    activeAtMs: isActive ? nowMs : before.activeAtMs,
    forecast: advanceForecast(before.forecast, { timeMs, workedMs, growth: waiting - waitedBefore }, model),
    budget: advanceBudget(before.budget, { timeMs, ...pause, ...budgetUseOf(known, step.begun, sample) }),
    results: advanceResults(before.results, { timeMs, workedMs, slotMs, begun }),
    work: workUntil(before, seen),
    ...withNewTasks(known, step.arrived, sample),
    done: seen.done,
    queue: step.queue,
    running,
    progressAtMs: begun.length > 0 || waiting === 0 || running === 0 ? nowMs : before.progressAtMs,
    excusedUntilMs: model === undefined || sample.isLimited ? nowMs : before.excusedUntilMs,
    coldUntilMs,
  };
}

/** A cold start lasts until a pod is ready, and then for as long as its backlog keeps tasks late. */
function coldUntilMsOf({ budget, queue, coldUntilMs }: Measurements, pauseMs: number, sample: Sample): number {
  const { model, waitMs, nowMs } = sample;
  if (model === undefined || startsInTime(model)) return coldUntilMs;
  if (pauseMs > idleLimitMs(budget, model)) return nowMs + model.startMs;
  const oldestAtMs = queue.cohorts[0]?.atMs ?? Infinity;
  return oldestAtMs <= Math.min(coldUntilMs, nowMs - waitMs) ? Math.max(coldUntilMs, nowMs) : coldUntilMs;
}

/** A Celery worker may hold more messages than it has slots. Those tasks still wait. */
function tasksOf({ demand, seen, slotsPerPod }: Sample): { readonly waiting: number; readonly running: number } {
  const running = Math.min(demand.inFlight, seen.readyPods * slotsPerPod);
  return { waiting: demand.waiting + demand.held + demand.inFlight - running, running };
}

function budgetUseOf(
  { excusedUntilMs, coldUntilMs }: Measurements,
  begun: readonly Cohort[],
  { waitMs, nowMs }: Sample,
): Pick<WaitBudget, 'tasks' | 'late' | 'cold'> {
  // A task has waited a little before the first reading shows it.
  const late = begun.filter(({ atMs }) => atMs > excusedUntilMs && nowMs - atMs > 0.97 * waitMs);
  const avoidable = countTasksSince(late, coldUntilMs);
  return { tasks: countTasks(begun), late: avoidable, cold: countTasks(late) - avoidable };
}

function withNewTasks(
  { atMs: previousAtMs, arrivals: earlier, bursts, forecast, budget, coldUntilMs }: Measurements,
  tasks: number,
  { model, demand, nowMs }: Sample,
): Pick<Measurements, 'arrivals' | 'bursts'> {
  if (tasks === 0) return { arrivals: earlier, bursts };
  const sinceMs = model === undefined ? -Infinity : nowMs - 2 * arrivalPeriodMs(model);
  const ended = { atMs: previousAtMs, tasks: Math.max(0, tasks - sumDemand(demand)) };
  const arrival: Arrival = { atMs: nowMs, tasks, ended };
  const arrivals = withCohort(
    earlier.filter(({ atMs }) => atMs > sinceMs),
    arrival,
  );
  if (model === undefined || startsInTime(model) || nowMs <= coldUntilMs) return { arrivals, bursts };
  // Reports come late, so tasks that have all ended may be even older than the previous decision.
  if (sumDemand(demand) === 0) return { arrivals, bursts };
  const load = averageLoad(forecast, model);
  const slots = load + Math.max(1, safetyOf(budget, model)) * Math.sqrt(load * dispersionOf(forecast, model));
  return { arrivals, bursts: withArrivals(bursts, arrivals, slots, model) };
}

/** The remembered work, with what the workers have reported since. */
export function workUntil({ work: known, done }: Measurements, seen: AdaptiveObservation): WorkDone {
  const more = workSince(done, seen.done);
  const ended = known.ended + more.ended;
  const kept = Math.min(1, rememberedTasks / ended);
  return { ended: ended * kept, workedMs: (known.workedMs + more.workedMs) * kept };
}
