import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { inFullRun } from '../../support/vitest/full-run.ts';
import { isResultCopy } from '#core/celery/results/result-copy.ts';
import { RedisCacheStore } from '#io/cache/redis/redis-cache-store.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import type { TestConnection } from '../../support/connection.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { makeCertificate } from '../../support/network/certificate.ts';
import { forRelease, startCeleryWorker, withGreenPools, type CeleryRelease } from '../../support/celery/celery.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { resultsOf } from '../../support/redis/clients.ts';
import { planWithIds } from '../../support/runs/client-ids.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startObjectStore, type ObjectStore } from '../../support/servers/object-store.ts';
import { NEWEST_PYTHON } from '../../support/python/interpreters.ts';
import { startRedis, type RunningRedis } from '../../support/redis.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';

const MIB = 1024 ** 2;
const app = join(REPOSITORY, 'test', 'integration', 'celery', 'large.py');
const kinds: readonly (readonly [CeleryRelease, 'prefork' | 'gevent' | 'threads'])[] = [
  ['5.7.0', 'prefork'],
  ['5.7.0', 'gevent'],
  ...inFullRun(['5.2.7', 'prefork'], ['5.2.7', 'threads']),
];

let redis: RunningRedis;
/** It speaks TLS, with a certificate that only the connection knows. */
let objects: ObjectStore;
let caFile: string;
let storeKeys: Readonly<Record<string, string>>;

beforeAll(async () => {
  const certificate = makeCertificate();
  [redis, objects] = await Promise.all([startRedis(), startObjectStore(certificate)]);
  caFile = certificate.ca;
  storeKeys = { ...objects.keys, 'ca.crt': readFileSync(caFile, 'utf8') };
}, 600_000);

afterAll(async () => {
  await Promise.all([redis.stop(), objects.stop()]);
});

describe.each(kinds)(
  'with large values passed by reference through an object store, a worker of unmodified Celery %s (%s pool)',
  (release, pool) => {
    let connection: TestConnection;
    let pod: BoundProcess;
    let worker: WorkerProcess;
    let workflows: CeleryWorkflows;

    beforeAll(async () => {
      connection = {
        ...forRelease(release, redis.connection(kinds.findIndex(([one, other]) => one === release && other === pool))),
        ...objects.keys,
      };
      const env = { ARPEGGIO_CA_FILE: caFile };
      const tasks = join(REPOSITORY, 'test', 'integration', 'tasks');
      [pod, worker] = await Promise.all([
        startLaunched({
          ...(pool === 'gevent' ? { requirements: withGreenPools } : { release }),
          ...(release === '5.7.0' && { pythonVersion: NEWEST_PYTHON }),
          pool,
          app,
          connection: { ...connection, ...storeKeys },
          podUid: 'pod-a',
        }),
        startWorker({ connection, tasks, queues: 'typescript', podUid: 'pod-b', env }),
      ]);
      workflows = await CeleryWorkflows.open(connection, 'celery', { valuesAbove: 64 * 1024 });
    });

    afterAll(async () => {
      workflows.close();
      pod.child.kill('SIGKILL');
      await worker.stop('SIGKILL');
    });

    async function resultOf(spec: object): Promise<unknown> {
      const { result, state } = await workflows.run(spec);
      if (state !== 'Succeeded') throw new Error(`${result}: ${pod.output().slice(-3_000)}`);
      return JSON.parse(result);
    }

    const make = (mebibytes: number): object => ({ task: 'make_text', args: [mebibytes], immutable: true });

    test('gets large values as arguments, inside lists and as keyword arguments', async () => {
      const spec = {
        chain: [
          { ...make(2), name: 'two' },
          { group: [make(3), make(0)] },
          { task: 'measure', args: [1], kwargs: { named: { $result: 'two' } } },
        ],
      };
      expect(await resultOf(spec)).toEqual([[[3 * MIB, 0], 1], { named: 2 * MIB }]);
    });

    test('records in the result cache which container image produced a result, as a TypeScript worker does', async () => {
      const cached = { task: 'measure', immutable: true, cache: { ttl: '1h' } };
      await resultOf({ group: [cached, { ...cached, args: [1], queue: 'typescript' }] });
      const { entries } = await new RedisCacheStore({ ...resultsOf(connection), namespaceUid: 'test' }).page('0', 0);
      const named = entries
        .filter(({ origin }) => origin.task === 'measure')
        .flatMap(({ origin }) => origin.images ?? []);
      expect(new Set(named).size).toBe(2);
    });

    test('exchanges large values with tasks in TypeScript', async () => {
      const typescript = { queue: 'typescript' };
      expect(await resultOf({ chain: [make(2), { task: 'measure', ...typescript }] })).toEqual([2 * MIB]);
      const spec = { chain: [{ ...make(2), ...typescript }, { task: 'same' }, { task: 'measure' }] };
      expect(await resultOf(spec)).toEqual([[MIB], {}]);
    });

    test.each(['celery', 'typescript'])(
      'stores the full result, not a reference, under a task id that the client chose (queue %s)',
      async (queue) => {
        const plan = planWithIds({ chain: [{ ...make(2), queue }, { task: 'measure' }] }, (name) => `${queue}-${name}`);
        const { state } = await (await workflows.startPlan(plan)).ended;
        expect(state).toBe('Succeeded');
        await expect
          .poll(() => workflows.resultKeys.strlen(`celery-task-meta-${queue}-make_text`))
          .toBeGreaterThan(2 * MIB);
        expect(await workflows.resultKeys.get(`celery-task-meta-${queue}-make_text`)).toSatisfy((text: string) =>
          isResultCopy(text),
        );
      },
    );

    test("gets the full large arguments again when a task retries, although the retry's message holds only references", async () => {
      expect(await resultOf({ chain: [make(2), { task: 'again' }] })).toEqual([2 * MIB, 1, true]);
    });

    test("gives an errback a large keyword argument in full, but the failed task's large arguments only as references", async () => {
      const on_fail = { task: 'on_fail', kwargs: { text: { $result: 'made' } } };
      const { state } = await workflows.run({
        chain: [
          { ...make(2), name: 'made' },
          { task: 'fail', linkError: [on_fail] },
        ],
      });
      expect(state).toBe('Failed');
      const [args, length] = JSON.parse((await workflows.redis.lpop('test:failed')) ?? 'null') as [unknown[], number];
      expect(length).toBe(2 * MIB);
      expect(args).toEqual([{ 'arpeggio.dev/value': expect.stringMatching(/^s3:/) as string, bytes: 2 * MIB + 2 }]);
    });

    test('gets the full large value even if a custom task class wraps the call of the task', async () => {
      expect(await resultOf({ chain: [make(2), { task: 'in_context' }] })).toEqual(['in context', 2 * MIB]);
    });
  },
);

const strays: readonly CeleryRelease[] = ['5.7.0', '5.2.7'];

test.each(strays)(
  'a task of Celery %s fails with a specific error if its large argument or result cannot be read from or written to storage',
  async (release) => {
    const connection = { ...redis.connection(6 + strays.indexOf(release)), ...storeKeys };
    const wrong = { ...connection, valuesSecretKey: 'another' };
    const [pod, refused, workflows] = await Promise.all([
      startLaunched({ release, app, podUid: 'pod-a', connection }),
      startLaunched({ release, app, podUid: 'pod-b', queues: ['refused'], connection: wrong }),
      CeleryWorkflows.open(connection, 'celery', { valuesAbove: 64 * 1024 }),
    ]);
    const make = { task: 'make_text', args: [2] };
    const [unstored, unread] = await Promise.all([
      workflows.run({ ...make, queue: 'refused' }),
      workflows.run({ chain: [make, { task: 'measure', queue: 'refused' }] }),
    ]);
    expect(JSON.parse(unstored.result)).toMatchObject({ exc_type: 'ValueNotStored' });
    expect(JSON.parse(unread.result)).toMatchObject({ exc_type: 'ValueUnavailable' });
    expect(unstored.result + unread.result).toMatch(/(SignatureDoesNotMatch.*){2}/s);
    workflows.close();
    for (const { child } of [pod, refused]) child.kill('SIGKILL');
  },
);

test('a Celery worker outside any WorkerPool fails a task with ValueUnavailable if an argument is only a reference to a large stored value', async () => {
  const connection = { ...redis.connection(5), ...storeKeys };
  const [pod, plain, workflows] = await Promise.all([
    startLaunched({ app, podUid: 'pod-a', connection }),
    startCeleryWorker({ app, connection, queues: ['plain'] }),
    CeleryWorkflows.open(connection, 'celery', { valuesAbove: 64 * 1024 }),
  ]);
  const spec = {
    chain: [
      { task: 'make_text', args: [2] },
      { task: 'measure', queue: 'plain' },
    ],
  };
  const { state, result } = await workflows.run(spec);
  expect(state).toBe('Failed');
  expect(JSON.parse(result)).toMatchObject({ exc_type: 'ValueUnavailable' });
  workflows.close();
  pod.child.kill('SIGKILL');
  await plain.stop();
});
