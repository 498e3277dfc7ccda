import type { Plan, TaskStep } from '#core/canvas/plan.ts';
import { initialState } from '../state/initial-state.ts';
import { expectedTasks } from '../status/expected-tasks.ts';

/**
 * A small summary of a run's plan (a canvas compiled into a list of steps), which determines the connection on which
 * the run starts and its estimated memory. A Workflow that waits for admission retains this instead of its whole plan.
 */
export interface RunOutline {
  readonly steps: number;
  /** The number of tasks in those maps whose size the spec determines. */
  readonly mapTasks: number;
  /** The task whose queue determines the run's home: the connection whose Redis stores its state. */
  readonly firstTask: Pick<TaskStep, 'task' | 'queue' | 'path'>;
  readonly defaultQueue: string | undefined;
}

/** Returns undefined for a plan without tasks, which needs no run. */
export function outlineOf(plan: Plan, defaultQueue: string | undefined): RunOutline | undefined {
  const first = plan.steps.find((step): step is TaskStep => step.kind === 'Task') ?? standInOf(plan);
  if (first === undefined) return undefined;
  const { task, queue, path } = first;
  return {
    steps: plan.steps.length,
    mapTasks: expectedTasks({ plan, state: initialState(0) }),
    firstTask: { task, path, ...(queue === undefined ? {} : { queue }) },
    defaultQueue,
  };
}

/** A plan that only waits still needs a home. It gets that of the default queue. */
function standInOf({ hasWaits, hasLoops }: Plan): RunOutline['firstTask'] | undefined {
  return (hasWaits ?? hasLoops) && { task: 'arpeggio.wait', path: 'spec' };
}
