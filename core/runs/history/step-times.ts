// Records when the steps of a successful run became due and how long they took. The forecast reads these timings from
// earlier runs, so that pools with `startAhead` can start pods before the work arrives.
import { outermostOf } from '../canvas/prerequisites.ts';
import type { Plan, PlanStep } from '../canvas/plan.ts';
import type { RunView } from '../workflow/evaluate/run-view.ts';
import { forEachTaskSlot } from '../workflow/state/layout.ts';
import { isCachedAt, tickMs } from '../workflow/state/slots.ts';
import type { TaskTimes } from '../workflow/status/task-times.ts';
import { maxTimedSteps, secondsOf, timedSteps } from './step-durations.ts';

/** The timings of one step. Stored as JSON, which other operator versions also read. */
export interface StepTimes {
  /** Outside maps: the seconds from when the step was due until it ended. */
  readonly took?: number;
  /** Within a map: the seconds from the start of the outermost map until the step's first task was due. */
  readonly after?: number;
  /** Within a map: how many of the step's tasks were due at about that moment. */
  readonly tasks?: number;
}

/** The timings of all steps of a run, by the key from `timingKeysOf`. */
export type RunStepTimes = Readonly<Record<string, StepTimes | undefined>>;

const burstTicks = 5_000 / tickMs;
const timingKeysByPlan = new WeakMap<Plan, readonly number[]>();

/**
 * Returns for each step the index under which its timings are stored. In a large plan, similar members of a group share
 * one entry, which has the longest time.
 */
export function timingKeysOf(plan: Plan): readonly number[] {
  return timingKeysByPlan.getOrInsertComputed(plan, () => firstAlike(plan.steps));
}

function firstAlike(steps: readonly PlanStep[]): readonly number[] {
  if (steps.length <= maxTimedSteps) return steps.map(({ index }) => index);
  const firsts = new Map<string, number>();
  return steps.map((step) => {
    const pattern = `${step.path.replaceAll(/(group|header)\[\d+\]/g, '$1')} ${step.kind === 'Task' ? step.task : ''}`;
    firsts.set(pattern, firsts.get(pattern) ?? step.index);
    return firsts.get(pattern) ?? step.index;
  });
}

/** Computes the timings of the steps of a successful run. */
export function stepTimesOf(view: RunView, times: TaskTimes): RunStepTimes {
  const { plan } = view;
  const found = new Map<number, StepTimes>();
  const keys = timingKeysOf(plan);
  const fullyCached = fullyCachedMaps(view);
  for (const step of timedSteps(plan.steps)) {
    if (!hasRun(view, step.index) || fullyCached.has(step.index)) continue;
    if (!times.isKnownEnd(times.endOf(step.index, 0))) continue;
    const key = keys[step.index] ?? step.index;
    const took = secondsOf(Math.max(0, times.endOf(step.index, 0) - times.dueAt(step, 0)));
    found.set(key, { took: Math.max(took, found.get(key)?.took ?? 0) });
  }
  for (const [step, dueTimes] of dueTimesInMaps(view, times)) {
    const first = dueTimes.reduce((earliest, due) => Math.min(earliest, due));
    const after = secondsOf(Math.max(0, first - times.dueAt(outermostOf(plan, step), 0)));
    found.set(keys[step.index] ?? step.index, {
      after,
      tasks: dueTimes.filter((due) => due < first + burstTicks).length,
    });
  }
  return Object.fromEntries([...found].slice(0, 2 * maxTimedSteps));
}

/** Whether the task really ran. A cache hit does not count, because it says nothing about how long the task takes. */
function hasRun({ evaluation, state }: RunView, slot: number): boolean {
  if (isCachedAt(state.slots, slot)) return false;
  return evaluation.states[slot] === 'Succeeded' || evaluation.states[slot] === 'Continued';
}

/** Returns the outermost maps that had cache hits, and in which no task ran. */
function fullyCachedMaps(view: RunView): ReadonlySet<number> {
  const { plan, state } = view;
  const withHits = new Set<number>();
  const withWork = new Set<number>();
  forEachTaskSlot(plan, state.maps, (step, _member, slot) => {
    if (step.map === -1 || step.role !== 'Member') return;
    if (isCachedAt(state.slots, slot)) withHits.add(outermostOf(plan, step).index);
    else if (hasRun(view, slot)) withWork.add(outermostOf(plan, step).index);
  });
  return new Set([...withHits].filter((map) => !withWork.has(map)));
}

function dueTimesInMaps(view: RunView, times: TaskTimes): ReadonlyMap<PlanStep, readonly number[]> {
  const dueTimes = new Map<PlanStep, number[]>();
  forEachTaskSlot(view.plan, view.state.maps, (step, member, slot) => {
    if (step.map === -1 || step.role !== 'Member' || !hasRun(view, slot)) return;
    const ofStep = dueTimes.get(step) ?? [];
    ofStep.push(times.dueAt(step, member));
    dueTimes.set(step, ofStep);
  });
  return dueTimes;
}

/** Sanity limit for stored timings. Invalid values are ignored, because others can write to the same Redis. */
const maxSeconds = 1e9;

/** Returns one timing field of a step across earlier runs, in ascending order. */
export function pastValues(past: readonly RunStepTimes[], key: number, field: keyof StepTimes): readonly number[] {
  const values = past.map((run) => run[key]?.[field]);
  const valid = values.filter((value): value is number => typeof value === 'number' && value >= 0);
  return valid.filter((value) => value < maxSeconds).sort((one, other) => one - other);
}

/** The lower median. */
export function lowerMedianOf(sorted: readonly number[]): number | undefined {
  return sorted[Math.floor((sorted.length - 1) / 2)];
}
