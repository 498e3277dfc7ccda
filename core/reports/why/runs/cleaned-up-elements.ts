// Finds the elements of an ended run within which a retry would resume, although their `finally` has already run.
import { graphOf, numberedElements } from '#core/runs/canvas/graph-element.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';

/** Returns their paths. `withItems` says that the retry also reruns the tolerated failures of maps. */
export function cleanedUpElementsOf(
  { spec, status: { steps = [], handlers = [], failures = [] } = {} }: Pick<Workflow, 'spec' | 'status'>,
  withItems: boolean,
): readonly string[] {
  const parsed = parseWorkflowSpec(spec);
  if (!parsed.ok) return [];
  const retried = steps.filter(
    ({ state, failed = 0 }) => ['Failed', 'Lost', 'Cancelled'].includes(state) || (withItems && failed > 0),
  );
  const isResumed = (path: string): boolean => {
    // Status has no rows for the steps and handlers within a map.
    const map = retried.find((row) => isWithin(path, `${row.path}.map.each`));
    if (map !== undefined) return map.cancelled !== undefined || failures.some((row) => isWithin(row.path, path));
    return retried.some((row) => isWithin(row.path, path)) && handlers.some((row) => row.path === `${path}.finally[0]`);
  };
  return [...new Set(numberedElements(graphOf(parsed.value)))]
    .filter(({ kind, children }) => !['task', 'wait'].includes(kind) && children.some(({ role }) => role === 'finally'))
    .map(({ path }) => path)
    .filter((path) => path !== 'spec' && isResumed(path));
}

function isWithin(path: string, outer: string): boolean {
  return `${path}.`.startsWith(`${outer}.`);
}
