// Builds the spec of the Workflow for one run of a CronWorkflow: fills in the scheduled times, and copies in the
// WorkflowTemplates that the spec uses.
import { fail, type Result } from '#core/base/result.ts';
import type { StatusCause } from '#core/resources/condition.ts';
import type { CronWorkflowSpec } from '#core/resources/schedules/cron-workflow.ts';
import type { SpecProblem } from '#core/resources/validation/spec-problem.ts';
import { resolveSpec } from '#core/runs/templates/resolve-template.ts';
import { parseTemplate } from '#core/runs/templates/parse-template.ts';
import { findTemplates, type TemplateLookup } from '#core/resources/templates/template-lookup.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { underWorkflowPath, withRunTimes } from './validate-schedule.ts';
import type { RunTimes } from './run-times.ts';

type RunSpec = Result<WorkflowSpec, readonly SpecProblem[]>;

/** Problems are reported with their paths in the CronWorkflow. */
export function runSpecOf({ workflow }: CronWorkflowSpec, times: RunTimes, lookup: TemplateLookup): RunSpec {
  const filled = withRunTimes(workflow, times);
  const spec = filled.ok ? resolveSpec(filled.value, lookup) : filled;
  return spec.ok ? spec : fail(underWorkflowPath(spec.error));
}

/** Names what to fix if `runSpecOf` fails: an invalid template, a missing one, or else the schedule's own parameters. */
export function templateCausesOf({ workflow }: CronWorkflowSpec, lookup: TemplateLookup): StatusCause[] {
  const { found, missing } = findTemplates(workflow, lookup);
  const invalid = found.find(({ spec }) => !parseTemplate(spec).ok);
  if (invalid !== undefined) return [{ reason: 'TemplateInvalid', template: invalid.metadata.name }];
  return [missing === undefined ? { reason: 'InvalidCall' } : { reason: 'TemplateNotFound', template: missing }];
}
