// A banner above every page of the dashboard while no operator is running, because the status on the page is then old.
import { useEffect } from 'react';
import {
  describeMissingOperator,
  heartbeatSelector,
  presencesOf,
  type Heartbeat,
} from '#core/resources/operator-heartbeat.ts';
import { isOperatorMissing, lists } from '../connection/live-lists.ts';
import { useObservable } from '../connection/observable.ts';
import { request } from '../connection/request.ts';
import { useRemote } from '../connection/use-remote.ts';

const REFRESH_INTERVAL_MS = 10_000;

/** Operators take over each other's namespaces within seconds, so the heartbeat of one namespace stands for all. */
export function OperatorBanner() {
  const namespace = useObservable(lists).queues?.[0]?.namespace;
  const { value } = useRemote(namespace, (signal) => readNotice(namespace ?? '', signal), {
    everyMs: REFRESH_INTERVAL_MS,
  });
  useEffect(() => isOperatorMissing.set(value !== undefined), [value]);
  if (value === undefined) return null;
  return (
    <p className="lost" role="alert">
      <strong>Not up to date:</strong> {value}.
    </p>
  );
}

/** Takes the time from the response, because the browser's clock may be wrong. */
async function readNotice(namespace: string, signal: AbortSignal): Promise<string | undefined> {
  const query = new URLSearchParams({ fieldSelector: heartbeatSelector }).toString();
  const path = `k8s/apis/coordination.k8s.io/v1/namespaces/${encodeURIComponent(namespace)}/leases?${query}`;
  const response = await request(path, { signal });
  const { items } = (await response.json()) as { readonly items: readonly Heartbeat[] };
  return describeMissingOperator(presencesOf(items, Date.parse(response.headers.get('date') ?? '') || Date.now()));
}
