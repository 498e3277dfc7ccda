// Finds a draining pod whose worker has lost Redis after an injected container, such as a mesh proxy, was told to stop.
import { describeCutOff } from '#core/reports/why/runs/unresponsive-worker.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import type { CauseReport } from '#core/reports/why/why.ts';
import type { Pod } from '../observed-objects.ts';
import type { UnresponsiveWorker } from './unresponsive-worker.ts';

/** `pods` are those of one pool, and `unresponsive` the workers of its connection. */
export function describeCutOffPod(
  pods: readonly Pod[],
  unresponsive: readonly UnresponsiveWorker[] = [],
): CauseReport | undefined {
  for (const { pod, node, stoppedContainer, requeueAtMs } of unresponsive)
    if (
      stoppedContainer !== undefined &&
      requeueAtMs === undefined &&
      pods.some(({ metadata }) => metadata.name === pod)
    )
      return reportCause(
        'WorkerUnresponsive',
        { pod, node },
        `has stopped reporting: ${describeCutOff(stoppedContainer)}`,
      );
  return undefined;
}
