// Computes the shape of a run: a fingerprint of its steps, under which the history stores timings so that similar runs
// can be compared. Also picks the milestones, the steps by which the progress of such runs is measured.
import type { MapStep, Plan, PlanStep } from '../canvas/plan.ts';
import { timedSteps } from './step-durations.ts';

/** Larger runs have no shape, because computing it would take too long. */
const maxSteps = 10_000;

/** Maximum number of steps that are used to measure progress. */
const maxMilestones = 24;

/**
 * Returns a string that is equal for runs with the same tree of the same tasks on the same queues, whatever their
 * arguments and names. The list of a map contributes its approximate length. Returns undefined for very large runs.
 */
export function shapeOf({ steps }: Plan): string | undefined {
  return steps.length > maxSteps ? undefined : steps.map(shapeOfStep).join('\n');
}

function shapeOfStep(step: PlanStep): string {
  const prefix = `${step.path} ${step.kind}`;
  if (step.kind === 'Task') return `${prefix} ${step.task} ${step.queue ?? ''} ${step.countdownMs ?? ''}`;
  if (step.kind !== 'Map') return prefix;
  const items = staticItemCountOf(step);
  const size = items === undefined ? 'Input' : Math.round(Math.log2(items / (step.chunk ?? 1) + 1));
  return `${prefix} ${size}${step.maxParallel === undefined ? '' : ` by ${step.maxParallel}`}`;
}

/** Returns the number of items of a map, or undefined if an earlier step returns the items. */
export function staticItemCountOf({ over }: MapStep): number | undefined {
  if (over.from === 'Input') return undefined;
  return over.from === 'List' ? over.items.length : Math.max(0, (over.stop - over.start) / over.step);
}

/** Returns the steps whose end times measure the progress of a run. All runs of a shape have the same ones. */
export function milestonesOf({ steps }: Plan): readonly number[] {
  const timed = timedSteps(steps);
  const every = Math.max(1, timed.length / maxMilestones);
  const count = Math.min(timed.length, maxMilestones);
  return Array.from({ length: count }, (_, at) => timed[Math.floor(at * every)]?.index ?? 0);
}
