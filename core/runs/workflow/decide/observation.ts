// The input of the workflow engine: what the operator has learned about a task from its stored result or from a
// worker's report of its start or end (an attempt event). `decide.ts` applies observations to the state of a run.
import type { JsonText } from '#core/base/json-text.ts';
import type { Clearable } from '#core/celery/headers/continuation-placeholders.ts';
import type { Failure } from '../state/failure.ts';

/** One fact about one attempt of one member of a step. Observations may be missed, duplicated, late or out of order. */
export type Observation = {
  readonly step: number;
  readonly member: number;
  readonly attempt: number;
  /** The nodename of the worker that runs or ran the attempt, if known. */
  readonly worker?: string;
} & (
  | { readonly seen: 'Started' }
  /** `error` is the exception for which the task retries itself. A task that polls has none. */
  | { readonly seen: 'Retrying'; readonly error?: Failure }
  /**
   * A custom state, which the task set with Celery's `update_state`. It is shown in status, but never stored in the
   * run.
   */
  | { readonly seen: 'Reported'; readonly report: Report }
  /**
   * `cleared`: which of `self.request.chain` and `self.request.callbacks` the task cleared, so that those steps do not
   * run. `added`: the list of the values that the task added to its chord.
   */
  | {
      readonly seen: 'Succeeded';
      readonly result: JsonText;
      readonly cleared?: readonly Clearable[];
      readonly added?: JsonText;
      /** The result comes from the cache, and the task was not sent. */
      readonly isHit?: true;
      readonly isOfOtherImage?: boolean;
    }
  /** The task succeeded, but its result exceeds the size that a run retains, and was not fetched. */
  | { readonly seen: 'TooLarge'; readonly bytes: number }
  | { readonly seen: 'Failed'; readonly failure: Failure }
  | { readonly seen: 'Revoked'; readonly failure: Failure }
  /** The worker is gone, or reported that the task's process died. This is not the task's own failure. */
  | { readonly seen: 'Lost'; readonly failure: Failure }
);

/** What a running task reports: the name of its state, and its progress if the state's meta has numbers for it. */
export interface Report {
  readonly state: string;
  readonly done?: number;
  readonly total?: number;
}

/** The last report of an attempt. */
export interface AttemptReport extends Report {
  readonly attempt: number;
}

/** The last reports of running tasks, by state slot. A report of an earlier attempt says nothing about a later one. */
export type Reports = ReadonlyMap<number, AttemptReport>;

/** For tasks that are being retried, by state slot: the number of the attempt that failed last, and its error. */
export type LastErrors = ReadonlyMap<number, { readonly attempt: number; readonly failure: Failure }>;
