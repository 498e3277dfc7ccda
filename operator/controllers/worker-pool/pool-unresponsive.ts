// Corrects the observation of a WorkerPool for its unresponsive pods, so that the pool adds pods for the tasks that
// those cannot take.
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { sumDemand } from '#core/pools/scaling/demand.ts';
import { describeUnresponsivePods, type UnresponsivePod } from '../../conditions/unresponsive-pods.ts';
import type { UnresponsivePods } from '../../observed/workers/unresponsive-pods.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { PoolObservation } from './pool-observation.ts';

interface Context extends Pick<ControllerDeps, 'redisServers'> {
  readonly pool: WorkerPool;
  readonly tracker: UnresponsivePods;
  readonly nowMs: number;
}

export function withUnresponsivePods(
  seen: PoolObservation,
  { pool, tracker, redisServers, nowMs }: Context,
): PoolObservation {
  const { connection: state, workers, leases = [] } = seen;
  const connection = state?.state === 'Ready' && state.refusal === undefined ? state.connection : undefined;
  // At `maxclients`, further pods would only compete for connections.
  if (connection === undefined || workers === undefined || isAtClientLimit(redisServers.get(connection.ref))) {
    tracker.interrupt();
    return seen;
  }
  const unresponsive = describeUnresponsivePods(tracker.observe(workers, leases, nowMs), connection.settings);
  if (unresponsive === undefined) return seen;
  const names = new Set(unresponsive.pods.map(({ name }) => name));
  return {
    ...seen,
    ...withoutCapacityOf(unresponsive.pods, seen, pool.spec.concurrency),
    unresponsive,
    pods: seen.pods.filter(({ name }) => !names.has(name)),
    workers: workers.map((worker) =>
      names.has(worker.object.metadata.name) ? { ...worker, isFailing: true } : worker,
    ),
  };
}

function isAtClientLimit(servers: readonly { readonly refusesClients: boolean }[] = []): boolean {
  return servers.some(({ refusesClients }) => refusesClients);
}

/** Counts all slots of the pods as closed, instead of their tasks. Only while there is other work, as for an ejection. */
export function withoutCapacityOf(
  pods: readonly Pick<UnresponsivePod, 'held'>[],
  { demand, closedSlots = 0 }: PoolObservation,
  concurrency: number,
): Partial<PoolObservation> {
  if (demand === undefined) return {};
  const held = pods.reduce((sum, pod) => sum + pod.held, 0);
  const others = { ...demand, inFlight: Math.max(0, demand.inFlight - held) };
  return sumDemand(others) === 0 ? {} : { demand: others, closedSlots: closedSlots + pods.length * concurrency };
}
