// The dashboard page for one attempt of a task: its state, timing, traceback, result and log. It polls until the
// attempt has ended.
import { useState } from 'react';
import { batchText } from '#core/tasks/attempts/show/show-attempt.ts';
import { ResendFailedTasks } from '../actions/resend-failed-tasks.tsx';
import { pageHref, type RouteOf } from '../address/routes.ts';
import { dataPath, readJson } from '../connection/request.ts';
import { useRemote } from '../connection/use-remote.ts';
import { RelativeTime } from '../parts/relative-time.tsx';
import { DetailList } from '../parts/detail-list.tsx';
import { StatRow } from '../parts/stat-row.tsx';
import { StateLabel } from '../parts/state-icon.tsx';
import { AttemptList } from '../tasks/attempt-list.tsx';
import { JobLink } from '../tasks/job-link.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { RunningTask } from '../tasks/running-task.tsx';
import { useTaskList, type TaskAttempt } from '../tasks/task-lists.ts';
import { fieldSelectorOf } from '../tasks/task-selector.ts';
import { RunningTime, WaitingTime } from '../tasks/attempt-timing.tsx';
import { Traceback } from '../tasks/traceback.tsx';
import { stateStyleOf } from '../text/state-styles.ts';
import { WaitingTaskSearch } from '../waiting/waiting-task-search.tsx';
import { AttemptOutput } from '../workflow/logs/attempt-output.tsx';
import { RunLink } from '../parts/run-link.tsx';

const REFRESH_MS = 3_000;

export function TaskPage({ route }: { readonly route: RouteOf<'task'> }) {
  const { namespace, name } = route.parameters;
  const path = dataPath('taskattempts', namespace, name);
  const [endedPath, setEndedPath] = useState<string>();
  const read = useRemote(path, (signal) => readJson<TaskAttempt>(path, signal), {
    everyMs: endedPath === path ? undefined : REFRESH_MS,
  });
  if (read.value?.endTime !== undefined && endedPath !== path) setEndedPath(path);
  return (
    <Loaded read={read} what="the task" command={`kubectl get taskattempt ${name} -n ${namespace}`}>
      {(attempt) => <Attempt attempt={attempt} />}
    </Loaded>
  );
}

function Attempt({ attempt }: { readonly attempt: TaskAttempt }) {
  const { metadata, task, taskId, state, error, traceback, tracebackOf, pod, queue } = attempt;
  const { namespace, name } = metadata;
  return (
    <section className="page page-task" aria-labelledby="title">
      <p className="crumbs">
        <a href={pageHref('tasks', {})}>Tasks</a> / {namespace}
      </p>
      <h1 id="title">{task}</h1>
      <p className="run-facts">
        <StateLabel state={state} /> <code>{taskId}</code>
      </p>
      {error === undefined ? null : (
        <p className={`why error-text why-${stateStyleOf(state).tone === 'bad' ? 'bad' : 'held'}`}>{error}</p>
      )}
      {attempt.workflow === undefined ? <JobLink key={state} id={taskId} namespace={namespace} /> : null}
      <AttemptFacts attempt={attempt} />
      <AttemptActions key={`steering ${name}`} attempt={attempt} />
      <Traceback namespace={namespace} traceback={traceback} of={tracebackOf} />
      {pod === undefined ? null : (
        <AttemptOutput
          key={name}
          {...{ namespace, taskId, queue, state }}
          worker={pod}
          about={{ workflow: attempt.workflow, from: attempt.startTime, to: attempt.endTime }}
          shownTraceback={traceback}
          isOpen
        />
      )}
      <OtherAttempts attempt={attempt} />
    </section>
  );
}

/** The actions that apply to the task in its state, and its arguments if its message still exists. */
function AttemptActions({ attempt }: { readonly attempt: TaskAttempt }) {
  const { metadata, state, taskId, queue } = attempt;
  if (state === 'Running') return <RunningTask attempt={attempt} />;
  if (state === 'Scheduled') return <WaitingTaskSearch query={{ id: taskId, queue }} />;
  return state === 'Failed' ? (
    <ResendFailedTasks namespace={metadata.namespace} taskId={taskId} queues={[queue]} />
  ) : null;
}

function AttemptFacts({ attempt }: { readonly attempt: TaskAttempt }) {
  const { metadata, task, queue, pod, pool, image, workflow, retries, startTime, endTime, dueTime } = attempt;
  const { namespace } = metadata;
  const link = (page: 'queue' | 'pool' | 'task', name: string | undefined) =>
    name === undefined ? undefined : <a href={pageHref(page, { namespace, name })}>{name}</a>;
  const times = Object.entries({ Began: startTime, Ended: endTime, Due: dueTime });
  return (
    <>
      <StatRow
        figures={[
          ['Waited', <WaitingTime {...attempt} />],
          ['Ran', <RunningTime {...attempt} />],
          ...times.flatMap(([title, time]) =>
            time === undefined ? [] : [[title, <RelativeTime time={time} />] as const],
          ),
          ['Attempt', retries + 1],
          ...(attempt.batch === undefined ? [] : [['Calls in its batch', batchText(attempt)] as const]),
        ]}
      />
      <DetailList
        facts={[
          ['Merged into', link('task', attempt.mergedInto)],
          ['Workflow', workflow && <RunLink namespace={metadata.namespace} name={workflow} />],
          ['Queue', link('queue', queue)],
          ['Pool', link('pool', pool)],
          ['Pod', pod === undefined ? undefined : <a href={pageHref('tasks', {}, { pod })}>{pod}</a>],
          ['Image', image],
          ['Statistics', <a href={pageHref('taskName', { namespace, task })}>Statistics of this task</a>],
        ]}
      />
    </>
  );
}

function OtherAttempts({ attempt: { metadata, taskId, state } }: { readonly attempt: TaskAttempt }) {
  const { value } = useTaskList('taskattempts', {
    namespace: metadata.namespace,
    selector: fieldSelectorOf({ taskId }),
    everyMs: state === 'Retried' || state === 'Failed' ? 3 * REFRESH_MS : undefined,
  });
  const others = value?.items.filter((other) => other.metadata.name !== metadata.name) ?? [];
  if (others.length === 0) return null;
  return (
    <>
      <h2>Its other attempts</h2>
      <AttemptList
        namespace={metadata.namespace}
        attempts={others.map((other) => ({ ...other, attempt: other.metadata.name }))}
      />
    </>
  );
}
