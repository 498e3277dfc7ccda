// Validates parsed manifests offline, for `arpeggio check` and before a local run. Sends each object to the checks for
// its kind, and returns all errors and warnings together with the objects that are valid.
import { unresolvedTemplateOf } from '#core/resources/templates/template-reference.ts';
import { awaitsTemplates } from '#core/resources/templates/template-steps.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { sortFindings, type Finding } from '../manifest/finding.ts';
import type { Manifest } from '../manifest/manifest.ts';
import { checkAlteredValues } from './api-server-changes.ts';
import { checkConditions } from './check-conditions.ts';
import { checkObject, isForeign, kindOf } from './check-object.ts';
import { checkPoolQueues } from './check-pool-queues.ts';
import { checkRetries } from './check-retries.ts';
import { checkDuplicateNames, checkRoutes } from './check-routes.ts';
import { checkRun } from './check-run.ts';
import { checkSchedule, type CheckedSchedule } from './check-schedule.ts';
import { checkSchema } from './check-schema.ts';
import { checkTasks, type KnownTasks } from './check-tasks.ts';
import {
  templateCallOf,
  checkCall,
  checkTemplate,
  checkTemplateUse,
  lookupFor,
  templateOf,
  unusedParameters,
  type CheckedTemplate,
} from './check-templates.ts';
import { checkUniqueTasks } from './check-unique.ts';
import { checkWorkflow } from './check-workflow.ts';
import { suggestField } from './suggest-field.ts';
import { suggestValue } from './suggest-value.ts';

export interface CheckedWorkflow {
  readonly manifest: Manifest;
  readonly spec: WorkflowSpec;
  /** The WorkflowTemplate that defines the steps, if the Workflow refers to one. */
  readonly template?: Manifest;
  /** If it has template steps: its own steps, with an empty chain for each of those. */
  readonly outline?: WorkflowSpec;
}

export interface CheckResult {
  /** The valid Workflows. */
  readonly workflows: readonly CheckedWorkflow[];
  readonly templates: readonly CheckedTemplate[];
  /** Valid Workflows that refer to a template that is not among these objects. */
  readonly calls: readonly Manifest[];
  readonly schedules: readonly CheckedSchedule[];
  readonly queues: readonly Manifest[];
  readonly pools: readonly Manifest[];
  /** Objects that are not Arpeggio resources, and are not checked. */
  readonly foreign: readonly Manifest[];
  readonly findings: readonly Finding[];
}

/** Returns all findings about these objects, and the objects that are valid. */
export function checkManifests(manifests: readonly Manifest[], tasks?: KnownTasks): CheckResult {
  const foreign = manifests.filter(isForeign);
  const ours = manifests.filter((manifest) => !isForeign(manifest));
  const queues = ours.filter(({ kind }) => kind === 'TaskQueue');
  const pools = ours.filter(({ kind }) => kind === 'WorkerPool');
  const known = { tasks, templates: ours.filter(({ kind }) => kind === 'WorkflowTemplate') };
  const each = ours.map((manifest) => checkManifest(manifest, known));
  const templates = each.flatMap(({ template }) => template ?? []);
  const schedules = each.flatMap(({ schedule }) => schedule ?? []);
  const calls = each.flatMap(({ call }) => call ?? []);
  const workflows = each.flatMap(({ workflow }) => (workflow === undefined ? [] : [workflow]));
  const findings = [...checkDuplicateNames(ours), ...checkRoutes(queues), ...each.flatMap((one) => one.findings)];
  findings.push(
    ...checkPoolQueues(pools, queues),
    ...templates.flatMap((template) => checkTemplateUse(template, ours)),
  );
  if (tasks !== undefined) {
    findings.push(
      ...workflows.flatMap(({ manifest, spec, template, outline = spec }) =>
        template === undefined ? checkTasks(manifest, outline, tasks) : [],
      ),
      ...templates.flatMap(({ manifest, sample }) => checkTasks(manifest, sample, tasks)),
      ...checkUniqueTasks(queues, { ...tasks, missing: `${tasks.missing} this task` }),
    );
  }
  return { workflows, templates, calls, schedules, queues, pools, foreign, findings: sortFindings(findings) };
}

interface CheckedManifest {
  readonly findings: readonly Finding[];
  /** Set if the object is of that kind and valid. */
  readonly workflow?: CheckedWorkflow;
  readonly template?: CheckedTemplate;
  readonly call?: Manifest;
  readonly schedule?: CheckedSchedule;
}

interface CheckContext {
  readonly tasks: KnownTasks | undefined;
  readonly templates: readonly Manifest[];
}

function checkManifest(manifest: Manifest, known: CheckContext): CheckedManifest {
  const objectFindings = checkObject(manifest);
  const { findings: specFindings, ...sound } = checkSpec(manifest, known);
  const altered = checkAlteredValues(manifest, lookupFor(manifest, known.templates));
  const findings = [...objectFindings, ...altered, ...specFindings].map((finding) =>
    suggestValue(suggestField(finding, manifest.kind)),
  );
  return objectFindings.length > 0 ? { findings } : { findings, ...sound };
}

function checkSpec(manifest: Manifest, { tasks, templates }: CheckContext): CheckedManifest {
  const kind = kindOf(manifest);
  if (kind === undefined) return { findings: [] };
  if (kind === 'WorkflowTemplate') {
    const checked = checkTemplate(manifest);
    if (!checked.ok) return { findings: checked.error };
    const template = checked.value;
    return { findings: [...unusedParameters(template), ...warningsOf(manifest, template.sample, tasks)], template };
  }
  if (kind === 'CronWorkflow') return checkSchedule(manifest, (run) => checkScheduledRun(run, { tasks, templates }));
  if (kind !== 'Workflow') return { findings: checkSchema(manifest, kind) };
  return checkWorkflowSpec(manifest, { tasks, templates });
}

function checkWorkflowSpec(manifest: Manifest, { tasks, templates }: CheckContext): CheckedManifest {
  if (unresolvedTemplateOf(templateCallOf(manifest)) !== undefined) return checkTemplateCall(manifest, templates);
  const checked = checkWorkflow(manifest);
  if (!checked.ok) return { findings: checked.error };
  const [outline, warnings] = [checked.value, warningsOf(manifest, checked.value, tasks)];
  if (!awaitsTemplates(templateCallOf(manifest))) return { findings: warnings, workflow: { manifest, spec: outline } };
  const { findings, spec, isSound } = checkCall(manifest, templates);
  const valid = spec === undefined ? { call: manifest } : { workflow: { manifest, spec, outline } };
  return { findings: [...warnings, ...findings], ...(isSound ? valid : {}) };
}

function checkScheduledRun(run: Manifest, known: CheckContext): readonly Finding[] {
  const { findings, workflow } = checkSpec(run, known);
  if (known.tasks === undefined || workflow === undefined || workflow.template !== undefined) return findings;
  return [...findings, ...checkTasks(run, workflow.outline ?? workflow.spec, known.tasks)];
}

function checkTemplateCall(manifest: Manifest, templates: readonly Manifest[]): CheckedManifest {
  const { findings, spec, isSound } = checkCall(manifest, templates);
  if (!isSound) return { findings };
  const template = templateOf(manifest, templates);
  if (spec === undefined || template === undefined) return { findings, call: manifest };
  return { findings: checkRun(manifest, spec), workflow: { manifest, spec, template } };
}

function warningsOf(manifest: Manifest, spec: WorkflowSpec, tasks: KnownTasks | undefined): readonly Finding[] {
  return [...checkRun(manifest, spec), ...checkRetries(manifest, spec, tasks), ...checkConditions(manifest, spec)];
}
