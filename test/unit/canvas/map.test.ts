import { describe, expect, test } from 'vitest';
import { parseJson } from '#core/base/json-text.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise, argumentText } from '#core/runs/canvas/normalise.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';

const planOfSpec = (spec: unknown) => planOf(normalise(parseJson(JSON.stringify(spec)) as WorkflowSpec));

describe('a map in a compiled workflow', () => {
  test('is numbered before the steps and errbacks that it runs for each item', () => {
    const spec = {
      chain: [
        { map: { each: { chain: [{ task: 'a', linkError: [{ task: 'ea' }] }, { task: 'b' }] }, over: [1] } },
        { task: 'c' },
      ],
      link: [{ task: 'l' }],
    };
    const plan = planOfSpec(spec);
    expect(plan.steps.map(({ path, map }) => `${path} ${map}`)).toEqual([
      'spec -1',
      'spec.chain[0] -1',
      'spec.chain[0].map.each 1',
      'spec.chain[0].map.each.chain[0] 1',
      'spec.chain[0].map.each.chain[0].linkError[0] 1',
      'spec.chain[0].map.each.chain[1] 1',
      'spec.chain[1] -1',
      'spec.link[0] -1',
    ]);
    expect(plan.steps[1]).toMatchObject({ kind: 'Map', each: 2, width: 4 });
    expect(plan.steps[3]).toMatchObject({ input: { from: 'Item', map: 1 } });
    expect(plan.steps[5]).toMatchObject({ input: { from: 'Step', step: 3 } });
  });

  test('has a separate child step for its task, even if it runs only one task for each item', () => {
    const plan = planOfSpec({ map: { task: 'a', args: [1], queue: 'q', over: [1, 2] } });
    expect(plan.steps).toMatchObject([
      { kind: 'Map', each: 1, width: 1 },
      { kind: 'Task', task: 'a', args: ['1'], queue: 'q', path: 'spec.map' },
    ]);
  });

  test.each([
    { why: "needs the previous step's result if it has no list of its own", map: { task: 'm' }, want: true },
    {
      why: "does not need the previous step's result if it has its own list",
      map: { task: 'm', over: [1] },
      want: false,
    },
  ])("uses the previous step's result only as its list of items: the map $why", ({ map, want }) => {
    expect(planOfSpec({ chain: [{ task: 'a' }, { map }] }).steps[1]?.isValueNeeded).toBe(want);
  });
});

describe('compiling references to the results of earlier steps', () => {
  test("makes the run keep the result of a referenced group, and the results of that group's tasks", () => {
    const spec = {
      chain: [
        { group: [{ task: 'a' }, { task: 'b' }], name: 'both' },
        { task: 'c', immutable: true, args: [{ $result: 'both' }] },
      ],
    };
    const { steps } = planOfSpec(spec);
    expect(steps.map(({ isValueNeeded }) => isValueNeeded)).toEqual([true, true, true, true, true]);
    expect(steps[4]).toMatchObject({ args: [[{ step: 1 }]] });
  });

  test.each([
    {
      why: 'without a named result keeps its text, with numbers as written',
      json: '[1.0, {"b": -0, "a": 1e2}]',
      want: '[1.0,{"b":-0,"a":1e2}]',
    },
    { why: 'that is a named result becomes a reference to it', json: '{"$result": "x"}', want: [{ name: 'x' }] },
    {
      why: 'with a nested named result keeps the text around the reference',
      json: '{"a": [1.50, {"$result": "x"}], "b": {"c": {"$result": "y"}, "d": {}}}',
      want: ['{"a":[1.50,', { name: 'x' }, '],"b":{"c":', { name: 'y' }, ',"d":{}}}'],
    },
  ])("leaves the rest of a task's arguments exactly as written: an argument $why", ({ json, want }) => {
    expect(argumentText(parseJson(json))).toEqual(want);
  });
});

describe('the options of a workflow step', () => {
  test('are compiled with durations in milliseconds, and with the defaults of `retry` filled in', () => {
    const spec = {
      task: 'a',
      priority: 3,
      countdown: '1m30s',
      expires: '1h',
      timeLimit: '2m',
      softTimeLimit: '90s',
      waitLimit: '500ms',
      retry: { for: ['ValueError'] },
    };
    expect(planOfSpec(spec).steps[0]).toMatchObject({
      priority: 3,
      countdownMs: 90_000,
      expires: { afterMs: 3_600_000 },
      timeLimitMs: 120_000,
      softTimeLimitMs: 90_000,
      waitLimitMs: 500,
      retry: {
        maxRetries: 3,
        backoffMs: 1_000,
        maxBackoffMs: 600_000,
        jitter: true,
        onLost: 'Retry',
        for: ['ValueError'],
      },
    });
  });

  test('accept whole numbers that are written as decimals, such as `priority: 3.0`', () => {
    const spec = parseJson('{"task":"a","priority":3.0,"retry":{"maxRetries":2.0}}') as WorkflowSpec;
    expect(planOf(normalise(spec)).steps[0]).toMatchObject({ priority: 3, retry: { maxRetries: 2 } });
  });

  test('keep an absolute `eta` or `expires` as an absolute time', () => {
    const at = '2027-01-31T08:00:00Z';
    expect(planOfSpec({ task: 'a', eta: at, expires: at }).steps[0]).toMatchObject({
      etaMs: Date.parse(at),
      expires: { atMs: Date.parse(at) },
    });
  });
});
