// The interfaces of a message broker: `Broker` for publishers and the operator, and `Consumer` for one worker process.
// They are implemented for Redis, for RabbitMQ and in memory.
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { ControlRequest } from '#core/celery/control/control-message.ts';
import type { StepClaim } from '#core/runs/worker-driven/step-claim.ts';
import type { CallReport } from '#core/queues/traffic/throttle.ts';
import type { TrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import type { ResultWrite } from '../results/result-store.ts';
import type { TaskHolders } from './task-holders.ts';
import type { Delivery } from './delivery.ts';
import type { RunningPrimaries, PrimaryEnd } from './keyed-queues/key-queues.ts';
import type { WorkerSchedule } from './schedule.ts';

/** A message to be sent to a queue. */
export interface Publication {
  /** The wire name of the queue. */
  readonly queue: string;
  /** Celery's number for this broker: on Redis 0 is the most urgent. */
  readonly priority: number;
  /** The message as `encodeTaskMessage` writes it. */
  readonly text: string;
}

export type { Delivery };

/** A message that will never run, and why. */
export interface DeadLetter {
  readonly queue: string;
  /** One CamelCase word. */
  readonly reason: string;
  /** One sentence for a person. It contains no user's value, except for the error of a failed task. */
  readonly message: string;
  /** The original message. */
  readonly text: string;
  /** If true, the dead letter is stored only if its queue has `keptFailures`. */
  readonly needsKeepFailed?: boolean;
  /** Whether the failure of the task has started errbacks. */
  readonly hasRunErrbacks?: boolean;
}

/**
 * What a worker must publish and store after one attempt of a task. Each part is complete before the next begins. After
 * an error all parts may be repeated.
 */
export interface Settlement {
  readonly publications: readonly Publication[];
  readonly results: readonly ResultWrite[];
  readonly deadLetters: readonly DeadLetter[];
  /**
   * Set if the publications are the task's retry. The results are then stored first, or they might overwrite those of
   * the retry.
   */
  readonly isRetry?: boolean;
  /**
   * Set if the task has ended but no result proves it: the task stores none, or it had to report to a chord afterwards.
   */
  readonly endsWithoutProof?: boolean;
  /**
   * Set for a step of a worker-driven run that is not claimed yet, and only where `Consumer.canEndSteps`. The consumer
   * claims it and performs the settlement atomically. If it cannot confirm that, it calls `onDeclined` before `settle`
   * resolves: the message stays with the worker, which must then claim the step itself.
   */
  readonly step?: { readonly claim: StepClaim; readonly onDeclined: () => void };
  /** The tag of the message to acknowledge. If undefined, the message stays in flight. */
  readonly tag: string | undefined;
}

/**
 * How a worker ended. `Stopped`: it was asked to stop, and could not finish its tasks in time. `Died`: it ended
 * unexpectedly, and one of its tasks may be the cause.
 */
export type WorkerEnd = 'Stopped' | 'Died';

/** The broker could not be reached or did not reply in time. Whether it executed the request is unknown. */
export class BrokerUnavailable extends Error {
  override readonly name = 'BrokerUnavailable';
  /**
   * The broker replied, did nothing, and will always refuse this request, for example because a queue's key is not a
   * list.
   */
  readonly isRefusal: boolean;
  /** The broker replied that the account lacks the permission for this request. An administrator may grant it. */
  readonly isForbidden: boolean;
  /** Only one queue refuses messages at present, for example because it is full. Other queues still accept them. */
  readonly isOfOneQueue: boolean;

  constructor(
    message: string,
    {
      isRefusal = false,
      isForbidden = false,
      isOfOneQueue = false,
      ...options
    }: ErrorOptions & Partial<Pick<BrokerUnavailable, 'isRefusal' | 'isForbidden' | 'isOfOneQueue'>> = {},
  ) {
    super(message, options);
    this.isRefusal = isRefusal;
    this.isForbidden = isForbidden;
    this.isOfOneQueue = isOfOneQueue;
  }
}

/** A broker as publishers and the operator use it. Every method throws `BrokerUnavailable` and nothing else. */
export interface Broker {
  publish(publications: readonly Publication[]): Promise<void>;
  /** The number of waiting messages, by queue. A queue that does not exist has none. */
  waiting(queues: readonly string[]): Promise<ReadonlyMap<string, number>>;
  /**
   * Returns the ids whose message is waiting, parked, scheduled or in flight. Returns all ids if a priority list is too
   * long to be read completely (10,000 messages, 64 MiB).
   */
  find(queue: string, ids: ReadonlySet<string>): Promise<ReadonlySet<string>>;
  /**
   * Removes the waiting, parked and scheduled messages with these ids and returns the ids that it removed. In-flight
   * messages stay with their workers.
   *
   * If a priority list is too long to be read completely (10,000 messages, 64 MiB), the ids that were not found are
   * marked as withdrawn, and Celery's workers get a revoke for them. No worker then runs them, and their results say
   * REVOKED.
   */
  withdraw(queue: string, ids: ReadonlySet<string>): Promise<ReadonlySet<string>>;
  /**
   * Broadcasts Celery's `revoke` with `terminate` to every worker, Arpeggio's and Celery's: these tasks must not start,
   * and running ones are stopped. Their results then say REVOKED. A worker that is not connected misses the broadcast.
   *
   * If such a message is requeued because its worker stops or dies, no other worker runs the task.
   */
  revoke(ids: ReadonlySet<string>): Promise<void>;
  /**
   * Queries every worker, Arpeggio's and Celery's, for which of these tasks it holds. Uses Celery's `active` first,
   * then `query_task`, `scheduled` and `stats` for tasks that no worker runs. Takes up to four seconds if a worker does
   * not reply.
   */
  queryWorkers(ids: ReadonlySet<string>): Promise<TaskHolders>;
  /**
   * Requeues the messages of a pod's dead worker processes at the front of their queues, marked as redelivered. With
   * `Died`, the default, each message also counts one more death. A process is dead when its number is below the pod's
   * incarnation counter. Resolves to the number of requeued messages.
   */
  requeueFromDeadWorkers(podUid: string, end?: WorkerEnd): Promise<number>;
  /**
   * Records that the pod and all its worker processes have ended permanently, and requeues their messages. With `upTo`,
   * only processes up to that number have ended, and a later one may be alive.
   */
  retire(podUid: string, end?: WorkerEnd, upTo?: number): Promise<number>;
  /**
   * Requeues the messages of a pod's workers that are unresponsive but may still be alive. A worker that reports again
   * learns that it has lost these messages, and continues with others.
   */
  requeueFromUnresponsive(podUid: string): Promise<number>;
  /**
   * Cordons these pods: their workers claim no more messages, for `forMs` or until they are uncordoned. Once this has
   * resolved, none of their claims returns anything. They finish the messages that they hold.
   */
  cordon(podUids: readonly string[], forMs: number): Promise<void>;
  /** Lets the workers of these pods claim messages again. */
  uncordon(podUids: readonly string[]): Promise<void>;
  /**
   * Sets the traffic rules of these queues, which limit all workers together. Undefined removes the limits. The rules
   * apply from the next claim on.
   */
  setRules(rules: ReadonlyMap<string, TrafficRules | undefined>): Promise<void>;
}

/** Pauses and paces the queues that have `spec.throttle`, by the ends of their calls. */
export interface Throttle {
  /** The queues whose calls must be reported. */
  readonly queues: ReadonlySet<string>;
  /** Resolves to the milliseconds after which a refused call returns to its queue. Undefined if it keeps its outcome. */
  report(report: CallReport): Promise<number | undefined>;
}

/** Handles one request of Celery's remote control in a worker. Returns the reply as JSON, or undefined to send none. */
export type ControlHandler = (request: ControlRequest) => unknown;

/**
 * The broker as one worker process uses it to consume from its queues. Every method throws `BrokerUnavailable` and
 * nothing else.
 */
export interface Consumer {
  /** `<podUID>.<n>`. */
  readonly incarnation: string;
  /**
   * Claims up to `maxMessages` messages, the most urgent first, round-robin over the queues. They belong to this worker
   * immediately. `runningTasks` is the number of tasks that the worker already runs; default 0.
   *
   * Suspects, which may have killed a worker, come before all other messages. The worker claims one only if it runs few
   * enough other tasks. Otherwise the suspect waits until this worker is less busy, or another worker claims it.
   *
   * With `isAhead` the worker has no free slot, so it does not count as idle if it gets nothing.
   */
  claim(maxMessages: number, runningTasks?: number, isAhead?: boolean): Promise<readonly Delivery[]>;
  /** True if the latest claim met no limit or key of a queue, no suspect and no cordon. */
  readonly isUnlimited?: boolean;
  /**
   * Tells the consumer which tasks the worker would run. While the results Redis is down it returns no others, because
   * they would keep their slots until their end is stored.
   */
  screenWith?(willRun: (message: TaskMessage) => boolean): void;
  /** Whether the latest claim returned nothing because this pod is cordoned and will be removed soon. */
  readonly isCordoned: boolean;
  /** Whether the worker must claim nothing until it has freed enough slots for a suspect. */
  readonly isFreeingSlots?: boolean;
  /**
   * True if the latest claim is known to have emptied the queues. The worker may then call `awaitWork` without another,
   * empty claim.
   */
  readonly isDrained?: boolean;
  /** Absent if the broker is in the worker's own process. The worker then holds messages until their eta. */
  readonly schedule?: WorkerSchedule;
  /**
   * Performs settlements, in one request if the broker can. If results are stored elsewhere, that store may refuse a
   * single result after other parts are done. When these settlements are repeated, publications that were already sent
   * are not sent again.
   */
  settle(batch: readonly Settlement[]): Promise<void>;
  /** Whether `settle` accepts `Settlement.step`, because one script reaches the queues and the results. */
  readonly canEndSteps?: boolean;
  /**
   * Whether the worker may claim for the slots of this batch without waiting for the reply to its `settle`. This is only
   * a forecast that one request will do and that no limit applies: start no task before `settle` has succeeded.
   */
  canPipelineClaim?(batch: readonly Settlement[]): boolean;
  /**
   * Starts sending the publications of a settlement that has to wait for an earlier `settle`. Its own `settle` must
   * follow, which waits for them and resends those that failed. Absent if the broker gains nothing from this.
   */
  publishAhead?(settlement: Settlement): void;
  /** Passes the outcome of a primary call to its duplicates. Call it before `settle`. It is idempotent. */
  endPrimary(end: PrimaryEnd): Promise<void>;
  /** Absent if the broker is in the worker's own process. */
  readonly throttle?: Throttle | undefined;
  /** Absent if the broker does not deduplicate calls. */
  readonly survivors?: RunningPrimaries | undefined;
  /** Requeues messages whose tasks have not started at the front of their queues, unchanged and in order. */
  requeue(deliveries: readonly Delivery[]): Promise<void>;
  /**
   * Sets the queues to claim from, starting with the next claim. The list may be empty. Messages that are in flight
   * stay with this worker.
   */
  takeFrom(queues: readonly string[]): void;
  /**
   * Call it after the last claim. It releases to other workers each exclusive queue of which this worker holds no more
   * messages.
   */
  drain?(): void;
  /** Resolves when there may be messages to claim, or when the signal aborts. Never rejects. */
  awaitWork(signal: AbortSignal): Promise<void>;
  /**
   * Serves Celery's remote control as the worker with this nodename. Resolves once it is subscribed, and continues
   * until the consumer is closed. Requests are missed while the connection is down. Rejects if the account may not
   * subscribe.
   */
  serveRemoteControl(nodename: string, handler: ControlHandler): Promise<void>;
  close(): void;
}
