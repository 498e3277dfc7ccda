import { describe, expect, test } from 'vitest';
import type { AppInspection, CallToCheck, SignatureMismatch } from '#cli/check/inspect-app.ts';
import { checkApp } from '#cli/check/check-app.ts';
import { checkManifests } from '#cli/check/check-manifests.ts';
import { formatFinding, sortFindings } from '#cli/manifest/finding.ts';
import { parseManifests } from '#cli/manifest/parse-manifests.ts';
import { runWorkflow } from '#cli/testing/testing-api.ts';

const object = (kind: string, name: string, spec: string): string =>
  `{ apiVersion: arpeggio.dev/v1alpha1, kind: ${kind}, metadata: { name: ${name} }, spec: ${spec} }`;
const workflow = (spec: string): string => object('Workflow', 'w', spec);

interface App {
  readonly tasks?: AppInspection['tasks'];
  readonly misfit?: Partial<SignatureMismatch>;
  readonly others?: readonly string[];
}

/** What the app is asked, and the findings if it has these tasks and gives this answer for each call of `a`. */
async function check(objects: readonly string[], { tasks = { a: {}, b: {} }, misfit, others = [] }: App = {}) {
  const checked = checkManifests(parseManifests({ name: 'f', text: objects.join('\n---\n') }).manifests);
  expect(checked.findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  let asked: readonly CallToCheck[] = [];
  const usual = { parameters: 'x', problem: 'no', fitsWith: [], isDoubtful: false };
  const ask = (calls: readonly CallToCheck[]): Promise<AppInspection> => {
    asked = calls;
    const misfits = calls.map(({ task, inFront }) =>
      misfit && task === 'a' ? { ...usual, inFront, ...misfit } : null,
    );
    return Promise.resolve({ tasks, misfits });
  };
  const findings = sortFindings(await checkApp(checked, { inspect: ask, others: new Set(others) }));
  return { asked, said: findings.map((finding) => formatFinding(finding).replace(/^f:\d+:\d+: /, '')) };
}

test('`arpeggio check` predicts the same number of arguments for each task call as running the workflow passes', async () => {
  const text = workflow(`{
    chain: [
      { task: first, args: [1], name: one },
      { task: second, args: [1, { $result: one }], kwargs: { k: { $result: one }, l: 2 } },
      { task: alone, args: [1], immutable: true, link: [{ task: linked, args: [1] }, { task: unlinked, immutable: true }] },
      { chain: [] },
      { task: never, when: 'false' },
      { group: [{ task: left, name: l }, { task: right, name: r }, { task: both, dependsOn: [l, r] }] },
      { chord: { header: [{ task: head }], body: { task: body, args: [1] } } },
      { map: { task: item, args: [1] } },
      { map: { task: batch, batch: 2, args: [1], over: [1, 2] } },
      { map: { task: chunk, chunk: 2, over: [1] } },
      { map: { task: starchunk, chunk: 2, unpack: true, over: [[1, 2]] } },
      { map: { task: spread, unpack: true, args: [1], over: [[1], [1, 2, 3], []] } },
      { map: { unpack: true, over: [[1, 2]], each: { chain: [{ task: inner }, { task: behind }] } } },
      { map: { over: [1], each: { task: blind, immutable: true } } },
      { task: failing, linkError: [{ chain: [{ task: errback, args: [1] }, { task: later }] }, { task: deaf, immutable: true }] },
    ],
    finally: [{ task: last, args: [1] }, { task: very_last, immutable: true }] }`);
  const { asked } = await check([text]);
  const made = new Set<string>();
  const noting =
    (task: string) =>
    (...args: readonly unknown[]) => {
      made.add(`${task} ${args.length}`);
      if (task === 'failing') throw new Error('no');
      return [1, 2];
    };
  await runWorkflow(text, { tasks: Object.fromEntries(asked.map(({ task }) => [task, noting(task)])) });
  // A task in TypeScript gets its keywords as one more argument, and an errback always the whole failure.
  const counts = asked.map(({ task, front, inFront, args, keywords }) => {
    return `${task} ${(front === 'Failure' ? 3 : inFront) + args + Math.min(keywords.length, 1)}`;
  });
  expect(counts.toSorted()).toEqual([...made, 'never 1'].toSorted());
  expect(asked.find(({ task }) => task === 'second')?.keywords).toEqual(['k', 'l']);
});

describe('in `arpeggio check`, task arguments that are known only at run time', () => {
  const template = (steps: string, type = 'array') =>
    object('WorkflowTemplate', 't', `{ parameters: [{ name: p, type: ${type} }], ${steps} }`);

  test.each([
    ['the items of a result', workflow('{ chain: [{ task: b }, { map: { task: a, unpack: true } }] }')],
    ['args of a parameter', template('task: a, args: { $parameter: p }')],
    ['kwargs of a parameter', template('task: a, kwargs: { $parameter: p }', 'object')],
    ['items of a parameter', template('map: { task: a, unpack: true, over: { $parameter: p } }')],
    ['one item of a parameter', template('map: { task: a, unpack: true, over: [{ $parameter: p }] }')],
    ['args below each', template('map: { range: 1, each: { task: b, link: [{ task: a, args: { $parameter: p } }] } }')],
  ])("are not checked against the task's signature: %s", async (_, text) => {
    expect((await check([text])).asked.filter(({ task }) => task === 'a')).toMatchObject([{ isOpen: true }]);
  });

  test("are compared with the task's signature once a Workflow or CronWorkflow supplies them as template parameters", async () => {
    const call = (values: string) => `{ template: { name: t, parameters: { p: ${values} } } }`;
    const { asked } = await check([
      template('task: a, args: { $parameter: p }'),
      workflow(call('[1, 2]')),
      object('CronWorkflow', 'c', `{ every: 1h, workflow: ${call('[{ $schedule: time }]')} }`),
    ]);
    expect(asked.filter(({ isOpen }) => !isOpen).map(({ args }) => args)).toEqual([2, 1]);
  });
});

test.each([
  [
    '{ chain: [{ task: b }, { task: a, args: [1] }] }',
    { fitsWith: [0] },
    'error: spec.chain[1]: a(x) would be called with (<result>, args[0]): no; the result of the previous step is passed as the first argument: set immutable: true to omit that',
  ],
  [
    '{ chain: [{ task: b }, { task: a, immutable: true }] }',
    { fitsWith: [1] },
    'error: spec.chain[1]: a(x) would be called with (): no; immutable: true omits the first argument, which the task needs, so remove it',
  ],
  [
    '{ map: { task: a, range: 2, kwargs: { x: 1 } } }',
    { fitsWith: [0], isDoubtful: true },
    'warning: spec.map: a(x) would be called with (<item>, x=…): no, unless a decorator or its class changes the arguments; the item of the map is passed as the first argument: change args or kwargs, or the function',
  ],
  [
    '{ task: a, kwargs: { sise: 1 } }',
    { unknown: { keyword: 'sise', known: ['size'] } },
    'error: spec.kwargs: a(x) takes no keyword argument sise; did you mean size?',
  ],
])("`arpeggio check` explains a call that does not match the task's signature: %s", async (spec, misfit, said) => {
  expect((await check([workflow(spec)], { misfit })).said).toEqual([said]);
});

test("`arpeggio check` reports an unknown task as an error, or only as a warning if another app may serve the step's queue", async () => {
  const steps =
    '[{ task: shop.add }, { task: add, queue: q }, { task: xyz }, { task: far, queue: q }, { task: typed }]';
  const text = object('CronWorkflow', 'c', `{ every: 1h, workflow: { group: ${steps} } }`);
  const { said } = await check([text], { tasks: { 'shop.add': {}, 'celery.map': {} }, others: ['typed'] });
  expect(said).toEqual([
    expect.stringMatching(/^error: spec.workflow.group\[1\].task: the app has no such task; did you mean shop.add\?/),
    expect.stringMatching(/^error: spec.workflow.group\[2\].task: .* its tasks are: shop.add, typed; to load more/),
    expect.stringMatching(
      /^warning: spec.workflow.group\[3\].task: .* this is fine only if the workers of another app consume its queue/,
    ),
  ]);
});

describe('`arpeggio check` verifies the queue of each task', () => {
  const queue = (name: string, spec = '{}') => object('TaskQueue', name, spec);
  const pool = object('WorkerPool', 'p', '{ queues: [default], image: i }');
  const plain = workflow('{ task: a }');

  test.each([
    ['no queues at all', [plain], undefined],
    ['a queue and no pool', [plain, queue('default')], undefined],
    ['a queue with its pool', [plain, queue('default'), pool], undefined],
    ['those of another namespace', [plain.replace('w }', 'w, namespace: m }'), queue('q, namespace: o')], undefined],
    ['no route and no default', [plain, queue('q', '{ routes: [b] }')], 'task a matches the routes of no TaskQueue'],
    ['a queue for other tasks', [plain, queue('default', '{ tasks: [b] }')], 'takes only the tasks'],
    [
      'a route to no pool',
      [plain, queue('q', '{ routes: ["a*"] }'), pool],
      'is routed to TaskQueue q, but no WorkerPool',
    ],
    ['an unknown queue name', [workflow('{ task: a, queue: gpu }'), queue('default')], 'uses queue "gpu"'],
    ['escalateTo', [workflow('{ task: a, retry: { escalateTo: big } }'), queue('default')], 'queue "big"'],
  ])(
    'and reports a task that the TaskQueues and WorkerPools in the given files would not serve: %s',
    async (_, objects, said) => {
      expect((await check(objects)).said).toEqual(said === undefined ? [] : [expect.stringContaining(said)]);
    },
  );

  test.each([
    [{ queue: 'gpu' }, queue('default'), 1],
    [{ queue: 'gpu' }, queue('q', '{ queueName: gpu, routes: [a] }'), 0],
    [{ queue: 'celery', isDefault: true }, queue('default'), 0],
    [{ queue: 'gpu', doubt: 'the router reads the arguments' }, queue('default'), 0],
  ])(
    "and reports a task that the Celery app's own routes would send to a different queue: %j",
    async (a, text, count) => {
      const { said } = await check([plain, text], { tasks: { a } });
      expect(said).toEqual(Array(count).fill(expect.stringContaining('the app sends a to its queue gpu')));
    },
  );
});

describe("in `arpeggio check`, a task named in a TaskQueue's `unique` (deduplication) setting", () => {
  const queue = (name: string, task: string) => object('TaskQueue', name, `{ unique: [{ task: ${task} }] }`);
  const tasks = { 'shop.reindex': { queue: 'search' }, 'shop.mail': { queue: 'x', doubt: 'the router reads' } };

  test.each([
    [[queue('search', 'shop.reindex')], undefined],
    [[queue('search', 'reindex')], 'error: spec.unique[0].task: the app has no such task; did you mean shop.reindex?'],
    [
      [queue('search', 'billing')],
      'warning: spec.unique[0].task: the app has no such task; the known tasks are: resize, ',
    ],
    [[queue('search', 'resize')], undefined],
    [[queue('other', 'shop.reindex')], 'warning: spec.unique[0].task: the app sends this task to its queue search'],
    [[queue('other', 'shop.reindex'), queue('search', 'shop.reindex')], undefined],
    [[queue('other', 'shop.mail')], undefined],
  ])('is reported if the Celery app has no such task or sends the task to another queue: %s', async (objects, said) => {
    const found = await check(objects, { tasks, others: ['resize'] });
    expect(found.said).toEqual(said === undefined ? [] : [expect.stringContaining(said)]);
  });

  test('gets a warning if none of the given TypeScript modules exports it', () => {
    const { manifests } = parseManifests({ name: 'f', text: queue('q', 'resiz') });
    const known = { known: new Set(['resize']), severity: 'warning', missing: 'no module exports' } as const;
    expect(checkManifests(manifests, known).findings).toMatchObject([
      { severity: 'warning', message: 'no module exports this task; did you mean resize? (got "resiz")' },
    ]);
  });
});

test.each([
  ['{ perKey: { key: tenant } }', /spec\.perKey\.key: is not a valid key path; write kwargs\.tenant.*\(got "tenant"\)/],
  ['{ unique: [{ task: a, key: args.0 }] }', /spec\.unique\[0\]\.key: is not a valid key path; .*\(got "args\.0"\)/],
  ['{ unique: [{ task: a }, { task: a, keep: Last }] }', /spec\.unique\[1\]: is a duplicate of spec\.unique\[0\]/],
  [
    '{ unique: [{ task: a, maxDelay: 5s }] }',
    /spec\.unique\[0\]: maxDelay requires debounce; set debounce too, or remove maxDelay/,
  ],
  ['{ unique: [{ task: a, debounce: 5 }] }', /spec\.unique\[0\]\.debounce: must be a duration like 90s.*\(got 5\)/],
  [
    '{ perKey: { key: "kwargs.a | b" } }',
    /spec\.perKey\.key: is not a valid key path; .*such as kwargs\.tenant \| args\[0\]/,
  ],
  ['{ perKey: { key: task, strictOrder: true } }', /spec\.perKey: strictOrder .* set maxInFlight: 1/],
  ['{ perKey: { key: task, strictOrder: true, maxInFlight: 2 } }', /spec\.perKey: strictOrder .* set maxInFlight: 1/],
  [
    '{ unique: [{ task: a, ignoreHeaders: ["*-id"] }] }',
    /spec\.unique\[0\]\.ignoreHeaders\[0\]: is not a valid header name/,
  ],
  [
    '{ canvases: {}, perKey: { key: task } }',
    /spec: perKey and unique cannot be combined with canvases; set them on the queues/,
  ],
])('`arpeggio check` rejects a TaskQueue with an invalid `perKey` or `unique` setting: %s', (spec, said) => {
  const { manifests } = parseManifests({ name: 'f', text: object('TaskQueue', 'q', spec) });
  expect(checkManifests(manifests).findings.map(formatFinding)).toEqual([expect.stringMatching(said)]);
});
