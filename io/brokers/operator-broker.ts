import type { ContainerEnd } from '#core/deaths/container-end.ts';
import type { BeatReading } from '#core/resources/beat-status.ts';
import type { QueueFacts } from '#core/resources/queue-facts.ts';
import type { Destination } from '#core/workflow/state/destination.ts';
import type { ServerFailure } from '../server-failure.ts';
import type { Broker } from './broker.ts';
import type { BrokerDepths, DepthsWanted } from './broker-depths.ts';
import type { CanvasBroker } from './canvas-broker.ts';
import type { LinesReading } from './key-lines/key-lines.ts';
import type { OutboxEntry } from './outbox-entry.ts';
import type { OtherQueues, QueueContents } from './queue-contents.ts';
import type { OperatorSchedule } from './schedule.ts';
import type { AnswerWhereKnown } from './task-places.ts';
import type { Drop } from './waiting-search.ts';

export interface QueueWish {
  readonly queue: string;
  /** Default: what the virtual host makes by itself, usually `classic`. */
  readonly type?: 'classic' | 'quorum' | undefined;
  /** Priorities from 0 to this number count, the highest first. Only for a classic queue. */
  readonly maxPriority?: number | undefined;
  /** Further arguments, under the broker's own names. */
  readonly arguments?: Readonly<Record<string, unknown>> | undefined;
}

export interface ShutdownListener {
  /** Called with the nodename of a worker that shuts down. */
  readonly left: (nodename: string) => void;
  /** Called when listening begins, and again after each interruption: earlier notices may have been missed. */
  readonly missed: () => void;
  /** Called once if the account may not listen. Default: ignored. */
  readonly refused?: (message: string) => void;
}

/** The Redis lists of one priority of a queue: `list` contains the messages, `bell` wakes workers. */
export interface QueueAddress {
  readonly db: number;
  readonly list: string;
  readonly bell: string;
}

/** How brokers differ in what users see. */
export interface BrokerTraits {
  /** The product's name, for messages to people. No decision may depend on it. */
  readonly name: string;
  /** Whether `QueueContents` can read all waiting messages. Every broker counts and purges them. */
  readonly canListWaiting: boolean;
  /** Whether Celery workers keep the weights of queues. Arpeggio's own workers keep them on every broker. */
  readonly canWeighForCelery: boolean;
  /** Whether the settings of a queue can make the broker drop waiting messages. `readQueueFacts` says if they do. */
  readonly mayDropWaiting: boolean;
  /** Whether the highest number is the most urgent priority of a Celery client. Otherwise that is 0. */
  readonly servesHighestFirst: boolean;
  /** The longest JSON of the headers that a Celery client may give to one task of a canvas. */
  readonly mostHeaderBytes: number;
}

/** Reads the facts of these queues. A queue that does not exist is missing in the map. Rejects with a sentence for people. */
export type ReadQueueFacts = (queues: readonly string[]) => Promise<ReadonlyMap<string, QueueFacts>>;

/**
 * The broker of a connection as the operator uses it. Methods throw `BrokerUnavailable` and nothing else. The operator
 * never asks which broker it has: a difference is one of the `traits`, or a method that not every broker has.
 */
export interface OperatorBroker extends Pick<
  Broker,
  'find' | 'withdraw' | 'revoke' | 'ask' | 'retire' | 'takeBack' | 'rest' | 'resume' | 'setRules'
> {
  readonly traits: BrokerTraits;
  readonly schedule: OperatorSchedule;
  /** Sends messages that the store of a run kept for this broker. */
  publish(entries: readonly OutboxEntry[]): Promise<void>;
  readDepths(wanted: DepthsWanted): Promise<BrokerDepths>;
  /**
   * Whether a message waits in one of these queues, or is at a worker that the latest `readDepths` knew. Absent if the
   * broker cannot tell that more cheaply than its depths.
   */
  hasMessages?(queues: readonly string[]): Promise<boolean>;
  /** The Redis keys that store a queue's messages, for measuring their memory. */
  messageKeysOf(queue: string): Readonly<Record<'waiting' | 'scheduled' | 'dead', readonly string[]>>;
  /**
   * Sorts a portion of a queue's messages into its lines, or returns one to the queue if its rules by key are gone. For a
   * queue with such rules that a WorkerPool serves, it is called about every second, and again at once while work is left.
   */
  tendLines(queue: string): Promise<Pick<LinesReading, 'hasWorkLeft' | 'nextInMs'>>;
  /** Keeps those of the messages that are parked from their turns, for so long. With 0 they go back to their places. */
  readonly setAside?: (queue: string, ids: ReadonlySet<string>, forMs: number) => Promise<void>;
  /**
   * Listens for Celery workers that shut down: they finish their running tasks, but answer no more requests. Returns a
   * function that ends this.
   */
  hearShutdowns(listener: ShutdownListener): () => void;
  /** Whether a worker, named `<pod UID>.<n>`, has renewed its lease recently. */
  hasLease(incarnation: string): Promise<boolean>;
  /** Notes why workers of this pod died, for the workers that give up their tasks. */
  keepEnds(podUid: string, ends: readonly ContainerEnd[]): Promise<void>;
  /** The ids of the tasks that workers of this pod have claimed, at most 1,000. */
  heldIds(podUid: string): Promise<readonly string[]>;
  /** The text of the message with this id, if a worker of this pod has claimed it. */
  heldMessage(podUid: string, id: string): Promise<string | undefined>;
  /** `app` is `celery.app` of a pool. */
  readBeat(app: string): Promise<BeatReading>;
  readonly answerWhereKnown: AnswerWhereKnown;
  /** For canvases that Celery clients send. Close what it returns. */
  openCanvases(): CanvasBroker;
  /**
   * Makes a queue if there is none of this name. Changes nothing that exists, and resolves to a sentence if that differs
   * from the wish. Undefined if a queue exists as soon as it has a message.
   */
  readonly prepare: ((wish: QueueWish) => Promise<string | undefined>) | undefined;
  /** Undefined if the broker has no such facts, or the connection does not say where to ask for them. */
  readonly readQueueFacts: ReadQueueFacts | undefined;
  /** What lies in a queue. Call it anew for each request. */
  contentsOf(queue: string): QueueContents;
  /** Looks for queues of other names. It may take seconds, and never rejects. Absent if the broker cannot be searched. */
  otherQueues?(known: ReadonlySet<string>): Promise<OtherQueues>;
  /** Some drops, of any queue, that began at least so long ago and were not finished. */
  dropsLeft(forSeconds: number): Promise<readonly Drop[]>;
  /** Moves messages to the lists that the queue's Celery workers read. Resolves to their number. */
  readdress(queue: string): Promise<number>;
  /** Where the store of a run pushes messages by itself. It does so only if its Redis is this broker. */
  readonly addressOf: (destination: Destination) => QueueAddress;
  /**
   * Asks the servers to which the broker has connected by itself, and reconnects by itself. Resolves to what is wrong with
   * them, or to undefined. Never rejects. The owner of the Redis client watches that one.
   */
  findFailure(): Promise<ServerFailure | undefined>;
  /** Closes the connections that the broker has made by itself. The Redis client stays open. */
  close(): Promise<void>;
}
