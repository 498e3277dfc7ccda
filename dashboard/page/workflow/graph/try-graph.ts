import { graphOf, type GraphElement } from '#core/runs/canvas/graph-element.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';

/**
 * Builds the graph of a Workflow's spec for display, or returns undefined if the spec is malformed. The API server
 * validates only the top levels of a spec, so an invalid one can have any shape.
 */
export function tryGraphOf(spec: unknown): GraphElement | undefined {
  try {
    return graphOf(spec as WorkflowSpec);
  } catch {
    return undefined;
  }
}
