import { expect, test } from 'vitest';
import { runWorkflow, startWorkflow } from '#cli/testing/testing-api.ts';

/** Templates as steps, from YAML text through the engine, as `arpeggio run` and the fixtures run them. */

const file = (specs: Readonly<Record<string, string>>): string =>
  Object.entries(specs)
    .map(
      ([name, spec]) =>
        `apiVersion: arpeggio.dev/v1alpha1\nkind: WorkflowTemplate\nmetadata: { name: ${name} }\nspec: ${spec}\n`,
    )
    .join('---\n');

const tasks = {
  give: (value: unknown) => value,
  add: (a: number, b: number) => a + b,
  list: (...values: unknown[]) => values,
  fail: () => {
    throw new Error('broken');
  },
};

const plus =
  '{ parameters: [{ name: by, type: integer }], chain: [{ name: sum, task: add, args: [{ $parameter: by }] }] }';

test('a WorkflowTemplate used as a step gets the previous result and returns its last result, even inside another template', async () => {
  const run = await runWorkflow(
    file({
      plus,
      twice: `{ parameters: [{ name: by, type: integer }], chain: [
        { template: { name: plus, parameters: { by: { $parameter: by } } } },
        { template: { name: plus, parameters: { by: { $parameter: by } } } }] }`,
      main: `{ parameters: [{ name: first, type: integer }], chain: [
        { name: sum, task: give, args: [{ $parameter: first }] },
        { name: both, template: { name: twice, parameters: { by: { $result: sum } } } },
        { template: { name: plus, parameters: { by: 100 } }, when: result > 1000 },
        { task: list, args: [{ $result: sum }, { $result: both }] }] }`,
    }),
    { tasks, parameters: { first: 5 } },
  );
  expect(run).toMatchObject({ state: 'Succeeded', result: [15, 5, 15] });
});

test('a map can run a WorkflowTemplate for each item, and a template can map over its input or over an earlier result', async () => {
  const run = await runWorkflow(
    file({
      plus,
      each: '{ map: { each: { template: { name: plus, parameters: { by: 10 } } } } }',
      over: '{ parameters: [{ name: items, type: array }], map: { task: add, args: [1], over: { $parameter: items } } }',
      main: `{ chain: [{ task: list, args: [1, 2] }, { name: tens, template: { name: each } },
        { template: { name: over, parameters: { items: { $result: tens } } } }] }`,
    }),
    { tasks },
  );
  expect(run).toMatchObject({ state: 'Succeeded', result: [12, 13] });
});

test('a WorkflowTemplate can be used as a callback, as an errback, and as a group member with `dependsOn` or `onFailure`', async () => {
  const run = await runWorkflow(
    file({
      plus,
      broken: '{ task: fail }',
      alarm: '{ task: give, immutable: true, args: [alarm] }',
      main: `{ group: [
        { name: one, task: give, args: [1], link: [{ template: { name: plus, parameters: { by: 7 } } }] },
        { template: { name: plus, parameters: { by: 1 } }, dependsOn: [one] },
        { template: { name: broken }, onFailure: Continue, linkError: [{ template: { name: alarm } }] }] }`,
    }),
    { tasks },
  );
  expect(run).toMatchObject({ state: 'Succeeded', result: [1, 2, null] });
  expect(run.calls.map(({ result }) => result)).toEqual(expect.arrayContaining([8, 'alarm']));
});

test('`retry` on a template step restarts the template with its original input, and runs its `finally` tasks once for each attempt', async () => {
  let calls = 0;
  const flaky = (value: number) => {
    calls += 1;
    if (calls < 3) throw new Error('not yet');
    return value;
  };
  const run = await runWorkflow(
    file({
      shaky: `{ chain: [{ name: sum, task: add, args: [1] }, { task: flaky }],
        finally: [{ task: list, immutable: true, args: [{ $result: sum }] }] }`,
      main: '{ chain: [{ task: give, args: [1] }, { template: { name: shaky }, retry: { maxRetries: 2 } }, { task: give }] }',
    }),
    { tasks: { ...tasks, flaky } },
  );
  expect(run).toMatchObject({ state: 'Succeeded', result: 2 });
  const attempt = ['add 1,1', 'flaky 2', 'list 2'];
  expect(run.calls.map(({ task, args }) => `${task} ${args.join()}`)).toEqual([
    'give 1',
    ...attempt,
    ...attempt,
    ...attempt,
    'give 2',
  ]);
});

test('a WorkflowTemplate used as a step finishes its own retries before its `finally` tasks run, as when it runs alone', async () => {
  const run = await runWorkflow(
    file({
      broken: '{ chain: [{ task: fail }], retry: { maxRetries: 1 }, finally: [{ task: list }] }',
      main: '{ chain: [{ template: { name: broken } }] }',
    }),
    { tasks },
  );
  expect([run.state, ...run.calls.map(({ task }) => task)]).toEqual(['Failed', 'fail', 'fail', 'list']);
});

test("a WorkflowTemplate can be the body of a `repeat` loop, and can take its own loop's `maxTimes` from a parameter", async () => {
  const run = await runWorkflow(
    file({
      count: `{ parameters: [{ name: times, type: integer }],
        repeat: { body: { name: sum, task: add, args: [1] }, until: steps.sum.result % 3 == 0, maxTimes: { $parameter: times } } }`,
      main: `{ chain: [{ task: give, args: [0] },
        { repeat: { body: { template: { name: count, parameters: { times: 3 } } }, until: result > 7, maxTimes: 5 } }] }`,
    }),
    { tasks },
  );
  expect(run).toMatchObject({ state: 'Succeeded', result: 9 });
});

test('each use of a WorkflowTemplate with a `wait` step waits for a signal of its own, even in a map', async () => {
  const run = await runWorkflow(
    file({
      ask: '{ parameters: [{ name: within, type: string, default: 1h }], wait: ok, type: integer, waitLimit: { $parameter: within } }',
      main: `{ group: [{ template: { name: ask } }, { name: legal, template: { name: ask } },
        { map: { range: 2, each: { name: item, template: { name: ask } } } },
        { name: late, template: { name: ask, parameters: { within: 1m } }, onFailure: Continue }] }`,
    }),
    { tasks, signals: { 'ask.ok': 1, 'legal.ok': 2, 'item.ok': 3 } },
  );
  expect(run).toMatchObject({ state: 'Succeeded', result: [1, 2, [3, 3], null] });
});

test("cancelling a workflow cancels the tasks of a nested template, and runs that template's `finally` tasks", async () => {
  const run = await startWorkflow(
    file({
      slow: '{ chain: [{ task: give, countdown: 1h }], finally: [{ task: list }] }',
      main: '{ chain: [{ template: { name: slow } }, { task: fail }] }',
    }),
    { tasks },
  );
  await run.cancel();
  await run.clock.advance('2h');
  expect([run.state, ...run.calls.map(({ task }) => task)]).toEqual(['Cancelled', 'list']);
});

test.each([
  [{ main: '{ chain: [{ template: { name: absent } }] }' }, 'does not contain WorkflowTemplate absent'],
  [{ a: '{ chain: [{ template: { name: b } }] }', b: '{ chain: [{ template: { name: a } }] }' }, 'a → b → a'],
  [{ inner: '{ task: unknown }', main: '{ chain: [{ template: { name: inner } }] }' }, 'unknown'],
])(
  'a missing template, a cycle of templates or an unknown task in a template is rejected before any task runs: %j',
  async (specs, says) => {
    await expect(runWorkflow(file(specs), { tasks })).rejects.toThrow(says);
  },
);

test("passing a map's item directly to a template parameter is rejected, and the error suggests a workaround that works", async () => {
  const sync =
    '{ parameters: [{ name: days, type: integer, default: 7 }], task: give, immutable: true, args: [{ $parameter: days }] }';
  const step = '{ template: { name: sync, parameters: { days: { $result: item.days } } } }';
  const run = (each: string) =>
    runWorkflow(file({ sync, main: `{ map: { over: [{ days: 1 }, { days: null }], each: ${each} } }` }), { tasks });
  await expect(run(step)).rejects.toThrow('{name: item, chain: []}');
  expect((await run(`{ chain: [{name: item, chain: []}, ${step}] }`)).result).toEqual([1, null]);
});
