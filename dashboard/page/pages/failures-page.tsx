// The dashboard's Failures page: a searchable list of task failures, grouped by task name and kind of error.
import { addressOf, type Route } from '../address/routes.ts';
import { replaceQuery } from '../address/use-place.ts';
import { useSettled } from '../connection/use-settled.ts';
import { Ago } from '../parts/ago.tsx';
import { ChoiceChips } from '../parts/choice-chips.tsx';
import { Notice } from '../parts/notice.tsx';
import { SearchField } from '../parts/search-field.tsx';
import { VirtualTable, type Column } from '../parts/virtual-table.tsx';
import { ListState } from '../tasks/list-state.tsx';
import { TaskCell } from '../tasks/task-cell.tsx';
import { useTaskList, type TaskFailure } from '../tasks/task-lists.ts';
import { latestFirst } from '../tasks/task-order.ts';
import { selectorOf } from '../tasks/task-selector.ts';
import { sinceChoices, withinWords } from '../tasks/time-choices.ts';
import { useHold } from '../tasks/use-hold.ts';
import { countWords } from '../text/counts.ts';

const REFRESH_MS = 5_000;

export function FailuresPage({ place }: { readonly place: Route }) {
  const { q = '', since = '24h' } = place.query;
  const { isHeld, handlers } = useHold();
  const list = useTaskList('taskfailures', {
    selector: selectorOf({ since: since === 'all' ? '' : since, q: useSettled(q) }),
    everyMs: isHeld ? undefined : REFRESH_MS,
  });
  return (
    <section className="page page-list" aria-labelledby="title">
      <header className="page-head">
        <h1 id="title">Failures</h1>
        <SearchField
          label="Filter failures"
          hint="Task, error…"
          value={q}
          onChange={(text) => replaceQuery(place, { q: text })}
        />
      </header>
      <ChoiceChips label="Since when" name="since" {...{ place, choices }} chosen={since} />
      <ListState list={list} what="failures" command="kubectl get taskfailures -A">
        {({ items }) =>
          items.length === 0 ? (
            <Notice title={q === '' ? `No failure is recorded ${withinWords(since)}` : 'No failure matches'}>
              <p>The workers of WorkerPools record each task that fails, is retried or is lost, whoever sent it.</p>
            </Notice>
          ) : (
            <div className="held-list" {...handlers}>
              <VirtualTable
                label="Failures"
                kind="failures"
                columns={columns}
                rows={latestFirst(items)}
                keyOf={({ metadata }) => `${metadata.namespace}/${metadata.name}`}
                heights={[56, 104]}
              />
            </div>
          )
        }
      </ListState>
    </section>
  );
}

const choices = sinceChoices('10m', '1h', '24h', 'all');

const columns: readonly Column<TaskFailure>[] = [
  {
    key: 'name',
    title: 'Task',
    cell: ({ metadata, task }) => (
      <TaskCell task={task} namespace={metadata.namespace} href={addressOf('failure', metadata)} />
    ),
  },
  { key: 'why', title: 'Error', cell: ({ error }) => <code>{error}</code> },
  {
    key: 'count',
    title: 'In this time',
    cell: ({ count, recentCount = count }) => <strong>{countWords(recentCount)}</strong>,
  },
  {
    key: 'total',
    title: 'In all',
    cell: ({ count, retried }) => (
      <span>
        {countWords(count)}
        {retried === 0 ? null : (
          <span className="faint">, {retried === count ? 'all' : countWords(retried)} retried</span>
        )}
      </span>
    ),
  },
  { key: 'first', title: 'First seen', cell: ({ firstSeenTime }) => <Ago time={firstSeenTime} /> },
  { key: 'started', title: 'Last seen', cell: ({ lastSeenTime }) => <Ago time={lastSeenTime} /> },
];
