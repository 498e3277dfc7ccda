const started = performance.now();

/**
 * Prints a progress message of the benchmark, with the seconds since it started. It goes to stderr, because stdout is
 * for the results table.
 */
export function progress(message: string): void {
  console.error(`${((performance.now() - started) / 1000).toFixed(1).padStart(7)} s  ${message}`);
}

const ignore = (): void => undefined;

/** The log for parts of the product that run in the benchmark's process. */
export const warningLog = { debug: ignore, info: ignore, warn: console.error, error: console.error };
