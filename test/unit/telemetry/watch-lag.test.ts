import { expect, test } from 'vitest';
import type { KubeObject } from '#io/kube/object.ts';
import { WatchLag } from '#io/kube/watch-lag.ts';

const version = (resourceVersion: string) =>
  ({ metadata: { namespace: 'ml', name: 'a', resourceVersion } }) as KubeObject;

test("the watch lag metric measures the time from the API server's reply to a write until the operator's watch has seen that write", () => {
  let nowMs = 0;
  const lags: number[] = [];
  const lag = new WatchLag(
    () => nowMs,
    (seconds) => lags.push(seconds),
  );
  lag.wrote(version('10'), true);
  nowMs = 1_000;
  lag.wrote(version('11'), true);
  lag.reached('ml', '9');
  lag.reached('other', '12');
  nowMs = 2_500;
  lag.reached('ml', '10');
  lag.reached('ml', '11');
  lag.wrote(version('13'), false);
  lag.wrote(version('14'), true);
  nowMs = 3_000;
  lag.reached(undefined, '20');
  expect(lags).toEqual([2.5, 0, 0.5]);
});
