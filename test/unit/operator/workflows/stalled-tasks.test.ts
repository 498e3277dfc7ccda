import { describe, expect, test } from 'vitest';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { causeFields } from '#core/reports/why/runs/cause-in-status.ts';
import type { ControllerDeps } from '#operator/controllers/controller-deps.ts';
import type { StuckPool } from '#operator/conditions/pool-stuck.ts';
import { stallCauseOf } from '#operator/controllers/workflow/workflow-status.ts';
import { StalledQueues } from '#operator/maintenance/depths/stalled-queues.ts';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import { fakeReflectorsOf } from '../../../support/fixtures/fake-reflectors.ts';

const namespace = 'ml';

interface Case {
  readonly why: string;
  /** By the name of the TaskQueue: its connection. All have one name on the wire. */
  readonly queues: Readonly<Record<string, string>>;
  /** TaskQueues that a WorkerPool names. */
  readonly served?: readonly string[];
  /** For how long nobody has taken anything from the queue of each connection. */
  readonly waitedMs: Readonly<Record<string, number>>;
  /** Where the task of a run at home on `a` goes. Default: to the queue of its home. */
  readonly route?: { readonly isWatched: boolean; readonly queriesWorkers: boolean } | undefined;
  readonly before?: string;
  /** Pools that cannot run their pods. */
  readonly stuck?: Readonly<Record<string, StuckPool>>;
  /** Of every pool. Default: 1. */
  readonly replicas?: number;
  /** The paused TaskQueue. */
  readonly paused?: string;
  readonly found: string | undefined;
}

const ours = { isWatched: true, queriesWorkers: false };
const celerys = { isWatched: false, queriesWorkers: true };
const elsewhere = { isWatched: false, queriesWorkers: false };

function stalledAfter(waitedMs: Case['waitedMs'], isWatchedSinceEmpty: boolean): StalledQueues {
  let nowMs = 0;
  const stalled = new StalledQueues(() => nowMs);
  const look = (name: string, waiting: number): void => {
    const reading = { waiting: new Map([['work', waiting]]), held: new Map<string, number>(), taken: [], leases: [] };
    stalled.record({ namespace, name }, reading);
  };
  for (const [name, ms] of Object.entries(waitedMs)) {
    if (isWatchedSinceEmpty) look(name, 0);
    look(name, 1);
    nowMs += ms;
    look(name, 1);
  }
  return stalled;
}

function search({ queues, served = [], waitedMs, route = ours, before, stuck = {}, replicas, paused }: Case) {
  const taskQueues = Object.entries(queues).map(([name, connection]) => ({
    metadata: { name, namespace },
    spec: { connection, queueName: 'work', paused: name === paused },
  }));
  const pools = served.map((name) => ({ metadata: { name, namespace }, spec: { queues: [name], replicas } }));
  const deps = {
    reflectors: fakeReflectorsOf(taskQueues as never, pools as never),
    stalled: stalledAfter(waitedMs, before === undefined),
    stuckPools: { get: (key: string) => stuck[key.slice(namespace.length + 1)] },
  } as unknown as ControllerDeps;
  const status = { home: { connection: 'a' }, ...(before === undefined ? {} : { unservedQueue: before }) };
  const workflow = { metadata: { name: 'w', namespace }, status } as unknown as Workflow;
  const driver = { run: { routeOf: () => ({ queue: 'work', ...route }) } } as unknown as RunDriver;
  const cause = stallCauseOf(workflow, driver, deps)?.(0);
  const { unservedQueue, pausedQueue, stuckPool } = causeFields(cause === undefined ? [] : [cause]);
  return { queue: unservedQueue, pausedQueue, stuckPool, cause };
}

describe("when a Workflow's task is not picked up by any worker", () => {
  test.each<Case>([
    { why: 'is one that no worker serves', queues: { gpu: 'a' }, waitedMs: { a: 10_000 }, found: 'gpu' },
    {
      why: 'may be one that Celery workers served',
      queues: { gpu: 'a' },
      waitedMs: { a: 10_000 },
      route: celerys,
      found: 'gpu',
    },
    { why: 'is not named in the first ten seconds', queues: { gpu: 'a' }, waitedMs: { a: 9_999 }, found: undefined },
    {
      why: 'is never one that a pool serves, however long its messages wait',
      queues: { gpu: 'a' },
      served: ['gpu'],
      waitedMs: { a: 60_000 },
      found: undefined,
    },
    {
      why: 'is never one of another connection, even with the same wire name',
      queues: { gpu: 'a', other: 'b' },
      served: ['gpu'],
      waitedMs: { a: 10_000, b: 10_000 },
      found: undefined,
    },
    {
      why: 'is not named if the task goes to another connection',
      queues: { gpu: 'a' },
      waitedMs: { a: 10_000 },
      route: elsewhere,
      found: undefined,
    },
    {
      why: 'stays the one that an earlier operator named, until this one has watched for ten seconds',
      queues: { gpu: 'a' },
      waitedMs: { a: 5_000 },
      before: 'gpu',
      found: 'gpu',
    },
    {
      why: 'is no longer named once a pool serves it',
      queues: { gpu: 'a' },
      served: ['gpu'],
      waitedMs: { a: 5_000 },
      before: 'gpu',
      found: undefined,
    },
  ])('the status names a TaskQueue without workers as the cause: that queue $why', (row) => {
    expect(search(row).queue).toBe(row.found);
  });
});

describe("when a Workflow's task waits in a paused TaskQueue", () => {
  const waits = { why: '', queues: { gpu: 'a' }, served: ['gpu'], found: undefined };

  test.each([
    { why: 'is named though a pool serves it', paused: 'gpu', waitedMs: { a: 10_000 }, want: 'gpu' },
    {
      why: 'is not named while its messages are only seconds old',
      paused: 'gpu',
      waitedMs: { a: 9_999 },
      want: undefined,
    },
    { why: 'is not named if no queue is paused', paused: 'none', waitedMs: { a: 10_000 }, want: undefined },
  ])('the status names the paused queue only after ten seconds: the queue $why', ({ paused, waitedMs, want }) => {
    expect(search({ ...waits, paused, waitedMs }).pausedQueue).toBe(want);
  });
});

describe("when a Workflow's task waits for the pods of a WorkerPool", () => {
  const noImage = { condition: 'Ready', reason: 'ImagePullFailed', message: 'correct spec.image', running: 0 } as const;
  const waits = { queues: { gpu: 'a', cpu: 'a' }, served: ['gpu', 'cpu'], waitedMs: { a: 10_000 }, found: undefined };

  test.each([
    { why: 'is named if it cannot run any pod', stuck: { gpu: noImage, cpu: noImage }, want: 'gpu' },
    { why: 'is not named while another pool can run pods', stuck: { gpu: noImage }, want: undefined },
    {
      why: 'is not named while its pods only start slowly, as with a large image',
      stuck: { gpu: { ...noImage, reason: 'Progressing', isStarting: true }, cpu: noImage },
      want: undefined,
    },
    {
      why: 'is not named while it has pods',
      stuck: { gpu: { ...noImage, running: 1 }, cpu: noImage },
      want: undefined,
    },
    {
      why: 'is not named in the first ten seconds',
      stuck: { gpu: noImage, cpu: noImage },
      waitedMs: { a: 9_999 },
      want: undefined,
    },
  ])('the status names the pool as the cause only if no pod can run: the pool $why', ({ why, want, ...row }) => {
    const { stuckPool, cause } = search({ why, ...waits, ...row });
    expect(stuckPool).toBe(want);
    expect(cause?.poolReason).toBe(want && 'ImagePullFailed');
    expect(cause?.sentence).toBe(want && 'WorkerPool gpu cannot run its pods: correct spec.image');
  });

  test('the status names a pool that was scaled to zero by hand, with the command to scale it up', () => {
    expect(search({ why: '', ...waits, replicas: 0 }).cause).toMatchObject({
      pool: 'gpu',
      sentence: 'WorkerPool gpu has no pods, because its spec.replicas is 0',
      command: 'kubectl scale workerpools.arpeggio.dev gpu -n ml --replicas=1',
    });
  });
});
