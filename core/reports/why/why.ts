// The types and helpers shared by all diagnoses in this folder, which explain why a run, queue, pool or schedule waits
// or has failed. `kubectl arpeggio why`, `doctor` and the dashboard show each explanation as one sentence and a command
// that helps.
import { defined } from '#core/base/defined.ts';
import type { Condition, StatusCause } from '#core/resources/condition.ts';
import type { ObjectMetadata } from '#core/resources/object-metadata.ts';
import type { Diagnosis } from '#core/resources/task-queue/diagnoses.ts';
import type { TaskQueueSpec, TaskQueueStatus } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPoolSpec, WorkerPoolStatus } from '#core/resources/worker-pool/worker-pool.ts';

/** An explanation of why something makes no progress, or why it ended as it did. */
export interface Why {
  /**
   * What it waits for, what it is doing, or how it ended. Contains user-supplied text, so remove control characters
   * before printing it.
   */
  readonly sentence: string;
  /** A command that helps, complete with its namespace. Absent if nothing needs to be done. */
  readonly command?: string;
  /** The machine-readable cause of a wait or a problem. */
  readonly cause?: CauseName;
  /** Further blockers, each with its own command. Absent if there are none. */
  readonly others?: readonly Why[];
}

/** A problem of an object. */
export interface Trouble {
  readonly why: Why;
  /** The root cause key, which is equal for all objects of a namespace that one cause affects. */
  readonly root: string;
  /**
   * `Chosen`: somebody asked for it, as with a pause. `Warning`: everything works for now. Absent: something is broken.
   */
  readonly level?: 'Chosen' | 'Warning';
  /** Set if the operator cannot tell whether the problem exists. */
  readonly isUncertain?: true;
}

/** These causes last until a person does something. */
const blockingCauses = [
  'ConnectionNotReady',
  'QueuePaused',
  'QueueCancelled',
  'TasksLeftBehind',
  'NoWorkerPool',
  'PoolPaused',
  'PoolScaledToZero',
  'PoolBroken',
  'ValueStoreUnavailable',
  'WorkerSilent',
] as const;

export type CauseName =
  | (typeof blockingCauses)[number]
  | 'MaxParallel'
  | 'SameCall'
  | 'AwaitingSignal'
  | 'MaxInFlight'
  | 'MaxRunning'
  | 'CanvasQueueFull'
  | 'RateLimit'
  | 'Throttled'
  | 'KeyLimit'
  | 'EqualCall'
  | 'MaxParked'
  | 'RedisNearlyFull'
  | 'RedisFull'
  | 'RedisRefusesClients'
  | 'QueueSharedByApps'
  | 'PoolCannotGrow'
  | 'WorkerRestarts'
  | 'GpuUnusable'
  | 'GpuUntouched'
  | 'PodEjected'
  | 'PodsFailOnNode'
  | 'PoolTooSmall'
  | 'UnusedPods'
  | 'InvalidWindow'
  | 'TasksExpired'
  | 'TasksFail'
  | 'ReleaseFailing'
  | 'ReleaseUndone'
  | 'ReleaseResumed'
  | 'SlotsBusy'
  | 'SuspectRunsAlone'
  | 'PodsStarting'
  | 'Backlog'
  | Exclude<Diagnosis['cause'], 'Draining' | 'Overload'>
  | 'ScheduleInvalid'
  | 'ScheduleStuck'
  | 'RunsFail'
  | 'RunRefused'
  | 'TooManyRunning'
  | 'TimesSkipped'
  | 'TemplateNotReady'
  | 'TemplateInvalid'
  | 'BeatNotSending'
  | 'BeatNotReplaced'
  | 'SecondBeat'
  | 'WorkloadDiffers'
  | 'BeatEntryFails'
  | 'BeatTaskFails'
  | 'Unknown';

/** Why tasks do not start. */
export interface Cause extends Why {
  readonly cause: CauseName;
  /** The WorkerPool that is the cause, if one is. */
  readonly pool?: string;
  /** The root cause key of the connection behind that pool's fault, or of the task that is to blame. */
  readonly root?: string;
  /** For a limit: its sentence without the advice. Absent if the sentence has none. */
  readonly fact?: string;
}

export function isBlockingCause(why: Why | undefined): boolean {
  return blockingCauses.some((name) => name === why?.cause);
}

export type ObjectIdentity = Pick<ObjectMetadata, 'name' | 'namespace' | 'annotations' | 'deletionTimestamp'>;

/** The fields of a TaskQueue that the diagnoses read. */
export interface ObservedQueue {
  readonly metadata: ObjectIdentity;
  readonly spec: Pick<
    TaskQueueSpec,
    | 'connection'
    | 'queueName'
    | 'paused'
    | 'maxInFlight'
    | 'rateLimit'
    | 'leaving'
    | 'etaWaitsIn'
    | 'canvases'
    | 'routes'
    | 'perKey'
    | 'unique'
    | 'queueArguments'
    | 'largeValues'
  >;
  readonly status?: TaskQueueStatus;
}

/** The fields of a WorkerPool that the diagnoses read. */
export interface ObservedPool {
  readonly metadata: ObjectIdentity;
  readonly spec: Pick<WorkerPoolSpec, 'queues' | 'paused' | 'replicas' | 'autoscaling' | 'image' | 'accelerator'> & {
    readonly workloadRef?: NonNullable<WorkerPoolSpec['workloadRef']>;
    readonly sidecars?: NonNullable<WorkerPoolSpec['sidecars']>;
    readonly neededSidecars?: readonly string[];
    readonly concurrency?: number;
    readonly celery?: { readonly app?: string; readonly pool?: string };
  };
  readonly status?: Pick<
    WorkerPoolStatus,
    | 'conditions'
    | 'replicas'
    | 'readyReplicas'
    | 'slots'
    | 'beat'
    | 'ahead'
    | 'startup'
    | 'ejections'
    | 'replacedProcesses'
    | 'gpuUse'
    | 'releaseHealth'
    | 'recentFailures'
    | 'remoteControl'
    | 'adaptive'
    | 'unusedPods'
    | 'expiredTasks'
    | 'podStart'
    | 'workload'
    | 'lastDecision'
  >;
}

/** A message, with the causes that it names. */
export interface CauseReport {
  readonly message: string;
  readonly causes?: StatusCause[] | undefined;
}

/** Why a pool cannot run all the pods that it requests. */
export interface PoolFault extends CauseReport {
  readonly reason: string;
  /** The number of pods that are ready despite the fault. */
  readonly running: number;
}

/** What the diagnoses of other objects need to know about a run. */
export interface ObservedRun {
  readonly metadata: ObjectIdentity;
  readonly state: string;
  readonly why: Why;
  /** The causes of its condition Succeeded. */
  readonly causes?: StatusCause[] | undefined;
  /** The TaskQueues in which its tasks wait, if its status says that they are blocked there. */
  readonly heldIn?: readonly string[] | undefined;
  /** Whether its status says that it waits for a person, although it is running. */
  readonly isHeldUp?: boolean | undefined;
}

/** The other objects of the same namespace. A list is absent if it could not be read, and empty if there are none. */
export interface WhyContext {
  readonly queues?: readonly ObservedQueue[] | undefined;
  readonly pools?: readonly ObservedPool[] | undefined;
  readonly runs?: readonly ObservedRun[] | undefined;
  /** Without it, no expected time is mentioned, because that time may have passed. */
  readonly nowMs?: number | undefined;
  /** The namespaces for which no operator is running, so that the status of their objects is old. */
  readonly staleNamespaces?: readonly string[] | undefined;
  /** By the name of a worker pod, the deadline of its tasks if Kubernetes has asked it to stop. */
  readonly stoppingPods?: ReadonlyMap<string, string | undefined> | undefined;
  /** The pods that run members of the run's maps. Its status names a pod only for the last member. */
  readonly memberPods?: readonly string[] | undefined;
  /** A task of a run that is blocked by its key or by an equal task, whatever the other tasks of its queue wait for. */
  readonly heldTask?: { readonly taskId: string; readonly cause: Cause } | undefined;
  /** What the operator knows before any status shows it. Without this, the same facts are read from the conditions. */
  readonly firstHand?: {
    /** No worker has taken a task from the queue for some time. */
    readonly isStalled: boolean;
    readonly faultOf: (pool: ObservedPool) => PoolFault | undefined;
  };
}

/** An object that may have conditions. It has none until the operator has written its status. */
interface WithConditions {
  readonly status?: { readonly conditions?: readonly Condition[] | undefined } | undefined;
}

export function conditionOf({ status }: WithConditions, type: string): Condition | undefined {
  return status?.conditions?.find((condition) => condition.type === type);
}

/** Formats a count with its noun: `1 pod`, `2 pods`. */
export function pluralize(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

/**
 * Returns the number of tasks in the broker plus those that the operator holds back. Undefined while they are not
 * counted.
 */
export function waitingIn({ status: { waiting, held = 0 } = {} }: ObservedQueue): number | undefined {
  return waiting === undefined && held === 0 ? undefined : (waiting ?? 0) + held;
}

/** Formats `1 task waits` or `2 tasks wait`. */
export function tasksWait(count: number): string {
  return `${pluralize(count, 'task')} ${count === 1 ? 'waits' : 'wait'}`;
}

/** Builds the explanation `<fact>: <cause>`. */
export function withCause(fact: string, { sentence, command, cause, others }: Why): Why {
  return { sentence: `${fact}: ${sentence}`, ...defined({ command, cause, others }) };
}
