// The interface through which the operator uses the broker of a connection: it declares queues, publishes, reads depths
// and requeues the messages of dead workers. `open.ts` chooses the Redis or the RabbitMQ implementation.
import type { QueueBinding } from '#core/celery/wire-format.ts';
import type { QueueFacts } from '#core/resources/task-queue/queue-facts.ts';
import type { Destination } from '#core/runs/workflow/state/destination.ts';
import type { ServerFailure } from '../server-failure.ts';
import type { Broker } from './broker.ts';
import type { BrokerDepths, DepthsRequest } from './broker-depths.ts';
import type { BrokerRecords } from './broker-records.ts';
import type { CanvasBroker } from './canvas-broker.ts';
import type { KeyQueuesReading } from './keyed-queues/key-queues.ts';
import type { OutboxEntry } from './outbox-entry.ts';
import type { OtherQueues, QueueContents } from './queue-contents.ts';
import type { QueueTransfer } from './queue-transfer.ts';
import type { OperatorSchedule } from './schedule.ts';
import type { KillRequest } from './revokes/kill-times.ts';

export interface QueueDeclaration {
  readonly queue: string;
  /** Default: the default queue type of the virtual host, usually `classic`. */
  readonly type?: 'classic' | 'quorum' | undefined;
  /** The queue supports priorities from 0 to this number, and serves the highest first. Only for a classic queue. */
  readonly maxPriority?: number | undefined;
  /** Further arguments, under the broker's own names. */
  readonly arguments?: Readonly<Record<string, unknown>> | undefined;
  /** The bindings that the queue's app declares. */
  readonly bindings?: readonly QueueBinding[] | undefined;
}

export interface IdleCondition {
  readonly idleMs: number;
  readonly confirm: () => Promise<boolean>;
}

export interface ShutdownListener {
  /** Called with the nodename of a worker that shuts down. */
  readonly left: (nodename: string) => void;
  /**
   * Called when the subscription starts, and again after each interruption, because earlier notices may have been
   * missed.
   */
  readonly missed: () => void;
  /** Called once if the account may not subscribe. Default: ignored. */
  readonly refused?: (message: string) => void;
}

/** The Redis lists for one priority of a queue: `list` contains the messages, and `bell` is the wake-up list. */
export interface QueueAddress {
  readonly db: number;
  readonly list: string;
  readonly bell: string;
}

/** The differences between brokers that users can see. */
export interface BrokerTraits {
  /** The product's name, for messages to users. No decision may depend on it. */
  readonly name: string;
  /** Whether `QueueContents` can list all waiting messages. Every broker can count and purge them. */
  readonly canListWaiting: boolean;
  /** Whether Celery workers honour the weights of queues. Arpeggio's own workers honour them on every broker. */
  readonly canWeighForCelery: boolean;
  /** Whether the settings of a queue can make the broker drop waiting messages. `readQueueFacts` says if they do. */
  readonly mayDropWaiting: boolean;
  /** Whether the highest number is the most urgent priority of a Celery client. Otherwise that is 0. */
  readonly servesHighestFirst: boolean;
  /** Maximum size, as JSON, of the headers that a Celery client may give to one task of a canvas. */
  readonly maxHeaderBytes: number;
}

/**
 * Reads the broker's settings for these queues. A queue that does not exist is missing from the map. Rejects with a
 * message for the user.
 */
export type ReadQueueFacts = (queues: readonly string[]) => Promise<ReadonlyMap<string, QueueFacts>>;

/**
 * Methods throw `BrokerUnavailable` and nothing else. The operator never checks which broker it has: each difference is
 * one of the `traits`, or an optional method.
 */
export interface OperatorBroker extends Pick<
  Broker,
  'find' | 'withdraw' | 'revoke' | 'queryWorkers' | 'retire' | 'requeueFromUnresponsive'
> {
  readonly traits: BrokerTraits;
  readonly schedule: OperatorSchedule;
  readonly records: BrokerRecords;
  /** Publishes messages from the outbox of a run. */
  publish(entries: readonly OutboxEntry[]): Promise<void>;
  readDepths(request: DepthsRequest): Promise<BrokerDepths>;
  /**
   * Whether a message waits in one of these queues, or is in flight at a worker that the latest `readDepths` saw.
   * Absent if this is no cheaper than reading the depths.
   */
  hasMessages?(queues: readonly string[]): Promise<boolean>;
  /**
   * Parks one batch of a queue's messages in its per-key queues, or returns one to the queue if its key rules were
   * removed. For a keyed queue that a WorkerPool serves, it is called about every second, and again immediately while
   * work remains.
   */
  maintainKeyQueues(queue: string): Promise<Pick<KeyQueuesReading, 'hasWorkLeft' | 'nextInMs'>>;
  /**
   * Keeps the parked messages with these ids from being dispatched for `forMs`. With 0 they return to their positions.
   */
  readonly setAside?: (queue: string, ids: ReadonlySet<string>, forMs: number) => Promise<void>;
  /** Lets Celery workers kill these tasks if they have not stopped by then. Call it before `revoke`. */
  readonly setKillTimes?: (request: KillRequest) => Promise<void>;
  /**
   * Subscribes to the shutdowns of Celery workers, which then finish their running tasks but reply to no more requests.
   * Returns a function that unsubscribes.
   */
  subscribeToShutdowns(listener: ShutdownListener): () => void;
  /** Opens access to the canvases that Celery clients send. The caller must close it. */
  openCanvases(): CanvasBroker;
  /**
   * Declares a queue if none has this name. It never changes an existing queue, and resolves to a message for the user
   * if that queue differs from the declaration. Undefined for a broker on which a queue exists as soon as it has a
   * message.
   */
  readonly prepare: ((declaration: QueueDeclaration) => Promise<string | undefined>) | undefined;
  /** Declares the bindings of a queue that exists. Resolves to the broker's refusal of one. Only with `prepare`. */
  readonly bind?: (declaration: QueueDeclaration) => Promise<string | undefined>;
  /** Whether a queue exists. Only with `prepare`. */
  readonly hasQueue?: (queue: string) => Promise<boolean>;
  /**
   * Deletes a queue if it is empty and gets no message for `idleMs`, and `confirm` then resolves to true. Resolves to
   * whether the queue is gone. Absent for a broker on which a queue exists only while it has a message.
   */
  readonly deleteIfIdle?: (queue: string, condition: IdleCondition) => Promise<boolean>;
  /** Undefined if the broker has no such settings, or the connection does not say where to query them. */
  readonly readQueueFacts: ReadQueueFacts | undefined;
  /** The messages in a queue. Call it again for each request. */
  contentsOf(queue: string): QueueContents;
  transferOf(queue: string): QueueTransfer;
  /**
   * Scans for queues that are not in `known`. It may take seconds, and never rejects. Absent if the broker cannot be
   * scanned.
   */
  otherQueues?(known: ReadonlySet<string>): Promise<OtherQueues>;
  /** Moves messages to the lists that the queue's Celery workers read. Resolves to their number. */
  readdress(queue: string): Promise<number>;
  /** The lists to which the run store pushes messages directly. It does so only if its Redis is also this broker. */
  readonly addressOf: (destination: Destination) => QueueAddress;
  /**
   * Probes the servers to which the broker maintains its own connections. Resolves to what is wrong with them, or to
   * undefined. Never rejects. The Redis client is monitored by its owner.
   */
  findFailure(): Promise<ServerFailure | undefined>;
  /** Closes the connections that the broker opened itself. The Redis client stays open. */
  close(): Promise<void>;
}
