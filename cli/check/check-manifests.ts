// Validates parsed manifests offline, for `arpeggio check` and before a local run. Checks each object by the rules of
// its kind, and returns all errors and warnings together with the objects that are valid.
import { nearestWord } from '#core/base/nearest-word.ts';
import { fail, type Result } from '#core/base/result.ts';
import { parseCondition } from '#core/resources/expressions/condition.ts';
import { pitfallsOf } from '#core/resources/expressions/pitfalls.ts';
import { parseRetryCondition } from '#core/resources/expressions/retry-condition.ts';
import { apiGroup, apiVersion, resourceKinds, type ResourceKind } from '#core/resources/api-group.ts';
import { parseOutline } from '#core/runs/templates/parse-outline.ts';
import { unresolvedTemplateOf } from '#core/resources/templates/template-reference.ts';
import { awaitsTemplates } from '#core/resources/templates/template-steps.ts';
import { payloadKeys } from '#core/resources/validation/empty-keys.ts';
import { unknownField } from '#core/resources/validation/spec-walk.ts';
import { withoutEmptyKeys } from '#core/resources/validation/empty-keys.ts';
import type { WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { findRouteConflicts } from '#core/queues/routing/route-conflicts.ts';
import { problemsOfWindows } from '#core/pools/scaling/scaling-windows.ts';
import { canvasOfSpec } from '#io/compression/packed-canvas.ts';
import { sortFindings, findingOf, findingAt, type Finding } from '../manifest/finding.ts';
import { fieldsOf, type Manifest } from '../manifest/manifest.ts';
import { checkAlteredValues } from './api-server-changes.ts';
import { checkMetadata } from './check-metadata.ts';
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
import { checkMistakenReferences } from './mistaken-references.ts';
import { routedQueueOf } from './routed-queue.ts';
import { suggestField } from './suggest-field.ts';

const topKeys = ['apiVersion', 'kind', 'metadata', 'spec', 'status'];

/** For the message of each rule, how to correct a value that breaks it. */
const corrections: readonly (readonly [RegExp, (text: string) => string | undefined])[] = [
  [/^must be a duration/, (text) => (/^\d{1,7}(\.\d{1,3})?$/.test(text) ? `${text}s` : undefined)],
  [/^(must contain only letters|is not a valid variable name)/, (text) => nameOf(text, '_')],
  [/^must be a task name without/, (text) => (/[*?[\]]/.test(text) ? undefined : text.replaceAll(/\s/g, ''))],
  [/^is not a valid exception name/, (text) => nameOf(text, '')],
  [/^is not a valid ((signal|queue) name|label value|key: only)/, (text) => nameOf(text, '-')],
  [/^is not a valid ((object|namespace|volume) name|prefix)/, (text) => nameOf(text, '-').toLowerCase()],
  [/^is not a valid port name/, (text) => nameOf(text.slice(0, 13), '-').toLowerCase()],
];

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
  findings.push(...checkMistakenReferences(manifest));
  return objectFindings.length > 0 ? { findings } : { findings, ...sound };
}

function checkSpec(manifest: Manifest, { tasks, templates }: CheckContext): CheckedManifest {
  const kind = kindOf(manifest);
  if (kind === undefined) return { findings: [] };
  if (kind === 'WorkflowTemplate') {
    const checked = checkTemplate(manifest);
    if (!checked.ok) return { findings: checked.error };
    const template = checked.value;
    return { findings: [...unusedParameters(template), ...warningsOf(manifest, template.sample)], template };
  }
  if (kind === 'CronWorkflow') return checkSchedule(manifest, (run) => checkScheduledRun(run, { tasks, templates }));
  if (kind === 'WorkerPool') return { findings: checkPool(manifest) };
  if (kind !== 'Workflow') return { findings: checkSchema(manifest, kind) };
  return checkWorkflowSpec(manifest, templates);
}

function checkPool(manifest: Manifest): readonly Finding[] {
  const findings = checkSchema(manifest, 'WorkerPool');
  if (findings.some(({ severity }) => severity === 'error')) return findings;
  const spec = withoutEmptyKeys(fieldsOf(manifest.value)['spec']) as WorkerPoolSpec | undefined;
  const problems = problemsOfWindows(spec?.autoscaling?.windows ?? []);
  return [
    ...findings,
    ...problems.map(({ path, message }) => findingOf(manifest, path, { severity: 'error', message })),
  ];
}

function checkWorkflowSpec(manifest: Manifest, templates: readonly Manifest[]): CheckedManifest {
  if (unresolvedTemplateOf(templateCallOf(manifest)) !== undefined) return checkTemplateCall(manifest, templates);
  const checked = checkWorkflow(manifest);
  if (!checked.ok) return { findings: checked.error };
  const outline = checked.value;
  const warnings = warningsOf(manifest, checked.value);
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

function warningsOf(manifest: Manifest, spec: WorkflowSpec): readonly Finding[] {
  return [...checkRun(manifest, spec), ...checkConditions(manifest, spec)];
}

/** Warns about `when` conditions that are valid but probably do not mean what the author intended. */
function checkConditions(manifest: Manifest, spec: WorkflowSpec): readonly Finding[] {
  return conditionsIn(spec, 'spec').flatMap(({ path, text }) => {
    const read = path.endsWith('.retry.when') ? parseRetryCondition(text) : parseCondition(text);
    const pitfalls = read.ok ? pitfallsOf(read.value) : [];
    return pitfalls.map((message) => findingOf(manifest, path, { severity: 'warning', message }));
  });
}

function conditionsIn(value: unknown, path: string): readonly { readonly path: string; readonly text: string }[] {
  if (Array.isArray(value)) return value.flatMap((each, index) => conditionsIn(each, `${path}[${index}]`));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    if (payloadKeys.has(key)) return [];
    const at = `${path}.${key}`;
    return key === 'when' && typeof inner === 'string' ? [{ path: at, text: inner }] : conditionsIn(inner, at);
  });
}

function kindOf({ kind }: Manifest): ResourceKind | undefined {
  return resourceKinds.find((each) => each === kind);
}

/** Whether the object is not an Arpeggio resource, such as a Secret or a Namespace. Such objects are not checked. */
function isForeign({ kind, apiVersion: version }: Manifest): boolean {
  // Argo Workflows has kinds with the same names.
  if (['WorkflowTemplate', 'CronWorkflow'].includes(kind) && version.startsWith('argoproj.io/')) return true;
  return (
    kind !== '' && version !== '' && !version.startsWith(`${apiGroup}/`) && !resourceKinds.some((each) => each === kind)
  );
}

/** Checks everything in an object except the contents of its spec. */
function checkObject(manifest: Manifest): readonly Finding[] {
  const findings: Finding[] = [];
  const reportError = (path: string, message: string): void => {
    findings.push(findingOf(manifest, path, { severity: 'error', message }));
  };
  const fields = fieldsOf(manifest.value);
  if (manifest.apiVersion === '' && manifest.kind === '') {
    const message =
      `the object has no apiVersion and no kind; a Workflow begins with apiVersion: ${apiVersion} and kind: ` +
      'Workflow';
    return [findingAt(manifest.file, manifest.root.start, { severity: 'error', message })];
  }
  if (manifest.apiVersion !== apiVersion) reportError('apiVersion', `must be ${apiVersion}`);
  if (kindOf(manifest) === undefined) reportError('kind', kindMessage(manifest.kind));
  for (const key of Object.keys(fields)) if (!topKeys.includes(key)) reportError(key, unknownField(key, topKeys));
  findings.push(...checkMetadata(manifest));
  // A TaskQueue needs no spec.
  if ((fields['spec'] ?? undefined) === undefined && kindOf(manifest) !== 'TaskQueue')
    reportError('spec', 'is missing; this kind of object requires a spec');
  return findings;
}

function kindMessage(kind: string): string {
  const near = nearestWord(kind, resourceKinds);
  return near === undefined
    ? `must be one of ${resourceKinds.join(', ')}`
    : `there is no such kind; did you mean ${near}?`;
}

/**
 * Finds WorkerPools that name a queue which is missing among the given TaskQueues. It only warns, and only if the
 * pool's namespace has TaskQueues here, because the cluster may have others.
 */
function checkPoolQueues(pools: readonly Manifest[], queues: readonly Manifest[]): readonly Finding[] {
  return pools.flatMap((pool) => {
    const known = queues.filter(({ namespace }) => namespace === pool.namespace).map(({ name }) => name);
    const named: unknown = fieldsOf(fieldsOf(pool.value)['spec'])['queues'];
    if (known.length === 0 || !Array.isArray(named)) return [];
    return named.flatMap((name: unknown, index) => {
      if (typeof name !== 'string' || known.includes(name)) return [];
      const advice = known.some((each) => each.includes(name))
        ? 'If kustomize renamed the queue, add kustomize/arpeggio.yaml of Arpeggio to its configurations'
        : 'Add the queue or correct the name, unless the cluster already has it';
      const message = `none of the given TaskQueues has this name. ${advice}`;
      return [findingOf(pool, `spec.queues[${index}]`, { severity: 'warning', message })];
    });
  });
}

/** Reports TaskQueues of one namespace whose routes match a task equally well, so that the task would wait forever. */
function checkRoutes(queues: readonly Manifest[]): readonly Finding[] {
  const namespaces = Map.groupBy(queues, ({ namespace }) => namespace);
  return [...namespaces.values()].flatMap((manifests) => {
    const routed = manifests.map(routedQueueOf);
    return findRouteConflicts(routed).flatMap((conflict, index) => {
      const manifest = manifests[index];
      const queue = routed[index];
      if (conflict === undefined || manifest === undefined || queue === undefined) return [];
      const { route, other, otherRoute } = conflict;
      const message =
        `the route ${otherRoute} of TaskQueue ${other.name} matches the same tasks equally well, so they would ` +
        `not be sent to either queue. Remove the route ${route} from one of the two TaskQueues`;
      return [findingOf(manifest, `spec.routes[${queue.routes.indexOf(route)}]`, { severity: 'error', message })];
    });
  });
}

/** Reports an object that appears twice in a file. The second would update the first, and a Workflow is immutable. */
function checkDuplicateNames(manifests: readonly Manifest[]): readonly Finding[] {
  const seen = new Map<string, Manifest>();
  return manifests.flatMap((manifest) => {
    const { file, kind, namespace, name } = manifest;
    const key = JSON.stringify([file.name, kind, namespace, name]);
    const isNamed = typeof fieldsOf(fieldsOf(manifest.value)['metadata'])['name'] === 'string';
    const isDuplicate = isNamed && seen.has(key);
    seen.set(key, manifest);
    if (!isDuplicate) return [];
    const message = `another ${manifest.kind} in this file has the same name; give each a unique name`;
    return [findingOf(manifest, 'metadata.name', { severity: 'error', message })];
  });
}

/** Warns about a Workflow that is created with `cancel: true`. That is valid, but no task would run. */
function checkRun(manifest: Manifest, { cancel, retryFailed = 0 }: WorkflowSpec): readonly Finding[] {
  if (cancel !== true) return [];
  const again = retryFailed > 0 ? ', and retryFailed has no effect while cancel is true' : '';
  const message = `a run that is created with cancel: true is cancelled before its first task${again}; set it to false`;
  return [findingOf(manifest, 'spec.cancel', { severity: 'warning', message })];
}

/**
 * Parses and validates the spec of a Workflow manifest, including its `celeryCanvas`. Returns the spec with an empty
 * chain for each template step, or all errors with their positions in the file.
 */
function checkWorkflow(manifest: Manifest): Result<WorkflowSpec, readonly Finding[]> {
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

/** Joins the letters and digits of a text into a name that starts with a letter. */
function nameOf(text: string, separator: string): string {
  const words = text.match(/[A-Za-z0-9]+/g) ?? [];
  return (/^[A-Za-z]/.test(words[0] ?? '') ? words : ['x', ...words]).join(separator);
}

/** Adds a valid form of the user's own value to a finding about a refused name or duration. */
function suggestValue(finding: Finding): Finding {
  const { message } = finding;
  // `findingOf` quotes the value. One that it truncated or escaped gets no suggestion, nor does one that is not ASCII.
  const text = /\(got "?([^"\\\P{ASCII}]+)"?\)$/u.exec(message)?.[1];
  const valid = text === undefined ? undefined : corrections.find(([rule]) => rule.test(message))?.[1](text);
  return valid === undefined || valid === '' ? finding : { ...finding, message: `${message}; did you mean ${valid}?` };
}
