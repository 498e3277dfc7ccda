// Resolves a Workflow that references a WorkflowTemplate: validates the template and the parameter values, and produces
// the complete spec that runs.
import { fail, type Result } from '#core/base/result.ts';
import { checkLeaves, taskFieldNames } from '../validation/check-fields.ts';
import { elementKinds } from '../workflow/element.ts';
import { withoutEmptyKeys } from '../validation/empty-keys.ts';
import { parseWorkflowSpec } from '../validation/parse-workflow-spec.ts';
import { summariseProblems, type SpecProblem } from '../validation/spec-problem.ts';
import { checkKeys, startSpecWalk, type Fields } from '../validation/spec-walk.ts';
import { runFields, type WorkflowSpec } from '../workflow/workflow.ts';
import { fillParameters } from './fill-parameters.ts';
import { problemOfValue, typeDescriptions, unknownParameter, type Parameter } from './parameters.ts';
import { parseTemplate, problemOfSize, catchStackOverflow, type ParsedTemplate } from './parse-template.ts';
import { checksumOf, type TemplateReference } from './template-reference.ts';

/** The parts of a WorkflowTemplate that are needed. A template that was read from a file has no generation. */
export interface TemplateSource {
  readonly metadata: { readonly name: string; readonly generation?: number };
  readonly spec: unknown;
}

/** The spec of a Workflow that references a template. */
export type TemplateCall = Fields & { readonly template: TemplateReference };

type Resolved = Result<WorkflowSpec, readonly SpecProblem[]>;

export const valuesPath = 'spec.template.parameters';

/**
 * Returns the template's fields with the values substituted, merged with the Workflow's own fields, which take
 * precedence. The result no longer depends on the template.
 */
export function resolveTemplate({ metadata, spec }: TemplateSource, call: TemplateCall): Resolved {
  const own = withoutEmptyKeys(call);
  const misuses = problemsOfCall(own);
  if (misuses.length > 0) return fail(misuses);
  const parsed = parseTemplate(spec);
  if (!parsed.ok) {
    const message = `WorkflowTemplate ${metadata.name} is invalid: ${summariseProblems(parsed.error)}`;
    return fail([{ path: 'spec.template.name', message }]);
  }
  return catchStackOverflow(() => {
    const given = new Map(Object.entries(own.template.parameters ?? {}).filter(([, value]) => value !== null));
    const problems = problemsOfValues(parsed.value.parameters, given);
    if (problems.length > 0) return fail(problems);
    const values = new Map(parsed.value.parameters.map((each) => [each.name, given.get(each.name) ?? each.default]));
    return filledSpec(parsed.value, own, { values, generation: metadata.generation ?? 0 });
  });
}

/** Returns the problems of a referencing spec that do not depend on the template. */
export function problemsOfCall(call: TemplateCall): readonly SpecProblem[] {
  const walk = startSpecWalk();
  checkKeys(call, 'spec', {
    walk,
    keys: [...elementKinds, ...taskFieldNames, ...Object.keys(runFields), 'link', 'linkError'],
  });
  checkLeaves(call, 'spec', { walk, keys: Object.keys(runFields).filter((key) => key !== 'finally') });
  const conflicts = [...elementKinds, ...taskFieldNames, 'celeryCanvas']
    .filter((key) => call[key] !== undefined)
    .map((key) => ({
      path: `spec.${key}`,
      message:
        'cannot be combined with template, which defines what runs; remove it, or make it a parameter of the ' +
        'template',
    }));
  return [...walk.problems, ...conflicts];
}

function problemsOfValues(parameters: readonly Parameter[], given: ReadonlyMap<string, unknown>): SpecProblem[] {
  const unknown = [...given.keys()].filter((key) => !parameters.some(({ name }) => name === key)).slice(0, 20);
  return [
    ...unknown.map((name) => ({
      path: `${valuesPath}.${name.slice(0, 64)}`,
      message: unknownParameter(name, parameters),
    })),
    ...parameters.flatMap((parameter) => {
      const value = given.get(parameter.name) ?? parameter.default;
      const message =
        value === undefined
          ? `is missing and has no default; give ${typeDescriptions[parameter.type]}`
          : problemOfValue(parameter, value);
      return message === undefined ? [] : [{ path: `${valuesPath}.${parameter.name}`, message }];
    }),
  ];
}

function filledSpec(
  template: ParsedTemplate,
  own: TemplateCall,
  { values, generation }: { readonly values: ReadonlyMap<string, unknown>; readonly generation: number },
): Resolved {
  const tooLarge = problemOfSize(template, (name) => values.get(name));
  if (tooLarge !== undefined) return fail([{ path: valuesPath, message: tooLarge }]);
  const taken = Object.entries(template.body).filter(([key]) => own[key] === undefined);
  const namesByPath = new Map<string, string>();
  const filled = fillParameters(Object.fromEntries(taken), ({ name = '', path, field }) => {
    if (field !== undefined) namesByPath.set(path, name);
    return values.get(name);
  }) as Fields;
  const resolved = { generation, fields: taken.map(([key]) => key).sort(), checksum: checksumOf(own.template) };
  const parsed = parseWorkflowSpec({ ...own, ...filled, template: { ...own.template, resolved } });
  if (parsed.ok) return parsed;
  // A value of the right type may still be invalid for its field. Report it at the value, which is all that the user
  // can change.
  return fail(
    parsed.error.map(({ path, message }) => {
      const name = namesByPath.get(path);
      return name === undefined
        ? { path, message }
        : { path: `${valuesPath}.${name}`, message: `is used for ${path}, where it ${message}` };
    }),
  );
}
