// Finds the steps of a plan (a canvas compiled into a list of steps) that use the result cache.
import type { CachePolicy } from '#core/runs/canvas/element.ts';
import type { MapStep, Plan, TaskStep } from '#core/runs/canvas/plan.ts';

const memo = new WeakMap<Plan, boolean>();

/** Whether any task of the plan has `cache`. */
export function usesCache(plan: Plan): boolean {
  const found = memo.get(plan) ?? plan.steps.some((step) => step.kind === 'Task' && step.cache !== undefined);
  memo.set(plan, found);
  return found;
}

/** A map with `chunk` or `batch` whose task has `cache`. Its results are cached per item. */
export interface CachedItems {
  readonly map: MapStep;
  readonly step: TaskStep;
  readonly policy: CachePolicy;
}

/** Returns undefined unless the step at `index` is such a map. */
export function cachedItemsOf({ steps }: Plan, index: number): CachedItems | undefined {
  const map = steps[index];
  if (map?.kind !== 'Map' || map.chunk === undefined) return undefined;
  const step = steps[map.each];
  return step?.kind === 'Task' && step.cache !== undefined ? { map, step, policy: step.cache } : undefined;
}
