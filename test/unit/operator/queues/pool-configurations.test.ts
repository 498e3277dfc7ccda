import { expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { KubeRequest } from '#io/kube/client.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { buildConnectionVolume } from '#operator/desired/connection-volume.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';
import type { Reflectors } from '#operator/observed/reflectors.ts';
import { PoolConfigurations } from '#operator/observed/releases/pool-configurations.ts';

const pool = { metadata: { namespace: 'ml', name: 'embed' } } as WorkerPool;
const at = (second: number): string => new Date(second * 1_000).toISOString();
const own = [buildConnectionVolume('arpeggio'), { name: 'arpeggio-launcher', configMap: { name: 'embed-launcher-1' } }];

function open(volumes: readonly object[] = [...own, { name: 'settings', configMap: { name: 'settings' } }]) {
  const world = { nowMs: 0, key: 'key', model: 'a', writtenAt: 10, error: undefined as KubeError | undefined };
  const timeouts = new Set<() => void>();
  const server = { silence: Promise.resolve() };
  const pods: Pod[] = [];
  const paths: string[] = [];
  const call = ({ path }: KubeRequest): Promise<string> => {
    paths.push(path);
    const managedFields = [
      { time: at(world.writtenAt), fieldsV1: { 'f:data': {} } },
      { time: at(9_999), fieldsV1: { 'f:metadata': {} } },
    ];
    const object = { metadata: { creationTimestamp: at(1), managedFields }, data: { MODEL: world.model } };
    return world.error ? Promise.reject(world.error) : server.silence.then(() => JSON.stringify(object));
  };
  const deployment = { spec: { template: { spec: { volumes } } } };
  const configurations = new PoolConfigurations({
    client: { call },
    reflectors: { deployments: { get: () => deployment }, pods: { group: () => pods } } as unknown as Reflectors,
    sealKeys: { load: () => Promise.resolve(Buffer.from(world.key)) },
    timers: {
      nowMs: () => world.nowMs,
      after: (_delayMs, timeOut) => {
        timeouts.add(timeOut);
        return () => timeouts.delete(timeOut);
      },
    },
  });
  const startPod = (second: number): void => {
    const status = { containerStatuses: [{ name: 'worker', state: { running: { startedAt: at(second) } } }] };
    pods.push({ metadata: { name: `pod-${second}`, uid: String(second) }, status });
  };
  const readAfter = (change: Partial<typeof world> = {}) => {
    Object.assign(world, { nowMs: world.nowMs + 5_000 }, change);
    return configurations.of(pool, pods);
  };
  return { pods, paths, server, timeouts, startPod, readAfter };
}

test('the launcher and the connection are no part of the configuration of a pool, and are not read', async () => {
  const { readAfter, paths } = open(own);
  expect([await readAfter(), paths]).toEqual([{ digest: '' }, []]);
});

test('the digest of a configuration depends on its data and on the key, and not on the time of a write', async () => {
  const { readAfter } = open();
  const first = await readAfter();
  expect(await readAfter({ writtenAt: 20 })).toEqual(first);
  expect(await readAfter({ model: 'b' })).not.toEqual(first);
  expect(await readAfter({ model: 'a', key: 'other' })).not.toEqual(first);
});

test.for([
  { startedAt: 9, has: 'problem' },
  { startedAt: 10, has: 'problem' },
  { startedAt: 11, has: 'digest' },
])('a pod from second $startedAt gives a $has if the data was written in second 10', async ({ startedAt, has }) => {
  const { readAfter, startPod } = open();
  startPod(startedAt);
  expect(Object.keys(await readAfter())).toEqual([has]);
});

test('a pod keeps its configuration through a write of the same data, and loses it when a key is removed', async () => {
  const { readAfter, startPod } = open();
  startPod(11);
  const first = await readAfter();
  expect(await readAfter({ writtenAt: 20 })).toEqual(first);
  // Removing a key leaves no time in `managedFields`.
  expect(await readAfter({ writtenAt: 10, model: '' })).toHaveProperty('problem');
});

test('a pod that started between an edit and its undoing does not pass for one with the current data', async () => {
  const { readAfter, startPod } = open();
  await readAfter();
  startPod(15);
  expect(await readAfter({ writtenAt: 20 })).toHaveProperty('problem');
});

test('a recent reading is reused, unless a pod has started since', async () => {
  const { readAfter, startPod, paths } = open();
  const first = await readAfter({ nowMs: 0 });
  expect([await readAfter({ nowMs: 1, model: 'b' }), paths.length]).toEqual([first, 1]);
  startPod(11);
  expect((await readAfter({ nowMs: 2 })).digest).not.toBe(first.digest);
});

test('a configuration that the operator may not read has no digest, and gives the refusal', async () => {
  const error = new KubeError('Forbidden', 'configmaps "settings" is forbidden');
  expect(await open().readAfter({ error })).toEqual({ problem: expect.stringContaining(error.message) as string });
});

test('a silent API server holds up only the first lookups, and gets no further reads until it responds', async () => {
  const { readAfter, server, timeouts, paths } = open();
  const { promise, resolve } = Promise.withResolvers<undefined>();
  server.silence = promise;
  const first = readAfter();
  for (const timeOut of timeouts) timeOut();
  const unknown = { problem: expect.stringContaining('does not respond') as string };
  expect([await first, await readAfter(), paths.length]).toEqual([unknown, unknown, 1]);
  resolve(undefined);
  await expect.poll(() => readAfter()).toHaveProperty('digest');
});
