// Applies the user's parameter values (`-p NAME=VALUE`) to a WorkflowTemplate and validates them, for local runs and
// `kubectl arpeggio submit`.
import { plainLine } from '#core/base/plain-text.ts';
import { summariseProblems, type SpecProblem } from '#core/resources/validation/spec-problem.ts';
import { textOfValue, valueOfText, type Parameter } from '#core/resources/templates/parameters.ts';
import { parseTemplate } from '#core/runs/templates/parse-template.ts';
import type { Fields } from '#core/resources/validation/spec-walk.ts';
import { resolveSpec, valuesPath } from '#core/runs/templates/resolve-template.ts';
import type { TemplateLookup } from '#core/resources/templates/template-lookup.ts';
import { unresolvedTemplateOf } from '#core/resources/templates/template-reference.ts';
import { markNumbers } from '#core/resources/workflow/marked-numbers.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { Unusable } from '../exit-code.ts';

/** Parameter values, as the `NAME=VALUE` texts of `-p` options or as an object. */
export type ParameterValues = readonly string[] | Readonly<Record<string, unknown>>;

export interface ResolvedTemplateCall {
  /** The spec with the user's values, which override the values it already had. */
  readonly call: Fields;
  /** The same with the copies of its templates. */
  readonly resolved: WorkflowSpec;
}

const maxValueLength = 60;

/**
 * Resolves a spec with the user's parameter values. `lookup` must have all its templates. Throws `Unusable`, naming each
 * invalid value.
 */
export function applyParameters(
  before: Fields,
  given: ParameterValues,
  { lookup, title }: { readonly lookup: TemplateLookup; readonly title: string },
): ResolvedTemplateCall {
  const reference = unresolvedTemplateOf(before);
  if (reference === undefined) {
    assertNoParameters(given, title);
    const resolved = resolveSpec(before, lookup);
    if (resolved.ok) return { call: before, resolved: resolved.value };
    throw new Unusable(plainLine(`${title}: ${summariseProblems(resolved.error)}`));
  }
  const { name } = reference;
  const parsed = parseTemplate(lookup(name)?.spec);
  if (!parsed.ok) throw new Unusable(`WorkflowTemplate ${name} is invalid: ${summariseProblems(parsed.error)}`);
  const { parameters } = parsed.value;
  const values = {
    ...reference.parameters,
    ...(isAssignmentList(given) ? parseAssignments(given, parameters) : (markNumbers(given) as Fields)),
  };
  const call = { ...before, template: { name, ...(Object.keys(values).length === 0 ? {} : { parameters: values }) } };
  const resolved = resolveSpec(call, lookup);
  if (resolved.ok) return { call, resolved: resolved.value };
  const problems = resolved.error.map((problem) => formatProblem(problem, values));
  throw new Unusable(plainLine(`WorkflowTemplate ${name}: ${problems.join('. ')}`));
}

/** Throws `Unusable` if the user gave parameter values for an object that uses no template. */
export function assertNoParameters(given: ParameterValues, what: string): void {
  if (Object.keys(given).length > 0) throw new Unusable(`${what} does not use a template, so it accepts no parameters`);
}

function isAssignmentList(given: ParameterValues): given is readonly string[] {
  return Array.isArray(given);
}

function parseAssignments(texts: readonly string[], parameters: readonly Parameter[]): Record<string, unknown> {
  return Object.fromEntries(
    texts.map((text) => {
      const at = text.indexOf('=');
      if (at < 1) throw new Unusable(`-p is ${plainLine(text)}; write NAME=VALUE, such as -p rows=240`);
      const name = text.slice(0, at);
      const value = text.slice(at + 1);
      return [name, valueOfText(parameters.find((each) => each.name === name) ?? { type: 'string' }, value)];
    }),
  );
}

function formatProblem({ path, message }: SpecProblem, values: Readonly<Record<string, unknown>>): string {
  if (!path.startsWith(`${valuesPath}.`)) return `${path}: ${message}`;
  const name = path.slice(valuesPath.length + 1);
  const value = Object.hasOwn(values, name) ? `=${textOfValue(values[name]).slice(0, maxValueLength)}` : '';
  return `parameter ${name}${value} ${message}`;
}

/** Describes a parameter in one line: `  rows (integer, default 240): How many rows to load.` */
export function describeParameter({
  name,
  type,
  items,
  default: defaultValue,
  enum: choices,
  description,
}: Parameter): string {
  const facts = [
    choices === undefined ? [type, items].filter(Boolean).join(' of ') : choices.map(textOfValue).join(' | '),
    defaultValue === undefined ? 'required' : `default ${textOfValue(defaultValue).slice(0, maxValueLength)}`,
  ];
  return plainLine(`  ${name} (${facts.join(', ')})${description === undefined ? '' : `: ${description}`}`);
}
