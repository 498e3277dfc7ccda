/** The facts about a pod that the conditions of its pool are judged by. */
export interface PodFacts {
  readonly name: string;
  readonly isUnscheduled: boolean;
  /** The scheduler's message. */
  readonly schedulerMessage?: string;
  /** The scheduling gate that holds it back. Such a pod counts as unscheduled. */
  readonly gate?: string;
  /** The first sidecar or init container that does not get going, and what Kubernetes says of it. */
  readonly failingContainer?: { readonly name: string; readonly said: string };
  readonly isReady: boolean;
  /** Its container runs, and has passed its startup probe if it has one. */
  readonly hasStarted?: boolean;
  /** Why its container waits, in Kubernetes' words, such as `ImagePullBackOff`. */
  readonly waitingReason?: string;
  readonly waitingMessage?: string;
  readonly restarts: number;
  readonly createdAtMs?: number;
  /** Since when no node has room for it. */
  readonly unscheduledSinceMs?: number;
  readonly readySinceMs?: number;
  /** For how long its container has been running without a worker that reports to the broker. */
  readonly silentForMs?: number;
  /** Kubernetes counts it as ready, although no worker has come online in it. */
  readonly seemsReady?: boolean;
  /** Since the pod started, or since its worker last stopped being ready. */
  readonly unreadySinceMs?: number;
  /** How its container last ended. */
  readonly lastEnd?: { readonly exitCode: number; readonly reason: string; readonly message: string };
}
