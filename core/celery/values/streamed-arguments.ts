// The message header and the read-ahead limits for steps with `stream`, whose tasks receive long lists as iterators
// instead of in memory. Shared by the Node worker and the Python launcher.

/**
 * Lists the arguments that the task gets as iterators if they are lists. A number is a position in `args`, and a string
 * is a name in `kwargs`.
 */
export const streamHeader = 'arpeggio_stream';

/** How a worker reads the parts of a list, in both runtimes. */
export const listReadLimits = {
  /** Approximate read-ahead for a streamed list. A single stored value is always read in full. */
  aheadBytes: 16 * 1024 * 1024,
  /** Maximum number of values that are fetched concurrently. Together they have at most `aheadBytes`. */
  atOnce: 8,
} as const;

/** How a worker reads one value from an object store in parallel requests, in both runtimes. */
export const byteRangeLimits = {
  minBytes: 1024 * 1024,
  perValue: 8,
  /** Beyond this, a value is read with one request. */
  perProcess: 32,
} as const;
