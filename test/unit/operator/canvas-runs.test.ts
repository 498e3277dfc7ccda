import { randomUUID } from 'node:crypto';
import { afterEach, expect, test } from 'vitest';
import { promotedRunAnnotation } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { processTimers } from '#io/process-timers.ts';
import { TokenBucket } from '#operator/canvas-runs/token-bucket.ts';
import { LiveCanvasRuns } from '#operator/canvas-runs/live-canvas-runs.ts';
import type { CanvasRunOptions } from '#operator/canvas-runs/canvas-run-options.ts';
import { CanvasRunRegistry } from '#operator/canvas-runs/canvas-run-registry.ts';
import { newCanvasRunUid, connectionTagOf } from '#operator/canvas-runs/canvas-run-uid.ts';
import { MemoryCanvasRunStore } from '../../../tools/simulation/stores/memory-canvas-run-store.ts';
import { emptyCanvasRunData } from '../../../tools/simulation/stores/canvas-run-data.ts';

const queueIn = (namespace: string): TaskQueue =>
  ({
    metadata: { namespace, name: 'workflows' },
    spec: { connection: 'main', canvases: { workflowAfter: '10s' } },
  }) as TaskQueue;
const opened: CanvasRunRegistry[] = [];

afterEach(() => {
  for (const each of opened.splice(0)) each.close();
});

/** An operator whose connection of `shop` works. That of `bank` has a TaskQueue, and does not. */
async function operate(store: MemoryCanvasRunStore, objects = new Map<string, object>()): Promise<CanvasRunRegistry> {
  const subscribe = () => () => undefined;
  const queues = [queueIn('shop'), queueIn('bank')];
  const connection = { ref: { namespace: 'shop', name: 'main' }, broker: { traits: {} } };
  const ready = { state: 'Ready', connection };
  const engine = { ports: {}, onUnknownRun: subscribe, storeNowMs: () => 0 };
  const runs = new CanvasRunRegistry({
    reflectors: {
      workflows: { subscribe, get: (key: string) => objects.get(key) },
      taskQueues: { subscribe, list: () => queues, group: () => queues },
      workerPools: { subscribe },
    },
    connections: { subscribe, get: () => ready },
    engines: { engines: () => [], onOpen: subscribe, get: () => ({ engine }) },
    config: { memoryBytes: 2 ** 30 },
    nowMs: () => 0,
    timers: processTimers,
    isLeading: () => true,
    history: { addAll: () => undefined },
    log: console,
    sealKeys: {},
    storeOn: () => Promise.resolve(store),
  } as unknown as CanvasRunOptions);
  opened.push(runs);
  await expect.poll(() => runs.isLoaded({ namespace: 'shop', name: 'main' })).toBe(true);
  return runs;
}

function add(runs: CanvasRunRegistry, name: string) {
  const wanted = { metadata: { namespace: 'shop', name }, spec: { task: 'a', ttlAfterFinished: '1h' } };
  return runs.add(queueIn('shop'), { wanted, warnings: [] });
}

const namesOf = (runs: CanvasRunRegistry): string[] => runs.list().map(({ metadata }) => metadata.name);

test('two operators that read the same canvas from a queue create only one run', async () => {
  const store = new MemoryCanvasRunStore();
  const one = await operate(store);
  const other = await operate(store);
  await Promise.all([add(one, 'a'), add(other, 'a'), add(other, 'b')]);
  expect(await store.uids()).toEqual(other.list().map(({ metadata }) => metadata.uid));
  expect(namesOf(other)).toEqual(['a', 'b']);
  await expect.poll(() => namesOf(one)).toEqual(['a', 'b']);
});

test('if a previous leader created a Workflow object for a run that existed only in Redis, the new leader continues that run instead of starting another', async () => {
  const store = new MemoryCanvasRunStore();
  const objects = new Map<string, object>();
  const one = await operate(store);
  const other = await operate(store, objects);
  await add(one, 'a');
  const [uid] = await store.uids();
  const gone = newCanvasRunUid(connectionTagOf({ namespace: 'shop', name: 'main' }), Math.random);
  for (const [name, run] of Object.entries({ a: uid, b: gone })) {
    const annotations = { [promotedRunAnnotation]: `main/${run}` };
    objects.set(`shop/${name}`, { metadata: { namespace: 'shop', name, uid: `object ${name}`, annotations } });
  }
  expect(other.workflowAt('shop/a')?.metadata.uid).not.toBe('object a');
  await expect.poll(() => other.workflowAt('shop/a')?.metadata.uid).toBe(uid);
  await expect.poll(() => other.workflowAt('shop/b')?.metadata.uid).toBe('object b');
});

test('the cancellation of a run that is stored only in Redis is written again after Redis is restored from an older backup', async () => {
  const store = new MemoryCanvasRunStore();
  const runs = await operate(store);
  await add(runs, 'a');
  const backup = structuredClone(store.data);
  await Promise.all(runs.list().map((run) => runs.patchSpec(run, { cancel: true })));
  for (const data of [backup, emptyCanvasRunData()]) {
    store.data = data;
    await expect.poll(async () => (await store.read('a'))?.spec).toMatchObject({ task: 'a', cancel: true });
  }
});

test('a workflow run without a Workflow object that the operator abandons during a Redis outage is deleted from Redis after the operator reconnects', async () => {
  const store = new MemoryCanvasRunStore();
  await add(await operate(store), 'a');
  const shelf = new LiveCanvasRuns({
    nowMs: () => 0,
    newRevision: randomUUID,
    isLeading: () => true,
    onChange: () => 0,
  });
  shelf.store = store;
  await shelf.sync();
  opened.pop()?.close();
  shelf.store = undefined;
  await shelf.abandon();
  expect([shelf.runs.size, (await store.uids()).length]).toEqual([0, 1]);
  shelf.store = store;
  await shelf.removeAbandoned();
  expect(await store.uids()).toEqual([]);
});

test('garbage collection keeps the state of a run without a Workflow object while the run is still registered in Redis, or while Redis is unreachable', async () => {
  const store = new MemoryCanvasRunStore();
  const runs = await operate(store);
  await Promise.all([add(runs, 'ended'), add(runs, 'live')]);
  const [ended, live] = runs.list().map(({ metadata }) => metadata.uid) as [string, string];
  await Promise.all(
    runs
      .list()
      .slice(0, 1)
      .map((run) => runs.patchStatus(run, { state: 'Succeeded', finishedAt: 'now' })),
  );
  await Promise.all(runs.list().map((run) => runs.settle(run)));
  const uidIn = (namespace: string): string => newCanvasRunUid(connectionTagOf({ namespace, name: 'main' }), () => 0.5);
  const ofObject = '00000000-0000-4000-8000-000000000000';
  const all = [ended, live, uidIn('shop'), uidIn('bank'), uidIn('gone'), ofObject];
  expect(await runs.selectUnknownUids(all, 'Any')).toEqual(new Set([uidIn('shop'), uidIn('gone'), ofObject]));
  expect(await runs.selectUnknownUids(all, 'Live')).toEqual(new Set([ended, uidIn('shop'), uidIn('gone'), ofObject]));
});

test('creating Workflow objects for runs stored only in Redis is rate-limited to a burst of 100, and then one a second', () => {
  const allowance = new TokenBucket();
  const takenAt = (nowMs: number): number => Array.from({ length: 500 }).filter(() => allowance.take(nowMs)).length;
  expect([takenAt(0), takenAt(3_000), takenAt(3_600_000)]).toEqual([100, 3, 100]);
});
