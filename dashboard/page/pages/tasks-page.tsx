// The dashboard's Tasks page: a filterable list of the task attempts of all pools, whether a Workflow or a Celery
// client sent them.
import { useMemo, useState } from 'react';
import { pageHref, hrefWithQuery, type Route, type Query } from '../address/routes.ts';
import { replaceQuery } from '../address/use-route.ts';
import { useDebounced } from '../connection/use-debounced.ts';
import type { Remote } from '../connection/use-remote.ts';
import { Notice } from '../parts/notice.tsx';
import { SearchField } from '../parts/search-field.tsx';
import { AttemptFilters } from '../tasks/attempt-filters.tsx';
import { AttemptTable } from '../tasks/attempt-table.tsx';
import { JobLink } from '../tasks/job-link.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { useTaskList, type TaskAttempt } from '../tasks/task-lists.ts';
import { mergeAttempts } from '../tasks/task-order.ts';
import { attemptSelectorOf } from '../tasks/task-selector.ts';
import { useInteractionPause } from '../tasks/use-interaction-pause.ts';
import { WaitingTaskSearch } from '../waiting/waiting-task-search.tsx';
import { FindTaskPage, StoredResultOrFallback } from './find-task-page.tsx';

const REFRESH_MS = 3_000;

/** Shows the list, or looks up one task in the result stores if the URL has an `id`. */
export function TasksPage({ route }: { readonly route: Route }) {
  return route.query['id'] === undefined ? <TaskList route={route} /> : <FindTaskPage route={route} />;
}

function TaskList({ route }: { readonly route: Route }) {
  const { q = '', until = '' } = route.query;
  const { isHeld, handlers } = useInteractionPause();
  const [isWaiting, setWaiting] = useState(false);
  const debouncedSearch = useDebounced(q);
  const list = useTaskList('taskattempts', {
    selector: attemptSelectorOf({ ...route.query, q: debouncedSearch }),
    everyMs: isHeld || until !== '' ? undefined : REFRESH_MS,
  });
  const { items, cutShort } = list.value ?? {};
  const attempts = useMemo(() => mergeAttempts(items ?? [], cutShort ?? []), [items, cutShort]);
  const id = debouncedSearch.trim();
  const hasMore = (cutShort ?? []).length > 0;
  return (
    <section className="page page-list" aria-labelledby="title">
      <header className="page-head">
        <h1 id="title">Tasks</h1>
        <SearchField
          label="Filter tasks"
          hint="Name, id, error…"
          value={q}
          onChange={(text) => replaceQuery(route, { q: text })}
        />
      </header>
      <AttemptFilters route={route} attempts={attempts} />
      <WaitingTaskSearch query={{ ...route.query, q: debouncedSearch }} onFound={setWaiting} />
      {mayBeId(id, attempts, list) ? <JobLink id={id} /> : null}
      <Loaded read={list} what="tasks" command="kubectl arpeggio tasks -A">
        {() =>
          attempts.length === 0 ? (
            <NoTasks query={{ ...route.query, q: debouncedSearch }} isWaiting={isWaiting} />
          ) : (
            <div className="held-list" {...handlers}>
              <AttemptTable attempts={attempts} />
            </div>
          )
        }
      </Loaded>
      {hasMore || until !== '' ? <Paging route={route} attempts={attempts} hasMore={hasMore} /> : null}
    </section>
  );
}

/** A user who may not list attempts may still read the run that has this id. */
function mayBeId(text: string, attempts: readonly TaskAttempt[], { result }: Remote<unknown>): boolean {
  if (result?.state === 'Failed') return text !== '';
  // The list may have only other tasks, such as scan-420 for the id scan-42.
  return attempts.some(({ task, taskId }) => taskId === text || (taskId.includes(text) && !task.includes(text)));
}

function NoTasks({ query, isWaiting }: { readonly query: Query; readonly isWaiting: boolean }) {
  const { state = '', q = '', task, queue, pool, pod, until } = query;
  const id = q.trim();
  const hasText = id !== '';
  const notice = isWaiting ? null : (
    <Notice title="No such task is recorded">
      <p>
        {state === 'Scheduled'
          ? 'A task is scheduled while it waits for its eta or countdown.'
          : 'The workers of WorkerPools record each task that they start. A search by name or id also includes ' +
            'the tasks that are waiting in queues. A task that was dropped from a queue is found only by its id.'}
      </p>
      {hasText ? (
        <p>
          <a href={pageHref('tasks', {}, { id })}>Look for this id among the results</a>, which also cover tasks of
          workers outside WorkerPools.
        </p>
      ) : null}
    </Notice>
  );
  // With a filter, an empty list does not prove that the task has no attempts.
  const isFiltered = [state, task, queue, pool, pod, until].some(Boolean);
  if (!hasText || isFiltered) return notice;
  return (
    <StoredResultOrFallback id={id}>
      <JobLink id={id}>{notice}</JobLink>
    </StoredResultOrFallback>
  );
}

interface PagingProps {
  readonly route: Route;
  readonly attempts: readonly TaskAttempt[];
  readonly hasMore: boolean;
}

function Paging({ route, attempts, hasMore }: PagingProps) {
  const { until = '' } = route.query;
  const oldest = attempts.at(-1)?.endTime;
  return (
    <p className="list-foot">
      <span className="faint">
        {until === '' ? '' : `Until ${new Date(until).toLocaleString('en-GB')}. `}
        {hasMore ? `These are the first ${attempts.length.toLocaleString('en')}.` : ''}
      </span>
      {until === '' ? null : <a href={hrefWithQuery(route, { until: '' })}>Newest</a>}
      {hasMore && oldest !== undefined ? <a href={hrefWithQuery(route, { until: oldest })}>Older</a> : null}
    </p>
  );
}
