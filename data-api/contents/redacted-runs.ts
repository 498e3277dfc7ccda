// Removes the arguments, headers and results of sent canvases from CanvasRuns and PastWorkflows, for callers that may
// not read them. Redis and PostgreSQL store both in plain text.
import type { CanvasRun } from '#core/queues/contents/show-canvas-run.ts';
import type { PastWorkflow } from '#core/queues/contents/show-past-workflow.ts';
import { fieldsOf } from '#core/base/json-fields.ts';
import { splitAnnotations, splitResult } from '#core/resources/sealing/redact.ts';
import { confidentialPartOf, isConfidentialPastRun } from '#core/resources/sealing/sealed-run.ts';
import { mutableSpecKeys, type Workflow } from '#core/resources/workflow/workflow.ts';
import { sealedSpecOf } from '#io/sealing/sealed-workflow.ts';

/** Returns the same object if it has nothing to remove, which is usual in a list. */
export function redactCanvasRun(run: CanvasRun): CanvasRun {
  const { metadata, spec, status } = run as CanvasRun & Pick<Workflow, 'metadata'>;
  const { shown: annotations, hidden } = splitAnnotations(metadata.annotations);
  const hasSteps = Object.keys(fieldsOf(spec)).some((key) => !mutableSpecKeys.includes(key));
  if (!hasSteps && Object.keys(hidden).length === 0 && status?.result === undefined) return run;
  const redacted = { ...run, metadata: { ...metadata, annotations }, spec: hasSteps ? sealedSpecOf(spec) : spec };
  if (status === undefined || confidentialPartOf(spec) === 'Arguments') return redacted;
  return { ...redacted, status: splitResult(status).shown };
}

/** Returns the same object for a run that is not confidential. */
export function redactPastWorkflow(run: PastWorkflow): PastWorkflow {
  if (!isConfidentialPastRun(run)) return run;
  const { parameters: _values, spec, ...rest } = run.confidential === 'Arguments' ? run : splitResult(run).shown;
  return { ...rest, ...(spec === undefined ? {} : { spec: sealedSpecOf(spec) }), redacted: true };
}
