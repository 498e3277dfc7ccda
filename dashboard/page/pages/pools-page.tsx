// The dashboard's Pools page: a live list of WorkerPools with their pods, their waiting tasks, and the reason for their
// current size.
import { useMemo } from 'react';
import type { PoolRow, QueueRow } from '../../messages.ts';
import { useChosenRows } from '../actions/chosen-rows.tsx';
import { pauseAction } from '../actions/pause-action.ts';
import { addressOf } from '../address/routes.ts';
import { useCell } from '../connection/cell.ts';
import { lists } from '../connection/live.ts';
import { Ago } from '../parts/ago.tsx';
import { CopyCommand } from '../parts/copy-command.tsx';
import { Loading, Notice } from '../parts/notice.tsx';
import { PodMeter } from '../parts/pod-meter.tsx';
import { StateWord } from '../parts/state-mark.tsx';
import { VirtualTable, type Column } from '../parts/virtual-table.tsx';
import { poolStanding } from '../rows/causes.ts';
import { waitingFor } from '../rows/waiting-tasks.ts';
import { countWords } from '../text/counts.ts';

export function PoolsPage() {
  const { pools, queues } = useCell(lists);
  const columns = useMemo(() => columnsWith(queues ?? [], pools ?? []), [queues, pools]);
  const { choice, buttons } = useChosenRows(pools ?? [], {
    kind: 'pools',
    noun: 'pool',
    actionsOf: (row) => [pauseAction('workerpools', row)],
  });
  return (
    <section className="page page-list" aria-labelledby="title">
      <header className="page-head">
        <h1 id="title">Pools</h1>
      </header>
      {pools === undefined ? (
        <Loading what="pools" />
      ) : pools.length === 0 ? (
        <Notice title="No pools yet">
          <p>A WorkerPool runs the tasks of one or more queues.</p>
          <CopyCommand command="kubectl get workerpools -A" />
        </Notice>
      ) : (
        <VirtualTable
          label="Pools"
          kind="pools"
          columns={columns}
          rows={pools}
          choice={choice}
          keyOf={({ uid }) => uid}
          heights={[64, 128]}
        />
      )}
      {buttons}
    </section>
  );
}

const columnsWith = (queues: readonly QueueRow[], pools: readonly PoolRow[]): readonly Column<PoolRow>[] => [
  {
    key: 'name',
    title: 'Pool',
    cell: ({ namespace, name }) => (
      <>
        <a className="row-link" href={addressOf('pool', { namespace, name })}>
          {name}
        </a>
        <span className="faint">{namespace}</span>
      </>
    ),
  },
  { key: 'state', title: 'State', cell: (pool) => <StateWord state={poolStanding(pool, { queues, pools }).state} /> },
  { key: 'pods', title: 'Pods', cell: (pool) => <PodMeter {...pool} /> },
  { key: 'waiting', title: 'Waiting for it', cell: (pool) => countWords(waitingFor(pool, queues)) },
  {
    key: 'why',
    title: 'Why so many',
    cell: (pool) => (
      <p>
        {poolStanding(pool, { queues, pools }).why?.sentence ?? pool.decision}{' '}
        <span className="faint">
          <Ago time={pool.decidedAt} />
        </span>
      </p>
    ),
  },
];
