import type { PoolRow, QueueRow } from '../../messages.ts';
import type { DeadLetterObject } from '../actions/dead-letter-actions.ts';
import { pageHref } from '../address/routes.ts';
import { readAcrossNamespaces } from '../connection/fan-out.ts';
import { dataPath, readList } from '../connection/request.ts';
import { missingFrom, useRead } from '../connection/use-remote.ts';
import { DataWarnings } from '../parts/loaded.tsx';

/** Links to the calls that a release of a pool has failed. They outlast the verdict in the pool's status. */
export function FailedCalls({ pool, queues }: { readonly pool: PoolRow; readonly queues: readonly QueueRow[] }) {
  const { namespace } = pool;
  const own = queues.filter((each) => each.namespace === namespace && pool.queues.includes(each.name));
  const query = { labelSelector: `queue in (${pool.queues.join()}),release`, atLeast: 1 };
  const { value, result } = useRead(
    own.some(({ dead = 0 }) => dead > 0) ? `failed calls ${pool.uid} ${query.labelSelector}` : undefined,
    (signal) =>
      readAcrossNamespaces([namespace], () =>
        readList<DeadLetterObject>(dataPath('deadletters', namespace), signal, query),
      ),
    { everyMs: 15_000 },
  );
  return (
    <>
      <DataWarnings
        warnings={missingFrom(result).map((why) => `The dead letters of its queues cannot be shown: ${why}`)}
      />
      {[...new Set(value?.items.map(({ release = '' }) => release))].map((release) => (
        <p key={release} className="why why-held">
          Calls that failed on the release {release} are kept as dead letters.{' '}
          <a href={pageHref('letters', {}, { namespace, release })}>Show them</a>, to send them again once the cause is
          fixed.
        </p>
      ))}
    </>
  );
}
