// Part of `arpeggio check`: validates WorkflowTemplates, and the parameter values of Workflows that refer to one.
import { fail, ok, type Result } from '#core/base/result.ts';
import { withoutEmptyKeys } from '#core/resources/validation/empty-keys.ts';
import type { SpecProblem } from '#core/resources/validation/spec-problem.ts';
import { parseTemplate, type ParsedTemplate } from '#core/resources/templates/parse-template.ts';
import {
  problemsOfCall,
  resolveTemplate,
  type TemplateCall,
  type TemplateSource,
} from '#core/resources/templates/resolve-template.ts';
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

/** Finds the template that a Workflow refers to. An object without a namespace matches any namespace. */
export function templateOf(manifest: Manifest, templates: readonly Manifest[]): Manifest | undefined {
  const named = templates.filter(({ name }) => name === templateCallOf(manifest).template.name);
  return (
    named.find(({ namespace }) => namespace === manifest.namespace) ??
    named.find(({ namespace }) => namespace === '' || manifest.namespace === '')
  );
}

/** Checks a Workflow that refers to a template. The result has a spec only if that template is in `templates`. */
export function checkCall(
  manifest: Manifest,
  templates: readonly Manifest[],
): { readonly findings: readonly Finding[]; readonly spec?: WorkflowSpec; readonly isSound: boolean } {
  const call = templateCallOf(manifest);
  const problems = problemsOfCall(call);
  if (problems.length > 0) return { findings: errorsAt(manifest, problems), isSound: false };
  const template = templateOf(manifest, templates);
  if (template === undefined) {
    const message =
      'this WorkflowTemplate is not in the checked files, so the parameter values are not checked; pass its file ' +
      'too';
    return { findings: [findingOf(manifest, 'spec.template.name', { severity: 'warning', message })], isSound: true };
  }
  // The errors of a template are reported at the template itself.
  if (!checkTemplate(template).ok) return { findings: [], isSound: false };
  const resolved = resolveTemplate(templateSourceOf(template), call);
  if (!resolved.ok) return { findings: errorsAt(manifest, resolved.error), isSound: false };
  return { findings: [], spec: resolved.value, isSound: true };
}

function errorsAt(manifest: Manifest, problems: readonly SpecProblem[]): readonly Finding[] {
  return problems.map(({ path, message }) => findingOf(manifest, path, { severity: 'error', message }));
}
