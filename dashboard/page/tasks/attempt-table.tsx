// The table of task attempts on the dashboard's Tasks page, and its columns.
import { addressOf } from '../address/routes.ts';
import { Ago } from '../parts/ago.tsx';
import { EndKept } from '../parts/end-kept.tsx';
import { StateWord } from '../parts/state-mark.tsx';
import { VirtualTable, type Column } from '../parts/virtual-table.tsx';
import { TaskCell } from './task-cell.tsx';
import type { TaskAttempt } from './task-lists.ts';
import { RanFor, Waited } from './task-times.tsx';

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
  { key: 'state', title: 'State', cell: ({ state }) => <StateWord state={state} /> },
  {
    key: 'name',
    title: 'Task',
    cell: ({ metadata, task }) => (
      <TaskCell task={task} namespace={metadata.namespace} href={addressOf('task', metadata)} />
    ),
  },
  { key: 'id', title: 'Id', cell: ({ taskId }) => <code className="clip faint">{taskId}</code> },
  { key: 'queue', title: 'Queue', cell: ({ queue }) => <span className="clip">{queue}</span> },
  { key: 'pod', title: 'Pod', cell: ({ pod = '' }) => <EndKept name={pod} /> },
  { key: 'waited', title: 'Waited', cell: (attempt) => <Waited {...attempt} /> },
  { key: 'took', title: 'Ran', cell: (attempt) => <RanFor {...attempt} /> },
  {
    key: 'started',
    title: 'When',
    cell: ({ state, startTime, endTime, dueTime }) => (
      <Ago time={state === 'Scheduled' ? dueTime : (endTime ?? startTime)} />
    ),
  },
  { key: 'why', title: '', cell: ({ error }) => error && <code>{error}</code> },
];
