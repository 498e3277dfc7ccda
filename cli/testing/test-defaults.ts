// Defaults that `arpeggio/testing` and the pytest fixture share.

/** The time at which the virtual clock starts. */

export const defaultStartTime = '2026-01-01T00:00:00Z';
export const defaultTestConcurrency = 1_000;
/**
 * The interval of the engine's sweep for lost results. It is very long, because tests lose nothing and skip whole days.
 * The sweep only ensures that the clock always has a timer.
 */
export const testSweepIntervalMs = 30 * 24 * 3_600_000;
export const silentLog = {
  debug: () => undefined,
  info: () => undefined,
  warn: () => undefined,
  error: () => undefined,
};
