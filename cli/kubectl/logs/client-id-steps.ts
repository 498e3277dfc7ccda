import { planOf } from '#core/canvas/compile.ts';
import { parseWorkflowSpec } from '#core/resources/validation/parse-workflow-spec.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { forEachClientId } from '#core/workflow/publish/client-id.ts';
import { canvasOfSpec, outlinedSpec } from '#io/compression/packed-canvas.ts';
import { fieldsOf } from '../../manifest/manifest.ts';

/**
 * Maps each task id that a Celery client chose to its step, including tasks that have not started. `kubectl arpeggio
 * logs` needs this because workers log these ids, which do not identify their run. Empty if the Workflow does not
 * contain its canvas.
 */
export function stepsByClientId({ spec, metadata }: Workflow): Map<string, number> {
  const steps = new Map<string, number>();
  const parsed = fieldsOf(spec)['celeryCanvas'] === undefined ? undefined : parseWorkflowSpec(outlinedSpec(spec));
  const canvas = parsed?.ok === true ? canvasOfSpec(parsed.value) : undefined;
  // A copy of the Workflow runs without the client's ids.
  if (canvas?.ok !== true || canvas.value.sent?.id !== metadata.annotations?.['arpeggio.dev/celery-task-id'])
    return steps;
  forEachClientId(planOf(canvas.value), (id, { index }) => steps.set(id, index));
  return steps;
}
