// The Tasks section of the dashboard's overview page. It has three cards: what failed in the last 10 minutes, what is
// running now, and what got slower with the last release.
import type { ReactNode } from 'react';
import { addressOf } from '../address/routes.ts';
import type { Remote } from '../connection/use-remote.ts';
import { EndKept } from '../parts/end-kept.tsx';
import { Loading } from '../parts/notice.tsx';
import { Took } from '../parts/took.tsx';
import { countWords } from '../text/counts.ts';
import { Lacks } from './list-state.tsx';
import { useTaskList, type TaskList } from './task-lists.ts';
import { changeOf, orderSummaries } from './task-order.ts';
import { ReleaseChange, secondsWords } from './task-times.tsx';

const SHOWN = 4;

/** Each card shows a count and its first few entries, and links to the full list. */
export function TaskOverview() {
  const failures = useTaskList('taskfailures', { selector: 'since=10m', everyMs: 5_000 });
  const workers = useTaskList('taskworkers', { everyMs: 5_000 });
  const summaries = useTaskList('tasksummaries', { selector: 'since=24h', everyMs: 30_000 });
  const warnings = [failures, workers, summaries].flatMap(({ value }) => value?.warnings ?? []);
  return (
    <>
      <div className="answers">
        <Failed list={failures} />
        <Running list={workers} />
        <Slower list={summaries} />
      </div>
      <Lacks warnings={[...new Set(warnings)]} />
    </>
  );
}

type ListOf<Resource extends Parameters<typeof useTaskList>[0]> = {
  readonly list: ReturnType<typeof useTaskList<Resource>>;
};

function Failed({ list }: ListOf<'taskfailures'>) {
  const groups = (list.value?.items ?? []).toSorted((one, other) => (other.recentCount ?? 0) - (one.recentCount ?? 0));
  const isDenied = list.problem?.kind === 'Denied';
  return (
    <Answer
      title="Failed in the last 10 minutes"
      href={
        isDenied
          ? addressOf('statistics', {}, { since: '10m', order: 'failing' })
          : addressOf('failures', {}, { since: '10m' })
      }
      list={list}
      count={groups.reduce((sum, { recentCount = 0 }) => sum + recentCount, 0)}
      none="No failure is recorded."
      lines={groups.map(({ metadata, task, error, recentCount, count, retried }) => ({
        ...{ task, href: addressOf('failure', metadata), detail: error },
        figure: (
          <strong className={retried === count ? 'tone-held' : 'tone-bad'}>
            {countWords(recentCount)}
            {retried === count ? ' retried' : '×'}
          </strong>
        ),
      }))}
    />
  );
}

function Running({ list }: ListOf<'taskworkers'>) {
  const running = (list.value?.items ?? [])
    .flatMap(({ metadata, running: own }) => own.map((each) => ({ ...each, pod: metadata })))
    .toSorted((one, other) => other.runSeconds - one.runSeconds);
  return (
    <Answer
      title="Running now"
      href={addressOf('tasks', {}, { state: 'Running' })}
      list={list}
      count={running.length}
      none="No task has run for more than a second."
      lines={running.map(({ task, attempt, pod, startTime }) => ({
        ...{ task, href: addressOf('task', { namespace: pod.namespace, name: attempt }), detail: `in ${pod.name}` },
        figure: <Took from={startTime} to={undefined} />,
      }))}
    />
  );
}

function Slower({ list }: ListOf<'tasksummaries'>) {
  const compared = (list.value?.items ?? []).filter((summary) => changeOf(summary) !== undefined);
  const slower = orderSummaries(compared, 'slower').filter((summary) => changeOf(summary) === 'slower');
  return (
    <Answer
      title="Slower since the last release"
      href={addressOf('statistics', {}, { order: 'slower' })}
      list={list}
      count={compared.length === 0 ? undefined : slower.length}
      none={compared.length === 0 ? 'No task has run in two releases of its pool.' : 'No task got slower.'}
      lines={slower.map((summary) => ({
        task: summary.task,
        href: addressOf('taskName', { namespace: summary.metadata.namespace, task: summary.task }, { since: '168h' }),
        detail: `${secondsWords(summary.sinceRelease?.beforeSeconds)} before, ${secondsWords(summary.sinceRelease?.afterSeconds)} now`,
        figure: <ReleaseChange {...summary} />,
      }))}
    />
  );
}

interface AnswerProps {
  readonly title: string;
  /** The page with the full list. */
  readonly href: string;
  readonly list: Remote<TaskList<unknown>>;
  readonly count: number | undefined;
  /** The text to show if there are no entries. */
  readonly none: string;
  readonly lines: readonly { task: string; href: string; detail: string; figure: ReactNode }[];
}

function Answer({ title, href, list: { value, problem }, count, none, lines }: AnswerProps) {
  const isKnown = value !== undefined && problem === undefined;
  return (
    <section className="answer" aria-label={title}>
      <h3>
        <a href={href}>{title}</a>
        <strong>{countWords(isKnown ? count : undefined)}</strong>
      </h3>
      {problem !== undefined ? (
        <p className="faint">{problem.kind === 'Denied' ? denied : problem.message}</p>
      ) : value === undefined ? (
        <Loading what={title.toLowerCase()} />
      ) : lines.length === 0 ? (
        <p className="faint">{none}</p>
      ) : (
        <ul>
          {lines.slice(0, SHOWN).map((line) => (
            <li key={line.href}>
              <a className="row-link" href={line.href}>
                <EndKept name={line.task} />
              </a>
              {line.figure}
              <span className="faint">{line.detail}</span>
            </li>
          ))}
        </ul>
      )}
      {isKnown && lines.length > SHOWN ? <a href={href}>{countWords(lines.length - SHOWN)} more</a> : null}
    </section>
  );
}

const denied = 'Your account may not see this. Errors need the role edit; the role view sees how many tasks failed.';
