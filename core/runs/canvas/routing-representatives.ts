// Groups the tasks of a plan (a canvas compiled into a list of steps) that are routed identically, so that callers can
// check one task per group instead of thousands.
import { itemMapOf, type Plan, type TaskStep } from './plan.ts';

const memo = new WeakMap<Plan, readonly number[]>();

/**
 * For each step, the index of the first task with the same name, role, queue, priority, retry queue and use of the
 * cache, and in the same stage of a map. -1 for a step that is not a task.
 */
export function routingRepresentativesOf(plan: Plan): readonly number[] {
  const found = memo.get(plan) ?? computeRepresentatives(plan);
  memo.set(plan, found);
  return found;
}

function computeRepresentatives(plan: Plan): readonly number[] {
  const firsts = new Map<string, number>();
  return plan.steps.map((step) => {
    if (step.kind !== 'Task') return -1;
    const signature = routingSignatureOf(step) + stageOf(plan, step);
    const first = firsts.get(signature) ?? step.index;
    firsts.set(signature, first);
    return first;
  });
}

function routingSignatureOf({ task, queue, priority, role, retry, cache }: TaskStep): string {
  return JSON.stringify([task, queue, priority, role, retry?.escalateTo, cache !== undefined]);
}

/** In a map with several steps, the tasks that start an item are held back separately from the later ones. */
function stageOf(plan: Plan, step: TaskStep): string {
  const map = itemMapOf(plan, step);
  if (map === undefined || (map.width === 1 && map.map === -1)) return '';
  return `${map.index} ${step.input.from === 'Item' ? step.input.map : ''}`;
}
