import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { processTimers } from '#io/process-timers.ts';
import type { ControllerDeps } from '#operator/controllers/controller-deps.ts';
import { createTaskQueueController } from '#operator/controllers/task-queue/task-queue.ts';
import { createWorkerPoolController } from '#operator/controllers/worker-pool/worker-pool-setup.ts';
import { OrphanedRuns } from '#operator/controllers/workflow/orphaned-runs.ts';
import { UsedRoutes } from '#operator/controllers/workflow/used-routes.ts';
import { createWorkflowController } from '#operator/controllers/workflow/workflow-setup.ts';
import { DeletedNamespaces } from '#operator/observed/deleted-namespaces.ts';
import { workflowGroups } from '#operator/observed/object-groups.ts';
import { poolKeyOf } from '#operator/observed/reflectors.ts';
import { workersOfQueue } from '#operator/observed/workers/serving-workers.ts';
import { fakeReflectorsOf, CountingReflector } from '../../../support/fixtures/fake-reflectors.ts';
import { emptyCanvasRunRegistry } from '../../../support/fixtures/empty-canvas-runs.ts';

const objectOf = (name: string, spec: object, generation: number): unknown => {
  const versions = { generation, resourceVersion: String(generation), creationTimestamp: '2026-01-01T00:00:00Z' };
  return { metadata: { namespace: 'loud', name, uid: name, ...versions }, spec };
};
const queue = (name: string, spec: object = {}, generation = 1) =>
  objectOf(name, { connection: 'arpeggio', ...spec }, generation) as TaskQueue;
const pool = (name: string, queues: readonly string[], generation = 1) =>
  objectOf(name, { runtime: 'TypeScript', queues }, generation) as WorkerPool;
const names = (count: number) => Array.from({ length: count }, (_, at) => `flood-${at}`);

/** The three controllers over copies that count. No connection is open, and no pass runs unless the test runs it. */
async function aCluster(waiting = 0) {
  const workflows = names(waiting).map((name) => objectOf(name, { task: 'nap' }, 1) as Workflow);
  const reflectors = {
    ...fakeReflectorsOf([queue('default')]),
    workflows: new CountingReflector(workflowGroups, workflows),
    workflowTemplates: new CountingReflector(() => []),
    cronWorkflows: new CountingReflector(() => []),
    pods: new CountingReflector((pod) => [poolKeyOf(pod)]),
    deployments: new CountingReflector(() => []),
  };
  const silent = { subscribe: () => () => undefined, get: () => undefined, in: () => [], isStalled: () => false };
  const onConnection: ((ref: object) => void)[] = [];
  const subscribe = (listener: (ref: object) => void) => onConnection.push(listener);
  const deps = {
    reflectors,
    depths: { ...silent, remoteControl: silent },
    stalled: silent,
    stuckPools: silent,
    expiredTasks: {},
    poolOutcomes: {},
    nowMs: () => 0,
    config: {},
    silent,
    deletedNamespaces: new DeletedNamespaces(),
    brokerFacts: silent,
    valueStoreProblems: silent,
    appBindings: silent,
    history: { addNow: () => Promise.resolve() },
    timers: processTimers,
    probedPools: silent,
    canvasQueueLimits: silent,
    canvasRuns: emptyCanvasRunRegistry(reflectors.workflows),
    redisMemoryVerdicts: silent,
    redisServers: silent,
    queueDiagnoses: silent,
    partition: { onGain: () => () => undefined },
    runCosts: { statusCostOf: () => undefined },
    connections: { subscribe, get: () => ({ state: 'Opening' }), listReady: () => [] },
    engines: { engines: () => [], onOpen: () => undefined, reroute: () => 0, keepOnly: () => undefined },
    client: { call: () => Promise.resolve('{"metadata":{}}') },
    leadership: { isCertain: () => true },
    sealKeys: {},
  } as unknown as ControllerDeps;
  for (const copy of [reflectors.taskQueues, reflectors.workflows]) Object.assign(copy, { adopt: () => undefined });
  Object.assign(reflectors.workflows, { whole: { peek: () => undefined } });
  const wired = (make: typeof createWorkflowController) => {
    const setup = make(deps);
    const woken = [] as string[];
    setup.wire({ enqueue: (key) => woken.push(key.slice('loud/'.length)), close: () => Promise.resolve() });
    return { woken, pass: (name: string) => setup.controller.reconcile(`loud/${name}`, new AbortController().signal) };
  };
  const runs = wired(createWorkflowController);
  const queues = wired(createTaskQueueController);
  await runs.pass('flood-0');
  const changeSecret = (namespace: string, name: string): void => {
    for (const listener of onConnection) listener({ namespace, name });
  };
  return { ...reflectors, runs, queues, pools: wired(createWorkerPoolController), changeSecret };
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

test('creating, changing and deleting TaskQueues reconciles only those queues, and reads no others', async () => {
  const { taskQueues, workerPools, workflows, runs, queues, pools } = await aCluster(300);
  workerPools.put(pool('other', ['elsewhere']));
  pools.woken.length = 0;
  for (const name of names(400)) taskQueues.put(queue(name, { routes: [`${name}.*`] }));
  for (const name of names(400)) taskQueues.put(queue(name, { routes: [name], maxInFlight: 1 }, 2));
  for (const name of names(400)) await queues.pass(name);
  for (const name of names(400)) taskQueues.remove(queue(name));
  vi.advanceTimersByTime(10_000);
  expect([runs.woken, pools.woken, workflows.handedOut]).toEqual([[], [], 0]);
  expect(queues.woken.length).toBeLessThan(400 * 10);
  expect(taskQueues.handedOut).toBeLessThan(400 * 20);
});

test('creating, changing and deleting WorkerPools reconciles only those pools and their queues', async () => {
  const { taskQueues, workerPools, runs, queues, pools } = await aCluster(300);
  for (const name of names(400)) taskQueues.put(queue(name, { weight: 2 }));
  queues.woken.length = 0;
  for (const generation of [1, 2]) for (const name of names(400)) workerPools.put(pool(name, [name], generation));
  for (const name of names(400)) workerPools.remove(pool(name, []));
  expect(runs.woken).toEqual([]);
  expect(new Set(queues.woken)).toEqual(new Set(names(400)));
  expect(Math.max(queues.woken.length, pools.woken.length, workerPools.handedOut)).toBeLessThan(400 * 10);
});

test('a burst of TaskQueue changes reconciles each affected Workflow only twice: at once, and after the last change', async () => {
  const { taskQueues, runs } = await aCluster(300);
  for (let generation = 2; generation < 400; generation += 1) taskQueues.put(queue('default', {}, generation));
  expect(runs.woken).toHaveLength(300);
  vi.advanceTimersByTime(10_000);
  expect(runs.woken).toHaveLength(600);
});

test('deleting a running Workflow starts a search for leftover run state in Redis, and deleting an ended Workflow does not', async () => {
  const { workflows } = await aCluster();
  const searchSoon = vi.spyOn(OrphanedRuns.prototype, 'searchSoon');
  onTestFinished(() => searchSoon.mockRestore());
  const searchesAfterDeleting = (status: object): number => {
    const workflow = { ...(objectOf('gone', { task: 'nap' }, 1) as Workflow), status } as Workflow;
    workflows.put(workflow);
    workflows.remove(workflow);
    return searchSoon.mock.calls.length;
  };
  expect(searchesAfterDeleting({ state: 'Succeeded', finishedAt: '2026-01-01T00:00:00Z' })).toBe(0);
  expect(searchesAfterDeleting({ state: 'WaitingForSignal' })).toBe(1);
});

test('creating 400 WorkerPools for one queue does not reconcile every pool each time another is added', async () => {
  const { workerPools, pools } = await aCluster();
  for (const name of names(400)) workerPools.put(pool(name, ['default']));
  vi.advanceTimersByTime(10_000);
  expect(pools.woken.length).toBeLessThan(400 * 10);
  expect(pools.woken.slice(-400)).toEqual(names(400));
});

test('a changed Secret triggers a reconcile of the queues and pools that use it, without reading Workflows of other namespaces', async () => {
  const { taskQueues, workerPools, workflows, queues, pools, changeSecret } = await aCluster(300);
  for (const name of names(100)) taskQueues.put(queue(name, { connection: name }));
  for (const name of names(100)) workerPools.put(pool(name, [name]));
  queues.woken.length = 0;
  pools.woken.length = 0;
  changeSecret('quiet', 'arpeggio');
  expect(workflows.handedOut).toBe(0);
  for (const name of names(100)) changeSecret('loud', name);
  expect([queues.woken, pools.woken, workflows.handedOut]).toEqual([names(100), names(100), 300]);
});

test('a changed Secret triggers a reconcile of only those Workflows whose state is in the Redis that the Secret names', async () => {
  const { workflows, runs, changeSecret } = await aCluster();
  for (const name of names(100)) {
    const status = { home: { connection: name === 'flood-7' ? 'other' : 'arpeggio' } };
    workflows.put({ ...(objectOf(name, { task: 'nap' }, 1) as Workflow), status } as Workflow);
  }
  runs.woken.length = 0;
  for (const name of [...names(100), 'other']) changeSecret('loud', name);
  expect([runs.woken, workflows.handedOut]).toEqual([['flood-7'], 1]);
});

test('a changed TaskQueue triggers a reconcile of the queues with an overlapping route or the same broker queue, and of related pools', async () => {
  const { taskQueues, workerPools, queues, pools } = await aCluster();
  for (const each of [queue('glob', { routes: ['a.*'] }), queue('twin', { queueName: 'new' })]) taskQueues.put(each);
  for (const each of [pool('near', ['twin', 'glob']), pool('far', ['glob']), pool('no', ['default'])])
    workerPools.put(each);
  for (const change of ['put', 'remove'] as const) {
    queues.woken.length = 0;
    pools.woken.length = 0;
    taskQueues[change](queue('new', { routes: ['a.*x'] }));
    expect([new Set(queues.woken), new Set(pools.woken)]).toEqual([
      new Set(['new', 'glob', 'twin']),
      new Set(['near', 'far']),
    ]);
  }
});

test.each([
  ['has the name that a run asks for', queue('named'), true],
  ['routes its task', queue('q', { routes: ['nap'] }), true],
  ['routes its task by a glob', queue('q', { routes: ['n*'] }), true],
  ['shares the wire name of its queue', queue('q', { queueName: 'default' }), true],
  ['routes other tasks', queue('q', { routes: ['other', 'o*'] }), false],
])(
  'a changed TaskQueue triggers a reconcile of running Workflows only if it can affect their routing: a queue that %s',
  (_what, changed, concerns) => {
    const routes = new UsedRoutes('loud', fakeReflectorsOf([queue('default')]) as never);
    for (const asked of [{ task: 'nap' }, { task: 'x', queue: 'named' }]) routes.find(asked);
    expect(routes.onQueueChange([changed])).toBe(concerns);
  },
);

test("a newly created TaskQueue is used at once to route a Workflow's task, although its creation triggered no reconcile of Workflows", () => {
  const copies = fakeReflectorsOf([queue('default'), queue('routed', { routes: ['nap'] })]);
  const routes = new UsedRoutes('loud', copies as never);
  routes.find({ task: 'nap', queue: 'default' });
  copies.workerPools.put(pool('p', ['routed']));
  expect(routes.onPoolChange([pool('p', ['routed'])])).toBe(false);
  expect(routes.find({ task: 'nap' })).toMatchObject({ queue: { name: 'routed' }, carriesErrbacks: false });
  copies.taskQueues.put(queue('late', { routes: ['new'] }));
  expect(routes.onQueueChange([queue('late', { routes: ['new'] })])).toBe(false);
  expect(routes.find({ task: 'new' })).toMatchObject({ queue: { name: 'late' } });
});

test('the workers of a queue are found without reading the pools of other queues', () => {
  const all = names(500);
  const copies = fakeReflectorsOf(
    all.map((name) => queue(name)),
    all.map((name) => pool(name, [name])),
  );
  const pods = new CountingReflector(
    ({ metadata }) => [`loud/${metadata.name}`],
    all.map((name) => objectOf(name, {}, 1) as KubeObject),
  );
  const isServed = (name: string) =>
    workersOfQueue({ ...copies, pods } as never, { namespace: 'loud', name: 'arpeggio' }, name, [
      { podUid: 'flood-7', slots: 1, busy: 0 },
    ]).length > 0;
  expect([isServed('flood-7'), isServed('flood-8')]).toEqual([true, false]);
  expect(copies.workerPools.handedOut).toBe(2);
});

test("a burst of changes to a large pool's pods is debounced, with one more reconcile of the pool after the last change", async () => {
  const { pods, pools } = await aCluster();
  const labels = { 'arpeggio.dev/pool': 'large' };
  for (const name of names(400)) pods.put({ metadata: { namespace: 'loud', name, uid: name, labels } });
  expect(pools.woken.splice(0)).toHaveLength(51);
  vi.advanceTimersByTime(10_000);
  expect(pools.woken).toEqual(['large']);
});
