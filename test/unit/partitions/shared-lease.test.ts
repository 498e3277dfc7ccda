import { afterEach, expect, test } from 'vitest';
import type { Log } from '#core/base/log.ts';
import type { KubeClient, KubeRequest } from '#io/kube/client.ts';
import { errorOfResponse, KubeError } from '#io/kube/kube-error.ts';
import { patchLease, readLease } from '#io/kube/lease-object.ts';
import { Lease } from '#io/kube/lease.ts';
import { partitionsAnnotation } from '#io/kube/shared-lease.ts';
import { runPartitioned } from '#operator/partitions/run-partitioned.ts';
import { partitionTimes } from '#operator/partitions/hold-partition.ts';
import { LocalPartition, type WatchCache } from '#operator/partitions/local-partition.ts';
import { FakeApiServer } from '../../../tools/simulation/servers/fake-api-server.ts';
import { ManualClock, settle } from '../../support/fixtures/manual-clock.ts';

const silent: Log = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };
const name = { namespace: 'system', name: 'operator' };
const stops: AbortController[] = [];
afterEach(() => {
  for (const stopping of stops.splice(0)) stopping.abort();
});

/** Operators whose terms do nothing, on a clock that the test turns. Each namespace has one object. */
function openCluster(namespaces: readonly string[], busyNamespaces: readonly string[] = []) {
  const clock = new ManualClock();
  const timers = { nowMs: () => clock.nowMs(), after: clock.after.bind(clock), random: () => 0.5 };
  const api = new FakeApiServer({ nowText: () => '2026-01-01T00:00:00Z', newUid: () => 'uid' });
  const listeners: Parameters<WatchCache['subscribeToAll']>[0][] = [];
  const objectIn = (namespace: string) => ({ metadata: { namespace, name: 'queue' } });
  const copy: WatchCache = {
    limitListeners: () => undefined,
    replay: () => undefined,
    subscribeToAll: (listener) => {
      listeners.push(listener);
      for (const namespace of namespaces) listener({ key: `${namespace}/queue`, object: objectIn(namespace) });
    },
  };
  const seen = { calls: 0, connected: new Set<string>() };
  const clientOf = (isCut: () => boolean): KubeClient => {
    const call = (request: KubeRequest): Promise<string> => {
      if (isCut()) return Promise.reject(new KubeError('Unreachable', 'cut off'));
      seen.calls += 1;
      const { status, body } = api.handle(request);
      return status < 300 ? Promise.resolve(body) : Promise.reject(errorOfResponse('call', status, body, undefined));
    };
    return { call } as unknown as KubeClient;
  };
  const start = async (pod: string) => {
    const partition = new LocalPartition([copy], timers);
    const stopping = new AbortController();
    const state = { terms: 0, isCut: false };
    const lead = (term: AbortSignal): Promise<void> => {
      state.terms += 1;
      return new Promise((resolve) => term.addEventListener('abort', () => resolve()));
    };
    const lease = { client: clientOf(() => state.isCut), name, pod, unique: String(stops.push(stopping)) };
    const config = { sharedConnections: [], busyNamespaces };
    const options = { lease, partition, config, log: silent, timers, lead, connected: () => seen.connected };
    const running = runPartitioned(options, stopping.signal);
    await settle();
    const stop = (): Promise<void> => (stopping.abort(), running);
    return { state, stop, has: () => [...partition.namespaces].toSorted().join(' ') };
  };
  const tell = (namespace: string, as: 'object' | 'previous'): Promise<void> => {
    for (const listener of listeners) listener({ key: `${namespace}/queue`, [as]: objectIn(namespace) });
    return settle();
  };
  return { clock, timers, seen, start, tell, place: { client: clientOf(() => false), name } };
}

const spreadMs = partitionTimes.rebalanceAfterMs + 3_000;

test('when operators divide the namespaces among themselves, a new namespace is assigned at once, and its operator stays the leader', async () => {
  const { start, tell } = openCluster(['a']);
  const only = await start('x');
  await tell('b', 'object');
  expect([only.has(), only.state.terms]).toEqual(['a b', 1]);
});

test("a failed operator's namespaces are taken over in under five seconds, without interrupting the leadership of the other operators", async () => {
  const { clock, start } = openCluster(['a', 'b', 'c']);
  const x = await start('x');
  const y = await start('y');
  const z = await start('z');
  await clock.advance(spreadMs);
  expect([x.has(), y.has(), z.has()]).toEqual(['c', 'b', 'a']);
  x.state.isCut = true;
  await clock.advance(2_900);
  expect([y.has(), z.has()]).toEqual(['b', 'a']);
  await clock.advance(2_000);
  expect([y.has(), z.has()]).toEqual(['b', 'a c']);
  await clock.advance(spreadMs);
  expect([x.has(), y.state.terms, z.state.terms]).toEqual(['', 1, 1]);
});

test('during a rollout of the operator, each new pod takes over the namespaces of an old pod within one poll of the Lease', async () => {
  const { clock, start } = openCluster(['a', 'b', 'c', 'd']);
  const old = [await start('old-1'), await start('old-2')];
  await clock.advance(spreadMs);
  const fresh = [];
  for (const [at, each] of old.entries()) {
    const partition = each.has();
    const next = await start(`new-${at}`);
    await clock.advance(3_000);
    await each.stop();
    await clock.advance(300);
    expect(next.has()).toBe(partition);
    fresh.push(next);
  }
  await clock.advance(spreadMs);
  expect(fresh.map(({ state }) => state.terms)).toEqual([1, 1]);
});

test('a busy namespace that is created later gets an operator pod to itself', async () => {
  const { clock, start, tell } = openCluster(['a', 'b', 'c', 'd'], ['hot']);
  const both = [await start('x'), await start('y')];
  await clock.advance(spreadMs);
  await tell('hot', 'object');
  await clock.advance(spreadMs);
  expect(both.map(({ has }) => has()).toSorted()).toEqual(['a b c d', 'hot']);
});

test('an operator that restarts in the same pod takes over the namespaces of its previous process at once', async () => {
  const { start } = openCluster(['a']);
  (await start('x')).state.isCut = true;
  expect((await start('x')).has()).toBe('a');
});

test('an operator that wants to lead all namespaces gets the Lease only when none of the operators that share the Lease is alive', async () => {
  const { clock, timers, start, place } = openCluster(['a']);
  const x = await start('x');
  const y = await start('y');
  x.state.isCut = true;
  const plain = new Lease({ ...place, identity: 'x_plain', durationSeconds: 4, timers });
  const winsWithin = async (ms: number): Promise<boolean> => {
    for (let passed = 0; passed < ms; passed += 250) {
      if (await plain.tryAcquire()) return true;
      await clock.advance(250);
    }
    return false;
  };
  expect([await winsWithin(10_000), y.has()]).toEqual([false, 'a']);
  y.state.isCut = true;
  expect(await winsWithin(5_000)).toBe(true);
  y.state.isCut = false;
  await clock.advance(1_000);
  expect(y.has()).toBe('');
});

test('an operator keeps working after somebody removes the assignment of namespaces from the shared Lease', async () => {
  const { clock, start, place } = openCluster(['a']);
  const only = await start('x');
  await patchLease(place, { metadata: { annotations: { [partitionsAnnotation]: null } } });
  await clock.advance(8_000);
  expect([only.has(), only.state.terms]).toEqual(['a', 2]);
});

test("a namespace without Arpeggio objects is removed from the operators' shared Lease only after its broker connections are closed", async () => {
  const { clock, seen, start, tell, place } = openCluster(['a', 'b', 'c']);
  const only = await start('x');
  seen.connected.add('c');
  for (const namespace of ['b', 'c']) await tell(namespace, 'previous');
  await clock.advance(partitionTimes.forgetAfterMs + 3_000);
  expect((await readLease(place))?.metadata.annotations?.[partitionsAnnotation]).toMatch(/^x_shared_\d+: a c\n$/);
  expect([only.has(), only.state.terms]).toEqual(['a c', 1]);
});

test('with 500 namespaces, an idle operator makes one API call a second when alone, and five when it shares the Lease with others', async () => {
  const { clock, seen, start } = openCluster(Array.from({ length: 500 }, (_, at) => `team-${at}`));
  const callsASecond = async (): Promise<number> => {
    const before = seen.calls;
    await clock.advance(4_000);
    return (seen.calls - before) / 4;
  };
  const all = [await start('w')];
  expect(await callsASecond()).toBe(1);
  all.push(await start('x'), await start('y'), await start('z'));
  await clock.advance(spreadMs);
  expect(all.map(({ has }) => has().split(' ').length)).toEqual([125, 125, 125, 125]);
  expect(await callsASecond()).toBe(4 * 5);
});
