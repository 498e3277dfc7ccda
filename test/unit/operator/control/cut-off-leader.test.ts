import { describe, expect, test } from 'vitest';
import type { KubeClient, KubeRequest } from '#io/kube/client.ts';
import { MemoryRunStore } from '#io/runs/memory/memory-run-store.ts';
import type { OpenConnection } from '#operator/connections/connection-state.ts';
import { runController } from '#operator/control/controller.ts';
import { whileCertain, withLastResponses } from '#operator/control/leader-clients.ts';
import { TimedLeadership } from '#operator/control/leadership.ts';
import { Shards, type FenceState } from '#operator/engine/ports/shards.ts';
import { FenceWatch, type FenceWatchOptions } from '#operator/fence-watch.ts';
import { jobHarnessOf } from '../../../support/fixtures/job-harness.ts';
import { ManualClock } from '../../../support/fixtures/manual-clock.ts';

const nothing = (): undefined => undefined;
const log = { debug: nothing, info: nothing, warn: nothing, error: nothing };

/** A leader that has just renewed its Lease, and does so again only when the test says. */
function newLeader() {
  const clock = new ManualClock();
  const timers = { nowMs: () => clock.nowMs(), after: clock.after.bind(clock), random: () => 0.5 };
  const term = new AbortController();
  const leadership = new TimedLeadership(timers, { certainForMs: 4_000, stepDownAfterMs: 10_000 }, () => term.abort());
  const renew = (): void => leadership.renewed(clock.nowMs());
  renew();
  return { clock, timers, leadership, renew, term: term.signal };
}

describe("the leading operator's check of its fencing tokens in Redis", () => {
  const takeAll = (store: MemoryRunStore, holder: string): Promise<void> => new Shards(store, holder).takeAll();
  const changes: Record<string, [FenceState, (store: MemoryRunStore) => unknown]> = {
    'nothing has changed': ['Held', nothing],
    'another of its engines has taken them': ['Held', (store) => takeAll(store, 'leader')],
    'a successor has taken one': ['Taken', (store) => store.takeShard(255, 'successor')],
    'one has changed without a record of its holder': [
      'Taken',
      (store) => store.revert({ ...store.snapshot(), fences: new Map(store.snapshot().fences).set(7, 2) }),
    ],
    'Redis was flushed': ['Missing', (store) => store.revert()],
    'Redis was flushed, and a successor got the same numbers': [
      'Taken',
      (store) => (store.revert(), takeAll(store, 'successor')),
    ],
    'Redis was flushed, and has the same numbers without a record of their holder': [
      'Missing',
      (store) => store.revert({ ...store.snapshot(), taken: new Map() }),
    ],
  };

  test.each(Object.entries(changes).map(([when, [state, change]]) => ({ when, state, change })))(
    'tells whether another operator has taken over: it reports $state when $when',
    async ({ state, change }) => {
      const store = new MemoryRunStore({ push: nothing, nowMs: () => 0 });
      const shards = new Shards(store, 'leader');
      await shards.takeAll();
      await change(store);
      expect(await shards.check(nothing)).toBe(state);
      expect(shards.fence(0)).toBe(state === 'Held' ? store.snapshot().fences.get(0) : 1);
    },
  );
});

describe('a leading operator that cannot renew its Lease', () => {
  test.each([
    { states: ['Held', 'Held'], leads: true, closed: [] },
    { states: ['Held', 'Missing'], leads: true, closed: ['1'] },
    { states: ['Held', 'Silent'], leads: true, closed: [] },
    { states: ['Held', 'Taken'], leads: false, closed: [] },
    { states: ['Missing', 'Silent'], leads: false, closed: ['0'] },
  ])(
    'keeps leading only while its fencing tokens in Redis show no other leader: with the tokens $states on two servers, leading is $leads',
    async ({ states, leads, closed }) => {
      const { clock, renew, ...leader } = newLeader();
      const disconnected: string[] = [];
      const all = ['0', '1'].map((name) => ({
        ref: { namespace: 'ml', name },
        results: { disconnect: () => disconnected.push(name) },
      }));
      const engines = {
        onOpen: (listener: (connection: unknown) => void) => all.forEach(listener),
        keepOnly: nothing,
        engines: () => [],
        checkFences: ({ ref }: OpenConnection) =>
          states[Number(ref.name)] === 'Silent' ? new Promise(nothing) : Promise.resolve(states[Number(ref.name)]),
      };
      const connections = { listReady: () => all.filter(({ ref }) => !disconnected.includes(ref.name)) };
      const watch = new FenceWatch({ ...leader, log, engines, connections } as unknown as FenceWatchOptions);
      for (let seconds = 0; seconds < 60; seconds += 1) await clock.advance(1_000);
      expect([!leader.term.aborted, disconnected]).toEqual([leads, closed]);
      const unopenable = (): string[] => all.flatMap(({ ref }) => (watch.mayOpen(ref) ? [] : ref.name));
      expect(unopenable()).toEqual(closed);
      renew();
      expect(unopenable()).toEqual([]);
    },
  );

  test('aborts its Kubernetes API calls, makes no new ones, and reads Secrets from its cache', async () => {
    const { clock, leadership } = newLeader();
    const made: string[] = [];
    const call = ({ path, signal }: KubeRequest): Promise<string> =>
      new Promise((resolve, reject) => {
        made.push(path);
        if (path === '/secret') resolve('the Secret');
        signal?.addEventListener('abort', () => reject(signal.reason as Error));
      });
    const client = withLastResponses(whileCertain({ call } as unknown as KubeClient, leadership), leadership);
    await client.call({ method: 'GET', path: '/secret' });
    const hanging = client.call({ method: 'PATCH', path: '/pool' }).catch((error: unknown) => error);
    await clock.advance(4_000);
    expect(await hanging).toMatchObject({ code: 'Unreachable' });
    await expect(client.call({ method: 'PATCH', path: '/pool' })).rejects.toThrow('cannot renew its Lease');
    expect(await client.call({ method: 'GET', path: '/secret' })).toBe('the Secret');
    expect(made).toEqual(['/secret', '/pool']);
  });

  test('runs no reconcile and no background job until it has renewed the Lease', async () => {
    const { clock, timers, leadership, renew, term } = newLeader();
    const done: string[] = [];
    const controller = { name: 'pool', reconcile: (key: string) => Promise.resolve(void done.push(key)) };
    const loop = runController(controller, { concurrency: 1, log, signal: term, timers, leadership });
    const job = () => ({ everyMs: 5_000, run: () => void done.push('job') });
    jobHarnessOf({ job }, { leadership }, clock);
    await clock.advance(4_000);
    loop.enqueue('ml/pool');
    await clock.advance(3_000);
    expect(done).toEqual([]);
    renew();
    await clock.advance(1_000);
    expect(done).toEqual(['ml/pool', 'job']);
  });
});
