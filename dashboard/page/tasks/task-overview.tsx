// The Tasks section of the dashboard's overview page. It has three cards: what failed in the last 10 minutes, what is
// running now, and what got slower with the last release.
import type { ReactNode } from 'react';
import { pageHref } from '../address/routes.ts';
import type { Remote } from '../connection/use-remote.ts';
import { TaskName } from '../parts/task-name.tsx';
import { None } from '../parts/notice.tsx';
import { ElapsedTime } from '../parts/elapsed-time.tsx';
import { formatCount } from '../text/counts.ts';
import { DataWarnings, Loaded } from '../parts/loaded.tsx';
import { recentFailuresOf } from './recent-failures.ts';
import { useTaskList } from './task-lists.ts';
import { runTimeChangeOf, orderSummaries } from './task-order.ts';
import { ReleaseChange, formatSeconds } from './attempt-timing.tsx';

const MAX_CARD_ENTRIES = 4;

/** Each card shows a count and its first few entries, and links to the full list. */
export function TaskOverview() {
  const failures = useTaskList('taskfailures', { selector: 'since=10m', everyMs: 5_000 });
  const workers = useTaskList('taskworkers', { everyMs: 5_000 });
  const summaries = useTaskList('tasksummaries', { selector: 'since=24h', everyMs: 30_000 });
  const warnings = [failures, workers, summaries].flatMap(({ result }) =>
    result?.state === 'Partial' ? result.missing : [],
  );
  return (
    <>
      <div className="answers">
        <RecentFailuresCard list={failures} />
        <RunningTasksCard list={workers} />
        <SlowerTasksCard list={summaries} />
      </div>
      <DataWarnings warnings={[...new Set(warnings)]} />
    </>
  );
}

type ListOf<Resource extends Parameters<typeof useTaskList>[0]> = {
  readonly list: ReturnType<typeof useTaskList<Resource>>;
};

function RecentFailuresCard({ list }: ListOf<'taskfailures'>) {
  const { failedTasks, groups } = recentFailuresOf(list.value?.items ?? []);
  const isDenied = list.result?.state === 'Failed' && list.result.error.kind === 'Denied';
  return (
    <OverviewCard
      title="Failed in the last 10 minutes"
      href={
        isDenied
          ? pageHref('statistics', {}, { since: '10m', order: 'failing' })
          : pageHref('failures', {}, { since: '10m' })
      }
      list={list}
      count={failedTasks}
      none="No failure is recorded."
      entries={groups.map(({ metadata, task, error, failed, figure }) => ({
        task,
        href: pageHref('failure', metadata),
        detail: `${metadata.namespace} · ${error}`,
        figure: <strong className={failed === 0 ? 'tone-held' : 'tone-bad'}>{figure}</strong>,
      }))}
    />
  );
}

function RunningTasksCard({ list }: ListOf<'taskworkers'>) {
  const running = (list.value?.items ?? [])
    .flatMap(({ metadata, running: tasks }) => tasks.map((each) => ({ ...each, pod: metadata })))
    .toSorted((one, other) => other.runSeconds - one.runSeconds);
  return (
    <OverviewCard
      title="Running now"
      href={pageHref('tasks', {}, { state: 'Running' })}
      list={list}
      count={running.length}
      none="No task has run for more than a second."
      entries={running.map(({ task, attempt, pod, startTime }) => ({
        task,
        href: pageHref('task', { namespace: pod.namespace, name: attempt }),
        detail: `${pod.namespace} · in ${pod.name}`,
        figure: <ElapsedTime from={startTime} to={undefined} />,
      }))}
    />
  );
}

function SlowerTasksCard({ list }: ListOf<'tasksummaries'>) {
  const compared = (list.value?.items ?? []).filter((summary) => runTimeChangeOf(summary) !== undefined);
  const slower = orderSummaries(compared, 'slower').filter((summary) => runTimeChangeOf(summary) === 'slower');
  return (
    <OverviewCard
      title="Slower since the last release"
      href={pageHref('statistics', {}, { order: 'slower' })}
      list={list}
      count={compared.length === 0 ? undefined : slower.length}
      none={
        compared.length === 0
          ? 'There is nothing to compare yet: no task has run in two releases of its pool.'
          : 'No task got slower.'
      }
      entries={slower.map((summary) => ({
        task: summary.task,
        href: pageHref('taskName', { namespace: summary.metadata.namespace, task: summary.task }, { since: '168h' }),
        detail: `${summary.metadata.namespace} · ${formatSeconds(summary.sinceRelease?.beforeSeconds)} before, ${formatSeconds(summary.sinceRelease?.afterSeconds)} now`,
        figure: <ReleaseChange {...summary} />,
      }))}
    />
  );
}

interface OverviewCardProps {
  readonly title: string;
  /** The page with the full list. */
  readonly href: string;
  readonly list: Remote<unknown>;
  readonly count: number | undefined;
  /** The text to show if there are no entries. */
  readonly none: string;
  readonly entries: readonly { task: string; href: string; detail: string; figure: ReactNode }[];
}

/** The count of an incomplete list is a lower bound. The three cards share their warnings, which stand below them. */
function OverviewCard({ title, href, list, count, none, entries }: OverviewCardProps) {
  const { result } = list;
  const isPartial = result?.state === 'Partial';
  const lowerBound = isPartial && count !== undefined && count > 0 ? `${formatCount(count)}+` : '–';
  const read = isPartial ? { ...list, result: { ...result, missing: [] } } : list;
  return (
    <section className="answer" aria-label={title}>
      <h3>
        <a href={href}>{title}</a>
        <strong>{result?.state === 'Complete' ? formatCount(count) : lowerBound}</strong>
      </h3>
      <Loaded
        read={read}
        what="this list"
        isSection
        instead={{ Denied: <p className="faint">{accessDeniedMessage}</p> }}
      >
        {() =>
          entries.length === 0 ? (
            <None>{none}</None>
          ) : (
            <ul>
              {entries.slice(0, MAX_CARD_ENTRIES).map((entry) => (
                <li key={entry.href}>
                  <a className="row-link" href={entry.href}>
                    <TaskName task={entry.task} />
                  </a>
                  {entry.figure}
                  <span className="faint">{entry.detail}</span>
                </li>
              ))}
            </ul>
          )
        }
      </Loaded>
      {entries.length > MAX_CARD_ENTRIES ? (
        <a href={href}>{formatCount(entries.length - MAX_CARD_ENTRIES)} more</a>
      ) : null}
    </section>
  );
}

const accessDeniedMessage =
  'Your account has no permission to see this. Reading errors requires the ClusterRole "edit"; "view" shows ' +
  'only how many tasks failed.';
