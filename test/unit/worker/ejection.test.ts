import { pino } from 'pino';
import { expect, test, vi } from 'vitest';
import type { HealthVerdict } from '#io/brokers/ejection/pod-health.ts';
import { Ejection } from '#worker/runtime/ejection.ts';

/** Each call of `start` makes one report, which gets the next verdict. */
function ejectionWith(...verdicts: HealthVerdict[]) {
  const requeue = vi.fn<() => void>();
  const ejection = new Ejection({
    reportHealth: () => Promise.resolve(verdicts.shift() ?? 'Serve'),
    fatalErrors: [],
    nowMs: () => 0,
    after: () => () => undefined,
    log: pino({ enabled: false }),
    busy: () => 0,
    onCapacityChange: () => undefined,
    skipped: { areTooMany: () => false, requeue },
  });
  return { ejection, requeue };
}

test.each<[HealthVerdict, string[]]>([
  ['Serve', []],
  ['SlowStart', []],
  ['Pause', []],
  ['Skip:score', ['score']],
  ['Wait', ['score', 'mail']],
  ['Restart', ['score', 'mail']],
])(
  'a worker that keeps failing tasks skips one task name, all tasks or none, as its health check decides (decision: %s, skipped: %j)',
  async (verdict, skipped) => {
    const { ejection } = ejectionWith(verdict);
    await ejection.start();
    expect(['score', 'mail'].filter((task) => ejection.skips(task))).toEqual(skipped);
  },
);

test.each<[HealthVerdict, HealthVerdict, number]>([
  ['Skip:score', 'Skip:score', 0],
  ['Skip:score', 'Wait', 1],
  ['Wait', 'Wait', 1],
  ['Wait', 'Skip:score', 1],
])(
  'a failing worker requeues its prefetched messages when its health check tells it to stop taking tasks (%s, then %s; requeues: %i)',
  async (first, second, times) => {
    const { ejection, requeue } = ejectionWith(first, second);
    await ejection.start();
    requeue.mockClear();
    await ejection.start();
    expect(requeue).toHaveBeenCalledTimes(times);
  },
);
