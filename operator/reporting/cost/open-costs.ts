// Creates the in-memory trackers of pods and runs that cost accounting needs, and closes them when the operator's term
// as leader ends.
import { HeldPods } from './held-pods.ts';
import { PodTimes, type PodTimesDeps } from './pod-times.ts';
import { RunCosts, type RunCostsDeps } from './run-costs.ts';
import { UnreadGpuUse } from './unread-gpu-use.ts';

/** The state of cost accounting during one term as leader. */
export interface CostTrackers {
  readonly heldPods: HeldPods;
  readonly podTimes: PodTimes;
  readonly runCosts: RunCosts;
  readonly unreadGpuUse: UnreadGpuUse;
}

/** Tracks pods and runs until `term` aborts. */
export function openCosts(
  deps: Omit<PodTimesDeps, 'heldPods'> & Omit<RunCostsDeps, 'hasPods'>,
  term: AbortSignal,
): CostTrackers {
  const heldPods = new HeldPods(deps.nowMs);
  const podTimes = new PodTimes({ ...deps, heldPods });
  const runCosts = new RunCosts({ ...deps, hasPods: (namespace) => podTimes.in(namespace) !== undefined });
  const close = (): void => {
    podTimes.close();
    runCosts.close();
  };
  if (term.aborted) close();
  else term.addEventListener('abort', close, { once: true });
  const unreadGpuUse = new UnreadGpuUse((key) => deps.reflectors.workerPools.get(key) !== undefined);
  return { unreadGpuUse, heldPods, podTimes, runCosts };
}
