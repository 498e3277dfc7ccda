// The dashboard's Schedules page: a list of CronWorkflows with their next and last run, and buttons to suspend them or
// start a run now, followed by the entries of the pools' Celery beats.
import type { ReactNode } from 'react';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { ActionButtons } from '../actions/action-buttons.tsx';
import { startAction, suspendAction } from '../actions/schedule-actions.ts';
import { pageHref } from '../address/routes.ts';
import { readAcrossNamespaces } from '../connection/fan-out.ts';
import { useNamespaces } from '../connection/namespace.ts';
import { arpeggioPath, listPath, parseLosslessJson, readJson, readList, type ItemPage } from '../connection/request.ts';
import { useMayChange } from '../connection/session.ts';
import { useRemote, useRead } from '../connection/use-remote.ts';
import { Loaded } from '../parts/loaded.tsx';
import { RelativeTime } from '../parts/relative-time.tsx';
import { CopyCommand } from '../parts/copy-command.tsx';
import { Notice } from '../parts/notice.tsx';
import { StateLabel } from '../parts/state-icon.tsx';
import { VirtualTable, type Column } from '../parts/virtual-table.tsx';
import { toSentenceCase } from '../text/state-styles.ts';
import { lists } from '../connection/live-lists.ts';
import { useObservable } from '../connection/observable.ts';
import { PoolBeat } from '../pool/pool-beat.tsx';

const REFRESH_MS = 5_000;
const COMMAND = 'kubectl get acwf -A';

const columns: readonly Column<CronWorkflow>[] = [
  {
    key: 'name',
    title: 'Schedule',
    cell: ({ metadata: { namespace, name } }) => (
      <>
        <a className="row-link" href={pageHref('workflows', {}, { namespace, schedule: name })}>
          {name}
        </a>
        <span className="faint">{namespace}</span>
      </>
    ),
  },
  { key: 'state', title: 'State', cell: ({ status }) => <StateLabel state={status?.state ?? 'Pending'} /> },
  {
    key: 'rule',
    title: 'When',
    cell: ({ spec, status }) => `${status?.schedule ?? ''} ${spec.timeZone ?? ''}`.trim(),
  },
  { key: 'next', title: 'Next run', cell: ({ status }) => <RelativeTime time={status?.nextRun} /> },
  { key: 'last', title: 'Last run', cell: ({ status }) => <RelativeTime time={status?.lastRun?.time} /> },
  {
    key: 'outcome',
    title: 'Last outcome',
    cell: ({ metadata: { namespace, name }, status }) => (
      <span className="last-outcome">
        {status?.lastOutcome && <StateLabel state={status.lastOutcome.state} />}
        <a href={pageHref('compare', { namespace, kind: 'schedule', name })}>Compare runs</a>
      </span>
    ),
  },
  { key: 'actions', title: '', cell: (schedule) => <ScheduleButtons schedule={schedule} /> },
  { key: 'why', title: '', cell: remarksWithLink },
];

function ScheduleButtons({ schedule }: { readonly schedule: CronWorkflow }) {
  const { namespace } = schedule.metadata;
  const actions = [
    ...(useMayChange('schedules', namespace) ? [suspendAction(schedule)] : []),
    ...(useMayChange('newWorkflows', namespace) ? [startAction(schedule)] : []),
  ];
  return <ActionButtons actions={actions} />;
}

/** The remarks, with a link to the unfinished run that is holding the schedule back. */
function remarksWithLink(schedule: CronWorkflow): ReactNode {
  const text = remarksOf(schedule);
  const name = schedule.status?.behind?.workflow ?? '';
  const at = name === '' ? -1 : text.indexOf(name);
  if (at === -1) return text;
  return (
    <span>
      {text.slice(0, at)}
      <a href={pageHref('workflow', { namespace: schedule.metadata.namespace, name })}>{name}</a>
      {text.slice(at + name.length)}
    </span>
  );
}

/** Describes what prevents a run from starting, which scheduled times were skipped, and the progress of a backfill. */
function remarksOf({ status = {} }: CronWorkflow): string {
  const { state, conditions = [], skips = [], backfill } = status;
  const skipped = skips.map(
    ({ reason, count }) => `${count.toLocaleString('en')} ${toSentenceCase(reason).toLowerCase()}`,
  );
  return [
    ...(state === 'Scheduled' || state === 'Suspended' ? [] : conditions.map(({ message }) => message)),
    ...(skipped.length === 0 ? [] : [`Skipped: ${skipped.join(', ')}`]),
    ...(backfill?.state === 'Running' ? [`Backfill: ${backfill.started} started, ${backfill.failed} failed`] : []),
  ].join(' · ');
}

function readSchedules(namespace: string, signal: AbortSignal): Promise<ItemPage<CronWorkflow>> {
  return readList(listPath('cronworkflows', namespace), signal, { parse: parseLosslessJson });
}

export function SchedulesPage() {
  const namespaces = useNamespaces();
  const beatPools = (useObservable(lists).pools ?? []).filter(
    ({ hasBeat, namespace }) => hasBeat === true && namespaces.includes(namespace),
  );
  const read = useRead(
    `schedules ${namespaces.join(' ')}`,
    (signal) => readAcrossNamespaces(namespaces, (namespace) => readSchedules(namespace, signal)),
    { everyMs: REFRESH_MS },
  );
  return (
    <section className="page page-list" aria-labelledby="title">
      <header className="page-head">
        <h1 id="title">Schedules</h1>
      </header>
      <Loaded read={read} what="schedules" command={COMMAND}>
        {({ items }) => (items.length === 0 && beatPools.length > 0 ? null : <ScheduleTable rows={items} />)}
      </Loaded>
      {beatPools.length === 0 ? null : (
        <div className="beats">
          {beatPools.map(({ uid, namespace, name }) => (
            <BeatOfPool key={uid} namespace={namespace} name={name} />
          ))}
        </div>
      )}
    </section>
  );
}

/** Reads the pool, because the live list omits the entries of its beat. */
function BeatOfPool({ namespace, name }: { readonly namespace: string; readonly name: string }) {
  const path = arpeggioPath('workerpools', namespace, name);
  const read = useRemote(path, (signal) => readJson<WorkerPool>(path, signal), {
    everyMs: REFRESH_MS,
  });
  const title = (
    <>
      Celery beat of pool <a href={pageHref('pool', { namespace, name })}>{name}</a>{' '}
      <span className="faint">{namespace}</span>
    </>
  );
  return (
    <Loaded read={read} what={`the beat of ${name}`} isSection>
      {(pool) => <PoolBeat pool={pool} title={title} />}
    </Loaded>
  );
}

function ScheduleTable({ rows }: { readonly rows: readonly CronWorkflow[] }) {
  if (rows.length === 0)
    return (
      <Notice title="No schedules yet">
        <p>
          A CronWorkflow starts a workflow on a schedule. The entries of Celery beat appear here if a WorkerPool runs
          it, with spec.celery.beat.
        </p>
        <CopyCommand command="kubectl explain acwf.spec" />
      </Notice>
    );
  return (
    <VirtualTable
      label="Schedules"
      kind="schedules"
      columns={columns}
      rows={rows}
      keyOf={({ metadata }) => metadata.uid}
      heights={[44, 92]}
    />
  );
}
