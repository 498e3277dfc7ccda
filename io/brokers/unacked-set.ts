// Parses the name of a Celery worker's unacked set (the Redis keys of its unacknowledged messages), and decides whether
// this cluster's operator may requeue the messages in it. Several clusters can share one broker.

/**
 * The in-flight messages of one start of a Celery worker's container. The launcher (`python/`) gives each start its own
 * Redis keys for them, so that the operator knows exactly what a lost pod held.
 */
export interface UnackedSet {
  /** `<cluster>:<namespace>:<pool>:<podUID>.<n>`, as in the list of all unacked sets. */
  readonly name: string;
  /** The UID of the pool's namespace; empty if the pod was not configured with it. */
  readonly cluster: string;
  readonly podUid: string;
  /** The number of this start. */
  readonly n: number;
}

const shape = /^([^:]*):[^:]*:[^:]*:([^:.]+)\.(\d+)$/;

export function parseUnackedSet(name: string): UnackedSet | undefined {
  const [, cluster, podUid, n] = shape.exec(name) ?? [];
  return cluster === undefined || podUid === undefined ? undefined : { name, cluster, podUid, n: Number(n) };
}

/** The pod of an unacked set, given its name. */
export function podUidOf(name: string): string {
  return name.slice(name.lastIndexOf(':') + 1, name.lastIndexOf('.'));
}

/**
 * After this time without a report, a worker counts as dead, and so does the operator that would have requeued its
 * messages.
 */
const ABANDONED_SECONDS = 600;

/**
 * Whether an operator of this cluster may requeue the messages. Any operator may do so for a set without a cluster, and
 * for an abandoned one: its namespace was deleted, or its cluster was restored from a backup.
 *
 * `secondsSinceReport` is undefined if the worker has never reported.
 */
export function ownsUnackedSet(
  name: string,
  localCluster: string | undefined,
  secondsSinceReport: number | undefined,
): boolean {
  const cluster = parseUnackedSet(name)?.cluster;
  if (cluster === undefined) return false;
  return cluster === '' || cluster === localCluster || (secondsSinceReport ?? 0) > ABANDONED_SECONDS;
}
