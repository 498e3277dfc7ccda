// Searches the queues for waiting tasks that match a page's filter, and shows the first few with their position and
// buttons to drop them.
import { useContext, useState } from 'react';
import type { QueuedTask } from '#core/queue-contents/show-queued-task.ts';
import { positionText } from '#core/queue-contents/waiting/waiting-messages.ts';
import { ActionButtons } from '../actions/action-buttons.tsx';
import { pageHref, type Query } from '../address/routes.ts';
import { mapSettled } from '../connection/fan-out.ts';
import { asProblem } from '../connection/problem.ts';
import { mayChangeIn, SessionContext } from '../connection/session.ts';
import { useRemote } from '../connection/use-remote.ts';
import { DataWarnings } from '../tasks/list-state.tsx';
import { useNamespacesWithQueues } from '../tasks/task-lists.ts';
import { fieldSelectorOf } from '../tasks/task-selector.ts';
import { dropAction, describeDropResult } from './drop-action.ts';
import { waitingPages } from './waiting-pages.ts';

const MAX_MATCHES = 5;

interface Matches {
  readonly items: readonly QueuedTask[];
  readonly warnings: readonly string[];
}

/** Renders nothing if the filter has no text, task name or id, or if it can match only tasks that have started. */
export function WaitingTaskSearch({ query }: { readonly query: Query }) {
  const { q = '', id: taskId, task, queue, state, pool, pod, until } = query;
  const shouldSearch = [q.trim(), taskId, task].some(Boolean) && ![state, pool, pod, until].some(Boolean);
  const selector = fieldSelectorOf({ q, taskId, task, queue });
  return shouldSearch ? <SearchResults key={selector} selector={selector} /> : null;
}

function SearchResults({ selector }: { readonly selector: string }) {
  const namespaces = useNamespacesWithQueues();
  const [statusMessage, setStatusMessage] = useState<string>();
  const [searchCount, setSearchCount] = useState(0);
  // A search reads entire queues, so it is repeated only when the user asks for it.
  const { value } = useRemote(namespaces && `${searchCount} ${namespaces.join(' ')}`, (signal) =>
    searchAll(namespaces ?? [], selector, signal),
  );
  const searchAgain = (message?: string): void => {
    setStatusMessage(message);
    setSearchCount(searchCount + 1);
  };
  return (
    <section className="waiting" aria-label="Waiting tasks">
      <p className="faint" role="status">
        {statusMessage} {value === undefined ? 'Searching the queues…' : summariseMatches(value)}{' '}
        {value === undefined ? null : (
          <button type="button" onClick={() => searchAgain()}>
            Search again
          </button>
        )}
      </p>
      <DataWarnings warnings={value?.warnings ?? []} />
      <ul>
        {value?.items.slice(0, MAX_MATCHES).map((task, at) => (
          <Match
            key={`${task.metadata.uid} ${at}`}
            task={task}
            dropped={(count) => searchAgain(describeDropResult(count))}
          />
        ))}
      </ul>
    </section>
  );
}

function summariseMatches({ items, warnings }: Matches): string {
  if (items.length > MAX_MATCHES) return `More than ${MAX_MATCHES} matching tasks are waiting. These are the first.`;
  if (items.length > 0)
    return items.length === 1 ? 'This task is waiting in a queue.' : 'These tasks are waiting in a queue.';
  return warnings.length === 0
    ? 'No matching task is waiting in a TaskQueue.'
    : 'Not all waiting tasks could be searched.';
}

function Match({ task: waiting, dropped }: { readonly task: QueuedTask; readonly dropped: (count: number) => void }) {
  const { metadata, queue, task, taskId } = waiting;
  const { namespace } = metadata;
  const mayDrop = mayChangeIn(useContext(SessionContext), 'waitingTasks', namespace);
  const actions = [{ taskId }, {}].map((one) => dropAction({ namespace, queue, task, ...one }, dropped));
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

async function searchAll(namespaces: readonly string[], selector: string, signal: AbortSignal): Promise<Matches> {
  const [items, warnings]: [QueuedTask[], string[]] = [[], []];
  await mapSettled(namespaces, async (namespace) => {
    const where = namespaces.length > 1 ? `${namespace}: ` : '';
    try {
      for await (const page of waitingPages({ namespace, selector, limit: MAX_MATCHES + 1 }, { signal })) {
        warnings.push(...page.warnings.map((warning) => where + warning));
        if (items.push(...page.items) > MAX_MATCHES) break;
      }
    } catch (error) {
      warnings.push(where + asProblem(error).message);
    }
  });
  return { items, warnings: [...new Set(warnings)] };
}
