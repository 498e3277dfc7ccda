import { describe, expect, test } from 'vitest';
import { decodeEventBatch } from '#core/tasks/attempts/event-batch.ts';
import { encodeTaskId } from '#core/base/task-id.ts';
import { chargeGpuUse } from '#core/reports/cost/charge-gpu-use.ts';
import { addPoolUsage, Charges, emptyPoolUsage } from '#core/reports/cost/charges.ts';
import {
  packRunCost,
  runCostFromStatus,
  showRunCost,
  unpackRunCost,
  withCharges,
} from '#core/reports/cost/run-cost.ts';
import { poolCostColumns, showPoolCost } from '#core/reports/cost/show-pool-cost.ts';
import type { GpuUse } from '#core/pools/gpu-use.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { GpuUseMeter } from '#operator/controllers/worker-pool/gpu-use-meter.ts';
import { templateHashOf } from '#operator/observed/releases/release.ts';

const run48 = 'aaaaaaaaaaaa';
const member = (step: number, index = 0) => [
  encodeTaskId({ run48, round: 0, step, member: index, attempt: 0, kind: 'Message' }),
  'train',
];
const sample = (percent: unknown, bytes: unknown, ...attempts: unknown[]) => ({ ms: 2_000, percent, bytes, attempts });

function charged(...batches: (readonly [serial: number, ...samples: unknown[]])[]): Charges {
  const charges = new Charges();
  const texts = batches.map(([serial, ...gpu]) => JSON.stringify({ worker: 'w@pod', serial, notes: [], gpu }));
  chargeGpuUse(
    { before: undefined, batches: texts.map((text) => decodeEventBatch(text)!), running: [], ended: [] },
    'gpu',
    charges,
  );
  return charges;
}

const costOf = (charges: Charges, before?: string) => withCharges(unpackRunCost(before), charges.runs.get(run48)!);
const ofSteps = (charges: Charges) => showRunCost(costOf(charges)).steps?.map(({ gpuUse }) => gpuUse);

function ofPool(charges: Charges) {
  const stored = JSON.parse(JSON.stringify(charges.ofPool('gpu'))) as object;
  const usage = addPoolUsage({ ...emptyPoolUsage(), gpus: { ...emptyPoolUsage().gpus, runs: 1_000 } }, stored);
  const cost = showPoolCost({ namespace: 'ml', pool: 'gpu', sinceMs: 0 }, usage);
  return poolCostColumns.slice(-2).map((column) => column.cell(cost, 0));
}

describe("a worker's measurements of GPU usage", () => {
  test('give the mean utilization and peak memory of a workflow step and of its pool, ignoring duplicate reports', () => {
    const first = [1, sample(100, 2 ** 31, member(1))] as const;
    const charges = charged(first, first, [2, sample(50, 2 ** 20, member(1), member(1, 1))]);
    expect(ofSteps(charges)).toEqual([{ meanPercent: 75, peakMemoryBytes: 2 ** 31 }]);
    expect(ofPool(charges)).toEqual(['75%', '2.0 GiB']);
  });

  test('are not attributed to a workflow step that shared the GPU with another step or a standalone task', () => {
    const alone = [1, 2, 3].map((step) => sample(10, 1, member(step)));
    const charges = charged([
      1,
      ...alone,
      sample(90, 1, member(1), ['id', 'plain']),
      sample(90, 1, member(1), member(2)),
    ]);
    expect(ofSteps(charges)).toEqual([undefined, undefined, { meanPercent: 10, peakMemoryBytes: 1 }]);
    expect(ofPool(charges)[0]).toBe('42%');
  });

  test('show an idle GPU as 0%, and a missing or invalid figure as unknown', () => {
    expect(ofPool(charged([1, sample(0, 0)]))).toEqual(['0%', '0 MiB']);
    expect(ofPool(charged([1, sample(40, undefined), sample(60, undefined)]))).toEqual(['50%', 'unknown']);
    expect(ofSteps(charged([1, sample(40, undefined, member(1))]))).toEqual([{ meanPercent: 40 }]);
    expect(ofPool(charged([1, sample(undefined, 2 ** 29)]))).toEqual(['unknown', '512 MiB']);
    expect(ofPool(charged([1, sample(101, -1, 7), null, { ms: 'x' }]))).toEqual(['unknown', 'unknown']);
    expect(ofPool(charged([1]))).toEqual(['unknown', 'unknown']);
  });

  test("accumulate correctly when stored in Redis between updates, and can be read back from the Workflow's status", () => {
    const first = charged([1, sample(100, 5, member(1))]);
    Object.assign(first.ofStep(run48, 1, 'train'), { interrupted: 1, gpuMs: 4_000 });
    const stored = packRunCost(costOf(charged([1, sample(0, 9, member(1))]), packRunCost(costOf(first))));
    const shown = showRunCost(unpackRunCost(stored)!);
    expect(shown.steps).toMatchObject([{ interrupted: 1, gpuUse: { meanPercent: 50, peakMemoryBytes: 9 } }]);
    expect(showRunCost(runCostFromStatus(shown))).toEqual(shown);
  });
});

describe("the GPU utilization in a worker pool's status", () => {
  const spec = { queues: ['q'], image: 'train:1', accelerator: { resource: 'nvidia.com/gpu', count: 2 } };
  const facts = { faults: [], reports: [{ reason: 'Verified' as const }], isSameRelease: true, hasWorkers: true };

  /** Each minute, `pods` pods run tasks all the time. */
  function operatorFor(start: Partial<WorkerPool> = {}) {
    let pool = { metadata: { namespace: 'ml', name: 'gpu' }, spec, ...start } as WorkerPool;
    let added = undefined as GpuUse | undefined;
    let nowMs = 0;
    const meter = new GpuUseMeter({ take: () => added });
    meter.update(pool, facts, nowMs);
    return (minutes: number, percent: number, pods = 1): WorkerPool => {
      for (let minute = 0; minute < minutes; minute += 1) {
        const sampledMs = pods * 2 * 60_000;
        added = pods === 0 ? undefined : { sampledMs, activeMs: (sampledMs * percent) / 100, peakBytes: 1 };
        const gpuUse = meter.update(pool, facts, (nowMs += 60_000))!;
        pool = { ...pool, status: { gpuUse, template: { hash: templateHashOf(pool.spec), state: 'Verified' } } };
      }
      return pool;
    };
  }

  const findings = (pool: WorkerPool) => findTroubles({ pools: [pool] }).map(({ why, level }) => [why.cause, level]);

  test('makes `kubectl arpeggio doctor` warn after tasks have run for ten minutes at 0%, until a task uses the GPU', () => {
    const run = operatorFor();
    expect(findings(run(9, 0))).toEqual([]);
    expect(findings(run(60, 0, 0))).toEqual([]);
    expect(findings(run(1, 0))).toEqual([['GpuUntouched', 'Warning']]);
    expect(findings(run(1, 1))).toEqual([]);
  });

  test('counts one minute at 0% on 50 pods at once as one minute, not as fifty', () => {
    expect(operatorFor()(1, 0, 50).status?.gpuUse?.untouchedSeconds).toBe(60);
  });

  test('keeps its history when another operator becomes leader, and is reset when the pool gets a new image', () => {
    const earlier = operatorFor()(3, 80);
    expect(operatorFor(earlier)(1, 40).status?.gpuUse?.meanPercent).toBe(70);
    const released = { ...earlier, spec: { ...earlier.spec, image: 'train:2' } };
    expect(operatorFor(released)(1, 40).status?.gpuUse?.meanPercent).toBe(40);
  });
});
