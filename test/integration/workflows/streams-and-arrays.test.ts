import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { withGreenPools } from '../../support/celery/celery.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startLocalCelery, type LocalCelery } from '../../support/celery/local-celery.ts';
import { startObjectStore, type ObjectStore } from '../../support/servers/object-store.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';

const redis = redisFixture();
const app = join(REPOSITORY, 'test', 'integration', 'celery', 'arrays.py');

let objects: ObjectStore;
let pods: readonly BoundProcess[];
let worker: WorkerProcess;
let apart: WorkerProcess;
let local: LocalCelery;
let inPools: CeleryWorkflows | undefined;
let onLaptop: CeleryWorkflows | undefined;

/** `numpy` is Celery 5.7 with NumPy, `old` is Celery 5.2 without, `storeless` has no value store, and `process` has `ownProcess`. */
beforeAll(async () => {
  objects = await startObjectStore();
  const connection = { ...redis.connection(), ...objects.keys };
  const requirements = withGreenPools;
  const pool = (name: string) => ({ app, connection, podUid: name, queues: [name] });
  const tasks = join(REPOSITORY, 'test', 'integration', 'array-tasks');
  [worker, apart, local, ...pods] = await Promise.all([
    startWorker({ connection, tasks, queues: 'typescript', podUid: 'typescript' }),
    startWorker({
      connection,
      tasks,
      queues: 'process',
      podUid: 'process',
      env: { ARPEGGIO_OWN_PROCESS: 'true' },
    }),
    startLocalCelery({ app, requirements, connection, concurrency: 1 }),
    startLaunched({ ...pool('numpy'), requirements }),
    startLaunched({ ...pool('old'), release: '5.2.7', pool: 'threads' }),
    startLaunched({ ...pool('storeless'), pool: 'solo', connection: redis.connection() }),
  ]);
  const payloadLimits = { resultBytes: 3_000, listBytes: 4_000, byReference: 'ForTasks' } as const;
  inPools = await CeleryWorkflows.open(connection, 'numpy', { payloadLimits });
  onLaptop = CeleryWorkflows.overLocal(connection, local);
}, 600_000);

afterAll(async () => {
  for (const workflows of [inPools, onLaptop]) workflows?.close();
  for (const { child } of pods) child.kill('SIGKILL');
  await Promise.all([worker.stop('SIGKILL'), apart.stop('SIGKILL'), local.stop()]);
  await objects.stop();
});

type Place = 'numpy' | 'old' | 'typescript' | 'process' | 'storeless' | 'laptop';

const task = (name: string, place: Place, fields: object = {}): object => ({
  task: name,
  ...(place === 'laptop' ? {} : { queue: place }),
  ...fields,
});

/** The result of a chain, or its exception. */
async function endOf(place: Place, ...chain: readonly object[]): Promise<unknown> {
  const ended = await (place === 'laptop' ? onLaptop : inPools)?.run({ chain });
  return JSON.parse(ended?.result ?? '');
}

const numbers = (count: number): string[] => Array.from({ length: count }, (_, at) => String(at));
const rows = ['float32 [0,0.5]', 'float32 [1,1.5]', 'float32 [2,2.5]'];
const binary = { binary: true };
const stream = { stream: true };

describe.each(['numpy', 'old', 'typescript', 'process'] as const)(
  'a list that is too large for a message, on the workers of the pool %s,',
  (place) => {
    test.each([
      { of: 'single results', map: task('pad', place) },
      { of: 'chunks', map: task('pad', place, { chunk: 3 }) },
      { of: 'batches', map: task('pad_all', place, { batch: 3 }) },
    ])(
      'reaches the next task complete and in order, as a list or as an iterator, when a map produces it as $of',
      async ({ map }) => {
        const readers = { group: [task('show', place), task('show', place, stream)] };
        const got = await endOf(place, { map: { ...map, range: 20 } }, readers);
        expect(got).toEqual([[numbers(20)], [{ iterator: numbers(20) }]]);
      },
    );
  },
);

describe.each(['numpy', 'old', 'typescript', 'laptop'] as const)(
  'the step options `stream` and `binary` on the workers of the pool %s',
  (place) => {
    test('`stream` turns lists that come from other steps into iterators, even short lists, and leaves other arguments as they are', async () => {
      const first = task('show', place, { name: 'first', args: [1, [2]] });
      const own = {
        args: [[3], { $result: 'first' }, [{ $result: 'first' }]],
        kwargs: { named: { $result: 'first' } },
      };
      const iterator = { iterator: [1, [2]] };
      const got = await endOf(place, first, task('show', place, { ...stream, ...own }));
      expect(got).toEqual([iterator, [3], iterator, [[1, [2]]], { named: iterator }]);
      expect(await endOf(place, task('pad', place, { args: [1] }), task('show', place, stream))).toEqual(['1']);
    });

    test('bytes that a chunked map returns are passed in binary, and the next map gets them item by item', async () => {
      const maps = [task('raw', place, { ...binary, range: 3, chunk: 2 }), task('show', place, { chunk: 2 })];
      expect(await endOf(place, ...maps.map((map) => ({ map })))).toEqual([['bytes 00'], ['bytes 01'], ['bytes 02']]);
    });

    test('a `when` condition can read a small field of a binary result, and the next step still gets the binary field', async () => {
      const gated = (when: string) =>
        endOf(
          place,
          task('trained', place, { ...binary, name: 'fit', args: [0.75] }),
          task('show', place, { when, immutable: true, args: [{ $result: 'fit.model' }] }),
        );
      const model = place === 'old' ? 'bytes 77656967687473' : 'float32 [1,2]';
      expect(await gated('result.accuracy > 0.5')).toEqual([model]);
      expect(JSON.stringify(await gated('size(result.losses) > 0'))).toContain('which only tasks can read');
    });

    test('a batch task fails if the array that it returns has too few rows', async () => {
      const got = await endOf(place, { map: task('too_few', place, { ...binary, range: 3, batch: 3 }) });
      expect(JSON.stringify(got)).toContain('the task received 3 items and returned a list of 2');
    });
  },
);

test.each([
  { from: 'numpy', to: 'numpy', want: rows },
  { from: 'numpy', to: 'typescript', want: rows },
  { from: 'typescript', to: 'numpy', want: rows },
  { from: 'typescript', to: 'typescript', want: rows },
  { from: 'process', to: 'process', want: rows },
  { from: 'laptop', to: 'laptop', want: rows },
  { from: 'numpy', to: 'old', want: [0, 1, 2].map((at) => [at, at + 0.5]) },
] as const)(
  'an array returned by a batch task in the pool $from reaches the next task in the pool $to as one row per item',
  async ({ from, to, want }) => {
    const map = task('embed', from, { ...binary, range: 3, batch: 2 });
    const got = await endOf(from, { map }, { group: [task('show', to), task('show', to, stream)] });
    expect(got).toEqual([[want], [{ iterator: want }]]);
  },
);

test("megabytes of binary data pass unchanged from one task's process to another's", async () => {
  const map = task('megabyte', 'process', { ...binary, over: [1, 2, 3] });
  expect(await endOf('process', { map }, task('byte_sums', 'process', stream))).toEqual([1e6, 2e6, 3e6]);
});

test.each(['numpy', 'laptop'] as const)(
  'every kind of array keeps its type when it is passed from one task to the next in the pool %s',
  async (place) => {
    expect(await endOf(place, task('all_kinds', place, binary), task('differences', place))).toEqual([]);
  },
);

const matrix = [
  [1, 2],
  [3, 4],
];

test.each([
  { to: 'typescript', want: { matrix: ['float32 [1,2]', 'float32 [3,4]'], ids: 'uint16 [7]' } },
  { to: 'old', want: { matrix, ids: [7] } },
] as const)('NumPy arrays are converted to a form that the pool $to can read', async ({ to, want }) => {
  const got = await endOf(to, task('make', 'numpy', { ...binary, args: ['shared'] }), task('show', to));
  expect(got).toEqual([{ ...want, mask: [true, false], raw: 'bytes 00ff', score: 0.5 }]);
});

test('a result without arrays is passed as JSON even if its step sets `binary`', async () => {
  expect(await endOf('numpy', task('make', 'numpy', { ...binary, args: ['number'] }))).toEqual([0.5, 2]);
});

test.each([
  { kind: 'objects', from: 'numpy', to: 'numpy', says: /EncodeError.*without pickle; return its tolist/ },
  { kind: 'masked', from: 'numpy', to: 'numpy', says: /EncodeError.*masked array would lose its mask/ },
  { kind: 'dates', from: 'numpy', to: 'typescript', says: /ValueUnavailable.*M8.*JavaScript does not support/ },
  { kind: 'dates', from: 'numpy', to: 'old', says: /ValueUnavailable.*M8.*add numpy to the image/ },
  { kind: 'shared', from: 'storeless', to: 'numpy', says: /ValueNotStored.*add the values key/ },
] as const)(
  'passing an unsupported array ($kind) from the pool $from to the pool $to fails with an error that explains why',
  async ({ kind, from, to, says }) => {
    const got = await endOf(from, task('make', from, { ...binary, args: [kind] }), task('show', to));
    expect(JSON.stringify(got)).toMatch(says);
  },
);

describe.each(['numpy', 'old', 'laptop'] as const)(
  'a Celery task with `stream` or `binary` in the pool %s',
  (place) => {
    test('that retries with headers of its own gets its streamed list again from the first item', async () => {
      const map = task('raw', place, { ...binary, range: 2 });
      const got = await endOf(place, { map }, task('show_again', place, stream));
      expect(got).toEqual([{ iterator: ['bytes 00', 'bytes 01'] }]);
    });

    const all = { iterator: numbers(12) };
    test.each([
      { how: 'retry', want: [all] },
      { how: 'retry by name', want: [all] },
      { how: 'replace', want: [all] },
      { how: 'replace by a chain', want: [[all], all] },
      { how: 'replace by a chord', want: [[[0, all]], all] },
    ])(
      'can pass its input iterator to its own retry or replacement task, which receives the whole list ($how)',
      async ({ how, want }) => {
        const map = task('pad', place, { range: 12 });
        expect(await endOf(place, { map }, task('pass_on', place, { ...stream, args: [how] }))).toEqual(want);
      },
    );

    test('that returns its input iterator has the whole list as its result', async () => {
      const returning = task('pass_on', place, { ...stream, args: ['return'] });
      const got = await endOf(place, { map: task('pad', place, { range: 5 }) }, returning, task('show', place));
      expect(got).toEqual([numbers(5)]);
    });

    test('that replaces itself passes the `binary` option on to its replacement', async () => {
      const got = await endOf(place, task('handed_over', place, { ...binary, args: [1] }));
      expect(got).toHaveProperty(['arpeggio.dev/value']);
    });
  },
);

test.each(['replace', 'replace by a chain'])(
  "a Celery task's streamed list reaches a TypeScript task as an iterator after a %s",
  async (how) => {
    const passing = task('pass_on', 'numpy', { ...stream, args: [how, 'typescript'] });
    const got = await endOf('numpy', { map: task('pad', 'numpy', { range: 12 }) }, passing);
    expect((got as unknown[]).at(-1)).toEqual({ iterator: numbers(12) });
  },
);

test('a TypeScript task that retries gets its streamed list again from the first item', async () => {
  const map = task('pad', 'typescript', { range: 12 });
  const got = await endOf('typescript', { map }, task('show_again', 'typescript', stream));
  expect(got).toEqual([{ iterator: numbers(12) }]);
});
