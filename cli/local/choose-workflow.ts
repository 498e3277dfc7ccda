// Selects what to run from a validated manifest file (a Workflow, a WorkflowTemplate or a CronWorkflow), and resolves
// it to a Workflow spec. Used by local runs and by `kubectl arpeggio submit`.
import { defined } from '#core/base/defined.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import type { Fields } from '#core/resources/validation/spec-walk.ts';
import { findTemplates } from '#core/resources/templates/template-lookup.ts';
import { runnableSpec } from '#core/resources/templates/template-steps.ts';
import { withRunTimes } from '#core/runs/schedules/validate-schedule.ts';
import type { CheckResult, CheckedWorkflow } from '../check/check-manifests.ts';
import type { CheckedSchedule } from '../check/check-schedule.ts';
import { isUsedBy, lookupFor, templateCallOf, templateOf } from '../check/check-templates.ts';
import { Unusable } from '../exit-code.ts';
import type { Manifest } from '../manifest/manifest.ts';
import { resolveScheduledTime, type ScheduledRunTimes, type ScheduledTimeSelector } from './scheduled-time.ts';
import { assertNoParameters, applyParameters, type ParameterValues } from './template-parameters.ts';

export interface WorkflowSelector {
  readonly file: string;
  readonly name: string | undefined;
  /** The text that precedes a name when the user selects one, such as `--name `. Used in error messages. */
  readonly option: string;
  readonly parameters?: ParameterValues | undefined;
  /** Which scheduled time to run. Set only by callers that can run a CronWorkflow. */
  readonly firing?: ScheduledTimeSelector;
}

export interface ChosenWorkflow extends CheckedWorkflow {
  /** The scheduled time, if the run comes from a CronWorkflow. */
  readonly firing?: ScheduledRunTimes;
}

/**
 * Returns the selected Workflow, the selected template with its parameters applied, or one run of the selected
 * CronWorkflow. Throws `Unusable`.
 */
export function chooseWorkflow(checked: CheckResult, choice: WorkflowSelector): ChosenWorkflow {
  const { parameters = [], firing } = choice;
  const manifest = chooseManifest(checked, choice);
  const schedule = checked.schedules.find((each) => each.manifest === manifest);
  if (schedule !== undefined && firing !== undefined)
    return scheduledRun(checked, choice, schedule, resolveScheduledTime(schedule.timetable, firing));
  const workflow = checked.workflows.find((each) => each.manifest === manifest);
  if (workflow !== undefined && workflow.template === undefined) {
    assertNoParameters(parameters, `Workflow ${manifest.name}`);
    return workflow;
  }
  return resolvedRun(checked, choice, {
    manifest,
    spec: runSpecIn(manifest),
    title: `${manifest.kind} ${manifest.name}`,
  });
}

function scheduledRun(
  checked: CheckResult,
  choice: WorkflowSelector,
  schedule: CheckedSchedule,
  firing: ScheduledRunTimes,
): ChosenWorkflow {
  const { manifest } = schedule;
  const filled = withRunTimes(schedule.spec.workflow, firing);
  const title = `CronWorkflow ${manifest.name}`;
  if (!filled.ok) throw new Unusable(`${title} at ${firing.time}: ${summariseProblems(filled.error)}`);
  return { ...resolvedRun(checked, choice, { manifest, spec: filled.value, title }), firing };
}

/** The spec of a Workflow, or that of a Workflow which runs this template. */
export function runSpecIn(manifest: Manifest): Fields {
  return manifest.kind === 'WorkflowTemplate' ? { template: { name: manifest.name } } : templateCallOf(manifest);
}

function resolvedRun(
  checked: CheckResult,
  { file, parameters = [] }: WorkflowSelector,
  { manifest, spec, title }: { readonly manifest: Manifest; readonly spec: Fields; readonly title: string },
): ChosenWorkflow {
  const templates = checked.templates.map((each) => each.manifest);
  const lookup = lookupFor(manifest, templates);
  const { missing } = findTemplates(spec, lookup);
  if (missing !== undefined)
    throw new Unusable(`${file} does not contain WorkflowTemplate ${missing}; add the template to the same file`);
  const { resolved } = applyParameters(spec, parameters, { lookup, title });
  const template = templateOf({ ...manifest, value: { spec } }, templates);
  return { manifest, spec: runnableSpec(resolved), ...defined({ template }) };
}

/** Returns the selected manifest. Throws `Unusable`, listing the candidates, if none or several match. */
export function chooseManifest(checked: CheckResult, choice: WorkflowSelector): Manifest {
  const { file, name, option } = choice;
  const kinds = runnableKinds(checked, choice);
  const isSelected = (manifest: Manifest): boolean => name === undefined || manifest.name === name;
  const candidates = kinds.find((manifests) => manifests.some(isSelected)) ?? [];
  const [first, ...others] = candidates.filter(isSelected);
  if (first === undefined) throw new Unusable(describeNoMatch(kinds.flat(), choice));
  if (others.length === 0) return first;
  const names = candidates.map((manifest) => manifest.name);
  throw new Unusable(
    `${file} contains ${candidates.length} ${first.kind}s: choose one with ` +
      `${option}${names.join(` or ${option}`)}`,
  );
}

/**
 * Returns the candidates by kind, in order of precedence: Workflows, templates that no other uses, the other templates,
 * CronWorkflows. If the user gave a time, only CronWorkflows qualify.
 */
function runnableKinds(checked: CheckResult, { firing }: WorkflowSelector): readonly (readonly Manifest[])[] {
  const schedules = firing === undefined ? [] : checked.schedules.map(({ manifest }) => manifest);
  if (firing?.at !== undefined) return [schedules];
  const workflows = [...checked.workflows.map(({ manifest }) => manifest), ...checked.calls];
  const templates = checked.templates.map(({ manifest }) => manifest);
  const { used = [], unused = [] } = Object.groupBy(templates, (each) =>
    isUsedBy(each, templates) ? 'used' : 'unused',
  );
  return [workflows, unused, used, schedules];
}

function describeNoMatch(all: readonly Manifest[], { file, name = '', firing }: WorkflowSelector): string {
  const kind = firing?.at === undefined ? 'Workflow' : 'CronWorkflow';
  if (all.length > 0)
    return `${file} contains no ${kind} named ${name}; it contains ${all.map((each) => each.name).join(', ')}`;
  if (firing?.at !== undefined)
    return `${file} contains no CronWorkflow, and ${firing.option} applies only to a CronWorkflow; leave it out`;
  return `${file} contains no Workflow to run; TaskQueues and WorkerPools alone run nothing`;
}
