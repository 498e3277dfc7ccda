// The summary of a pod's status from which the conditions of its WorkerPool are computed.
// `operator/observed/workers/pod-facts.ts` extracts it from the Pod object.
import type { CauseReport } from '#core/reports/why/why.ts';

/** The state of one pod of a pool. */
export interface PodFacts {
  readonly name: string;
  /** The name of its main container, if it is a followed pod. */
  readonly container?: string;
  readonly isUnscheduled: boolean;
  /** The scheduler's message. */
  readonly schedulerMessage?: string;
  /** Whether the scheduler has made a ResourceClaim for the pod's plain limit of a device. */
  readonly hasImplicitClaim?: boolean;
  /** The scheduling gate that blocks the pod. Such a pod counts as unscheduled. */
  readonly gate?: string;
  /** The first sidecar or init container that fails to start, and Kubernetes' message about it. */
  readonly failingContainer?: { readonly name: string; readonly said: string };
  /** Describes the server that its worker waits for. `isStarting`: the server has not been ready for that worker yet. */
  readonly downServer?: CauseReport & { readonly isStarting: boolean; readonly hasExited: boolean };
  readonly isReady: boolean;
  /** Whether it runs its container's own command. */
  readonly isAttached?: boolean;
  /** Describes the required check of its GPUs that keeps its worker from starting. */
  readonly gpuFault?: CauseReport;
  /** Set while its worker reports that its first process is loading, which may take any time. */
  readonly isLoading?: boolean;
  /** Whether the container is running and has passed its startup probe, if it has one. */
  readonly hasStarted?: boolean;
  /** Kubernetes' reason why the container is waiting, such as `ImagePullBackOff`. */
  readonly waitingReason?: string;
  readonly waitingMessage?: string;
  readonly restarts: number;
  readonly createdAtMs?: number;
  /** When the pod became unschedulable. */
  readonly unscheduledSinceMs?: number;
  readonly readySinceMs?: number;
  /** How long the container has been running without its worker reporting to the broker. */
  readonly silentForMs?: number;
  /** Set if Kubernetes reports the pod as ready although its worker has not come online, or its server is down. */
  readonly seemsReady?: boolean;
  /** When the pod started, or when its worker last stopped being ready. */
  readonly unreadySinceMs?: number;
  /** How long the container ran before its last restart. */
  readonly lastRunMs?: number;
  /** The container's last termination. */
  readonly lastEnd?: { readonly exitCode: number; readonly reason: string; readonly message: string };
}

/**
 * Whether the scheduler has found too few free devices by dynamic resource allocation. It names no resource then, also
 * for a plain limit that a DeviceClass provides.
 */
export function lacksClaimedDevices(schedulerMessage = ''): boolean {
  return schedulerMessage.includes('cannot allocate all claims');
}
