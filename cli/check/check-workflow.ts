import { fail, type Result } from '#core/base/result.ts';
import { parseOutline } from '#core/resources/templates/parse-outline.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { canvasOfSpec } from '#io/compression/packed-canvas.ts';
import { findingOf, type Finding } from '../manifest/finding.ts';
import { fieldsOf, type Manifest } from '../manifest/manifest.ts';

/**
 * Parses and validates the spec of a Workflow manifest, including its `celeryCanvas`. Returns the spec with an empty
 * chain for each template step, or all errors with their positions in the file.
 */
export function checkWorkflow(manifest: Manifest): Result<WorkflowSpec, readonly Finding[]> {
  const { spec } = fieldsOf(manifest.value);
  // `checkObject` reports a missing spec, for every kind.
  if (spec === undefined || spec === null) return fail([]);
  const parsed = parseOutline(spec);
  if (!parsed.ok)
    return fail(parsed.error.map(({ path, message }) => findingOf(manifest, path, { severity: 'error', message })));
  const canvas = parsed.value.celeryCanvas === undefined ? undefined : canvasOfSpec(parsed.value);
  if (canvas?.ok !== false) return parsed;
  return fail([findingOf(manifest, 'spec.celeryCanvas', { severity: 'error', message: canvas.error })]);
}
