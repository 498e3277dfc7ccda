// Searches the queues for waiting tasks that match a page's filter, and shows the first few with their position and
// buttons to drop them.
import { useEffect } from 'react';
import type { QueuedTask } from '#core/queues/contents/show-queued-task.ts';
import { positionText } from '#core/queues/contents/waiting/waiting-messages.ts';
import { ActionButtons } from '../actions/action-buttons.tsx';
import { pageHref, type Query } from '../address/routes.ts';
import { readAcrossNamespaces } from '../connection/fan-out.ts';
import { useObservable } from '../connection/observable.ts';
import { dataPath, readList } from '../connection/request.ts';
import { useMayChange } from '../connection/session.ts';
import { missingFrom, reloadAll, reloadCount, useRead, type Read } from '../connection/use-remote.ts';
import { DataWarnings } from '../parts/loaded.tsx';
import { useNamespacesWithQueues } from '../tasks/task-lists.ts';
import { fieldSelectorOf } from '../tasks/task-selector.ts';
import { dropAllAction, dropOneAction } from './drop-action.ts';

const MAX_MATCHES = 5;

interface WaitingTaskSearchProps {
  readonly query: Query;
  /** Called with whether a matching task is waiting. */
  readonly onFound?: (isFound: boolean) => void;
}

/** Renders nothing if the filter has no text, task name or id, or if it can match only tasks that have started. */
export function WaitingTaskSearch({ query, onFound }: WaitingTaskSearchProps) {
  const { q = '', id: taskId, task, queue, state, pool, pod, until } = query;
  const shouldSearch = [q.trim(), taskId, task].some(Boolean) && ![state, pool, pod, until].some(Boolean);
  const listQuery = {
    fieldSelector: fieldSelectorOf({ q, taskId, task, queue }),
    limit: MAX_MATCHES + 1,
    atLeast: MAX_MATCHES + 1,
  };
  const namespaces = useNamespacesWithQueues();
  // It is part of the key, so that a dropped task does not stay on the page if the next search fails.
  const searchCount = useObservable(reloadCount);
  // A search reads entire queues, so it is repeated only when the user asks for it, or after an action.
  const read = useRead(
    shouldSearch ? namespaces && JSON.stringify([searchCount, namespaces, listQuery]) : undefined,
    (signal) =>
      readAcrossNamespaces(namespaces ?? [], (namespace) =>
        readList<QueuedTask>(dataPath('queuedtasks', namespace), signal, listQuery),
      ),
  );
  const found = read.value?.items ?? [];
  useEffect(() => onFound?.(found.length > 0), [onFound, found.length]);
  if (!shouldSearch) return null;
  return (
    <section className="waiting" aria-label="Waiting tasks">
      <p className="faint" role="status">
        {summariseMatches(read.result, found.length)}{' '}
        {read.result === undefined ? null : (
          <button type="button" onClick={reloadAll}>
            Search again
          </button>
        )}
      </p>
      <DataWarnings warnings={missingFrom(read.result)} />
      <ul>
        {found.slice(0, MAX_MATCHES).map((each, at) => (
          <Match key={`${each.metadata.uid} ${at}`} task={each} isOnly={found.length === 1} search={{ q, taskId }} />
        ))}
      </ul>
    </section>
  );
}

function summariseMatches(result: Read<unknown> | undefined, count: number): string {
  if (result === undefined) return 'Searching the queues…';
  if (count > MAX_MATCHES) return `More than ${MAX_MATCHES} matching tasks are waiting. These are the first.`;
  if (count > 0) return count === 1 ? 'This task is waiting in a queue.' : 'These tasks are waiting in a queue.';
  return result.state === 'Complete'
    ? 'No matching task is waiting in a TaskQueue.'
    : 'Not all waiting tasks could be searched.';
}

interface MatchProps {
  readonly task: QueuedTask;
  /** The only match needs no "Drop all". */
  readonly isOnly: boolean;
  readonly search: Parameters<typeof dropAllAction>[1];
}

function Match({ task: waiting, isOnly, search }: MatchProps) {
  const { metadata, queue, task, taskId } = waiting;
  const { namespace } = metadata;
  const mayDrop = useMayChange('waitingTasks', namespace);
  const actions = [
    dropOneAction(waiting),
    ...(isOnly || task === '' ? [] : [dropAllAction({ namespace, queue, task }, search)]),
  ];
  return (
    <li>
      <span>
        <strong>{task}</strong> <code>{taskId}</code> {positionText(waiting)}.{' '}
        {waiting.stray === undefined ? (
          <a href={pageHref('queue', { namespace, name: queue })}>
            Why {namespace}/{queue} waits
          </a>
        ) : (
          'That queue has no TaskQueue.'
        )}
        <code className="faint given">{[waiting.args, waiting.kwargs].join(' ')}</code>
      </span>
      {mayDrop && waiting.stray === undefined ? <ActionButtons actions={actions} /> : null}
    </li>
  );
}
