import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { graphOf, numberedElements } from './graph-element.ts';
import { noPositions, positionsAmong, type PositionOf } from './step-position.ts';

/** Like `positionsInPlan`, for programs that have only the spec of a run. Only a sent canvas has positions. */
export function positionsInSpec(spec: unknown): PositionOf {
  if (typeof spec !== 'object' || spec === null || !('celeryCanvas' in spec) || 'template' in spec) return noPositions;
  return positionsAmong(() => {
    try {
      return numberedElements(graphOf(spec as WorkflowSpec)).map(({ path }) => path);
    } catch {
      // The spec may come from Redis, where anybody may have written it. Its paths are then shown as they are.
      return [];
    }
  });
}
