import type { UnusedPods } from '#core/resources/worker-pool/adaptive.ts';
import type { PodEjection } from '#core/resources/worker-pool/ejection.ts';
import type { AheadStatus, ExpiredTasksStatus, PodStart } from '#core/resources/worker-pool/start-ahead.ts';
import type { StartupStatus } from '#core/resources/worker-pool/startup-status.ts';
import type { TemplateStatus } from '#core/resources/worker-pool/template-status.ts';
import type { AdaptiveMemory } from '#core/pools/scaling/adaptive/adaptive-state.ts';
import type { ScalingSpec, ScalingVerdict } from '#core/pools/scaling/decide-replicas.ts';
import type { OtherScaler } from '#core/pools/scaling/other-scaler.ts';
import type { ScaleInWait } from '#core/pools/scaling/scale-in.ts';
import type { PodRejection, PoolProblem } from '../../conditions/pool-ready-facts.ts';
import type { Deployment } from '../../observed/observed-objects.ts';
import type { PoolObservation } from './pool-observation.ts';
import type { FailureStatus } from './release-guard.ts';

/** What one reconcile of a WorkerPool observed, decided and did. The pool's status is built from it. */
export interface PoolReconcileResult {
  readonly seen: PoolObservation;
  readonly spec: ScalingSpec;
  readonly verdict: ScalingVerdict;
  /** The number of pods that was finally requested. */
  readonly replicas: number;
  /** Why the pool still has more pods than it needs. */
  readonly waitsFor?: ScaleInWait;
  /** When the size must be decided again. `Infinity` if only a change can call for that. */
  readonly recheckAtMs: number;
  /** The Deployment after this reconcile. */
  readonly deployment?: Deployment;
  readonly podStart?: PodStart;
  readonly waitingPod?: StartupStatus['waiting'];
  readonly ahead?: AheadStatus;
  /** Present for a pool with the adaptive policy. */
  readonly adaptive?: AdaptiveMemory;
  readonly otherScaler?: OtherScaler;
  readonly unusedPods?: UnusedPods;
  readonly expiredTasks?: ExpiredTasksStatus;
  readonly template?: TemplateStatus;
  readonly ejections?: PodEjection[];
  readonly failures?: FailureStatus;
  readonly image: string;
  readonly problem?: PoolProblem;
  readonly rejection?: PodRejection;
}
