// The input and output types of the reference model. From the recorded outcome of each task, it predicts the calls,
// states and result that a run must have had.

/** The recorded end of a task, or of an element that ended before it began. `text` is the retained result. */
export interface RecordedEnd {
  readonly state: 'Succeeded' | 'Failed' | 'Continued' | 'PassedOver' | 'Cancelled' | 'Lost' | 'Open';
  readonly text: string;
  /** For an open task: whether one of its attempts has failed or was lost. For a wait or a pause: whether it began. */
  readonly wasTried?: boolean;
}

/**
 * What a member of a map with `maxParallel` waits for: `ended` of the earlier members must have ended. Each member is
 * listed as its calls.
 */
export interface MapParallelWait {
  readonly earlier: readonly (readonly string[])[];
  readonly ended: number;
}

/** A call that may happen, once for each attempt. */
export interface ExpectedCall {
  readonly task: string;
  readonly step: number;
  readonly member: number;
  /**
   * The arguments as JSON texts. For an errback or `finally`, only its own, without the failure or outcome that it
   * receives.
   */
  readonly args: readonly string[];
  readonly kwargs: string;
  /** For a chunk: its items. One worker calls the task for each of them in sequence. */
  readonly items?: readonly string[];
  /** Calls that must have ended before this one is sent. */
  readonly after: readonly string[];
  /** One entry for each enclosing map whose `maxParallel` delays it. */
  readonly turns?: readonly MapParallelWait[] | undefined;
  /** Whether it may have become due because an element aborted, and not because a call ended. */
  readonly mayFollowStop?: boolean | undefined;
  /** For an errback: the element that failed. */
  readonly failed?: { readonly step: number; readonly member: number };
  readonly isFinally: boolean;
  /** For the `finally` of an element: the state of that element. */
  readonly finallyOf?: ReferenceState;
  /** False if a cancel may have kept it from running, or the engine itself ended it. */
  readonly isCertain: boolean;
  /** Whether it cannot be called, and fails without a call. */
  readonly isNever?: boolean;
}

export type ReferenceState = 'Succeeded' | 'Failed' | 'Continued' | 'PassedOver' | 'Cancelled' | 'Skipped';

export interface ReferenceOptions {
  /** Returns the recorded end of a task. `isNever` says that it cannot be called, and fails for that reason. */
  readonly endOf: (step: number, member: number, isNever: boolean) => RecordedEnd;
  readonly isCancelled: boolean;
  /** Whether the members of a map were determined. A cancel may have come first. */
  readonly hasMembers: (step: number, member: number) => boolean;
  /** The item indexes of each chunk, if the cache has regrouped the items. The model validates them. */
  readonly chunksOf?: (step: number, member: number) => readonly (readonly number[])[] | undefined;
  /** Whether the record says that an element aborted. The model checks that it had to. */
  readonly hasGivenUp?: (step: number, member: number) => boolean;
  /** Whether anything in an element began. A cancel may have come first. */
  readonly hasBegun?: (step: number, member: number) => boolean;
}

export interface Reference {
  /** By `step/member`. */
  readonly calls: ReadonlyMap<string, ExpectedCall>;
  readonly states: ReadonlyMap<string, ReferenceState>;
  /** The number of items of each map that began, by `step/member`. */
  readonly members: ReadonlyMap<string, number>;
  /** The keys of the steps in passes of loops that another pass followed. */
  readonly past: ReadonlySet<string>;
  /** The root's value; undefined when it did not succeed. */
  readonly value: string | undefined;
  /**
   * The member tasks that failed, and the maps that failed before they had members, as `step/member` in the order of
   * their steps.
   */
  readonly failed: readonly string[];
}

export function keyOf(step: number, member: number): string {
  return `${step}/${member}`;
}

/** The recorded end of a member that the record does not contain. */
export const unknownEnd: RecordedEnd = { state: 'Open', text: '' };
