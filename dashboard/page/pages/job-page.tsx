// The dashboard's page for a job: the native canvas that a task id belongs to, as a graph with the log of each step.
import { useMemo } from 'react';
import { jobGraphOf } from '#core/tasks/attempts/jobs/job-graph.ts';
import type { CeleryJob } from '#core/tasks/attempts/jobs/show-job.ts';
import { secondsText } from '#core/tasks/attempts/show/task-object.ts';
import { defined } from '#core/base/defined.ts';
import type { JobElement } from '#core/resources/queue-contents/celery-job.ts';
import { hrefWithQuery, pageHref, type RouteOf } from '../address/routes.ts';
import { dataPath, readJson } from '../connection/request.ts';
import { useRemote } from '../connection/use-remote.ts';
import { DetailList } from '../parts/detail-list.tsx';
import { RelativeTime } from '../parts/relative-time.tsx';
import { StateLabel } from '../parts/state-icon.tsx';
import { DataWarnings, Loaded } from '../parts/loaded.tsx';
import { formatProgress } from '../text/counts.ts';
import { stateStyleOf } from '../text/state-styles.ts';
import type { ElementStatus } from '../workflow/graph/element-statuses.ts';
import { Graph } from '../workflow/graph/graph.tsx';
import { AttemptOutput } from '../workflow/logs/attempt-output.tsx';
import { SidePanel } from '../workflow/side-panel.tsx';

/** Each request reads the task history and the waiting messages of the namespace. */
const REFRESH_MS = 5_000;

export function JobPage({ route }: { readonly route: RouteOf<'job'> }) {
  const { namespace, id } = route.parameters;
  const path = dataPath('celeryjobs', namespace, id);
  const read = useRemote(path, (signal) => readJson<CeleryJob>(path, signal), {
    everyMs: REFRESH_MS,
  });
  return (
    <Loaded read={read} what="the job" command={`kubectl arpeggio tree ${id} -n ${namespace}`}>
      {(job) => <Job route={route} job={job} />}
    </Loaded>
  );
}

function Job({ route, job }: { readonly route: RouteOf<'job'>; readonly job: CeleryJob }) {
  const { namespace, id } = route.parameters;
  const { state, message, counts, gaps } = job;
  return (
    <section className="page page-job" aria-labelledby="title">
      <p className="crumbs">
        <a href={pageHref('tasks', {})}>Tasks</a> / {namespace}
      </p>
      <h1 id="title">Job</h1>
      <p className="run-facts">
        <StateLabel state={state} /> <span>{formatProgress(counts)}</span> <code>{id}</code>
      </p>
      {state === 'Succeeded' ? null : (
        <p className={`why why-${stateStyleOf(state).tone === 'bad' ? 'bad' : 'held'}`}>{message}</p>
      )}
      <DataWarnings warnings={gaps} />
      <JobGraph route={route} job={job} />
    </section>
  );
}

function JobGraph({ route, job }: { readonly route: RouteOf<'job'>; readonly job: CeleryJob }) {
  const { root, elements } = useMemo(() => jobGraphOf(job), [job]);
  const standings = useMemo(() => new Map([...elements].map(([path, each]) => [path, statusOf(each)])), [elements]);
  const { step } = route.query;
  const chosen = step === undefined ? undefined : elements.get(step);
  const hrefOf = (path: string): string => hrefWithQuery(route, { step: path });
  return (
    <div className={chosen === undefined ? undefined : 'canvas-split'}>
      <section className="graph" aria-label="Graph">
        <Graph element={root} standings={standings} chosen={step} hrefOf={hrefOf} membersHref={hrefOf} />
      </section>
      {chosen === undefined ? null : (
        <SidePanel key={step} title={chosen.task || 'Replacement'} closeHref={hrefOf('')}>
          <StepDetails namespace={job.metadata.namespace} step={chosen} />
        </SidePanel>
      )}
    </div>
  );
}

function statusOf({ state, counts, retries, runSeconds }: JobElement): ElementStatus {
  const details = defined({
    attempt: retries,
    progress: runSeconds === undefined ? undefined : `(${secondsText(runSeconds) ?? ''})`,
  });
  return counts === undefined ? { state, row: { id: 0, path: '', state: 'Waiting', ...details } } : { state, counts };
}

function StepDetails({ namespace, step }: { readonly namespace: string; readonly step: JobElement }) {
  const { state, taskId, attempt, queue, pod, startTime, runSeconds, error } = step;
  return (
    <>
      <StateLabel state={state} />
      <DetailList
        facts={[
          ['Error', error],
          ['Queue', queue],
          ['Pod', pod],
          ['Began', startTime && <RelativeTime time={startTime} />],
          ['Ran', secondsText(runSeconds)],
          [
            'Task id',
            attempt === undefined ? taskId : <a href={pageHref('task', { namespace, name: attempt })}>{taskId}</a>,
          ],
        ]}
      />
      {pod === undefined ? null : (
        <AttemptOutput
          key={attempt}
          {...{ namespace, taskId, queue, state }}
          worker={pod}
          about={{ from: startTime }}
          isOpen
        />
      )}
    </>
  );
}
