import { expect, test } from 'vitest';
import { decidePoolSize } from '#core/pools/scaling/decide-pool-size.ts';
import { isYieldingTo, recordResize, type ForeignResize, type OtherScaler } from '#core/pools/scaling/other-scaler.ts';

const hpa = (from: number, to: number): ForeignResize => ({ kind: 'HorizontalPodAutoscaler', name: 'shop', from, to });
const script = (from: number, to: number): ForeignResize => ({ kind: 'Manager', name: 'kubectl', from, to });
const by = (name: string, to: number): ForeignResize => ({ kind: 'Manager', name, from: 4, to });
const thrice = (resize: ForeignResize) => [resize, resize, resize];

function sizeAfter(resizes: ForeignResize[], wanted: number, { gapMs = 0, laterMs = 0, isPaused = false } = {}) {
  let scaler: OtherScaler | undefined;
  for (const [at, resize] of resizes.entries()) scaler = recordResize(scaler, resize, (at + 1) * gapMs);
  const nowMs = resizes.length * gapMs + laterMs;
  const otherScaler = isYieldingTo(scaler, nowMs) ? scaler : undefined;
  const facts = { nowMs, isPaused, otherScaler, workers: [], seen: { replicas: resizes.at(-1)!.to } };
  return decidePoolSize({ ...facts, spec: { kind: 'Fixed', replicas: wanted } }, {}).replicas;
}

test.for<[string, Parameters<typeof sizeAfter>, number]>([
  ['undoes a single kubectl scale', [[script(4, 1)], 4], 4],
  ['undoes changes that are hours apart', [thrice(script(4, 1)), 4, { gapMs: 7_200_000 }], 4],
  ['yields to a program after its third change', [thrice(script(4, 1)), 4], 1],
  ['yields to two programs that take turns', [[by('sync', 1), by('cron', 6), by('sync', 1)], 4], 1],
  ['undoes a kubectl scale after their changes', [[by('sync', 1), by('cron', 6), script(4, 1)], 4], 4],
  ['tries its own size again after ten minutes', [thrice(script(4, 1)), 4, { laterMs: 600_000 }], 4],
  ['yields again at the next change', [[...thrice(script(4, 1)), script(4, 1)], 4, { gapMs: 660_000 }], 1],
  ['stays below the count to which an autoscaler lowered it', [[hpa(4, 2)], 4], 2],
  ['still shrinks below that count', [[hpa(4, 2)], 1], 1],
  ['keeps the pods that an autoscaler added', [[hpa(1, 3)], 1], 3],
  ['still grows above them', [[hpa(1, 3)], 5], 5],
  ['follows an autoscaler up and down', [[hpa(4, 1), hpa(1, 6), hpa(6, 5)], 4], 5],
  ['scales to zero, where an autoscaler leaves it alone', [[hpa(1, 3)], 0], 0],
  ['does not scale to zero if that was undone', [[hpa(0, 1)], 0], 1],
  ['keeps one pod for its work', [thrice(script(2, 0)), 2], 1],
  ['undoes a kubectl scale while it yields', [[hpa(4, 2), script(2, 9)], 4], 2],
  ['does not yield while it is paused', [[hpa(0, 1)], 1, { isPaused: true }], 0],
])(
  "a pool reverts one-off outside changes to its Deployment's replicas, but yields to another autoscaler: it %s",
  ([, inputs, replicas]) => {
    expect(sizeAfter(...inputs)).toBe(replicas);
  },
);
