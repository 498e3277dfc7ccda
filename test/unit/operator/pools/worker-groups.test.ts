import { expect, test } from 'vitest';
import { workerGroupsOn, mayKnowUnknownTask } from '#operator/observed/workers/worker-groups.ts';
import type { Reflectors } from '#operator/observed/reflectors.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';

const ref = { namespace: 'ml', name: 'arpeggio' };
const queue = { metadata: { name: 'default' }, spec: { connection: 'arpeggio' } };

interface Given {
  readonly name?: string;
  readonly image?: string;
  readonly spec?: object;
  /** Pods by UID, each of a template and its image. */
  readonly pods?: Readonly<Record<string, readonly [template: string, image: string]>>;
  /** What the operator, and the cluster's own controller, have seen of it. */
  readonly seen?: readonly [pool: number, deployment: number];
}

function world(...given: readonly Given[]) {
  const pools = given.map(({ name = 'w', image = 'tasks:1', spec = {}, seen: [observedGeneration] = [2, 2] }) => ({
    metadata: { namespace: 'ml', name, generation: 2 },
    spec: { queues: ['default'], image, ...spec },
    status: { observedGeneration },
  }));
  const podsOf = (key: string): object[] => {
    const { pods = {} } = given.find(({ name = 'w' }) => `ml/${name}` === key) ?? {};
    return Object.entries(pods).map(([uid, [template, image]]) => ({
      metadata: { uid, labels: { 'pod-template-hash': template } },
      spec: { containers: [{ name: 'worker', image }] },
    }));
  };
  const deploymentOf = (key: string): object => {
    const { seen: [, observedGeneration] = [2, 2] } = given.find(({ name = 'w' }) => `ml/${name}` === key) ?? {};
    return { metadata: { generation: 2 }, status: { observedGeneration } };
  };
  const reflectors = {
    taskQueues: { get: () => queue },
    workerPools: { group: () => pools },
    deployments: { get: deploymentOf },
    pods: { group: podsOf },
  } as unknown as Reflectors;
  return { pools: pools as unknown as readonly WorkerPool[], deps: { reflectors, defaultImage: 'plain' } };
}

const one: Given['pods'] = { p1: ['t1', 'tasks:1'], p2: ['t1', 'tasks:1'] };
const old = { pool: 'ml/w', image: 'tasks:1', hasRefused: true };

test.each([
  { why: 'pods of one template are one group', given: [{ pods: one }], want: [old] },
  {
    why: 'a new image counts before the operator has reconciled it',
    given: [{ pods: one, image: 'tasks:2', seen: [1, 2] }],
    want: [old, { pool: 'ml/w', image: 'tasks:2', hasRefused: false }],
  },
  {
    why: 'a new image counts before the Deployment has been observed',
    given: [{ pods: one, image: 'tasks:2', seen: [2, 1] }],
    want: [old, { pool: 'ml/w', image: 'tasks:2', hasRefused: false }],
  },
  {
    why: 'pods of a new template are another group',
    given: [{ pods: { ...one, p3: ['t2', 'tasks:2'] }, image: 'tasks:2' }],
    want: [old, { pool: 'ml/w', image: 'tasks:2', hasRefused: false }],
  },
  {
    why: 'a pool at zero counts by what it would start',
    given: [{ pods: one }, { name: 'b', image: 'others:1', spec: { autoscaling: { maxReplicas: 3 } } }],
    want: [old, { pool: 'ml/b', image: 'others:1', hasRefused: false }],
  },
  {
    why: 'a pool that may start no pod does not count',
    given: [{ pods: one }, { name: 'b', image: 'others:1', spec: { replicas: 0 } }],
    want: [old],
  },
] as const)(
  "the operator groups a queue's workers by pod template to find workers that may accept a task which others rejected as unregistered: $why",
  ({ given, want }) => {
    const { deps } = world(...(given as readonly Given[]));
    expect(workerGroupsOn(ref, deps)({ queue: 'default', refusedBy: new Set(['p1']) })).toEqual(want);
  },
);

test('when one pool rejects a task as unregistered, another pool of the same queue scales up from zero to try it, until that pool rejects it too', () => {
  const atZero = { name: 'b', image: 'others:1', spec: { autoscaling: { maxReplicas: 3 } } };
  const asked = [{ queue: 'default', task: 'x', podUid: 'p1', atMs: 0 }];
  const { pools, deps } = world({ pods: one }, atZero);
  expect(pools.map((pool) => mayKnowUnknownTask(pool, { ref, reports: asked }, deps))).toEqual([false, true]);
  const grown = world({ pods: one }, { ...atZero, pods: { p9: ['t9', 'others:1'] } });
  const refused = [...asked, { queue: 'default', task: 'x', podUid: 'p9', atMs: 1 }];
  expect(grown.pools.map((pool) => mayKnowUnknownTask(pool, { ref, reports: refused }, grown.deps))).toEqual([
    false,
    false,
  ]);
});

test('when 100 tasks are rejected as unregistered, the search for another pool to run them does not repeat its lookup for each task', () => {
  const { pools, deps } = world({ pods: one }, { name: 'b', pods: { p9: ['t9', 'tasks:1'] } });
  const asked = Array.from({ length: 100 }, (_, task) => ({
    queue: 'default',
    task: String(task),
    podUid: 'p1',
    atMs: 0,
  }));
  let looks = 0;
  const workerPools = { group: () => (looks += 1) > 0 && pools };
  const reflectors = { ...deps.reflectors, workerPools } as unknown as Reflectors;
  expect(pools.map((pool) => mayKnowUnknownTask(pool, { ref, reports: asked }, { ...deps, reflectors }))).toEqual([
    false,
    false,
  ]);
  expect(looks).toBe(2);
});
