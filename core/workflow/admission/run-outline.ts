import type { Plan, TaskStep } from '#core/canvas/plan.ts';
import { initialState } from '../state/initial-state.ts';
import { expectedTasks } from '../status/expected-tasks.ts';

/** What decides where a run begins and how much room it needs. A Workflow that waits keeps this, and not its plan. */
export interface RunOutline {
  readonly steps: number;
  /** The tasks of those maps whose size the spec tells. */
  readonly mapTasks: number;
  /** The task whose queue decides the home of the run. */
  readonly firstTask: Pick<TaskStep, 'task' | 'queue' | 'path'>;
  readonly defaultQueue: string | undefined;
}

/** Undefined for a plan without tasks, which needs no run. */
export function outlineOf(plan: Plan, defaultQueue: string | undefined): RunOutline | undefined {
  const first = plan.steps.find((step): step is TaskStep => step.kind === 'Task');
  if (first === undefined) return undefined;
  const { task, queue, path } = first;
  return {
    steps: plan.steps.length,
    mapTasks: expectedTasks({ plan, state: initialState(0) }),
    firstTask: { task, path, ...(queue === undefined ? {} : { queue }) },
    defaultQueue,
  };
}
