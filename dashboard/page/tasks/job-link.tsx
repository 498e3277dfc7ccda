import { useState, type ReactNode } from 'react';
import type { CeleryJob } from '#core/tasks/attempts/jobs/show-job.ts';
import { pageHref } from '../address/routes.ts';
import { findInNamespaces } from '../connection/fan-out.ts';
import { useNamespaces } from '../connection/namespace.ts';
import { dataPath, readJson } from '../connection/request.ts';
import { outageOf, useRead } from '../connection/use-remote.ts';
import { stateStyleOf } from '../text/state-styles.ts';
import { DataWarnings } from '../parts/loaded.tsx';
import { RunOfTask } from './run-of-task.tsx';

const REFRESH_MS = 5_000;

interface JobLinkProps {
  readonly id: string;
  /** By default, the namespaces that the dashboard shows are searched, because an id does not identify one. */
  readonly namespace?: string;
  /** Shown if the id belongs to no job or run. */
  readonly children?: ReactNode;
}

/** Links to the job that has a task or a group with this id, or else to its run. */
export function JobLink({ id, namespace, children }: JobLinkProps) {
  const shown = useNamespaces();
  const namespaces = namespace === undefined ? shown : [namespace];
  const [isLive, setLive] = useState(false);
  const { value: job, result } = useRead(
    `job ${namespaces.join(',')} ${id}`,
    (signal) => findInNamespaces(namespaces, (each) => readJson<CeleryJob>(dataPath('celeryjobs', each, id), signal)),
    { everyMs: isLive ? REFRESH_MS : undefined },
  );
  if (isLive !== (job !== undefined && job.state !== 'Succeeded')) setLive(!isLive);
  if (result === undefined) return null;
  if (job === undefined)
    return (
      <RunOfTask id={id} namespace={namespace}>
        <DataWarnings warnings={outageOf(result)} />
        {children}
      </RunOfTask>
    );
  return (
    <p className={`why why-${stateStyleOf(job.state).tone === 'bad' ? 'bad' : 'held'}`}>
      This id belongs to a job: {job.message}.{' '}
      <a href={pageHref('job', { namespace: job.metadata.namespace, id })}>Show the job</a>
    </p>
  );
}
