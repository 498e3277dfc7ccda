import type { ScheduleDeps } from './schedule-deps.ts';

const compareEveryMs = 600_000;
const toleratedMs = 1_000;

/**
 * Reports when the clock has moved against the timers: it was corrected, or the machine has slept. Timers that were set
 * for a time of the clock are then wrong. Returns a function that ends this.
 */
export function onClockJump({ nowMs, timers }: ScheduleDeps, jumped: () => void): () => void {
  let aheadMs = nowMs() - timers.nowMs();
  const compare = (): void => {
    stop = timers.after(compareEveryMs, compare);
    const nowAheadMs = nowMs() - timers.nowMs();
    if (Math.abs(nowAheadMs - aheadMs) <= toleratedMs) return;
    aheadMs = nowAheadMs;
    jumped();
  };
  let stop = timers.after(compareEveryMs, compare);
  return () => stop();
}
