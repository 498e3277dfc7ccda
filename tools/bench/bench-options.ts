/**
 * The parsed command line of `npm run bench`. A row is one benchmark scenario, and a peer is another task queue with
 * which Arpeggio is compared.
 */
export type BenchOptions = {
  /** Ids of the rows to measure; empty: all. */
  readonly only: readonly string[];
  /** Parts of the names of the cases that the row `pipeline` measures; empty: all. */
  readonly cases: readonly string[];
  /** Measure the figures whose target is a ratio to a peer, in addition to the rows of `only`. */
  readonly isHeadline: boolean;
  /** The scale factor for the workload of every row; 1 is the default size. */
  readonly size: number;
  /** How many times each side of a comparison is measured. */
  readonly rounds: number;
  /** Seconds after which a row fails; undefined: a default that depends on the row and its size. */
  readonly deadline: number | undefined;
  /**
   * The number of members in Celery's largest group and chord. Arpeggio's have 10,000, except in the row `celery-pool`.
   */
  readonly celeryMembers: number;
  /** Measure the rows that take minutes as well. */
  readonly withHeavy: boolean;
  /** Measure the peers as well. */
  readonly withPeer: boolean;
  /** The concurrency of Arpeggio's single worker process. */
  readonly concurrency: number;
  /** Milliseconds that are added to each round trip to Redis and RabbitMQ; undefined: plain loopback. */
  readonly roundTripMs: number | undefined;
  /** A baseline commit, whose measurements alternate with those of this checkout. */
  readonly against: string | undefined;
  /** The folder with the product that is measured: this checkout, or that of `against`. */
  readonly checkout: string;
  /** Values of the chart, as for `helm --set`. */
  readonly chartValues?: readonly string[];
  /** Whether operator and dashboard get only the heap that the chart's default memory limits give them. */
  readonly hasMemoryLimits?: boolean;
  /** Further environment variables of the operator. */
  readonly operatorEnv?: Readonly<Record<string, string>>;
  /** A CSV file that the row `scaling` replays instead of its built-in loads. */
  readonly trace?: string | undefined;
  /** For the row `scaling`: the start time of a pod (default: several), the slots of a pod, and the wait target. */
  readonly replay?: ReplayOptions;
  /** Write all figures here as JSON. */
  readonly json: string | undefined;
  /** Profile operator, worker and API server into this folder. */
  readonly profile: string | undefined;
};

export interface ReplayOptions {
  readonly podStartSeconds?: number | undefined;
  readonly slots?: number | undefined;
  readonly targetWaitSeconds?: number | undefined;
  readonly seed?: number | undefined;
}
