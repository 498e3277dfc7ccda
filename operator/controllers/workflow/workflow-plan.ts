import { createHash } from 'node:crypto';
import { planOf } from '#core/canvas/compile.ts';
import type { Canvas } from '#core/canvas/element.ts';
import type { Plan } from '#core/canvas/plan.ts';
import { defined } from '#core/base/defined.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { asCopy } from '#core/from-celery/canvas-of-spec.ts';
import { parseWorkflowSpec } from '#core/resources/parse-workflow-spec.ts';
import { summariseProblems } from '#core/resources/spec-problem.ts';
import { unresolvedTemplateOf } from '#core/resources/templates/template-reference.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow.ts';
import { outlineOf, type RunOutline } from '#core/workflow/admission/run-outline.ts';
import { frozenText } from '#core/workflow/publish/digest.ts';
import { lateEta } from '#core/workflow/decide/late-eta.ts';
import { canvasOfSpec, isReference, outlinedSpec } from '#io/compression/packed-canvas.ts';
import { resultExpiryOf, sentCanvasOf } from '../canvas/canvas-workflow.ts';
import { callerOf } from '../canvas/template-caller.ts';

/** A Workflow that can be run. */
export interface PlannedWorkflow {
  readonly plan: Plan;
  readonly digest: string;
  readonly spec: WorkflowSpec;
  /** Undefined for a Workflow without tasks. */
  readonly outline: RunOutline | undefined;
}

/** Whether the canvas of this Workflow is kept in Redis, because it hides arguments or is too large. */
export function isKeptApart({ spec }: Workflow): boolean {
  return isReference((spec as WorkflowSpec | undefined)?.celeryCanvas);
}

/** For code that needs steps and ids, and no arguments. It gets them also when Redis no longer has a canvas that hides some. */
export function outlined(workflow: Workflow): Workflow {
  return { ...workflow, spec: outlinedSpec(workflow.spec) };
}

/**
 * Parses and plans a Workflow and computes its digest. The error is the message for a condition. `apart`: the packed canvas,
 * if it `isKeptApart`.
 */
export function plannedWorkflow(workflow: Workflow, apart?: string): Result<PlannedWorkflow, string> {
  const template = unresolvedTemplateOf(workflow.spec);
  if (template !== undefined) return fail(`it does not have the steps of WorkflowTemplate ${template.name}`);
  const parsed = parseWorkflowSpec(workflow.spec);
  if (!parsed.ok) return fail(summariseProblems(parsed.error));
  const canvas = canvasOfSpec(parsed.value, apart);
  if (!canvas.ok) return fail(`spec.celeryCanvas: ${canvas.error}`);
  const made = planFor(workflow, canvas.value);
  if (!made.ok) return made;
  const plan = made.value;
  const late = lateEta(plan, Date.parse(workflow.metadata.creationTimestamp));
  if (late !== undefined) return fail(late);
  return ok({
    plan,
    digest: digestOf(workflow),
    spec: parsed.value,
    outline: outlineOf(plan, parsed.value.defaultQueue),
  });
}

export function digestOf({ spec }: Workflow): string {
  return createHash('sha256')
    .update(frozenText(spec as object))
    .digest('hex');
}

/** The plan of a canvas for the Workflow that was made for it. */
export function sentPlanOf(workflow: Workflow, canvas: Canvas): Plan {
  return { ...planOf(canvas), ...defined({ resultExpiry: resultExpiryOf(workflow) }) };
}

/** The plan, with what a Celery client has said that waits for this Workflow. */
function planFor(workflow: Workflow, canvas: Canvas): Result<Plan, string> {
  const taskId = sentCanvasOf(workflow)?.taskId;
  if (canvas.sent !== undefined) {
    if (canvas.sent.id !== taskId) return ok(planOf(asCopy(canvas, workflow.metadata.uid)));
    return ok(sentPlanOf(workflow, canvas));
  }
  if (taskId === undefined || (workflow.spec as WorkflowSpec).template === undefined) return ok(planOf(canvas));
  const caller = callerOf(workflow);
  return caller.ok ? ok({ ...planOf(canvas), caller: caller.value }) : caller;
}
