// Finds the TaskQueues that can take part in worker-driven runs: those whose workers can send a canvas's next step
// themselves, and that use no option which only the engine implements.
import { defined } from '#core/base/defined.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { WorkerDrivenQueue } from '#core/runs/worker-driven/direct-rule.ts';
import { queuesWithOwnResults } from '../observed/app-result-backend.ts';
import { dependsOnOrder } from '../observed/canvas-bursts.ts';
import { appOf } from '../observed/pool-apps.ts';
import type { Reflectors } from '../observed/reflectors.ts';
import { isLive } from '../observed/task-queues.ts';

/** Keyed by the names of the TaskQueues. `pools` are all WorkerPools of their namespace. */
export function workerDrivenQueuesOf(
  queues: readonly TaskQueue[],
  pools: readonly WorkerPool[],
): ReadonlyMap<string, WorkerDrivenQueue> {
  const served = new Set(pools.flatMap(({ spec }) => spec.queues));
  const needEngine = new Set(pools.filter(needsEngine).flatMap(({ spec }) => spec.queues));
  const withOwnResults = queuesWithOwnResults(pools);
  const driven = queues.filter(({ metadata: { name }, spec }) => {
    const hasEngineOptions = (spec.canvases ?? spec.retry ?? spec.largeValues) !== undefined;
    return served.has(name) && !needEngine.has(name) && !hasEngineOptions;
  });
  return new Map(
    driven.filter(isLive).map(({ metadata: { name } }) => {
      const app = commonApp(pools.filter(({ spec }) => spec.queues.includes(name)));
      return [name, defined({ hasOwnResults: withOwnResults.has(name) || undefined, app })];
    }),
  );
}

function commonApp(pools: readonly WorkerPool[]): string | undefined {
  const [first, ...others] = pools.map((pool) => (pool.spec.runtime === 'TypeScript' ? undefined : appOf(pool)));
  return others.every((app) => app === first) ? first : undefined;
}

/**
 * A message that is acknowledged early is lost with its worker, and `startAhead` needs the engine's forecast. The status of
 * an earlier generation may be about another image.
 */
function needsEngine({ metadata, spec, status }: WorkerPool): boolean {
  const continues = status?.continuesCanvases === true && status.observedGeneration === metadata.generation;
  return !continues || spec.acks === 'Early' || spec.autoscaling?.startAhead !== undefined;
}

/** Whether clients may start the canvases of this queue themselves. Those overtake the canvases that wait in it. */
export function allowsDirectSending(queue: TaskQueue, reflectors: Pick<Reflectors, 'taskQueues'>): boolean {
  const mayOvertake = queue.spec.canvases?.workflowAfter !== undefined || !dependsOnOrder(queue, reflectors);
  return queue.spec.paused !== true && allowsWorkerDriver(queue) && mayOvertake;
}

/** Whether workers may drive the canvases that are sent to this queue. Only the engine can enforce `maxRunning`. */
export function allowsWorkerDriver({ spec: { canvases } }: TaskQueue): boolean {
  return canvases !== undefined && canvases.driver !== 'Operator' && canvases.maxRunning === undefined;
}
