// The interface of the store for large values: task results that are too large for Redis, and are passed by reference.
// It is implemented for S3, for a shared volume and in memory.

/** Identifies one stored value. */
export interface ValueLocation {
  /** The folder: the UID of the Workflow, or that of a cached task (`cacheFolderOf`). */
  readonly run: string;
  /** The SHA-256 of the content, in hexadecimal digits. */
  readonly digest: string;
}

/** An operation of the store failed. The message is for users, and contains no secret. */
export class ValueStoreFailure extends Error {
  override readonly name = 'ValueStoreFailure';
  /** The store rejected the request, and retrying will not help: for example the bucket or account is unknown. */
  readonly isRefusal: boolean;

  constructor(
    message: string,
    { isRefusal = false, ...options }: ErrorOptions & { readonly isRefusal?: boolean } = {},
  ) {
    super(message, options);
    this.isRefusal = isRefusal;
  }
}

/** Each method throws `ValueStoreFailure` and nothing else. */
export interface ValueStore {
  /** Identifies the store in references, without credentials and without a trailing slash: `s3://bucket/prefix`. */
  readonly url: string;
  put(location: ValueLocation, content: Buffer): Promise<void>;
  /**
   * Resolves to a buffer that the caller owns, or to undefined if there is no such object. `bytes`: its expected size,
   * which only speeds up the read.
   */
  get(location: ValueLocation, bytes?: number): Promise<Buffer | undefined>;
  /** Removes all objects of a run. Idempotent. */
  removeRun(run: string): Promise<void>;
}

/** The path of an object. The run is validated because it comes from a message, which any client can write. */
export function pathOf({ run, digest }: ValueLocation): string {
  if (isRunName(run)) return `${run}/${digest}`;
  throw new ValueStoreFailure('the task message has no valid run id, which is needed to locate its large values', {
    isRefusal: true,
  });
}

/** Whether a run's name is safe to use as a folder name. */
export function isRunName(run: string): boolean {
  return /^[A-Za-z0-9-]{1,64}$/.test(run);
}
