// The in-memory state that the WorkerPool controller keeps for each pool between reconciles.
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { WorkloadStatus } from '#core/resources/worker-pool/workload-ref.ts';
import type { SizeMemory } from '#core/pools/scaling/decide-pool-size.ts';
import { resources } from '#io/kube/resource.ts';
import { StatusWriter } from '../../control/status-writer.ts';
import { ClockSkewCorrector } from '../../observed/workers/clock-skew-corrector.ts';
import { OnlineWorkers } from '../../observed/workers/online-workers.ts';
import { UnresponsivePods } from '../../observed/workers/unresponsive-pods.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { WorkloadReader } from '../workload/workload-reader.ts';
import { DeploymentApplier } from './deployment-applier.ts';
import { DeviceMeter } from './device-meter.ts';
import { EjectionReporter } from './ejection-reporter.ts';
import { GpuUseMeter } from './gpu-use-meter.ts';
import { IdleDetector } from './idle-detector.ts';
import { LauncherProvider } from './launcher-provider.ts';
import { OtherScalerDetector } from './other-scaler-detector.ts';
import type { PodAnnotator } from './pod-annotator.ts';
import { EvictionAnnotations } from './eviction-annotations.ts';
import { PodStartTimer } from './pod-start-timer.ts';
import type { Decisions } from './scaling-decision.ts';
import { PoolRollout } from './pool-rollout.ts';
import { ReleaseGuard } from './release-guard.ts';
import { RestoreHold } from './restore-hold.ts';
import { SecretRefresh } from './secret-refresh.ts';
import { TemplateVerifier } from './template-verifier.ts';
import { UnusedPodCounter } from './unused-pod-counter.ts';

const minStatusWriteIntervalMs = 1_000;

/** The stateful helpers of one pool. They are dropped when the pool is deleted. */
export interface PoolState {
  /** The UID of the pool. A later pool of the same name has another one. */
  readonly uid: string;
  readonly applier: DeploymentApplier;
  readonly launcher: LauncherProvider;
  readonly workload: WorkloadReader;
  readonly writer: StatusWriter<WorkerPool>;
  readonly evictionAnnotations: EvictionAnnotations;
  readonly otherScaler: OtherScalerDetector;
  readonly rollout: PoolRollout;
  readonly guard: ReleaseGuard;
  readonly restoreHold: RestoreHold;
  readonly secretRefresh: SecretRefresh;
  readonly online: OnlineWorkers;
  readonly unresponsive: UnresponsivePods;
  readonly clockSkew: ClockSkewCorrector;
  readonly devices: DeviceMeter;
  readonly gpuUse: GpuUseMeter;
  readonly idleness: IdleDetector;
  readonly unusedPods: UnusedPodCounter;
  readonly podStarts: PodStartTimer;
  readonly template: TemplateVerifier;
  readonly ejections: EjectionReporter;
  sizeMemory: SizeMemory;
  /** The latest scaling decisions. The status may not show them yet. */
  decisions?: Decisions;
  /** The latest report of an attached worker, whose pod may be gone before status is written. */
  reportedWorker?: WorkloadStatus['worker'];
  /** Read once, because it cannot change while the pool exists. */
  namespaceUid?: string;
}

export function newPoolState(uid: string, deps: ControllerDeps, annotator: PodAnnotator): PoolState {
  const { client, reflectors, timers, log } = deps;
  return {
    uid,
    sizeMemory: {},
    applier: new DeploymentApplier(client, reflectors.deployments),
    launcher: new LauncherProvider(deps),
    workload: new WorkloadReader(deps),
    writer: new StatusWriter({
      client,
      resource: resources.workerPools,
      reflector: reflectors.workerPools,
      quietMs: minStatusWriteIntervalMs,
      timers,
    }),
    evictionAnnotations: new EvictionAnnotations(annotator, log),
    otherScaler: new OtherScalerDetector(client),
    rollout: new PoolRollout(deps, annotator),
    guard: new ReleaseGuard(deps),
    restoreHold: new RestoreHold(deps),
    secretRefresh: new SecretRefresh(annotator),
    online: new OnlineWorkers(),
    unresponsive: new UnresponsivePods(),
    clockSkew: new ClockSkewCorrector(),
    devices: new DeviceMeter(),
    gpuUse: new GpuUseMeter(deps.unreadGpuUse),
    idleness: new IdleDetector(),
    unusedPods: new UnusedPodCounter(),
    ejections: new EjectionReporter(deps),
    podStarts: new PodStartTimer(),
    template: new TemplateVerifier(deps.events),
  };
}
