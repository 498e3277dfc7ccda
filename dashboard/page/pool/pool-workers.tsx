import { useCell } from '../connection/cell.ts';
import { lists } from '../connection/live.ts';
import { Ago } from '../parts/ago.tsx';
import { StateWord } from '../parts/state-mark.tsx';
import { workerState } from '../rows/worker-state.ts';

/** The section of a pool's page that lists its worker pods, each with its state and node. */
export function PoolWorkers({ namespace, pool }: { readonly namespace: string; readonly pool: string }) {
  const { workers = [] } = useCell(lists);
  const own = workers.filter((worker) => worker.namespace === namespace && worker.pool === pool);
  return (
    <>
      <h2>Pods</h2>
      {own.length === 0 ? <p className="faint">None.</p> : null}
      <ul className="lines">
        {own.map((worker) => (
          <li key={worker.uid}>
            <span className="faint">
              <Ago time={worker.createdAt} />
            </span>
            <StateWord state={workerState(worker)} />
            <span>
              {worker.name} <span className="faint">{worker.node === undefined ? '' : `on ${worker.node}`}</span>
              {worker.why === undefined ? null : <span className="tone-held"> {worker.why}</span>}
            </span>
          </li>
        ))}
      </ul>
    </>
  );
}
