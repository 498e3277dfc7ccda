// Part of `arpeggio check`: validates WorkflowTemplates, and the parameter values of Workflows that refer to one.
import { fail, ok, type Result } from '#core/base/result.ts';
import { withoutEmptyKeys } from '#core/resources/validation/empty-keys.ts';
import type { SpecProblem } from '#core/resources/validation/spec-problem.ts';
import { parseTemplate, type ParsedTemplate } from '#core/runs/templates/parse-template.ts';
import { problemsOfSteps } from '#core/runs/templates/expand-steps.ts';
import { problemsOfCall, resolveSpec, type TemplateCall } from '#core/runs/templates/resolve-template.ts';
import { findTemplates, type TemplateLookup, type TemplateSource } from '#core/resources/templates/template-lookup.ts';
import { unresolvedTemplateOf } from '#core/resources/templates/template-reference.ts';
import { runnableSpec, templateNamesIn } from '#core/resources/templates/template-steps.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { findingOf, type Finding } from '../manifest/finding.ts';
import { fieldsOf, type Manifest } from '../manifest/manifest.ts';

/** A valid WorkflowTemplate. */
export interface CheckedTemplate extends ParsedTemplate {
  readonly manifest: Manifest;
}

export function checkTemplate(manifest: Manifest): Result<CheckedTemplate, readonly Finding[]> {
  const { spec } = templateSourceOf(manifest);
  // `checkObject` reports a missing spec, for every kind.
  if (spec === undefined || spec === null) return fail([]);
  const parsed = parseTemplate(spec);
  return parsed.ok ? ok({ ...parsed.value, manifest }) : fail(errorsAt(manifest, parsed.error));
}

export function unusedParameters({ manifest, parameters, uses }: CheckedTemplate): readonly Finding[] {
  return parameters.flatMap(({ name }, index) => {
    const message = `is never used; write {$parameter: ${name}} where its value belongs, or remove it`;
    return uses.has(name) ? [] : [findingOf(manifest, `spec.parameters[${index}]`, { severity: 'warning', message })];
  });
}

export function templateSourceOf({ name, value }: Manifest): TemplateSource {
  return { metadata: { name }, spec: fieldsOf(value)['spec'] };
}

/** Returns the spec of a Workflow that refers to a template. */
export function templateCallOf({ value }: Manifest): TemplateCall {
  return withoutEmptyKeys(fieldsOf(value)['spec']) as TemplateCall;
}

/** Finds the template that a Workflow has as its root. */
export function templateOf(manifest: Manifest, templates: readonly Manifest[]): Manifest | undefined {
  return templateNamed(unresolvedTemplateOf(templateCallOf(manifest))?.name, manifest, templates);
}

/** An object without a namespace matches any namespace. */
function templateNamed(
  wanted: string | undefined,
  user: Manifest,
  templates: readonly Manifest[],
): Manifest | undefined {
  const named = templates.filter(({ name }) => name === wanted);
  return (
    named.find(({ namespace }) => namespace === user.namespace) ??
    named.find(({ namespace }) => namespace === '' || user.namespace === '')
  );
}

/** Looks up the templates that an object uses. */
export function lookupFor(user: Manifest, templates: readonly Manifest[]): TemplateLookup {
  return (name) => {
    const template = templateNamed(name, user, templates);
    return template && templateSourceOf(template);
  };
}

/** Whether another of these objects uses the template. */
export function isUsedBy(template: Manifest, others: readonly Manifest[]): boolean {
  return others.some((other) => {
    const { workflow, ...spec } = fieldsOf(fieldsOf(other.value)['spec']);
    return other !== template && templateNamesIn(workflow ?? spec).includes(template.name);
  });
}

/** Checks how a valid template uses other templates, and that it can be used itself. */
export function checkTemplateUse(template: CheckedTemplate, all: readonly Manifest[]): readonly Finding[] {
  const { manifest, body, needsInput } = template;
  const lookup = lookupFor(
    manifest,
    all.filter(({ kind }) => kind === 'WorkflowTemplate'),
  );
  const { missing } = findTemplates(body, lookup);
  const message =
    'reads the result of a previous step, so this template can only be a step, and cannot be run by itself';
  return [
    ...(needsInput && !isUsedBy(manifest, all) ? [findingOf(manifest, 'spec', { severity: 'warning', message })] : []),
    ...(missing === undefined
      ? errorsAt(manifest, problemsOfSteps(manifest.name, template, lookup))
      : [notInFiles(manifest, missing)]),
  ];
}

/** Checks a Workflow that uses templates. The result has the spec that runs only if all of them are in `templates`. */
export function checkCall(
  manifest: Manifest,
  templates: readonly Manifest[],
): { readonly findings: readonly Finding[]; readonly spec?: WorkflowSpec; readonly isSound: boolean } {
  const call = templateCallOf(manifest);
  const problems = unresolvedTemplateOf(call) === undefined ? [] : problemsOfCall(call);
  if (problems.length > 0) return { findings: errorsAt(manifest, problems), isSound: false };
  const lookup = lookupFor(manifest, templates);
  const { found, missing } = findTemplates(call, lookup);
  if (missing !== undefined) return { findings: [notInFiles(manifest, missing)], isSound: true };
  // The errors of a template are reported at the template itself.
  if (!found.every(({ spec }) => parseTemplate(spec).ok)) return { findings: [], isSound: false };
  const resolved = resolveSpec(call, lookup);
  if (!resolved.ok) return { findings: errorsAt(manifest, resolved.error), isSound: false };
  return { findings: [], spec: runnableSpec(resolved.value), isSound: true };
}

function notInFiles(manifest: Manifest, name: string): Finding {
  const isRoot = unresolvedTemplateOf(templateCallOf(manifest))?.name === name;
  const message =
    `${isRoot ? 'this WorkflowTemplate' : `uses WorkflowTemplate ${name}, which`} is not in the checked files, so the ` +
    'parameter values are not checked; pass its file too';
  return findingOf(manifest, isRoot ? 'spec.template.name' : 'spec', { severity: 'warning', message });
}

function errorsAt(manifest: Manifest, problems: readonly SpecProblem[]): readonly Finding[] {
  return problems.map(({ path, message }) => findingOf(manifest, path, { severity: 'error', message }));
}
