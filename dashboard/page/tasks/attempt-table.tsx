// The table of task attempts on the dashboard's Tasks page, and its columns.
import { pageHref } from '../address/routes.ts';
import { RelativeTime } from '../parts/relative-time.tsx';
import { TruncateStart } from '../parts/truncate-start.tsx';
import { StateLabel } from '../parts/state-icon.tsx';
import { VirtualTable, type Column } from '../parts/virtual-table.tsx';
import { TaskCell } from './task-cell.tsx';
import type { TaskAttempt } from './task-lists.ts';
import { RunningTime, WaitingTime } from './attempt-timing.tsx';

/** Each row links to the attempt's page, which has the traceback and the log. */
export function AttemptTable({ attempts }: { readonly attempts: readonly TaskAttempt[] }) {
  return (
    <VirtualTable
      label="Tasks"
      kind="attempts"
      columns={columns}
      rows={attempts}
      keyOf={({ metadata }) => `${metadata.namespace}/${metadata.name}`}
      heights={[44, 60]}
    />
  );
}

const columns: readonly Column<TaskAttempt>[] = [
  { key: 'state', title: 'State', cell: ({ state }) => <StateLabel state={state} /> },
  {
    key: 'name',
    title: 'Task',
    cell: ({ metadata, task }) => (
      <TaskCell task={task} namespace={metadata.namespace} href={pageHref('task', metadata)} />
    ),
  },
  { key: 'id', title: 'Id', cell: ({ taskId }) => <code className="clip faint">{taskId}</code> },
  { key: 'queue', title: 'Queue', cell: ({ queue }) => <span className="clip">{queue}</span> },
  { key: 'pod', title: 'Pod', cell: ({ pod = '' }) => <TruncateStart name={pod} /> },
  { key: 'waited', title: 'Waited', cell: (attempt) => <WaitingTime {...attempt} /> },
  { key: 'took', title: 'Ran', cell: (attempt) => <RunningTime {...attempt} /> },
  {
    key: 'started',
    title: 'When',
    cell: ({ state, startTime, endTime, dueTime }) => (
      <RelativeTime time={state === 'Scheduled' ? dueTime : (endTime ?? startTime)} />
    ),
  },
  { key: 'why', title: '', cell: ({ error }) => error && <code>{error}</code> },
];
