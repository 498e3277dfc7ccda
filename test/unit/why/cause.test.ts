import { describe, expect, test } from 'vitest';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { whyQueue } from '#core/reports/why/queues/why-queue.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import type { CauseName } from '#core/reports/why/why.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import { poolHealth, queueHealth } from '../../../dashboard/page/rows/queue-pool-health.ts';
import { poolRow } from '../../../dashboard/server/rows/pool-row.ts';
import { queueRow } from '../../../dashboard/server/rows/queue-row.ts';
import { atMaxReplicas, condition, pool, queue, ready, workflow } from '../../support/fixtures/why-objects.ts';

const pods = (count: number, busy: number, free: number) => ({
  replicas: count,
  readyReplicas: count,
  slots: { busy, free },
});
const fixed = (replicas: number) => ({ autoscaling: undefined, replicas });
const noImage = condition('Ready', 'False', 'ImagePullFailed', 'no such image');
const noNode = condition('PodsSchedulable', 'False', 'Unschedulable', 'no GPU');
const progressing = condition('Ready', 'False', 'Progressing');
const roomy = pool('big', pods(1, 1, 3));
const full = pool('big', { ...pods(2, 8, 0), conditions: [ready, atMaxReplicas] });
const broken = pool('spot', { replicas: 1, conditions: [noImage] });
const told = (status: 'True' | 'False', reason: string, message: Parameters<typeof condition>[3] = '') => ({
  conditions: [condition('Ready', status, reason, message)],
});

/** None of these has to do with the queue `gpu`. They come first in every list. */
const unrelated = {
  queues: [
    queue('other-paused', { waiting: 9 }, { paused: true }),
    queue('other-lost', told('False', 'BrokerUnreachable', 'other broker'), { connection: 'other' }),
    queue('other-long', { waiting: 9 }),
  ],
  pools: [
    pool('other-broken', { replicas: 1, conditions: [noImage] }, { queues: ['other-paused'] }),
    pool('other-starting', { replicas: 1, conditions: [progressing] }, { queues: ['other-lost'] }),
    pool('other-small', full.status, { queues: ['other-long'] }),
  ],
};

interface Situation {
  readonly is: string;
  readonly status?: TaskQueue['status'];
  readonly spec?: object;
  readonly pools: readonly WorkerPool[];
  readonly cause: CauseName;
  readonly says: string;
  readonly command?: string;
  /** The words of the dashboard for the queue and for the first pool. */
  readonly shown: readonly [queue: string, pool?: string];
}

// oxfmt-ignore
const situations: readonly Situation[] = [
  { is: 'its queue is paused', spec: { paused: true }, pools: [full], cause: 'QueuePaused', says: 'TaskQueue gpu is paused', command: 'resume queue/gpu -n ml', shown: ['Paused', 'Ready'] },
  { is: 'its broker is away', status: told('False', 'BrokerUnreachable', 'no answer'), pools: [full], cause: 'ConnectionNotReady', says: 'no answer', command: 'describe taskqueues', shown: ['NotReady', 'Ready'] },
  { is: 'its pool is paused', pools: [pool('big', {}, { paused: true })], cause: 'PoolPaused', says: 'WorkerPool big is paused', command: 'resume pool/big -n ml', shown: ['InTrouble', 'Paused'] },
  { is: 'its pool is scaled to zero', pools: [pool('big', {}, fixed(0))], cause: 'PoolScaledToZero', says: 'spec.replicas is 0', command: 'big -n ml --replicas=1', shown: ['InTrouble', 'InTrouble'] },
  { is: 'its pool has no image', pools: [broken], cause: 'PoolBroken', says: 'spot cannot run its pods: no such image', command: 'describe pods', shown: ['InTrouble', 'Stuck'] },
  { is: 'its pool finds no node', pools: [pool('big', { replicas: 1, conditions: [progressing, noNode] })], cause: 'PoolBroken', says: 'no GPU', command: 'describe pods', shown: ['InTrouble', 'Stuck'] },
  { is: 'its pool names a missing queue', pools: [pool('big', told('False', 'QueueNotFound', reportCause('QueueNotFound', { queues: ['typo', 'more'] })))], cause: 'PoolBroken', says: 'no TaskQueue typo', command: '"name":"typo"', shown: ['InTrouble', 'Stuck'] },
  { is: 'one pool is broken and one paused', pools: [broken, pool('big', {}, { paused: true })], cause: 'PoolPaused', says: 'big is paused', command: 'resume pool/big', shown: ['InTrouble', 'Stuck'] },
  { is: 'one pool is broken and one starts', pools: [broken, pool('big', { replicas: 1, conditions: [progressing] })], cause: 'PodsStarting', says: '1 pod of WorkerPool big is starting', command: 'get pods', shown: ['Ready', 'Stuck'] },
  { is: 'its pool is at zero', pools: [pool('big', {})], cause: 'PodsStarting', says: 'big has no pod yet', shown: ['Ready', 'Ready'] },
  { is: 'its pool is at maxReplicas', pools: [full], cause: 'PoolTooSmall', says: 'big is too small: it is limited to 2 pods', command: '{"maxReplicas":4}', shown: ['Ready', 'TooSmall'] },
  { is: 'its fixed pool is busy', pools: [pool('big', pods(3, 3, 0), fixed(3))], cause: 'PoolTooSmall', says: 'it is limited to 3 pods', command: '--replicas=6', shown: ['Ready', 'TooSmall'] },
  { is: 'its pool is busy and has a warning', pools: [pool('big', { ...full.status, conditions: [ready, atMaxReplicas, condition('SettingsSafe', 'False', 'AcknowledgedEarly', 'other')] })], cause: 'PoolTooSmall', says: 'too small', command: 'maxReplicas', shown: ['Ready', 'TooSmall'] },
  { is: 'its pool is busy and its routes conflict', status: told('False', 'RouteConflict', 'other'), pools: [full], cause: 'PoolTooSmall', says: 'too small', command: 'maxReplicas', shown: ['NotReady', 'TooSmall'] },
  { is: 'the next pod of its busy pool finds no node', pools: [pool('big', { ...pods(1, 4, 0), replicas: 2, conditions: [ready, atMaxReplicas, noNode] })], cause: 'PoolCannotGrow', says: 'cannot run all its pods: no GPU', command: 'describe pods', shown: ['Ready', 'PartlyStuck'] },
  { is: 'its pool lets tasks wait', pools: [pool('big', pods(1, 4, 0), { autoscaling: { maxReplicas: 2, tasksPerSlot: 9 } })], cause: 'SlotsBusy', says: 'tasksPerSlot allows 9', command: '{"tasksPerSlot":1}', shown: ['Ready', 'Ready'] },
  { is: 'maxInFlight is reached', spec: { maxInFlight: 2 }, status: { inFlight: 2 }, pools: [full], cause: 'MaxInFlight', says: 'is limited to 2 running tasks at a time', command: '{"maxInFlight":4}', shown: ['Ready', 'Ready'] },
  { is: 'maxInFlight is far away', spec: { maxInFlight: 20 }, status: { inFlight: 8 }, pools: [full], cause: 'PoolTooSmall', says: 'too small', command: 'maxReplicas', shown: ['Ready', 'TooSmall'] },
  { is: 'retries wait in workers and fill maxInFlight', spec: { maxInFlight: 2, etaWaitsIn: 'Worker' }, pools: [roomy], cause: 'MaxInFlight', says: 'a retry also count towards that limit', command: '{"etaWaitsIn":"Redis","maxInFlight":4}', shown: ['Ready', 'Ready'] },
  { is: 'a rate leaves slots free', spec: { rateLimit: '6/m' }, pools: [pool('big', pods(1, 2, 1), fixed(1))], cause: 'RateLimit', says: 'is limited to a rate of 6/m', command: '{"rateLimit":null}', shown: ['Ready', 'Ready'] },
  { is: 'a rate leaves its pool at zero', spec: { rateLimit: '1/h' }, pools: [pool('big', {})], cause: 'RateLimit', says: 'is limited to a rate of 1/h', command: 'rateLimit', shown: ['Ready', 'Ready'] },
  { is: 'a rate is reached by a busy pool', spec: { rateLimit: '10/s' }, status: { rateOut: '9.8/s' }, pools: [full], cause: 'RateLimit', says: 'is limited to a rate of 10/s', command: 'rateLimit', shown: ['Ready', 'Ready'] },
  { is: 'a rate is not reached by a busy pool', spec: { rateLimit: '10/s' }, status: { rateOut: '30/m' }, pools: [full], cause: 'PoolTooSmall', says: 'too small', command: 'maxReplicas', shown: ['Ready', 'TooSmall'] },
  { is: 'a rate is not reached by a pool that lets tasks wait', spec: { rateLimit: '10/s' }, status: { rateOut: '30/m' }, pools: [pool('big', pods(1, 4, 0), { autoscaling: { maxReplicas: 2, targetWait: '1h' } })], cause: 'SlotsBusy', says: 'targetWait allows tasks to wait for 1h', command: '{"targetWait":null}', shown: ['Ready', 'Ready'] },
  { is: 'nothing is taken, though a rate and a free slot allow it', spec: { rateLimit: '10/s' }, status: { rateOut: '0/m' }, pools: [roomy], cause: 'Unknown', says: 'not known', shown: ['Ready', 'Ready'] },
  { is: 'its pool is at zero, and a rate would allow a task', spec: { rateLimit: '10/s' }, status: { rateOut: '0/m' }, pools: [pool('big', {})], cause: 'PodsStarting', says: 'big has no pod yet', shown: ['Ready', 'Ready'] },
  { is: 'all workers try to store a result', spec: { largeValues: { above: '1Mi' } }, status: told('True', 'ValueStoreUnavailable', { message: 'the volume is full', causes: [{ reason: 'VolumeUnavailable', name: 'values' }] }), pools: [full], cause: 'ValueStoreUnavailable', says: 'is full', command: 'describe pvc values -n ml', shown: ['InTrouble', 'Ready'] },
  { is: 'nobody serves its queue', status: told('True', 'NoWorkerPool'), pools: [], cause: 'NoWorkerPool', says: 'no WorkerPool serves TaskQueue gpu', command: '"value":"gpu"', shown: ['InTrouble'] },
  { is: 'workers outside of pools may serve it', pools: [], cause: 'Unknown', says: 'not known', shown: ['Ready'] },
  { is: 'workers keep taking tasks', status: { rateOut: '80/s' }, pools: [roomy], cause: 'Backlog', says: 'workers are consuming tasks at 80/s', shown: ['Ready', 'Ready'] },
  { is: 'a slot is free and nothing is taken', pools: [roomy], cause: 'Unknown', says: 'the cause is not known; WorkerPool big has 1 of 4 slots busy', shown: ['Ready', 'Ready'] },
];

const step = { id: 1, path: 'spec', task: 'train', queue: 'gpu' };
const task = workflow('Running', '', { running: 1, steps: [{ ...step, state: 'Queued', taskId: 'a' }] });
const map = workflow('Running', '', { running: 9, held: 90, steps: [{ ...step, state: 'Running', progress: '0/99' }] });
const handler = workflow('Finalizing', '', { handlers: [{ ...step, kind: 'Finally', state: 'Queued' }] });

describe.each(situations)(
  'when a task waits in its queue and $is',
  ({ status, spec, pools, cause, says, command, shown }) => {
    const own = queue('gpu', { waiting: 3, inFlight: 0, ...status }, spec);
    const around = { queues: [...unrelated.queues, own], pools: [...unrelated.pools, ...pools] };

    test('`kubectl arpeggio why` gives the same cause for a single task, a `map` and a callback, and blames nothing unrelated', () => {
      for (const run of cause === 'Unknown' ? [task, map] : [task, map, handler]) {
        const why = whyWorkflow(run, around);
        expect(why.cause).toBe(cause);
        expect(why.sentence).toContain(says);
        expect(why.sentence).not.toContain('other');
        expect(why.command).toEqual(command && expect.stringContaining(command));
      }
    });

    test('the explanations of the queue, the pool and the dashboard agree', () => {
      const rows = { queues: around.queues.map(queueRow), pools: around.pools.map(poolRow) };
      const standing = queueHealth(queueRow(own), rows);
      const states = [standing.state, ...pools.slice(0, 1).map((each) => poolHealth(poolRow(each), rows).state)];
      expect(states).toEqual(shown);
      expect(standing.why).toEqual(whyQueue(own, around));
      if (status?.conditions?.[0]?.reason !== 'RouteConflict') expect(standing.why?.cause).toBe(cause);
      const isTooSmall = pools.some((each) => whyPool(each, around).sentence.includes('too small'));
      expect(isTooSmall).toBe(cause === 'PoolTooSmall');
    });
  },
);

test('the dashboard flags a queue whose only pool is broken, even before any task waits', () => {
  const rows = { queues: [queueRow(queue('gpu', { waiting: 0 }))], pools: [poolRow(broken)] };
  expect(queueHealth(rows.queues[0]!, rows)).toMatchObject({ state: 'InTrouble', why: { cause: 'PoolBroken' } });
});

test('the dashboard finds the problems of all queues and pools while reading each of them only a few times', () => {
  const looksAmong = (count: number): number => {
    let looks = 0;
    const watched = <Row extends { readonly seen: object }>(row: Row): Row => {
      const get = (seen: object, key: string | symbol): unknown => {
        looks += 1;
        return Reflect.get(seen, key);
      };
      return { ...row, seen: new Proxy(row.seen, { get }) };
    };
    const names = Array.from({ length: count }, (_, at) => `q${at}`);
    const queues = names.map((name) => watched(queueRow(queue(name, { waiting: 1 }))));
    const pools = names.map((name) => watched(poolRow(pool(name, full.status, { queues: [name] }))));
    for (const row of queues) queueHealth(row, { queues, pools });
    for (const row of pools) poolHealth(row, { queues, pools });
    return looks;
  };
  expect(looksAmong(40)).toBe(4 * looksAmong(10));
});

test('`kubectl arpeggio why` does not report pools as missing when they merely could not be read', () => {
  const queues = [queue('gpu', { waiting: 1 })];
  expect(whyWorkflow(task, { queues }).sentence).toBe(
    'train waits: the cause is not known; no information about the WorkerPools is available',
  );
});

test('`kubectl arpeggio why` does not report a task as waiting once it has left its queue, whatever is wrong with that queue', () => {
  const queues = [queue('gpu', { waiting: 0, inFlight: 1 }, { paused: true })];
  expect(whyWorkflow(task, { queues, pools: [full] })).toEqual({
    sentence: 'train was sent, and no tasks are waiting in TaskQueue gpu; no worker has reported starting it yet',
  });
});

test("`kubectl arpeggio why` does not report a `map` as running just because another run's tasks are running in its queue", () => {
  const sentenceWith = (waiting: number): string =>
    whyWorkflow(map, { queues: [queue('gpu', { waiting, held: 90, inFlight: 8 })], pools: [full] }).sentence;
  expect(sentenceWith(9)).toMatch(/^train \(0\/99\) waits: /);
  expect(sentenceWith(1)).toMatch(/^train \(0\/99\) is running, and more tasks wait: /);
});

test('of several waiting steps, `kubectl arpeggio why` names the step that needs a person to intervene', () => {
  const steps = ['other-long', 'gpu'].map((name) => ({ ...step, task: `in-${name}`, queue: name, state: 'Queued' }));
  const around = { queues: [...unrelated.queues, queue('gpu', { waiting: 1 })], pools: [...unrelated.pools, broken] };
  expect(whyWorkflow(workflow('Running', '', { steps }), around).sentence).toMatch(/^in-gpu waits: WorkerPool spot/);
});
