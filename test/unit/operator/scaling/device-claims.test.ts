import { expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { PodFacts } from '#operator/conditions/pod-facts.ts';
import { DeviceClaims } from '#operator/observed/device-claims.ts';

const gpu = { resource: 'nvidia.com/gpu', count: 1 };
const ready: PodFacts = { name: 'a', isReady: true, isUnscheduled: false, restarts: 0 };
const pending = (schedulerMessage = '0/2 nodes are available: 2 Insufficient nvidia.com/gpu.'): PodFacts => ({
  ...ready,
  isReady: false,
  isUnscheduled: true,
  schedulerMessage,
});
const pool = (name: string, spec: object = {}, namespace = 'ml') =>
  ({ metadata: { namespace, name }, spec: { accelerator: gpu, ...spec } }) as WorkerPool;
const holder = pool('holder', { accelerator: { ...gpu, products: ['A100'] }, nodeSelector: { zone: 'a' } });

test.each([
  ['a pod that lacks the same device', pool('b'), [pending()], 1, 1],
  ['each device that its pods lack', pool('b', { accelerator: { ...gpu, count: 2 } }), [pending(), pending()], 2, 4],
  ['nothing for a pod that no waiting task needs', pool('b'), [pending()], 0, 0],
  ['nothing for a pod that lacks something else', pool('b'), [pending('Insufficient memory')], 1, 0],
  ['nothing in another namespace', pool('b', {}, 'other'), [pending()], 1, 0],
  ['nothing of another product', pool('b', { accelerator: { ...gpu, products: ['T4'] } }), [pending()], 1, 0],
  ['nothing on other nodes', pool('b', { nodeSelector: { zone: 'b' } }), [pending()], 1, 0],
] as const)(
  'a pool that waits for GPUs asks another pool to free only GPUs that it can use: it asks for %s',
  (...[, claimant, pods, missing, expected]) => {
    const claims = new DeviceClaims();
    claims.record(claimant, pods, missing, 0);
    expect(claims.podsClaimedFrom(holder, 0)).toBe(expected);
  },
);

test('for ten minutes after a pool has received a GPU, it gives up that GPU only to a pool that has no ready pod', () => {
  const claims = new DeviceClaims();
  const other = pool('b');
  claims.record(holder, [pending()], 1, 0);
  claims.record(holder, [ready], 0, 1_000);
  claims.record(other, [ready, pending()], 1, 2_000);
  expect([claims.podsClaimedFrom(holder, 599_000), claims.podsClaimedFrom(holder, 601_000)]).toEqual([0, 1]);
  claims.record(other, [pending()], 1, 3_000);
  expect(claims.podsClaimedFrom(holder, 3_000)).toBe(1);
  claims.forget('ml/b');
  expect(claims.podsClaimedFrom(holder, 3_000)).toBe(0);
});

test('a pool with GPUs from a resource claim keeps its pods when another pool waits for GPUs of the device plugin', () => {
  const claims = new DeviceClaims();
  claims.record(pool('b'), [pending()], 1, 0);
  expect(claims.podsClaimedFrom(pool('claimed', { accelerator: { ...gpu, claim: 'gpu' } }), 0)).toBe(0);
});

const claimed = { accelerator: { ...gpu, claim: 'gpu' } };

test.each([
  ['a resource claim', 'a resource claim', claimed, claimed, ready, 1],
  ['a resource claim', "a DeviceClass's plain limit", claimed, {}, { ...ready, hasImplicitClaim: true }, 1],
  ["a DeviceClass's plain limit", 'a resource claim', {}, claimed, ready, 1],
  ['a resource claim', 'a device plugin', claimed, {}, ready, 0],
] as const)('a pool that waits for %s asks a pool with %s only for a GPU that it can use', (...row) => {
  const [, , waiting, holding, pod, expected] = row;
  const claims = new DeviceClaims();
  claims.record(pool('a', holding), [pod], 0, 0);
  claims.record(pool('b', waiting), [pending('0/1 nodes are available: 1 cannot allocate all claims.')], 1, 0);
  expect(claims.podsClaimedFrom(pool('a', holding), 0)).toBe(expected);
});
