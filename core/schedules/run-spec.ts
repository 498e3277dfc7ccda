// Builds the spec of the Workflow for one run of a CronWorkflow: fills in the scheduled times, and copies in the
// WorkflowTemplate if the spec refers to one.
import { fail, type Result } from '#core/base/result.ts';
import { parseWorkflowSpec } from '#core/resources/validation/parse-workflow-spec.ts';
import type { CronWorkflowSpec } from '#core/resources/schedules/cron-workflow.ts';
import type { SpecProblem } from '#core/resources/validation/spec-problem.ts';
import { resolveTemplate, type TemplateSource } from '#core/resources/templates/resolve-template.ts';
import { unresolvedTemplateOf } from '#core/resources/templates/template-reference.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { underWorkflowPath, withRunTimes } from './validate-schedule.ts';
import type { RunTimes } from './run-times.ts';

type RunSpec = Result<WorkflowSpec, readonly SpecProblem[]>;

/** Problems are reported with their paths in the CronWorkflow. */
export function runSpecOf(
  { workflow }: CronWorkflowSpec,
  times: RunTimes,
  source: TemplateSource | undefined,
): RunSpec {
  const filled = withRunTimes(workflow, times);
  const spec = filled.ok ? resolved(filled.value, source) : filled;
  return spec.ok ? spec : fail(underWorkflowPath(spec.error));
}

function resolved(spec: CronWorkflowSpec['workflow'], source: TemplateSource | undefined): RunSpec {
  const template = unresolvedTemplateOf(spec);
  if (template === undefined) return parseWorkflowSpec(spec);
  if (source !== undefined) return resolveTemplate(source, { ...spec, template });
  const message = `there is no WorkflowTemplate ${template.name} in this namespace; create it, or correct the name`;
  return fail([{ path: 'spec.template.name', message }]);
}
