// The dashboard's Past runs page: a searchable list of ended runs from the run history, including those whose Workflow
// was deleted.
import { useMemo } from 'react';
import { describeStoredRun, type RunDescription } from '#core/resources/workflow/run-title.ts';
import { pageHref, hrefWithQuery, type Route } from '../address/routes.ts';
import { replaceQuery } from '../address/use-route.ts';
import { useNamespaces } from '../connection/namespace.ts';
import { useRead } from '../connection/use-remote.ts';
import { useDebounced } from '../connection/use-debounced.ts';
import { Loaded } from '../parts/loaded.tsx';
import { RelativeTime } from '../parts/relative-time.tsx';
import { Notice } from '../parts/notice.tsx';
import { SearchField } from '../parts/search-field.tsx';
import { StateLabel } from '../parts/state-icon.tsx';
import { ElapsedTime } from '../parts/elapsed-time.tsx';
import { VirtualTable, type Column } from '../parts/virtual-table.tsx';
import { RunOfTask } from '../tasks/run-of-task.tsx';
import { readPastRuns, type PastRun } from '../workflow/history/past-runs.ts';
import { pastRunSelectorOf } from '../workflow/history/past-run-selectors.ts';
import { GroupingChips, isGroupedByShape, ShapeTable } from '../workflow/shape-table.tsx';
import { RunCell } from '../parts/run-link.tsx';

const periodLabels = { '24h': 'A day', '168h': 'A week', '': 'All that are kept' } as const;
const REFRESH_MS = 10_000;
const DEFAULT_PERIOD = '168h';
const OLDER_RUNS_HINT = 'There may be older runs. To find them, add words to the filter, or a time such as until=48h.';

export function PastRunsPage({ route }: { readonly route: Route }) {
  const namespaces = useNamespaces();
  const { q = '', since = DEFAULT_PERIOD } = route.query;
  const period = since === 'all' ? '' : since;
  const selector = pastRunSelectorOf(useDebounced(q), period);
  const read = useRead(
    `past ${selector} ${namespaces.join(' ')}`,
    (signal) => readPastRuns(namespaces, selector, signal),
    { everyMs: REFRESH_MS },
  );
  return (
    <section className="page page-list" aria-labelledby="title">
      <header className="page-head">
        <h1 id="title">Past runs</h1>
        <SearchField
          label="Filter past runs"
          hint="Task, title, name, state, error…"
          value={q}
          onChange={(text) => {
            replaceQuery(route, { q: text });
          }}
        />
      </header>
      <div className="list-filters">
        <PeriodChips route={route} period={period} />
        <GroupingChips route={route} />
      </div>
      <Loaded read={read} what="past runs" command="kubectl get pastworkflows -A">
        {({ items, cutShort }) => (
          <>
            <PastRunTable route={route} all={items} />
            {cutShort.length === 0 ? null : <p className="faint">{OLDER_RUNS_HINT}</p>}
          </>
        )}
      </Loaded>
    </section>
  );
}

function PeriodChips({ route, period }: { readonly route: Route; readonly period: string }) {
  return (
    <nav className="chips" aria-label="Since when">
      {Object.entries(periodLabels).map(([key, label]) => (
        <a
          key={key}
          className="chip"
          href={hrefWithQuery(route, { since: key === '' ? 'all' : key })}
          aria-current={period === key ? 'true' : undefined}
        >
          {label}
        </a>
      ))}
    </nav>
  );
}

function PastRunTable({ route, all }: { readonly route: Route; readonly all: readonly PastRun[] }) {
  const { shape } = route.query;
  const runs = useMemo(() => {
    const described = all.map((run) => ({ ...run, description: describeStoredRun(run) }));
    return described.filter(({ description }) => shape === undefined || description.shape === shape);
  }, [all, shape]);
  const grouped = useMemo(
    () =>
      runs.map(({ metadata: { namespace }, state, startedAt, finishedAt, duration, description }) => ({
        ...description,
        namespace,
        state,
        startedAt,
        finishedAt,
        duration,
      })),
    [runs],
  );
  if (runs.length === 0)
    return (
      <RunOfTask id={route.query['q'] ?? ''}>
        <Notice title="No such run">
          <p>Runs are listed here for 30 days after they end, unless the administrator has set a shorter retention.</p>
        </Notice>
      </RunOfTask>
    );
  if (isGroupedByShape(route)) return <ShapeTable route={route} runs={grouped} />;
  return (
    <VirtualTable
      label="Past runs"
      kind="workflows"
      columns={columns}
      rows={runs}
      keyOf={({ metadata }) => metadata.uid}
      heights={[44, 84]}
    />
  );
}

const columns: readonly Column<PastRun & { readonly description: RunDescription }>[] = [
  { key: 'state', title: 'State', cell: ({ state }) => <StateLabel state={state} /> },
  {
    key: 'name',
    title: 'Workflow',
    cell: ({ metadata: { namespace, name }, workflow, description }) => (
      <RunCell
        name={workflow}
        namespace={namespace}
        href={pageHref('pastRun', { namespace, name })}
        run={description}
      />
    ),
  },
  { key: 'why', title: 'How it ended', cell: ({ message }) => message },
  { key: 'progress', title: 'Tasks', cell: ({ done, total }) => <span className="numbers">{`${done}/${total}`}</span> },
  { key: 'started', title: 'Ended', cell: ({ finishedAt }) => <RelativeTime time={finishedAt} /> },
  { key: 'took', title: 'Took', cell: ({ startedAt, finishedAt }) => <ElapsedTime from={startedAt} to={finishedAt} /> },
];
