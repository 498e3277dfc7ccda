// Resolves a Workflow that references a WorkflowTemplate: validates the template and the parameter values, and produces
// the complete spec that runs.
import { fail, type Result } from '#core/base/result.ts';
import { checkLeaves, taskFieldNames } from '#core/resources/validation/check-fields.ts';
import { elementKinds } from '#core/resources/workflow/element.ts';
import { withoutEmptyKeys } from '#core/resources/validation/empty-keys.ts';
import { summariseProblems, type SpecProblem } from '#core/resources/validation/spec-problem.ts';
import { checkKeys, startSpecWalk, type Fields } from '#core/resources/validation/spec-walk.ts';
import { runFields, type WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { withExpandedSteps } from './expand-steps.ts';
import { fillParameters } from './fill-parameters.ts';
import { problemsOfValues, storedValueOf } from '#core/resources/templates/parameters.ts';
import { parseTemplate, problemOfSize, catchStackOverflow, type ParsedTemplate } from './parse-template.ts';
import {
  missingTemplate,
  noTemplates,
  type TemplateLookup,
  type TemplateSource,
} from '#core/resources/templates/template-lookup.ts';
import {
  checksumOf,
  unresolvedTemplateOf,
  type TemplateReference,
} from '#core/resources/templates/template-reference.ts';

/** The spec of a Workflow that references a template. */
export type TemplateCall = Fields & { readonly template: TemplateReference };

type Resolved = Result<WorkflowSpec, readonly SpecProblem[]>;

export const valuesPath = 'spec.template.parameters';

/**
 * Validates a spec, and returns it as it is to be stored: with the copies of all templates that it needs, as its root
 * or as steps. `runnableSpec` turns that into the spec that runs.
 */
export function resolveSpec(spec: Fields, lookup: TemplateLookup): Resolved {
  const template = unresolvedTemplateOf(spec);
  if (template === undefined) return withExpandedSteps(spec, lookup);
  const source = lookup(template.name);
  if (source === undefined) return fail([{ path: 'spec.template.name', message: missingTemplate(template.name) }]);
  return resolveTemplate(source, { ...spec, template }, lookup);
}

/**
 * Returns the template's fields with the values substituted, merged with the Workflow's own fields, which take
 * precedence. The result no longer depends on the template.
 */
export function resolveTemplate(
  { metadata, spec }: TemplateSource,
  call: TemplateCall,
  lookup = noTemplates,
): Resolved {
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
    if (problems.length > 0)
      return fail(problems.map(({ name, message }) => ({ path: `${valuesPath}.${name}`, message })));
    const values = new Map(
      parsed.value.parameters.map((each) => [each.name, storedValueOf(each, given.get(each.name))]),
    );
    return filledSpec(parsed.value, own, { values, generation: metadata.generation ?? 0, lookup });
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
    .filter((key) => call[key] !== undefined && key !== 'retry')
    .map((key) => ({
      path: `spec.${key}`,
      message:
        'cannot be combined with template, which defines what runs; remove it, or make it a parameter of the ' +
        'template',
    }));
  return [...walk.problems, ...conflicts];
}

interface Filling {
  readonly values: ReadonlyMap<string, unknown>;
  readonly generation: number;
  readonly lookup: TemplateLookup;
}

function filledSpec(template: ParsedTemplate, own: TemplateCall, { values, generation, lookup }: Filling): Resolved {
  const tooLarge = problemOfSize(template, (name) => values.get(name));
  if (tooLarge !== undefined) return fail([{ path: valuesPath, message: tooLarge }]);
  const taken = Object.entries(template.body).filter(([key]) => own[key] === undefined);
  const namesByPath = new Map<string, string>();
  const filled = fillParameters(Object.fromEntries(taken), ({ name = '', path, field }) => {
    if (field !== undefined) namesByPath.set(path, name);
    return values.get(name);
  }) as Fields;
  const resolved = { generation, fields: taken.map(([key]) => key).sort(), checksum: checksumOf(own.template) };
  const whole = { ...own, ...filled, template: { ...own.template, resolved } };
  const parsed = withExpandedSteps(whole, lookup, [own.template.name]);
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
