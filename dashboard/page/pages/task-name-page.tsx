// The dashboard page with the statistics of one task name: totals, charts over time, and a comparison between releases.
import { addressOf, type RouteOf } from '../address/routes.ts';
import { Ago } from '../parts/ago.tsx';
import { ChoiceChips } from '../parts/choice-chips.tsx';
import { Notice } from '../parts/notice.tsx';
import { Numbers } from '../parts/numbers.tsx';
import { ListState } from '../tasks/list-state.tsx';
import { SummaryCharts } from '../tasks/summary-charts.tsx';
import { useTaskList, type TaskSummary } from '../tasks/task-lists.ts';
import { changeOf } from '../tasks/task-order.ts';
import { selectorOf } from '../tasks/task-selector.ts';
import { attemptRateWords, ReleaseChange, secondsWords, Spread } from '../tasks/task-times.tsx';
import { sinceChoices, withinWords } from '../tasks/time-choices.ts';
import { countWords } from '../text/counts.ts';

const REFRESH_MS = 10_000;
const choices = sinceChoices('10m', '1h', '24h', '168h');

export function TaskNamePage({ place }: { readonly place: RouteOf<'taskName'> }) {
  const { namespace, task } = place.parameters;
  const { since = '24h' } = place.query;
  const list = useTaskList('tasksummaries', { namespace, selector: selectorOf({ task, since }), everyMs: REFRESH_MS });
  return (
    <section className="page page-task" aria-labelledby="title">
      <div className="title-row">
        <div>
          <p className="crumbs">
            <a href={addressOf('statistics', {})}>Statistics</a> / {namespace}
          </p>
          <h1 id="title">{task}</h1>
        </div>
        <ChoiceChips label="Since when" name="since" {...{ place, choices }} chosen={since} />
      </div>
      <ListState list={list} what={task} command={`kubectl get tasksummaries -n ${namespace}`}>
        {({ items: [summary] }) =>
          summary === undefined ? (
            <Notice title={`No such task is recorded ${withinWords(since)}`} />
          ) : (
            <>
              <SinceRelease {...summary} />
              <Figures summary={summary} since={since} />
              <SummaryCharts summary={summary} />
              <Releases releases={summary.releases} />
            </>
          )
        }
      </ListState>
    </section>
  );
}

function SinceRelease({ sinceRelease }: Pick<TaskSummary, 'sinceRelease'>) {
  if (sinceRelease === undefined) return null;
  const { before, after, beforeSeconds, afterSeconds, time } = sinceRelease;
  return (
    <p className={changeOf({ sinceRelease }) === 'slower' ? 'why why-held' : 'why'}>
      Since the release <Ago time={time} /> it runs <ReleaseChange sinceRelease={sinceRelease} />: on average{' '}
      {secondsWords(afterSeconds)} in <code>{after}</code>, and {secondsWords(beforeSeconds)} in <code>{before}</code>.
    </p>
  );
}

function Figures({ summary, since }: { readonly summary: TaskSummary; readonly since: string }) {
  const { task, perMinute, running, succeeded, failed, retried, lost, runSeconds, waitSeconds } = summary;
  const link = (state: string, count: number) => (
    <a href={addressOf('tasks', {}, { task, state, since: state === 'Running' ? '' : since })}>{countWords(count)}</a>
  );
  return (
    <Numbers
      figures={[
        ['Rate', attemptRateWords(perMinute)],
        ['Running', link('Running', running)],
        ['Succeeded', link('Succeeded', succeeded)],
        ['Failed', <a href={addressOf('failures', {}, { q: task, since })}>{countWords(failed)}</a>],
        ['Retried', link('Retried', retried)],
        ['Lost', link('Lost', lost)],
        ['Waits, median / p95', <Spread of={waitSeconds} isWait />],
        ['Runs, median / p95', <Spread of={runSeconds} />],
      ]}
    />
  );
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
            {releases.map(({ image, pool, revision, firstSeenTime, ended, failed, lost, runSeconds }) => (
              <tr key={[pool, revision, image].join()}>
                <th scope="row">
                  {image ?? 'Not known'} <span className="faint">{[pool, revision].join(' ')}</span>
                </th>
                <td>
                  <Ago time={firstSeenTime} />
                </td>
                <td>{countWords(ended)}</td>
                <td>{countWords(failed + lost)}</td>
                <td>
                  <Spread of={runSeconds} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </>
  );
}
