// The dashboard page for one failure group, which is all failures of a task with the same kind of error. It shows
// counts, the latest traceback and log, and recent attempts.
import { ResendFailedTasks } from '../actions/resend-failed-tasks.tsx';
import { pageHref, type RouteOf } from '../address/routes.ts';
import { dataPath, readJson } from '../connection/request.ts';
import { useRemote } from '../connection/use-remote.ts';
import { Loaded } from '../parts/loaded.tsx';
import { RelativeTime } from '../parts/relative-time.tsx';
import { StatRow } from '../parts/stat-row.tsx';
import { AttemptList } from '../tasks/attempt-list.tsx';
import type { TaskFailure } from '../tasks/task-lists.ts';
import { Traceback } from '../tasks/traceback.tsx';
import { formatCount } from '../text/counts.ts';
import { AttemptOutput } from '../workflow/logs/attempt-output.tsx';

/** Loads the group once and does not poll, so that a traceback does not change while the user reads it. */
export function FailurePage({ route }: { readonly route: RouteOf<'failure'> }) {
  const { namespace, name } = route.parameters;
  const path = dataPath('taskfailures', namespace, name);
  const read = useRemote(path, (signal) => readJson<TaskFailure>(path, signal));
  return (
    <Loaded read={read} what="the failure" command={`kubectl get taskfailure ${name} -n ${namespace}`}>
      {(failure) => <Failure failure={failure} reload={read.reload} />}
    </Loaded>
  );
}

function Failure({ failure, reload }: { readonly failure: TaskFailure; readonly reload: () => void }) {
  const { metadata, errorType, tracebackOf } = failure;
  const { namespace } = metadata;
  const { task, error, count, retried, firstSeenTime, lastSeenTime, firstImage, examples, traceback } = failure;
  const example = examples.find(({ taskId }) => taskId === tracebackOf) ?? examples[0];
  return (
    <section className="page page-task" aria-labelledby="title">
      <div className="title-row">
        <div>
          <p className="crumbs">
            <a href={pageHref('failures', {})}>Failures</a> / {namespace}
          </p>
          <h1 id="title">{task}</h1>
        </div>
        <button type="button" onClick={reload}>
          Look again
        </button>
      </div>
      <ErrorText error={error} example={example?.error ?? error} />
      <StatRow
        figures={[
          ['Times', formatCount(count)],
          ['Of these retried', formatCount(retried)],
          ['Last seen', <RelativeTime time={lastSeenTime} />],
          ['First seen', <RelativeTime time={firstSeenTime} />],
          ...(firstImage === undefined ? [] : [['First seen in image', firstImage] as const]),
        ]}
      />
      <ResendFailedTasks namespace={namespace} task={task} error={error} queues={examples.map(({ queue }) => queue)} />
      <Traceback namespace={namespace} traceback={traceback} />
      {example === undefined ? null : (
        <AttemptOutput
          key={example.attempt}
          namespace={namespace}
          taskId={example.taskId}
          worker={example.pod}
          state={example.state}
          shownTraceback={traceback}
          isOpen
        />
      )}
      <div className="section-head">
        <h2>Latest attempts</h2>
        <a href={pageHref('tasks', {}, { task, q: errorType })}>All recorded attempts</a>
      </div>
      <AttemptList namespace={namespace} attempts={examples} />
    </section>
  );
}

/** The figures of a group belong to its common text, which an example's text must not replace. */
function ErrorText({ error, example }: { readonly error: string; readonly example: string }) {
  return (
    <>
      <p className="why why-bad error-text">{error}</p>
      {example === error ? null : (
        <p className="error-text">These errors differ in their text. One of them: {example}</p>
      )}
    </>
  );
}
