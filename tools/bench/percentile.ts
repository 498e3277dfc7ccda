// Percentile and median of the benchmark's samples.

/** The nearest-rank percentile, for a `fraction` from 0 to 1. NaN without samples. */
export function percentile(samples: readonly number[], fraction: number): number {
  const sorted = [...samples].sort((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil(sorted.length * fraction) - 1)] ?? Number.NaN;
}

/**
 * For an even number of samples, this is the mean of the middle two, so it is biased neither for times nor for rates.
 */
export function median(samples: readonly number[]): number {
  const negated = samples.map((sample) => -sample);
  return (percentile(samples, 0.5) - percentile(negated, 0.5)) / 2;
}
