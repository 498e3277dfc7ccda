// The records of worker-driven runs, as the operator, the data API and workers use them. Methods throw `BrokerUnavailable`.
import type { DirectRoutes, DirectRule } from '#core/sent-canvases/direct-rule.ts';
import type { RecordMeta, RunRecord } from '#core/sent-canvases/run-record.ts';
import type { ClaimVerdict, StepClaim } from '#core/sent-canvases/step-claim.ts';
import type { ObjectlessRequest, ShelfMark, ShelfPage } from '../objectless/run-queries.ts';

/** The position of a run among those that wait for capacity in the engine. */
export interface BacklogEntry {
  /** Names the queues of its tasks (`backlogQueueOf`). Each has its own order, so a stuck queue holds up no other. */
  readonly queue: string;
  readonly dueAtMs: number;
  readonly name: string;
}

export interface NewRecord {
  readonly name: string;
  readonly meta: RecordMeta;
  readonly message: string;
  /** Whether it was promised a Workflow. Default false. */
  readonly isOwed?: boolean;
  /** Present if nothing is sent for it until the engine has capacity. */
  readonly backlog?: BacklogEntry;
  /** Given ids, whose results of an earlier run are deleted. */
  readonly reusedIds?: readonly string[];
  /** The sizes of the chords with which it begins, by group. */
  readonly chords?: ReadonlyMap<string, { readonly reports: number }>;
}

/** `Taken`: another run has or had the name. `Refused`: the rule has ended, or the records have used up their memory. */
export type AddVerdict = 'Added' | 'Taken' | 'Refused';

export interface PollRequest {
  /** Runs to read besides, each by its name or its 48 bits. */
  readonly hints: readonly string[];
  /** Reads so many live runs, the oldest first, after skipping `offset`. */
  readonly scan: { readonly offset: number; readonly count: number };
  /** The TaskQueues whose owed runs are counted. */
  readonly taskQueues: readonly string[];
}

export interface RecordCounts {
  readonly live: number;
  /** Of the steps of the live runs. */
  readonly total: number;
  readonly done: number;
}

export interface Poll {
  /** By the clock of the store. */
  readonly nowMs: number;
  /** Live runs without their messages: up to `ATTENTION_BATCH_SIZE` that have asked for attention, the hints and the scan. */
  readonly records: readonly RunRecord[];
  /** Whether more runs have asked for attention. */
  readonly hasMore: boolean;
  readonly counts: RecordCounts;
  /** The first entries of each queue. */
  readonly backlog: readonly BacklogEntry[];
  /** The oldest live runs that are owed a Workflow, by TaskQueue. */
  readonly owed: ReadonlyMap<string, readonly string[]>;
}

export const ATTENTION_BATCH_SIZE = 500;
/** A poll names so many entries of each queue in the backlog, and so many owed runs of each TaskQueue. */
export const HEADS_BATCH_SIZE = 50;

/** A run whose steps have all succeeded. */
export interface FinishedRun {
  readonly name: string;
  readonly ttlMs: number;
  /** The results to delete. */
  readonly surplusIds: readonly string[];
}

export interface RecordReader {
  /** Live or finished runs, each by its name or its 48 bits. Undefined where this connection has none. */
  read(runs: readonly string[], parts?: 'WithMessage'): Promise<readonly (RunRecord | undefined)[]>;
  /** The latest first. A page may have more than `most`. */
  list(order: 'Live' | 'Succeeded', page: Pick<ShelfPage, 'after' | 'most'>): Promise<readonly ShelfMark[]>;
  /** Whether the operator shows results in a status, as it said last. The data API does not have that setting. */
  showsResults(): Promise<boolean>;
  /** Leaves a request for the operator. False if there is no such record. */
  request(name: string, request: ObjectlessRequest): Promise<boolean>;
  sizes(): Promise<Readonly<Record<'Live' | 'Succeeded', number>>>;
}

export interface RecordStore extends RecordReader {
  add(record: NewRecord): Promise<AddVerdict>;
  /** A run that it returns has left the set of those that ask for attention. The scan finds it again after a failure. */
  poll(request: PollRequest): Promise<Poll>;
  /**
   * Refuses all new claims of a run, and keeps `pin` unless an earlier call has left one. Returns the record with its
   * final claims and the kept text, or undefined if there is none.
   */
  freeze(name: string, pin: string): Promise<{ readonly record: RunRecord; readonly pin: string } | undefined>;
  /** Puts a live run into the backlog, unless it is there. */
  defer(entry: BacklogEntry): Promise<void>;
  /** Marks live runs as finished, and keeps the newest `maxFinished`. Returns the names of those that were still live. */
  finish(runs: readonly FinishedRun[], maxFinished: number): Promise<readonly string[]>;
  remove(name: string): Promise<void>;
  setShowsResults(showsResults: boolean): Promise<void>;
  /** Stores or deletes the rule for the clients of a queue for canvases. */
  setRule(queue: { readonly name: string; readonly queueName: string }, rule: StoredRule | undefined): Promise<void>;
}

export interface StoredRule {
  readonly rule: Omit<DirectRule, 'prefix' | 'indexPrefix'>;
  readonly routes: DirectRoutes;
}

/** A worker's side. */
export interface StepClaims {
  claim(claim: StepClaim): Promise<ClaimVerdict>;
}
