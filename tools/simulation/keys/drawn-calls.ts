/** What a Celery client sends straight to a queue with rules by key. */
export interface KeySwarm {
  readonly calls: number;
  readonly fromMs: number;
  /** Calls come in bursts within this time. */
  readonly withinMs: number;
  /** The share of the calls whose task is `uniqueTask`. */
  readonly unique: number;
  /** The shares of the calls that fail, ask for a retry, expire, or are revoked or dropped. */
  readonly troubled: number;
  readonly priorities: readonly number[];
}
