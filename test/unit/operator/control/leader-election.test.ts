import { describe, expect, test } from 'vitest';
import type { Log } from '#core/base/log.ts';
import type { KubeClient, KubeRequest } from '#io/kube/client.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { Lease } from '#io/kube/lease.ts';
import { leaseTimes, runLeaderElection } from '#operator/control/leader-election.ts';
import type { Leadership } from '#operator/control/leadership.ts';
import { ManualClock, settle } from '../../../support/fixtures/manual-clock.ts';

const silent: Log = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };
const name = { namespace: 'team', name: 'leader' };

/** An API server that holds one Lease, and answers a write when it likes to. */
class SlowServer {
  held: { readonly metadata: object; readonly spec?: { readonly holderIdentity?: string } } | undefined;
  /** Until a write is answered. */
  answersAfterMs = 0;
  /** Until a question is answered, with what holds by then. */
  tellsAfterMs = 0;
  hangs = false;
  readonly #clock: ManualClock;
  #version = 0;

  constructor(clock: ManualClock) {
    this.#clock = clock;
  }

  call({ method, body = '{}' }: KubeRequest): Promise<string> {
    if (this.hangs) return new Promise(() => undefined);
    if (method === 'GET') {
      if (this.held === undefined) return Promise.reject(new KubeError('NotFound', 'there is none'));
      const answer = (): string => JSON.stringify(this.held);
      return this.tellsAfterMs === 0 ? Promise.resolve(answer()) : this.#later(this.tellsAfterMs, answer);
    }
    const { metadata, ...rest } = JSON.parse(body) as { metadata: object };
    this.held = { ...rest, metadata: { ...metadata, resourceVersion: String((this.#version += 1)) } };
    const text = JSON.stringify(this.held);
    if (this.answersAfterMs === 0) return Promise.resolve(text);
    return this.#later(this.answersAfterMs, () => text);
  }

  #later(ms: number, answer: () => string): Promise<string> {
    return new Promise((resolve) => this.#clock.after(ms, () => resolve(answer())));
  }
}

function contend() {
  const clock = new ManualClock();
  const timers = { nowMs: () => clock.nowMs(), after: clock.after.bind(clock), random: () => 0.5 };
  const server = new SlowServer(clock);
  const client = server as unknown as KubeClient;
  const { durationSeconds } = leaseTimes;
  const lease = new Lease({ client, name, identity: 'pod_1', durationSeconds, timers });
  const stopping = new AbortController();
  const begunAtMs = clock.nowMs();
  const terms: { fromMs: number; toMs?: number }[] = [];
  let isCertain = (): boolean => false;
  const lead = async (term: AbortSignal, leadership: Leadership): Promise<void> => {
    ({ isCertain } = leadership);
    const leading: { fromMs: number; toMs?: number } = { fromMs: clock.nowMs() - begunAtMs };
    terms.push(leading);
    await new Promise((resolve) => term.addEventListener('abort', resolve, { once: true }));
    leading.toMs = clock.nowMs() - begunAtMs;
  };
  const start = (): Promise<void> => {
    void runLeaderElection({ lease, log: silent, lead, timers }, stopping.signal);
    return settle();
  };
  return { clock, server, terms, start, isCertain: () => isCertain() };
}

describe('the leading operator', () => {
  test('keeps leading for as long as it renews its Lease', async () => {
    const { clock, terms, start } = contend();
    await start();
    await clock.advance(60_000);
    expect(terms).toEqual([{ fromMs: 0 }]);
  });

  test('stops leading in time even if a renewal of its Lease hangs for ever', async () => {
    const { clock, server, terms, start } = contend();
    await start();
    await clock.advance(10_500);
    server.hangs = true;
    await clock.advance(60_000);
    // The last renewal was asked for at 10 s.
    expect(terms).toEqual([{ fromMs: 0, toMs: 10_000 + leaseTimes.renewWithinMs }]);
  });

  test('treats its leadership as uncertain within four seconds after its Lease renewals start to hang, but does not step down yet', async () => {
    const { clock, server, terms, start, isCertain } = contend();
    await start();
    await clock.advance(10_500);
    server.hangs = true;
    const certain: boolean[] = [];
    for (const ms of [3_000, 1_000, 4_000]) {
      await clock.advance(ms);
      certain.push(isCertain());
    }
    expect([certain, terms]).toEqual([[true, false, false], [{ fromMs: 0 }]]);
  });

  test('does not start leading if the grant of its Lease arrives seconds late, but requests the Lease again', async () => {
    const { clock, server, terms, start } = contend();
    server.answersAfterMs = 4_500;
    await start();
    server.answersAfterMs = 0;
    await clock.advance(10_000);
    expect(terms).toEqual([{ fromMs: 4_500 + leaseTimes.retryIntervalMs }]);
  });

  test("measures its Lease's validity from when it sent the request, not from when the response arrived", async () => {
    const { clock, server, terms, start } = contend();
    server.answersAfterMs = 2_000;
    await start();
    await clock.advance(2_500);
    server.hangs = true;
    await clock.advance(60_000);
    expect(terms).toEqual([{ fromMs: 2_000, toMs: leaseTimes.renewWithinMs }]);
  });
});

/** Somebody else holds the Lease, and this one looks whether it is free, as often as asked. */
async function startStandby() {
  const clock = new ManualClock();
  const timers = { nowMs: () => clock.nowMs(), after: clock.after.bind(clock), random: () => 0.5 };
  const server = new SlowServer(clock);
  const { durationSeconds } = leaseTimes;
  const leaseOf = (identity: string): Lease =>
    new Lease({ client: server as unknown as KubeClient, name, identity, durationSeconds, timers });
  const holder = leaseOf('leader_1');
  await holder.tryAcquire();
  const standby = leaseOf('standby_1');
  await standby.tryAcquire();
  /** For how long the holder kept its place while nobody renewed it. */
  const heldMs = async (checkIntervalMs: number, mostMs: number): Promise<number> => {
    const sinceMs = clock.nowMs();
    while (clock.nowMs() - sinceMs < mostMs) {
      const asking = standby.tryAcquire();
      await clock.advance(checkIntervalMs);
      if (await asking) break;
    }
    return clock.nowMs() - sinceMs;
  };
  return { clock, server, heldMs };
}

describe('a standby operator', () => {
  test('takes over from a killed leader in less than five seconds', async () => {
    const { heldMs } = await startStandby();
    expect(await heldMs(leaseTimes.retryIntervalMs * 1.2, 60_000)).toBeLessThan(5_000);
  });

  test('waits longer before taking over if its own timer fires late, since the leader may be overloaded too', async () => {
    const { heldMs } = await startStandby();
    expect(await heldMs(3_000, 20_000)).toBeGreaterThanOrEqual(20_000);
  });

  test('waits longer before taking over if the API server is slow to answer', async () => {
    const { server, heldMs } = await startStandby();
    server.tellsAfterMs = 2_000;
    expect(await heldMs(2_250, 15_000)).toBeGreaterThanOrEqual(15_000);
  });
});
