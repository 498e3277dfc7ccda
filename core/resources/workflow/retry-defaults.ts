/**
 * The defaults of a task's `retry` policy. They are applied when the plan is compiled, and never written into a stored
 * spec.
 */
export const retryDefaults = {
  maxRetries: 3,
  backoffMs: 1_000,
  maxBackoffMs: 600_000,
  jitter: true,
  onLost: 'Retry',
} as const;
