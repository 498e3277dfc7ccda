// The dashboard's Workflows page: a live list of all Workflows and CanvasRuns (runs without a Workflow object) that the
// user may see, newest first, with a search field, state tabs and bulk actions.
import { useDeferredValue, useMemo } from 'react';
import type { WorkflowRow } from '../../messages.ts';
import { useRowSelection } from '../actions/row-selection.tsx';
import { workflowRowActions } from '../actions/workflow-actions.ts';
import { pageHref, hrefWithQuery, type Route } from '../address/routes.ts';
import { replaceQuery } from '../address/use-route.ts';
import { Loaded } from '../parts/loaded.tsx';
import { RelativeTime } from '../parts/relative-time.tsx';
import { CopyCommand } from '../parts/copy-command.tsx';
import { FilterChip } from '../parts/filter-chip.tsx';
import { Loading, Notice } from '../parts/notice.tsx';
import { ProgressBar } from '../parts/progress-bar.tsx';
import { SearchField } from '../parts/search-field.tsx';
import { StateLabel } from '../parts/state-icon.tsx';
import { ElapsedTime } from '../parts/elapsed-time.tsx';
import { VirtualTable, type Column } from '../parts/virtual-table.tsx';
import {
  filterWorkflows,
  runCategories,
  runCategoryLabels,
  workflowFilterOf,
  type RunCategory,
} from '../rows/workflow-filter.ts';
import { RunOfTask } from '../tasks/run-of-task.tsx';
import { formatCount } from '../text/counts.ts';
import { displayStateOf } from '../text/state-styles.ts';
import { MAX_CANVAS_RUNS, useRunRows } from '../workflow/canvas-runs.ts';
import { useLiveRows } from '../workflow/read-progress.ts';
import { GroupingChips, isGroupedByShape, ShapeTable } from '../workflow/shape-table.tsx';
import { RunCell, ShapeText } from '../parts/run-link.tsx';

const columns: readonly Column<WorkflowRow>[] = [
  { key: 'state', title: 'State', cell: (row) => <StateLabel state={displayStateOf(row)} /> },
  { key: 'name', title: 'Workflow', cell: (row) => <WorkflowLink {...row} /> },
  { key: 'why', title: 'What happens', cell: (row) => <StatusText {...row} /> },
  { key: 'progress', title: 'Tasks', cell: (row) => <Progress {...row} /> },
  { key: 'started', title: 'Created', cell: ({ createdAt }) => <RelativeTime time={createdAt} /> },
  { key: 'took', title: 'Took', cell: (row) => <ElapsedTime from={row.startedAt} to={row.finishedAt} /> },
];

/** The filter is stored in the URL, so that it can be shared. */
export function WorkflowsPage({ route }: { readonly route: Route }) {
  const filter = workflowFilterOf(route.query);
  const read = useRunRows(filter.searchText);
  const workflows = read.value?.rows;
  const isKnown = read.result?.state === 'Complete';
  const searchText = useDeferredValue(filter.searchText);
  const { standing, shape, schedule } = filter;
  const found = useMemo(
    () => filterWorkflows(workflows ?? [], { searchText, standing, shape, schedule }),
    [workflows, searchText, standing, shape, schedule],
  );
  const rows = useLiveRows(found.rows);
  const { choice, buttons } = useRowSelection(rows, { kind: 'workflows', noun: 'run', actionsOf: workflowRowActions });
  return (
    <section className="page page-list" aria-labelledby="title">
      <header className="page-head">
        <h1 id="title">Workflows</h1>
        <SearchField
          label="Filter workflows"
          hint="Task, title, name, state, cause…"
          value={filter.searchText}
          onChange={(q) => replaceQuery(route, { q })}
        />
      </header>
      <div className="list-filters">
        <CategoryTabs
          {...{ route, standing, isKnown }}
          counts={read.value?.isLoading === false ? found.counts : undefined}
        />
        <GroupingChips route={route} />
      </div>
      <FilterChip route={route} name="schedule" />
      <PastRunsOfSchedule {...route} />
      <Loaded read={read} what="workflows">
        {(all) =>
          found.rows.length === 0 ? (
            <NoWorkflows
              isFiltered={all.rows.length > 0 || searchText !== '' || (standing ?? schedule) !== undefined}
              isLoading={all.isLoading}
              route={route}
            />
          ) : isGroupedByShape(route) ? (
            <ShapeTable route={route} runs={found.rows} />
          ) : (
            <VirtualTable label="Workflows" kind="workflows" {...{ columns, rows, choice, keyOf }} heights={[44, 84]} />
          )
        }
      </Loaded>
      {buttons}
      {read.value?.hasMore === true ? <IncompleteListNotice /> : null}
    </section>
  );
}

function IncompleteListNotice() {
  return (
    <p className="faint">
      For runs without a Workflow object (CanvasRuns), this page shows and counts only the newest {MAX_CANVAS_RUNS}{' '}
      active, failed and succeeded runs of each namespace. Use the filter to find the others.
    </p>
  );
}

const keyOf = ({ uid }: WorkflowRow): string => uid;

interface CategoryTabsProps {
  readonly route: Route;
  readonly standing: RunCategory | undefined;
  /** Undefined while runs are loading. */
  readonly counts: Readonly<Record<RunCategory, number>> | undefined;
  /** Whether all runs could be read. Otherwise a count of zero is shown as unknown. */
  readonly isKnown: boolean;
}

function CategoryTabs({ route, standing, counts, isKnown }: CategoryTabsProps) {
  const all = counts && runCategories.reduce((sum, name) => sum + counts[name], 0);
  const tabs = [
    { name: '', word: 'All', count: all },
    ...runCategories.map((name) => ({ name, word: runCategoryLabels[name], count: counts?.[name] })),
  ];
  return (
    <nav className="chips" aria-label="States">
      {tabs.map(({ name, word, count }) => (
        <a
          key={name}
          href={hrefWithQuery(route, { show: name })}
          aria-current={(standing ?? '') === name ? 'true' : undefined}
          className={`chip chip-${name === '' ? 'all' : name}`}
        >
          {word} <span className="count">{formatCount(isKnown || count !== 0 ? count : undefined)}</span>
        </a>
      ))}
    </nav>
  );
}

function WorkflowLink(row: WorkflowRow) {
  const { namespace, name, labels } = row;
  return <RunCell {...{ namespace, name, labels }} href={pageHref('workflow', { namespace, name })} run={row} />;
}

function StatusText(row: WorkflowRow) {
  const { name, why, step } = row;
  if (why !== undefined) return why;
  return step === undefined ? <ShapeText name={name} run={row} /> : <span className="faint">{step}</span>;
}

/** A run that succeeded gets no progress bar, so that the others stand out. */
function Progress(row: WorkflowRow) {
  return (
    <>
      {row.state === 'Succeeded' ? <FailedCount {...row} /> : <ProgressBar {...row} />}
      <span className="numbers">
        {row.done.toLocaleString('en')}/{row.total.toLocaleString('en')}
      </span>
    </>
  );
}

/** A run may succeed although tasks failed, as `maxFailures` allows. */
function FailedCount({ failed }: WorkflowRow) {
  return failed === 0 ? null : <span className="tone-bad">{failed.toLocaleString('en')} failed </span>;
}

/** A schedule deletes its older Workflows, and the history still has their runs. */
function PastRunsOfSchedule({ query: { schedule, namespace = '' } }: Route) {
  if (schedule === undefined) return null;
  const href = pageHref('pastRuns', {}, { namespace, q: `schedule=${schedule}`, since: 'all' });
  return (
    <p className="faint">
      Runs whose Workflow was deleted are among <a href={href}>the past runs of this schedule</a>.
    </p>
  );
}

interface NoWorkflowsProps {
  readonly isFiltered: boolean;
  readonly isLoading: boolean;
  readonly route: Route;
}

function NoWorkflows({ isFiltered, isLoading, route }: NoWorkflowsProps) {
  if (isLoading) return <Loading what="workflows" />;
  if (isFiltered)
    return (
      <RunOfTask id={route.query['q'] ?? ''}>
        <Notice title="No workflow matches">
          <p>
            <a href={hrefWithQuery(route, { q: '', show: '', shape: '', schedule: '' })}>Show all workflows</a>
          </p>
        </Notice>
      </RunOfTask>
    );
  return (
    <Notice title="No workflows yet">
      <p>A workflow appears here as soon as it is applied.</p>
      <CopyCommand command="kubectl apply -f workflow.yaml" />
    </Notice>
  );
}
