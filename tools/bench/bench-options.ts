/** Options of the command line. */
export type BenchOptions = {
  /** Ids of the rows to measure; empty: all. */
  readonly only: readonly string[];
  /** Measure the figures whose target is a ratio to a peer, besides the rows of `only`. */
  readonly isHeadline: boolean;
  /** The factor for the amounts of every row; 1 is the usual size. */
  readonly size: number;
  /** How often each side of a comparison is measured. */
  readonly rounds: number;
  /** Seconds after which a row fails; undefined: what suits the row and its size. */
  readonly deadline: number | undefined;
  /** Members of Celery's largest group and chord; ours are measured with 10,000, except in the row celery-pool. */
  readonly celeryMembers: number;
  /** TaskQueues of the row flood. The numbers of its other objects are in proportion. */
  readonly floodQueues: number;
  /** CronWorkflows of the row schedules. */
  readonly schedules: number;
  /** Measure the rows that take minutes as well. */
  readonly withHeavy: boolean;
  /** Measure the peers as well. */
  readonly withPeer: boolean;
  /** Tasks that our one worker process runs at once. */
  readonly concurrency: number;
  /** A commit that runs in turns with this checkout. */
  readonly against: string | undefined;
  /** The folder with the product that is measured: this checkout, or that of `against`. */
  readonly checkout: string;
  /** Values of the chart, as for `helm --set`. */
  readonly chartValues?: readonly string[];
  /** Write all figures here as JSON. */
  readonly json: string | undefined;
  /** Profile operator, worker and API server into this folder. */
  readonly profile: string | undefined;
};
