// The interfaces for the records of worker-driven runs: small canvases whose workers send each next step, as in Celery.
// A record has the canvas and a claim for each finished step, with which a worker gets the sole right to continue. The
// operator checks records and moves runs to its engine, and the data API reads them. Methods throw `BrokerUnavailable`.
import type { RedeliveredStep } from '#core/tasks/execution/redelivered-step.ts';
import type { DirectRoutes, DirectRule } from '#core/runs/worker-driven/direct-rule.ts';
import type { RecordMeta, RunRecord } from '#core/runs/worker-driven/run-record.ts';
import type { ClaimVerdict, StepClaim } from '#core/runs/worker-driven/step-claim.ts';
import type { CanvasRunRequest, RunListCursor, RunListQuery } from '../canvas-runs/run-queries.ts';

/** The position of a run among those that wait for capacity in the engine. */
export interface BacklogEntry {
  /**
   * Identifies the queues of its tasks (`backlogQueueOf`). Each has its own order, so a stuck queue blocks no other.
   */
  readonly queue: string;
  readonly dueAtMs: number;
  readonly name: string;
}

export interface NewRecord {
  readonly name: string;
  readonly meta: RecordMeta;
  readonly message: string;
  /** Whether the run was promised a Workflow. Default false. */
  readonly isOwed?: boolean;
  /** Present if nothing is sent for it until the engine has capacity. */
  readonly backlog?: BacklogEntry;
  /** Client ids for which an earlier run may have left results. Those are deleted. */
  readonly reusedIds?: readonly string[];
  /** The sizes of the chords with which it begins, by group. */
  readonly chords?: ReadonlyMap<string, { readonly reports: number }>;
}

/**
 * `Taken`: another run has or had the name. `Refused`: the rule for direct sending does not apply, or the records have
 * used up their memory budget.
 */
export type AddVerdict = 'Added' | 'Taken' | 'Refused';

export interface PollRequest {
  /** Additional runs to read, each by its name or run id. */
  readonly hints: readonly string[];
  /** Reads `count` live runs, oldest first, after skipping `offset`. */
  readonly scan: { readonly offset: number; readonly count: number };
  /** The TaskQueues for which to list the runs that were promised a Workflow. */
  readonly taskQueues: readonly string[];
}

export interface RecordCounts {
  readonly live: number;
  /** The number of steps in all live runs, and how many of them have succeeded. */
  readonly total: number;
  readonly done: number;
}

export interface RecordPoll {
  /** By the clock of the store. */
  readonly nowMs: number;
  /** Live runs without their messages: up to `ATTENTION_BATCH_SIZE` flagged ones, the hints and the scan. */
  readonly records: readonly RunRecord[];
  /** Whether more runs are flagged for attention. */
  readonly hasMore: boolean;
  readonly counts: RecordCounts;
  /** The first entries of each queue. */
  readonly backlog: readonly BacklogEntry[];
  /** The oldest live runs that were promised a Workflow, by TaskQueue. */
  readonly promised: ReadonlyMap<string, readonly string[]>;
}

export const ATTENTION_BATCH_SIZE = 500;
/** Maximum number of backlog entries per queue, and of promised runs per TaskQueue, that one poll returns. */
export const HEADS_BATCH_SIZE = 50;

/** A run whose steps have all succeeded. */
export interface FinishedRun {
  readonly name: string;
  readonly ttlMs: number;
  /** The results to delete. */
  readonly surplusIds: readonly string[];
}

export interface RecordReader {
  /** Reads live or finished runs, each by its name or run id. Undefined where this connection has none. */
  read(runs: readonly string[], parts?: 'WithMessage'): Promise<readonly (RunRecord | undefined)[]>;
  /** Latest first. A page may have more than `most`. */
  list(order: 'Live' | 'Succeeded', page: Pick<RunListQuery, 'after' | 'limit'>): Promise<readonly RunListCursor[]>;
  /** The operator's setting `showResults`, as it last stored it. The data API does not have that setting itself. */
  showsResults(): Promise<boolean>;
  /** Leaves a request for the operator. False if there is no such record. */
  request(name: string, request: CanvasRunRequest): Promise<boolean>;
  sizes(): Promise<Readonly<Record<'Live' | 'Succeeded', number>>>;
}

export interface RecordStore extends RecordReader {
  add(record: NewRecord): Promise<AddVerdict>;
  /** Polling clears the attention flag of the runs that it returns. After a failure, the scan finds them again. */
  poll(request: PollRequest): Promise<RecordPoll>;
  /**
   * Begins a takeover: refuses all new claims of a run, and stores `pin` (its spec in the engine) unless an earlier
   * call has stored one. Returns the record with its final claims and the stored pin, or undefined if there is no
   * record.
   */
  freeze(name: string, pin: string): Promise<{ readonly record: RunRecord; readonly pin: string } | undefined>;
  /** Puts a live run into the backlog, unless it is there. */
  defer(entry: BacklogEntry): Promise<void>;
  /** Marks live runs as finished, and keeps the newest `maxFinished`. Returns the names of those that were still live. */
  finish(runs: readonly FinishedRun[], maxFinished: number): Promise<readonly string[]>;
  remove(name: string): Promise<void>;
  /** Says for `forMs` that the canvases which wait in this TaskQueue will use up its quota of Workflows. */
  setOverQuota(taskQueue: string, forMs: number): Promise<void>;
  setShowsResults(showsResults: boolean): Promise<void>;
  /**
   * Stores or deletes the rule by which the clients of a canvas queue send directly to workers. `Leaving` deletes it
   * too, and tells clients to send no more canvases to the queue.
   */
  setRule(
    queue: { readonly name: string; readonly queueName: string },
    rule: StoredRule | 'Leaving' | undefined,
  ): Promise<void>;
}

export interface StoredRule {
  readonly rule: Omit<DirectRule, 'prefix' | 'indexPrefix'>;
  readonly routes: DirectRoutes;
}

/** The interface for workers: claiming the end of a step before they continue the canvas. */
export interface StepClaims {
  claim(claim: StepClaim): Promise<ClaimVerdict>;
  /** Whether a step of any kind of run has a final outcome, or its run has ended. Absent where only memory is used. */
  hasEnded?(step: RedeliveredStep): Promise<boolean>;
}
