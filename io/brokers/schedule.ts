// The interfaces of the schedule, where messages wait in Redis for their countdown or eta without occupying a worker.
// Workers store such messages there, and both workers and the operator release them to their queues when they are due.
import type { ControlRequest } from '#core/celery/control/control-message.ts';
import type { Delivery } from './delivery.ts';

/** A claimed message whose eta is in the future. */
export interface EarlyMessage {
  readonly delivery: Delivery;
  readonly id: string;
  readonly retries: number;
  /** The eta as the sender wrote it. */
  readonly eta: string;
  /** The time until the eta by the worker's clock, so that the broker's clock need not agree with it. */
  readonly delayMs: number;
  /** Set on RabbitMQ if the worker has no delivery that it could hold, as for a message that was requeued through Redis. */
  readonly isOnlyInRedis?: boolean;
}

/**
 * `Stored`: the worker no longer holds the message. `Revoked`: the worker must end its task as revoked. `Off`: the
 * queue's schedule is disabled, so the worker holds the message until it is due. `Hold`: the message has left the
 * in-flight record, and must stay unacknowledged in RabbitMQ (`held-etas.lua`).
 */
export type StoreVerdict = 'Stored' | 'Revoked' | 'Off' | 'Hold';

/** How long a consumer holds a message at most. RabbitMQ recommends no `consumer_timeout` under five minutes. */
export const etaHoldMs: number = 4 * 60_000;

/** The schedule as a worker uses it. Methods throw `BrokerUnavailable` and nothing else. */
export interface WorkerSchedule {
  /** Moves claimed messages into the schedule. May be repeated after an error. */
  store(messages: readonly EarlyMessage[]): Promise<readonly StoreVerdict[]>;
  /**
   * Moves a batch of due messages to the back of these queues. Resolves to the milliseconds until the next one is due:
   * 0 if more are due now, `Infinity` if there is none.
   */
  release(queues: readonly string[]): Promise<number>;
  /**
   * Stores a revoke, and makes scheduled and parked messages with these ids due immediately, for a worker to discard
   * them.
   */
  revoke(ids: readonly string[]): Promise<void>;
  /**
   * The texts of the first scheduled messages of these queues. Of the workers that call at about the same time only one
   * gets those of a queue, so a client that queries all workers sees each message once.
   */
  listFor(nodename: string, queues: readonly string[]): Promise<readonly string[]>;
}

/** Wraps a schedule so that it calls `onStored` with the tags of the messages that the worker no longer holds. */
export function afterStoring(schedule: WorkerSchedule, onStored: (tags: readonly string[]) => void): WorkerSchedule {
  return {
    store: async (messages) => {
      const verdicts = await schedule.store(messages);
      onStored(messages.filter((_each, at) => verdicts[at] === 'Stored').map(({ delivery }) => delivery.tag));
      return verdicts;
    },
    release: (queues) => schedule.release(queues),
    revoke: (ids) => schedule.revoke(ids),
    listFor: (nodename, queues) => schedule.listFor(nodename, queues),
  };
}

/** The maximum number of messages in one sample of a queue, and its approximate maximum size. */
export const sampleLimits = { messages: 100, bytes: 2 * 1024 * 1024 } as const;

/**
 * `Idle`: no message of the queue is parked, in flight or waiting. `Active`: all its messages are parked or in flight.
 * `Backlog`: other messages may be waiting. Scheduled messages do not count.
 */
export type QueueActivity = 'Idle' | 'Active' | 'Backlog';

/** Gets a remote control message in kombu's JSON envelope, whatever its serializer and destination. */
export type ControlListener = (raw: string, sendReply: SendReply) => void;

/** Replies as the worker with this nodename, if the request asks for a reply. */
export type SendReply = (nodename: string, request: ControlRequest, answer: unknown) => void;

/** The schedule as the operator uses it. Methods throw `BrokerUnavailable` and nothing else. */
export interface OperatorSchedule {
  /** Like `WorkerSchedule.release`, for every queue. */
  releaseAll(): Promise<number>;
  /** The header `eta` of some messages that wait in a queue, or `''` for one without. The messages stay in the queue. */
  sampleEtas(queue: string): Promise<readonly string[]>;
  /** The due times of up to a thousand of a queue's next messages, as far as they are within `withinMs`. */
  upcoming(queue: string, withinMs: number): Promise<UpcomingMessages>;
  /** Like `upcoming`, for those of the next hundred messages that expire some time after they are due. */
  expiring(queue: string, withinMs: number): Promise<UpcomingMessages>;
  /** While the schedule of a queue is disabled, it accepts no messages, and all that it has count as due. */
  setEnabled(queue: string, isOn: boolean): Promise<void>;
  /** Only on RabbitMQ: sets for each queue whether its messages move to Redis for their wait (`etaWaitsIn: Redis`). */
  setTrusted?(queues: ReadonlyMap<string, boolean>): Promise<void>;
  /**
   * Calls `onRevoke` with each revoke, of any kind, that is sent to all workers. `onMessage` gets every remote control
   * message. Returns a function that unsubscribes.
   */
  subscribeToRevokes(onRevoke: (request: ControlRequest) => void, onMessage: ControlListener): () => void;
  /**
   * Stores such a revoke. Scheduled and parked messages with its ids go to a worker immediately, which discards them.
   */
  storeRevoke(request: ControlRequest): Promise<void>;
  /** Expires the revokes that are no longer needed. */
  expireRevokes(activityByQueue: ReadonlyMap<string, QueueActivity>): Promise<'NoneLeft' | 'Done' | 'Unfinished'>;
}

/** All times are by the clock of the schedule's Redis. */
export interface UpcomingMessages {
  readonly nowMs: number;
  readonly dueAtMs: readonly number[];
  /** How long after it is due each expires. Only from `expiring`. */
  readonly expiresAfterMs?: readonly number[];
}

export interface ScheduleReading {
  /** The number of scheduled messages, by queue. Queues without any are missing. */
  readonly counts: ReadonlyMap<string, number>;
  /** The number of messages that consumers hold for RabbitMQ until their eta, by queue. */
  readonly held?: ReadonlyMap<string, number>;
  /** How many of those are back in their queue before their eta, by queue. */
  readonly republished?: ReadonlyMap<string, number>;
  /** The requested queues whose schedule is disabled. */
  readonly off: ReadonlySet<string>;
  /** The time until the next message of any queue is due. `Infinity` if there is none. */
  readonly nextInMs: number;
}
