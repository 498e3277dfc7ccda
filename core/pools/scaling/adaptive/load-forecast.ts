// Forecasts the load of a pool, which is the number of slots that its arriving tasks keep busy, and measures how far
// the load has exceeded earlier forecasts.
import type { PoolModel } from './pool-model.ts';

/** The work that arrived in some time. */
export interface Work {
  readonly timeMs: number;
  /** The part that was done. */
  readonly workedMs: number;
  /** The tasks by which the backlog grew. They are not converted to time, because the task time may change. */
  readonly growth: number;
}

export interface LoadForecast {
  /** Moving averages. */
  readonly fast: Work;
  readonly slow: Work;
  /** The work since `predicted` was forecast. */
  readonly trial: Work;
  readonly predicted: number;
  /** Moving sums over earlier trials: of the squared excess over the forecast, and of the forecast. */
  readonly excess: number;
  readonly weight: number;
}

const noWork: Work = { timeMs: 0, workedMs: 0, growth: 0 };
const fastPeriodMs = 45_000;
const slowPeriodMs = 400_000;
const minTrialMs = 60_000;
const rememberedTrials = 200;
/** Until so many trials have ended, the dispersion is mostly that of arrivals at random times. */
const priorTrials = 10;
/** A trial counts for at most this many times the known variance, so that one large map does not dominate. */
const maxOutlier = 16;

/** A pool that is already running tasks is taken to have had that load for a while. */
export function newForecast(running: number): LoadForecast {
  const work = { timeMs: running > 0 ? fastPeriodMs : 0, workedMs: running * fastPeriodMs, growth: 0 };
  return { fast: work, slow: work, trial: noWork, predicted: 0, excess: 0, weight: 0 };
}

export function advanceForecast(before: LoadForecast, step: Work, model: PoolModel | undefined): LoadForecast {
  const fast = addDecayed(before.fast, step, fastPeriodMs);
  const slow = addDecayed(before.slow, step, slowPeriodMs);
  const next = {
    ...before,
    fast,
    slow,
    trial: model === undefined ? noWork : addDecayed(before.trial, step, Infinity),
  };
  if (model === undefined || next.trial.timeMs < Math.max(minTrialMs, model.startMs)) return next;
  const { predicted } = before;
  // Only an excess makes tasks late, so it counts twice.
  const over = Math.max(0, loadOf(next.trial, model) - predicted);
  const excess = Math.min(2 * over ** 2, maxOutlier * dispersionOf(before, model) * predicted);
  const kept = predicted > 0.01 ? 1 - 1 / rememberedTrials : 1;
  const sums = { excess: before.excess * kept + excess, weight: before.weight * kept + predicted };
  return { fast, slow, trial: noWork, predicted: expectedLoad(next, model), ...sums };
}

/** The slow average, unless the fast one differs from it by far more than chance explains. It falls more reluctantly. */
export function expectedLoad(forecast: LoadForecast, model: PoolModel): number {
  const fast = currentLoad(forecast, model);
  const slow = averageLoad(forecast, model);
  const perTask = Math.min(1, model.taskMs / fastPeriodMs);
  const noise = Math.sqrt(fast * Math.max(perTask, dispersionOf(forecast, model))) + perTask;
  // Long tasks that run now will still run when a new pod is ready.
  const staying = Math.exp(-model.startMs / model.taskMs);
  const blended = staying * fast + (1 - staying) * slow;
  return Math.min(fast + 8 * noise, Math.max(fast - 3 * noise, blended));
}

export function averageLoad({ slow }: LoadForecast, model: PoolModel): number {
  return loadOf(slow, model);
}

export function currentLoad({ fast }: LoadForecast, model: PoolModel): number {
  return loadOf(fast, model);
}

/** The variance of the needed slots, divided by the load. A queue evens out tasks that are shorter than the wait. */
export function dispersionOf({ excess, weight, predicted }: LoadForecast, { taskMs, waitMs }: PoolModel): number {
  const random = taskMs / (taskMs + 3 * waitMs);
  const prior = priorTrials * Math.max(predicted, 0.1);
  return 0.3 * random + (0.7 * (excess + prior * random)) / (weight + prior);
}

/** The work of a short time is spread over a pod's start, so that a first burst does not pass for a lasting load. */
function loadOf({ timeMs, workedMs, growth }: Work, { taskMs, startMs }: PoolModel): number {
  const overMs = Math.max(timeMs, Math.min(startMs, fastPeriodMs), 1_000);
  // A task needs one slot at most, however long it is.
  return Math.max(0, workedMs + growth * Math.min(taskMs, overMs)) / overMs;
}

function addDecayed(sum: Work, step: Work, periodMs: number): Work {
  const periods = step.timeMs / periodMs;
  const kept = Math.exp(-periods);
  // The step's own work was spread over its time, and has partly decayed too.
  const share = periods === 0 ? 1 : (1 - kept) / periods;
  return {
    timeMs: sum.timeMs * kept + step.timeMs * share,
    workedMs: sum.workedMs * kept + step.workedMs * share,
    growth: sum.growth * kept + step.growth * share,
  };
}
