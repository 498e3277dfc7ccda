import { decodeTaskId } from '#core/base/task-id.ts';
import { describe, expect, test } from 'vitest';
import { ran, seen } from './ended-run.ts';
import { RunWorld } from './run-world.ts';

const boom = { task: 'boom' };
const add = { task: 'add', args: [1] };
const goesOn = { onFailure: 'Continue' } as const;

describe('a step with `onFailure: Continue`', () => {
  test.each([
    {
      why: 'of a chord whose header failed, even if its body may also fail',
      element: { chord: { header: [boom], body: { task: 'never', ...goesOn } } },
    },
    { why: 'of a chord with an empty body', element: { chord: { header: [boom], body: { group: [] } } } },
    { why: 'of a task whose condition cannot be evaluated', element: { task: 'never', when: 'result.a.b > 1' } },
    {
      why: 'of a group whose condition cannot be evaluated',
      element: { group: [{ task: 'never' }], when: 'result.a.b > 1' },
    },
    {
      why: 'of a condition within a group that cannot be evaluated',
      element: { group: [{ chain: [], when: 'result.a.b > 1' }] },
    },
    { why: 'of a map that gets no list', element: { map: { task: 'never' } } },
    { why: 'of a nested map that gets no list', element: { chain: [{ map: { task: 'never' } }] } },
    { why: 'of a map of which one member failed', element: { map: { task: 'boom', over: [1] } } },
  ])('calls its errback and passes null to the next step after the failure $why', async ({ element }) => {
    const told = { linkError: [{ task: 'told' }], link: [{ task: 'linked' }] };
    const { root, calls, names, status } = await ran({ chain: [add, { ...element, ...goesOn, ...told }, add] });
    expect(root).toBe('Succeeded');
    expect(calls.at(-1)).toEqual(['add', [null, 1]]);
    expect(names.filter((name) => name === 'told')).toHaveLength(1);
    expect(names).not.toContain('linked');
    expect(names).not.toContain('never');
    expect(status.failed).toBe(1);
    expect(status.failures).toHaveLength(1);
  });
});

describe('the status message of a failed Workflow', () => {
  test.each([
    {
      why: 'of a map that got no list',
      spec: { chain: [add, { map: { task: 'add' } }] },
      says: 'spec.chain[1] failed with NotAList: ',
      failed: 1,
    },
    {
      why: 'of a group whose condition cannot be evaluated',
      spec: { chain: [add, { group: [add], when: 'result.x' }] },
      says: 'spec.chain[1] failed with ConditionFailed: ',
      failed: 1,
    },
    {
      why: 'that ended the run, not an earlier one that was tolerated',
      spec: { chain: [{ ...boom, ...goesOn }, boom] },
      says: 'spec.chain[1]: task boom failed with ValueError: no; 2 tasks failed in all',
      failed: 2,
    },
    {
      why: 'of a map, with its path only once',
      spec: { chain: [add, { map: { task: 'add' } }] },
      says: 'spec.chain[1] failed with NotAList: the input of the map is not a list',
      failed: 1,
    },
    {
      why: 'or counts the steps whose condition was false',
      spec: { chain: [add, { ...add, when: 'false' }, add] },
      says: '2 of 3 tasks succeeded, 1 passed over',
      failed: 0,
    },
    {
      why: 'with the number of failed tasks, if the run continued',
      spec: { chain: [{ ...boom, ...goesOn }, add] },
      says: '1 of 2 tasks succeeded',
      failed: 1,
    },
    {
      why: 'of a condition within a map, with its item',
      spec: { map: { over: [[1], 2], each: { chain: [{ chain: [add], when: 'result[0] > 0' }] } } },
      says: 'spec.map.each.chain[0] for item 1 failed with ConditionFailed: ',
      failed: 1,
    },
  ])('names the step and the cause for the failure $why', async ({ spec, says, failed }) => {
    const { message, status } = await ran(spec);
    expect(message).toContain(says);
    expect(status.failed).toBe(failed);
  });
});

describe('an errback', () => {
  test('of a chain gets the error that failed the chain, not an earlier error that `onFailure: Continue` tolerated', async () => {
    const chain = [
      { task: 'boom', args: ['first'], ...goesOn },
      { task: 'boom', args: ['second'] },
    ];
    const { calls } = await ran({ chain: [{ chain, linkError: [{ task: 'told' }] }] });
    expect(calls.at(-1)).toMatchObject([
      'told',
      [{ task: 'boom', args: [null, 'second'] }, { exc_type: 'ValueError' }, null],
    ]);
  });

  test('is called for a map item that cannot be unpacked into arguments', async () => {
    const world = new RunWorld();
    const each = { task: 'add', linkError: [{ task: 'each' }] };
    const spec = { chain: [{ task: 'list' }, { map: { each, unpack: true }, linkError: [{ task: 'all' }] }] };
    const driver = await world.begin(await world.engine(), spec);
    await world.succeed(world.take(), [[1], 5]);
    await world.workAll();
    const { root, calls, error } = await seen(world, driver);
    expect([root, error]).toEqual(['Failed', undefined]);
    const failure = { exc_type: 'NotAList' };
    expect(calls.slice(2)).toMatchObject([
      ['each', [{ task: 'add' }, failure, null]],
      ['all', [{ task: 'add' }, failure, null]],
    ]);
  });

  test('is called for a map that was cancelled before its items were known', async () => {
    const world = new RunWorld();
    const spec = { chain: [{ task: 'list' }, { map: { task: 'never' }, linkError: [{ task: 'told' }] }] };
    const driver = await world.begin(await world.engine(), spec);
    const running = world.take();
    driver.configure({ ...world.settings, cancel: true });
    await world.succeed(running, [1, 2]);
    await world.workAll();
    const { root, stage, calls, error } = await seen(world, driver);
    expect([root, stage, error]).toEqual(['Cancelled', 'Ended', undefined]);
    expect(calls.at(-1)).toMatchObject(['told', [{ task: 'arpeggio.map' }, { exc_type: 'TaskRevokedError' }, null]]);
  });
});

describe('a step that fails although none of its tasks has failed', () => {
  test.each([
    { why: 'a map without a list', element: { map: { task: 'add' } } },
    { why: 'a group whose condition cannot be evaluated', element: { group: [{ task: 'add' }], when: 'result.x' } },
  ])('is listed by its own id among the failures that the `finally` task receives: $why', async ({ element }) => {
    const { calls } = await ran({ chain: [{ task: 'add', args: [1] }, element], finally: [{ task: 'clean' }] });
    const [, [outcome]] = calls.at(-1) as [string, [{ failed: string[] }]];
    expect(outcome.failed.map((id) => decodeTaskId(id))).toMatchObject([{ step: 2, member: 0, round: 0 }]);
  });
});
