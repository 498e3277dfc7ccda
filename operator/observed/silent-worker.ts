/** A worker that has claimed messages and no longer renews its lease, although the cluster has not given up its pod. */
export interface SilentWorker {
  readonly pod: string;
  readonly node: string;
  /** Milliseconds since 1970. */
  readonly sinceMs: number;
  /** When its messages go back to their queues, if it stays silent. Undefined while its node responds. */
  readonly givenUpAtMs: number | undefined;
  readonly taskIds: readonly string[];
}
