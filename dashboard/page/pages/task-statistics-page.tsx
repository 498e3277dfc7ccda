// The dashboard page with the statistics of one task name: totals, charts over time, and a comparison between releases.
import { pageHref, type RouteOf } from '../address/routes.ts';
import { RelativeTime } from '../parts/relative-time.tsx';
import { ChoiceChips } from '../parts/choice-chips.tsx';
import { Notice } from '../parts/notice.tsx';
import { StatRow, type Stat } from '../parts/stat-row.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { SummaryCharts } from '../tasks/summary-charts.tsx';
import { useTaskList, type TaskSummary } from '../tasks/task-lists.ts';
import { runTimeChangeOf } from '../tasks/task-order.ts';
import { fieldSelectorOf } from '../tasks/task-selector.ts';
import { formatAttemptRate, ReleaseChange, formatSeconds, Percentiles } from '../tasks/attempt-timing.tsx';
import { timeRangeChoices, describeTimeRange } from '../tasks/time-ranges.ts';
import { formatCount } from '../text/counts.ts';

const REFRESH_MS = 10_000;
const choices = timeRangeChoices('10m', '1h', '24h', '168h');

export function TaskStatisticsPage({ route }: { readonly route: RouteOf<'taskName'> }) {
  const { namespace, task } = route.parameters;
  const { since = '24h' } = route.query;
  const list = useTaskList('tasksummaries', {
    namespace,
    selector: fieldSelectorOf({ task, since }),
    everyMs: REFRESH_MS,
  });
  return (
    <section className="page page-task" aria-labelledby="title">
      <div className="title-row">
        <div>
          <p className="crumbs">
            <a href={pageHref('statistics', {})}>Statistics</a> / {namespace}
          </p>
          <h1 id="title">{task}</h1>
        </div>
        <ChoiceChips label="Since when" name="since" {...{ route, choices }} chosen={since} />
      </div>
      <Loaded read={list} what={task} command={`kubectl get tasksummaries -n ${namespace}`}>
        {({ items: [summary] }) =>
          summary === undefined ? (
            <Notice title={`No such task is recorded ${describeTimeRange(since)}`} />
          ) : (
            <>
              <SinceRelease {...summary} />
              <SummaryStats summary={summary} since={since} />
              <SummaryCharts summary={summary} />
              <Releases releases={summary.releases} />
            </>
          )
        }
      </Loaded>
    </section>
  );
}

function SinceRelease({ sinceRelease }: Pick<TaskSummary, 'sinceRelease'>) {
  if (sinceRelease === undefined) return null;
  const { before, after, beforeSeconds, afterSeconds, time } = sinceRelease;
  return (
    <p className={runTimeChangeOf({ sinceRelease }) === 'slower' ? 'why why-held' : 'why'}>
      Since the release <RelativeTime time={time} /> this task runs <ReleaseChange sinceRelease={sinceRelease} />: on
      average {formatSeconds(afterSeconds)} in <code>{after}</code>, and {formatSeconds(beforeSeconds)} in{' '}
      <code>{before}</code>.
    </p>
  );
}

function SummaryStats({ summary, since }: { readonly summary: TaskSummary; readonly since: string }) {
  const { task, perMinute, running, succeeded, failed, retried, lost, runSeconds, waitSeconds } = summary;
  const { namespace } = summary.metadata;
  const link = (state: string, count: number) => (
    <a href={pageHref('tasks', {}, { namespace, task, state, since: state === 'Running' ? '' : since })}>
      {formatCount(count)}
    </a>
  );
  return (
    <StatRow
      figures={[
        ['Rate', formatAttemptRate(perMinute)],
        ['Running', link('Running', running)],
        ['Succeeded', link('Succeeded', succeeded)],
        ['Failed', <a href={pageHref('failures', {}, { namespace, task, since })}>{formatCount(failed)}</a>],
        ['Retried', link('Retried', retried)],
        ['Lost', link('Lost', lost)],
        ['Waits, median / p95', <Percentiles of={waitSeconds} isWait />],
        ['Runs, median / p95', <Percentiles of={runSeconds} />],
        ...batchStats(summary),
      ]}
    />
  );
}

function batchStats({ batches }: TaskSummary): readonly Stat[] {
  if (batches === undefined) return [];
  const { count, split, meanSize, limit } = batches;
  return [
    ['Calls per batch', `${formatCount(meanSize)} of ${formatCount(limit)}`],
    ['Batches split', `${formatCount(split)} of ${formatCount(count)}`],
  ];
}

function Releases({ releases }: Pick<TaskSummary, 'releases'>) {
  if (releases.length === 0) return null;
  return (
    <>
      <h2>Releases</h2>
      <div className="durations releases">
        <table aria-label="Releases">
          <thead>
            <tr>
              {['Image', 'First seen', 'Attempts', 'Failed, lost', 'Runs, median / p95'].map((title) => (
                <th key={title} scope="col">
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {releases.map(({ image, pool, revision, release, firstSeenTime, ended, failed, lost, runSeconds }) => (
              <tr key={[pool, revision, image].join()}>
                <th scope="row">
                  {image ?? 'Not known'} <span className="faint">{[pool, release ?? revision].join(' ')}</span>
                </th>
                <td>
                  <RelativeTime time={firstSeenTime} />
                </td>
                <td>{formatCount(ended)}</td>
                <td>{formatCount(failed + lost)}</td>
                <td>
                  <Percentiles of={runSeconds} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </>
  );
}
