import { limits } from '#core/base/limits.ts';
import type { Plan, TaskStep } from '#core/runs/canvas/plan.ts';
import { initialState } from '../state/initial-state.ts';
import { literalItems, memberCount } from '../state/items.ts';
import { expectedTasks } from '../status/expected-tasks.ts';

/**
 * A small summary of a run's plan (a canvas compiled into a list of steps), which determines the connection on which
 * the run starts and its estimated memory. A Workflow that waits for admission retains this instead of its whole plan.
 */
export interface RunOutline {
  readonly steps: number;
  /** The number of tasks in those maps whose size the spec determines. */
  readonly mapTasks: number;
  /** The state slots of a run with loops, which reserve them for every possible pass. 0 for other runs. */
  readonly reservedSlots: number;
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
    reservedSlots: plan.hasLoops === true ? reservedSlotsOf(plan) : 0,
    firstTask: { task, path, ...(queue === undefined ? {} : { queue }) },
    defaultQueue,
  };
}

/** A map over a result counts as one item, because its size is not known yet. */
function reservedSlotsOf({ steps }: Plan): number {
  const membersByMap = new Map<number, number>();
  let slots = steps.length;
  for (const step of steps) {
    if (step.kind !== 'Map') continue;
    const own = step.over.from === 'Input' ? 1 : memberCount(step, literalItems(step));
    const members = own * (membersByMap.get(step.map) ?? 1);
    membersByMap.set(step.index, members);
    slots += members * step.width;
  }
  return Math.min(slots, limits.nestedSteps);
}

/** A plan that only waits still needs a home. It gets that of the default queue. */
function standInOf({ hasWaits, hasLoops }: Plan): RunOutline['firstTask'] | undefined {
  return (hasWaits ?? hasLoops) && { task: 'arpeggio.wait', path: 'spec' };
}
