// The interface through which the engine stores the state of Workflow runs. Each change is atomic, and is checked
// against the run's revision and the fencing token of its shard (one of 256 groups of runs), so a former leader cannot
// write. It is implemented in Redis and in memory.
import type { SignalWrite } from '#core/runs/workflow/signals/store-signal.ts';
import type { AdvanceResponse, AdvanceRequest, StoredRun } from '#core/runs/workflow/state/advance.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { RestoreResponse, RestoreRequest } from '#core/runs/workflow/recovery/restore.ts';
import type { ExpandedMaps } from '#core/runs/workflow/state/expanded-map.ts';

/**
 * Identifies a run in the store. `run48` is its 48-bit run id: twelve hex digits that it claims at `begin`, and that
 * its task ids contain.
 */
export interface RunKey {
  readonly uid: string;
  readonly run48: string;
}

export interface BeginRequest {
  readonly uid: string;
  readonly planVersion: number;
  readonly digest: string;
  /** See `RunHead.permit`. Stored only for a new run. */
  readonly permit?: string;
  /** See `RunHead.workflow`. Stored only for a new run. */
  readonly workflow?: string;
  readonly fence: number;
  /** The run has begun before. If its head is missing, it was lost, and no new one is created. Default false. */
  readonly mustExist?: boolean;
}

export type BeginResponse =
  | { readonly ok: true; readonly run: RunKey; readonly stored: StoredRun; readonly isNew: boolean }
  | { readonly ok: false; readonly refusal: 'StaleFence'; readonly fence: number }
  | { readonly ok: false; readonly refusal: 'HeadMissing' };

/** A shard's fence, and the last `takeShard` that the store knows of. */
export interface StoredFence {
  /** 0 if the store has none. */
  readonly fence: number;
  readonly taken: { readonly fence: number; readonly holder: string } | undefined;
}

/** The server could not be reached or did not reply in time. Whether the operation took effect is unknown. */
export class RunStoreUnavailable extends Error {
  override readonly name = 'RunStoreUnavailable';
}

/**
 * Every change goes through `begin`, `advance` and `restore`. Their rules are in `core/runs/workflow/state/advance.ts`
 * and `core/runs/workflow/recovery/restore.ts`. All methods throw `RunStoreUnavailable` and, where documented,
 * RangeError.
 *
 * A change with a higher fence than the shard's is accepted, and raises the shard's fence. A server that lost its data
 * has also lost its fences, and the older of two operators must not keep working beside the newer.
 */
export interface RunStore {
  /** Takes over a shard and returns the new fence. Requests with a lower fence are refused from then on. */
  takeShard(shard: number, holder?: string): Promise<number>;
  /** The fences of the first `count` shards. */
  fences(count: number): Promise<readonly StoredFence[]>;
  /**
   * Creates the run's head and claims a run id, or returns the existing run. If the run had left the registry, it is
   * registered again and its keys no longer expire: it was ended by mistake, or it continues.
   */
  begin(request: BeginRequest): Promise<BeginResponse>;
  /**
   * Makes all changes of a request or none. Calls that do not wait for one another are performed in order. With a new
   * round, the keys of an ended run no longer expire. Throws RangeError for more than 500 messages, and for a new round
   * together with records, messages or a cancel.
   */
  advance(run: RunKey, request: AdvanceRequest): Promise<AdvanceResponse>;
  /** Writes a whole run back atomically, with its registry entry and backlog counts. Its keys no longer expire. */
  restore(run: RunKey, request: RestoreRequest): Promise<RestoreResponse>;
  /** Stores a signal, unless the run has changed since it was decided. Returns whether it did. See `deliverSignal`. */
  storeSignal(run: RunKey, write: SignalWrite): Promise<boolean>;
  /** The UIDs of the runs that got a signal since the last call. Each is returned once, and at most 1,000 at a time. */
  takeSignalled(): Promise<readonly string[]>;
  /** Reads a consistent snapshot of the whole run. */
  read(run: RunKey): Promise<StoredRun | undefined>;
  /**
   * The texts that the run retains for these state slots, in the same order; undefined where there is none. `maps`: the
   * run's expanded maps, which own some of the slots.
   */
  texts(run: RunKey, maps: ExpandedMaps, slots: readonly number[]): Promise<readonly (JsonText | undefined)[]>;
  /**
   * The revision of each run, in the same order; undefined if a run is missing or incomplete. This is not an atomic
   * snapshot.
   */
  revisions(runs: readonly RunKey[]): Promise<readonly (number | undefined)[]>;
  /** The `permit` in the head of each of these runs, in the same order; undefined where there is none. */
  permits(uids: readonly string[]): Promise<readonly (string | undefined)[]>;
  /**
   * Ends a run: it leaves the registry, its backlog counts are cleared, and all its keys expire after seven days,
   * unless `RunRetention` deletes them earlier. Meanwhile no other run gets its run id, because its results may still
   * be read. Idempotent.
   */
  end(run: RunKey): Promise<void>;
  /** All runs in the registry of a shard. */
  registered(shard: number): Promise<readonly RunKey[]>;
  /**
   * Removes published entries from the outbox. They are removed by their text, so that a repeat does not remove later
   * ones.
   */
  clearOutbox(run: RunKey, published: readonly string[]): Promise<void>;
  /** The time by the server's clock. */
  nowMs(): Promise<number>;
  /**
   * Calls `onChanged` whenever the server may be another one, or the same with other data: it restarted, failed over,
   * or was replaced. The revision of a run shows whether it lost anything. Start watching before the first run is read.
   * Returns a function that stops watching. If data is deleted while the server stays the same (`FLUSHALL`), this is
   * not called, but `revisions` shows it.
   */
  watchServer(onChanged: () => void): () => void;
}

/** The part of the store that `deliverSignal` needs. */
export type SignalStore = Pick<RunStore, 'read' | 'nowMs' | 'storeSignal'>;
