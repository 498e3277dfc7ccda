import { expect, test } from 'vitest';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { tasksReadByOperator } from '#core/runs/canvas/read-values.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { parseTemplate } from '#core/runs/templates/parse-template.ts';

function problemsOf(spec: object): string {
  const parsed = parseWorkflowSpec(spec);
  return parsed.ok ? 'none' : summariseProblems(parsed.error);
}

function planned(spec: object) {
  const parsed = parseWorkflowSpec(spec);
  if (!parsed.ok) throw new Error(summariseProblems(parsed.error));
  return planOf(normalise(parsed.value));
}

const step = (name: string, ...dependsOn: string[]) => ({ task: 't', name, dependsOn });
const asks = (name: string) => ({ args: [{ $result: name }] });
const noMember = 'but no member of this group has that name';
const misplaced = "is valid only on a member of a group or of a chord's header; move it to the member";

test.each([
  [
    'a cycle, with its path alone',
    { group: [step('x', 'a'), step('a', 'c'), step('b', 'a'), step('c', 'b')] },
    'spec.group[1].dependsOn: creates a dependency cycle: a → c → b → a; remove one of these dependencies from dependsOn',
  ],
  ['a member that waits for itself', { chord: { header: [step('a', 'a')], body: { task: 't' } } }, 'cycle: a → a;'],
  [
    'a misspelled name',
    { group: [step('users'), step('b', 'user')] },
    `spec.group[1].dependsOn[0]: is "user", ${noMember}; did you mean users?`,
  ],
  [
    'the name of a task',
    { group: [{ task: 'load' }, step('b', 'load')] },
    'the task name of spec.group[0], so set name on that member',
  ],
  [
    'a step inside a member',
    { group: [{ chain: [step('a')].map(({ task, name }) => ({ task, name })) }, step('b', 'a')] },
    'nested in spec.group[0], so give',
  ],
  [
    'a step outside the group',
    { chain: [{ task: 't', name: 'a' }, { group: [step('b', 'a')] }] },
    'that element is at spec.chain[0], so remove it from dependsOn',
  ],
  [
    'a name twice',
    { group: [step('a'), step('b', 'a', 'a')] },
    'spec.group[1].dependsOn[1]: is "a", which is already in the list; remove the duplicate',
  ],
  [
    'text for a list',
    { group: [step('a'), { task: 't', dependsOn: 'a' }] },
    'spec.group[1].dependsOn: must be a list of names',
  ],
  [
    'a step of a chain',
    { group: [step('a'), { chain: [step('b', 'a')] }] },
    `spec.group[1].chain[0].dependsOn: ${misplaced}`,
  ],
  [
    'the body of a chord',
    { chord: { header: [step('a')], body: step('b', 'a') } },
    `spec.chord.body.dependsOn: ${misplaced}`,
  ],
  ['the root', { task: 't', dependsOn: ['a'] }, `spec.dependsOn: ${misplaced}`],
  ['a place inside a map', { group: [{ map: { task: 't', range: 1, dependsOn: ['a'] } }] }, 'belongs next to map'],
  ['a handler', { task: 't', link: [{ group: [{ task: 't', dependsOn: ['a'] }] }] }, 'is not supported within link'],
  [
    'the result of a member that it does not wait for',
    { group: [step('a'), step('b'), { ...step('c', 'a'), ...asks('b') }] },
    'spec.group[2].args: refers to "b" (spec.group[1]), which may not have finished',
  ],
  [
    'the result of a member that waits for it',
    { group: [{ ...step('a'), ...asks('b') }, step('b', 'a')] },
    'may not have finished',
  ],
  [
    'result in a member that waits for none',
    { group: [{ ...step('a'), when: 'result > 1' }] },
    'receives no result from a previous step',
  ],
])('a spec with invalid `dependsOn` is rejected: %s', (_, spec, says) => {
  expect(problemsOf(spec)).toContain(says);
});

test('a group member can use the result of any step that it depends on, even indirectly, nested, or listed later', () => {
  const last = {
    dependsOn: ['b'],
    when: 'result > 1 && steps.a.state == "Succeeded"',
    chain: [{ task: 't', ...asks('inner') }],
  };
  const { steps } = planned({ group: [last, step('b', 'a'), { name: 'a', chain: [{ task: 't', name: 'inner' }] }] });
  expect(steps[0]).toMatchObject({ members: [1, 3, 4], order: [4, 3, 1] });
  expect(steps[2]).toMatchObject({ input: { from: 'Step', step: 3 }, args: [[{ step: 5 }]] });
});

test('a path of 10,000 tasks linked by `dependsOn` can be planned, and a cycle of 10,000 gets a short error message', () => {
  const group = Array.from({ length: 10_000 }, (_, at) => step(`n${at}`, `n${at + 1}`));
  expect(planned({ group: [...group, step('n10000')] }).steps).toHaveLength(10_002);
  expect(problemsOf({ group: [...group, step('n10000', 'n0')] })).toContain('n19 → 9981 more → n0;');
});

test("with `dependsOn`, a task's result is stored only if another step takes it as input", () => {
  const header = [step('a'), step('b'), step('c'), { ...step('d', 'a'), immutable: true }];
  const maps = [['b'], ['b', 'c']].map((dependsOn) => ({ dependsOn, map: { task: 't' } }));
  const plan = planned({ chord: { header: [...header, ...maps], body: { task: 't', immutable: true } } });
  expect(plan.steps.slice(1, 5).map(({ isValueNeeded }) => isValueNeeded)).toEqual([false, true, true, false]);
  expect([...tasksReadByOperator(plan)]).toEqual([2]);
});

test('a WorkflowTemplate may use `dependsOn`, but a template parameter may not supply its value', () => {
  const parameters = [{ name: 'after', type: 'string' }];
  expect(parseTemplate({ group: [step('a'), step('b', 'a')] }).ok).toBe(true);
  expect(
    parseTemplate({ parameters, group: [step('a'), { task: 't', dependsOn: [{ $parameter: 'after' }] }] }),
  ).toMatchObject({
    error: [
      { path: 'spec.group[1].dependsOn[0]', message: expect.stringContaining('cannot be a parameter') as string },
    ],
  });
});
