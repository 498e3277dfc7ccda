/**
 * The messages that one start of a Celery worker's container holds. The launcher (`python/`) gives each start its
 * own keys for them, so it is known exactly what a vanished pod had.
 */
export interface CeleryBook {
  /** `<cluster>:<namespace>:<pool>:<podUID>.<n>`, as in the list of all books. */
  readonly name: string;
  /** The UID of the pool's namespace; empty if the pod was not told. */
  readonly cluster: string;
  readonly podUid: string;
  /** The number of this start. */
  readonly n: number;
}

const shape = /^([^:]*):[^:]*:[^:]*:([^:.]+)\.(\d+)$/;

export function parseBook(name: string): CeleryBook | undefined {
  const [, cluster, podUid, n] = shape.exec(name) ?? [];
  return cluster === undefined || podUid === undefined ? undefined : { name, cluster, podUid, n: Number(n) };
}

/** A worker that has not reported for so long is gone, and so is the operator that would have returned its messages. */
const ABANDONED_SECONDS = 600;

/**
 * Whether an operator of this cluster may return the messages. A book without a cluster belongs to everybody. So does
 * one whose worker is silent for long: its namespace was deleted, or its cluster was restored from a backup.
 *
 * `silentSeconds`: how long ago the worker last reported, if it ever did.
 */
export function isOwnBook(name: string, own: string | undefined, silentSeconds: number | undefined): boolean {
  const cluster = parseBook(name)?.cluster;
  if (cluster === undefined) return false;
  return cluster === '' || cluster === own || (silentSeconds ?? 0) > ABANDONED_SECONDS;
}
