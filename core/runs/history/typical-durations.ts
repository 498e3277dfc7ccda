// Finds past runs that are comparable to a given run, and computes how long each step typically took in them, so that
// users can see whether a step is slower than usual.
import type { PastStep, PastWorkflowFields } from '#core/resources/queue-contents/past-workflow.ts';
import { maxTimedSteps } from './step-durations.ts';

export type TimedRun = Pick<PastWorkflowFields, 'state' | 'total' | 'tasks' | 'queues' | 'steps'>;

/** How long a step took across several runs, in seconds. `usual` is the median. */
export interface TypicalDuration {
  readonly usual: number;
  readonly shortest: number;
  readonly longest: number;
}

/** Whether `other` may have the same steps as `run`, judging only by its summary. */
export function mayHaveSameSteps(run: TimedRun, other: TimedRun): boolean {
  if (run.tasks.join() !== other.tasks.join() || run.queues.some((name) => !other.queues.includes(name))) return false;
  // The task count cannot be compared if a map determines it, and a run that ended early may not have reached its map.
  const isFixed = run.state === 'Succeeded' && (run.steps ?? []).every(({ members }) => members === undefined);
  return !isFixed || run.total === other.total;
}

/**
 * Whether `other` has all the steps of `run`. Very large runs each store a different subset of their steps, so an
 * overlap is enough for them.
 */
export function hasStepsOf({ steps = [] }: TimedRun, other: TimedRun): boolean {
  const shared = steps.filter((step) => matchingStepIn(other, step) !== undefined).length;
  return shared === steps.length || (shared > 0 && other.steps?.length === maxTimedSteps);
}

/**
 * Returns the typical duration of a step, or undefined if none of the runs has it. Steps with cache hits are ignored,
 * because they do not show how long the tasks take.
 */
export function typicalDurationOf(step: PastStep, runs: readonly TimedRun[]): TypicalDuration | undefined {
  const matches = runs.flatMap((run) => matchingStepIn(run, step) ?? []).filter(({ cached }) => cached === undefined);
  const times = matches.map(({ seconds }) => seconds).sort((one, other) => one - other);
  const usual = times[Math.floor((times.length - 1) / 2)];
  return usual === undefined ? undefined : { usual, shortest: Math.min(...times), longest: Math.max(...times) };
}

/**
 * Finds the step with the same task at the same path. A map matches if it has between half and twice as many members.
 */
function matchingStepIn({ steps = [] }: TimedRun, { path, task, members = 0 }: PastStep): PastStep | undefined {
  const match = steps.find((step) => step.path === path && step.task === task);
  const size = match?.members ?? 0;
  return size <= 2 * members && members <= 2 * size ? match : undefined;
}
