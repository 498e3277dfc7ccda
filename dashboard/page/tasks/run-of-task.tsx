import type { ReactNode } from 'react';
import type { RunLookupFields } from '#core/resources/queue-contents/run-lookup.ts';
import { pageHref } from '../address/routes.ts';
import { findInNamespaces } from '../connection/fan-out.ts';
import { dataPath, readJson } from '../connection/request.ts';
import { useDebounced } from '../connection/use-debounced.ts';
import { outageOf, useRead } from '../connection/use-remote.ts';
import { DataWarnings } from '../parts/loaded.tsx';
import { useNamespacesWithQueues } from './task-lists.ts';

interface RunOfTaskProps {
  readonly id: string;
  /** By default, the namespaces that the dashboard shows are searched, because an id does not identify one. */
  readonly namespace?: string | undefined;
  /** Shown unless the id belongs to a run. */
  readonly children?: ReactNode;
}

/** Links to the run that has a task with this id, or that a client sent under it. */
export function RunOfTask({ id: typed, namespace, children }: RunOfTaskProps) {
  const id = useDebounced(typed.trim());
  const shown = useNamespacesWithQueues() ?? [];
  const namespaces = namespace === undefined ? shown : [namespace];
  const key = id === '' || namespaces.length === 0 ? undefined : `run of ${namespaces.join(',')} ${id}`;
  const { value, result } = useRead(key, (signal) =>
    findInNamespaces(namespaces, (each) => readJson<RunLookup>(dataPath('runlookups', each, id), signal)),
  );
  if (key !== undefined && result === undefined) return null;
  if (value === undefined)
    return (
      <>
        <DataWarnings warnings={outageOf(result)} />
        {children}
      </>
    );
  const { run: name, metadata } = value;
  const href = pageHref(name.includes(':') ? 'pastRun' : 'workflow', { namespace: metadata.namespace, name });
  return (
    <p className="why why-held">
      This id belongs to the run {name} in {metadata.namespace}. <a href={href}>Show the run</a>
    </p>
  );
}

type RunLookup = RunLookupFields & { readonly metadata: { readonly namespace: string } };
