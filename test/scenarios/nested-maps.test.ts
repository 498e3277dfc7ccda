import { describe, expect, test } from 'vitest';
import { decodeTaskId } from '#core/base/task-id.ts';
import { findTasks, type TaskCursor } from '#core/queues/contents/find-tasks.ts';
import { decodeCheckpoint, encodeCheckpoint } from '#core/runs/workflow/recovery/checkpoint.ts';
import { recoverFromStatus } from '#core/runs/workflow/recovery/recover.ts';
import { memberOf, positionsOf } from '#core/runs/workflow/state/map-instance.ts';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import { settle } from '../support/fixtures/manual-clock.ts';
import { ran, seen } from './ended-run.ts';
import { RunWorld } from './run-world.ts';

/** Step 3 is the inner map, and step 4 its task. */
const customers = (over: readonly unknown[], inner: object = {}) => ({
  map: { over, each: { chain: [{ task: 'files' }, { map: { task: 'convert', ...inner } }] } },
});

/** A run of three customers whose lists arrive last customer first. The second has no files. */
async function listed(inner: object = {}) {
  const world = new RunWorld();
  const engine = await world.engine();
  const driver = await world.begin(engine, customers(['a', 'b', 'c'], inner));
  const a = world.take();
  const b = world.take();
  const c = world.take();
  await world.succeed(c, [30, 31, 32]);
  await world.succeed(b, []);
  await world.succeed(a, [10, 11]);
  return { world, engine, driver };
}

async function steer(world: RunWorld, driver: RunDriver, settings: object): Promise<void> {
  driver.configure({ ...world.settings, ...settings });
  await settle();
  driver.release();
  await settle();
}

describe('a map within a map', () => {
  test('starts separately for each outer item, and its task ids do not depend on which item starts first', async () => {
    const { world, driver } = await listed();
    const tasks = Array.from({ length: 5 }, () => world.take());
    const members = Object.fromEntries(tasks.map(({ id, args }) => [String(args), decodeTaskId(id)?.member]));
    expect(members).toEqual({ 10: 0, 11: 3, 30: 2, 31: 5, 32: 8 });
    for (const task of tasks.slice(0, 3)) await world.succeed(task, task.args[0]);
    expect((await seen(world, driver)).status).toMatchObject({
      progress: '6/8',
      steps: [
        { path: 'spec', state: 'Running', progress: '2/3', queue: 'q' },
        { path: 'spec.map.each.chain[1]', task: 'convert', state: 'Running', progress: '3/5' },
      ],
    });
    for (const task of tasks.slice(3)) await world.succeed(task, task.args[0]);
    expect((await seen(world, driver)).stored?.result).toEqual([[10, 11], [], [30, 31, 32]]);
  });

  const lists = { map: { over: [[1, 2], [3]], each: { map: { task: 'add' } } } };
  test.each([
    { why: 'over the item itself', spec: lists, want: [[1, 2], [3]] },
    {
      why: 'over the lists of another',
      spec: { chain: [lists, { map: { each: { map: { task: 'add', args: [10] } } } }] },
      want: [[11, 12], [13]],
    },
    {
      why: 'with unpack',
      spec: {
        map: {
          over: [
            [
              [1, 2],
              [3, 4],
            ],
          ],
          each: { map: { task: 'add', unpack: true } },
        },
      },
      want: [[3, 7]],
    },
    {
      why: 'three deep, with results of steps further out',
      spec: {
        map: {
          over: [100, 200],
          each: {
            chain: [
              { task: 'add', name: 'outer' },
              { map: { over: [[1, 2], [3]], each: { map: { task: 'add', args: [{ $result: 'outer' }] } } } },
            ],
          },
        },
      },
      want: [
        [[101, 102], [103]],
        [[201, 202], [203]],
      ],
    },
    {
      why: 'with conditions on the items of both',
      spec: {
        map: {
          over: [[1, 2], [], [3]],
          each: { when: 'size(result) > 0', map: { each: { task: 'add', when: 'result != 2' } } },
        },
      },
      want: [[1, null], null, [3]],
    },
  ])(
    'returns nested lists of results, with one entry for each outer item, when it runs $why',
    async ({ spec, want }) => {
      expect((await ran(spec)).stored?.result).toEqual(want);
    },
  );

  test('applies its `batch`, `maxParallel` and `maxFailures` separately for each outer item', async () => {
    const { world, driver } = await listed({ batch: 2, maxParallel: 1, maxFailures: 1 });
    const c = world.take();
    const a = world.take();
    expect([c.args, a.args, world.waiting]).toEqual([[[30, 31]], [[10, 11]], []]);
    await world.fail(a);
    await world.succeed(c, [0, 1]);
    await world.fail(world.take());
    const { stored, status } = await seen(world, driver);
    expect(stored?.result).toEqual([[null, null], [], [0, 1, null]]);
    expect(status.failures?.map(({ itemPath, items }) => [itemPath, items])).toEqual([
      [[0, 0], 2],
      [[2, 2], 1],
    ]);
  });

  test('reports the outer and inner item of a failed task, and `retryFailed` reruns only that task', async () => {
    const { world, driver } = await listed();
    await world.succeed(world.take(), 30);
    await world.fail(world.take());
    await world.workAll();
    const { message, status } = await seen(world, driver);
    expect(message).toContain('task convert for item 1 of item 2 failed with ValueError');
    expect(status.failures).toMatchObject([{ member: 5, item: 1, itemPath: [2, 1] }]);
    await steer(world, driver, { retryFailed: 1 });
    await world.workAll();
    const { calls, stored } = await seen(world, driver);
    expect([calls.slice(8), stored?.result]).toEqual([[['convert', [31]]], [[10, 11], [], [30, 31, 32]]]);
  });

  test('has its queued tasks removed when its workflow is cancelled', async () => {
    const { world, driver } = await listed();
    await steer(world, driver, { cancel: true });
    expect([(await seen(world, driver)).root, world.waiting]).toEqual(['Cancelled', []]);
  });

  test("recomputes an inner map's list of items after Redis has lost it, but only for unfinished outer items", async () => {
    const world = new RunWorld();
    const spec = customers(['a', 'b'], { countdown: '1s' });
    const engine = await world.engine();
    await world.begin(engine, spec);
    await world.succeed(world.take(), []);
    await world.succeed(world.take(), [1, 2]);
    engine.close();
    world.store.loseResults(world.settings.run.uid);
    const driver = await world.begin(await world.engine(), spec);
    await world.succeed(world.take(), [7, 8, 9]);
    await world.clock.advance(1_100);
    await world.workAll();
    const { calls, stored } = await seen(world, driver);
    expect([calls.slice(2, 4), stored?.result]).toEqual([
      [
        ['files', ['b']],
        ['convert', [7]],
      ],
      [[], [7, 8, 9]],
    ]);
  });

  test('has its tasks listed in the order of the items, page by page', async () => {
    const { view, identity } = (await listed()).driver.run;
    const found: (readonly number[])[] = [];
    let after: TaskCursor | undefined = { pass: 0, step: 4, member: -1 };
    while (after !== undefined) {
      const search = { wanted: [], failedFirst: false, limit: 2, after };
      const { tasks, last } = findTasks({ namespace: 'n', workflow: 'w', identity, view }, search);
      found.push(...tasks.map(({ member }) => positionsOf(view.plan, view.state.maps, { step: 4, member })));
      after = last;
    }
    expect(found.map(String)).toEqual(['0,0', '0,1', '2,0', '2,1', '2,2']);
    expect([[2, 1], [0, 2], [1, 0], [2]].map((each) => memberOf(view.plan, view.state.maps, 4, each))).toEqual([
      5,
      undefined,
      undefined,
      undefined,
    ]);
  });
});

describe('a map within a map fails with TooManyMembers', () => {
  async function failures(outer: number, ...lengths: number[]): Promise<readonly unknown[]> {
    const world = new RunWorld();
    world.slots = 1;
    const driver = await world.begin(await world.engine(), customers(Array.from({ length: outer }, () => 0)));
    for (const [nth, task] of lengths.map(() => world.take()).entries()) {
      await world.succeed(task, new Array(lengths[nth]).fill(0));
      // A wide run rests between its turns.
      await world.clock.advance(500);
    }
    const { status } = await seen(world, driver);
    return (status.failures ?? []).map(({ type, item, message }) => [type, item, message]);
  }

  test('when the workflow would have more than 250,000 map items and steps in total', async () => {
    // The root, three elements for each customer, and the files.
    expect(await failures(4, 100_000, 100_000, 49_987, 1)).toEqual([
      [
        'TooManyMembers',
        3,
        expect.stringContaining('the Workflow would have 250001 members, but at most 250000 are allowed; use chunk'),
      ],
    ]);
  });

  test('when the inner and outer item counts multiply to more positions than a task id can encode', async () => {
    expect(await failures(2_048, 8_192, 8_193)).toEqual([
      ['TooManyMembers', 1, expect.stringContaining('multiplied by those of the enclosing maps exceeds 16777216')],
    ]);
  });
});

describe('the limit on the total number of map items in a workflow', () => {
  async function polled(jobs: number, maxTimes: number) {
    const world = new RunWorld();
    const each = { repeat: { body: { task: 'poll' }, until: 'true', maxTimes } };
    const driver = await world.begin(await world.engine(), { chain: [{ task: 'list' }, { map: { each } }] });
    await world.succeed(world.take(), new Array(jobs).fill(0));
    await world.clock.advance(5_000);
    while (world.waiting.length > 0) await world.workAll().then(() => world.clock.advance(5_000));
    return (await seen(world, driver)).status;
  }

  test('does not count the possible iterations of a loop, so 400 items that each have a loop with `maxTimes: 360` succeed', async () => {
    expect(await polled(400, 360)).toMatchObject({ state: 'Succeeded', done: 401 });
  });

  test('is separate from the limit on loop iterations, whose error advises lowering `maxTimes`', async () => {
    expect((await polled(100, 10_000)).failures?.[0]?.message).toContain(
      'exceeds 2000000; lower spec.chain[1].map.each.repeat.maxTimes',
    );
  });

  test('does not count the items of earlier attempts when a whole map is retried', async () => {
    const world = new RunWorld();
    world.slots = 1;
    const map = { task: 'boom', range: 90_000, maxParallel: 1, maxFailures: 0 };
    const driver = await world.begin(await world.engine(), { map, retry: { maxRetries: 2, backoff: '1s' } });
    for (let pass = 1; pass <= 3; pass += 1) await world.workAll().then(() => world.clock.advance(5_000));
    expect((await seen(world, driver)).names).toEqual(['boom', 'boom', 'boom']);
  });
});

describe("the checkpoint (a compact copy of a run's state in the Workflow status)", () => {
  test('restores which tasks of nested maps had ended', async () => {
    const world = new RunWorld();
    const inner = { map: { task: 'convert', range: 2 } };
    const spec = { chain: [{ map: { range: 2, each: inner } }, { task: 'last', immutable: true }] };
    const { run } = await world.begin(await world.engine(), spec);
    for (let left = 3; left > 0; left -= 1) await world.succeed(world.take(), 0);
    const { head, maps, slots } = (await world.store.read(run.key))!;
    const digest = 'abcdef01';
    const checkpoint = decodeCheckpoint(encodeCheckpoint({ ...head, digest, maps, slots })!, head.uid);
    const from = { ...head, digest, running: 1, checkpoint, stored: undefined, nowTicks: 5 };
    expect(recoverFromStatus(run.plan, from)).toMatchObject({ run: { maps }, sentAgain: 1, runAgain: 0 });
  });

  const head = {
    uid: 'u',
    digest: 'abcdef01',
    rev: 3,
    round: 0,
    roundsAt: [],
    retried: 0,
    planVersion: 2,
    cancelled: '',
    begunAtMs: 0,
  } as const;

  test('can hold 10,000 nested maps', () => {
    const inner = Array.from(
      { length: 10_000 },
      (_, nth) => [3 + 2 * (nth ^ 5), { base: 20_003 + nth * 20, count: 20, width: 1 }] as const,
    );
    const maps = new Map([[0, { base: 3, count: 10_000, width: 2 }], ...inner]);
    const text = encodeCheckpoint({ ...head, maps, slots: new Uint8Array(220_003 * 8) });
    expect(decodeCheckpoint(text ?? '', 'u')?.maps).toEqual(maps);
  });

  test('is read and written back unchanged if it comes from a version without nested maps', () => {
    const stored = 'AoHet94KAwAAAgAAAAIDBQIBAQcDAQoKAgABwAAACgoBAACPdoF-';
    const { maps, slots } = decodeCheckpoint(stored, 'u')!;
    expect([...maps]).toEqual([
      [3, { base: 5, count: 2, width: 1 }],
      [1, { base: 7, count: 3, width: 1 }],
    ]);
    expect([5, 6, 7].map((at) => slotStateAt(slots, at))).toEqual(['Waiting', 'Succeeded', 'Succeeded']);
    expect(encodeCheckpoint({ ...head, maps, slots })).toBe(stored);
  });
});
