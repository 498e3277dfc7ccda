// The Tasks tab of a run's page: a list of all its tasks, failed ones first, which can be filtered by state and by
// step.
import { useState } from 'react';
import { hrefWithQuery, type RouteOf } from '../../address/routes.ts';
import { Loaded } from '../../parts/loaded.tsx';
import { Notice } from '../../parts/notice.tsx';
import { StateLabel } from '../../parts/state-icon.tsx';
import { VirtualTable, type Column } from '../../parts/virtual-table.tsx';
import { stateStyleOf } from '../../text/state-styles.ts';
import type { RunTask } from './run-task.ts';
import { statesByFilter, useRunTasks } from './run-tasks.ts';
import { DurationCell } from './task-times.tsx';
import { formatItemIndex } from './item-index.ts';
import { TaskName } from '../../parts/task-name.tsx';
import { StepPosition } from '../step-position.tsx';

interface TasksViewProps {
  readonly route: RouteOf<'workflow'>;
  readonly isOver: boolean;
}

const INITIAL_LIMIT = 500;
const LIMIT_INCREMENT = 10_000;
const REFRESH_MS = 5_000;

/** Polling stops when the run's data is final, or when the user has loaded more than the initial number of tasks. */
export function TasksView({ route, isOver }: TasksViewProps) {
  const { namespace, name: workflow } = route.parameters;
  const { state, path } = route.query;
  const [limit, setLimit] = useState(INITIAL_LIMIT);
  const shouldPoll = !isOver && limit === INITIAL_LIMIT;
  const taskQuery = { namespace, workflow, state, path, isFailedFirst: true, limit };
  const read = useRunTasks(taskQuery, shouldPoll ? REFRESH_MS : undefined);
  const command = `kubectl get workflowtasks -l workflow=${workflow} -n ${namespace}`;
  return (
    <>
      <StateChips route={route} />
      <Loaded read={read} what="tasks" command={command}>
        {({ items }) =>
          items.length === 0 ? (
            <Notice title="No such task" />
          ) : (
            <div className="task-list">
              <VirtualTable
                label="Tasks"
                kind="tasks"
                columns={columnsWith(route)}
                rows={items}
                keyOf={({ metadata }) => metadata.name}
                heights={[38, 72]}
              />
            </div>
          )
        }
      </Loaded>
      {read.value !== undefined && read.value.cutShort.length > 0 ? (
        <button
          type="button"
          className="more"
          onClick={() => {
            setLimit(limit + LIMIT_INCREMENT);
          }}
        >
          Load more than these {read.value.items.length.toLocaleString('en')}
        </button>
      ) : null}
    </>
  );
}

function StateChips({ route }: { readonly route: RouteOf<'workflow'> }) {
  const { state, path } = route.query;
  return (
    <nav className="chips" aria-label="States of tasks">
      {['', ...statesByFilter.keys()].map((each) => (
        <a
          key={each}
          className="chip"
          href={hrefWithQuery(route, { state: each })}
          aria-current={(state ?? '') === each ? 'true' : undefined}
        >
          {each === '' ? 'All' : stateStyleOf(each).word}
        </a>
      ))}
      {path === undefined ? null : (
        <a className="chip" aria-current="true" href={hrefWithQuery(route, { path: '' })}>
          <StepPosition path={path} /> <span aria-label="Show all steps">×</span>
        </a>
      )}
    </nav>
  );
}

const columnsWith = (route: RouteOf<'workflow'>): readonly Column<RunTask>[] => [
  { key: 'state', title: 'State', cell: ({ state }) => <StateLabel state={state} /> },
  {
    key: 'name',
    title: 'Task',
    cell: ({ metadata, name, task, member, itemPath }) => (
      <a className="row-link task-link" href={hrefWithQuery(route, { task: metadata.name, step: '' })}>
        <TaskName task={name ?? task} />
        {member === undefined ? null : <span className="faint"> {formatItemIndex(member, itemPath)}</span>}
      </a>
    ),
  },
  {
    key: 'path',
    title: 'Path',
    cell: ({ path }) => (
      <span className="faint">
        <StepPosition path={path} />
      </span>
    ),
  },
  { key: 'why', title: 'Error', cell: errorOf },
  { key: 'waited', title: 'Waited', cell: (task) => <DurationCell task={task} part="waitedMs" /> },
  { key: 'took', title: 'Ran', cell: (task) => <DurationCell task={task} part="ranMs" /> },
];

function errorOf({ errorType, errorMessage }: RunTask): string {
  return [errorType, errorMessage].filter((text) => text !== undefined).join(': ');
}
