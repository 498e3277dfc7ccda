import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import { releasedLauncher } from '../released/released-launcher.ts';
import { lastRelease } from '../released/releases.ts';
import { withDataFrames } from '../support/celery/celery.ts';
import { CeleryWorkflows } from '../support/celery/celery-workflows.ts';
import { startLocalCelery } from '../support/celery/local-celery.ts';
import { startLaunched, type LaunchedCelery } from '../support/launched-celery.ts';
import { pythonWithPyTorch } from '../support/python/pytorch.ts';
import { redisFixture } from '../support/redis/fixture.ts';
import { inFullRun } from '../support/vitest/full-run.ts';
import { sharedTempFolder } from '../support/vitest/shared-temp-folder.ts';
import { startWorker, type WorkerProcess } from '../support/worker-process.ts';
import { gpuMachine, isRealGpu } from './machine.ts';

const app = join(import.meta.dirname, 'values.py');
const redis = redisFixture();

let pods: readonly LaunchedCelery[];
let typescript: WorkerProcess;
let engines: Record<Place, CeleryWorkflows>;

/** The engine and the queue of a chain. Only `stored` has a value store. */
type Place = 'inline' | 'stored';

beforeAll(async () => {
  const machine = await gpuMachine(withDataFrames);
  const plain = redis.connection();
  const connection = { ...plain, values: 'volume://values' };
  const volume = { ARPEGGIO_VALUES_PATH: mkdtempSync(join(sharedTempFolder(), 'values-')) };
  const pool = (name: string) => ({ ...machine, app, connection, podUid: name, queues: [name] });
  const env = { ...machine.env, ...volume };
  const ownBackend = {
    settings: { keepsResultBackend: true },
    env: { ...machine.env, CELERY_RESULT_BACKEND: 'cache+memory://' },
    files: { results: plain.results },
  };
  const tasks = join(import.meta.dirname, '..', 'integration', 'array-tasks');
  [typescript, ...pods] = await Promise.all([
    startWorker({ connection, tasks, queues: 'typescript', podUid: 'typescript', env: volume }),
    startLaunched({ ...pool('inline'), connection: plain }),
    startLaunched({ ...pool('own-backend'), connection: plain, pool: 'solo', ...ownBackend }),
    startLaunched({ ...pool('stored'), env, pool: 'threads' }),
    startLaunched({ ...pool('older'), env, pool: 'solo', launcher: releasedLauncher(lastRelease.commit) }),
  ]);
  engines = {
    inline: await CeleryWorkflows.open(plain, 'inline'),
    stored: await CeleryWorkflows.open(connection, 'stored', {
      payloadLimits: { ...defaultPayloadLimits, byReference: 'ForTasks' },
    }),
  };
}, 600_000);

afterAll(async () => {
  for (const engine of Object.values(engines)) engine.close();
  await Promise.all([typescript.stop('SIGKILL'), ...pods.map((pod) => pod.stop())]);
});

/** The result of a chain, or its exception. */
async function endOf(engine: Place | CeleryWorkflows, ...chain: readonly object[]): Promise<unknown> {
  return JSON.parse((await (typeof engine === 'string' ? engines[engine] : engine).run({ chain })).result);
}

const errorOf = async (...args: Parameters<typeof endOf>): Promise<string> => JSON.stringify(await endOf(...args));

/** A step that returns `{value, accuracy, padding, call}`. The padding decides whether it fits into Redis. */
const make = (kind: string, place: Place = 'inline', fields: object = {}): object => ({
  task: 'make',
  name: 'made',
  args: [kind, place === 'stored' ? 2_000_000 : 200_000],
  ...fields,
});

const withValue = (task: string, fields: object = {}, ...args: readonly unknown[]): object => ({
  task,
  immutable: true,
  args: [{ $result: 'made.value' }, ...args],
  ...fields,
});

const rows = ['torch.float32 [0.0, 1.0]', 'torch.float32 [2.0, 3.0]', 'torch.float32 [0.0, 1.0]'];
const embed = { map: { task: 'embed', range: 3, batch: 2 } };

describe.each(['inline', 'stored'] as const)('a result with arrays that is %s, of a step without options,', (place) => {
  test('reaches the next step with its tensors on the CPU, and its arrays, frames and registered types unchanged', async () => {
    expect(await endOf(place, make('samples', place), withValue('differences', {}, 'samples'))).toEqual([]);
  });

  test('reaches a TypeScript step as typed arrays', async () => {
    const got = await endOf(place, make('for TypeScript', place), withValue('show', { queue: 'typescript' }));
    const matrix = ['float32 [0,1,2]', 'float32 [3,4,5]'];
    expect(got).toEqual([[matrix, ['float32 [0,1,2]'], { score: 1, weights: 'int16 [1]' }]]);
  });

  test('keeps its integer keys through `$result`, which are strings in TypeScript', async () => {
    const keys = withValue('keys_of', { args: [{ $result: 'made.value.state' }] });
    expect(await endOf(place, make('optimizer', place, { cache: { ttl: '1h' } }), keys)).toEqual([1, 0]);
    const got = await endOf(place, make('optimizer', place), withValue('show', { queue: 'typescript' }));
    expect(got).toEqual([{ state: { 0: {}, 1: { step: ['float32 [0]'] } } }]);
  });

  test('keeps the integer keys of the items of a batch', async () => {
    const map = { task: 'by_position', range: 3, batch: 2 };
    expect(await endOf(place, { map }, { map: { task: 'keys_of' } })).toEqual([[0], [1], [2]]);
  });

  test('gives a TypeScript step a frame as an Arrow stream', async () => {
    const got = await endOf(place, make('frame', place), withValue('show', { queue: 'typescript' }));
    expect(got).toEqual([expect.stringMatching(/^bytes ffffffff.+ffffffff00000000$/)]);
  });

  test('lets a condition read its numbers, but not its arrays', async () => {
    const gated = (when: string) => [make('tensor', place), { task: 'describe', when, immutable: true, args: [1] }];
    expect(await endOf(place, ...gated('result.accuracy > 0.5'))).toBe(1);
    expect(await errorOf(place, ...gated('size(result.value) > 0'))).toContain('which only tasks can read');
  });

  test('lets `$result` and a condition read the fields of a registered type', async () => {
    const reader = { when: 'result.value.score == 0.5', args: [{ $result: 'made.value.score' }] };
    expect(await endOf(place, make('trial', place), withValue('describe', reader))).toBe(0.5);
  });

  test('comes from the cache as it was returned', async () => {
    const reader = withValue('describe', { args: [[{ $result: 'made.call' }, { $result: 'made.value' }]] });
    const chain = [make('tensors', place, { cache: { ttl: '1h' } }), reader];
    const first = await endOf(place, ...chain);
    const tensors = ['torch.float32 [[0.0, 1.0, 2.0]]', 'torch.bfloat16 [[0.0, 1.0, 2.0]]'];
    expect(first).toEqual([expect.any(String), tensors]);
    expect(await endOf(place, ...chain)).toEqual(first);
  });

  test('reaches a step in a worker of the last release', async () => {
    const reader = withValue('differences', { queue: 'older' }, 'samples');
    expect(await endOf(place, make('samples', place), reader)).toEqual([]);
  });

  test('has one row for each item of a batch', async () => {
    expect(await endOf(place, embed, { task: 'describe' })).toEqual(rows);
    expect(await endOf(place, embed, { map: { task: 'describe' } })).toEqual(rows);
  });
});

test('with `binary`, integer keys are kept beside a tensor, and become strings beside arrays alone', async () => {
  const keys = withValue('keys_of', { args: [{ $result: 'made.value.state' }] });
  expect(await endOf('stored', make('optimizer', 'inline', { binary: true }), keys)).toEqual([1, 0]);
  expect(await endOf('stored', make('scores', 'inline', { binary: true }), withValue('keys_of'))).toEqual(['0']);
});

test('a step that returns NaT fails with an error that says what to do', async () => {
  expect(await errorOf('inline', make('NaT'), { task: 'describe' })).toMatch(/EncodeError.*NaT.*return None/);
});

test('a client gets a dict with integer keys as an object', async () => {
  expect(await endOf('inline', make('optimizer'), withValue('same'))).toEqual({ state: { 0: {}, 1: { step: [[0]] } } });
});

test('the rows of a batch go to the value store when their list is too long for a message', async () => {
  const payloadLimits = { resultBytes: 500, listBytes: 1_000, byReference: 'ForTasks' } as const;
  const engine = await CeleryWorkflows.open(engines.stored.connection, 'stored', { payloadLimits });
  onTestFinished(() => engine.close());
  const map = { task: 'embed', range: 12, batch: 2 };
  const got = await endOf(engine, { map }, { task: 'describe' });
  expect(got).toEqual(Array.from({ length: 6 }, () => rows.slice(0, 2)).flat());
});

test('a step returns a tensor after it has retried with headers of its own and replaced itself', async () => {
  expect(await endOf('inline', { task: 'indirectly' }, { task: 'describe' })).toBe('torch.float32 [[0.0, 1.0]]');
});

test.each([false, true])(
  'a returned tensor is freed without a garbage collection, if the next step has immutable: %s',
  async (immutable) => {
    expect(await endOf('inline', { task: 'watched' }, { task: 'is_freed', immutable })).toBe(true);
  },
);

test('a step passes arrays in a pool whose app has a result backend of its own', async () => {
  const there = { queue: 'own-backend' };
  const chain = [make('samples', 'inline', there), withValue('differences', there, 'samples')];
  expect(await endOf('inline', ...chain)).toEqual([]);
  expect(pods[1]?.output()).toContain('results:     memory://');
});

test('the tensors of a batch that was split for lack of memory give one row for each item', async () => {
  const map = { task: 'embed_two_at_most', range: 3, batch: 3 };
  expect(await endOf('inline', { map }, { task: 'describe' })).toEqual(rows);
});

test('the calls of a chunk get and return tensors', async () => {
  const chunked = (task: string) => ({ map: { task, chunk: 2 } });
  expect(await endOf('inline', embed, chunked('same'), chunked('describe'))).toEqual(rows);
});

test('a client gets the tensors of a final result as lists', async () => {
  expect(await endOf('inline', embed)).toEqual([
    [0, 1],
    [2, 3],
    [0, 1],
  ]);
});

const overValue = { map: { task: 'describe', over: { $result: 'made.value' } } };

test('a map takes its items from a list of tensors, but not from the rows of a tensor', async () => {
  expect(await endOf('inline', make('tensors'), overValue)).toHaveLength(2);
  expect(await errorOf('inline', make('tensor'), overValue)).toMatch(/NotAList.*only tasks can split/);
});

test.each([
  { what: 'a path', step: make('path'), says: /EncodeError.*PosixPath is not JSON.*register_type/ },
  { what: 'column names of mixed types', step: make('mixed columns'), says: /EncodeError.*rename\(columns=str\)/ },
  { what: 'booleans as column names', step: make('boolean columns'), says: /EncodeError.*rename\(columns=str\)/ },
  { what: 'a column of unequal dicts', step: make('unequal dicts'), says: /EncodeError.*the column cells/ },
  { what: 'the key of an inline value', step: make('lookalike'), says: /EncodeError.*cannot have the key/ },
  { what: 'too much for Redis', step: make('tensor', 'stored'), says: /ResultTooLarge.*add a value store/ },
  { what: 'a frame, without pyarrow', step: { task: 'frame_without_pyarrow' }, says: /EncodeError.*add pyarrow/ },
  ...(isRealGpu ? [{ what: 'a sparse tensor', step: make('sparse'), says: /EncodeError.*to_dense/ }] : []),
])('a step that returns $what fails with an error that says what to do', async ({ step, says }) => {
  expect(await errorOf('inline', step, { task: 'describe' })).toMatch(says);
});

const allKinds = [make('kinds of PyTorch'), withValue('differences', {}, 'kinds of PyTorch')];

test.runIf(isRealGpu)('tensors of all types and strides keep their contents', async () => {
  expect(await endOf('inline', ...allKinds)).toEqual([]);
});

describe.skipIf(isRealGpu)('without a GPU', () => {
  test('`arpeggio run` passes arrays of any size without a TaskQueue', async () => {
    const { env } = await gpuMachine(withDataFrames);
    const connection = redis.connection();
    const options = { app, connection, requirements: withDataFrames, concurrency: 1 };
    const local = await startLocalCelery({
      ...options,
      env: { PYTHONPATH: `${import.meta.dirname}:${env['PYTHONPATH']}` },
    });
    const engine = CeleryWorkflows.overLocal(connection, local);
    onTestFinished(() => (engine.close(), local.stop()));
    for (const place of ['inline', 'stored'] as const)
      expect(await endOf(engine, make('samples', place), withValue('differences', {}, 'samples'))).toEqual([]);
  });

  test.each(inFullRun('cpu'))(
    'tensors of the real PyTorch on the %s keep their contents, whatever their type and strides',
    async (device) => {
      const { python } = await pythonWithPyTorch();
      const options = { python, app, connection: redis.connection(), env: { VALUES_DEVICE: device } };
      const pod = await startLaunched({ ...options, podUid: 'pytorch', queues: ['pytorch'] });
      const engine = await CeleryWorkflows.open(options.connection, 'pytorch');
      onTestFinished(() => (engine.close(), pod.stop()));
      expect(await endOf(engine, ...allKinds)).toEqual([]);
      expect(await errorOf(engine, make('sparse'), { task: 'describe' })).toContain('to_dense');
    },
    900_000,
  );
});
