import { defined } from '#core/base/defined.ts';
import type { Condition } from '#core/resources/condition.ts';
import type { ObjectMetadata } from '#core/resources/object-metadata.ts';
import type { TaskQueueSpec, TaskQueueStatus } from '#core/resources/task-queue.ts';
import type { WorkerPoolSpec, WorkerPoolStatus } from '#core/resources/worker-pool.ts';

/** The one answer to "why does it not go on?", or to "why did it end so?". */
export interface Why {
  /** What it waits for, what it does, or how it ended. Contains text of users: make it plain before you print it. */
  readonly sentence: string;
  /** A command that helps, complete with its namespace. Absent where nothing has to be done. */
  readonly command?: string;
  /** The cause of a wait or of a trouble, for programs. */
  readonly cause?: CauseName;
  /** What else is in the way, each with its own command. Absent where nothing is. */
  readonly others?: readonly Why[];
}

/** Something that is wrong with an object. */
export interface Trouble {
  readonly why: Why;
  /** It is the same for all objects of a namespace that suffer from one cause. */
  readonly root: string;
  /** Chosen: somebody asked for it, as with a pause. Warning: all works for now. Absent: it is broken. */
  readonly level?: 'Chosen' | 'Warning';
}

/** These causes last until a person does something. */
const holdingUp = [
  'ConnectionNotReady',
  'QueuePaused',
  'TasksLeftBehind',
  'NoWorkerPool',
  'PoolPaused',
  'PoolScaledToZero',
  'PoolBroken',
  'ValueStoreUnavailable',
  'WorkerSilent',
] as const;

export type CauseName =
  | (typeof holdingUp)[number]
  | 'MaxParallel'
  | 'SameCall'
  | 'MaxInFlight'
  | 'MaxRunning'
  | 'CanvasQueueFull'
  | 'RateLimit'
  | 'KeyLimit'
  | 'EqualCall'
  | 'MaxParked'
  | 'RedisNearlyFull'
  | 'RedisFull'
  | 'PoolCannotGrow'
  | 'PoolTooSmall'
  | 'SlotsBusy'
  | 'PodsStarting'
  | 'Backlog'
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
  | 'BeatEntryFails'
  | 'BeatTaskFails'
  | 'Unknown';

/** Why tasks do not begin. */
export interface Cause extends Why {
  readonly cause: CauseName;
  /** The WorkerPool that is the cause, if one is. */
  readonly pool?: string;
  /** The connection that is behind the fault of that pool, if one is. */
  readonly root?: string;
}

export function holdsUp(why: Why | undefined): boolean {
  return holdingUp.some((name) => name === why?.cause);
}

export type Identity = Pick<ObjectMetadata, 'name' | 'namespace' | 'annotations' | 'deletionTimestamp'>;

/** The part of a TaskQueue that decides a cause. */
export interface QueueSeen {
  readonly metadata: Identity;
  readonly spec: Pick<
    TaskQueueSpec,
    | 'connection'
    | 'queueName'
    | 'paused'
    | 'maxInFlight'
    | 'rateLimit'
    | 'etaWaitsIn'
    | 'canvases'
    | 'routes'
    | 'perKey'
    | 'unique'
  >;
  readonly status?: TaskQueueStatus;
}

/** The part of a WorkerPool that decides a cause. */
export interface PoolSeen {
  readonly metadata: Identity;
  readonly spec: Pick<WorkerPoolSpec, 'queues' | 'paused' | 'replicas' | 'autoscaling'>;
  readonly status?: Pick<
    WorkerPoolStatus,
    'conditions' | 'replicas' | 'readyReplicas' | 'slots' | 'beat' | 'ahead' | 'keyRulesVersion'
  >;
}

/** Why a pool cannot run all the pods that it asks for. */
export interface PoolFault extends Pick<Condition, 'reason' | 'message'> {
  /** Pods that are ready in spite of it. */
  readonly running: number;
}

/** The part of a run that concerns other objects. */
export interface RunSeen {
  readonly metadata: Identity;
  readonly state: string;
  readonly why: Why;
  /** The TaskQueues in which its tasks wait, if its status says that they are held up there. */
  readonly heldIn?: readonly string[] | undefined;
  /** Whether its status says that it waits for a person, although it runs. */
  readonly isHeldUp?: boolean | undefined;
}

/** The other objects of the same namespace. A list is absent if it could not be read, and empty if there are none. */
export interface Surroundings {
  readonly queues?: readonly QueueSeen[] | undefined;
  readonly pools?: readonly PoolSeen[] | undefined;
  readonly runs?: readonly RunSeen[] | undefined;
  /** Without it, no expected time is named, because it may have passed. */
  readonly nowMs?: number | undefined;
  /** The names of worker pods that Kubernetes has asked to stop. */
  readonly stoppingPods?: readonly string[] | undefined;
  /** A task of a run that its key or an equal task holds, whatever the other tasks of its queue wait for. */
  readonly heldTask?: { readonly taskId: string; readonly cause: Cause } | undefined;
  /** What the operator knows before any status shows it. Without this, the conditions tell the same. */
  readonly firstHand?: {
    /** No worker has taken a task from the queue for some time. */
    readonly isStalled: boolean;
    readonly faultOf: (pool: PoolSeen) => PoolFault | undefined;
  };
}

/** The beginning of status before the operator has written one. */
interface Judged {
  readonly status?: { readonly conditions?: readonly Condition[] | undefined } | undefined;
}

export function conditionOf({ status }: Judged, type: string): Condition | undefined {
  return status?.conditions?.find((condition) => condition.type === type);
}

/** `1 pod`, `2 pods` */
export function counted(count: number, thing: string): string {
  return `${count} ${thing}${count === 1 ? '' : 's'}`;
}

/** The tasks in the broker and those that the operator holds back. Undefined while they are not counted. */
export function waitingIn({ status: { waiting, held = 0 } = {} }: QueueSeen): number | undefined {
  return waiting === undefined && held === 0 ? undefined : (waiting ?? 0) + held;
}

/** `1 task waits`, `2 tasks wait` */
export function tasksWait(count: number): string {
  return `${counted(count, 'task')} ${count === 1 ? 'waits' : 'wait'}`;
}

/** A fact with its cause behind it. */
export function behind(fact: string, { sentence, command, cause, others }: Why): Why {
  return { sentence: `${fact}: ${sentence}`, ...defined({ command, cause, others }) };
}
