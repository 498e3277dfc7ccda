// The dashboard's "Find a task" page. It looks up a Celery task id among the waiting tasks and in the result stores, so
// it also finds tasks that ran outside a pool.
import { useContext, useState, type ReactNode, type SyntheticEvent } from 'react';
import type { TaskResultFields } from '#core/resources/queue-contents/task-result.ts';
import { whyFinalResultIsGone } from '#core/runs/workflow/retention/final-results.ts';
import { pageHref, hrefWithQuery, type Route } from '../address/routes.ts';
import { findInNamespaces } from '../connection/fan-out.ts';
import { useNamespaces } from '../connection/namespace.ts';
import { dataPath, readJson } from '../connection/request.ts';
import { SessionContext } from '../connection/session.ts';
import { useRead, type Read } from '../connection/use-remote.ts';
import { Loaded } from '../parts/loaded.tsx';
import { RelativeTime } from '../parts/relative-time.tsx';
import { DetailList } from '../parts/detail-list.tsx';
import { None, Notice } from '../parts/notice.tsx';
import { JobLink } from '../tasks/job-link.tsx';
import { resultCommand } from '../text/task-commands.ts';
import { WaitingTaskSearch } from '../waiting/waiting-task-search.tsx';
import { AttemptOutput } from '../workflow/logs/attempt-output.tsx';
import { RunLink } from '../parts/run-link.tsx';

interface FoundResult {
  readonly namespace: string;
  readonly result: TaskResultFields;
}

export function FindTaskPage({ route }: { readonly route: Route }) {
  const id = route.query['id'] ?? '';
  const [text, setText] = useState(id);
  const [searchCount, setSearchCount] = useState(0);
  const search = (event: SyntheticEvent): void => {
    event.preventDefault();
    // Searching for the same id does not change the URL, so force a reload: the task may have progressed.
    if (text.trim() === id) setSearchCount(searchCount + 1);
    if (text.trim() !== '') location.hash = hrefWithQuery(route, { id: text.trim() });
  };
  return (
    <section className="page" aria-labelledby="title">
      <h1 id="title">Find a task</h1>
      <p className="faint">Enter a task id from a Celery client, a log or a workflow.</p>
      <form className="find" onSubmit={search}>
        <input
          aria-label="Task id"
          placeholder="6d46c8f4-de41-8000-8000-080000000000"
          autoComplete="off"
          spellCheck={false}
          value={text}
          onChange={(event) => {
            setText(event.target.value);
          }}
        />
        <button type="submit" className="main">
          Find
        </button>
      </form>
      {id === '' ? null : <WaitingTaskSearch key={searchCount} query={{ id }} />}
      {id === '' ? null : <JobLink key={`job ${searchCount}`} id={id} />}
      {id === '' ? null : <FoundTask id={id} version={searchCount} />}
    </section>
  );
}

function FoundTask({ id, version }: { readonly id: string; readonly version: number }) {
  const { namespaces } = useContext(SessionContext);
  const read = useRead(`task ${id}`, (signal) => findResult(id, namespaces, signal), { version });
  const gone = (
    <Notice title="No result backend has this task id">
      <p>The task has not started, or its result has expired. For Workflows, {whyFinalResultIsGone}.</p>
    </Notice>
  );
  return (
    <Loaded read={read} what="the task" command={resultCommand('NAMESPACE', id)} instead={{ Missing: gone }}>
      {(found) => <StoredResult id={id} {...found} />}
    </Loaded>
  );
}

/**
 * Shows the stored result of a task, or `children` if there is none. A task that no pool started can still have a
 * result, such as the body of a failed chord.
 */
export function StoredResultOrFallback({ id, children }: { readonly id: string; readonly children: ReactNode }) {
  const { namespaces } = useContext(SessionContext);
  const shown = useNamespaces();
  const read = useRead(`task ${id}`, (signal) => findResult(id, namespaces, signal));
  return (
    <Loaded read={read} what="the stored results" isSection instead={{ Missing: children, Denied: children }}>
      {(found) => (
        <>
          <JobLink id={id} namespace={found.namespace} />
          {shown.includes(found.namespace) ? (
            <None>No attempt of this task is recorded, but it has a stored result.</None>
          ) : (
            <p className="faint">This task is in the namespace {found.namespace}, which is not selected.</p>
          )}
          <StoredResult id={id} {...found} />
        </>
      )}
    </Loaded>
  );
}

function StoredResult({ id, namespace, result }: FoundResult & { readonly id: string }) {
  const { workflow, worker, state, doneTime, expirationTime, error } = result;
  return (
    <article className="failure">
      <h2>{error ?? state}</h2>
      <DetailList
        facts={[
          ['Namespace', namespace],
          ['State', state],
          ['Workflow', workflow === undefined ? undefined : <RunLink namespace={namespace} name={workflow} />],
          ['Worker', worker],
          ['Attempts', <a href={pageHref('tasks', {}, { namespace, q: id })}>In the list of tasks</a>],
          ['Ended', doneTime === undefined ? undefined : <RelativeTime time={doneTime} />],
          ['Result expires', expirationTime === undefined ? undefined : <RelativeTime time={expirationTime} />],
        ]}
      />
      <AttemptOutput key={state} namespace={namespace} taskId={id} worker={worker} isOpen />
    </article>
  );
}

/** Queries every namespace, because a task id does not identify one. */
function findResult(id: string, namespaces: readonly string[], signal: AbortSignal): Promise<Read<FoundResult>> {
  return findInNamespaces(namespaces, async (namespace) => ({
    namespace,
    result: await readJson<TaskResultFields>(dataPath('taskresults', namespace, id), signal),
  }));
}
