/**
 * Configures the plain calls that a simulated Celery client sends directly to a keyed queue (one with `perKey` or
 * `unique`).
 */
export interface KeyedCallsConfig {
  readonly calls: number;
  readonly fromMs: number;
  /** Calls come in bursts within this time. */
  readonly withinMs: number;
  /** The fraction of the calls whose task is `uniqueTask`. */
  readonly unique: number;
  /**
   * The fraction of the calls that fail. The same fraction applies to retrying, to expiring, and to being revoked or
   * dropped.
   */
  readonly troubled: number;
  readonly priorities: readonly number[];
}
