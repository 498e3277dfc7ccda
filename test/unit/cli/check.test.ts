import { describe, expect, test } from 'vitest';
import { checkManifests } from '#cli/check/check-manifests.ts';
import { missingFromModules, nearestTask } from '#cli/check/check-tasks.ts';
import { formatFinding } from '#cli/manifest/finding.ts';
import { parseManifests } from '#cli/manifest/parse-manifests.ts';

function check(text: string, known?: readonly string[]): readonly string[] {
  const { manifests } = parseManifests({ name: 'f.yaml', text });
  const tasks =
    known === undefined
      ? undefined
      : ({ known: new Set(known), severity: 'warning', missing: missingFromModules } as const);
  return checkManifests(manifests, tasks).findings.map(formatFinding);
}

const object = (kind: string, spec: string, name = 'x'): string =>
  `apiVersion: arpeggio.dev/v1alpha1\nkind: ${kind}\nmetadata: { name: ${name} }\nspec:\n${spec.replaceAll(/^/gm, '  ')}\n`;

test("`arpeggio check` warns if a WorkerPool's queue is missing from the given TaskQueues", () => {
  const pool = object('WorkerPool', 'queues: [cpu]');
  const withQueue = (name: string) => check(`${pool}---\n${object('TaskQueue', '{}', name)}`);
  expect([check(pool), withQueue('cpu')]).toEqual([[], []]);
  expect(withQueue('staging-cpu').join()).toMatch(/warning: spec.queues\[0\]: none of the given TaskQueues.*kustomize/);
  expect(withQueue('gpu').join()).toContain('correct the name');
});

test("a WorkerPool may refer to a Deployment with `workloadRef` instead of naming an image, but not to a Deployment with the pool's own name", () => {
  const spec = 'queues: [cpu]\nruntime: Celery\ncelery: { app: shop }\nworkloadRef: { name: shop }';
  expect(check(object('WorkerPool', spec, 'pool'))).toEqual([]);
  expect(check(object('WorkerPool', spec, 'shop')).join()).toContain("must differ from the pool's name");
});

test('`arpeggio check` rejects `maxReplicas: 0` in a WorkerPool, and suggests `spec.paused` instead', () => {
  expect(check(object('WorkerPool', 'queues: [cpu]\nautoscaling: { maxReplicas: 0 }')).join()).toContain('spec.paused');
});

describe('`arpeggio check` reports the line, field, value and remedy', () => {
  test.each([
    [
      'chian: []',
      [
        'f.yaml:5:3: error: spec.chian: unknown field; did you mean chain?',
        'f.yaml:4:1: error: spec: does not specify what to run',
      ],
    ],
    ['task: load\nargs: 5', ['f.yaml:6:3: error: spec.args: must be a list (got 5)']],
    [
      'chain:\n  - task: a\n  - group:\n      - task: "b*"',
      ['f.yaml:8:11: error: spec.chain[1].group[0].task: must be a task name'],
    ],
    ['task: a\nchain: []', ['error: spec: has task and chain in the same element']],
    ['task: a\nretry: { maxRetries: many }', ['f.yaml:6:12: error: spec.retry.maxRetries']],
    ['task: a\ncountdown: soon', ['f.yaml:6:3: error: spec.countdown', '(got "soon")']],
  ])('for the invalid Workflow spec %j', (spec, said) => {
    const all = check(object('Workflow', spec)).join('\n');
    for (const each of said) expect(all).toContain(each);
  });

  test('for every mistake of a Workflow, not only the first', () => {
    expect(
      check(object('Workflow', 'chain:\n  - { task: a, args: 1 }\n  - { tusk: b }\n  - { task: c, queue: Q! }')).length,
    ).toBeGreaterThan(3);
  });
});

test('`arpeggio check` warns of a Workflow that would be cancelled as soon as it is created', () => {
  const born = (more: string): readonly string[] => check(object('Workflow', `task: a\ncancel: true${more}`));
  expect(born('')).toEqual([expect.stringMatching(/warning: spec\.cancel: .* before its first task; set it to false/)]);
  expect(born('\nretryFailed: 1')).toEqual([
    expect.stringContaining('and retryFailed has no effect while cancel is true'),
  ]);
  expect(check(object('Workflow', 'task: a\ncancel: false\nretryFailed: 1'))).toEqual([]);
});

describe('in `arpeggio check`, the apiVersion, kind and metadata of an object', () => {
  test.each([
    [
      'apiVersion: v1\nkind: Workflow\nmetadata: {name: a}\nspec: {task: a}',
      '1:1: error: apiVersion: must be arpeggio.dev/v1alpha1 (got "v1")',
    ],
    [
      'apiVersion: arpeggio.dev/v1alpha1\nkind: Workflw\nmetadata: {name: a}\nspec: {task: a}',
      '2:1: error: kind: there is no such kind; did you mean Workflow?',
    ],
    ['apiVersion: arpeggio.dev/v1alpha1\nkind: Workflow\nspec: {task: a}', 'error: metadata.name: is missing'],
    [
      'spec: {task: a}',
      'f.yaml:1:1: error: the object has no apiVersion and no kind; a Workflow begins with apiVersion: ',
    ],
    [
      'apiVersion: arpeggio.dev/v1alpha1\nkind: Workflow\nmetadata: {name: A_b}\nspec: {task: a}',
      'metadata.name: is not a valid object name',
    ],
    ['apiVersion: arpeggio.dev/v1alpha1\nkind: Workflow\nmetadata: {name: a}', 'error: spec: is missing'],
    [
      'apiVersion: arpeggio.dev/v1alpha1\nkind: Workflow\nmetadata: {name: a}\nspec: {task: a}\nstats: {}',
      '5:1: error: stats: unknown field; did you mean status?',
    ],
  ])('are reported if they are invalid: %j', (text, said) => {
    expect(check(text).join('\n')).toContain(said);
  });

  test("are not checked if the object is not one of Arpeggio's", () => {
    expect(check('apiVersion: v1\nkind: Secret\nmetadata: {name: x}\nstringData: {a: 1}\n')).toEqual([]);
  });

  test('may repeat a name in another namespace, or with generateName', () => {
    const one = object('Workflow', 'task: a').replace('{ name: x }', '{ name: x, namespace: one }');
    const two = object('Workflow', 'task: a').replace('{ name: x }', '{ generateName: x }');
    expect(check([one, object('Workflow', 'task: a'), two, two].join('---\n'))).toEqual([]);
  });

  test('may not repeat the kind and name of another object', () => {
    const text = `${object('Workflow', 'task: a')}---\n${object('Workflow', 'task: b')}`;
    expect(check(text)).toEqual([
      expect.stringContaining('f.yaml:9:13: error: metadata.name: another Workflow in this file has the same name'),
    ]);
  });
});

describe('when `arpeggio check` reads TaskQueues and WorkerPools', () => {
  test.each([
    ['TaskQueue', 'route: [a]', 'f.yaml:5:3: error: spec.route: unknown field; did you mean routes?'],
    ['TaskQueue', 'routes: a', 'f.yaml:5:3: error: spec.routes: must be a list (got "a")'],
    [
      'TaskQueue',
      'routes: ["a b "]',
      'error: spec.routes[0]: must be a task name or a glob, without leading or trailing',
    ],
    ['TaskQueue', 'routes: [a, b, a]', 'error: spec.routes[2]: is a duplicate of spec.routes[0]; remove'],
    ['TaskQueue', 'image: x', "error: spec.image: unknown field; did you mean `image: …` in the WorkerPool's spec?"],
    ['WorkerPool', 'queues: []\nimage: x', 'error: spec.queues: the number of entries must be 1 or more'],
    ['WorkerPool', 'queues: [a]\nimage: x\nconcurrency: 1001', 'spec.concurrency: must be 1000 at most (got 1001)'],
    ['WorkerPool', 'queues: [a]\nimage: x\nconcurrency: "2"', 'error: spec.concurrency: must be a number (got "2")'],
    [
      'WorkerPool',
      'queues: [a]\nimage: x\nresources: { limits: { memory: 1Gb } }',
      'error: spec.resources.limits.memory: is not a valid quantity; write 500m, 2 or 4Gi (got "1Gb")',
    ],
    [
      'WorkerPool',
      'queues: [a]\nimage: x\nresources: { requests: { cpu: 0.5 } }',
      'error: spec.resources.requests.cpu: must be an integer or a string; write 500m, or "0.5" (got 0.5)',
    ],
    [
      'WorkerPool',
      'queues: [a]\nimage: x\nenv: [{ name: A, value: "1" }, { name: A, value: "2" }]',
      'error: spec.env[1]: is a duplicate of spec.env[0]; remove one of them',
    ],
    ['WorkerPool', 'image: x', 'error: spec.queues: is missing'],
    ['WorkerPool', 'queues: [a]\nimage: x\nreplica:', 'error: spec.replica: unknown field; did you mean replicas?'],
    ['WorkerPool', 'queues: [a]\nimage: x\nruntime: Go', 'f.yaml:7:3: error: spec.runtime: must be one of'],
    [
      'WorkerPool',
      'queues: [a]\nimage: x\ndrainTimeout: 200h',
      'f.yaml:7:3: error: spec.drainTimeout: drainTimeout must be at most 168h (got "200h")',
    ],
    [
      'WorkerPool',
      'queues: [a]\nimage: x\nresources: { requests: { cpu: 2 }, limits: { cpu: 500m } }',
      'spec.resources: requests.cpu must not be greater than limits.cpu',
    ],
    ['WorkerPool', 'queues: [a]\nimage: x\ntolerations: [{ value: x }]', 'any other needs a key'],
    ['WorkerPool', 'queues: [a]\nimage: x\ndrainTimeout: 7d1s', 'drainTimeout must be at most 168h (got "7d1s")'],
    [
      'WorkerPool',
      'queues: [a]\nimage: x\nautoscaling: { minReplicas: 3, maxReplicas: 2 }',
      'f.yaml:7:3: error: spec.autoscaling: minReplicas must not be greater than maxReplicas',
    ],
    [
      'WorkerPool',
      'queues: [a]\nimage: x\nenv: [{ name: ARPEGGIO_X, value: "1" }]',
      'error: spec.env[0]: names that begin with ARPEGGIO_',
    ],
    [
      'WorkerPool',
      'queues: [a]\nimage: x\nautoscaling: { maxReplica: 3 }',
      'error: spec.autoscaling.maxReplica: unknown field; did you mean maxReplicas?',
    ],
  ])('an invalid field is reported: a %s with %j', (kind, spec, said) => {
    expect(check(object(kind, spec)).join('\n')).toContain(said);
  });

  test('two queues whose routes match a task equally well are reported', () => {
    const text = `${object('TaskQueue', 'routes: [a, b]', 'one')}---\n${object('TaskQueue', 'routes: [c, b]', 'two')}`;
    expect(check(text)).toEqual([
      expect.stringMatching(/^f\.yaml:11:15: error: spec\.routes\[1\]: the route b of TaskQueue one matches .*equally/),
    ]);
  });

  test('the routes of queues in different namespaces do not conflict', () => {
    const two = object('TaskQueue', 'routes: [b]', 'two').replace('{ name: two }', '{ name: two, namespace: other }');
    expect(check(`${object('TaskQueue', 'routes: [b]', 'one')}---\n${two}`)).toEqual([]);
  });

  test('a YAML key with an empty value is treated as absent', () => {
    const pool = object('WorkerPool', 'queues: [a]\nimage: x\nenv:\nautoscaling: { minReplicas: , maxReplicas: 3 }');
    expect(check(`${pool}---\n${object('TaskQueue', 'routes:', 'a')}`)).toEqual([]);
  });

  test('a valid file gets no errors or warnings', () => {
    const text = `${object('TaskQueue', 'routes: [a.*]')}---\n${object('WorkerPool', 'queues: [x]\nimage: i\nconcurrency: 2')}`;
    expect(check(text)).toEqual([]);
  });
});

describe('in the warnings of `arpeggio check`', () => {
  test('a float gets no warning if Kubernetes stores it unchanged, or if it is explicitly declared as a float', () => {
    const parameters = '[{ name: v, type: float, default: 1.0 }, { name: w, type: number, default: 2.0 }]';
    const args = '[1e-5, { $float: 3.0 }, { $parameter: v }, { $parameter: w }]';
    const template = object('WorkflowTemplate', `parameters: ${parameters}\ntask: a\nargs: ${args}`);
    const run = object('Workflow', 'template: { name: x, parameters: { v: 4.0, w: 5.0 } }');
    expect(check(`${template}---\n${run}`).map((line) => /change (\S+)/.exec(line)?.[1])).toEqual(['2.0', '5.0']);
  });

  test.each([
    ['args: [1.0]', 'warning: the API server would change 1.0 to 1'],
    ['args: [12345678901234567890]', 'warning: the API server supports only 64-bit integers'],
    ['args: [yes]', 'warning: kubectl reads yes as true'],
    [
      'kwargs: { a: null }',
      'f.yaml:6:13: warning: spec.kwargs.a: client-side kubectl apply drops fields whose value is null',
    ],
    ['args: [{ deep: [{ b: ~ }] }]', 'warning: spec.args[0].deep[0].b: client-side'],
  ])('a value that kubectl or the API server would change gets a warning: %s', (line, said) => {
    expect(check(object('Workflow', `task: a\n${line}`)).join('\n')).toContain(said);
  });

  test('null in a list and numbers that stay unchanged get no warning', () => {
    expect(check(object('Workflow', 'task: a\nargs: [null, 1, 0.5, 9007199254740993]'))).toEqual([]);
  });

  test('a task that none of the `--tasks` modules exports gets a warning', () => {
    const text = object(
      'Workflow',
      'chain: [{ task: lod }, { map: { task: save } }, { task: load }]\nfinally: [{ task: tidy }]',
    );
    expect(check(text, ['load'])).toEqual([
      expect.stringContaining('spec.chain[0].task: no module given by --tasks exports this task; did you mean load?'),
      expect.stringContaining('spec.chain[1].map.task'),
      expect.stringContaining('spec.finally[0].task'),
    ]);
  });
});

test.each([
  ['add', 'shop.tasks.add'],
  ['tasks.add', 'shop.tasks.add'],
  ['shop.add', 'shop.tasks.add'],
  ['shop.tasks.ad', 'shop.tasks.add'],
  ['billing.send', 'shop.billing.send'],
  ['send_remindr', 'a_company.a_long_name_of_a_package.tasks.send_reminder'],
  ['subtract', undefined],
])(
  'an unknown task name gets the nearest known name as a suggestion, if one is close: %s gives %s',
  (written, meant) => {
    const known = ['shop.tasks.add', 'mail.send', 'shop.billing.send'];
    expect(nearestTask(written, [...known, 'a_company.a_long_name_of_a_package.tasks.send_reminder'])).toBe(meant);
  },
);
