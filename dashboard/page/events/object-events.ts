// Reads the Kubernetes Events of an object for the dashboard, and hides the differences between the old and new fields
// for an Event's time and count.
import { readJson } from '../connection/request.ts';

/** The fields of a Kubernetes Event that the dashboard shows. */
export interface ObjectEvent {
  readonly metadata: { readonly uid: string; readonly creationTimestamp: string };
  readonly reason?: string;
  readonly message?: string;
  readonly type?: string;
  readonly count?: number | null;
  readonly lastTimestamp?: string | null;
  readonly eventTime?: string | null;
  readonly series?: { readonly count?: number; readonly lastObservedTime?: string };
}

/**
 * The Events of all objects with this name, newest first. A pool and its Deployment have the same name, so both are
 * included.
 */
export async function readEvents(
  namespace: string,
  name: string,
  signal: AbortSignal,
): Promise<readonly ObjectEvent[]> {
  const query = new URLSearchParams({ fieldSelector: `involvedObject.name=${name}`, limit: '200' });
  const path = `k8s/api/v1/namespaces/${encodeURIComponent(namespace)}/events?${query.toString()}`;
  const { items } = await readJson<{ items: readonly ObjectEvent[] }>(path, signal);
  return [...items].sort((a, b) => timeOfEvent(b).localeCompare(timeOfEvent(a)));
}

export function timeOfEvent({ series, lastTimestamp, eventTime, metadata }: ObjectEvent): string {
  return series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? metadata.creationTimestamp;
}

export function countOfEvent({ series, count }: ObjectEvent): number {
  return series?.count ?? count ?? 1;
}
