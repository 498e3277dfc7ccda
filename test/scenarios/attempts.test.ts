import { describe, expect, test } from 'vitest';
import { nullText } from '#core/base/json-text.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import { seen } from './ended-run.ts';
import { RunWorld, type Taken } from './run-world.ts';

async function begun(spec: object, world = new RunWorld()) {
  return { world, driver: await world.begin(await world.engine(), spec) };
}

/** The worker of a task is gone, and with it the message: two sweeps see that. */
async function lose(world: RunWorld, { id }: Taken): Promise<void> {
  world.taken.delete(id);
  await world.clock.advance(12_000);
}

/** Queues that were asked for, in order of their calls. */
function queuesAsked(world: RunWorld): string[] {
  const asked: string[] = [];
  const { router } = world;
  world.router = (task, queue) => {
    asked.push(queue ?? 'usual');
    return router(task, queue);
  };
  return asked;
}

describe("retries of a Workflow's task that fails, loses its worker or waits too long", () => {
  test('are limited separately for each of these causes, and switch to the fallback queue (`escalateTo`) only after a failure', async () => {
    const world = new RunWorld();
    const asked = queuesAsked(world);
    const retry = { maxRetries: 2, backoff: '1s', jitter: false, escalateTo: 'large' };
    const { driver } = await begun({ task: 'a', retry, waitLimit: '60s' }, world);
    await lose(world, world.take());
    expect(asked.at(-1)).toBe('usual');
    await world.fail(world.take());
    await world.clock.advance(1_000);
    expect(asked.at(-1)).toBe('large');
    await lose(world, world.take());
    expect(asked.at(-1)).toBe('large');
    await world.clock.advance(60_000);
    await world.clock.advance(2_000);
    const last = world.take();
    await world.fail(last, 'KeyError');
    const { root, names, status } = await seen(world, driver);
    expect([root, names]).toEqual(['Failed', ['a', 'a', 'a', 'a']]);
    expect(status.failures).toMatchObject([{ type: 'KeyError', taskId: last.id }]);
  });

  test('follow the retry policy of the queue if the step has none', async () => {
    const world = new RunWorld();
    const { router } = world;
    const retry = { maxRetries: 1, backoffMs: 1_000, maxBackoffMs: 1_000, jitter: false, onLost: 'Retry' } as const;
    world.router = (task, queue) => ({ ...router(task, queue), retry });
    const { driver } = await begun({ group: [{ task: 'a' }, { task: 'b', retry: { maxRetries: 0 } }] }, world);
    await world.fail(world.take());
    await world.fail(world.take());
    await world.clock.advance(1_000);
    await world.fail(world.take());
    await world.clock.advance(5_000);
    expect((await seen(world, driver)).names.toSorted()).toEqual(['a', 'a', 'b']);
  });

  test('each have their own task id', async () => {
    const retry = { maxRetries: 2, backoff: '1s', jitter: false };
    const { world } = await begun({ task: 'a', retry });
    const ids = new Set<string>();
    for (let i = 0; i < 3; i += 1) {
      const taken = world.take();
      ids.add(taken.id);
      await (i === 1 ? lose(world, taken) : world.fail(taken));
      await world.clock.advance(4_000);
    }
    expect(ids.size).toBe(3);
  });

  test('happen after a failure but not after the loss of a worker, if `onLost: Fail` is set', async () => {
    const retry = { maxRetries: 1, backoff: '1s', jitter: false, onLost: 'Fail' };
    const { world, driver } = await begun({ task: 'a', retry });
    await world.fail(world.take());
    await world.clock.advance(1_000);
    await lose(world, world.take());
    const { root, status } = await seen(world, driver);
    expect(root).toBe('Failed');
    expect(status.failures).toMatchObject([{ type: 'WorkerLost' }]);
  });

  test('leave the step with a null result once they are used up, if `onFailure: Continue` is set', async () => {
    const retry = { maxRetries: 1, backoff: '1s', jitter: false };
    const { world, driver } = await begun({ group: [{ task: 'boom', retry, onFailure: 'Continue' }] });
    await world.workAll();
    await world.clock.advance(1_000);
    await world.workAll();
    const { names, stored } = await seen(world, driver);
    expect([names, stored?.result]).toEqual([['boom', 'boom'], [null]]);
  });
});

test.for([
  ['a task', { task: 'a' }],
  ['a map', { map: { task: 'a', over: [1, 2] } }],
] as const)(
  'the status of %s that has succeeded still says that the process of an earlier attempt was killed for memory',
  async ([, spec]) => {
    const lastErrorAfter = async (cause: string) => {
      const { world, driver } = await begun(spec);
      await world.fail(world.take(), 'WorkerLostError', `Worker exited prematurely: ${cause} Job: 3.`);
      await world.clock.advance(60_000);
      await world.workAll();
      const [row] = (await seen(world, driver)).status.steps ?? [];
      return [row?.state, row?.lastError];
    };
    expect(await lastErrorAfter('out of memory (limit 1Gi), signal 9 (SIGKILL)')).toEqual([
      'Succeeded',
      'WorkerLostError: out of memory (limit 1Gi)',
    ]);
    expect(await lastErrorAfter('exitcode 1')).toEqual(['Succeeded', undefined]);
  },
);

describe('the status of a Workflow whose next task has not run yet', () => {
  test('shows when a retry is due, how the last attempt ended, and what the run waits for', async () => {
    const { world, driver } = await begun({ task: 'a', retry: { backoff: '60s', jitter: false } });
    await world.fail(world.take());
    const dueAt = new Date(world.clock.nowMs() + 60_000).toISOString();
    const waiting = await seen(world, driver);
    expect(waiting.status.steps).toMatchObject([
      { state: 'Scheduled', attempt: 1, dueAt, lastError: 'ValueError: no' },
    ]);
    expect(waiting.message).toBe(
      `0 of 1 tasks done; spec: task a failed with ValueError: no, and will be retried at ${dueAt} (attempt 2)`,
    );
    await world.clock.advance(60_000);
    world.take();
    const [again] = (await seen(world, driver)).status.steps ?? [];
    expect(again).not.toHaveProperty('dueAt');
    expect(again).not.toHaveProperty('lastError');
  });

  test("shows the due time and no error during a task's countdown", async () => {
    const { world, driver } = await begun({ task: 'a', countdown: '10s' });
    const [row] = (await seen(world, driver)).status.steps ?? [];
    expect(row).toMatchObject({ dueAt: new Date(world.clock.nowMs() + 10_000).toISOString() });
    expect(row).not.toHaveProperty('lastError');
  });

  test('names the callback or `finally` task that must finish before the run can end', async () => {
    const spec = { task: 'a', link: [{ task: 'told' }, { task: 'noted' }], finally: [{ task: 'clean' }] };
    const { world, driver } = await begun(spec);
    await world.succeed(world.take(), 1);
    expect((await seen(world, driver)).message).toBe(
      '1 of 1 tasks succeeded; waiting for spec.link[0]: task told, Queued and 1 more',
    );
    for (let i = 0; i < 2; i += 1) await world.succeed(world.take(), 1);
    expect((await seen(world, driver)).message).toContain('; waiting for spec.finally[0]: task clean, Queued');
  });
});

describe('a success that arrives late, from an earlier attempt of a retried task,', () => {
  test('is accepted, and the newer attempt is removed from its queue', async () => {
    const { world, driver } = await begun({ chain: [{ task: 'a' }, { task: 'b' }] });
    const first = world.take();
    await lose(world, first);
    expect(world.waiting).toHaveLength(1);
    await world.succeed(first, 7);
    expect(world.waiting).toHaveLength(1);
    expect(world.take()).toMatchObject({ task: 'b', args: [7] });
    expect((await seen(world, driver)).error).toBeUndefined();
  });

  test('is accepted, and a newer attempt that is running is asked to stop', async () => {
    const { world } = await begun({ chain: [{ task: 'a' }, { task: 'b' }] });
    const first = world.take();
    await lose(world, first);
    const second = world.take();
    await world.succeed(first, 7);
    expect([...world.revoked]).toEqual([second.id]);
    await world.succeed(second, 8);
    expect(world.take()).toMatchObject({ task: 'b', args: [7] });
  });

  test('is accepted during the backoff, and the next attempt is never sent', async () => {
    const retry = { backoff: '60s', jitter: false };
    const { world, driver } = await begun({ task: 'a', retry });
    const first = world.take();
    await world.fail(first);
    await world.succeed(first, 7);
    await world.clock.advance(120_000);
    const { root, names } = await seen(world, driver);
    expect([root, names]).toEqual(['Succeeded', ['a']]);
  });
});

describe('size limits for task results', () => {
  const megabyte = 'x'.repeat(1024 * 1024 - 2);

  test('a result of 1 MiB is passed on, and one byte more fails the step with advice on what to change', async () => {
    const { world, driver } = await begun({
      chain: [{ task: 'a' }, { task: 'b', onFailure: 'Continue' }, { task: 'c' }],
    });
    await world.succeed(world.take(), megabyte);
    const second = world.take();
    expect(second.args[0]).toHaveLength(megabyte.length);
    await world.succeed(second, `${megabyte}x`);
    expect(world.take()).toMatchObject({ task: 'c', args: [null] });
    expect((await seen(world, driver)).status.failures).toMatchObject([{ task: 'b', type: 'ResultTooLarge' }]);
  });

  const header = { group: Array.from({ length: 17 }, () => ({ task: 'a' })), name: 'all' };

  test.each([
    { why: 'the input of a step', chain: [header, { task: 'b' }], path: 'spec.chain[1]' },
    {
      why: 'a named result',
      chain: [header, { task: 'b', immutable: true, args: [[{ $result: 'all' }]] }],
      path: 'spec.chain[1]',
    },
    {
      why: 'a named result in a keyword argument',
      chain: [header, { task: 'b', immutable: true, kwargs: { k: { $result: 'all' } } }],
      path: 'spec.chain[1]',
    },
  ])('a run fails if a list of more than 16 MiB would have to be sent as $why', async ({ chain, path }) => {
    const { world, driver } = await begun({ chain });
    // The last result is the one too many, so no member is left to stop.
    for (let i = 0; i < 17; i += 1) await world.succeed(world.take(), i === 0 ? 0 : megabyte);
    const { root, status, stage } = await seen(world, driver);
    expect([root, stage, world.waiting.length]).toEqual(['Failed', 'Ended', 0]);
    expect(status.failures).toMatchObject([{ type: 'ResultTooLarge', path }]);
  });

  describe('when the administrator has set other limits', () => {
    const payloadLimits = { resultBytes: 2_048, listBytes: 4_096 };
    const atMost = 'x'.repeat(2_046);
    const two = { group: [{ task: 'a' }, { task: 'b' }] };

    async function begunWith(spec: object) {
      const world = new RunWorld();
      return { world, driver: await world.begin(await world.engine({ payloadLimits }), spec) };
    }

    test('a result or an input list above the configured limit fails its step with ResultTooLarge', async () => {
      const { world, driver } = await begunWith({ group: [{ chain: [two, { task: 'c' }] }, { task: 'd' }] });
      const a = world.take();
      const b = world.take();
      const d = world.take();
      for (const taken of [a, b]) await world.succeed(taken, atMost);
      await world.succeed(d, `${atMost}x`);
      const { stage, names, status } = await seen(world, driver);
      expect([stage, names]).toEqual(['Ended', ['a', 'b', 'd']]);
      expect(status.failures).toMatchObject([
        { type: 'ResultTooLarge', path: 'spec.group[0].chain[1]' },
        { type: 'ResultTooLarge', path: 'spec.group[1]' },
      ]);
    });

    test('a final result above the limit is replaced with the error ResultTooLarge', async () => {
      const { world, driver } = await begunWith(two);
      for (let i = 0; i < 2; i += 1) await world.succeed(world.take(), atMost);
      const { root, stored } = await seen(world, driver);
      expect(root).toBe('Succeeded');
      expect(JSON.stringify(stored)).toMatch(/ResultTooLarge.*more than 4096 bytes.*payloads\.maxListBytes/);
    });
  });

  test('a final result of more than 16 MiB is not stored, and the waiting client gets ResultTooLarge', async () => {
    const { world, driver } = await begun({ chain: [header] });
    for (let i = 0; i < 17; i += 1) await world.succeed(world.take(), megabyte);
    const { root, stored, error } = await seen(world, driver);
    expect([root, error]).toEqual(['Succeeded', undefined]);
    expect(stored).toMatchObject({ status: 'FAILURE', result: { exc_type: 'ResultTooLarge' } });
  });
});

test.each([
  { result: 'x'.repeat(4_094), shown: true, why: 'of 4,096 bytes' },
  { result: '本'.repeat(1_364), shown: true, why: 'of 4,094 bytes and fewer characters' },
  { result: '本'.repeat(1_365), shown: false, why: 'of 4,097 bytes and fewer characters' },
])(
  "a Workflow's status includes the final result only if it has at most 4,096 bytes (result $why, included: $shown)",
  async ({ result, shown }) => {
    const { world, driver } = await begun({ task: 'a' });
    await world.succeed(world.take(), result);
    expect((await seen(world, driver)).status.result).toBe(shown ? result : undefined);
  },
);

describe("a step's limit on its time in the queue (`waitLimit`)", () => {
  test('still fails the step if the broker is unreachable when the limit passes', async () => {
    const world = new RunWorld();
    const { broker } = world.ports();
    let isAway = true;
    const withdraw: typeof broker.withdraw = (queue, ids) =>
      isAway ? Promise.reject(new Error('away')) : broker.withdraw(queue, ids);
    const engine = await world.engine({ broker: { ...broker, withdraw } });
    const driver = await world.begin(engine, { task: 'a', waitLimit: '10s' });
    await world.clock.advance(20_000);
    isAway = false;
    await world.clock.advance(20_000);
    const { root, status } = await seen(world, driver);
    expect([root, world.waiting.length]).toEqual(['Failed', 0]);
    expect(status.failures).toMatchObject([{ type: 'WaitLimitExceeded' }]);
  });
});

test('a task gets its full `timeLimit` again each time that a worker starts it', async () => {
  const { world, driver } = await begun({ task: 'a', timeLimit: '60s' });
  const { id } = world.take();
  for (let run = 0; run < 2; run += 1) {
    await world.results.store([
      { id, text: encodeResultMeta({ id, status: 'STARTED', resultText: nullText, dateDone: null }) },
    ]);
    await world.clock.advance(80_000);
    expect((await seen(world, driver)).root).toBe('Active');
  }
  await world.clock.advance(20_000);
  expect((await seen(world, driver)).status.failures).toMatchObject([{ type: 'TimeLimitExceeded' }]);
});
