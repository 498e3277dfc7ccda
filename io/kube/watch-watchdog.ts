// An inactivity timeout for Kubernetes watches. `Reflector` uses it to detect a connection that has died without an
// error.
import type { Timers } from '#core/base/timers.ts';

export interface Watchdog {
  readonly signal: AbortSignal;
  readonly reset: () => void;
  readonly stop: () => void;
}

/** Starts a watchdog, whose signal aborts when it was not reset for `inactivityMs`. */
export function startWatchdog(timers: Timers, inactivityMs: number): Watchdog {
  const controller = new AbortController();
  let resetAtMs = timers.nowMs();
  const check = (): void => {
    const remainingMs = resetAtMs + inactivityMs - timers.nowMs();
    if (remainingMs > 0) stop = timers.after(remainingMs, check);
    else controller.abort(new Error(`the watch received no data for ${String(inactivityMs)} ms`));
  };
  let stop = timers.after(inactivityMs, check);
  return { signal: controller.signal, reset: () => void (resetAtMs = timers.nowMs()), stop: () => stop() };
}
