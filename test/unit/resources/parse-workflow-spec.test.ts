import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { helpOf } from '../cli/help-text.ts';

function problemsOf(value: unknown): string {
  const parsed = parseWorkflowSpec(value);
  return parsed.ok ? 'none' : summariseProblems(parsed.error);
}

/** A task within `levels` chains. */
function nested(levels: number): object {
  return levels === 0 ? { task: 'a' } : { chain: [nested(levels - 1)] };
}

describe('a Workflow spec is accepted', () => {
  test.each([
    { why: 'a task alone', spec: '{"task":"add","args":[1,2],"kwargs":{"c":null},"immutable":true,"queue":"gpu"}' },
    {
      why: 'a chain of tasks, a group and a chord',
      spec: '{"chain":[{"task":"a"},{"group":[{"task":"b"},{"task":"c"}]},{"chord":{"header":[{"task":"d"}],"body":{"task":"e"}}}]}',
    },
    { why: 'an empty group, which is the empty list', spec: '{"group":[]}' },
    { why: 'an empty chain, which hands on what comes in', spec: '{"chain":[{"task":"a"},{"chain":[]}]}' },
    { why: 'an empty header, whose body gets the empty list', spec: '{"chord":{"header":[],"body":{"task":"e"}}}' },
    {
      why: 'handlers on the run and on elements',
      spec: '{"chain":[{"task":"a","link":[{"task":"l"}],"linkError":[{"task":"e","immutable":true}]}],"linkError":[{"task":"e"}],"finally":[{"task":"f"}],"defaultQueue":"cpu"}',
    },
    {
      why: 'numbers that JavaScript cannot hold, as they are written',
      spec: '{"task":"a","args":[1.0,12345678901234567890,1e400,{"x":-0.0}],"kwargs":{"n":2.50}}',
    },
    { why: 'the word $result as a value, which means nothing', spec: '{"task":"a","args":["$result"]}' },
  ])('with $why', ({ spec }) => {
    const parsed = parseWorkflowSpec(parseJson(spec));
    expect(parsed.ok ? stringifyJson(parsed.value) : problemsOf(parseJson(spec))).toBe(spec);
  });

  test('with steps nested sixteen levels deep', () => {
    expect(problemsOf(nested(15))).toBe('none');
  });
});

describe('a Workflow spec is refused', () => {
  const kinds = 'task, chain, group, chord, map, repeat, wait';
  test.each([
    { why: 'no object', spec: [], says: 'spec: must be an object, but is a list' },
    {
      why: 'no kind',
      spec: { defaultQueue: 'a' },
      says: `spec: does not specify what to run; give exactly one of ${kinds}`,
    },
    {
      why: 'two kinds',
      spec: { chain: [{ task: 'a', group: [] }] },
      says: `spec.chain[0]: has task and group in the same element; give exactly one of ${kinds}, and nest one in the other or put both into a chain or group`,
    },
    {
      why: 'a kind that is no list',
      spec: { group: { task: 'a' } },
      says: 'spec.group: must be a list, but is an object',
    },
    { why: 'null in a list', spec: { group: [null] }, says: 'spec.group[0]: must be an object, but is null' },
    {
      why: 'a number in a list',
      spec: parseJson('{"group":[1.0]}'),
      says: 'spec.group[0]: must be an object, but is a number',
    },
    {
      why: 'a chord without body',
      spec: { chord: { header: [] } },
      says: 'spec.chord: has no body; a chord is a header, which is a list of elements, and a body, which is one element',
    },
    {
      why: 'a body that is a list',
      spec: { chord: { header: [], body: [] } },
      says: 'spec.chord.body: must be an object, but is a list',
    },
    {
      why: 'a task that ends with a blank',
      spec: { task: 'a b ' },
      says: 'spec.task: must be a task name without * ? [ ] or leading or trailing spaces',
    },
    { why: 'a task that is a number', spec: { task: 5 }, says: 'spec.task: must be text' },
    {
      why: 'args that are an object',
      spec: { chain: [{ task: 'a' }, { task: 'b', args: {} }] },
      says: 'spec.chain[1].args: must be a list',
    },
    { why: 'kwargs that are a list', spec: { task: 'a', kwargs: [] }, says: 'spec.kwargs: must be an object' },
    {
      why: 'kwargs that are a number with its text',
      spec: parseJson('{"task":"a","kwargs":1.0}'),
      says: 'spec.kwargs: must be an object',
    },
    { why: 'immutable as text', spec: { task: 'a', immutable: 'yes' }, says: 'spec.immutable: must be true or false' },
    {
      why: 'a queue with capitals',
      spec: { task: 'a', queue: 'GPU' },
      says: 'spec.queue: is not a valid object name: use only lowercase letters, digits, - and ., with a letter or digit at both ends',
    },
    {
      why: 'arguments of a group',
      spec: { group: [], args: [] },
      says: 'spec.args: is valid only on a task; this element is a group, so move the field to the tasks inside it',
    },
    {
      why: "Python's spelling",
      spec: { task: 'a', link_error: [] },
      says: 'spec.link_error: unknown field; did you mean linkError?',
    },
    {
      why: 'a misspelled field',
      spec: { chain: [{ group: [{ task: 'a', kwarg: {} }] }] },
      says: 'spec.chain[0].group[0].kwarg: unknown field; did you mean kwargs?',
    },
    {
      why: 'an unknown field that resembles no known one',
      spec: { chord: { header: [], body: { task: 'a' }, timeLimit: '1h' } },
      says: 'spec.chord.timeLimit: unknown field; the known fields are header, body, maxFailures',
    },
    {
      why: 'a field of the run on an element',
      spec: { chain: [{ task: 'a', deadline: '1h' }] },
      says: 'spec.chain[0].deadline: applies to the whole run; move it to spec.deadline',
    },
    {
      why: 'a key that would break the path',
      spec: { task: 'a', 'x\ny': 1 },
      says: 'spec."x\\ny": unknown field; remove it, or look up the field with kubectl explain or in the reference',
    },
    {
      why: 'a chain in finally',
      spec: { task: 'a', finally: [{ chain: [] }] },
      says: 'spec.finally[0].chain: unknown field; remove it, or look up the field with kubectl explain or in the reference; spec.finally[0]: has no task; only single tasks are allowed here',
    },
    {
      why: 'a handler without a kind',
      spec: { task: 'a', link: [{}] },
      says: 'spec.link[0]: does not specify what to run; give exactly one of task, chain, group, chord, map',
    },
    {
      why: 'a condition within a handler',
      spec: { task: 'a', linkError: [{ chain: [{ task: 'b', when: 'true' }] }] },
      says: 'spec.linkError[0].chain[0].when: is not supported within link and linkError; leave it out',
    },
    {
      why: 'a map over a result within a handler',
      spec: { task: 'a', link: [{ map: { task: 'b' } }] },
      says: 'spec.link[0].map: has no items: within link and linkError a map needs over or range',
    },
    {
      why: 'seventeen levels',
      spec: nested(16),
      says: `spec${'.chain[0]'.repeat(16)}: elements are nested more than 16 levels deep; flatten chains within chains`,
    },
  ])('for this mistake: $why', ({ spec, says }) => {
    expect(problemsOf(spec)).toBe(says);
  });

  test('if it has more tasks than allowed, counted over all nested groups and chains', () => {
    const group = Array.from({ length: 125_000 }, () => ({ task: 'a' }));
    expect(problemsOf({ chain: [{ group }, { group: group.slice(3) }] })).toBe('none');
    expect(problemsOf({ chain: [{ group }, { group }] })).toContain('more than 250000 members');
  });

  test('with its first three problems, a count of the rest, and the command that shows them all', () => {
    const problems = problemsOf({ group: [{}, {}, {}, {}, {}] });
    expect(problems.split('; ')).toHaveLength(8);
    expect(problems).toMatch(/; and 2 more; run arpeggio check FILE to see all problems$/);
    expect(helpOf('check')).toMatch(/^Usage: arpeggio check FILE/);
    expect(problemsOf({ group: [{}, {}, {}] })).not.toContain('more');
  });
});

describe('the parser of Workflow specs', () => {
  test('validates any JSON without throwing an exception', async () => {
    await fc.assert(
      fc.property(fc.json(), fc.constantFrom('chain', 'group', 'chord', 'task', 'args', 'link'), (json, key) => {
        const stranger = JSON.parse(json) as unknown;
        for (const value of [stranger, { [key]: stranger }, { chain: [{ [key]: stranger }] }]) {
          expect(typeof parseWorkflowSpec(value).ok).toBe('boolean');
        }
      }),
    );
  });

  test('accepts arguments that are nested deeper than the call stack', () => {
    const depth = 100_000;
    let deep: unknown = 1;
    for (let level = 0; level < depth; level += 1) deep = [deep];
    expect(problemsOf({ task: 'a', args: [deep] })).toBe('none');
  });

  test('does not mistake the built-in properties of JavaScript objects for known fields', () => {
    expect(problemsOf(JSON.parse('{"task":"a","__proto__":{},"constructor":1}'))).toContain(
      'spec.__proto__: unknown field',
    );
  });
});

test('parsing a spec with ten thousand tasks takes less than forty times as long as a JSON round trip of that spec', () => {
  const spec = {
    group: Array.from({ length: 10_000 }, (_, index) => ({ task: 'noop', args: [index], kwargs: { a: 1 } })),
  };
  const leastMs = (work: () => void): number => {
    const times = Array.from({ length: 6 }, () => {
      // On busy cores the longer work is interrupted each time and the shorter is not, so only processor time compares.
      const before = process.cpuUsage();
      work();
      const { user, system } = process.cpuUsage(before);
      return (user + system) / 1_000;
    });
    return Math.min(...times);
  };
  const parseMs = leastMs(() => expect(parseWorkflowSpec(spec).ok).toBe(true));
  const jsonMs = leastMs(() => void JSON.parse(JSON.stringify(spec)));
  expect(parseMs).toBeLessThan(40 * jsonMs);
});
