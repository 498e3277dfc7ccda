// Queries the workers of a broker for the task ids that they know to be revoked (`celery inspect revoked`). That is how
// the operator learns of revokes that were sent while it was not subscribed.
import { BrokerUnavailable } from './broker.ts';
import type { WorkerInspector } from './worker-inspector.ts';

/** Each query waits two seconds for its replies. */
const maxQueries = 15;

/**
 * Calls `revoked` with the revoked task ids that workers report, each id once. A busy worker may be the only one that
 * knows of a revoke. So the query is repeated until all workers reply or `signal` aborts, for half a minute at most.
 * Throws `BrokerUnavailable`.
 */
export async function queryEarlierRevokes(
  inspector: WorkerInspector,
  revoked: (ids: readonly string[]) => void,
  signal: AbortSignal,
): Promise<void> {
  const reported = new Set<string>();
  for (let queries = 0; queries < maxQueries; queries += 1) {
    const { recipients, replies } = await inspector.inspect([{ method: 'revoked', arguments: {} }]);
    if (signal.aborted) return;
    const allReplies = replies.flat();
    const ids = allReplies.flatMap(({ answer }) => (Array.isArray(answer) ? (answer as readonly unknown[]) : []));
    const newIds = new Set(ids.filter((id): id is string => typeof id === 'string' && !reported.has(id)));
    for (const id of newIds) reported.add(id);
    revoked([...newIds]);
    if (allReplies.length >= recipients) return;
  }
  throw new BrokerUnavailable(
    `the workers were queried ${maxQueries} times for their revoked tasks, but some did not reply in time`,
  );
}
