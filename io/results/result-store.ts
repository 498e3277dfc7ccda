// The interface of Celery's result backend, through which workers store task results and the operator reads and
// subscribes to them. It is implemented in Redis and in memory. A stored SUCCESS is never overwritten.

/** A result to be stored. */
export interface ResultWrite {
  readonly id: string;
  /** The result as `encodeResultMeta` writes it. */
  readonly text: string;
  /** Celery workers will read this result, so it is also stored under the key prefixes of older Celery releases. */
  readonly isForWorkers?: boolean;
  /**
   * The write is skipped if a FAILURE or REVOKED with at least this end number (`core/celery/results/end-number.ts`) is
   * stored, as every write is for a SUCCESS. Default: it overwrites them.
   */
  readonly keepsEndsFrom?: number | undefined;
  /** The TTL. 0: forever. Default: that of the store. */
  readonly expiresSeconds?: number | undefined;
}

/** What can be read of a stored result without fetching all of it. */
export interface ResultPreview {
  readonly bytes: number;
  /** The first 32 bytes, in which `statusOf` finds the state. */
  readonly head: string;
  /**
   * The last `tailBytes` of a result with at least `minBytesForTail`. `resultBytesOf` finds the end of the value there.
   */
  readonly tail: string | undefined;
}

export const minBytesForTail = 1_024;
export const tailBytes = 512;

export interface ResultListener {
  /** Called when a result was stored. This is only a hint: calls may be missing, repeated or late. */
  onResult(id: string, text: string): void;
  /**
   * Called at the start and after every reconnect: results may have been missed, so the caller has to poll for them.
   */
  missed(): void;
}

export interface ResultSubscription {
  /** Unsubscribes. Idempotent. */
  close(): void;
}

/** Selects the results to subscribe to. */
export interface ResultSubscriptionOptions {
  /** Glob patterns of ids. Default: every UUIDv8, the kind that the engine gives its tasks. */
  readonly ids?: readonly string[];
}

export const engineIdPattern = '????????-????-8*';

/** The store could not be reached or did not reply in time. Whether the operation took effect is unknown. */
export class ResultStoreUnavailable extends Error {
  override readonly name = 'ResultStoreUnavailable';
  /**
   * The store replied that it will never accept one of these results, because the key has another type. It may have
   * stored the others.
   */
  readonly isRefusal: boolean;

  constructor(
    message: string,
    { isRefusal = false, ...options }: ErrorOptions & { readonly isRefusal?: boolean } = {},
  ) {
    super(message, options);
    this.isRefusal = isRefusal;
  }
}

export interface ForgetOptions {
  /** Keeps a state that is not final, such as the progress that an earlier step has written under the id. */
  readonly onlyEnded?: boolean;
}

/** Every method throws `ResultStoreUnavailable` and nothing else. */
export interface ResultStore {
  /**
   * Stores results and publishes them. Returns false for each result that was not stored because a SUCCESS, which is
   * final, was there.
   */
  store(writes: readonly ResultWrite[]): Promise<readonly boolean[]>;
  /**
   * The stored texts in the order of the ids; undefined where there is none. Compressed results are returned
   * decompressed. `explainUnreadableResult` explains a text that is not JSON.
   */
  read(ids: readonly string[]): Promise<readonly (string | undefined)[]>;
  preview(ids: readonly string[]): Promise<readonly (ResultPreview | undefined)[]>;
  /** Deletes results, as Celery's `forget` does. */
  forget(ids: readonly string[], options?: ForgetOptions): Promise<void>;
  /**
   * For each step that was replaced, the hash of the replacement's unfinished parts
   * (`core/tasks/attempts/open-parts.ts`); empty while it has more than 10,000. Absent in stores that no Celery worker
   * uses.
   */
  openParts?(ids: readonly string[]): Promise<readonly ReadonlyMap<string, string>[]>;
  /** Subscribes to results. The subscription is active from the first call of `listener.missed`. */
  subscribe(listener: ResultListener, options?: ResultSubscriptionOptions): ResultSubscription;
}
