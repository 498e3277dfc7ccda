// The work for one pod must not grow with the number of the others. These tests count that work.
import { setImmediate as tick } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { mergeCeleryDepths } from '#io/brokers/redis/depths/merge-celery-depths.ts';
import { SharedScan } from '#io/brokers/redis/in-flight/shared-scan.ts';
import { maxCallsPerNamespace } from '#io/kube/call-limiter.ts';
import { EvictionAnnotations } from '#operator/controllers/worker-pool/eviction-annotations.ts';
import { PodAnnotator } from '#operator/controllers/worker-pool/pod-annotator.ts';
import { recordKillTimes } from '#operator/maintenance/workers/record-kill-times.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';
import { CountingReflector } from '../../../support/fixtures/fake-reflectors.ts';
import { jobHarnessOf } from '../../../support/fixtures/job-harness.ts';

const uids = Array.from({ length: 100 }, (_, at) => `pod-${at}`);
const podOf = (uid: string, more: object = {}): Pod => ({ metadata: { name: uid, namespace: 'ml', uid, ...more } });

test('the operator matches many workers to their sets of unacknowledged messages in linear time', () => {
  let reads = 0;
  const unackedSets = uids.map((uid) => ({
    get name() {
      reads += 1;
      return `:ml:pool:${uid}.3`;
    },
  }));
  const leases = uids.map((podUid) => ({ podUid, slots: 1, busy: 0, early: ['mail'] }));
  const { taken } = mergeCeleryDepths({ unackedSets, leases, taken: [], cordoned: new Map() } as never, []);
  expect(taken).toEqual(uids.map((podUid) => ({ podUid, incarnation: 3, queue: 'mail', count: 1 })));
  expect(reads).toBeLessThanOrEqual(2 * uids.length);
});

test('requests that arrive while the operator scans the broker are all answered by one further scan, even if the running scan fails', async () => {
  const first = Promise.withResolvers<number>();
  const scan = vi.fn<() => Promise<number>>().mockReturnValueOnce(first.promise).mockResolvedValue(2);
  const shared = new SharedScan(scan, Number);
  const early = shared.run();
  await tick();
  const late = [shared.run(), shared.run()];
  first.reject(new Error('gone'));
  await expect(early).rejects.toThrow('gone');
  expect(await Promise.all(late)).toEqual([2, 2]);
  expect(scan).toHaveBeenCalledTimes(2);
});

test('the time when a terminating pod will be killed is written to the broker once, and again only if the write failed', async () => {
  const terminating = (uid: string) => podOf(uid, { deletionTimestamp: '2026-01-01T00:00:00Z' });
  const pods = new CountingReflector(() => ['ml'], [terminating('a')]);
  const recordKillTime = vi.fn((_uid: string) => Promise.resolve()).mockRejectedValueOnce(new Error('gone'));
  const { open, clock } = jobHarnessOf({ recordKillTimes }, { reflectors: { pods } });
  open({ ref: { namespace: 'ml', name: 'arpeggio' }, broker: { records: { recordKillTime } } });
  await clock.advance(0);
  for (const pod of [terminating('b'), podOf('running'), terminating('c')]) {
    pods.put(pod);
    await clock.advance(2_000);
  }
  expect(recordKillTime.mock.calls.map(([uid]) => uid)).toEqual(['a', 'a', 'b', 'c']);
});

test("annotation patches for many pods are sent a few at a time, so that they do not delay the namespace's other API calls", async () => {
  const call = vi.fn(() => new Promise(() => undefined));
  const annotator = new PodAnnotator({ client: { call }, nowMs: () => 0 } as never);
  for (const uid of uids) void annotator.annotate(podOf(uid), { a: '1' });
  await tick();
  expect(call).toHaveBeenCalledTimes(maxCallsPerNamespace);
});

test('when many pods become busy, one reconcile annotates only 25 of them and schedules another reconcile for the rest', async () => {
  const annotate = vi.fn();
  const annotations = new EvictionAnnotations({ annotate } as never, {} as never);
  const workers = uids.map((uid) => ({ uid, object: podOf(uid), held: 1, cost: 0 }));
  const sync = (nowMs: number) => annotations.sync({ spec: {} } as never, workers as never, nowMs);
  expect([await sync(0), await sync(10_000)]).toEqual([10_000, 10_500]);
  expect(annotate).toHaveBeenCalledTimes(25);
});
