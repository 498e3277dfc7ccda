import { describe, expect, test } from 'vitest';
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import type { Result } from '#core/base/result.ts';
import { formatElementRow, graphOf } from '#core/runs/canvas/graph-element.ts';
import { problemsOfSteps } from '#core/runs/templates/expand-steps.ts';
import { parseTemplate } from '#core/runs/templates/parse-template.ts';
import { resolveSpec } from '#core/runs/templates/resolve-template.ts';
import { awaitsTemplates } from '#core/resources/templates/template-steps.ts';
import { withoutTemplateCopy } from '#core/resources/templates/without-template-copy.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { summariseProblems, type SpecProblem } from '#core/resources/validation/spec-problem.ts';
import type { Fields } from '#core/resources/validation/spec-walk.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';

type Templates = Readonly<Record<string, object>>;

const use = (name: string) => ({ $parameter: name });
const step = (name: string, parameters?: object, more: object = {}) => ({
  template: { name, ...(parameters && { parameters }) },
  ...more,
});
const taking = (type: string, body: object, more: object = {}) => ({
  parameters: [{ name: 'v', type, ...more }],
  ...body,
});
const lookupIn = (templates: Templates) => (name: string) =>
  templates[name] && { metadata: { name, generation: 3 }, spec: templates[name] };
const said = (result: Result<unknown, readonly SpecProblem[]>): string =>
  result.ok ? '' : summariseProblems(result.error);

function stored(spec: Fields, templates: Templates): WorkflowSpec {
  const resolved = resolveSpec(spec, lookupIn(templates));
  if (!resolved.ok) throw new Error(said(resolved));
  return resolved.value;
}

/** The spec that runs, after a round trip as JSON. */
function running(spec: Fields, templates: Templates): WorkflowSpec {
  const parsed = parseWorkflowSpec(parseJson(stringifyJson(stored(spec, templates))));
  if (!parsed.ok) throw new Error(said(parsed));
  return parsed.value;
}

describe("when a Workflow's steps use WorkflowTemplates, the copy of those templates in `spec.expanded`", () => {
  const spec = { chain: [step('t', { v: 2 }, { name: 'first' })], link: [{ task: 'done' }] };
  const templates = { t: taking('integer', { task: 'a', args: [use('v'), { b: null }], ttlAfterFinished: '1h' }) };
  const copy = { name: 'first', fromTemplate: 't', chain: [{ task: 'a', args: [2, { b: null }] }] };

  test('is what actually runs, while the steps stay in the spec as they were written', () => {
    expect(stored(spec, templates)).toMatchObject({ ...spec, expanded: { templates: [{ name: 't', generation: 3 }] } });
    expect(running(spec, templates)).toEqual({ ...spec, chain: [copy] });
    expect([spec, stored(spec, templates)].map(awaitsTemplates)).toEqual([true, false]);
  });

  test('must exist before the Workflow can run, and is rejected if the steps were changed afterwards', () => {
    expect(said(parseWorkflowSpec(spec))).toContain('spec.chain[0].template: has not been copied');
    const edited = { ...stored(spec, templates), chain: [step('t', { v: 3 })] };
    expect(said(parseWorkflowSpec(edited))).toContain('spec.expanded: does not match the steps');
  });

  test('is removed when the Workflow is resubmitted, also if the whole Workflow comes from a template', () => {
    expect(withoutTemplateCopy(stored(spec, templates))).toEqual(spec);
    expect(withoutTemplateCopy(stored(step('outer'), { ...templates, outer: spec }))).toEqual(step('outer'));
  });

  test("is labelled with its template's name in the displayed graph", () => {
    expect(formatElementRow(graphOf(stored(spec, templates)).children[0]!)).toBe('template t (first)');
  });
});

describe('the step names inside a WorkflowTemplate that a Workflow step uses', () => {
  const when = `steps.x.state == 'Succeeded' && has(steps.x.result.e) && (steps)["x"].result.e && 'steps.x' != ''`;
  const named = {
    group: [
      { name: 'x', task: 'a' },
      { task: 'b', dependsOn: ['x'], when, args: [{ $result: 'x.key' }, use('v')] },
    ],
  };
  const templates = { 'my-t': taking('object', named, { default: {} }) };

  test('get a prefix, so that they do not clash with the same step names in the Workflow', () => {
    const spec = { chain: [{ name: 'x', task: 'o' }, step('my-t', { v: { $result: 'x' } })] };
    expect(running(spec, templates).chain?.[1]?.chain?.[0]?.group).toEqual([
      { name: 'my_t__x', task: 'a' },
      {
        task: 'b',
        dependsOn: ['my_t__x'],
        when: `steps.my_t__x.state == 'Succeeded' && has(steps.my_t__x.result.e) && (steps)["my_t__x"].result.e && 'steps.x' != ''`,
        args: [{ $result: 'my_t__x.key' }, { $result: 'x' }],
      },
    ]);
  });

  test('get a different prefix for each use of the template, also in nested templates', () => {
    const long = { name: 'n'.repeat(63) };
    const outer = { chain: [step('my-t')] };
    const chain = [
      step('my-t'),
      step('my-t'),
      step('my-t', {}, { name: 'my_t_3' }),
      step('my-t'),
      step('outer'),
      step('outer', {}, long),
    ];
    const names = stringifyJson(running({ chain }, { ...templates, outer })).match(/(?<="name":")\w+__x/g);
    expect(names?.slice(0, 5)).toEqual(['my_t__x', 'my_t_2__x', 'my_t_3__x', 'my_t_4__x', 'outer__my_t__x']);
    expect(names?.[5]).toMatch(/^_[0-9a-f]{8}_n+__my_t__x$/);
  });

  test("are also prefixed in a loop's `until` condition, as are the names of the signals that `wait` steps wait for", () => {
    const repeat = { body: { name: 'x', wait: 'ok' }, until: 'steps.x.result', maxTimes: 2 };
    const chain = [step('outer'), step('outer', {}, { name: 'second' })];
    const text = stringifyJson(running({ chain }, { outer: { chain: [step('ask-me')] }, 'ask-me': { repeat } }));
    expect(text.match(/(?<="(wait|until)":")[^"]+/g)).toEqual([
      'outer.ask-me.ok',
      'steps.outer__ask_me__x.result',
      'second.ask-me.ok',
      'steps.second__ask_me__x.result',
    ]);
  });

  test('are dropped when the template is used as an errback, where steps cannot have names', () => {
    const { linkError } = running({ task: 'a', linkError: [step('t')] }, { t: { chain: [{ name: 'x', task: 'b' }] } });
    expect(linkError).toEqual([{ fromTemplate: 't', chain: [{ task: 'b' }] }]);
  });
});

const plain = { task: 'a' };
const before = { name: 'x', task: 'o' };
const result = { v: { $result: 'x' } };
const manyOf = (name: string) => ({ group: Array.from({ length: 50 }, () => step(name)) });

test.each<[string, readonly object[], Templates, string]>([
  [
    'a cycle',
    [step('a')],
    { a: { chain: [step('b')] }, b: { task: 't', link: [step('a')] } },
    'uses itself: a → b → a',
  ],
  ['a missing template', [step('a')], { a: { chain: [step('b')] } }, 'there is no WorkflowTemplate b'],
  [
    'an invalid template',
    [step('a')],
    { a: { tusk: 'a' } },
    'spec.chain[0].template.name: WorkflowTemplate a is invalid',
  ],
  ['an inner limit', [step('a')], { a: { ...plain, limit: {} } }, 'a has limit, which applies to a whole run'],
  [
    'an inner deadline',
    [step('a')],
    { a: { ...plain, deadline: '1h' } },
    'a has deadline, which applies to a whole run',
  ],
  ['another field of a run', [step('a')], { a: { ...plain, showResult: false } }, 'give the run the same showResult'],
  [
    'a name from the inside',
    [step('a'), { task: 't', args: [{ $result: 'a__x' }] }],
    { a: { chain: [before] } },
    'no element has that name',
  ],
  [
    'a name from the outside',
    [before, step('a')],
    { a: { task: 't', args: [{ $result: 'x' }] } },
    'no element has that name',
  ],
  ['a missing value', [step('a')], { a: taking('string', plain) }, 'spec.chain[0].template.parameters.v: is missing'],
  ['a wrong type', [step('a', { v: 1 })], { a: taking('string', plain) }, 'v: must be text, but is an integer'],
  [
    'a wrong value',
    [step('a', { v: 'soon' })],
    { a: taking('string', { ...plain, countdown: use('v') }) },
    '(in the copy of WorkflowTemplate a)',
  ],
  [
    'a result as an option',
    [before, step('a', result)],
    { a: taking('string', { ...plain, queue: use('v') }) },
    'uses it for spec.queue',
  ],
  [
    'a result for an enum',
    [before, step('a', result)],
    { a: taking('string', plain, { enum: ['b'] }) },
    'one of its enum values',
  ],
  [
    'a result that comes later',
    [step('a', result), before],
    { a: taking('string', { ...plain, args: [use('v')] }) },
    'may not have finished',
  ],
  ['a missing input', [step('a')], { a: { map: plain } }, 'receives no result from a previous step'],
  ['a task next to it', [step('a', {}, plain)], { a: plain }, 'spec.chain[0].task: cannot be combined with template'],
  ['immutable', [step('a', {}, { immutable: true })], { a: plain }, "set it on the template's first task"],
  ['a reference that is only a name', [{ template: 'a' }], { a: plain }, 'must be an object, such as {name: train}'],
  ['a misspelt field', [{ template: { name: 'a', paramters: {} } }], { a: plain }, 'did you mean parameters?'],
  [
    'endless growth',
    [step('a')],
    { a: manyOf('b'), b: manyOf('c'), c: manyOf('d'), d: manyOf('e'), e: plain },
    'larger than the Kubernetes limit',
  ],
])(
  'a Workflow step that uses a WorkflowTemplate is rejected with an explanation for %s',
  (_, chain, templates, says) => {
    expect(said(resolveSpec({ chain }, lookupIn(templates)))).toContain(says);
  },
);

test("the error for WorkflowTemplates that use each other shows the cycle starting at the Workflow's own template", () => {
  const templates = { a: { chain: [step('b')] }, b: { chain: [step('a')] } };
  expect(said(resolveSpec(step('a'), lookupIn(templates)))).toContain('a → b → a');
});

test('a template used as a step may set a Workflow-wide field, such as `defaultQueue`, if the Workflow has the same value', () => {
  const spec = { chain: [step('a')], defaultQueue: 'gpu' };
  expect(running(spec, { a: { ...plain, defaultQueue: 'gpu' } }).chain?.[0]?.chain).toEqual([plain]);
});

test.each<[string, object, string]>([
  ['hands on a required parameter', taking('string', { chain: [step('timed', { v: use('v') })], limit: {} }), ''],
  [
    'hands on another type',
    taking('integer', { chain: [step('timed', { v: use('v') })] }),
    'is a parameter of the type integer',
  ],
  ['gives a wrong value', { chain: [step('timed', { v: 'soon' })] }, 'must be a duration'],
  ['uses itself', { chain: [step('own')] }, 'own → own'],
])(
  'validating a WorkflowTemplate finds mistakes in its use of other templates before any Workflow runs it (case: a template that %s)',
  (_, own, says) => {
    const parsed = parseTemplate(own);
    if (!parsed.ok) throw new Error(said(parsed));
    const lookup = lookupIn({ own, timed: taking('string', { ...plain, countdown: use('v') }) });
    const text = summariseProblems(problemsOfSteps('own', parsed.value, lookup));
    expect(says === '' ? text === '' : text.includes(says), text).toBe(true);
  },
);
