// Detects jumps of the wall clock, so that the CronWorkflow controller can recompute its timers.
import type { ScheduleDeps } from './schedule-deps.ts';

const checkIntervalMs = 600_000;
const maxDriftMs = 1_000;

/**
 * Calls `onJump` when the wall clock has moved relative to the monotonic timers, because it was corrected or the
 * machine was suspended. Timers that were set for a wall-clock time are then wrong. Returns a function that stops the
 * check.
 */
export function onClockJump({ nowMs, timers }: ScheduleDeps, onJump: () => void): () => void {
  let offsetMs = nowMs() - timers.nowMs();
  const compare = (): void => {
    stop = timers.after(checkIntervalMs, compare);
    const currentOffsetMs = nowMs() - timers.nowMs();
    if (Math.abs(currentOffsetMs - offsetMs) <= maxDriftMs) return;
    offsetMs = currentOffsetMs;
    onJump();
  };
  let stop = timers.after(checkIntervalMs, compare);
  return () => stop();
}
