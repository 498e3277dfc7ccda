const started = performance.now();

/** Prints one line with the seconds since the start. It goes to stderr, because stdout is for the table. */
export function progress(message: string): void {
  console.error(`${((performance.now() - started) / 1000).toFixed(1).padStart(7)} s  ${message}`);
}
