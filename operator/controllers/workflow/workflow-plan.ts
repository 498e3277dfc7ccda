// Parses the spec of a Workflow and compiles it into the plan that the engine runs.
import { createHash } from 'node:crypto';
import { planOf } from '#core/runs/canvas/compile.ts';
import type { Canvas } from '#core/runs/canvas/element.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import { defined } from '#core/base/defined.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { copyCanvasWithoutClientIds } from '#core/runs/from-celery/spec/canvas-of-spec.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { unresolvedTemplateOf } from '#core/resources/templates/template-reference.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { outlineOf, type RunOutline } from '#core/runs/workflow/admission/run-outline.ts';
import { frozenSpecText } from '#core/runs/workflow/publish/digest.ts';
import { lateEtaError } from '#core/runs/workflow/decide/late-eta.ts';
import { traceHeadersOf, type TraceHeaders } from '#core/reports/telemetry/trace.ts';
import { canvasOfSpec, isReference, outlinedSpec } from '#io/compression/packed-canvas.ts';
import { resultExpiryOf, sentCanvasOf } from '../../canvas-intake/canvas-workflow.ts';
import { callerOf } from '../../canvas-intake/template-caller.ts';

/** A valid Workflow with its compiled plan. */
export interface PlannedWorkflow {
  readonly plan: Plan;
  readonly digest: string;
  readonly spec: WorkflowSpec;
  /** The trace headers in its annotations, most of which a sealed Workflow shows only when it is opened. */
  readonly trace: TraceHeaders;
  /** Undefined for a Workflow without tasks. */
  readonly outline: RunOutline | undefined;
}

/** Whether the canvas of this Workflow is offloaded to Redis, because it has hidden arguments or is too large. */
export function hasOffloadedCanvas({ spec }: Workflow): boolean {
  return isReference((spec as WorkflowSpec | undefined)?.celeryCanvas);
}

/**
 * Returns the Workflow with the outline of its canvas, for code that needs steps and ids but no arguments. That works
 * even when Redis no longer has the offloaded canvas with the hidden arguments.
 */
export function withOutlinedSpec(workflow: Workflow): Workflow {
  return { ...workflow, spec: outlinedSpec(workflow.spec) };
}

/**
 * Parses and plans a Workflow and computes its digest. The error is the message for a condition. `offloaded` is the
 * packed canvas, if the Workflow `hasOffloadedCanvas`.
 */
export function planWorkflow(workflow: Workflow, offloaded?: string): Result<PlannedWorkflow, string> {
  const template = unresolvedTemplateOf(workflow.spec);
  if (template !== undefined)
    return fail(`the steps of WorkflowTemplate ${template.name} have not been copied into the Workflow`);
  const parsed = parseWorkflowSpec(workflow.spec);
  if (!parsed.ok) return fail(summariseProblems(parsed.error));
  const canvas = canvasOfSpec(parsed.value, offloaded);
  if (!canvas.ok) return fail(`spec.celeryCanvas: ${canvas.error}`);
  const planned = planFor(workflow, canvas.value);
  if (!planned.ok) return planned;
  const plan = planned.value;
  const late = lateEtaError(plan, Date.parse(workflow.metadata.creationTimestamp));
  if (late !== undefined) return fail(late);
  return ok({
    plan,
    digest: digestOf(workflow),
    spec: parsed.value,
    trace: traceHeadersOf((_header, annotation) => workflow.metadata.annotations?.[annotation]),
    outline: outlineOf(plan, parsed.value.defaultQueue),
  });
}

export function digestOf({ spec }: Workflow): string {
  return createHash('sha256')
    .update(frozenSpecText(spec as object))
    .digest('hex');
}

/** The plan of a sent canvas, with the result expiry from its Workflow. */
export function sentPlanOf(workflow: Workflow, canvas: Canvas): Plan {
  return { ...planOf(canvas), ...defined({ resultExpiry: resultExpiryOf(workflow) }) };
}

/** The plan, with the settings of the Celery client that waits for this Workflow, if there is one. */
function planFor(workflow: Workflow, canvas: Canvas): Result<Plan, string> {
  const taskId = sentCanvasOf(workflow)?.taskId;
  if (canvas.sent !== undefined) {
    if (canvas.sent.id !== taskId) return ok(planOf(copyCanvasWithoutClientIds(canvas, workflow.metadata.uid)));
    return ok(sentPlanOf(workflow, canvas));
  }
  if (taskId === undefined || (workflow.spec as WorkflowSpec).template === undefined) return ok(planOf(canvas));
  const caller = callerOf(workflow);
  return caller.ok ? ok({ ...planOf(canvas), caller: caller.value }) : caller;
}
