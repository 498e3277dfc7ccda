// Expands the template steps of a spec: replaces each by a chain with the steps of its template, at any depth. The
// result is stored in `spec.expanded`, next to the steps as they were written, so the engine never sees a template.
import { stringifyJson } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { withoutEmptyKeys } from '#core/resources/validation/empty-keys.ts';
import { parseWorkflowSpec } from '../canvas/parse-workflow-spec.ts';
import { summariseProblems, type SpecProblem } from '#core/resources/validation/spec-problem.ts';
import { addProblem, startSpecWalk, type Fields, type SpecWalk } from '#core/resources/validation/spec-walk.ts';
import { findNamedResults, isNamedResult } from '#core/resources/workflow/named-result.ts';
import { runFields, type WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { fillParameters, type ParameterUse } from './fill-parameters.ts';
import {
  isOfType,
  problemOfValue,
  problemsOfValues,
  storedValueOf,
  typeDescriptions,
  type Parameter,
} from '#core/resources/templates/parameters.ts';
import { parseOutline } from './parse-outline.ts';
import { catchStackOverflow, parseTemplate, sampleOf, withLimitName, type ParsedTemplate } from './parse-template.ts';
import { scopeKey, withScopedNames, withScopes } from './scope-names.ts';
import { missingTemplate, type TemplateLookup } from '#core/resources/templates/template-lookup.ts';
import { checksumOfSteps, type TemplateReference } from '#core/resources/templates/template-reference.ts';
import {
  isFields,
  isTemplateStep,
  mapElements,
  rootPosition,
  templateStepsIn,
  type ElementPosition,
} from '#core/resources/templates/template-steps.ts';

type Expanded = Result<WorkflowSpec, readonly SpecProblem[]>;

interface Expansion {
  readonly root: Fields;
  readonly lookup: TemplateLookup;
  /** Whether a template is checked by itself, so that the values of its parameters are unknown. */
  readonly isSample: boolean;
  readonly walk: SpecWalk;
  readonly templates: Map<string, ReturnType<typeof parseTemplate>>;
  /** The path of each copy with the name of its template, outer ones first. */
  readonly copies: { readonly path: string; readonly name: string }[];
  remainingBytes: number;
}

/** The position of a template step, with the templates through which it was reached. */
interface StepPosition extends ElementPosition {
  readonly trail: readonly string[];
}

/**
 * Validates a spec, and returns it as it is to be stored: with `expanded` if it has template steps. `trail` has the
 * template from which the spec itself was copied, if there is one.
 */
export function withExpandedSteps(spec: Fields, lookup: TemplateLookup, trail: readonly string[] = []): Expanded {
  if (templateStepsIn(spec).length > 0) return expand(spec, { lookup, isSample: false }, trail);
  const parsed = parseWorkflowSpec(spec);
  return parsed.ok ? ok(withoutEmptyKeys(spec)) : parsed;
}

/** The problems of a template's own template steps that every run would have. */
export function problemsOfSteps(
  name: string,
  template: ParsedTemplate,
  lookup: TemplateLookup,
): readonly SpecProblem[] {
  if (templateStepsIn(template.body).length === 0) return [];
  const values = new Map(template.parameters.map((each) => [each.name, { [unknownKey]: each.type }]));
  const sample = fillParameters(template.body, (use) => valueAt(use, template, values)) as Fields;
  const expanded = expand(withLimitName(sample), { lookup, isSample: true }, [name]);
  return expanded.ok ? [] : expanded.error;
}

function expand(spec: Fields, options: Pick<Expansion, 'lookup' | 'isSample'>, trail: readonly string[]): Expanded {
  return catchStackOverflow(() => {
    const outline = parseOutline(spec, { hasInput: options.isSample });
    if (!outline.ok) return outline;
    const root = withoutEmptyKeys(spec);
    const remainingBytes = limits.specBytes - stringifyJson(root).length;
    const walk = startSpecWalk();
    const expansion: Expansion = { ...options, root, walk, templates: new Map(), copies: [], remainingBytes };
    const whole = expandBelow(withScopes(root), { ...rootPosition, trail }, expansion);
    const parsed =
      walk.problems.length > 0 ? fail(walk.problems) : parseWorkflowSpec(whole, { hasInput: options.isSample });
    if (!parsed.ok) return fail(parsed.error.map((problem) => withTemplateName(problem, expansion)));
    const steps = Object.fromEntries(Object.entries(whole).filter(([key, value]) => value !== root[key]));
    const templates = [...expansion.templates.keys()]
      .toSorted()
      .map((name) => ({ name, generation: options.lookup(name)?.metadata.generation ?? 0 }));
    return ok({ ...root, expanded: { templates, checksum: checksumOfSteps(root, steps), steps } });
  });
}

/** The path of a problem inside a copy exists in no file, so the message names the template. */
function withTemplateName({ path, message }: SpecProblem, { copies }: Expansion): SpecProblem {
  const copy = copies.findLast((each) => path.startsWith(`${each.path}.chain[`));
  return { path, message: copy === undefined ? message : `${message} (in the copy of WorkflowTemplate ${copy.name})` };
}

function expandBelow(element: Fields, at: StepPosition, expansion: Expansion): Fields {
  return mapElements(element, at, (inner, position) => {
    const isOver = expansion.remainingBytes < 0 || expansion.walk.problems.length > 0;
    return isTemplateStep(inner) && !isOver ? copyOf(inner, { ...position, trail: at.trail }, expansion) : inner;
  });
}

/** Returns the step unchanged if it has a problem. */
function copyOf(step: Fields, at: StepPosition, expansion: Expansion): Fields {
  const { template: reference, [scopeKey]: scope, ...own } = step;
  const { name, parameters = {} } = reference as TemplateReference;
  const found = templateNamed(name, at, expansion);
  if (!found.ok) {
    addProblem(expansion.walk, `${at.path}.template.name`, found.error);
    return step;
  }
  const template = found.value;
  const values = valuesOf(template, parameters, at, expansion);
  if (values === undefined) return step;
  const scoped = withScopedNames(withScopes(template.body, scope as string), scope as string, at.isInHandler);
  const filled = withoutEmptyKeys(fillParameters(scoped, (use) => fill(use, { template, values, at }, expansion)));
  const { finally: last = [], ...body } = withoutRunFields(filled as Fields, { name, path: at.path }, expansion);
  // A template that is only a chain needs no level of its own.
  const chain = Object.keys(body).join() === 'chain' ? body['chain'] : [body];
  reserveBytes(stringifyJson([chain, last]).length, at, expansion);
  expansion.copies.push({ path: at.path, name });
  const cleanUp = [...(last as unknown[]), ...((own['finally'] ?? []) as unknown[])];
  return {
    ...own,
    fromTemplate: name,
    ...expandBelow({ chain }, { ...at, trail: [...at.trail, name] }, expansion),
    ...(cleanUp.length === 0 ? {} : { finally: cleanUp }),
  };
}

function templateNamed(
  name: string,
  { trail, depth }: StepPosition,
  expansion: Expansion,
): Result<ParsedTemplate, string> {
  if (trail.includes(name))
    return fail(`WorkflowTemplate ${name} uses itself: ${[...trail, name].join(' → ')}; for a loop, use repeat`);
  if (depth > limits.canvasDepth) return fail(`templates are nested more than ${limits.canvasDepth} levels deep`);
  const source = expansion.lookup(name);
  if (source === undefined) return fail(missingTemplate(name));
  const parsed = expansion.templates.getOrInsertComputed(name, () => parseTemplate(source.spec));
  return parsed.ok ? parsed : fail(`WorkflowTemplate ${name} is invalid: ${summariseProblems(parsed.error)}`);
}

type Values = ReadonlyMap<string, unknown>;

function valuesOf(template: ParsedTemplate, given: Fields, at: StepPosition, expansion: Expansion): Values | undefined {
  const values = new Map(Object.entries(given).filter(([, value]) => value !== null));
  const problems = problemsOfValues(template.parameters, values, (parameter, value) =>
    expansion.isSample && isUnknown(value) ? problemOfType(parameter, value) : problemOfStepValue(parameter, value),
  );
  for (const { name, message } of problems)
    addProblem(expansion.walk, `${at.path}.template.parameters.${name}`, message);
  for (const each of template.parameters) values.set(each.name, storedValueOf(each, values.get(each.name)));
  // A long value that is used many times could exhaust memory before the copy is measured.
  const valueBytes = [...template.uses].map(([name, times]) => times * stringifyJson(values.get(name) ?? null).length);
  if (Math.max(0, ...valueBytes) > expansion.remainingBytes) reserveBytes(Infinity, at, expansion);
  return expansion.walk.problems.length === 0 ? values : undefined;
}

/** The result of a step is not known yet, so it passes for any type. */
function problemOfStepValue(parameter: Parameter, value: unknown): string | undefined {
  if (findNamedResults(value).length === 0) return problemOfValue(parameter, value);
  if (parameter.enum !== undefined) return 'cannot contain {"$result": …}, because it must be one of its enum values';
  return isNamedResult(value) ? undefined : problemOfValue(parameter, Array.isArray(value) ? [] : {});
}

/** Marks a value of which only the type is known. */
const unknownKey = '$unknown';

function isUnknown(value: unknown): value is { readonly [unknownKey]: Parameter['type'] } {
  return isFields(value) && Object.hasOwn(value, unknownKey);
}

function problemOfType(
  { type }: Parameter,
  { [unknownKey]: given }: { [unknownKey]: Parameter['type'] },
): string | undefined {
  return isOfType(given, type)
    ? undefined
    : `must be ${typeDescriptions[type]}, but is a parameter of the type ${given}`;
}

/** An unknown value is handed on to nested templates as it is, and becomes a sample anywhere else. */
function valueAt(use: ParameterUse, { parameters }: ParsedTemplate, values: Values): unknown {
  const value = values.get(use.name ?? '');
  const parameter = parameters.find(({ name }) => name === use.name);
  const needsSample = parameter !== undefined && isUnknown(value) && !use.path.endsWith('.template.parameters');
  return needsSample ? sampleOf(parameter, use) : value;
}

function fill(
  use: ParameterUse,
  { template, values, at }: { readonly template: ParsedTemplate; readonly values: Values; readonly at: StepPosition },
  { isSample, walk }: Expansion,
): unknown {
  const value = isSample ? valueAt(use, template, values) : values.get(use.name ?? '');
  const hasResult = use.isInCondition === true ? findNamedResults(value).length > 0 : isNamedResult(value);
  if (hasResult && use.field !== undefined && use.field !== 'over')
    addProblem(
      walk,
      `${at.path}.template.parameters.${use.name ?? ''}`,
      `cannot be {"$result": …}, because the template uses it for ${use.path}; a result can only be an argument, ` +
        'or the items of a map',
    );
  return value;
}

/**
 * Refuses the fields that apply to a whole run, unless the run has the same value. `ttlAfterFinished` concerns a
 * Workflow object, which a step does not have.
 */
function withoutRunFields(body: Fields, { name, path }: Expansion['copies'][number], expansion: Expansion): Fields {
  const isOfRun = (key: string): boolean => key !== 'finally' && Object.hasOwn(runFields, key);
  for (const key of Object.keys(body).filter((each) => isOfRun(each) && each !== 'ttlAfterFinished')) {
    const mayBeShared = key !== 'limit' && key !== 'deadline';
    if (mayBeShared && (expansion.isSample || body[key] === expansion.root[key])) continue;
    const advice = mayBeShared ? `give the run the same ${key}` : 'set it on the run instead';
    const message = `WorkflowTemplate ${name} has ${key}, which applies to a whole run and not to a step; ${advice}`;
    addProblem(expansion.walk, `${path}.template.name`, message);
  }
  return Object.fromEntries(Object.entries(body).filter(([key]) => !isOfRun(key)));
}

function reserveBytes(bytes: number, { path }: StepPosition, expansion: Expansion): void {
  expansion.remainingBytes -= bytes;
  if (expansion.remainingBytes < 0)
    addProblem(
      expansion.walk,
      `${path}.template`,
      'makes the Workflow larger than the Kubernetes limit of about 1.5 MiB; to run a template many times, use a map',
    );
}
