import { describe, expect, test } from 'vitest';
import { stringifyJson } from '#core/base/json-text.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { decodeSentCanvas, encodeSentCanvas } from '#core/runs/canvas/sent-canvas-codec.ts';
import { poolLabel } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { Route } from '#operator/engine/ports/route.ts';
import type { Deployment, Pod } from '#operator/observed/observed-objects.ts';
import { poolKeyOf, type Reflectors } from '#operator/observed/reflectors.ts';
import type { Configuration } from '#operator/observed/releases/pool-configurations.ts';
import { QueueReleases } from '#operator/observed/releases/queue-releases.ts';
import { templateHashOf } from '#operator/observed/releases/release.ts';
import { CountingReflector, fakeReflectorsOf } from '../support/fixtures/fake-reflectors.ts';
import { CacheWorld, shown } from './cache-world.ts';

const cache = { ttl: '1h' };
const price = { task: 'price', args: [7], cache };
const first = { image: 'app:1' };
const second = { image: 'app:2' };

/** An engine whose queue `default` is served by the pools and pods that the test puts into the operator's caches. */
async function open() {
  const world = new CacheWorld();
  const route = world.router('price', undefined) as Route;
  world.router = (_task, queue = 'default') => ({ ...route, queue, taskQueue: queue });
  const seen = {
    ...fakeReflectorsOf(),
    deployments: new CountingReflector<Deployment>(() => []),
    pods: new CountingReflector<Pod>((pod) => [poolKeyOf(pod)]),
  };
  const configurations = { of: (): Promise<Configuration> => Promise.resolve({ digest: '' }) };
  const releases = new QueueReleases('n', seen as unknown as Reflectors, configurations);
  const engine = await world.engine({ cache: { ...world.ports().cache, releases } });
  let versions = 0;
  const metadataOf = (name: string) => ({ name, namespace: 'n', uid: name, resourceVersion: String((versions += 1)) });
  const specOf = (fields: object) => ({ queues: ['default'], ...fields }) as unknown as WorkerPool['spec'];
  const edit = (fields: object, pool = 'shop'): void =>
    seen.workerPools.put({ metadata: metadataOf(pool), spec: specOf(fields) } as unknown as WorkerPool);
  /** Does what the pool's controller does. `undoneTo` is the release whose template it has restored. */
  const release = (fields: object, { pool = 'shop', undoneTo = fields, annotations = {} } = {}): void => {
    edit(fields, pool);
    const applied = { 'arpeggio.dev/applied-for': `${versions}.chart.${templateHashOf(specOf(fields))}` };
    const ofPods = { 'arpeggio.dev/release': templateHashOf(specOf(undoneTo)), ...annotations };
    const spec = { template: { metadata: { annotations: ofPods } } };
    seen.deployments.put({ metadata: { ...metadataOf(pool), annotations: applied }, spec });
  };
  const startPod = (name: string, pool = 'shop'): void => {
    const template = seen.deployments.get(`n/${pool}`)?.spec?.template?.metadata;
    seen.pods.put({ metadata: { ...template, ...metadataOf(name), labels: { [poolLabel]: pool } } });
  };
  const stopPod = (name: string): void => seen.pods.remove({ metadata: metadataOf(name) });
  let runs = 0;
  const start = (spec: object, settings?: object) => world.start(engine, (runs += 1).toString(16), spec, settings);
  /** The pod takes the oldest message, and returns its own name for the call, or for each item of a batch. */
  const work = async (pod: string, more: object = {}): Promise<void> => {
    const taken = world.take();
    const [items] = taken.args;
    await world.succeed(taken, Array.isArray(items) ? items.map(() => pod) : pod, { worker: `celery@${pod}`, ...more });
  };
  /** Resolves to the result, which names the pods that computed it. */
  const run = async (pod: string, spec: object = price, settings?: object): Promise<unknown> => {
    const driver = await start(spec, settings);
    while (world.waiting.length > 0) await work(pod);
    return shown(driver).result;
  };
  release(first);
  startPod('old');
  return { world, seen, configurations, route, edit, release, startPod, stopPod, start, work, run };
}

test('a sent canvas keeps `sameImage: false` when it is stored', () => {
  const { root } = normalise({ task: 'price', cache: { ...cache, sameImage: false } });
  const text = encodeSentCanvas({ root, finally: [], sent: { id: 'x' } });
  expect(decodeSentCanvas(text)).toMatchObject({ value: { format: 3, root: { cache: { sameImage: false } } } });
});

describe('a cached result', () => {
  const restart = { annotations: { 'kubectl.kubernetes.io/restartedAt': '2027-01-01T00:00:00Z' } };
  const reconnect = { annotations: { 'arpeggio.dev/connection-version': '2' } };

  test.each([
    ['another image', second, {}, 'new'],
    ['another variable', { ...first, env: [{ name: 'MODEL', value: 'large' }] }, {}, 'new'],
    ['another envFrom', { ...first, envFrom: [{ configMapRef: { name: 'prices' } }] }, {}, 'new'],
    ['a restart', first, restart, 'new'],
    ['another number of replicas', { ...first, replicas: 5 }, {}, 'old'],
    ['an upgrade of the operator or a new connection password', first, reconnect, 'old'],
    ['a release that was undone', second, { undoneTo: first }, 'old'],
  ])('after %s (%j, %j) comes from the %s pod', async (_, fields, how, pod) => {
    const { release, startPod, stopPod, run } = await open();
    await run('old');
    stopPod('old');
    release(fields, how);
    startPod('new');
    expect([await run('new'), await run('unused')]).toEqual([pod, pod]);
  });

  test.each([
    [{ version: '1' }, 'old'],
    [{ sameImage: false }, 'old'],
    [{ version: '' }, 'new'],
    [{ version: '1', sameImage: true }, 'new'],
  ])('with %j comes from the %s pod after a release', async (policy, pod) => {
    const { release, startPod, stopPod, run } = await open();
    const spec = { ...price, cache: { ...cache, ...policy } };
    await run('old', spec);
    stopPod('old');
    release(second);
    startPod('new');
    expect(await run('new', spec)).toBe(pod);
  });

  test.each([
    [{}, 'new'],
    [{ version: '1' }, 'old'],
    [{ sameImage: false }, 'old'],
  ])('with %j comes from the %s pod after a change of configuration, or while that is unknown', async (policy, pod) => {
    for (const next of [{ digest: 'edited' }, { problem: 'forbidden' }]) {
      const { configurations, startPod, run } = await open();
      const spec = { ...price, cache: { ...cache, ...policy } };
      await run('old', spec);
      configurations.of = () => Promise.resolve(next);
      startPod('new');
      expect(await run('new', spec)).toBe(pod);
    }
  });

  test('is used while its pool has no pods or is paused, but not once the pool has been edited', async () => {
    const { edit, stopPod, run } = await open();
    await run('old');
    stopPod('old');
    expect(await run('new')).toBe('old');
    edit({ ...first, paused: true });
    expect(await run('new')).toBe('old');
    edit(second);
    expect(await run('new')).toBe('new');
  });

  test('belongs to the release of the pod that computed it during a rollout, also for the call that waited', async () => {
    const { world, release, startPod, stopPod, start, work, run } = await open();
    release(second);
    startPod('new');
    const calls = [await start(price), await start(price)];
    expect(world.waiting).toHaveLength(1);
    await work('old');
    await work('new');
    expect(calls.map((each) => shown(each).result)).toEqual(['old', 'new']);
    await run('old', { ...price, args: [8] });
    stopPod('old');
    expect([await run('unused'), await run('new', { ...price, args: [8] })]).toEqual(['new', 'new']);
  });

  test.each([
    ['a pool that was since deleted and created again', '2027-01-01T00:00:00Z', 'new'],
    ['its own pool', '2027-01-03T00:00:00Z', 'stopping'],
  ])('of a terminating pod of %s, created at %s, leaves the next call to the %s pod', async (_, createdAt, pod) => {
    const { seen, stopPod, startPod, run } = await open();
    stopPod('old');
    const { metadata } = seen.deployments.get('n/shop') as Deployment;
    // The pods of a Deployment's first release have no annotation that names it.
    seen.deployments.put({
      metadata: { ...metadata, resourceVersion: 'x', creationTimestamp: '2027-01-02T00:00:00Z' },
    });
    const times = { creationTimestamp: createdAt, deletionTimestamp: '2027-01-04T00:00:00Z' };
    seen.pods.put({ metadata: { name: 'stopping', namespace: 'n', labels: { [poolLabel]: 'shop' }, ...times } });
    startPod('new');
    await run('stopping');
    expect(await run('new')).toBe(pod);
  });

  test.each([{}, { batch: 2 }])('is never in one list with results of another release: %j', async (batch) => {
    const { release, startPod, stopPod, run } = await open();
    const embed = (over: number[]) => ({ map: { task: 'embed', over, cache, ...batch } });
    await run('old', embed([1, 2]));
    stopPod('old');
    release(second);
    startPod('new');
    expect(await run('new', embed([2, 3]))).toEqual(['new', 'new']);
    release(second, { undoneTo: first });
    expect(await run('new', embed([1, 4]))).toEqual(['new', 'new']);
  });

  test('is shared by the pools of a queue, until one of them gets a release', async () => {
    const { release, startPod, stopPod, run } = await open();
    release({ ...first, nodeSelector: { spot: 'true' } }, { pool: 'spot' });
    startPod('cheap', 'spot');
    await run('cheap');
    stopPod('cheap');
    expect(await run('old')).toBe('cheap');
    release(second, { pool: 'spot' });
    expect(await run('old')).toBe('old');
  });

  test.each([
    ['a worker outside the pools of its queue', 'laptop', {}],
    ['a worker that does not name itself', 'old', { worker: undefined }],
    ['a call that `unique` merged into another', 'old', { mergedInto: 'primary' }],
  ])('of %s is not used, because its release is unknown', async (_, pod, by) => {
    const { start, work, run } = await open();
    await start(price);
    await work(pod, by);
    expect(await run('again')).toBe('again');
  });

  test('is used on a queue without pools', async () => {
    const { run } = await open();
    const spec = { ...price, queue: 'unmanaged' };
    expect([await run('laptop', spec), await run('unused', spec)]).toEqual(['laptop', 'laptop']);
  });

  test('belongs to the queue to which its task was sent, also if the route changed while it waited', async () => {
    const { world, route, start, work, run } = await open();
    const spec = { ...price, cache: { ...cache, version: '1' } };
    let queue = 'staging';
    world.router = () => ({ ...route, queue });
    await start(spec);
    await start(spec);
    queue = 'production';
    await work('staging');
    await work('production');
    expect(await run('unused', spec)).toBe('production');
    queue = 'staging';
    expect(await run('unused', spec)).toBe('staging');
  });

  const batched = { map: { task: 'embed', over: [1], batch: 2, cache } };
  test.each([price, batched])("is not given to a caller with another tenant's header: %j", async (spec) => {
    const { world, start, work, run } = await open();
    const callAs = (tenant: string, traceparent: string): void => {
      world.caller = { headers: { tenant: stringifyJson(tenant), traceparent: stringifyJson(traceparent) } };
    };
    for (const tenant of ['acme', 'globex']) {
      callAs(tenant, 'first');
      await start(spec);
    }
    expect(world.waiting).toHaveLength(2);
    await work('old');
    callAs('acme', 'second');
    expect(String(await run('unused', spec))).toBe('old');
  });

  test("is not given to a Workflow with another tenant in its annotation's baggage", async () => {
    const { run } = await open();
    await run('old', price, { trace: { baggage: 'tenant=acme,sentry-trace_id=1' } });
    expect(await run('unused', price, { trace: { baggage: 'tenant=acme,sentry-trace_id=2' } })).toBe('old');
    expect(await run('again', price, { trace: { baggage: 'tenant=globex' } })).toBe('again');
  });
});
