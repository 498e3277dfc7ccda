import type { WorkReport } from '#core/scaling/task-time.ts';
import type { LinesReading } from './key-lines/key-lines.ts';
import type { ScheduleReading } from './schedule.ts';

/** The messages of one queue that one worker process has claimed and not finished. */
export interface TakenMessages {
  readonly podUid: string;
  /** The pod's n-th worker process. */
  readonly incarnation: number;
  readonly queue: string;
  /** 0 if a Celery worker holds only messages that wait for their eta. */
  readonly count: number;
  /** Set for a Celery worker whose container has started again since. Its messages have to go back. */
  readonly isOver?: true;
}

/** What a live worker reports about itself. */
export interface WorkerLease {
  readonly podUid: string;
  readonly slots: number;
  readonly busy: number;
  /**
   * How many tasks the worker may run at present, if that is less than `slots`: one of its tasks allows only a few
   * others beside it.
   */
  readonly room?: number;
  /** Whether the worker takes no tasks while its pod rests. Workers of version 0.1.0 cannot do that. */
  readonly canRest?: boolean;
  /** Settings of a Celery application that would lose, double or hide work: by reason, the tasks or values in question. */
  readonly concerns?: Readonly<Record<string, readonly string[]>>;
  /** Whether a Celery worker takes no tasks at present. Arpeggio's own workers need not say it. */
  readonly isResting?: boolean;
  /** Set while the first processes of a Celery worker run their receivers of `worker_process_init`. */
  readonly isLoading?: true;
  /** For each running task whose message a Celery worker acknowledged before it began, the task's queue. */
  readonly early?: readonly string[];
  /** What the worker has done since it started. Workers of version 0.1.0 do not say it. */
  readonly done?: WorkReport;
  /** One of `keyRulesVersions`. Absent for workers from before 0.4.0. */
  readonly keyRulesVersion?: number;
  /** Whether the worker claims the ends of worker-driven steps. Workers of 0.4.0 and before do not. */
  readonly continuesCanvases?: true;
}

/** The lines of a queue with `perKey` or `unique`, as they were last tended. */
export interface LinesDepth extends Pick<
  LinesReading,
  'parked' | 'unsorted' | 'startable' | 'merged' | 'keyed' | 'missingKey' | 'separatedByHeader'
> {
  /** How many keys have messages, and all their places taken. */
  readonly fullKeys: number;
  /** Whether merged messages have their outcome, and wait for a worker to end them. `startable` counts them as one. */
  readonly hasMerged: boolean;
  /** How many parked messages have no key, or none that can be read. */
  readonly keyless?: number;
  /** The parked messages have as many bytes as `maxParked` allows. */
  readonly isFull?: true;
  /** The operator cannot park the messages that wait in RabbitMQ, so a worker has to. */
  readonly needsWorker?: true;
}

export interface BrokerDepths {
  /** Waiting messages by queue, over all priorities, the parked ones too. */
  readonly waiting: ReadonlyMap<string, number>;
  /** The wanted queues that have lines. A queue gets them when it is first tended under rules by key. */
  readonly lines?: ReadonlyMap<string, LinesDepth>;
  /** All queues that have lines, also those that are not wanted. */
  readonly linedQueues?: ReadonlySet<string>;
  /** How many messages the workers of WorkerPools have taken so far, by queue. Those of version 0.1.0 do not count. */
  readonly takenEver?: ReadonlyMap<string, number>;
  /** Queues from which workers outside of WorkerPools take, as far as it was seen. */
  readonly servedElsewhere?: ReadonlySet<string>;
  /** How many programs listen to each queue. Only RabbitMQ says so. A busy worker of Arpeggio's own does not listen. */
  readonly listeners?: ReadonlyMap<string, number>;
  /** The number of dead letters, by queue. Queues without any are missing. */
  readonly dead: ReadonlyMap<string, number>;
  /** The messages that wait for their eta. */
  readonly schedule?: ScheduleReading;
  /** The Redis lists that contain messages with a priority, by queue. */
  readonly lists: ReadonlyMap<string, readonly string[]>;
  /** Queues with messages in Redis lists that the queue's Celery workers do not read. */
  readonly unread: ReadonlySet<string>;
  /** Queues that refuse messages at present, because they are full. */
  readonly full?: ReadonlySet<string>;
  /** Absent when there are too many claimed messages to read. */
  readonly taken?: readonly TakenMessages[];
  readonly leases: readonly WorkerLease[];
  /** The pods that were resting when `taken` was read, each with the milliseconds left until it takes tasks again. */
  readonly resting: ReadonlyMap<string, number>;
  /** Tasks that workers took recently and do not know. */
  readonly unknown: readonly AskedTask[];
  /** The rules that workers keep, by queue. */
  readonly rules: ReadonlyMap<string, StoredRules>;
}

/** The rules of a queue as the broker has them (`rulesText`), and when the next task may begin. */
export interface StoredRules {
  /** Empty if the queue only keeps failures. */
  readonly text: string;
  readonly nextInMs: number;
  readonly keptFailures?: number;
}

/** A task that the worker in a pod does not know. `atMs`: when it last said so, by the server's clock. */
export interface AskedTask {
  readonly queue: string;
  readonly task: string;
  readonly podUid: string;
  readonly atMs: number;
}

/** What a reading has to cover. */
export interface DepthsWanted {
  readonly queues: readonly string[];
  readonly podUids: readonly string[];
}
