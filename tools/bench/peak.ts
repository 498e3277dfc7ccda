const SAMPLE_INTERVAL_MS = 100;

/**
 * Measures the peak of a value, such as memory use, by sampling it while `run` is running. Returns the largest sample
 * and the result of `run`.
 */
export async function peakWhile<T>(
  sample: () => number | Promise<number>,
  run: () => Promise<T>,
): Promise<{ readonly peak: number; readonly value: T }> {
  let peak = await sample();
  let isSampling = false;
  const timer = setInterval(() => {
    if (isSampling) return;
    isSampling = true;
    void Promise.resolve(sample())
      .then((value) => (peak = Math.max(peak, value)))
      .finally(() => (isSampling = false));
  }, SAMPLE_INTERVAL_MS);
  try {
    const value = await run();
    return { peak: Math.max(peak, await sample()), value };
  } finally {
    clearInterval(timer);
  }
}
