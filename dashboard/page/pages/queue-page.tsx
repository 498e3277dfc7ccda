// The dashboard page for one TaskQueue: its depth and rates, charts, the pools that serve it, and the tasks at the head
// of the queue.
import { isKeyed } from '#core/queues/contents/waiting/expected-wait.ts';
import { parkedText } from '#core/queues/contents/waiting/waiting-messages.ts';
import type { QueuedTaskFields } from '#core/resources/queue-contents/queued-task.ts';
import { readAcrossNamespaces } from '../connection/fan-out.ts';
import type { QueueRow } from '../../messages.ts';
import { ActionButtons } from '../actions/action-buttons.tsx';
import { pauseAction } from '../actions/pause-action.ts';
import { pageHref, type RouteOf } from '../address/routes.ts';
import { TrendCharts } from '../charts/trend-charts.tsx';
import { useObservable } from '../connection/observable.ts';
import { lists, useLiveList } from '../connection/live-lists.ts';
import { dataPath, arpeggioPath, readJson, readList } from '../connection/request.ts';
import { useMayChange } from '../connection/session.ts';
import { useRemote, useRead } from '../connection/use-remote.ts';
import { Loaded } from '../parts/loaded.tsx';
import { MissingRow } from '../parts/missing-row.tsx';
import { RelativeTime } from '../parts/relative-time.tsx';
import { Loading, None } from '../parts/notice.tsx';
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
  if (row === undefined) return queues === undefined ? <Loading what={name} /> : <MissingQueue {...route.parameters} />;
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
          ['Dead letters', <a href={pageHref('letters', {}, { namespace, queue: name })}>{formatCount(row.dead)}</a>],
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

/** Asks Kubernetes why the live list lacks a queue: it may be deleted, or in a namespace that the user may not see. */
function MissingQueue({ namespace, name }: RouteOf<'queue'>['parameters']) {
  const path = arpeggioPath('taskqueues', namespace, name);
  const read = useRemote(path, (signal) => readJson(path, signal));
  return (
    <Loaded read={read} what={name} command={`kubectl get taskqueues -n ${namespace}`}>
      {() => <MissingRow topic="queues" {...{ namespace, name }} />}
    </Loaded>
  );
}

function ServingPools({ namespace, name }: QueueRow) {
  const read = useLiveList('pools', namespace);
  const serving = (read.value ?? []).filter((pool) => pool.namespace === namespace && pool.queues.includes(name));
  return (
    <>
      <h2>Pools that serve it</h2>
      <Loaded read={read} what="pools" isSection>
        {() =>
          serving.length === 0 && (
            <None>No WorkerPool lists this queue in spec.queues. An external Celery worker may still consume it.</None>
          )
        }
      </Loaded>
      {serving.length === 0 ? null : (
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
  const query = { labelSelector: `queue=${name}`, limit: NEXT_TASKS_LIMIT, atLeast: 1 };
  const read = useRead(
    `next ${namespace}/${name}`,
    (signal) =>
      readAcrossNamespaces([namespace], () =>
        readList<QueuedTaskFields>(dataPath('queuedtasks', namespace), signal, query),
      ),
    { everyMs: REFRESH_MS },
  );
  const tasks = read.value?.items ?? [];
  return (
    <>
      <h2>{isKeyed(seen) ? 'Oldest tasks' : 'Next tasks'}</h2>
      <Loaded read={read} what="the waiting tasks" isSection>
        {() => (tasks.length === 0 ? <None>No tasks are waiting in the broker.</None> : null)}
      </Loaded>
      <ol className="lines">
        {tasks.map(({ position, task, taskId, args, kwargs, parked }) => (
          <li key={`${position} ${taskId}`}>
            <span className="faint">{position}</span>
            <strong>{task}</strong>
            <code>
              <a className="next-id" href={pageHref('tasks', {}, { namespace, id: taskId })}>
                {taskId}
              </a>
              {[args, kwargs].filter((text) => text !== undefined).join(' ')}
              {parked === undefined ? null : <span className="faint parked">waits {parkedText(parked)}</span>}
            </code>
          </li>
        ))}
      </ol>
    </>
  );
}
