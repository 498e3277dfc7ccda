// Types for one reading of a broker: queue depths, in-flight messages, worker leases and traffic rules. The operator
// polls these to scale WorkerPools and to write the status of TaskQueues.
import type { Throttled } from '#core/queues/traffic/throttle.ts';
import type { StoredEjection } from '#core/tasks/attempts/ejection.ts';
import type { StartupReport } from '#core/tasks/execution/startup-report.ts';
import type { GpuReport } from '#core/pools/gpu-report.ts';
import type { DownServer } from '#core/pools/server-checks.ts';
import type { WorkReport } from '#core/pools/scaling/task-time.ts';
import type { QueueOutage } from '#core/reports/why/queues/unavailable-queue.ts';
import type { KeyQueuesReading } from './keyed-queues/key-queues.ts';
import type { ScheduleReading } from './schedule.ts';
import type { ReplacementReport } from '#core/resources/worker-pool/replaced-processes.ts';

/** Counts the messages of one queue that one worker process has claimed and not yet acknowledged. */
export interface InFlightCount {
  readonly podUid: string;
  /** Which start of the worker process in this pod holds the messages. */
  readonly incarnation: number;
  readonly queue: string;
  /** 0 if a Celery worker holds only messages that wait for their eta. */
  readonly count: number;
  /** Set for a Celery worker whose container has restarted since. Its messages must be requeued. */
  readonly isOver?: true;
}

/** What a live worker reports about itself. */
export interface WorkerLease extends StartupReport {
  readonly podUid: string;
  readonly slots: number;
  readonly busy: number;
  /**
   * How many tasks the worker may run at present, if that is fewer than `slots` because one of its tasks limits how
   * many others run concurrently.
   */
  readonly room?: number;
  /** Set if `room` is due to a suspect, which runs there or waits for the other tasks to end. */
  readonly isolatesSuspect?: true;
  /**
   * Settings of a Celery application that would lose, duplicate or hide work. Maps each reason to the affected tasks or
   * values.
   */
  readonly concerns?: Readonly<Record<string, readonly string[]>>;
  /** Whether a Celery worker is cordoned and takes no tasks at present. Arpeggio's own workers need not report it. */
  readonly isResting?: boolean;
  /** Set if a Celery worker stores results in its app's own result backend. */
  readonly keepsResultBackend?: true;
  /** What an attached worker says about its command. Not validated yet: see `workerCommandSchema`. */
  readonly command?: unknown;
  /** Set until the first process or thread of the worker has loaded. */
  readonly isLoading?: true;
  /** The queue of each running task whose message a Celery worker acknowledged before the task started. */
  readonly early?: readonly string[];
  /** The reply of Redis, while it refuses a task's outcome or the worker's claims. A full Redis does not count. */
  readonly refusedWrite?: string;
  /** What the worker has done since it started. */
  readonly done?: WorkReport;
  /** Set while the worker reaches Redis, but not RabbitMQ. */
  readonly lacksBroker?: true;
  /** Set while the worker reaches the broker's Redis, but not the separate one with the results. */
  readonly lacksResults?: true;
  /** How far the worker's clock is ahead of cluster time. Absent if it is right. */
  readonly clockOffsetSeconds?: number;
  /** Set once a Celery worker of this pod has replaced a process. */
  readonly replaced?: ReplacementReport;
  /** Absent if the worker leaves GPUs alone. */
  readonly gpu?: GpuReport;
  /** Set while the worker takes no tasks because a server of its pod is not ready. */
  readonly downServer?: DownServer;
}

/** The per-key queues of a queue with `perKey` or `unique`, as of their last maintenance. */
export interface KeyQueuesDepth extends Pick<
  KeyQueuesReading,
  'parked' | 'unsorted' | 'startable' | 'merged' | 'keyed' | 'missingKey' | 'separatedByHeader'
> {
  /** How many keys have waiting messages and no free permit. */
  readonly fullKeys: number;
  /**
   * Whether duplicates have received their primary's outcome and wait for a worker to end them. `startable` counts them
   * all as one.
   */
  readonly hasMerged: boolean;
  /** How many parked messages have no key, or none that can be read. */
  readonly keyless?: number;
  /** Set if the parked messages have reached the size limit `maxParked`. */
  readonly isFull?: true;
  /** Set if the operator cannot park the messages that wait in RabbitMQ, so that a worker has to. */
  readonly needsWorker?: true;
  /** How many parked messages the operator also holds unacknowledged in RabbitMQ. */
  readonly unacknowledged?: number;
}

export interface BrokerDepths {
  /** The number of waiting messages by queue, over all priorities and including parked messages. */
  readonly waiting: ReadonlyMap<string, number>;
  /** The requested queues that have per-key queues. A queue gets them at its first maintenance under key rules. */
  readonly keyQueues?: ReadonlyMap<string, KeyQueuesDepth>;
  /** All queues that have per-key queues, including those that were not requested. */
  readonly keyedQueues?: ReadonlySet<string>;
  /** How many messages the workers of WorkerPools have claimed so far, by queue. */
  readonly takenEver?: ReadonlyMap<string, number>;
  /** Queues from which workers outside of WorkerPools were seen to consume. */
  readonly servedElsewhere?: ReadonlySet<string>;
  /**
   * The number of consumers of each queue. Only RabbitMQ reports it. Arpeggio's own workers do not consume while they
   * are busy.
   */
  readonly listeners?: ReadonlyMap<string, number>;
  /** The number of dead letters, by queue. Queues without any are missing. */
  readonly dead: ReadonlyMap<string, number>;
  /** The messages that wait for their eta. */
  readonly schedule?: ScheduleReading;
  /** The Redis lists that contain messages with a priority, by queue. */
  readonly lists: ReadonlyMap<string, readonly string[]>;
  /** Queues with messages in Redis lists that the queue's Celery workers do not read. */
  readonly unread: ReadonlySet<string>;
  /** Those of `unread` whose pools have reported their lists. */
  readonly unreadByPools?: ReadonlySet<string> | undefined;
  /** Queues that refuse messages at present, because they are full. */
  readonly full?: ReadonlySet<string>;
  /** Queues that cannot be used while the rest of the broker works. They are missing from `waiting`. */
  readonly outages?: ReadonlyMap<string, QueueOutage>;
  /** The in-flight messages. Absent when there are too many to read. */
  readonly taken?: readonly InFlightCount[];
  /**
   * Set if the fleet was read in slices: the queues from which workers claimed meanwhile. `taken` may lack those
   * messages.
   */
  readonly claimedMeanwhile?: ReadonlySet<string>;
  readonly leases: readonly WorkerLease[];
  /** The pods that were cordoned when `taken` was read, each with the milliseconds until its cordon expires. */
  readonly cordoned: ReadonlyMap<string, number>;
  /** The latest ejection of each pod that has had one, by UID. */
  readonly ejections?: ReadonlyMap<string, StoredEjection>;
  /** Tasks that workers recently received but have not registered. */
  readonly unknown: readonly UnknownTaskReport[];
  /** The traffic rules that workers enforce, by queue. */
  readonly rules: ReadonlyMap<string, StoredRules>;
}

/** The traffic rules of a queue as stored in the broker (`encodeTrafficRules`), and when the next task may start. */
export interface StoredRules {
  /** Empty if the queue's only rule is to retain failed messages. */
  readonly text: string;
  readonly nextInMs: number;
  readonly keptFailures?: number;
  /** See `storedThrottleText`. */
  readonly throttle?: string;
  readonly throttled?: Throttled;
}

/**
 * A worker's report of a task that it has not registered. `atMs` is the time of the latest report, by the server's
 * clock.
 */
export interface UnknownTaskReport {
  readonly queue: string;
  readonly task: string;
  readonly podUid: string;
  readonly atMs: number;
}

/** The queues and pods that a reading must cover. */
export interface DepthsRequest {
  readonly queues: readonly string[];
  readonly podUids: readonly string[];
}
