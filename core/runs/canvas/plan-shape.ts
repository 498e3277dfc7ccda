// Summarizes what a plan does, for `status.shape` and `status.tasks`: lists show, search and group runs by them.
import { limits } from '#core/base/limits.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { functionNameOf } from '#core/base/task-name.ts';
import { truncateStart, truncateText } from '#core/base/truncate.ts';
import type { Loop } from './element.ts';
import { stepAt, type Plan, type PlanStep, type TaskStep } from './plan.ts';

export interface PlanShape {
  /** Such as `fetch → [resize] → notify`. */
  readonly shape: string;
  /** The full names of the tasks, each once, including handlers. */
  readonly tasks: string[];
}

const arrow = ' → ';

/** A status is computed many times for the same plan, and a plan can have 100,000 steps. */
const shapes = new WeakMap<Plan, PlanShape>();

/**
 * Members that run in parallel are in brackets, and equal ones appear once. So the shape does not depend on the size of
 * a group or a map. Errbacks and `finally` are omitted, because they are not what a run is for.
 */
export function planShapeOf(plan: Plan): PlanShape {
  const known = shapes.get(plan);
  if (known !== undefined) return known;
  const tasks = new Set<string>();
  for (const step of plan.steps) if (step.kind === 'Task') tasks.add(step.task);
  const found = {
    shape: abbreviateShape(plainLine(describeSteps(plan, [...tasks])), limits.shapeCharacters),
    tasks: [...tasks].slice(0, limits.statusTaskNames),
  };
  shapes.set(plan, found);
  return found;
}

function describeSteps(plan: Plan, tasks: readonly string[]): string {
  const byFunction = Map.groupBy(tasks, functionNameOf);
  // The module stays if it is all that distinguishes two tasks of the run.
  const labelOf = (task: string): string =>
    byFunction.get(functionNameOf(task))?.length === 1 ? functionNameOf(task) : task;
  const taskLabel = ({ name, task }: TaskStep): string => name ?? labelOf(task);
  const sequence = (parts: readonly string[]): string => parts.filter((part) => part !== '').join(arrow);
  const parallel = (members: readonly number[]): string =>
    members.length === 0 ? '' : `[${[...new Set(members.map(describe))].join(', ')}]`;
  // A retry does not change what a run is for.
  const loop = ({ kind }: Loop, pass: string): string => (kind === 'Repeat' ? `repeat(${pass})` : pass);
  const body = (step: PlanStep): string => {
    switch (step.kind) {
      case 'Task':
        return taskLabel(step);
      case 'Chain':
        return sequence(step.members.map(describe));
      case 'Group':
        return parallel(step.members);
      case 'Chord':
        return sequence([parallel(step.header), describe(step.body)]);
      case 'Map':
        return step.loop === undefined ? parallel([step.each]) : loop(step.loop, describe(step.each));
      case 'Wait':
        return `wait(${step.signal})`;
      case 'LoopTest':
        return '';
    }
  };
  function describe(index: number): string {
    const step = stepAt(plan, index);
    const [onlyLink] = step.links.length === 1 ? step.links : [];
    return sequence([body(step), onlyLink === undefined ? parallel(step.links) : describe(onlyLink)]);
  }
  return describe(0);
}

/** Replaces the middle of a long shape with an ellipsis, because the first and the last task say the most. */
export function abbreviateShape(shape: string, maxLength: number): string {
  if (shape.length <= maxLength) return shape;
  const gap = ' … ';
  const tail = truncateStart(shape, Math.floor((maxLength - gap.length) / 2)).replace(/^.*?(?:→|,) |^ /, '');
  const head = truncateText(shape, maxLength - gap.length - tail.length).replace(/(?: →|,)[^→,]*$| $/, '');
  return `${head}${gap}${tail}`;
}
