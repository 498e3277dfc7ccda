import { describe, expect, test } from 'vitest';
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import type { Result } from '#core/base/result.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { summariseProblems, type SpecProblem } from '#core/resources/validation/spec-problem.ts';
import { parameterFields } from '#core/resources/templates/parameter-fields.ts';
import { parseTemplate } from '#core/runs/templates/parse-template.ts';
import { resolveTemplate } from '#core/runs/templates/resolve-template.ts';
import { withoutTemplateCopy } from '#core/resources/templates/without-template-copy.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';

const use = (name: string) => ({ $parameter: name });
const said = (result: Result<unknown, readonly SpecProblem[]>): string =>
  result.ok ? '' : summariseProblems(result.error);
const resolve = (spec: object, parameters: Record<string, unknown>, own: object = {}) =>
  resolveTemplate({ metadata: { name: 't', generation: 7 }, spec }, { ...own, template: { name: 't', parameters } });
/** A template that passes its one parameter to a task. */
const passing = (parameter: object) => ({ parameters: [{ name: 'v', ...parameter }], task: 'a', args: [use('v')] });

function specOf(...args: Parameters<typeof resolve>): WorkflowSpec {
  const resolved = resolve(...args);
  if (!resolved.ok) throw new Error(said(resolved));
  return resolved.value;
}

describe('the value of a WorkflowTemplate parameter', () => {
  test.each([
    ['string', String.raw`"it's \"quoted\"\n$(date) {{x}}"`],
    ['string', '""'],
    ['integer', '0'],
    ['integer', '9007199254740993'],
    ['number', '3'],
    ['number', '1.50'],
    ['boolean', 'false'],
    ['array', '[null,{"a":null}]'],
    ['object', '{"$parameter":"v"}'],
  ])('of type %s reaches the task unchanged: %s', (type, text) => {
    const { args } = specOf(passing({ type }), { v: parseJson(text) });
    expect(stringifyJson(args)).toBe(`[${text}]`);
  });

  test.each([
    [{ type: 'integer' }, { v: '240' }, 'v: must be an integer, but is text'],
    [{ type: 'integer' }, { v: 1.5 }, 'v: must be an integer, but is a decimal number'],
    [{ type: 'string' }, { v: 2027 }, 'v: must be text, but is an integer; put it in quotes'],
    [{ type: 'object' }, { v: [] }, 'v: must be an object, but is a list'],
    [{ type: 'string', enum: ['s', 'l'] }, { v: 'm' }, 'v: must be one of "s", "l"'],
    [{ type: 'boolean' }, {}, 'v: is missing and has no default; give true or false'],
    [{ type: 'boolean' }, { v: null }, 'v: is missing and has no default; give true or false'],
    [{ type: 'integer', default: 1 }, { V: 2 }, 'V: is not a parameter of the template; did you mean v?'],
    [
      { type: 'array' },
      { v: [{ $result: 'a' }] },
      'v: contains {"$result": …}; a parameter value cannot refer to a step, so rename that key',
    ],
  ])('declared as %j is refused if it is %j', (parameter, values, says) => {
    expect(said(resolve(passing(parameter), values))).toBe(`spec.template.parameters.${says}`);
  });

  test('overrides the default even if the value is false, and 1.0 matches the `enum` entry 1', () => {
    expect(specOf(passing({ type: 'boolean', default: true }), { v: false }).args).toEqual([false]);
    expect(specOf(passing({ type: 'boolean', default: true }), {}).args).toEqual([true]);
    expect(said(resolve(passing({ type: 'number', enum: [0.5, 1] }), { v: parseJson('1.0') }))).toBe('');
  });

  test("that is invalid for the field that uses it is reported under the parameter's name", () => {
    const spec = { parameters: [{ name: 'v', type: 'integer' }], chain: [{ task: 'a', priority: use('v') }] };
    expect(said(resolve(spec, { v: 12 }))).toBe(
      'spec.template.parameters.v: is used for spec.chain[0].priority, where it must be at most 9',
    );
  });

  test('is refused if substituting it everywhere would make the Workflow larger than the Kubernetes size limit', () => {
    const group = Array.from({ length: 5_000 }, () => ({ task: 'a', args: [use('v')] }));
    const spec = { parameters: [{ name: 'v', type: 'string' }], group };
    expect(said(resolve(spec, { v: 'x'.repeat(1_000_000) }))).toContain('Workflow larger than the Kubernetes limit');
  });

  test('that is nested too deeply is refused', () => {
    const deep = Array.from({ length: 100_000 }).reduce<unknown[]>((inner) => [inner], []);
    expect(said(resolve(passing({ type: 'array' }), { v: deep }))).toContain('nested too deeply');
  });
});

describe('a WorkflowTemplate', () => {
  const typed = (type: string, body: object) => ({ parameters: [{ name: 'v', type }], ...body });

  test('accepts a parameter without a default in every field that supports parameters', () => {
    const fields = (...keys: string[]) => Object.fromEntries(keys.map((key) => [key, use(key)]));
    const spec = {
      parameters: [...parameterFields].map(([name, { type }]) => ({ name: name.replace('[]', '_item'), type })),
      ...fields('defaultQueue', 'deadline', 'ttlAfterFinished', 'maxParallel', 'showResult', 'noCache'),
      limit: fields('key', 'maxRunning', 'overlap'),
      chain: [
        { task: 'a', ...fields('args', 'kwargs', 'queue', 'priority', 'countdown', 'expires', 'when') },
        { task: 'a', ...fields('eta', 'timeLimit', 'softTimeLimit', 'waitLimit') },
        { task: 'a', retry: fields('maxRetries', 'backoff', 'maxBackoff', 'jitter', 'escalateTo') },
        { task: 'a', cache: fields('ttl', 'version') },
        { map: { task: 'a', ...fields('over', 'chunk') } },
        { map: { task: 'a', ...fields('range', 'batch', 'maxFailures') } },
        { map: { task: 'a', range: fields('start', 'stop', 'step') } },
        { repeat: { body: { task: 'a' }, ...fields('maxTimes', 'pause') } },
        { wait: 'a', type: 'integer', ...fields('enum', 'groups', 'verifiedOnly', 'keepSignal') },
        { wait: 'b', groups: [use('groups_item')] },
      ],
    };
    const parsed = parseTemplate(spec);
    expect(said(parsed)).toBe('');
    expect(parsed.ok && parsed.value.uses.size).toBe(parameterFields.size);
  });

  test('accepts a percentage for `maxFailures` from a string parameter', () => {
    const spec = typed('string', { group: [], maxFailures: use('v') });
    expect(specOf(spec, { v: '2%' }).maxFailures).toBe('2%');
  });

  test('can skip a step with a boolean parameter', () => {
    const spec = typed('boolean', { chain: [{ task: 'a', when: use('v') }] });
    expect(specOf(spec, { v: false }).chain).toEqual([{ task: 'a', when: 'false' }]);
  });

  test.each([
    [passing({ type: 'int' }), 'spec.parameters[0].type: must be one of string, integer'],
    [passing({ type: 'integer', defualt: 1 }), 'spec.parameters[0].defualt: unknown field; did you mean default?'],
    [passing({ type: 'integer', default: 'x' }), 'spec.parameters[0].default: must be an integer, but is text'],
    [passing({ type: 'integer', default: 3, enum: [1, 2] }), 'spec.parameters[0].default: must be one of 1, 2'],
    [passing({ type: 'string', enum: ['a', 1] }), 'spec.parameters[0].enum[1]: must be text'],
    [{ parameters: { v: {} }, task: 'a' }, 'spec.parameters: must be a list'],
    [{ task: 'a', parameters: [1, 2].map(() => ({ name: 'v', type: 'string' })) }, 'is also the name of'],
    [typed('string', { task: 'a', kwargs: { a: [use('w')] } }), 'spec.kwargs: uses "w", which is not a parameter'],
    [typed('string', { task: 'a', args: [{ ...use('v'), b: 1 }] }), 'and the object must have no other keys'],
    [typed('string', { task: 'a', priority: use('v') }), 'spec.priority: must be an integer, but parameter v has'],
    [typed('string', { task: use('v') }), 'spec.task: cannot be a parameter'],
    [typed('object', { chain: [use('v')] }), 'spec.chain[0]: cannot be a parameter'],
    [
      typed('string', { chain: [{ task: 'a', when: use('v') }] }),
      'a parameter value is never evaluated as an expression',
    ],
    [{ task: 'a', cancel: true }, 'spec.cancel: applies to a single run'],
    [{ chain: [{ group: [{ chain: [{ taks: 'a' }] }] }] }, 'spec.chain[0].group[0].chain[0].taks: unknown field'],
  ])('that is invalid is rejected, both on its own and when a Workflow uses it: %j', (spec, says) => {
    expect(said(parseTemplate(spec))).toContain(says);
    expect(said(resolve(spec, {}))).toContain(says);
  });
});

describe('a Workflow made from a WorkflowTemplate', () => {
  const template = { ...passing({ type: 'integer' }), deadline: '1h', ttlAfterFinished: '1h' };
  const made = specOf(template, { v: 1 }, { deadline: '5m' });

  test('keeps the fields that it sets itself, and inherits the other fields from the template', () => {
    expect(made).toMatchObject({ task: 'a', deadline: '5m', ttlAfterFinished: '1h' });
    expect(made.template?.resolved).toMatchObject({ generation: 7, fields: ['args', 'task', 'ttlAfterFinished'] });
    expect(withoutTemplateCopy(made)).toEqual({ deadline: '5m', template: { name: 't', parameters: { v: 1 } } });
  });

  test("is refused if its parameter values are changed after the template's steps were copied into it", () => {
    const copy = { ...made, template: { ...made.template, parameters: { v: 2 } } };
    expect(said(parseWorkflowSpec(copy))).toContain('remove template.resolved and args, task, ttlAfterFinished');
  });

  test('stays valid when the API server reformats a number', () => {
    const spec = specOf(passing({ type: 'number' }), { v: parseJson('1.0') });
    expect(said(parseWorkflowSpec(JSON.parse(stringifyJson(spec))))).toBe('');
  });

  test('may set its own `retry` policy for the whole run', () => {
    expect(specOf({ chain: [] }, {}, { retry: { maxRetries: 2 } }).retry).toEqual({ maxRetries: 2 });
  });

  test.each([{ chain: [] }, { args: [1] }])('cannot have steps or arguments of its own: %j', (own) => {
    expect(said(resolve(template, { v: 1 }, own))).toContain('cannot be combined with template');
  });
});

test('when a WorkflowTemplate is validated, a float parameter whose default is 1 appears as 1.0 in a `when` condition', () => {
  const parameters = [{ name: 'share', type: 'float', default: 1 }];
  const parsed = parseTemplate({ parameters, chain: [{ task: 'a', when: 'parameters.share / 2 > 0.1' }] });
  expect(JSON.stringify(parsed.ok && parsed.value.sample)).toContain('dyn(1.0) / 2');
});
