// Estimates when a run will end, from the timings of earlier successful runs with the same shape (see `run-shape.ts`).
// Progress is compared at milestones: a fixed sample of steps that all runs of a shape have.
import type { RunView } from '../workflow/evaluate/run-view.ts';
import { isOver } from '../workflow/evaluate/element-state.ts';
import type { TaskTimes } from '../workflow/status/task-times.ts';
import { milestonesOf } from './run-shape.ts';
import { hitsByStep, maxTimedSteps, secondsOf } from './step-durations.ts';
import type { RunStepTimes } from './step-times.ts';

/** The timings of an earlier run of the same shape. Stored as JSON, which other operator versions also read. */
export interface PastTimes {
  readonly seconds: number;
  /** When each milestone ended, in seconds since the start of the run, by step index. */
  readonly ends: Readonly<Record<string, number>>;
  /** The steps that had cache hits, or the last ones if there are very many. Absent if there are none. */
  readonly hits?: readonly number[];
  /** Timings per step. Recorded only in a namespace that has a pool with `startAhead`. */
  readonly steps?: RunStepTimes;
}

/** Sanity limit for a stored duration. A greater value would not give a valid end time. */
const maxSeconds = 1e9;

/** Parses stored timings. Returns undefined for malformed data, because others can write to the same Redis. */
export function parsePastTimes(text: string): PastTimes | undefined {
  try {
    const { seconds, ends, hits, steps } = JSON.parse(text) as Partial<PastTimes>;
    const isValid = typeof seconds === 'number' && seconds >= 0 && seconds < maxSeconds && typeof ends === 'object';
    if (!isValid || (ends as unknown) === null) return undefined;
    return { seconds, ends, ...(Array.isArray(hits) ? { hits } : {}), ...(steps instanceof Object ? { steps } : {}) };
  } catch {
    return undefined;
  }
}

/** Returns the timings per step of those past runs that recorded them. */
export function stepTimesIn(past: readonly PastTimes[]): readonly RunStepTimes[] {
  return past.map(({ steps }) => steps).filter((steps) => steps !== undefined);
}

/** The progress of a run: the milestone that ended last, and when. */
export interface ReachedMilestone {
  readonly step: number;
  readonly seconds: number;
}

/** Extracts the timings of a successful run, to be stored for later estimates. */
export function pastTimesOf(view: RunView, times: TaskTimes): PastTimes {
  const { plan, evaluation } = view;
  const ended = milestonesOf(plan).filter((step) => isOver(evaluation.states[step] ?? 'Waiting'));
  const hits = [...hitsByStep(view).keys()].sort((one, other) => one - other).slice(-maxTimedSteps);
  return {
    ...(hits.length === 0 ? {} : { hits }),
    seconds: secondsOf(times.lastEnd),
    ends: Object.fromEntries(ended.map((step) => [step, secondsOf(times.endOf(step, 0))])),
  };
}

/**
 * Selects the past runs that can predict the remaining time: those with no cache hit in a step that is still to come.
 */
export function comparablePastTimes({ evaluation }: RunView, past: readonly PastTimes[]): readonly PastTimes[] {
  return past.filter(({ hits = [] }) => hits.every((step) => isOver(evaluation.states[step] ?? 'Waiting')));
}

/**
 * Returns the milestone that ended last. `ends` memoizes the end times of milestones and is updated in place, because
 * they are expensive to compute for a wide map.
 */
export function lastMilestoneOf(
  view: RunView,
  times: TaskTimes,
  ends = new Map<number, number>(),
): ReachedMilestone | undefined {
  let last: ReachedMilestone | undefined;
  for (const step of milestonesOf(view.plan)) {
    if (!isOver(view.evaluation.states[step] ?? 'Waiting')) continue;
    const seconds = ends.getOrInsertComputed(step, () => secondsOf(times.endOf(step, 0)));
    if (seconds >= (last?.seconds ?? 0)) last = { step, seconds };
  }
  return last;
}

/**
 * Estimates when a run will end, in seconds since its start: the time of its last milestone plus the median time that
 * past runs needed from there. Past runs that would have ended by now are ignored. Returns undefined if none remains.
 */
export function expectedSeconds(
  past: readonly PastTimes[],
  reached: ReachedMilestone | undefined,
  nowSeconds: number,
): number | undefined {
  const since = reached?.seconds ?? 0;
  const remainingTimes = past
    .map(({ seconds, ends }) => seconds - (reached === undefined ? 0 : (ends[reached.step] ?? Infinity)))
    .filter((remaining) => remaining >= nowSeconds - since)
    .sort((one, other) => one - other);
  const median = remainingTimes[Math.floor((remainingTimes.length - 1) / 2)];
  return median === undefined ? undefined : since + median;
}
