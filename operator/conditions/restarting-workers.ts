// Notes in the `Ready` condition of a WorkerPool that a worker keeps exiting. Such a pod is ready most of the time, so
// it is no crash loop for Kubernetes, but its pool falls behind as if it were too small.
import { reportCause } from '#core/reports/why/status-causes.ts';
import { pluralize } from '#core/reports/why/why.ts';
import type { Verdict } from './condition-list.ts';
import type { PodFacts } from './pod-facts.ts';

/** The kubelet too forgets the restarts of a container that has run for this long. */
const stableAfterMs = 600_000;

/** Until when the pod counts as restarting. Undefined unless its previous worker has also ended soon. */
export function restartingUntilMs({ restarts, lastRunMs = Infinity, readySinceMs }: PodFacts): number | undefined {
  return restarts > 1 && lastRunMs < stableAfterMs && readySinceMs !== undefined
    ? readySinceMs + stableAfterMs
    : undefined;
}

export function withRestarts(ready: Verdict, pods: readonly PodFacts[], nowMs: number): Verdict {
  // A lack of memory has its own diagnosis, which names the task.
  const pod = pods.find((each) => (restartingUntilMs(each) ?? 0) > nowMs && each.lastEnd?.reason !== 'OOMKilled');
  if (pod?.lastEnd === undefined || ready.status !== 'True') return ready;
  const detail = `${pluralize(pod.restarts, 'restart')}, the last after exit code ${pod.lastEnd.exitCode}`;
  const { message, causes } = reportCause('WorkerRestarts', { pod: pod.name, detail });
  return { ...ready, message: `${ready.message}; ${message}`, causes: [...(ready.causes ?? []), ...causes] };
}
