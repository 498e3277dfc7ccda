import { describe, expect, test } from 'vitest';
import { statusOf } from '#core/runs/workflow/status/status.ts';
import { aRunView, type MemberState } from '../../support/runs/run-view.ts';

const identity = { uid: 'aaaaaaaa-bbbb-4000-8000-000000000000', run48: 'aaaaaaaabbbb', round: 0, roundsAt: [] };
const context = { generation: 1, nowMs: 60_000, timeText: String, showResult: true };
const ok: MemberState = { state: 'Succeeded', kept: '1' };
const queued: MemberState = { state: 'Published' };

interface Case {
  readonly why: string;
  readonly spec: object;
  readonly became: Readonly<Record<string, readonly MemberState[]>>;
  readonly suspended?: boolean;
  /** Slots whose queue nobody serves. Default: all. */
  readonly unserved?: readonly number[];
  readonly says: string;
  readonly shows: string | undefined;
}

const nobody = { cause: 'NoWorkerPool', queue: 'gpu', sentence: 'no WorkerPool serves TaskQueue gpu' } as const;
const wait = `waiting for a worker: ${nobody.sentence}`;

describe('the status of a Workflow whose task is in a queue that no worker serves', () => {
  test.each<Case>([
    {
      why: 'reports that it waits for a worker',
      spec: { chain: [{ task: 'a' }, { task: 'b' }] },
      became: { a: [ok], b: [queued] },
      says: `1 of 2 tasks done; ${wait}`,
      shows: 'gpu',
    },
    {
      why: 'reports the wait for a member of a map',
      spec: { map: { task: 'm', range: 3 } },
      became: { m: [ok, { state: 'Running', member: 1 }, { ...queued, member: 2 }] },
      unserved: [4],
      says: `1 of 3 tasks done; ${wait}`,
      shows: 'gpu',
    },
    {
      why: 'reports the wait for a handler',
      spec: { chain: [{ task: 'a' }], finally: [{ task: 'f' }] },
      became: { a: [ok], f: [queued] },
      says: `1 of 1 tasks succeeded; waiting for spec.finally[0]: task f, Queued; ${wait}`,
      shows: 'gpu',
    },
    {
      why: 'reports no wait while its tasks in that queue run',
      spec: { group: [{ task: 'a' }, { task: 'b' }] },
      became: { a: [{ state: 'Running' }], b: [ok] },
      says: '1 of 2 tasks done',
      shows: undefined,
    },
    {
      why: 'reports no wait if its waiting tasks are in another queue',
      spec: { group: [{ task: 'a' }, { task: 'b' }] },
      became: { a: [{ state: 'Running' }], b: [queued] },
      unserved: [1],
      says: '0 of 2 tasks done',
      shows: undefined,
    },
    {
      why: 'reports no wait while it is suspended',
      spec: { chain: [{ task: 'a' }, { task: 'b' }] },
      became: { a: [queued] },
      suspended: true,
      says: '0 of 2 tasks done; spec.suspend is true',
      shows: undefined,
    },
  ])(
    'says that it waits for a worker only if that queue really holds it up: it $why',
    ({ spec, became, suspended = false, unserved, says, shows }) => {
      const view = aRunView(spec, became);
      const causeOf = (slot: number) => (unserved === undefined || unserved.includes(slot) ? nobody : undefined);
      const report = { identity, view, rev: 1, begunAtMs: 0, suspended, reports: new Map<number, never>() };
      const status = statusOf({ ...report, causeOf }, context);
      expect(status.conditions?.[0]?.message).toBe(says);
      expect(status.unservedQueue).toBe(shows);
      expect(status.blockedBy).toBe(shows && 'NoWorkerPool');
    },
  );

  test('names every cause and the objects responsible, and suggests a command for the first cause', () => {
    const view = aRunView({ group: [{ task: 'a' }, { task: 'b' }] }, { a: [queued], b: [queued] });
    const report = { identity, view, rev: 1, begunAtMs: 0, suspended: false, reports: new Map<number, never>() };
    const causeOf = (slot: number) =>
      slot === 1
        ? ({ cause: 'QueuePaused', queue: 'mail', sentence: 'mail is paused', command: 'resume it' } as const)
        : ({ cause: 'PoolBroken', queue: 'gpu', pool: 'big', sentence: 'no image' } as const);
    const status = statusOf({ ...report, causeOf }, context);
    expect(status.conditions?.[0]?.message).toBe(
      '0 of 2 tasks done; waiting for a worker: mail is paused; also: no image. Try: resume it',
    );
    expect(status).toMatchObject({ pausedQueue: 'mail', stuckPool: 'big' });
  });

  test.each([
    {
      againAt: undefined,
      then: '; the node is still reported as ready: if the worker does not recover, delete the pod to run the task again, with --force if it is already terminating',
    },
    {
      againAt: 't1',
      then: '; the node is not responding either: unless one of them recovers by t1, the task is requeued at that time',
    },
  ])('names the unresponsive worker that has one of its tasks, and what happens next: $then', ({ againAt, then }) => {
    const view = aRunView({ chain: [{ task: 'a' }] }, { a: [{ state: 'Running' }] });
    const report = { identity, view, rev: 1, begunAtMs: 0, suspended: false, reports: new Map<number, never>() };
    const silentWorker = { path: 'spec.chain[0]', pod: 'w-1', node: 'n', since: 't0', ...(againAt && { againAt }) };
    const status = statusOf({ ...report, silentWorker }, context);
    const who = 'spec.chain[0] is held by the worker in pod w-1 on node n, which has not responded since t0';
    expect(status.conditions?.[0]?.message).toBe(`0 of 1 tasks done; ${who}${then}`);
    expect(status.silentWorker).toEqual(silentWorker);
  });
});
