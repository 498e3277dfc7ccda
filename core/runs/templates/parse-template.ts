// Validates the spec of a WorkflowTemplate. It checks the parameters and their uses, then fills in sample values and
// validates the result as a Workflow's spec.
import { stringifyJson } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { withoutEmptyKeys } from '#core/resources/validation/empty-keys.ts';
import type { SpecProblem } from '#core/resources/validation/spec-problem.ts';
import {
  asFields,
  addProblem,
  startSpecWalk,
  unknownField,
  type Fields,
  type SpecWalk,
} from '#core/resources/validation/spec-walk.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { fillParameters, type ParameterUse } from './fill-parameters.ts';
import { parameterFields } from '#core/resources/templates/parameter-fields.ts';
import {
  problemOfValue,
  storedValueOf,
  typeDescriptions,
  unknownParameter,
  type Parameter,
} from '#core/resources/templates/parameters.ts';
import { parseOutline } from './parse-outline.ts';
import { perRunKeys, parameterSchema, parametersSchema } from '#core/resources/templates/workflow-template.ts';

/** A validated template. */
export interface ParsedTemplate {
  readonly parameters: readonly Parameter[];
  /** The spec without `parameters`, with its `{$parameter: …}` placeholders still in it. */
  readonly body: Fields;
  /** How often each parameter occurs in the body. */
  readonly uses: ReadonlyMap<string, number>;
  /**
   * A sample Workflow spec, made with the defaults, and with placeholder values for parameters that have none. Its
   * template steps are empty chains.
   */
  readonly sample: WorkflowSpec;
  /** Whether it reads the previous result, for example as the items of a map, and so can only be a step. */
  readonly needsInput: boolean;
}

type Parsed = Result<ParsedTemplate, readonly SpecProblem[]>;

/** Returns the parsed template, or all the problems that were found. */
export function parseTemplate(spec: unknown): Parsed {
  return catchStackOverflow(() => {
    const walk = startSpecWalk();
    const { parameters: listed, ...fields } = asFields(spec, 'spec', walk) ?? {};
    const body = Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
    for (const key of perRunKeys.filter((each) => each in body))
      addProblem(
        walk,
        `spec.${key}`,
        'applies to a single run and is not allowed in a template; set it on the Workflow',
      );
    // Nothing would substitute `$schedule` in a template, so the task would receive the placeholder itself.
    if (stringifyJson(body).includes('"$schedule":'))
      addProblem(
        walk,
        'spec',
        'contains {"$schedule": …}, which is not allowed in a template; use a parameter here, and set it to ' +
          'that value in the CronWorkflow',
      );
    const parameters = readParameters(listed ?? [], walk);
    return walk.problems.length > 0 ? fail(walk.problems) : checkBody(body, parameters);
  });
}

/** Turns a stack overflow into a problem. Arguments and values may be nested without a limit. */
export function catchStackOverflow<T>(
  read: () => Result<T, readonly SpecProblem[]>,
): Result<T, readonly SpecProblem[]> {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return fail([{ path: 'spec', message: 'contains a value that is nested too deeply; flatten it' }]);
  }
}

function readParameters(listed: unknown, walk: SpecWalk): readonly Parameter[] {
  const parsed = parametersSchema.safeParse(Array.isArray(listed) ? listed.map(withoutNulls) : listed);
  for (const issue of parsed.error?.issues ?? []) {
    const inner = issue.path.map((part) => (typeof part === 'number' ? `[${part}]` : `.${String(part)}`)).join('');
    const [key] = issue.code === 'unrecognized_keys' ? issue.keys : [];
    if (key === undefined) addProblem(walk, `spec.parameters${inner}`, issue.message);
    else addProblem(walk, `spec.parameters${inner}.${key}`, unknownField(key, Object.keys(parameterSchema.shape)));
  }
  const parameters = parsed.data ?? [];
  for (const [index, parameter] of parameters.entries()) {
    const path = `spec.parameters[${index}]`;
    const first = parameters.findIndex(({ name }) => name === parameter.name);
    if (first !== index) addProblem(walk, `${path}.name`, `is also the name of spec.parameters[${first}]; rename one`);
    checkParameter(parameter, path, walk);
  }
  return parameters;
}

/** A key with the value null counts as absent. A null inside a default stays. */
function withoutNulls(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).filter(([, item]) => item !== null));
}

function checkParameter(parameter: Parameter, path: string, walk: SpecWalk): void {
  if (parameter.items !== undefined && parameter.type !== 'array')
    addProblem(walk, `${path}.items`, 'is valid only with type: array; remove it, or write type: float');
  for (const [index, choice] of (parameter.enum ?? []).entries()) {
    const problem = problemOfValue({ ...parameter, enum: [choice] }, choice);
    if (problem !== undefined) addProblem(walk, `${path}.enum[${index}]`, problem);
  }
  const problem = parameter.default === undefined ? undefined : problemOfValue(parameter, parameter.default);
  if (problem !== undefined) addProblem(walk, `${path}.default`, problem);
}

function checkBody(body: Fields, parameters: readonly Parameter[]): Parsed {
  const walk = startSpecWalk();
  const byName = new Map(parameters.map((parameter) => [parameter.name, parameter]));
  const uses = new Map<string, number>();
  const filled = fillParameters(body, (use) => {
    const parameter = byName.get(use.name ?? '');
    const problem = problemOfUse(use, parameter, parameters);
    if (problem !== undefined) addProblem(walk, use.path, problem);
    if (parameter === undefined) return null;
    uses.set(parameter.name, (uses.get(parameter.name) ?? 0) + 1);
    return sampleOf(parameter, use);
  });
  const tooLarge = problemOfSize({ body, uses }, (name) => declaredValueOf(byName.get(name)));
  if (tooLarge !== undefined) addProblem(walk, 'spec', tooLarge);
  if (walk.problems.length > 0) return fail(walk.problems);
  const spec = withLimitName(filled as Fields);
  const alone = parseOutline(spec);
  const sample = alone.ok ? alone : parseOutline(spec, { hasInput: true });
  return sample.ok ? ok({ parameters, body, uses, sample: sample.value, needsInput: !alone.ok }) : sample;
}

/** A run of the template takes the template's name for a limit that has none. */
export function withLimitName(spec: Fields): Fields {
  const { limit } = withoutEmptyKeys(spec);
  return typeof limit === 'object' ? { ...spec, limit: { name: 'template', ...limit } } : spec;
}

function declaredValueOf(parameter: Parameter | undefined): unknown {
  return parameter?.default ?? parameter?.enum?.[0];
}

export function sampleOf(parameter: Parameter, { field = '', isInCondition }: ParameterUse): unknown {
  if (isInCondition === true) return storedValueOf(parameter, declaredValueOf(parameter)) ?? null;
  // Only an item of a map with `unpack` must have a particular type, namely a list.
  const { sample = parameter.type === 'array' ? [] : null } = parameterFields.get(field) ?? {};
  return storedValueOf(parameter, declaredValueOf(parameter)) ?? sample;
}

function problemOfUse(
  { name, field, path, isInCondition }: ParameterUse,
  parameter: Parameter | undefined,
  parameters: readonly Parameter[],
): string | undefined {
  if (name === undefined)
    return (
      'contains an invalid {"$parameter": …}; its value must be the name of a parameter, and the object must have ' +
      'no other keys'
    );
  if (parameter === undefined)
    return `uses ${JSON.stringify(name.slice(0, 64))}, which ${unknownParameter(name, parameters)}`;
  return field === undefined || isInCondition === true ? undefined : problemOfField({ field, path }, parameter);
}

function problemOfField({ field, path }: { field: string; path: string }, parameter: Parameter): string | undefined {
  const { type: wanted, orType } = parameterFields.get(field) ?? {};
  if (wanted === undefined)
    return (
      'cannot be a parameter, because the tasks of a template and their order are fixed; use when: {$parameter: ' +
      '…} to choose among steps'
    );
  if ([wanted, orType].includes(parameter.type)) return undefined;
  const noCode = path.endsWith('.when')
    ? `; a parameter value is never evaluated as an expression, but a condition can read parameters.${parameter.name}`
    : '';
  return `must be ${typeDescriptions[wanted]}, but parameter ${parameter.name} has the type ${parameter.type}${noCode}`;
}

/**
 * Estimates the size of the filled spec before anything reads it, because a long value that is used many times could
 * exhaust memory.
 */
export function problemOfSize(
  { body, uses }: Pick<ParsedTemplate, 'body' | 'uses'>,
  valueOf: (name: string) => unknown,
): string | undefined {
  let length = stringifyJson(body).length;
  for (const [name, times] of uses) length += times * stringifyJson(valueOf(name)).length;
  return length <= limits.specBytes
    ? undefined
    : 'produces a Workflow larger than the Kubernetes limit of about 1.5 MiB; pass references to large data ' +
        'instead of the data itself';
}
