import { describe, expect, test } from 'vitest';
import { newCache, runWorkflow } from '#cli/testing/testing-api.ts';
import { Client } from '../../sdk/client.ts';

const day = { ttl: '24h' };
const largeValues = `apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: {name: default}
spec: {largeValues: {above: 1Ki}}
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: {name: large}
spec: `;

/** Runs workflows with one cache. Each resolves to the names of the tasks that ran. */
function withOneCache(tasks: Readonly<Record<string, unknown>>) {
  const cache = newCache();
  return async (workflow: string | object, more: object = {}): Promise<string> => {
    const run = await runWorkflow(workflow, { tasks, cache, ...more });
    return run.calls.map(({ task }) => task).join(' ');
  };
}

test('when a cached Workflow is run again after its last step is fixed, only that step and the callbacks run', async () => {
  let isBroken = true;
  const report = (): number => {
    if (isBroken) throw new Error('broken');
    return 1;
  };
  const ran = withOneCache({ load: () => [1, 2], square: (x: number) => x * x, tell: () => 0, report });
  const spec = {
    chain: [
      { task: 'load', cache: day, link: [{ task: 'tell' }] },
      { map: { task: 'square', cache: day } },
      { task: 'report', cache: day },
    ],
  };
  expect((await ran(spec)).split(' ').toSorted()).toEqual(['load', 'report', 'square', 'square', 'tell']);
  isBroken = false;
  expect(await ran(spec)).toBe('tell report');
  expect(await ran(spec)).toBe('tell');
  expect(await ran({ ...spec, noCache: true })).toContain('load');
  expect(await ran(spec, { startAt: '2026-01-02T00:00:00Z' })).toContain('load');
});

test.each([
  ['another order of keyword arguments', { kwargs: { b: [{ x: 1, y: 2 }], a: 'ü' } }, ''],
  ['other limits and another ttl', { timeLimit: '1m', cache: { ttl: '48h', version: '' } }, ''],
  ['another queue', { queue: 'other' }, 'f'],
  ['another value', { kwargs: { a: 'u', b: [{ x: 1, y: 2 }] } }, 'f'],
  ['another version', { cache: { ttl: '24h', version: '2' } }, 'f'],
  ['another task', { task: 'g' }, 'g'],
  ['a further argument', { args: [null] }, 'f'],
  ['no cache', { cache: undefined }, 'f'],
])(
  'a cached task runs again only if its name, arguments, queue or cache version change or caching is off (change: %s)',
  async (_, changed, runs) => {
    const ran = withOneCache({ f: () => 1, g: () => 1 });
    const call = { task: 'f', kwargs: { a: 'ü', b: [{ x: 1, y: 2 }] }, cache: day };
    await ran(call);
    expect(await ran(JSON.parse(JSON.stringify({ ...call, ...changed })) as object)).toBe(runs);
  },
);

test("a cached task runs again if the previous step's result has another order of keys", async () => {
  const recipe = (names: readonly string[]) => Object.fromEntries(names.map((name) => [name, 1]));
  const ran = withOneCache({ recipe, apply: (steps: object) => Object.keys(steps) });
  const withOrder = (...names: readonly string[]) =>
    ran({
      chain: [
        { task: 'recipe', args: [names] },
        { task: 'apply', cache: day },
      ],
    });
  await withOrder('add', 'times');
  expect([await withOrder('times', 'add'), await withOrder('add', 'times')]).toEqual(['recipe apply', 'recipe']);
});

test("a map's item shares its cache entry with a single call of the same task and argument, also if the map uses chunks", async () => {
  const ran = withOneCache({ f: (x: number) => x });
  expect(await ran({ map: { task: 'f', over: [1, 2, 1], cache: day } })).toBe('f f');
  expect(await ran({ task: 'f', args: [2], cache: day })).toBe('');
  expect(await ran({ map: { task: 'f', range: 4, chunk: 2, cache: day } })).toBe('celery.map celery.map');
  expect(await ran({ map: { task: 'f', range: 5, chunk: 2, cache: day } })).toBe('celery.map');
  expect(await ran({ map: { task: 'f', over: [4, 3, 1], chunk: 3, cache: day } })).toBe('');
});

test('the results of a batch task are not cached if their number differs from the number of items in the batch', async () => {
  let isBroken = true;
  const ran = withOneCache({ f: (items: readonly number[]) => (isBroken && items[0] === 2 ? [] : items) });
  const spec = { map: { task: 'f', range: 6, batch: 2, maxParallel: 1, maxFailures: '100%', cache: day } };
  expect(await ran(spec)).toBe('f f f');
  isBroken = false;
  expect(await ran(spec)).toBe('f');
  expect(await ran(spec)).toBe('');
});

describe('cached maps that process their items in chunks or batches', () => {
  const tenfold = (items: readonly number[]): number[] => items.map((item) => item * 10);
  const picky = (items: readonly number[], _model?: string): number[] => {
    if (items.includes(13)) throw new Error('unlucky');
    return tenfold(items);
  };
  const tasks = { embed: picky, other: tenfold, one: (item: number) => item * 10, same: (given: unknown) => given };
  const embed = (over: unknown[], more: object = {}) => ({
    map: { task: 'embed', over, batch: 3, cache: day, ...more },
  });

  /** The second of two runs, and the batches that it computed. */
  async function after(first: object, second: object) {
    const cache = newCache();
    await runWorkflow(first, { tasks, cache });
    const run = await runWorkflow(second, { tasks, cache });
    return { run, batches: run.calls.filter(({ task }) => task === 'embed').map(({ args }) => args[0]) };
  }

  test.each<[string, number[], object, string]>([
    ['one new item at the front', [0, 1, 2, 3, 4, 5, 6, 7], {}, '0'],
    ['new items throughout', [20, 1, 21, 2, 3, 22, 4, 23, 7], {}, '20,21,22 23'],
    ['another order and size', [7, 5, 3, 1], { batch: 2 }, ''],
    ['an item that is there several times', [20, 1, 20, 21, 20], {}, '20,21'],
    ['one at a time', [20, 1, 21, 2, 22, 23], { maxParallel: 1 }, '20,21,22 23'],
    ['batches of one', [20, 1], { batch: 1 }, '20'],
    ['other arguments', [1, 2], { args: ['small'] }, '1,2'],
    ['another version', [1, 2], { cache: { ...day, version: '2' } }, '1,2'],
    ['no items', [], {}, ''],
  ])(
    'compute only the items that are not cached, and keep the order of the results: %s',
    async (_, over, more, computed) => {
      const { run, batches } = await after(embed([1, 2, 3, 4, 5, 6, 7]), embed(over, more));
      expect(batches.join(' ')).toBe(computed);
      expect(run.result).toEqual(tenfold(over));
    },
  );

  test.each<[string, object, unknown]>([
    ['a task', { task: 'same' }, [200, 10, 210, 20, 30]],
    ['a map', { map: { task: 'one' } }, [2_000, 100, 2_100, 200, 300]],
    ['further batches', { map: { task: 'other', batch: 2, cache: day } }, [2_000, 100, 2_100, 200, 300]],
    ['a condition', { task: 'same', when: 'result[1] == 10 && result[2] == 210' }, [200, 10, 210, 20, 30]],
  ])('pass cached and new results in their original order to %s', async (_, next, result) => {
    const { run } = await after(embed([1, 2, 3]), { chain: [embed([20, 1, 21, 2, 3]), next] });
    expect(run.result).toEqual(result);
    expect(run.calls.at(-1)?.task).not.toBe('embed');
  });

  test('return null for the items of a failed batch, and still return the cached results of the other items', async () => {
    const { run } = await after(embed([1, 2, 3]), embed([1, 13, 2, 20, 3], { maxFailures: 1 }));
    expect(run.result).toEqual([10, null, 20, null, 30]);
  });

  test('skip the cached items also when nested in another map', async () => {
    const nested = {
      map: {
        over: [
          [20, 1, 21],
          [2, 22, 3],
        ],
        each: { map: { task: 'embed', batch: 3, cache: day } },
      },
    };
    const { run, batches } = await after(embed([1, 2, 3]), nested);
    expect(batches).toEqual([[20, 21], [22]]);
    expect(run.result).toEqual([tenfold([20, 1, 21]), tenfold([2, 22, 3])]);
  });

  test('compute all items with `noCache`', async () => {
    const { batches } = await after(embed([1, 2, 3]), { ...embed([0, 1, 2, 3]), noCache: true });
    expect(batches).toEqual([[0, 1, 2], [3]]);
  });

  test('compute all new items in one batch, even if they are scattered among thousands of cached items', async () => {
    const old = Array.from({ length: 4_500 }, (_, at) => 100 + at);
    const over = old.flatMap((item) => (item % 45 === 0 ? [-item, item] : [item]));
    const { run, batches } = await after(embed(old, { batch: 300 }), embed(over, { batch: 100 }));
    expect(batches).toEqual([over.filter((item) => item < 0)]);
    expect(run.result).toEqual(tenfold(over));
  });
});

test('the items of a map within a map are cached one by one', async () => {
  const ran = withOneCache({ f: (item: number) => item });
  const nested = (over: number[][]): object => ({ map: { over, each: { map: { task: 'f', cache: day } } } });
  expect(
    await ran(
      nested([
        [1, 2],
        [2, 3],
      ]),
    ),
  ).toBe('f f f');
  expect(await ran(nested([[3], [4, 1, 2]]))).toBe('f');
});

test('large results stored outside Redis are cached, and as arguments of a cached task they are compared by content', async () => {
  const ran = withOneCache({
    make: () => 'x'.repeat(2_000),
    again: () => 'x'.repeat(2_000),
    long: (text: string) => text.length,
  });
  const chain = (first: object, last: object): string =>
    largeValues + JSON.stringify({ chain: [first, { task: 'long', ...last }] });
  expect(await ran(chain({ task: 'make', cache: day }, { cache: day }))).toBe('make long');
  expect(await ran(chain({ task: 'again' }, { cache: day }))).toBe('again');
  expect(await ran(chain({ task: 'make', cache: day }, {}))).toBe('long');
  // A condition cannot read a reference.
  expect(await ran(chain({ task: 'make', cache: day }, { when: 'size(result) == 2000' }))).toBe('make long');
});

test('a canvas that a client sends through the broker shares the result cache with Workflows applied to the cluster', async () => {
  const ran = withOneCache({ add: (x: number, y: number) => x + y });
  const add = new Client().task<(x: number, y: number) => number>('add', { cache: { ttl: 3_600, version: '3' } });
  expect(await ran({ task: 'add', args: [1, 2], cache: { ttl: '1h', version: '3' } })).toBe('add');
  expect(await ran(add.s(1, 2))).toBe('');
  expect(() => add.s(1, 2).set({ cache: { ttl: 'a day' } })).toThrow("give an object such as { ttl: '24h'");
});

test.each([
  [{ task: 'f', cache: {} }, 'spec.cache.ttl: must be a duration like'],
  [{ task: 'f', cache: true }, 'spec.cache: must be an object, such as {ttl: 24h}'],
  [{ task: 'f', cache: { ttl: '0s' } }, 'spec.cache.ttl: must be greater than zero'],
  [{ task: 'f', cache: { ttl: '1h', version: 3 } }, 'spec.cache.version: must be text; put a number in quotes'],
  [{ task: 'f', cache: { ttl: '1h', sameImage: 'yes' } }, 'spec.cache.sameImage: must be true or false'],
  [{ task: 'f', cache: { ttl: '1h', verison: '3' } }, 'did you mean version?'],
  [{ chain: [{ task: 'f' }], cache: day }, 'spec.cache: is valid only on a task'],
  [{ map: { range: 2, each: { task: 'f' }, cache: day } }, 'spec.map.cache: is valid only in a map with task'],
  [{ task: 'f', link: [{ task: 'f', cache: day }] }, 'spec.link[0].cache: is not supported within link'],
  [{ task: 'f', linkError: [{ map: { task: 'f', range: 1, cache: day } }] }, 'map.cache: is not supported within link'],
  [{ task: 'f', finally: [{ task: 'f', cache: day }] }, 'spec.finally[0].cache: is not supported within link'],
])('a Workflow with an invalid or misplaced `cache` setting is refused: %j', async (spec, message) => {
  await expect(runWorkflow(spec, { tasks: { f: () => 1 } })).rejects.toThrow(message);
});
