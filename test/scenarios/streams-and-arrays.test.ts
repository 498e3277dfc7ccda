import { describe, expect, test } from 'vitest';
import { runWorkflow } from 'arpeggio/testing';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { JoiningWorld } from './long-list-world.ts';

const binary = { task: 'a', name: 'a', binary: true };

test.each([
  {
    spec: { chain: [{ map: { task: 'a', range: 2, batch: 2, binary: true } }, { task: 'b', when: 'result != null' }] },
    says: 'spec.chain[0].map.binary: is set on a task whose result a condition reads',
  },
  {
    spec: { chain: [binary, { map: { task: 'b' } }] },
    says: 'spec.chain[0].binary: is set on a task whose result a map reads for its items',
  },
  {
    spec: { map: { task: 'a', range: 2, chunk: 2, stream: true } },
    says: 'spec.map.stream: cannot be combined with chunk',
  },
  { spec: { task: 'a', link: [{ task: 'b', stream: true }] }, says: 'spec.link[0].stream: is not supported within' },
  { spec: { task: 'a', finally: [{ task: 'b', binary: true }] }, says: 'spec.finally[0].binary: is not supported' },
  { spec: { group: [], stream: true }, says: 'spec.stream: is valid only on a task' },
])('a Workflow spec that misuses `stream` or `binary` is rejected: $says', ({ spec, says }) => {
  const parsed = parseWorkflowSpec(spec);
  expect(parsed.ok ? '' : summariseProblems(parsed.error)).toContain(says);
});

test.each(['stream', 'binary'])(
  'a step with `%s` is sent under a wrapper task name, so that a worker that would misread its data cannot run it',
  async (field) => {
    const world = new JoiningWorld();
    await world.begin(await world.engine(), { task: 'same', args: [1], [field]: true });
    expect(JSON.parse(world.take().raw)).toMatchObject({ headers: { task: 'arpeggio.with_large_lists' } });
  },
);

test("`runWorkflow` reports typed arrays in the arguments and results of task calls, and the workflow's final result as a plain list", async () => {
  const tasks = {
    halves: (items: number[]) => Float32Array.from(items, (item) => item / 2),
    async gather(items: AsyncIterable<number>) {
      const all: number[] = [];
      for await (const item of items) all.push(item);
      return Float32Array.from(all);
    },
    same: (value: unknown) => value,
  };
  const chain = [
    { map: { task: 'halves', range: 3, batch: 2, binary: true } },
    { task: 'gather', stream: true, binary: true },
    { task: 'same', binary: true },
  ];
  const run = await runWorkflow({ chain }, { tasks });
  const all = Float32Array.of(0, 0.5, 1);
  expect(run.callsOf('same').map(({ args, result }) => [args, result])).toStrictEqual([[[all], all]]);
  expect(run.result).toEqual([0, 0.5, 1]);
});

describe('a `when` condition on a binary result that is stored outside Redis', () => {
  const tasks = { train: (accuracy: number) => ({ model: Float32Array.of(1, 2), accuracy }), mark: () => 'ran' };
  const train = { task: 'train', args: [0.5], binary: true };

  test.each([
    { first: train, when: 'result.accuracy == 0.5 && !has(result.loss)' },
    { first: { map: { task: 'train', over: [0.5, 1], binary: true } }, when: 'result.exists(r, r.accuracy == 1)' },
  ])("can read the result's small fields: $when", async ({ first, when }) => {
    const run = await runWorkflow({ chain: [first, { task: 'mark', when }] }, { tasks });
    expect(run.result).toBe('ran');
  });

  test.each(['size(result.model) == 1', 'result.model == null', 'result.model[0] > 0'])(
    'fails instead of guessing if it reads a large field: %s',
    async (when) => {
      const run = await runWorkflow({ chain: [train, { task: 'mark', when }] }, { tasks });
      expect(JSON.stringify(run.failures)).toContain('which only tasks can read');
    },
  );
});
