import { describe, expect, test } from 'vitest';
import { findTasks } from '#core/queues/contents/find-tasks.ts';
import { memberAndPassOf } from '#core/runs/workflow/status/item-path.ts';
import { ComposedRun } from './composed-run.ts';
import { ran } from './ended-run.ts';

const plusOne = { task: 'add', args: [1] };
const noWait = { backoff: '0s' };

describe('a `repeat` loop', () => {
  test('gives each iteration the result of the previous one, until its `until` condition is true', async () => {
    const { stored, calls, status } = await ran({
      chain: [
        { task: 'first', args: [10] },
        { name: 'loop', repeat: { body: plusOne, until: 'result >= 13', maxTimes: 20 } },
        { task: 'last', args: [{ $result: 'loop' }] },
      ],
    });
    expect(calls.slice(1)).toEqual([
      ['add', [10, 1]],
      ['add', [11, 1]],
      ['add', [12, 1]],
      ['last', [13, 13]],
    ]);
    expect([stored?.result, status.progress]).toEqual([26, '3/3']);
    expect(status.steps).toMatchObject([
      { task: 'first' },
      { name: 'loop', state: 'Succeeded', pass: 3, maxPasses: 20 },
      { task: 'add', state: 'Succeeded' },
      { task: 'last' },
    ]);
  });

  test.each([
    { why: 'a loop without until runs maxTimes times', repeat: {}, end: { root: 'Succeeded', stored: { result: 3 } } },
    { why: 'until may become true in the last pass', repeat: { until: 'result == 3' }, end: { root: 'Succeeded' } },
    {
      why: 'a loop fails if until stays false',
      repeat: { until: 'false' },
      end: { root: 'Failed', status: { failures: [{ type: 'TooManyRepeats', path: 'spec' }] } },
    },
    {
      why: 'a loop fails if until cannot be evaluated',
      repeat: { until: 'result.loss < 1' },
      end: { names: ['add'], status: { failures: [{ type: 'ConditionFailed' }] } },
    },
    {
      why: 'a failed pass ends the loop',
      repeat: { body: { task: 'boom' } },
      end: { names: ['boom'], status: { failures: [{ type: 'ValueError', pass: 1 }] } },
    },
    {
      why: 'a body whose condition is false passes its input on',
      repeat: { body: { ...plusOne, when: 'false' } },
      end: { names: [], root: 'Succeeded' },
    },
  ])(
    'ends when its `until` condition is true, it has run `maxTimes` times or something fails: $why',
    async ({ repeat, end }) => {
      expect(await ran({ repeat: { body: plusOne, maxTimes: 3, ...repeat } })).toMatchObject(end);
    },
  );

  test('lets its `until` condition and later steps read the results of its last iteration by name', async () => {
    const body = { chain: [{ ...plusOne, name: 'inner' }, plusOne] };
    const { calls } = await ran({
      chain: [
        { repeat: { body, until: 'steps.inner.result > 4', maxTimes: 9 } },
        { task: 'last', immutable: true, when: 'steps.inner.result == 5', args: [{ $result: 'inner' }] },
      ],
    });
    expect(calls.at(-1)).toEqual(['last', [5]]);
  });

  test('runs separately for each item of a map, and may contain a map whose length changes between iterations', async () => {
    const perItem = await ran({
      map: { over: [0, 2], each: { repeat: { body: plusOne, until: 'result >= 3', maxTimes: 5 } } },
    });
    expect([perItem.stored?.result, perItem.names.length]).toEqual([[3, 3], 4]);

    const run = await ComposedRun.begin({
      repeat: { body: { chain: [{ task: 'list' }, { map: plusOne }] }, maxTimes: 2 },
    });
    for (const list of [[1], [1, 2, 3]]) {
      await run.succeed(list);
      for (const item of list) await run.succeed(item + 1);
    }
    expect(await run.seen()).toMatchObject({ stored: { result: [2, 3, 4] }, status: { progress: '4/4' } });
  });

  test('pauses between iterations, and ends at once if it is cancelled during the pause', async () => {
    const run = await ComposedRun.begin({ repeat: { body: plusOne, maxTimes: 3, pause: '10s' } });
    await run.succeed(1);
    await run.world.clock.advance(9_990);
    expect(run.world.waiting).toEqual([]);
    expect((await run.seen()).status.steps?.[0]).toMatchObject({
      state: 'Scheduled',
      pass: 1,
      dueAt: expect.any(String) as string,
    });
    await run.world.clock.advance(30);
    await run.succeed(2);
    await run.configure({ cancel: true });
    expect(await run.seen()).toMatchObject({ root: 'Cancelled', stage: 'Ended' });
    await run.configure({ cancel: false, retryFailed: 1 });
    await run.world.clock.advance(10_100);
    expect(run.world.take().args).toEqual([2, 1]);
  });

  test("gives each iteration its own task id, while the stored state and the Workflow's status do not grow", async () => {
    const run = await ComposedRun.begin({ repeat: { body: { chain: [plusOne, plusOne] }, maxTimes: 300 } });
    const ids = new Set<string>();
    const sizes = async (passes: number) => {
      for (let i = 0; i < passes * 2; i += 1) ids.add((await run.succeed(i)).id);
      const { kept, slots, maps } = await run.stored();
      const { status } = await run.seen();
      return [
        kept.size,
        run.driver.run.remembered.kept.size,
        slots.length,
        maps.size,
        status.steps?.length,
        status.total,
      ];
    };
    const early = await sizes(3);
    expect(await sizes(250)).toEqual(early);
    expect(ids.size).toBe(506);
  });

  test("shows only the tasks of its latest iteration in the operator's API, unless a selector asks for other iterations", async () => {
    const run = await ComposedRun.begin({ repeat: { body: { map: { ...plusOne, range: 2 } }, maxTimes: 5 } });
    for (const result of [1, 2, 3, 4]) await run.succeed(result);
    const { identity, view } = run.driver.run;
    const listed = (...values: string[]) => {
      const wanted = values.length === 0 ? [] : [{ key: 'pass', operator: 'In' as const, values }];
      const { tasks } = findTasks(
        { namespace: 'n', workflow: 'w', identity, view },
        { wanted, failedFirst: false, limit: 99, after: undefined },
      );
      return tasks.map(({ step, member }) => memberAndPassOf(view, { step: step.index, member }));
    };
    expect(listed()).toEqual([
      { member: 0, pass: 3 },
      { member: 1, pass: 3 },
    ]);
    expect(listed('1', '4')).toEqual([
      { member: 0, pass: 1 },
      { member: 1, pass: 1 },
    ]);
  });

  test('resumes within the failed iteration after `retryFailed`', async () => {
    const run = await ComposedRun.begin({ repeat: { body: { chain: [{ task: 'a' }, { task: 'b' }] }, maxTimes: 2 } });
    for (const result of [1, 2, 3]) await run.succeed(result);
    await run.fail();
    await run.configure({ retryFailed: 1 });
    expect(await run.succeed(4)).toMatchObject({ task: 'b', args: [3] });
    expect((await run.seen()).stored?.result).toBe(4);
  });

  test("starts no further iteration while its run is suspended, and ends at the run's deadline", async () => {
    const run = await ComposedRun.begin({ repeat: { body: plusOne, maxTimes: 9 } });
    await run.configure({ suspended: true, deadlineMs: 1_000 });
    await run.succeed(1);
    await run.world.clock.advance(1_100);
    expect(await run.seen()).toMatchObject({ names: ['add'], status: { state: 'DeadlineExceeded' } });
  });

  test('reuses a cached result across iterations that make identical calls', async () => {
    const { names, stored } = await ran({
      repeat: { body: { ...plusOne, immutable: true, cache: { ttl: '1h' } }, maxTimes: 3 },
    });
    expect([names, stored?.result]).toEqual([['add'], 1]);
  });

  test.each([
    { fault: 'restart', args: [3, 1] },
    { fault: 'loseRedis', args: [3, 1] },
    { fault: 'loseAll', args: [1] },
  ] as const)(
    'still reaches its result after an operator restart or a Redis data loss (fault: $fault, arguments of the next call: $args)',
    async ({ fault, args }) => {
      const run = await ComposedRun.begin({ repeat: { body: plusOne, until: 'result >= 5', maxTimes: 9 } });
      for (const result of [1, 2, 3]) await run.succeed(result);
      await run[fault]();
      await run.world.workAll();
      expect([run.world.called[3]?.[1], (await run.seen()).stored?.result]).toEqual([args, 5]);
    },
  );
});

describe('`retry` on a step that has several tasks, such as a chain', () => {
  test('the whole step starts again with its original input after the backoff', async () => {
    const run = await ComposedRun.begin({
      chain: [{ task: 'first' }, { chain: [{ task: 'a' }, { task: 'b' }], retry: { backoff: '5s', jitter: false } }],
    });
    for (const result of [7, 8]) await run.succeed(result);
    await run.fail();
    await run.world.clock.advance(4_990);
    expect(run.world.waiting).toEqual([]);
    expect((await run.seen()).status.steps?.[1]).toMatchObject({ state: 'Scheduled', lastError: 'ValueError: no' });
    await run.world.clock.advance(30);
    expect(await run.succeed(9)).toMatchObject({ task: 'a', args: [7] });
    await run.succeed(10);
    expect(await run.seen()).toMatchObject({
      stored: { result: 10 },
      status: { failed: 0, failures: [], progress: '3/3' },
    });
  });

  test.each([
    { retry: { maxRetries: 2 }, attempts: 3 },
    { retry: { maxRetries: 0 }, attempts: 1 },
    { retry: { for: ['KeyError'] }, attempts: 1 },
    { retry: { for: ['ValueError'], when: 'attempt < 1' }, attempts: 2 },
  ])(
    'a whole Workflow with the policy $retry gets $attempts attempts, and its errback and `finally` tasks run once',
    async ({ retry, attempts }) => {
      const { names, status, calls } = await ran({
        chain: [
          { task: 'a', name: 'a', args: [4] },
          { task: 'boom', linkError: [{ task: 'inner' }] },
        ],
        retry: { ...noWait, ...retry },
        linkError: [{ task: 'outer' }],
        finally: [{ task: 'clean', args: [{ $result: 'a' }] }],
      });
      expect(names).toEqual([
        ...Array.from({ length: attempts }, () => ['a', 'boom', 'inner']).flat(),
        'outer',
        'clean',
      ]);
      expect(status.failures).toMatchObject([{ type: 'ValueError', path: 'spec.chain[1]', pass: attempts }]);
      expect(calls.at(-1)?.[1]).toEqual([
        { state: 'Failed', reason: 'Failed', failed: [status.failures?.[0]?.taskId] },
        4,
      ]);
    },
  );

  test('a new attempt begins after the old tasks have stopped, and ignores their late results', async () => {
    const run = await ComposedRun.begin({ group: [{ task: 'a' }, { task: 'b' }], maxFailures: 0, retry: noWait });
    const { world } = run;
    const a = world.take();
    const b = world.take();
    await world.fail(a);
    expect([world.waiting, [...world.revoked]]).toEqual([[], [b.id]]);
    await world.revoke(b);
    await world.succeed(b, 'late');
    for (const result of [1, 2]) await run.succeed(result);
    expect((await run.seen()).stored?.result).toEqual([1, 2]);
  });

  test('`onFailure` and `maxFailures` apply to the step only after its last retry has failed', async () => {
    const failing = { chain: [{ task: 'boom' }], retry: { ...noWait, maxRetries: 1 } };
    const { stored, names } = await ran({
      group: [failing, { ...failing, onFailure: 'Continue' }, plusOne],
      maxFailures: 1,
    });
    expect([stored?.result, names.length]).toEqual([[null, null, 1], 5]);
  });

  test('a cancelled attempt is not retried', async () => {
    const run = await ComposedRun.begin({ chain: [plusOne], retry: noWait });
    const taken = run.world.take();
    await run.configure({ cancel: true });
    await run.world.fail(taken);
    expect(await run.seen()).toMatchObject({ stage: 'Ended', names: ['add'] });
  });
});

describe('the `finally` task of a step', () => {
  const clean = { finally: [{ task: 'clean' }] };

  test('runs once for each attempt of the step, before the next attempt and before the next step', async () => {
    const run = await ComposedRun.begin({
      group: [
        { name: 'one', chain: [{ task: 'a' }], retry: noWait, ...clean },
        { task: 'after', dependsOn: ['one'] },
      ],
    });
    const { id } = await run.fail();
    expect(await run.succeed(0)).toMatchObject({ task: 'clean', args: [{ state: 'Failed', failed: [id] }] });
    await run.succeed(5);
    expect(run.world.waiting).toHaveLength(1);
    expect(await run.fail()).toMatchObject({ task: 'clean', args: [{ state: 'Succeeded', failed: [] }] });
    expect(await run.succeed(6)).toMatchObject({ task: 'after', args: [5] });
    expect(await run.seen()).toMatchObject({ root: 'Succeeded', status: { failedHandler: 'clean' } });
  });

  test('runs after the errbacks within that step have ended', async () => {
    const run = await ComposedRun.begin({
      chain: [{ chain: [{ task: 'a', linkError: [{ task: 'alert' }] }], ...clean }],
    });
    await run.fail();
    expect(run.world.waiting).toHaveLength(1);
    await run.succeed(null);
    expect(run.world.take().task).toBe('clean');
  });

  test('must end before the group members that depend on that step start', async () => {
    const run = await ComposedRun.begin({
      group: [
        { name: 'one', task: 'a', ...clean },
        { task: 'after', dependsOn: ['one'] },
      ],
    });
    await run.succeed(1);
    expect(run.world.waiting).toHaveLength(1);
  });

  test('runs after a cancel if the step had begun, and again after `retryFailed`', async () => {
    const run = await ComposedRun.begin({
      map: { range: 3, maxParallel: 1, each: { chain: [{ task: 'a' }], ...clean } },
    });
    const taken = run.world.take();
    await run.configure({ cancel: true });
    await run.world.revoke(taken);
    await run.world.workAll();
    expect(await run.seen()).toMatchObject({
      stage: 'Ended',
      calls: [
        ['a', [0]],
        ['clean', [{ state: 'Cancelled' }]],
      ],
    });
    await run.configure({ cancel: false, retryFailed: 1 });
    await run.world.workAll();
    expect(run.world.calls.slice(2)).toEqual(['a', 'clean', 'a', 'clean', 'a', 'clean']);
  });

  test('does not run if the step was skipped or its condition was false', async () => {
    const { names } = await ran({
      chain: [{ task: 'a', when: 'false', ...clean }, { task: 'boom' }, { task: 'b', ...clean }],
    });
    expect(names).toEqual(['boom']);
  });
});
