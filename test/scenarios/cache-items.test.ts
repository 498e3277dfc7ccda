import { describe, expect, test } from 'vitest';
import { defaultCacheLimits } from '#core/tasks/cache/cache-entry.ts';
import { describeCacheUse } from '#core/tasks/cache/describe-cache-use.ts';
import { cacheOutlooksOf } from '#operator/forecast/cache-outlooks.ts';
import { MemoryCacheStore } from '#io/cache/memory/memory-cache-store.ts';
import { settle } from '../support/fixtures/manual-clock.ts';
import { CacheWorld, opened, shown } from './cache-world.ts';
import { JoiningWorld, part } from './long-list-world.ts';

const cache = { ttl: '1h' };
const embed = (over: number[], more: object = {}) => ({ map: { task: 'embed', over, batch: 2, cache, ...more } });
const tenfold = (items: readonly number[]): number[] => items.map((item) => item * 10);

/** Answers the batches that wait, and those that follow. Resolves to their items. */
async function work(world: CacheWorld, most = Infinity): Promise<string> {
  const batches: number[][] = [];
  while (world.waiting.length > 0 && batches.length < most) {
    const taken = world.take();
    batches.push(taken.args[0] as number[]);
    await world.succeed(taken, tenfold(taken.args[0] as number[]));
  }
  return batches.join(' ');
}

describe('a map that caches its results and processes its items in batches', () => {
  const over = [20, 1, 21, 2, 22, 3, 23, 24];

  async function withThreeItems() {
    const { world, engine } = await opened();
    await world.start(engine, 'a', embed([1, 2, 3]));
    await work(world);
    return { world, engine };
  }

  test('keeps its division of items into batches after an operator restart, even if more items have been cached meanwhile', async () => {
    const { world, engine } = await withThreeItems();
    const spec = embed(over, { maxParallel: 2 });
    await world.start(engine, 'b', spec);
    expect(await work(world, 1)).toBe('20,21');
    engine.close();
    const driver = await world.start(await world.engine(), 'b', spec);
    expect(await work(world)).toBe('22,23 24');
    expect(shown(driver)).toMatchObject({ result: tenfold(over), cached: 2, steps: [{ cachedItems: 3 }] });
    expect(describeCacheUse(shown(driver).steps?.[0] ?? {})).toBe('2 cached (3 items)');
    await world.start(await world.engine(), 'c', embed(over));
    expect(await work(world)).toBe('');
  });

  test('names the first item of a failed batch, and sends that batch again when the Workflow is retried', async () => {
    const { world, engine } = await withThreeItems();
    const driver = await world.start(engine, 'b', embed(over));
    await work(world, 1);
    await world.fail(world.take());
    await work(world);
    expect(shown(driver).failures).toMatchObject([{ item: 4, items: 2 }]);
    driver.configure({ ...driver.run.settings, retryFailed: 1 });
    await settle();
    expect(await work(world)).toBe('22,23');
    expect(shown(driver).result).toEqual(tenfold(over));
  });

  test('waits for the items that another run is already computing, and sends the other items', async () => {
    const { world, engine } = await opened();
    await world.start(engine, 'a', embed([1, 2]));
    const driver = await world.start(engine, 'b', embed([20, 1, 21, 2]));
    expect(shown(driver).steps).toMatchObject([{ waitsFor: 'a' }]);
    expect(await work(world)).toBe('1,2 20,21');
    expect(shown(driver).result).toEqual([200, 10, 210, 20]);
  });

  test('computes items that were cached at the start of the run if their cache entries expire before they are needed', async () => {
    const { world, engine } = await withThreeItems();
    const driver = await world.start(engine, 'b', embed([20, 1, 2], { countdown: '2h' }));
    await world.clock.pause(2 * 3_600_000 + 1_000);
    expect(await work(world)).toBe('1,2 20');
    expect(shown(driver).result).toEqual([200, 10, 20]);
  });

  test.each([{ maxEntries: 6 }, { maxBytes: 4_000 }])(
    'caches whole batches instead of single items if the items would exceed the cache limit %o',
    async (bound) => {
      const world = new CacheWorld();
      const bounds = { ...defaultCacheLimits, ...bound };
      const store = new MemoryCacheStore({ nowMs: () => world.clock.nowMs(), bounds });
      const engine = await world.engine({ cache: { store, bounds, hasValue: () => Promise.resolve(true) } });
      const many = [1, 2, 3, 1, 5, 6, 7, 8, 9, 10, 11];
      await world.start(engine, 'a', embed([20]));
      await world.start(engine, 'b', embed(many, { batch: 3 }));
      // Batches with a common item do not wait for each other, since neither would get an entry of it.
      expect(await work(world)).toBe('20 1,2,3 1,5,6 7,8,9 10,11');
      const again = shown(await world.start(engine, 'c', embed(many, { batch: 3 })));
      await world.start(engine, 'd', embed([20]));
      expect([await work(world), again.result]).toEqual(['', tenfold(many)]);
      // For a task with a batch size, this list is one item.
      await world.start(engine, 'e', { task: 'embed', args: [[1, 2, 3]], cache });
      expect(await work(world)).toBe('1,2,3');
    },
  );

  test("sends no task until the operator has written the Workflow's status", async () => {
    const { world, engine } = await withThreeItems();
    const driver = await world.start(engine, 'b', embed([20, 1]), { suspended: true });
    driver.run.statusRev = driver.run.rev;
    driver.configure({ ...driver.run.settings, suspended: false });
    await settle();
    expect([world.waiting, driver.awaitsStatus]).toEqual([[], true]);
    driver.recordStatusRev(driver.run.rev);
    await settle();
    expect([await work(world), driver.awaitsStatus]).toEqual(['20', false]);
  });
});

describe('cached map batches whose combined results are too large for a message', () => {
  const old = Array.from({ length: 40 }, (_, at) => at);
  const changed = old.map((item) => (item % 7 === 3 ? item + 100 : item)).toReversed();

  async function afterFirstRun() {
    const world = new JoiningWorld();
    const hasValue = (url: string): Promise<boolean> => Promise.resolve(world.objects.has(url));
    const engine = await world.engine({ cache: { store: world.cache, hasValue } });
    let runs = 0;
    const run = async (over: number[], next: object = { task: 'sum' }): Promise<unknown[]> => {
      world.called.length = 0;
      const spec = { chain: [{ map: { task: 'parts', over, batch: 4, cache } }, next] };
      await world.begin(engine, spec, `${String((runs += 1)).repeat(8)}-bbbb-4000-8000-000000000000`);
      await world.work();
      return world.called.flatMap(([task, args]) => (task === 'parts' ? (args[0] as unknown[]) : []));
    };
    await run(old);
    return { world, run };
  }

  test('reach the next step from the object store, with cached and new items in order', async () => {
    const { world, run } = await afterFirstRun();
    expect(world.objects.size).toBeGreaterThan(5);
    expect(await run(changed)).toEqual(changed.filter((item) => item > 99));
    expect(world.got.map(([list]) => list)).toEqual([old.map(part), changed.map(part)]);
  });

  test('are computed again if their stored results are gone', async () => {
    const { world, run } = await afterFirstRun();
    world.objects.delete([...world.objects.keys()].at(-1) ?? '');
    expect(await run(old.toReversed())).toEqual([39, 38, 37, 36]);
    expect(world.got.at(-1)?.[0]).toEqual(old.toReversed().map(part));
  });

  test('can be an argument of another batched map, which is still cached item by item', async () => {
    const world = new JoiningWorld();
    const engine = await world.engine();
    for (const [nth, over] of [
      [1, 2],
      [2, 3, 1],
    ].entries()) {
      const all = { map: { task: 'part', range: 20 }, name: 'all' };
      const chain = [all, { map: { task: 'same', over, batch: 2, args: [{ $result: 'all' }], cache } }];
      await world.begin(engine, { chain }, `${nth}bbbbbbb-bbbb-4000-8000-000000000000`);
      await world.work();
    }
    expect(world.called.flatMap(([task, args]) => (task === 'same' ? [args[0]] : []))).toEqual([[1, 2], [3]]);
  });

  test('are computed again if a `when` condition needs them, because a condition cannot read the object store', async () => {
    const { world, run } = await afterFirstRun();
    expect(await run([0, 39], { task: 'sum', when: 'size(result[1]) == 998' })).toEqual([39]);
    expect(world.got.at(-1)?.[0]).toEqual([0, 39].map(part));
  });
});

describe('the container image that computed a cached result', () => {
  const cache = { ttl: '1h', sameImage: false };
  /** A world whose pools ask for `wanted`, and whose tasks run on `running`. */
  async function withImages() {
    const images = { wanted: ['app:1'], running: ['app:1'] };
    const world = new CacheWorld();
    const ofEngine = {
      ...world.ports().cache,
      images: { wanted: () => images.wanted, possible: () => images.running },
      releases: {
        current: () => Promise.resolve({ release: images.wanted.join() }),
        ofWorker: () => Promise.resolve({ release: images.running.join() }),
      },
    };
    return { world, images, ofEngine, engine: await world.engine({ cache: ofEngine }) };
  }

  test.each([
    ['the same one', ['app:2'], undefined, '1 from the cache'],
    ['another one', ['app:1'], 1, '1 from the cache, 1 produced by another image (app:1)'],
    ['one of two', ['app:1', 'app:2'], 1, '1 from the cache, 1 produced by another image (app:1 or app:2)'],
    ['an unknown one', [], 1, '1 from the cache, 1 produced by an unknown image'],
  ])(
    "is named in the Workflow's status if it differs from the pool's current image (image: %s)",
    async (_, running, cachedByOtherImage, words) => {
      const { world, engine, images } = await withImages();
      images.running = running;
      await world.start(engine, 'a', embed([1, 2], { cache }));
      await work(world);
      images.wanted = images.running = ['app:2'];
      const status = shown(await world.start(engine, 'b', embed([1, 2, 3], { cache })));
      expect(await work(world)).toBe('3');
      expect([status.cachedByOtherImage, status.conditions?.[0]?.message.split('; ').at(-1)]).toEqual([
        cachedByOtherImage,
        words,
      ]);
      const strict = embed([1, 3, 2], { cache: { ...cache, sameImage: true } });
      await world.start(engine, 'c', strict);
      expect(await work(world)).toBe(cachedByOtherImage === undefined ? '' : '1,2');
      expect(shown(await world.start(engine, 'd', strict))).toMatchObject({ state: 'Succeeded', cached: 2 });
    },
  );

  test("stays in the Workflow's status after an operator restart", async () => {
    const { world, engine, images, ofEngine } = await withImages();
    const spec = { chain: [{ task: 'load', cache }, { task: 'train' }] };
    await world.start(engine, 'a', spec);
    await world.workAll();
    images.wanted = ['app:2'];
    const before = shown(await world.start(engine, 'b', spec));
    engine.close();
    const driver = await world.start(await world.engine({ cache: ofEngine }), 'b', spec);
    expect(shown(driver).cachedByOtherImage).toBe(1);
    expect(shown(driver, before).steps?.[0]).toMatchObject({ cachedByOtherImage: 1, otherImage: 'app:1' });
  });

  test('must match the current image for a step with `sameImage` to be predicted as a cache hit', async () => {
    const { world, engine, images, ofEngine } = await withImages();
    await world.start(engine, 'a', { task: 'train', args: [1], cache });
    await world.workAll();
    images.wanted = ['app:2'];
    const known = { task: 'train', immutable: true, cache };
    const steps = [
      { ...known, args: [1] },
      { ...known, args: [2] },
      { task: 'train', cache: { ...cache, ttl: '1m' } },
      { task: 'train', cache: { ...cache, version: '2' } },
      { map: { task: 'train', cache: { ...cache, sameImage: true } } },
    ];
    const { run } = await world.start(engine, 'b', { chain: [{ task: 'load' }, ...steps] });
    const outlooks = [...(await cacheOutlooksOf(run, ofEngine)).values()];
    const minutes = outlooks.map(({ untilMs }) => Math.round((untilMs - world.clock.nowMs()) / 60_000));
    expect(minutes).toEqual([60, -Infinity, 1, -Infinity, -Infinity]);
    expect(outlooks.map(({ isExact }) => isExact)).toEqual([true, true, false, false, false]);
  });
});
