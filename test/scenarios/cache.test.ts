import { describe, expect, test } from 'vitest';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import { taskIdOf } from '#core/runs/workflow/publish/message.ts';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import type { RunEngine } from '#operator/engine/run-engine.ts';
import { withoutCachedResults } from '../../tools/simulation/world-config/without-cached-results.ts';
import { settle } from '../support/fixtures/manual-clock.ts';
import { opened, shown, type CacheWorld } from './cache-world.ts';

const cache = { ttl: '1h' };
const train = { task: 'train', args: [1], cache };

describe('a task whose result is found in the cache', () => {
  test("is never sent and does not scale a pool, and the Workflow's status shows where the result comes from", async () => {
    const { world, engine } = await opened();
    const spec = { chain: [{ map: { task: 'embed', range: 1_200, cache } }, { task: 'sum', cache }] };
    await world.start(engine, 'a', spec);
    while (world.calls.length < 1_200) {
      await expect.poll(() => world.waiting.length).toBeGreaterThan(0);
      const taken = Array.from({ length: world.waiting.length }, () => world.take());
      await Promise.all(taken.map((each) => world.succeed(each, each.args[0])));
    }
    await expect.poll(() => world.waiting.length).toBe(1);
    await world.workAll();
    world.slots = undefined;
    const advance = world.store.advance.bind(world.store);
    const wanted: unknown[] = [];
    world.store.advance = (run, request) => {
      wanted.push(...request.publishes, ...request.backlogCounts, ...(engine.heldBack() ?? []));
      return advance(run, request);
    };
    const second = await world.start(engine, 'b', spec);
    await expect.poll(() => second.isConcluded).toBe(true);
    expect(wanted).toEqual([]);
    expect(shown(second)).toMatchObject({
      result: 719_400,
      cached: 1_201,
      conditions: [{ message: '1201 of 1201 tasks succeeded; 1201 from the cache' }],
      steps: [1_200, 1].map((cached) => ({ state: 'Succeeded', cached, cachedFrom: 'a' })),
    });
  });

  test("inside nested maps is counted as cached in the status of each enclosing map, but only once in the run's total", async () => {
    const { world, engine } = await opened();
    const spec = { map: { over: [[1, 2], [3]], each: { map: { task: 'embed', cache } } } };
    await world.start(engine, 'a', spec);
    await world.workAll();
    const second = await world.start(engine, 'b', spec);
    await expect.poll(() => second.isConcluded).toBe(true);
    const steps = ['2/2', '3/3'].map((progress) => ({ progress, cached: 3, cachedFrom: 'a' }));
    expect(shown(second)).toMatchObject({ cached: 3, steps });
  });

  test('has that result stored under its own task id, as if a worker had run it', async () => {
    const { world, engine } = await opened();
    await world.start(engine, 'a', train);
    await world.succeed(world.take(), 'model');
    const { resultTaskId = '' } = shown(await world.start(engine, 'b', train));
    expect(await world.results.read([resultTaskId])).toEqual([expect.stringContaining('"result": "model"')]);
  });

  test.each([
    { characters: 1_000, computed: 40, hits: 40 },
    { characters: 50_000, computed: 40, hits: 0 },
    { characters: 450_000, computed: 0, hits: 0 },
  ])(
    'in a map of 40 results with $characters characters leaves $hits copies under task ids, and its first run $computed',
    async ({ characters, computed, hits }) => {
      const { world, engine } = await opened();
      const spec = { chain: [{ map: { task: 'embed', range: 40, cache } }, { map: { task: 'measure' } }] };
      const copies: number[] = [];
      for (const name of ['a', 'b']) {
        const driver = await world.start(engine, name, spec);
        for (let left = name === 'a' ? 80 : 40; left > 0; left -= 1) {
          await expect.poll(() => world.waiting.length).toBeGreaterThan(0);
          const taken = world.take();
          const [item] = taken.args;
          await world.succeed(taken, typeof item === 'string' ? item.length : 'v'.repeat(characters));
        }
        await expect.poll(() => shown(driver).result).toEqual(Array<number>(40).fill(characters));
        const step = driver.run.plan.steps.findIndex((each) => 'cache' in each);
        const ids = Array.from({ length: 40 }, (_, member) =>
          taskIdOf(driver.run.identity, { step, member, attempt: 0 }),
        );
        copies.push((await world.results.read(ids)).filter(Boolean).length);
      }
      expect(copies).toEqual([computed, hits]);
    },
  );

  test('stays under its task id in a map that ends the run, whose final result may be too large to read', async () => {
    const { world, engine } = await opened();
    const spec = { map: { task: 'embed', range: 40, cache } };
    for (const name of ['a', 'b']) {
      const driver = await world.start(engine, name, spec);
      for (let left = name === 'a' ? 40 : 0; left > 0; left -= 1) {
        await expect.poll(() => world.waiting.length).toBeGreaterThan(0);
        await world.succeed(world.take(), 'v'.repeat(450_000));
      }
      await expect.poll(() => shown(driver).state).toBe('Succeeded');
      const ids = Array.from({ length: 40 }, (_, member) =>
        taskIdOf(driver.run.identity, { step: 1, member, attempt: 0 }),
      );
      expect((await world.results.read(ids)).filter(Boolean).length).toBe(40);
    }
  });

  test("uses the cached result only if that result is younger than the step's `ttl`", async () => {
    const { world, engine } = await opened();
    await world.start(engine, 'a', train);
    await world.workAll();
    await world.clock.pause(40 * 60_000);
    await world.start(engine, 'b', { ...train, cache: { ttl: '9h' } });
    expect(world.waiting).toEqual([]);
    await world.start(engine, 'c', { ...train, cache: { ttl: '30m' } });
    await world.fail(world.take());
    await world.clock.pause(20 * 60_000);
    await world.start(engine, 'd', { ...train, cache: { ttl: '9h' } });
    expect(world.waiting).toHaveLength(1);
  });

  test('does not complete while its run is suspended', async () => {
    const { world, engine } = await opened();
    await world.start(engine, 'a', train);
    await world.workAll();
    const second = await world.start(engine, 'b', train, { suspended: true });
    expect(shown(second)).toMatchObject({ state: 'Suspended', done: 0 });
    second.configure({ ...second.run.settings, suspended: false });
    await expect.poll(() => shown(second).cached).toBe(1);
  });
});

describe('identical calls of a cached task that are due at the same time', () => {
  test('run once, within a run and across runs, and `kubectl arpeggio why` names the run that the others wait for', async () => {
    const { world, engine } = await opened();
    const first = await world.start(engine, 'a', { group: [train, train] });
    const second = await world.start(engine, 'b', train);
    expect(world.waiting).toHaveLength(1);
    expect([...(engine.heldBack()?.values() ?? [])].filter((held) => held > 0)).toEqual([]);
    const workflow = { metadata: { name: 'b', namespace: 'n' }, spec: {}, status: shown(second) };
    expect(whyWorkflow(workflow as never)).toEqual({
      cause: 'SameCall',
      sentence: 'train waits: Workflow a is already running the same call, and its cached result will be reused',
      command: 'kubectl arpeggio why a -n n',
    });
    await world.succeed(world.take(), 7);
    await expect.poll(() => [shown(first).result, shown(second).result]).toEqual([[7, 7], 7]);
    expect(world.calls).toEqual(['train']);
  });

  test.each<[string, (world: CacheWorld, engine: RunEngine, first: RunDriver) => unknown]>([
    ['fails', (world) => world.fail(world.take())],
    ['is cancelled', (_, __, first) => first.configure({ ...first.run.settings, cancel: true })],
    ['is deleted', (_, engine, first) => engine.withdraw(first)],
  ])('wait for the first of them, and one waiting call runs in its place if that first call %s', async (_, end) => {
    const { world, engine } = await opened();
    const first = await world.start(engine, 'a', { ...train, retry: { backoff: '5m' } });
    const others = [await world.start(engine, 'b', train), await world.start(engine, 'c', train)];
    await end(world, engine, first);
    await expect.poll(() => world.waiting.filter((raw) => !raw.includes('aaaaaaaa-bbbb')).length).toBe(1);
    await world.succeed(world.take(), 7);
    await expect.poll(() => others.map((each) => shown(each).result)).toEqual([7, 7]);
    await world.clock.advance(300_000);
    expect(world.waiting).toEqual([]);
  });

  test('run only once, even if a restarted operator resumes their runs in a different order', async () => {
    const { world, engine } = await opened();
    const spec = { chain: [{ task: 'load' }, train] };
    await world.start(engine, 'a', spec);
    await world.succeed(world.take(), 5);
    const running = world.take();
    engine.close();
    const next = await world.engine(withoutCachedResults(world.ports()));
    const second = await world.start(next, 'b', { ...train, args: [5, 1] });
    await world.clock.advance(1_000);
    await world.start(next, 'a', spec);
    await world.clock.advance(1_000);
    expect(shown(second).steps).toMatchObject([{ waitsFor: 'a' }]);
    await world.succeed(running, 7);
    await expect.poll(() => shown(second).result).toBe(7);
    expect(world.calls).toEqual(['load', 'train']);
  });

  test('do not wait forever if no operator ever resumes the run of the first call', async () => {
    const { world, engine } = await opened();
    await world.start(engine, 'a', train);
    world.take();
    engine.close();
    await world.start(await world.engine(), 'b', train);
    await world.clock.advance(30_000);
    await settle();
    expect(world.waiting).toHaveLength(1);
  });

  test('are still shown as waiting for the first call right after an operator restart', async () => {
    const { world, engine } = await opened();
    const spec = { map: { task: 'train', over: [1], cache } };
    await world.start(engine, 'a', spec);
    world.take();
    const first = await world.start(engine, 'b', spec);
    await world.clock.advance(1_000);
    const before = shown(first);
    expect(before.steps).toMatchObject([{ waitsFor: 'a' }]);
    engine.close();
    const second = await world.start(await world.engine(), 'b', spec);
    await world.clock.advance(1_000);
    expect(shown(second, before).steps).toMatchObject([{ waitsFor: 'a' }]);
    await world.clock.advance(30_000);
    await expect.poll(() => world.waiting).toHaveLength(1);
    expect(shown(second, before).steps?.map(({ state, waitsFor }) => [state, waitsFor])).toEqual([
      ['Running', undefined],
    ]);
  });

  test('do not wait for each other in a run with `noCache`, whose result replaces the cache entry', async () => {
    const { world, engine } = await opened();
    await world.start(engine, 'a', train);
    await world.start(engine, 'b', train, { noCache: true });
    await world.succeed(world.take(), 'old');
    await world.succeed(world.take(), 'new');
    expect(shown(await world.start(engine, 'c', train))).toMatchObject({ result: 'new', steps: [{ cachedFrom: 'b' }] });
  });
});
