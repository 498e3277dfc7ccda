import { describe, expect, test } from 'vitest';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';

function problemsOf(value: unknown): string {
  const parsed = parseWorkflowSpec(value);
  return parsed.ok ? 'none' : summariseProblems(parsed.error);
}

/** A task of that name. */
const named = (name: string): object => ({ task: 't', name });
/** What speaks of `a`, in its arguments. */
const asks = { task: 't', args: [{ $result: 'a' }] };
const handler = [asks];

describe('a Workflow spec may refer to a named step wherever that step is certain to have ended', () => {
  test.each([
    { why: 'later in its chain', spec: { chain: [named('a'), asks] } },
    { why: 'much later, and deeper', spec: { chain: [named('a'), { task: 't' }, { group: [{ chain: [asks] }] }] } },
    { why: 'within an earlier member', spec: { chain: [{ group: [{ chain: [named('a')] }] }, asks] } },
    { why: 'in the header, by the body', spec: { chord: { header: [named('a')], body: asks } } },
    {
      why: 'by a group after it in a chain',
      spec: { chain: [{ group: [named('a'), named('b')] }, { group: [asks] }] },
    },
    { why: 'by its own link', spec: { chain: [{ ...named('a'), link: handler }] } },
    { why: 'by its own linkError', spec: { chain: [{ ...named('a'), linkError: handler }] } },
    {
      why: 'by a handler of an element that contains it',
      spec: { chain: [{ group: [named('a')], linkError: handler }] },
    },
    { why: "by the run's handlers", spec: { group: [named('a')], link: handler, linkError: handler } },
    { why: 'by finally', spec: { group: [named('a')], finally: handler } },
    { why: 'when it is a group itself', spec: { chain: [{ name: 'a', group: [] }, asks] } },
    { why: 'when it is a map itself', spec: { chain: [{ name: 'a', map: { task: 't', range: 3 } }, asks] } },
    { why: 'from within a map', spec: { chain: [named('a'), { map: { range: 3, each: asks } }] } },
    { why: "by a map's task", spec: { chain: [named('a'), { map: { range: 3, ...asks } }] } },
    { why: 'in the same each', spec: { map: { range: 3, each: { chain: [named('a'), asks] } } } },
    { why: 'by the handler of an each', spec: { map: { range: 3, each: { ...named('a'), link: handler } } } },
    { why: 'in a condition', spec: { chain: [named('a'), { task: 't', when: 'steps.a.state == "Failed"' }] } },
    { why: 'deep in kwargs', spec: { chain: [named('a'), { task: 't', kwargs: { x: [{ y: { $result: 'a' } }] } }] } },
  ])('for example $why', ({ spec }) => {
    expect(problemsOf(spec)).toBe('none');
  });
});

describe("a Workflow spec's reference to a named step is rejected", () => {
  const wayOut =
    'move this step after it in a chain, into the body of its chord, or into a handler; in a group, wait for it with dependsOn';
  const uncertain = (path: string, at: string): string =>
    `${at}: refers to "a" (${path}), which may not have finished when this step starts; ${wayOut}`;
  test.each([
    {
      why: 'by itself',
      spec: { chain: [{ ...named('a'), args: [{ $result: 'a' }] }] },
      says: uncertain('spec.chain[0]', 'spec.chain[0].args'),
    },
    {
      why: 'by an earlier step',
      spec: { chain: [asks, named('a')] },
      says: uncertain('spec.chain[1]', 'spec.chain[0].args'),
    },
    {
      why: 'by a concurrent step',
      spec: { group: [named('a'), asks] },
      says: uncertain('spec.group[0]', 'spec.group[1].args'),
    },
    {
      why: 'by another member of its header',
      spec: { chord: { header: [named('a'), asks], body: named('b') } },
      says: uncertain('spec.chord.header[0]', 'spec.chord.header[1].args'),
    },
    {
      why: 'by the header, when it is the body',
      spec: { chord: { header: [asks], body: named('a') } },
      says: uncertain('spec.chord.body', 'spec.chord.header[0].args'),
    },
    {
      why: 'by a step that it contains',
      spec: { chain: [{ name: 'a', chain: [{ task: 't' }, asks] }] },
      says: uncertain('spec.chain[0]', 'spec.chain[0].chain[1].args'),
    },
    {
      why: 'by a handler of a step that it contains',
      spec: { chain: [{ name: 'a', group: [{ task: 't', link: handler }] }] },
      says: uncertain('spec.chain[0]', 'spec.chain[0].group[0].link[0].args'),
    },
    {
      why: 'by a handler of a concurrent step',
      spec: { group: [named('a'), { task: 't', link: handler }] },
      says: uncertain('spec.group[0]', 'spec.group[1].link[0].args'),
    },
    {
      why: 'in its own condition',
      spec: { chain: [{ ...named('a'), when: 'steps.a.state == "x"' }] },
      says: uncertain('spec.chain[0]', 'spec.chain[0].when'),
    },
    {
      why: 'outside of its map',
      spec: { chain: [{ map: { range: 3, each: named('a') } }, asks] },
      says: 'spec.chain[1].args: refers to "a", which runs for every item of a map (spec.chain[0].map.each); from outside the map, give the map a name and refer to that instead',
    },
    {
      why: "by the map's own handler",
      spec: { map: { range: 3, each: { chain: [named('a')] } }, link: handler },
      says: 'spec.link[0].args: refers to "a", which runs for every item of a map (spec.map.each.chain[0]); from outside the map, give the map a name and refer to that instead',
    },
    {
      why: 'in a spec without names',
      spec: asks,
      says: 'spec.args: refers to "a", but no element has that name; set name on the element that you want to refer to',
    },
    {
      why: 'by a misspelled name',
      spec: { chain: [named('load_data'), { task: 't', when: 'steps.loaddata.state == "x"' }] },
      says: 'spec.chain[1].when: refers to "loaddata", but no element has that name; did you mean load_data?',
    },
    {
      why: 'by a name that no step has',
      spec: { chain: [named('first'), asks] },
      says: 'spec.chain[1].args: refers to "a", but no element has that name; the known names are first',
    },
  ])('if the step is referred to $why', ({ spec, says }) => {
    expect(problemsOf(spec)).toBe(says);
  });
});

describe('the name of a step in a Workflow spec', () => {
  test.each([
    {
      why: 'must be unique',
      spec: { chain: [named('a'), { group: [named('a')] }] },
      says: 'spec.chain[1].group[0].name: is "a", which is already the name of spec.chain[0]; names must be unique in a workflow',
    },
    {
      why: 'must be usable in an expression',
      spec: { chain: [named('a-b')] },
      says: 'spec.chain[0].name: must contain only letters, digits and _, and not start with a digit',
    },
    {
      why: 'must not be too long',
      spec: { chain: [named('a'.repeat(64))] },
      says: 'spec.chain[0].name: is longer than 63 characters',
    },
    {
      why: 'is not allowed on the root',
      spec: { ...named('a') },
      says: 'spec.name: is not valid at the top level of spec; wrap the element in a chain with one step, and set this field on that step',
    },
    {
      why: 'is not allowed on a handler',
      spec: { task: 't', link: [named('a')] },
      says: 'spec.link[0].name: unknown field',
    },
  ])('is rejected if it is duplicated, malformed or misplaced: it $why', ({ spec, says }) => {
    expect(problemsOf(spec)).toContain(says);
  });

  test('may be __proto__, which is treated like any other name', () => {
    expect(problemsOf({ chain: [{ task: 't', args: [{ $result: '__proto__' }] }] })).toContain(
      'no element has that name',
    );
    expect(problemsOf({ chain: [named('__proto__'), { task: 't', args: [{ $result: '__proto__' }] }] })).toBe('none');
  });
});

describe('a {"$result": …} reference to an earlier step\'s result', () => {
  test.each([
    {
      why: 'must contain only the name of a step',
      args: [{ $result: 5 }],
      says: 'spec.chain[1].args: contains an invalid {"$result": …}; its value must be the name of a step, and the object must have no other keys',
    },
    {
      why: 'may have no other key beside it',
      args: [{ $result: 'a', other: 1 }],
      says: 'the object must have no other keys',
    },
  ])('is rejected if it is malformed: it $why', ({ args, says }) => {
    expect(problemsOf({ chain: [named('a'), { task: 't', args }] })).toContain(says);
  });

  test('may replace one keyword argument, but not all of kwargs', () => {
    const spec = { chain: [named('a'), { task: 't', kwargs: { $result: 'a' } }] };
    expect(problemsOf(spec)).toContain(
      'spec.chain[1].kwargs: cannot itself be {"$result": …}; use {"$result": …} as the value of a keyword argument',
    );
  });

  test('may not replace a single item in the list of a `map`', () => {
    const spec = { chain: [named('a'), { map: { task: 't', over: [{ $result: 'a' }] } }] };
    expect(problemsOf(spec)).toContain(
      'spec.chain[1].map.over: contains {"$result": …} inside the list; use it instead of the whole list',
    );
  });

  const mapOver = (name: unknown) => ({ map: { task: 't', over: { $result: name } } });

  test.each([
    { element: { task: 't', args: [{ $result: 'a.rows.first-name' }] }, says: 'none' },
    { element: mapOver('a.rows'), says: 'none' },
    {
      element: { task: 't', args: [{ $result: 'b.rows' }] },
      says: 'args: refers to "b", but no element has that name',
    },
    {
      element: { task: 't', args: [{ $result: 'a.' }] },
      says: 'args: has the invalid $result reference "a."; write name, or name.key',
    },
    {
      element: mapOver('a.rows[0]'),
      says: 'map.over: has the invalid $result reference "a.rows[0]"; write name, or name.key',
    },
    { element: mapOver(1), says: 'map.over: must be a list, or {$result: name}' },
    { element: { ...mapOver('m'), name: 'm' }, says: 'may not have finished' },
    { element: { task: 't', link: [mapOver('a')] }, says: 'link[0].map.over: must be a literal list within link' },
  ])(
    'may select a field of the result or supply the list of a `map`, if it is well formed (problems: $says)',
    ({ element, says }) => {
      expect(problemsOf({ chain: [named('a'), element] })).toContain(says);
    },
  );
});

describe('the `when` condition of a Workflow step', () => {
  test.each([
    { why: 'must be valid CEL', when: 'result >', says: 'spec.chain[1].when: is not a valid CEL expression' },
    { why: 'must not be empty', when: '', says: 'spec.chain[1].when: is empty' },
    { why: 'must be a string', when: true, says: 'spec.chain[1].when: must be text' },
    { why: 'must give true or false', when: '1', says: 'spec.chain[1].when: evaluates to a value of type int' },
    {
      why: 'must be at most 2,048 characters long',
      when: 'true'.padEnd(2049),
      says: 'spec.chain[1].when: is longer than 2048 characters',
    },
  ])('is rejected unless it is a usable boolean expression: it $why', ({ when, says }) => {
    expect(problemsOf({ chain: [named('a'), { task: 't', when }] })).toContain(says);
  });

  test('may not use the previous result if the step receives none', () => {
    const first = { task: 't', when: 'result > 1' };
    const says = 'uses result, but this element receives no result from a previous step; use steps.NAME.result instead';
    expect(problemsOf({ chain: [first] })).toBe(`spec.chain[0].when: ${says}`);
    expect(problemsOf({ group: [{ chain: [first] }] })).toBe(`spec.group[0].chain[0].when: ${says}`);
    expect(problemsOf({ chain: [{ task: 't' }, { group: [first] }] })).toBe('none');
    expect(problemsOf({ chord: { header: [], body: first } })).toBe('none');
    expect(problemsOf({ map: { range: 3, each: first } })).toBe('none');
  });
});
