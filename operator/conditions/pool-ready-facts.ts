// The input types for computing the `Ready` condition of a WorkerPool (see `pool-ready.ts`).
import type { WorkerPoolReadyReason } from '#core/resources/reasons.ts';
import type { TemplateFailure } from '#core/resources/worker-pool/template-status.ts';
import type { WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import type { CauseReport } from '#core/reports/why/why.ts';
import type { PodFacts } from './pod-facts.ts';

/** A problem that keeps a pool from matching its spec. */
export interface PoolProblem extends CauseReport {
  readonly reason: WorkerPoolReadyReason;
  /** The message without its command that shows a pod's log. Absent if it has no such command. */
  readonly fact?: string;
}

/** `logs` is what follows `kubectl logs -n`. */
export function withLogCommand(fact: string, logs: string, lead = '; see'): { message: string; fact: string } {
  return { message: `${fact}${lead} kubectl logs -n ${logs}`, fact };
}

/** Whether the API server or the operator's own policy keeps the pool's pod template out of its Deployment. */
export function isTemplateRefusal(problem: PoolProblem | undefined): boolean {
  const reasons = [
    'DeploymentRefused',
    'LabelNotAllowed',
    'AnnotationNotAllowed',
    'WorkloadRefused',
    'WorkloadNotFound',
  ];
  return reasons.some((reason) => reason === problem?.reason);
}

/** A node whose kubelet keeps rejecting a pool's pods. It says nothing about the pool's template. */
export interface PodRejection extends CauseReport {
  /** When the oldest of the rejections stops counting. */
  readonly recheckAtMs: number;
}

/** The facts that decide whether a pool matches its spec. */
export interface PoolReadyFacts {
  readonly namespace: string;
  readonly image: string;
  readonly runtime?: WorkerPoolSpec['runtime'];
  /** Whether the pool has `spec.livenessProbe`. Default: no. */
  readonly hasLivenessProbe?: boolean;
  /** Whether tasks may wait that the operator cannot count. Default: no. */
  readonly isDepthUnknown?: boolean;
  /** The first problem found with the queues, the connection or the Deployment. */
  readonly problem?: PoolProblem;
  /** Why the API server refuses the Deployment's pods. */
  readonly podsRefused?: string;
  /** Describes the pods whose workers have stopped reporting. They are not in `pods`. */
  readonly unresponsive?: CauseReport;
  /** Describes the pods that have lost a required GPU. They are not in `pods`. */
  readonly lostGpu?: CauseReport;
  readonly rejection?: PodRejection;
  /** Describes a draining pod that is cut off. It is no replica, so it does not make the pool stuck. */
  readonly cutOff?: CauseReport;
  /** Whether the pool has a `workloadRef`. */
  readonly isFollowing?: boolean;
  /** The main container of the pods. Default: `worker`. */
  readonly container?: 'worker' | 'beat';
  /** Describes a write that Redis refuses one of the workers. */
  readonly refusedWrite?: CauseReport;
  /** Describes a queue of the pool that is unavailable. */
  readonly queueOutage?: string;
  readonly pods: readonly PodFacts[];
  readonly replicas: number;
  readonly readyReplicas: number;
  /** Whether all pods come from the newest template. */
  readonly isUpToDate: boolean;
  /** Whether the pool has `spec.paused`. Default: false. */
  readonly isPaused?: boolean;
  /** Why a pod of the current template could not start, if none has been ready. That pod may be gone. */
  readonly templateFailure?: TemplateFailure;
}
