import { describe, expect, test } from 'vitest';
import type { DeviceTime } from '#core/resources/device-time.ts';
import type { WorkerPool } from '#core/resources/worker-pool.ts';
import { DeviceMeter } from '#operator/controllers/worker-pool/device-meter.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';

const startMs = Date.parse('2026-01-01T00:00:00Z');
const at = (seconds: number): number => startMs + seconds * 1_000;

function poolWith(accelerator: object | undefined, deviceTime?: DeviceTime): WorkerPool {
  return {
    metadata: { namespace: 'ml', name: 'gpu' },
    spec: { accelerator },
    status: { deviceTime },
  } as unknown as WorkerPool;
}

/** A pod that got its node at this second. */
function aPod(uid: string, second: number, phase = 'Running'): Pod {
  const lastTransitionTime = new Date(at(second)).toISOString();
  const conditions = [{ type: 'PodScheduled', status: 'True', lastTransitionTime }];
  return { metadata: { name: uid, uid }, spec: { nodeName: 'node' }, status: { phase, conditions } };
}

const seconds = (time: DeviceTime | undefined): unknown[] => [
  time?.busySeconds,
  time?.idleSeconds,
  time?.unknownSeconds,
];

describe('the time of devices', () => {
  test('is busy while a task runs and idle while none does, for each device', () => {
    const [meter, pool] = [new DeviceMeter(), poolWith({ count: 2 })];
    const pods = [aPod('a', 0), aPod('b', 0)];
    meter.look(pool, { pods: [], running: new Map() }, at(0));
    meter.look(pool, { pods, running: new Map() }, at(10));
    meter.look(pool, { pods, running: new Map([['a', 1]]) }, at(20));
    meter.look(pool, { pods, running: new Map() }, at(50));
    const shown = meter.look(pool, { pods: [aPod('a', 0, 'Succeeded')], running: new Map() }, at(60));
    expect(seconds(shown)).toEqual([2 * 30, 4 * 10 + 2 * 30 + 4 * 10, 0]);
    expect(shown).toMatchObject({ since: '2026-01-01T00:00:00Z', until: '2026-01-01T00:01:00Z' });
  });

  test('counts the devices of the tasks that run, where each task has its own', () => {
    const [meter, pool] = [new DeviceMeter(), poolWith({ count: 4, perTask: 1 })];
    meter.look(pool, { pods: [aPod('a', 0)], running: new Map([['a', 3]]) }, at(0));
    expect(seconds(meter.look(pool, { pods: [], running: new Map() }, at(10)))).toEqual([30, 10, 0]);
  });

  test('is unknown while the broker does not answer', () => {
    const [meter, pool] = [new DeviceMeter(), poolWith({ count: 1 })];
    meter.look(pool, { pods: [aPod('a', 0)] }, at(0));
    expect(seconds(meter.look(pool, { pods: [] }, at(10)))).toEqual([0, 0, 10]);
  });

  test('is written every five minutes, and when the last pod has gone', () => {
    const [meter, pool] = [new DeviceMeter(), poolWith({ count: 1 })];
    const seen = { pods: [aPod('a', 0)], running: new Map() };
    const first = meter.look(pool, seen, at(0));
    expect(meter.lookAgainAtMs()).toBe(at(300));
    expect(meter.look(pool, seen, at(299))).toBe(first);
    expect(seconds(meter.look(pool, seen, at(300)))).toEqual([0, 300, 0]);
    expect(seconds(meter.look(pool, { ...seen, pods: [] }, at(301)))).toEqual([0, 301, 0]);
    expect(meter.lookAgainAtMs()).toBeUndefined();
  });

  test('goes on with another operator, which says what nobody saw', () => {
    const before = {
      ...{ busySeconds: 100, idleSeconds: 50, unknownSeconds: 5 },
      ...{ since: '2026-01-01T00:00:00Z', until: '2026-01-01T00:05:00Z' },
    };
    const [meter, pool] = [new DeviceMeter(), poolWith({ count: 1 }, before)];
    // One pod was there all the time, the other one came a minute ago.
    const seen = { pods: [aPod('a', 0), aPod('b', 540)], running: new Map([['a', 1]]) };
    expect(seconds(meter.look(pool, seen, at(600)))).toEqual([100, 50, 5 + 300 + 60]);
    expect(meter.look(poolWith(undefined, before), seen, at(700))).toBe(before);
  });
});
