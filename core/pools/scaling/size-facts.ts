// The facts from which `decidePoolSize` decides.
import type { WorkerPoolStatus } from '#core/resources/worker-pool/worker-pool.ts';
import type { AdaptiveFacts } from './adaptive/measurements.ts';
import type { QueueCapacity } from './ahead/expected-load.ts';
import type { Forecast } from './ahead/expected-work.ts';
import type { ScalingObservation, ScalingSpec } from './decide-replicas.ts';
import type { OtherScaler } from './other-scaler.ts';
import type { CordonablePod } from './scale-in.ts';

/** What is known about a pool at one moment. An absent flag is false. */
export interface SizeFacts {
  readonly nowMs: number;
  readonly spec: ScalingSpec;
  readonly isPaused?: boolean;
  readonly seen: Pick<ScalingObservation, 'replicas' | 'demand' | 'closedSlots' | 'lastTaskAtMs'>;
  /** The stored status, from which a new operator restores its memory. */
  readonly status?: Pick<WorkerPoolStatus, 'adaptive' | 'ahead'> | undefined;
  /** Present for a pool with the adaptive policy. */
  readonly adaptive?: AdaptiveFacts | undefined;
  readonly ahead?: AheadFacts;
  readonly needsVerifyingPod?: boolean;
  /** Whether a queue of the pool lacks bindings that only a pod can declare. */
  readonly lacksBindings?: boolean;
  /** Whether workers hold messages of the pool's queues for RabbitMQ until their eta. */
  readonly hasHeldEtas?: boolean;
  /** Present while the pool yields to it. */
  readonly otherScaler?: OtherScaler | undefined;
  /** Whether the connection is not ready, or would reject the workers' writes. */
  readonly isConnectionClosed?: boolean;
  /** Whether no pod is ready, and the server of one has exited and is still down. */
  readonly areServersFailing?: boolean;
  readonly hasRuntimeConflict?: boolean;
  /** The live pods. Undefined while it is unknown which tasks they have. */
  readonly workers: readonly CordonablePod[] | undefined;
}

export interface AheadFacts extends Forecast {
  /** `startAhead`. With 0, only `expiring` gets pods. */
  readonly limitMs: number;
  /** The expected work that has `expires`. Absent if the pool starts no pod for it. */
  readonly expiring?: Forecast['expected'];
  readonly startMs: number | undefined;
  readonly taskMs: number | undefined;
  readonly capacities: ReadonlyMap<string, QueueCapacity>;
  /** How many messages workers have taken from the pool's queues so far. `Infinity` while unknown. */
  readonly takenEver: number;
  /** Whether the operator has loaded all runs of the connection. */
  readonly areRunsKnown: boolean;
}
