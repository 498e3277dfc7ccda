import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { describeResizes } from '#core/reports/why/pools/scaling-decision-text.ts';
import { EventList } from '../events/event-list.tsx';
import { RelativeTime } from '../parts/relative-time.tsx';

/**
 * The section of a pool's page with its recent scaling decisions and Kubernetes Events. The Events include those of its
 * Deployment, which has the same name.
 */
export function PoolHistory({ pool: { metadata, status = {} } }: { readonly pool: WorkerPool }) {
  const resizes = describeResizes(status);
  return (
    <>
      <h2>How its size changed</h2>
      {resizes.length === 0 ? <p className="faint">The operator has not made a scaling decision yet.</p> : null}
      <ol className="lines" aria-label="Sizes">
        {resizes.map(({ at, text }, index) => (
          <li key={`${at} ${index}`}>
            <span className="faint">
              <RelativeTime time={at} />
            </span>
            <span>{text}</span>
          </li>
        ))}
      </ol>
      <h2>Events</h2>
      <EventList namespace={metadata.namespace} name={metadata.name} />
    </>
  );
}
