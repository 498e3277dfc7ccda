// The dashboard page for one TaskQueue: its depth and rates, charts, the pools that serve it, and the tasks at the head
// of the queue.
import { isKeyed } from '#core/queue-contents/waiting/expected-wait.ts';
import { parkedText } from '#core/queue-contents/waiting/waiting-messages.ts';
import type { QueuedTaskFields } from '#core/resources/queue-contents/queued-task.ts';
import type { QueueRow } from '../../messages.ts';
import { ActionButtons } from '../actions/action-buttons.tsx';
import { pauseAction } from '../actions/pause-action.ts';
import { pageHref, type RouteOf } from '../address/routes.ts';
import { TrendCharts } from '../charts/trend-charts.tsx';
import { useObservable } from '../connection/observable.ts';
import { lists } from '../connection/live-lists.ts';
import { dataPath, readPage } from '../connection/request.ts';
import { useMayChange } from '../connection/session.ts';
import { useRemote } from '../connection/use-remote.ts';
import { RelativeTime } from '../parts/relative-time.tsx';
import { Loading, Notice } from '../parts/notice.tsx';
import { StatRow } from '../parts/stat-row.tsx';
import { ObjectHeader } from '../parts/object-header.tsx';
import { queueHealth } from '../rows/queue-pool-health.ts';
import { waitingInQueue } from '../rows/waiting-tasks.ts';
import { formatCount, formatRate } from '../text/counts.ts';
import { BusiestKeys } from '../waiting/busiest-keys.tsx';
import { BacklogByTask } from '../waiting/backlog-by-task.tsx';

export function QueuePage({ route }: { readonly route: RouteOf<'queue'> }) {
  const { namespace, name } = route.parameters;
  const { queues, pools } = useObservable(lists);
  const mayChange = useMayChange('queues', namespace);
  const row = queues?.find((queue) => queue.name === name && queue.namespace === namespace);
  if (queues === undefined) return <Loading what={name} />;
  if (row === undefined)
    return (
      <section className="page">
        <Notice title={`There is no queue ${name} in ${namespace}`}>
          <p>
            <a href={pageHref('queues', {})}>All queues</a>
          </p>
        </Notice>
      </section>
    );
  const missingKey = row.seen.status?.missingKey;
  return (
    <section className="page" aria-labelledby="title">
      <ObjectHeader {...row} list="Queues" listHref={pageHref('queues', {})} {...queueHealth(row, { queues, pools })}>
        {mayChange ? <ActionButtons actions={[pauseAction('taskqueues', row)]} /> : null}
      </ObjectHeader>
      <StatRow
        figures={[
          ['Waiting', formatCount(waitingInQueue(row))],
          ['Oldest', row.oldestSince === undefined ? '–' : <RelativeTime time={row.oldestSince} />],
          ['In flight', formatCount(row.inFlight)],
          ['Scheduled', formatCount(row.scheduled)],
          ...(row.seen.spec.unique === undefined ? [] : [['Merged', formatCount(row.seen.status?.merged)] as const]),
          ...(missingKey === undefined ? [] : [['Without key', formatCount(missingKey)] as const]),
          ['In', formatRate(row.inPerSecond)],
          ['Out', formatRate(row.outPerSecond)],
          ['Workers', formatCount(row.workers)],
          ['Dead letters', <a href={pageHref('letters', {}, { q: name })}>{formatCount(row.dead)}</a>],
        ]}
      />
      <TrendCharts route={route} />
      <ServingPools {...row} />
      <BusiestKeys {...row} />
      <BacklogByTask {...row} />
      <NextTasks {...row} />
    </section>
  );
}

function ServingPools({ namespace, name }: QueueRow) {
  const { pools } = useObservable(lists);
  const serving = (pools ?? []).filter((pool) => pool.namespace === namespace && pool.queues.includes(name));
  return (
    <>
      <h2>Pools that serve it</h2>
      {serving.length === 0 ? (
        <p className="faint">
          No WorkerPool lists this queue in spec.queues. An external Celery worker may still consume it.
        </p>
      ) : (
        <ul className="inline-list">
          {serving.map((pool) => (
            <li key={pool.uid}>
              <a href={pageHref('pool', { namespace, name: pool.name })}>{pool.name}</a>{' '}
              <span className="faint">
                {formatCount(pool.ready)} of {formatCount(pool.max)} pods
              </span>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

const NEXT_TASKS_LIMIT = 20;
const REFRESH_MS = 5_000;

function NextTasks({ namespace, name, seen }: QueueRow) {
  const query = new URLSearchParams({ labelSelector: `queue=${name}`, limit: String(NEXT_TASKS_LIMIT) });
  const path = `${dataPath('queuedtasks', namespace)}?${query.toString()}`;
  const { value, problem } = useRemote(path, (signal) => readPage<QueuedTaskFields>(path, signal), {
    everyMs: REFRESH_MS,
  });
  const tasks = value?.items ?? [];
  return (
    <>
      <h2>{isKeyed(seen) ? 'Oldest tasks' : 'Next tasks'}</h2>
      {problem === undefined ? null : <p className="faint">{problem.message}</p>}
      {value !== undefined && problem === undefined && tasks.length === 0 ? (
        <p className="faint">No tasks are waiting in the broker.</p>
      ) : null}
      <ol className="lines">
        {tasks.map(({ position, task, taskId, args, kwargs, parked }) => (
          <li key={`${position} ${taskId}`}>
            <span className="faint">{position}</span>
            <strong>{task}</strong>
            <code>
              {[args, kwargs].filter((text) => text !== undefined).join(' ')}
              {parked === undefined ? null : <span className="faint parked">waits {parkedText(parked)}</span>}
            </code>
          </li>
        ))}
      </ol>
    </>
  );
}
