// The in-memory state that the WorkerPool controller keeps for each pool between reconciles.
import type { WorkerPool } from '#core/resources/worker-pool.ts';
import { resources } from '#io/kube/resource.ts';
import { StatusWriter } from '../../control/status-writer.ts';
import { FutureTimes } from '../../observed/future-times.ts';
import { OnlineWorkers } from '../../observed/online-workers.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { DeploymentApplier } from './deployment-applier.ts';
import { DeviceMeter } from './device-meter.ts';
import { LastingIdleness } from './lasting-idleness.ts';
import type { PodAnnotator } from './pod-annotator.ts';
import { EvictionAnnotations } from './pod-notes.ts';
import { PodStarts } from './pod-starts.ts';
import { PoolAhead, type AheadDeps } from './pool-ahead.ts';
import type { Decisions } from './scaling-decision.ts';
import { ScalingMemory } from './scaling-memory.ts';
import { SecretRefresh } from './secret-refresh.ts';

const statusQuietMs = 1_000;

/** The stateful helpers of one pool. They are dropped when the pool is deleted. */
export interface PoolState {
  /** The UID of the pool. A later pool of the same name has another one. */
  readonly uid: string;
  readonly applier: DeploymentApplier;
  readonly writer: StatusWriter<WorkerPool>;
  readonly evictionAnnotations: EvictionAnnotations;
  readonly refresh: SecretRefresh;
  readonly online: OnlineWorkers;
  readonly futureTimes: FutureTimes;
  readonly devices: DeviceMeter;
  readonly idleness: LastingIdleness;
  readonly scaling: ScalingMemory;
  readonly podStarts: PodStarts;
  readonly ahead: PoolAhead;
  /** The latest scaling decisions. The status may not show them yet. */
  decisions?: Decisions;
  /** Read once, because it cannot change while the pool exists. */
  namespaceUid?: string;
}

export function newPoolState(uid: string, deps: ControllerDeps & AheadDeps, annotator: PodAnnotator): PoolState {
  const { client, reflectors, timers, log } = deps;
  const scaling = new ScalingMemory();
  return {
    uid,
    applier: new DeploymentApplier(client, reflectors.deployments),
    writer: new StatusWriter({
      client,
      resource: resources.workerPools,
      reflector: reflectors.workerPools,
      quietMs: statusQuietMs,
      timers,
    }),
    evictionAnnotations: new EvictionAnnotations(annotator, log),
    refresh: new SecretRefresh(annotator),
    online: new OnlineWorkers(),
    futureTimes: new FutureTimes(),
    devices: new DeviceMeter(),
    idleness: new LastingIdleness(),
    scaling,
    podStarts: new PodStarts(),
    ahead: new PoolAhead(deps, scaling),
  };
}
