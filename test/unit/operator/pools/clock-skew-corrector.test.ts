import { expect, test } from 'vitest';
import type { PodFacts } from '#operator/conditions/pod-facts.ts';
import { ClockSkewCorrector } from '#operator/observed/workers/clock-skew-corrector.ts';

const pod = (times: Partial<PodFacts>): PodFacts => ({
  name: 'a',
  isReady: false,
  isUnscheduled: true,
  restarts: 0,
  ...times,
});

test("a pod's timestamp that lies in the future because of clock skew is replaced by the time when the operator first saw it", () => {
  const times = new ClockSkewCorrector();
  const ahead = [pod({ createdAtMs: 500, unscheduledSinceMs: 601_000 })];
  const seen = [pod({ createdAtMs: 500, unscheduledSinceMs: 1_000 })];
  expect(times.correct(ahead, 1_000)).toEqual(seen);
  expect(times.correct(ahead, 61_000)).toEqual(seen);
  // The clock may be set right meanwhile.
  expect(times.correct(ahead, 700_000)).toEqual(seen);
  const again = [pod({ createdAtMs: 500, unscheduledSinceMs: 900_000 })];
  expect(times.correct(again, 800_000)).toEqual([pod({ createdAtMs: 500, unscheduledSinceMs: 800_000 })]);
});
