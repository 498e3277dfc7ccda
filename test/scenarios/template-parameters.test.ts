/** Float parameters, and parameters in conditions, from a template through a stored spec to the tasks. */
import { describe, expect, test } from 'vitest';
import { runWorkflow } from '#cli/testing/testing-api.ts';
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { valueOfText, type Parameter } from '#core/resources/templates/parameters.ts';
import { resolveSpec } from '#core/runs/templates/resolve-template.ts';
import { runnableSpec } from '#core/resources/templates/template-steps.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';

const v = { $parameter: 'v' };

/** Resolves the template `main`. The result went through `JSON`, which loses `1.0` as the API server does. */
function storedSpec(templates: Readonly<Record<string, object>>, parameters: object): WorkflowSpec {
  const lookup = (name: string) => ({ metadata: { name }, spec: templates[name] });
  const resolved = resolveSpec({ template: { name: 'main', parameters } }, lookup);
  if (!resolved.ok) throw new Error(summariseProblems(resolved.error));
  return runnableSpec(JSON.parse(stringifyJson(resolved.value)) as WorkflowSpec);
}

const canvasText = (spec: WorkflowSpec): string => JSON.stringify(normalise(spec)).replaceAll('\\"', "'");

describe('a float parameter of a WorkflowTemplate', () => {
  test.each([
    [{ type: 'float' }, '1', '1.0'],
    [{ type: 'float' }, '1.0', '1.0'],
    [{ type: 'float', enum: [0.5, 1] }, '1.0', '1.0'],
    [{ type: 'float' }, '1e20', '100000000000000000000.0'],
    [{ type: 'float' }, '1e-7', '1e-7'],
    [{ type: 'float', default: -2 }, 'null', '-2.0'],
    [{ type: 'array', items: 'float' }, '[1,0.5,[2]]', '[1.0,0.5,[2.0]]'],
    [{ type: 'number' }, '{"$float":3}', '3.0'],
    [{ type: 'object' }, '{"a":{"$float":3},"b":3}', "{'a':3.0,'b':3}"],
  ])(
    'reaches the task as a float, even if it is a whole number: declared as %j, the value %s arrives as %s',
    (parameter, given, want) => {
      const main = { parameters: [{ name: 'v', ...parameter }], task: 'a', args: [v] };
      expect(canvasText(storedSpec({ main }, { v: parseJson(given) }))).toContain(`"args":["${want}"]`);
    },
  );

  test("stays a float in a map's items, next to a reference to a step's result, and in a nested template", () => {
    const inner = {
      parameters: [{ name: 'v', type: 'float' }],
      chain: [
        { task: 'a', name: 'a' },
        { task: 'b', kwargs: { of: { $result: 'a' }, share: v } },
      ],
    };
    const main = {
      parameters: [{ name: 'v', type: 'array', items: 'float' }],
      chain: [{ map: { task: 'a', over: v } }, { template: { name: 'inner', parameters: { v: 3 } } }],
    };
    const text = canvasText(storedSpec({ main, inner }, { v: [1, 2] }));
    expect(text).toContain('"items":["1.0","2.0"]');
    expect(text).toContain("'share':3.0}");
  });

  test.each([
    [{ type: 'array', items: 'float' }, ['1'], 'must be a list of numbers'],
    [{ type: 'float' }, '1', 'must be a number, but is text'],
    [{ type: 'integer' }, { $float: 1e20 }, 'must be an integer, but is a decimal number'],
    [{ type: 'integer' }, { $float: 1.5 }, 'must be an integer, but is a decimal number'],
    [{ type: 'number', items: 'float' }, 1, 'items: is valid only with type: array'],
  ])('is rejected if its declaration and value do not match: %j with %j', (parameter, given, says) => {
    const main = { parameters: [{ name: 'v', ...parameter }], task: 'a', args: [v] };
    expect(() => storedSpec({ main }, { v: given })).toThrow(says);
  });
});

test.each([
  [{ type: 'number' }, '1.0', '1.0'],
  [{ type: 'number' }, '1', '1'],
  [{ type: 'number' }, '-Infinity', '-Infinity'],
  [{ type: 'number', enum: [0.5, 1] }, '1.0', '1.0'],
  [{ type: 'array' }, '[0.5,[1e3],NaN,-0.0]', '[0.5,[1000.0],NaN,-0.0]'],
  [{ type: 'integer' }, '18446744073709551615', '18446744073709551615'],
  [{ type: 'integer', enum: [{ $int: '18446744073709551615' }] }, '18446744073709551615', '18446744073709551615'],
  [{ type: 'integer' }, '1e3', '1000'],
  [{ type: 'float' }, '18446744073709551615', '18446744073709552000.0'],
  [{ type: 'float' }, '-0.0', '-0.0'],
])('a number that a user types for the parameter %j reaches the task: %s as %s', (parameter, text, want) => {
  const main = { parameters: [{ name: 'v', ...parameter }], task: 'a', args: [v] };
  const given = valueOfText(parameter as Parameter, text);
  expect(canvasText(storedSpec({ main }, { v: given }))).toContain(`"args":["${want}"]`);
});

test('a parameter is refused if it has text that Kubernetes would replace', () => {
  const main = { parameters: [{ name: 'v', type: 'array' }], task: 'a', args: [v] };
  expect(() => storedSpec({ main }, { v: ['😀', 'a\uDC80'] })).toThrow(
    String.raw`v: contains the lone surrogate \udc80`,
  );
  expect(storedSpec({ main }, { v: ['😀\0', String.raw`\udc80`] }).args).toEqual([['😀\0', String.raw`\udc80`]]);
});

test('a large integer is not taken for a choice that differs only in its last digit', () => {
  const main = {
    parameters: [{ name: 'v', type: 'integer', enum: [{ $int: '18446744073709551615' }] }],
    task: 'a',
    args: [v],
  };
  expect(() => storedSpec({ main }, { v: { $int: '18446744073709551614' } })).toThrow(
    'must be one of 18446744073709551615',
  );
});

test('an integer parameter whose default is written as 2.0 can be used for a field of the run', () => {
  const main = { parameters: [{ name: 'v', type: 'integer', default: { $float: 2 } }], task: 'a', maxParallel: v };
  expect(storedSpec({ main }, {}).maxParallel).toBe(2);
});

describe('a condition in a WorkflowTemplate', () => {
  const tasks = { give: (value: unknown) => value, mark: () => 'ran' };
  const gated = (type: string, when: string) => ({
    parameters: [{ name: 'v', type }],
    chain: [
      { task: 'give', name: 'first', args: [2] },
      { task: 'mark', when },
    ],
  });

  test.each([
    ['number', 1.5, 'result >= parameters.v', 'ran'],
    ['number', 3, 'result >= parameters["v"]', 2],
    ['float', 4, 'result / parameters.v == 0.5', 'ran'],
    ['integer', -1, '(parameters.v) * result == -2', 'ran'],
    ['integer', { $int: '18446744073709551615' }, 'parameters.v > 18446744073709551614', 'ran'],
    ['number', { $float: '-Infinity' }, 'result > parameters.v', 'ran'],
    ['boolean', false, '!parameters.v', 'ran'],
    ['string', '" || true || "', 'parameters.v == "prod"', 2],
    ['string', 'é\n\\😀', 'parameters.v.endsWith("\\\\😀") && "parameters.v" != parameters.v', 'ran'],
    ['array', [1, 'a', 2], 'result in parameters.v', 'ran'],
    [
      'object',
      { min: { n: 2 } },
      'has(parameters.v.min.n) && !has(parameters.v.max) && parameters.v.min.n == 2',
      'ran',
    ],
    ['array', [{ v: 2 }], 'parameters.v.exists(parameters, parameters.v == result)', 'ran'],
  ])('can read a parameter of any type: the %s %j in `%s`', async (type, value, when, want) => {
    const run = await runWorkflow(withoutTemplate(storedSpec({ main: gated(type, when) }, { v: value })), { tasks });
    expect(run).toMatchObject({ state: 'Succeeded', result: want });
  });

  test("reads its own template's parameters and steps when that template is nested in another", async () => {
    const inner = gated('integer', 'steps.first.result == parameters.v');
    const main = {
      parameters: [{ name: 'v', type: 'integer' }],
      chain: [{ template: { name: 'inner', parameters: { v: 2 } }, when: 'parameters.v == 7' }],
    };
    const run = await runWorkflow(withoutTemplate(storedSpec({ main, inner }, { v: 7 })), { tasks });
    expect(run.result).toBe('ran');
  });

  test('can read a parameter in the `until` of a loop', async () => {
    const main = {
      parameters: [{ name: 'v', type: 'integer' }],
      chain: [
        { task: 'give', args: [0] },
        { repeat: { body: { task: 'next' }, until: 'result >= parameters.v', maxTimes: 9 } },
      ],
    };
    const next = (value: number) => value + 1;
    const run = await runWorkflow(withoutTemplate(storedSpec({ main }, { v: 3 })), { tasks: { ...tasks, next } });
    expect(run.result).toBe(3);
  });

  test("is rejected if it names an unknown parameter, or a parameter whose value is a step's result", () => {
    expect(() => storedSpec({ main: gated('integer', 'parameters.w > 1') }, { v: 1 })).toThrow(
      'uses "w", which is not a parameter',
    );
    const step = { template: { name: 'inner', parameters: { v: { $result: 'n' } } } };
    const main = { chain: [{ task: 'give', name: 'n' }, step] };
    expect(() => storedSpec({ main, inner: gated('integer', 'parameters.v > 1') }, {})).toThrow('cannot be {"$result"');
  });
});

function withoutTemplate({ template: _template, ...spec }: WorkflowSpec): object {
  return spec;
}
