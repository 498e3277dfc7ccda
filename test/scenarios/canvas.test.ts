import { describe, expect, test } from 'vitest';
import { rootIdOf } from '#core/runs/workflow/publish/message.ts';
import { summarise } from '#core/runs/workflow/status/summary.ts';
import { settle } from '../support/fixtures/manual-clock.ts';
import { RunWorld } from './run-world.ts';

/** Runs a spec to its end, tasks by name: `boom` fails, others give the sum of their numbers. */
async function ran(spec: object, world = new RunWorld()) {
  const driver = await world.begin(await world.engine(), spec);
  await world.workAll();
  const { evaluation, state } = driver.run.view;
  const [text] = await world.results.read([rootIdOf(driver.run.identity)]);
  const stored = text === undefined ? undefined : (JSON.parse(text) as { status: string; result: unknown });
  return { world, driver, state, root: evaluation.states[0], stage: evaluation.stage, stored, calls: world.called };
}

const boom = { task: 'boom' };

describe('a `map` step', () => {
  test.each([
    { why: 'runs over a list', map: { task: 'add', over: [1, 2, 3] }, want: [1, 2, 3] },
    { why: 'passes its own arguments after the item', map: { task: 'add', args: [10], over: [1, 2] }, want: [11, 12] },
    { why: 'runs over a range', map: { task: 'add', range: { start: 1, stop: 8, step: 3 } }, want: [1, 4, 7] },
    { why: 'runs over a plain count', map: { task: 'add', range: 3 }, want: [0, 1, 2] },
    { why: 'runs over an empty list', map: { task: 'add', over: [] }, want: [] },
    {
      why: 'unpacks each item into arguments',
      map: { task: 'add', over: [[1, 2], [], [3]], unpack: true },
      want: [3, 0, 3],
    },
    {
      why: 'runs a chain for each item',
      map: {
        each: {
          chain: [
            { task: 'add', args: [1] },
            { task: 'add', args: [100] },
          ],
        },
        over: [1, 2],
      },
      want: [102, 103],
    },
    {
      why: 'runs a group for each item',
      map: { each: { group: [{ task: 'add' }, { task: 'add', args: [1] }] }, over: [1, 2] },
      want: [
        [1, 2],
        [2, 3],
      ],
    },
  ])('returns the expected list of results when it $why', async ({ map, want }) => {
    const { root, stored } = await ran({ map });
    expect(root).toBe('Succeeded');
    expect(stored?.result).toEqual(want);
  });

  test('runs over the list that a task returned, and passes its results to the next task as a list', async () => {
    const world = new RunWorld();
    const driver = await world.begin(await world.engine(), {
      chain: [{ task: 'list' }, { map: { task: 'add', args: [1] } }, { task: 'add' }],
    });
    await world.succeed(world.take(), [1, 2, 3]);
    expect(world.waiting).toHaveLength(3);
    await world.workAll();
    expect(driver.run.view.evaluation.states[0]).toBe('Succeeded');
    expect(world.called.at(-1)).toEqual(['add', [[2, 3, 4]]]);
  });

  test('fails with an explanation if its input is not a list', async () => {
    const world = new RunWorld();
    const driver = await world.begin(await world.engine(), { chain: [{ task: 'x' }, { map: { task: 'add' } }] });
    await world.succeed(world.take(), 5);
    expect(driver.run.view.evaluation.states[0]).toBe('Failed');
    const [text] = await world.results.read([rootIdOf(driver.run.identity)]);
    expect(text).toContain('NotAList');
    expect(text).toContain('spec.chain[1]');
  });

  test('sends chunks to Celery’s built-in map task and flattens the returned lists', async () => {
    const world = new RunWorld();
    const driver = await world.begin(await world.engine(), { map: { task: 'add', range: 5, chunk: 2 } });
    expect(world.waiting).toHaveLength(3);
    const taken = [world.take(), world.take(), world.take()];
    expect(taken.map(({ task }) => task)).toEqual(['celery.map', 'celery.map', 'celery.map']);
    for (const [at, each] of taken.entries()) await world.succeed(each, at === 2 ? [4] : [at * 2, at * 2 + 1]);
    const [text] = await world.results.read([rootIdOf(driver.run.identity)]);
    expect((JSON.parse(text ?? '') as { result: unknown }).result).toEqual([0, 1, 2, 3, 4]);
  });

  test('calls the callbacks and errbacks of each item, and its own errback once', async () => {
    const { calls, root } = await ran({
      map: { each: { task: 'boom', linkError: [{ task: 'each' }] }, over: [1, 2] },
      linkError: [{ task: 'all' }],
    });
    expect(root).toBe('Failed');
    expect(calls.map(([task]) => task).sort()).toEqual(['all', 'boom', 'boom', 'each', 'each']);
  });
});

describe('a failed step with `onFailure: Continue`', () => {
  test('gives null in a list of results, has its errback called, and lets the run continue', async () => {
    const group = [
      { task: 'add', args: [1] },
      { ...boom, onFailure: 'Continue', linkError: [{ task: 'told' }] },
    ];
    const { root, calls } = await ran({ chain: [{ group }, { task: 'add' }] });
    expect(root).toBe('Succeeded');
    expect(calls).toContainEqual(['add', [[1, null]]]);
    expect(calls.map(([task]) => task)).toContain('told');
  });

  test('has null as its whole result if it consists of several tasks', async () => {
    const group = [boom, { task: 'add', args: [1] }];
    const { root, calls } = await ran({
      chain: [{ chain: [{ group }, { task: 'never' }], onFailure: 'Continue' }, { task: 'add' }],
    });
    expect(root).toBe('Succeeded');
    expect(calls.at(-1)).toEqual(['add', [null]]);
    expect(calls.map(([task]) => task)).not.toContain('never');
  });
});

describe('`when` conditions and references to the results of named steps', () => {
  test.each([
    { why: 'is true', first: 5, want: ['big', [5]] },
    { why: "is false, which passes the step's input on", first: 1, want: ['add', [1]] },
  ])(
    'a step with a `when` condition is run or skipped, and the chain continues, when the condition $why',
    async ({ first, want }) => {
      const big = { task: 'big', when: 'result > 3' };
      const { calls, root } = await ran({ chain: [{ task: 'add', args: [first] }, big, { task: 'add' }] });
      expect(root).toBe('Succeeded');
      expect(calls[1]).toEqual(want);
    },
  );

  test('a step whose condition is false gives null in a list of results', async () => {
    const group = [{ task: 'add', when: 'result > 3' }, { task: 'add' }];
    const { calls } = await ran({ chain: [{ task: 'add', args: [1] }, { group }, { task: 'add' }] });
    expect(calls.at(-1)).toEqual(['add', [[null, 1]]]);
  });

  test('a condition can read the results and states of named steps', async () => {
    const spec = {
      chain: [
        { task: 'add', args: [2], name: 'two' },
        { ...boom, name: 'b', onFailure: 'Continue' },
        { task: 'yes', when: "steps.two.result == 2 && steps.b.state == 'Failed'", immutable: true },
      ],
    };
    expect((await ran(spec)).calls.map(([task]) => task)).toEqual(['add', 'boom', 'yes']);
  });

  test('a condition that cannot be evaluated fails its step', async () => {
    const { root, stored } = await ran({
      chain: [
        { task: 'add', args: [1] },
        { task: 'x', when: 'result.a > 1' },
      ],
    });
    expect(root).toBe('Failed');
    expect(JSON.stringify(stored)).toContain('ConditionFailed');
  });

  test("a reference to a named step's result is substituted anywhere in a task's arguments", async () => {
    const { calls } = await ran({
      chain: [
        { task: 'add', args: [2], name: 'two' },
        { task: 'add', args: [3], immutable: true, name: 'three' },
        {
          task: 'add',
          args: [[{ $result: 'two' }], { $result: 'three' }],
          kwargs: { k: { $result: 'two' } },
          immutable: true,
        },
      ],
    });
    expect(calls.at(-1)).toEqual(['add', [[2], 3]]);
  });
});

describe('delays, retries and time limits in a Workflow', () => {
  test("the operator waits for exactly a step's countdown, also across a restart", async () => {
    const world = new RunWorld();
    const first = await world.engine();
    await world.begin(first, { task: 'add', args: [1], countdown: '60s' });
    expect(world.waiting).toHaveLength(0);
    await world.clock.advance(30_000);
    first.close();
    await world.begin(await world.engine(), { task: 'add', args: [1], countdown: '60s' });
    await world.clock.advance(29_900);
    expect(world.waiting).toHaveLength(0);
    await world.clock.advance(100);
    expect(world.waiting).toHaveLength(1);
  });

  test('a step with an eta in the past is sent at once', async () => {
    const world = new RunWorld();
    await world.begin(await world.engine(), { task: 'add', eta: '2020-01-01T00:00:00Z' });
    expect(world.waiting).toHaveLength(1);
  });

  test('a failed task is retried after its backoff, up to `maxRetries` times', async () => {
    const world = new RunWorld();
    const retry = { maxRetries: 2, backoff: '10s', jitter: false };
    const driver = await world.begin(await world.engine(), { ...boom, retry });
    await world.fail(world.take());
    await world.clock.advance(9_900);
    expect(world.waiting).toHaveLength(0);
    await world.clock.advance(100);
    await world.fail(world.take());
    await world.clock.advance(20_000);
    await world.fail(world.take());
    await settle();
    expect(driver.run.view.evaluation).toMatchObject({ stage: 'Ended', states: ['Failed'] });
  });

  test('a task is retried only for the exceptions that `retry.for` names', async () => {
    const world = new RunWorld();
    const driver = await world.begin(await world.engine(), { ...boom, retry: { for: ['TimeoutError'] } });
    await world.fail(world.take(), 'ValueError');
    expect(driver.run.view.evaluation.states[0]).toBe('Failed');
  });

  test('a run whose deadline passes fails, and its `finally` task receives the reason DeadlineExceeded', async () => {
    const world = new RunWorld();
    world.settings = { ...world.settings, deadlineMs: 60_000 };
    const spec = { chain: [{ task: 'add' }, { task: 'add' }], finally: [{ task: 'clean' }] };
    const driver = await world.begin(await world.engine(), spec);
    await world.clock.advance(60_000);
    await settle();
    expect(world.take()).toMatchObject({ task: 'clean', args: [{ state: 'Failed', reason: 'DeadlineExceeded' }] });
    expect(driver.run.view.evaluation.stage).toBe('Finalizing');
  });

  test('the time that a run waited before its start counts towards its deadline', async () => {
    const world = new RunWorld();
    world.settings = { ...world.settings, deadlineMs: 60_000, waitedMs: 45_000 };
    const driver = await world.begin(await world.engine(), { task: 'add' });
    await world.clock.advance(14_000);
    await settle();
    expect(driver.run.view.state.cancelled).toBe('');
    await world.clock.advance(1_000);
    await settle();
    expect(driver.run.view.state.cancelled).toBe('DeadlineExceeded');
  });

  test('when `waitLimit` passes, the step fails and its message is removed from the queue, unless a worker has taken the message', async () => {
    const world = new RunWorld();
    const group = [
      { task: 'add', args: [1], waitLimit: '10s' },
      { task: 'add', args: [2], waitLimit: '10s' },
    ];
    const driver = await world.begin(await world.engine(), { group });
    const claimed = world.take();
    await world.clock.advance(10_000);
    await world.succeed(claimed, 1);
    expect(driver.run.view.evaluation.states).toEqual(['Failed', 'Succeeded', 'Failed']);
  });
});

describe('cancelling a run', () => {
  const spec = { chain: [{ group: [{ task: 'a' }, { task: 'b' }] }, { task: 'c' }], finally: [{ task: 'clean' }] };

  test('removes its queued tasks, asks running tasks to stop, and reports tasks that do not stop', async () => {
    const world = new RunWorld();
    const driver = await world.begin(await world.engine(), spec);
    const running = world.take();
    driver.configure({ ...world.settings, cancel: true });
    await settle();
    expect(world.waiting).toHaveLength(0);
    expect([...world.revoked]).toEqual([running.id]);
    expect(driver.run.view.evaluation.stage).toBe('Running');
    await world.clock.advance(31_000);
    expect(world.take().task).toBe('clean');
    expect(driver.run.view.evaluation.states[0]).toBe('Cancelled');
  });

  test('ends the run at once if its tasks stop in time', async () => {
    const world = new RunWorld();
    const driver = await world.begin(await world.engine(), spec);
    const running = world.take();
    driver.configure({ ...world.settings, cancel: true });
    await settle();
    await world.revoke(running);
    expect(world.take().task).toBe('clean');
  });
});

describe("a Workflow's `suspend` and `maxParallel`", () => {
  test('a suspended run sends nothing, and sends all due tasks when it is resumed', async () => {
    const world = new RunWorld();
    world.settings = { ...world.settings, suspended: true };
    const driver = await world.begin(await world.engine(), { group: [{ task: 'a' }, { task: 'b' }] });
    expect(world.waiting).toHaveLength(0);
    driver.configure({ ...world.settings, suspended: false });
    await settle();
    expect(world.waiting).toHaveLength(2);
  });

  test('a cancel overrides a suspension, so the `finally` tasks still run', async () => {
    const world = new RunWorld();
    world.settings = { ...world.settings, suspended: true };
    const driver = await world.begin(await world.engine(), { task: 'a', finally: [{ task: 'clean' }] });
    driver.configure({ ...world.settings, cancel: true });
    await settle();
    expect(world.take().task).toBe('clean');
  });

  test('no more than `maxParallel` tasks are queued or running at once', async () => {
    const world = new RunWorld();
    world.settings = { ...world.settings, maxParallel: 2 };
    await world.begin(await world.engine(), { map: { task: 'add', range: 5 } });
    expect(world.waiting).toHaveLength(2);
    await world.succeed(world.take(), 1);
    expect(world.waiting).toHaveLength(2);
  });
});

describe('when a run has more due tasks than workers can take, the operator', () => {
  test('keeps few messages in the queue, holds the other tasks back, and sends more as tasks end', async () => {
    const world = new RunWorld();
    world.slots = 2;
    const driver = await world.begin(await world.engine(), { map: { task: 'add', range: 100 } });
    expect(world.waiting.length).toBeLessThanOrEqual(2 * 2 + 16 + 2);
    const { uid, run48 } = driver.run.key;
    expect(world.store.held(uid, run48, 'q')).toBe(100 - world.waiting.length);
    await world.workAll();
    expect(driver.run.view.evaluation.states[0]).toBe('Succeeded');
    expect(world.store.held(uid, run48, 'q')).toBe(0);
  });

  test('does not make a small run or high-priority tasks wait behind all tasks of the large run', async () => {
    const world = new RunWorld();
    world.slots = 2;
    const engine = await world.engine();
    await world.begin(engine, { map: { task: 'wide', range: 300 } });
    await world.begin(engine, { task: 'small' }, 'bbbbbbbb-bbbb-4000-8000-000000000000');
    const urgent = {
      group: [
        { task: 'low', priority: 0 },
        { task: 'urgent', priority: 9 },
      ],
    };
    await world.begin(engine, urgent, 'cccccccc-bbbb-4000-8000-000000000000');
    for (let i = 0; i < 120; i += 1) await world.succeed(world.take(), 1);
    const calls = [...world.calls];
    expect(calls.indexOf('small')).toBeLessThan(40);
    expect(calls.indexOf('urgent')).toBeLessThan(40);
    expect(calls).not.toContain('low');
    await world.workAll(5_000);
    expect(world.calls.filter((task) => task === 'wide')).toHaveLength(300);
  });
});

describe('a task that no worker runs in time', () => {
  test.each([
    { why: 'waitLimit', given: { waitLimit: '10s' }, want: 'WaitLimitExceeded' },
    { why: 'expires', given: { expires: '10s' }, want: 'Expired' },
  ])(
    'fails when its `$why` time has passed, even if the operator has not yet put it into the queue',
    async ({ given, want }) => {
      const world = new RunWorld();
      world.slots = 2;
      const driver = await world.begin(await world.engine(), { map: { task: 'add', range: 100, ...given } });
      const held = 100 - world.waiting.length;
      expect(held).toBeGreaterThan(50);
      await world.clock.advance(10_000);
      const { failures, failed } = summarise(driver.run.identity, driver.run.view, new Map());
      expect([failed, failures[0]?.type, world.waiting.length]).toEqual([100, want, 0]);
    },
  );

  const spec = { chain: [{ task: 'add', expires: '10s' }, { task: 'never' }] };

  test('fails as expired if the operator removes it from the queue at its expiry', async () => {
    const world = new RunWorld();
    const expired: string[] = [];
    const driver = await world.begin(await world.engine({ onExpired: ({ queue }) => expired.push(queue) }), spec);
    await world.clock.advance(10_000);
    expect(world.waiting).toHaveLength(0);
    expect(expired).toEqual(['q']);
    expect(summarise(driver.run.identity, driver.run.view, new Map()).failures).toMatchObject([{ type: 'Expired' }]);
    expect(driver.run.view.evaluation.states[0]).toBe('Failed');
  });

  test.each([
    { why: 'waited too long', given: { waitLimit: '10s' }, want: 'WaitLimitExceeded' },
    { why: 'expired', given: { expires: '10s' }, want: 'Expired' },
  ])(
    "has its failure stored in the result backend if it is the run's only task and has $why",
    async ({ given, want }) => {
      const world = new RunWorld();
      const driver = await world.begin(await world.engine(), { task: 'add', ...given });
      await world.clock.advance(10_000);
      const [text] = await world.results.read([rootIdOf(driver.run.identity)]);
      expect(JSON.parse(text ?? '{}')).toMatchObject({ status: 'FAILURE', result: { exc_type: want } });
    },
  );

  test('fails as expired if a worker finds that it has expired', async () => {
    const world = new RunWorld();
    const driver = await world.begin(await world.engine(), spec);
    await world.revoke(world.take(), 'expired');
    expect(summarise(driver.run.identity, driver.run.view, new Map()).failures).toMatchObject([{ type: 'Expired' }]);
  });

  test('ends the run as Cancelled, with a TaskRevokedError in the status, if somebody revoked it', async () => {
    const world = new RunWorld();
    const driver = await world.begin(await world.engine(), spec);
    await world.revoke(world.take(), 'revoked');
    await world.clock.advance(4_000);
    const { failures, failed } = summarise(driver.run.identity, driver.run.view, new Map());
    expect([failures[0]?.type, failed, driver.run.view.evaluation.states[0]]).toEqual([
      'TaskRevokedError',
      0,
      'Cancelled',
    ]);
  });
});
