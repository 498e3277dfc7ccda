import { describe, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { evaluateCondition, parseCondition, type ConditionScope } from '#core/resources/expressions/condition.ts';

interface Given {
  readonly result?: string;
  readonly steps?: Readonly<Record<string, { readonly result?: string; readonly state?: string }>>;
}

function scopeOf({ result, steps = {} }: Given): ConditionScope {
  return {
    result: result as JsonText | undefined,
    stepResult: (name) => steps[name]?.result as JsonText | undefined,
    stepState: (name) => steps[name]?.state ?? 'Succeeded',
    run: { name: 'train', namespace: 'ml', uid: 'u-1' },
  };
}

function answer(text: string, given: Given): boolean | string {
  const parsed = parseCondition(text);
  if (!parsed.ok) return `refused: ${parsed.error}`;
  const held = evaluateCondition(parsed.value, scopeOf(given));
  return held.ok ? held.value : held.error;
}

const registered = '{"__type__":"trial","__value__":{"score":1}}';

test('a condition that asks a registered type for a field says why it has none', () => {
  const result = '{"__type__":"path","__value__":"model.pt"}';
  expect(answer('result.name == "a"', { result })).toContain('a registered type has only the fields that its encoder');
});

describe("a step's `when` condition in CEL", () => {
  test.each<{ when: string; given?: Given; holds: boolean }>([
    { when: 'result > 3', given: { result: '4' }, holds: true },
    { when: 'result.score > 0 && has(result.score)', given: { result: registered }, holds: true },
    { when: 'result.__value__.score == 1', given: { result: registered }, holds: true },
    { when: 'result + 1 == 5', given: { result: '4' }, holds: true },
    { when: 'result / 2 == 1', given: { result: '3' }, holds: true },
    { when: 'result.accuracy * 100 >= 90', given: { result: '{"accuracy":0.95}' }, holds: true },
    { when: 'result.accuracy * 100 >= 90', given: { result: '{"accuracy":1}' }, holds: true },
    { when: 'double(result.bad) / result.all < 0.05', given: { result: '{"bad":100,"all":200}' }, holds: false },
    { when: '1 - result.loss > 0.5 && 3 / 2.0 == 1.5', given: { result: '{"loss":0.1}' }, holds: true },
    { when: 'result.accuracy >= 0.9', given: { result: '{"accuracy":0.91}' }, holds: true },
    { when: 'result.accuracy >= 1', given: { result: '{"accuracy":0.91}' }, holds: false },
    { when: 'result == 1.0', given: { result: '1' }, holds: true },
    { when: 'type(result) == double', given: { result: '1.0' }, holds: true },
    { when: 'type(result) == int', given: { result: '1' }, holds: true },
    { when: 'result == 9007199254740993', given: { result: '9007199254740993' }, holds: true },
    { when: 'result == 9007199254740993', given: { result: '9007199254740992' }, holds: false },
    { when: 'result == 1234567890123456800', given: { result: '1234567890123456800' }, holds: true },
    { when: 'type(result) == double', given: { result: '1e+21' }, holds: true },
    { when: 'result > 9223372036854775807', given: { result: '9223372036854775808' }, holds: true },
    { when: 'result.loss != result.loss', given: { result: '{"loss":NaN}' }, holds: true },
    { when: 'result.loss > 1e300', given: { result: '{"loss":Infinity}' }, holds: true },
    {
      when: 'result.n == 9007199254740993 && result.x != 0.0',
      given: { result: '{"n":9007199254740993,"x":NaN}' },
      holds: true,
    },
    {
      when: 'result.list.all(x, x > 0) && result.text == "NaN"',
      given: { result: '{"list":[1,2.5,1e3],"text":"NaN"}' },
      holds: true,
    },
    { when: 'result == null', given: { result: 'null' }, holds: true },
    { when: 'has(result.error)', given: { result: '{"rows":1}' }, holds: false },
    { when: 'has(result.error)', given: { result: '{"error":null}' }, holds: true },
    { when: 'result[0].id == "é" && size(result) == 2', given: { result: '[{"id":"é"},2]' }, holds: true },
    { when: 'result.rows.all(r, r.ok)', given: { result: '{"rows":[{"ok":true},{"ok":false}]}' }, holds: false },
    { when: 'result.exists(k, k == "constructor")', given: { result: '{"constructor":1}' }, holds: true },
    { when: 'result.constructor == 1', given: { result: '{"constructor":1}' }, holds: true },
    { when: 'has(result.__proto__)', given: { result: '{"a":1}' }, holds: false },
    { when: 'result.kind in ["a", "b"]', given: { result: '{"kind":"b"}' }, holds: true },
    {
      when: 'result.lines.filter(l, l.contains("ERR")).size() == 1',
      given: { result: '{"lines":["ERR","ok"]}' },
      holds: true,
    },
    { when: 'steps.load.state == "Failed"', given: { steps: { load: { state: 'Failed' } } }, holds: true },
    { when: 'has(steps.load.result)', given: { steps: { load: { state: 'Failed' } } }, holds: false },
    { when: 'steps["load"].result.rows > 10', given: { steps: { load: { result: '{"rows":11}' } } }, holds: true },
    {
      when: 'steps.a.result == steps.b.result',
      given: { steps: { a: { result: '[{"x":1}]' }, b: { result: '[{"x":1}]' } } },
      holds: true,
    },
    { when: 'run.namespace == "ml" && run.name.startsWith("tr") && run.uid != ""', holds: true },
    { when: '[1, 2].exists_one(x, x == result) ? true : false', given: { result: '2' }, holds: true },
    {
      when: 'steps.a.result.exists(a, a.id == result.id)',
      given: { result: '{"id":7}', steps: { a: { result: '[{"id":7}]' } } },
      holds: true,
    },
    { when: 'false && result.missing', given: { result: '{}' }, holds: false },
  ])('evaluates to the expected boolean: $when', ({ when, given = {}, holds }) => {
    expect(answer(when, given)).toBe(holds);
    expect(answer(`(${when}) == false`, given)).toBe(!holds);
  });
});

describe("a step's `when` condition is rejected with an explanation", () => {
  const variables = 'result, steps.NAME.result, steps.NAME.state, run.name, run.namespace and run.uid';
  test.each([
    {
      why: 'is not CEL',
      text: 'result >',
      says: 'is not a valid CEL expression: Unexpected token: EOF, at character 9',
    },
    { why: 'is two expressions', text: 'true true', says: 'is not a valid CEL expression: Unexpected character' },
    { why: 'is blank', text: ' ', says: 'is not a valid CEL expression' },
    {
      why: 'names an unknown variable',
      text: 'results > 1',
      says: `uses the unknown variable results; the available variables are ${variables}`,
    },
    {
      why: 'tries to reach JavaScript internals',
      text: 'constructor',
      says: 'uses the unknown variable constructor',
    },
    { why: 'uses steps as a whole', text: 'size(steps) > 1', says: 'uses steps without a step name' },
    {
      why: 'selects a step by a computed value',
      text: 'steps[result].state == "Failed"',
      says: 'uses steps without a step name',
    },
    {
      why: 'names a step without a field',
      text: 'has(steps.load)',
      says: 'uses steps.load without a field; write steps.load.result or .state',
    },
    {
      why: 'reads an unknown field of a step',
      text: 'steps.load.status == "x"',
      says: 'uses the unknown field steps.load.status; the available fields are steps.load.result and .state',
    },
    {
      why: 'reads an unknown field of the run',
      text: 'run.labels.a == "x"',
      says: 'uses the unknown field run.labels; the available fields are run.name',
    },
    {
      why: 'shadows a name',
      text: '[1].all(result, result > 0)',
      says: 'declares the variable result, but that name is reserved',
    },
    {
      why: 'matches by regular expression',
      text: 'result.matches("^(a+)+$")',
      says: 'calls matches(), which conditions do not support; the supported functions are all, exists',
    },
    {
      why: 'slips in a call',
      text: 'result.startwith("a")',
      says: 'calls startwith(), which conditions do not support; did you mean startsWith?',
    },
    { why: 'binds a variable', text: 'cel.bind(x, result, x > 1)', says: 'calls bind()' },
    { why: 'calls join', text: 'result.join(",") == ""', says: 'calls join()' },
    { why: 'asks for the time', text: 'timestamp("2027-01-01T00:00:00Z") < result', says: 'calls timestamp()' },
    { why: 'adds values of different types', text: '1 + "a" == 2', says: 'cannot be evaluated: no such overload' },
    {
      why: 'gives a number',
      text: '1 + 1',
      says: 'evaluates to a value of type int; it must evaluate to true or false',
    },
    { why: 'is too long', text: `result == "${'x'.repeat(2040)}"`, says: 'is longer than 2048 characters' },
    { why: 'has too many parts', text: Array(200).fill('1').join('+'), says: 'Exceeded maxAstNodes (250)' },
    { why: 'is nested too deeply', text: '('.repeat(50) + 'true' + ')'.repeat(50), says: 'Exceeded maxDepth (32)' },
    { why: 'is nested too deeply in another way', text: `${'!'.repeat(2000)}true`, says: 'Exceeded maxAstNodes (250)' },
    { why: 'makes types without end', text: '[[[[[1]]]]] == [[[[[1]]]]]', says: 'more than 4 levels deep' },
    {
      why: 'makes types with macros',
      text: '[[1]].map(x, [x]).map(y, [y]).size() == 1',
      says: 'more than 4 levels deep',
    },
  ])('if it $why', ({ text, says }) => {
    const parsed = parseCondition(text);
    expect(parsed.ok ? 'taken' : parsed.error).toContain(says);
  });
});

test('a parsed `when` condition lists the steps and results that it reads', () => {
  const parsed = parseCondition('result > 1 && steps.a.state == "Failed" && [1].all(x, steps.b.result == x)');
  expect(parsed).toMatchObject({ ok: true, value: { stepNames: ['a', 'b'], resultNames: ['b'], usesResult: true } });
});

test('a parsed `when` condition is cached, and is parsed again after many other conditions have evicted it', () => {
  const first = parseCondition('result == 0');
  expect(parseCondition('result == 0')).toBe(first);
  for (let index = 1; index <= 300; index += 1) parseCondition(`result == ${index}`);
  expect(parseCondition('result == 0')).not.toBe(first);
  expect(parseCondition('result == 0')).toMatchObject({ ok: true, value: { usesResult: true } });
});

describe("evaluating a step's `when` condition", () => {
  test.each<{ why: string; when: string; given: Given; says: string }>([
    {
      why: 'a key is missing',
      when: 'result.count > 1',
      given: { result: '{"secret":1}' },
      says: 'the condition cannot be evaluated: no such key at result.count',
    },
    {
      why: 'it compares text with a number',
      when: 'result > 1',
      given: { result: '"secret"' },
      says: 'the condition cannot be evaluated: no such overload at result > 1',
    },
    {
      why: 'it does not give a boolean',
      when: 'result',
      given: { result: '"secret"' },
      says: 'the condition evaluates to text, but must evaluate to true or false',
    },
    {
      why: 'it gives text instead of a boolean',
      when: 'bool(result)',
      given: { result: '"secret"' },
      says: 'the condition cannot be evaluated: bool conversion error at bool(result)',
    },
    {
      why: 'an integer overflows',
      when: 'result * result > 0',
      given: { result: '9223372036854775807' },
      says: 'numeric overflow at result * result',
    },
    {
      why: 'the step has no input',
      when: 'result > 1',
      given: {},
      says: 'the condition uses result, but the step receives no input from a previous step',
    },
    {
      why: 'a step has no result',
      when: 'steps.a.result > 1',
      given: { steps: { a: {} } },
      says: 'no such key at steps.a.result',
    },
    {
      why: 'a value is large',
      when: 'size(result) > 1',
      given: { result: `"${'é'.repeat(40_000)}"` },
      says: 'result is larger than 64 KiB',
    },
    {
      why: "a step's value is large",
      when: 'has(steps.a.result)',
      given: { steps: { a: { result: `"${'x'.repeat(65_536)}"` } } },
      says: 'steps.a.result is larger than 64 KiB',
    },
    {
      why: 'a value is nested deep',
      when: 'result == result',
      given: { result: `${'['.repeat(30_000)}${']'.repeat(30_000)}` },
      says: 'nested too deeply',
    },
    { why: 'a value is no JSON', when: 'result == 1', given: { result: '{' }, says: 'result is not valid JSON' },
  ])('fails with an error that reveals no task data when $why', ({ when, given, says }) => {
    const said = String(answer(when, given));
    expect(said).toContain(says);
    expect(said).not.toContain('secret');
  });

  test('can read the state of a step, however large its result is', () => {
    const given = { steps: { a: { result: 'x'.repeat(100_000), state: 'Succeeded' } } };
    expect(answer('steps.a.state == "Succeeded"', given)).toBe(true);
  });
});
